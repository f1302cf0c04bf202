package cli

import (
	"io/fs"

	"raftarium/cmd/internal/article"
)

// Bundle holds the source and manual that only raftarium itself embeds. The zero value has neither.
type Bundle struct {
	source fs.FS
	manual Manual
}

// NewBundle returns a Bundle. source must have go.mod at its root.
func NewBundle(source fs.FS, manual Manual) Bundle { return Bundle{source: source, manual: manual} }

// Manual holds callbacks that generate the manual. Importing the generator instead would link a Markdown parser into
// every program.
type Manual struct {
	// Files returns a render function for each file, for `web`.
	Files func(article.ManualOptions) (map[string]func() ([]byte, error), error)
	// Sections returns the manual's sections, for `search`.
	Sections func() ([]article.Section, error)
}
