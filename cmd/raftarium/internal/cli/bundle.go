package cli

import (
	"io"
	"io/fs"

	"raftarium/cmd/internal/article"
	"raftarium/docs/scenarios"
)

// Bundle has the files that only our own program contains: its source and its manual. The zero value has none.
type Bundle struct {
	source fs.FS
	manual Manual
}

// NewBundle returns the bundle of a source, which has go.mod at its top.
func NewBundle(source fs.FS, manual Manual) Bundle { return Bundle{source: source, manual: manual} }

// Manual makes the manual. This package does not import the one that does, so that other programs need no
// Markdown parser.
type Manual struct {
	// Files returns the functions that make the files of the manual, for `web`.
	Files func(ManualOptions) (map[string]func() ([]byte, error), error)
	// Sections returns the sections of the manual, for `search`.
	Sections func() ([]article.Section, error)
}

// ManualOptions has those options of package manual that depend on the command line.
type ManualOptions struct {
	Source     string
	Course     []scenarios.Scenario
	CourseName string
	Article    func(scenarios.Scenario, []article.Request) (article.Article, error)
	URL        string
	Notes      io.Writer
}
