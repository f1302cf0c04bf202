// Package manual turns the Markdown files of the manual into the HTML pages of the site.
//
// Only our two programs may import it, so that other modules do not need its Markdown parser.
package manual

import (
	"bytes"
	_ "embed"
	"fmt"
	"html/template"
	"io/fs"

	"raftarium/docs/scenarios"
	"raftarium/web/link"
)

// Options describes the site around the manual.
type Options struct {
	// Repository is the address below which a browser finds the source files. Without it, links to
	// them become plain text.
	Repository string
	// OwnCourse reports that the visualizer lacks the built-in scenarios, so links must contain them.
	OwnCourse bool
	// Sheet returns the HTML handout of a lesson. If it is nil, lessons have no pages.
	Sheet func(scenarios.Scenario) ([]byte, error)
}

//go:embed page.html
var pageText string

//go:embed style.css
var style []byte

// page is the input of the template.
type page struct {
	Title    string
	Body     template.HTML
	Sections []entry // the headings of a long page
	Groups   []group // the list of pages
	Run      string  // the address of a lesson in the visualizer
	Next     *entry  // the next lesson or exercise
}

// entry is a link in a list.
type entry struct{ Title, Address string }

// group lists the pages for one audience.
type group struct {
	Title   string
	Entries []entry
}

type builder struct {
	Options
	source fs.FS
	pages  map[string]page
	files  map[string][]byte
}

// Build returns the files of the site's folder "manual" by their names. source has go.mod at its top.
func Build(source fs.FS, o Options) (map[string][]byte, error) {
	b := builder{Options: o, source: source, pages: map[string]page{}, files: map[string][]byte{"style.css": style}}
	if err := b.addPages(); err != nil {
		return nil, fmt.Errorf("making the manual: %w", err)
	}

	layout := template.Must(template.New("page").Parse(pageText))
	for name, p := range b.pages {
		var out bytes.Buffer
		if err := layout.Execute(&out, p); err != nil {
			return nil, fmt.Errorf("making %s of the manual: %w", name, err)
		}
		b.files[name] = out.Bytes()
	}
	return b.files, nil
}

// runAddress returns the address that opens a built-in scenario in the visualizer.
func (b *builder) runAddress(s scenarios.Scenario) string {
	if b.OwnCourse {
		return visualizer(link.Start{Scenario: s.Text, Name: s.File()})
	}
	return visualizer(link.Start{Open: s.Name})
}

func visualizer(start link.Start) string { return "../#" + start.Encode() }
