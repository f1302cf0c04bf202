package job

import (
	"cmp"
	"encoding/gob"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftarium/netsim/cluster/recording/tape"
)

// Finding describes why a run failed. Every fact needed to choose a layer, cause or legend has its own field. Reports
// and recordings keep only the text: see Format.
type Finding struct {
	Rule    string
	Section string // in the Raft paper
	Text    string
	Lines   []Line

	// Culprit is the server at fault. If it's nil, that is the server whose event revealed the failure.
	Culprit *int
	// Index is the bad entry in the failing server's log, or 0.
	Index int
	// Wait describes the wait that ended in a lack of progress, or is nil.
	Wait *FailedWait
	// Stuck is the clerk operation that never returned, or nil.
	Stuck *tape.Operation
	// NamesServer means that the finding mentions a server's Name, even if none of its lines does.
	NamesServer bool
	// AboutEncoding means that the panic or log.Fatal message mentions gob.
	AboutEncoding bool
	// FromTest means that a course test finished and failed. Lines holds its messages.
	FromTest bool
	// AfterPass means that the probe found the failure after the course test had passed.
	AfterPass bool
	// InUnrecordedStep means that the process died mid-step, so that step's changes aren't on the tape.
	InUnrecordedStep bool
}

// AddMessage appends a message from Go, the tester or the student to Text, updating NamesServer and AboutEncoding.
func (f *Finding) AddMessage(message string) {
	f.Text += message
	f.NamesServer = f.NamesServer || serverName.MatchString(message)
	f.AboutEncoding = f.AboutEncoding || strings.Contains(message, "gob")
}

// UsesNames reports whether the text or any line mentions a server's Name.
func (f *Finding) UsesNames() bool {
	return f.NamesServer || slices.ContainsFunc(f.Lines, func(l Line) bool { return l.NamesServer })
}

// Format returns the finding's text-only form.
func (f *Finding) Format() *tape.Finding {
	return &tape.Finding{Rule: f.Rule, Section: f.Section, Text: f.Text, Lines: Texts(f.Lines)}
}

// Encode returns the event that the probe uses to report f. A tape.Finding lacks most of the fields, so they're
// gob-encoded in the event's text. Recordings omit such events.
func (f *Finding) Encode(server int) (tape.Event, error) {
	var b strings.Builder
	err := gob.NewEncoder(&b).Encode(f)
	return tape.Event{Kind: tape.Found, Server: server, Text: b.String(), Finding: new(tape.Finding)}, err
}

// DecodeFinding reverses [Finding.Encode].
func DecodeFinding(e *tape.Event) (*Finding, error) {
	f := new(Finding)
	if err := gob.NewDecoder(strings.NewReader(e.Text)).Decode(f); err != nil {
		return nil, fmt.Errorf("cannot read the failure of a run: %w", err)
	}
	return f, nil
}

// LineKind classifies a line of evidence.
type LineKind int

// The line kinds.
const (
	Statement  LineKind = iota // any other line
	Fact                       // something observed at time At
	Caller                     // Site called the previous line's function
	HeldLock                   // a lock has long been held while others wait
	Goroutines                 // Count goroutines are at Site
	OpenCall                   // a call into Raft is long overdue
)

// Line is a line of evidence in a finding.
type Line struct {
	Kind  LineKind
	Text  string // without At, Count and Site
	At    time.Duration
	Count int
	Site  Site // empty if unknown

	Mentions    []Call      // the source positions in Text
	NamesServer bool        // Text mentions a server's Name
	Sending     bool        // the goroutines are blocked on a channel send
	Event       *tape.Event // where a recording shows the fact, or nil
}

var (
	sourcePosition = regexp.MustCompile(`(\S+\.go):(\d+)`)
	serverName     = regexp.MustCompile(`\bS\d`)
)

// ReadLines converts output from Go, the tester or the student into evidence.
func ReadLines(output []string) (lines []Line) {
	for _, text := range output {
		l := Line{Text: text, NamesServer: serverName.MatchString(text)}
		for _, m := range sourcePosition.FindAllStringSubmatch(text, -1) {
			number, _ := strconv.Atoi(m[2]) // the regexp matched digits
			l.Mentions = append(l.Mentions, Call{File: m[1], Line: number})
		}
		lines = append(lines, l)
	}
	return lines
}

// Position is a source line that the evidence refers to.
type Position struct {
	File string
	Line int
	// Mentioned means that it comes from the text rather than the site. An explanation that mentions a clerk's call
	// needn't be the same failure as a goroutine blocked in that call.
	Mentioned bool
}

// Positions returns the source lines that l refers to, in printed order.
func (l Line) Positions() (list []Position) {
	for i, c := range slices.Concat(l.Mentions, l.Site) {
		if c.Line > 0 {
			list = append(list, Position{File: c.File, Line: c.Line, Mentioned: i < len(l.Mentions)})
		}
	}
	return list
}

// Untimed formats l without a timestamp.
func (l Line) Untimed() string {
	text := cmp.Or(l.Text, l.Site.String())
	if l.Text != "" && len(l.Site) > 0 {
		text += ": " + l.Site.String()
	}
	switch l.Kind {
	case Caller:
		return "from " + text
	case Goroutines:
		return fmt.Sprintf("%d × %s", l.Count, text)
	}
	return text
}

// String formats l for a report.
func (l Line) String() string {
	if l.Kind == Fact {
		return Time(l.At) + " " + l.Untimed()
	}
	return l.Untimed()
}

// Texts formats each line.
func Texts(lines []Line) (texts []string) {
	for _, l := range lines {
		texts = append(texts, l.String())
	}
	return texts
}
