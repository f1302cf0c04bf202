package cli

import (
	"cmp"
	"context"
	"io"
	"io/fs"
	"time"

	"github.com/spf13/cobra"

	"raftarium/cmd/internal/article"
	"raftarium/internal/failure"
	"raftarium/internal/teach/history"
	"raftarium/internal/teach/scenarios"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// Supports reports whether the program supports the given scenario header. Exercise programs have no seeded bugs, and a
// student's code may have no rules.
func (p *Program) Supports(header string) bool {
	switch header {
	case "bug":
		return len(p.Code.Bugs) > 0
	case "without":
		return len(p.Code.RuleNames()) > 0
	}
	return true
}

// Example formats line for appending to a command's examples, or returns "" if the program doesn't support header.
func (p *Program) Example(header, line string) string {
	if !p.Supports(header) {
		return ""
	}
	return "\n  " + line
}

// Bundle holds the source and manual that only raftarium itself embeds. The zero value has neither.
type Bundle struct {
	Source fs.FS // has go.mod at its root
	Manual Manual
	// CheckSite, if not nil, returns an error if a private file could be published along with a site.
	CheckSite func() error
}

// Manual holds callbacks that generate the manual. Importing the generator instead would link a Markdown parser into
// every program.
type Manual struct {
	// Files returns a render function for each file, for `web`.
	Files func(article.ManualOptions) (map[string]func() ([]byte, error), error)
	// Sections returns the manual's sections, for `search`.
	Sections func() ([]article.Section, error)
}

// Program holds everything that varies between the programs built on this package.
type Program struct {
	// Code is the Raft, server and client code to simulate.
	Code cluster.Code
	// Window opens the desktop visualizer and blocks until the user closes it or the context is cancelled. It is nil in
	// a build without a window.
	Window func(context.Context, Opening) error
	// Pictures is the zero value in a build without graphics.
	Pictures Pictures
	// Name is the command that starts the program. It defaults to "raftarium".
	Name string
	// Package is the main package to build the page from. It defaults to the running program.
	Package string
	// Bundle is set only by raftarium itself.
	Bundle Bundle
	// More lists additional subcommands.
	More []*cobra.Command
}

// CommandName returns the command that starts the program.
func (p *Program) CommandName() string { return cmp.Or(p.Name, "raftarium") }

// Opening describes the run that the visualizer opens.
type Opening struct {
	Scenario *script.Scenario // may be nil
	Name     string           // the scenario's file name
	At       time.Duration    // the virtual time to open at
	AtZero   bool             // At is 0 because the user asked for that time, which overrides a position in the file
	Argument string           // the command-line argument that named the scenario, if any
	// Address, if set, is a link fragment (the part after "#") that encodes the scenario and the exact position.
	Address string
	Desktop Desktop // zero for `web`

	Violation      int  // the violation number given with --at, or 0
	PositionInLink bool // Argument is a link that already specifies the position
}

// Shown returns Argument, shell-quoted and with a leading space, for appending to another command. It returns "" if
// there is no reusable argument.
func (o *Opening) Shown() string {
	if o.Argument == "" || o.Argument == "-" { // standard input cannot be read again
		return ""
	}
	return " " + Quote(o.Argument)
}

// Arguments returns the arguments that make `web` show the same run, with a leading space.
func (o *Opening) Arguments() string {
	if o.Violation > 0 {
		return o.Shown() + " --at " + failure.At(o.Violation)
	}
	if hasTime := o.At > 0 || o.AtZero; !hasTime || o.PositionInLink {
		return o.Shown()
	}
	return o.Shown() + " --at " + o.At.String()
}

// The desktop window opens more than `run` and `web` do: also histories, saved links, and addresses without a run.

// Desktop holds the parts of an [Opening] that only the desktop window uses.
type Desktop struct {
	// IsHistory is true if the Opening's address holds a written history rather than a run.
	IsHistory bool
	// Path is the absolute path of the scenario's or recording's file, or "" if there is no such file.
	Path string
	// Course lists the scenarios in a teacher's folder, whose name is CourseName. CoursePaths maps their names to their
	// absolute paths.
	Course      []scenarios.Scenario
	CourseName  string
	CoursePaths map[string]string
	// Manual returns the URL of a page of the manual, such as "book.html". The first call starts a server, which may take
	// seconds. Manual is safe for concurrent use, and nil if the program has no manual.
	Manual func(page string) (url string, err error)
}

// Pictures holds the rendering callbacks for --picture, --sheet and `web`. They are injected so that students' programs
// don't have to link the graphics. The zero value draws nothing.
type Pictures struct {
	// Views lists the valid --view values.
	Views []string
	// Picture and Sheet render the --picture and --sheet files. Either may return a warning.
	Picture, Sheet func(context.Context, io.Writer, Drawing) (warning string, err error)
	// Lesson returns the stops and figures for a lesson's page in the manual.
	Lesson func(context.Context, Drawing) (article.Article, error)
	// FirstScreen writes the SVG image that the page shows while it loads.
	FirstScreen func(context.Context, io.Writer, Screen) error
}

// Screen describes a page's initial screen.
type Screen struct {
	Code          cluster.Code
	Address       string // the URL fragment, without "#"; may be empty
	Width, Height int    // in points
	Dark          bool
}

// Drawing tells the Pictures callbacks what to render.
type Drawing struct {
	Code     cluster.Code
	Scenario *script.Scenario
	Untitled bool // flags have changed the run, so the file's title may not be true of it
	// Events and At give the position to draw: the --at or --until breakpoint if Timed is set, and otherwise the end of
	// the run.
	Events    netsim.EventID
	At        netsim.Time
	Timed     bool
	View      int // an index into Pictures.Views
	Dark, PNG bool
	// History, if not nil, is drawn in place of a run. Pictures.Sheet then writes just its diagram, as an svg element
	// for a practice sheet.
	History *history.Answer
	// Requests lists the figures for Pictures.Lesson to draw.
	Requests []article.Request
}
