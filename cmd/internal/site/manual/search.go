package manual

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io/fs"
	"strings"

	"raftarium/cmd/internal/article"
	"raftarium/docs/scenarios"
	"raftarium/internal/glossary"
)

// indexName is the file that search.js loads at its first use. It is a script and not JSON, because a
// page that was opened from a disk may not fetch files.
const indexName = "search-index.js"

// index has all that search.js knows. It shares its words with `raftarium search`.
type index struct {
	Sections  []indexEntry `json:"sections"` // in the order of the manual
	StopWords []string     `json:"stopWords"`
	Synonyms  [][]string   `json:"synonyms"`
}

// indexEntry is a section in the index.
type indexEntry struct {
	File     string   `json:"file"`
	Page     string   `json:"page"`
	Heading  string   `json:"heading"`
	Anchor   string   `json:"anchor"`
	Rank     float64  `json:"rank"`               // a factor for its score
	Keywords string   `json:"keywords,omitempty"` // further words that find it, which the page does not show
	Lines    []string `json:"lines,omitempty"`
}

// searchIndex returns the contents of the index.
func searchIndex(pages []*page) ([]byte, error) {
	x := index{StopWords: strings.Fields(glossary.StopWords)}
	for line := range strings.Lines(strings.TrimSpace(glossary.Synonyms)) {
		x.Synonyms = append(x.Synonyms, strings.Fields(line))
	}

	for _, p := range pages {
		for _, s := range p.Sections {
			entry := indexEntry{
				File:     p.Name,
				Page:     p.Title,
				Heading:  s.Title,
				Anchor:   s.Anchor,
				Rank:     rankOf(p),
				Keywords: keywordsOf(p, s),
				Lines:    s.Lines,
			}
			if s.Level == 1 {
				entry.Heading = p.Title
				entry.Lines = append([]string{p.Description}, s.Lines...)
			}
			x.Sections = append(x.Sections, entry)
		}
	}

	script := bytes.NewBufferString("window.manualIndex = ")
	err := json.NewEncoder(script).Encode(x)
	return script.Bytes(), err
}

// Sections returns the sections about the use of raftarium, for `raftarium search`. It omits the pages for
// contributors, and those about Raft itself, because the command has its own answers about Raft.
func Sections(source fs.FS) (all []article.Section, err error) {
	b := builder{source: source, files: map[string][]byte{}}
	for _, a := range audiences {
		for _, d := range a.documents {
			if rankOf(&page{Name: pageName(d.file)}) != 1 {
				continue
			}
			p, err := b.convert(d.file, nil)
			if err != nil {
				return nil, fmt.Errorf("%s: %w", d.file, err)
			}
			title := cmp.Or(titles[d.file], p.Title)
			all = append(all, article.Section{Page: title, File: d.file, Address: p.Name, Text: append([]string{d.description}, p.Sections[0].Lines...)})
			for _, s := range p.Sections[1:] {
				all = append(all, article.Section{Page: title, Heading: s.Title, File: d.file, Address: p.Name + "#" + s.Anchor, Text: s.Lines})
			}
		}
	}
	return all, nil
}

// rankOf puts the pages that explain Raft above those that only mention it, and the pages for contributors last.
func rankOf(p *page) float64 {
	switch p.Name {
	case "glossary.html", "questions.html", "book.html":
		return 1.25
	case "contributing.html", "design.html", "packages.html", "recipes.html", "testing.html", "publishing.html", "changelog.html":
		return 0.6
	}
	if _, isChapter := lessonOf(p); isChapter {
		return 1.25
	}
	return 1
}

// lessonOf returns the built-in lesson whose chapter is this page.
func lessonOf(p *page) (scenarios.Scenario, bool) {
	s, found := scenarios.Find(strings.TrimSuffix(p.Name, ".html"))
	return s, found && s.Lesson()
}

// keywordsOf returns the words by which `raftarium search` finds the subject of a section.
func keywordsOf(p *page, s *section) string {
	if lesson, isChapter := lessonOf(p); isChapter && s.Level == 1 {
		return lesson.Keywords()
	}
	if entry, found := glossary.Find(s.Title); found && p.Name == "glossary.html" {
		return strings.Join(entry.Forms, ", ")
	}
	if p.Name == "questions.html" {
		for _, q := range scenarios.Questions() {
			if q.Text == s.Title {
				return q.Keywords()
			}
		}
	}
	return ""
}
