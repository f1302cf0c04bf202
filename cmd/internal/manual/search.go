package manual

import (
	"bytes"
	"encoding/json"
)

// indexName is the file that search.js loads at its first use. It is a script and not JSON, because a
// page that was opened from a disk may not fetch files.
const indexName = "search-index.js"

// indexEntry is a section in the index.
type indexEntry struct {
	File    string   `json:"file"`
	Page    string   `json:"page"`
	Heading string   `json:"heading"`
	Anchor  string   `json:"anchor"`
	Lines   []string `json:"lines,omitempty"`
}

// searchIndex returns the contents of the index: all sections, in the order of the manual.
func searchIndex(pages []*page) ([]byte, error) {
	var entries []indexEntry
	for _, p := range pages {
		for _, s := range p.Sections {
			entry := indexEntry{File: p.Name, Page: p.Title, Heading: s.Title, Anchor: s.Anchor, Lines: s.Lines}
			if s.Level == 1 {
				entry.Heading = p.Title
				entry.Lines = append([]string{p.Description}, s.Lines...)
			}
			entries = append(entries, entry)
		}
	}

	script := bytes.NewBufferString("window.manualIndex = ")
	err := json.NewEncoder(script).Encode(entries)
	return script.Bytes(), err
}
