package manual

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io/fs"
	"regexp"
	"strings"

	"raftarium/cmd/internal/article"
	"raftarium/internal/teach/glossary"
	"raftarium/internal/teach/scenarios"
)

// indexName is the file that search.js loads on first use. It's a script rather than JSON, because a page opened from
// disk can't fetch files.
const indexName = "search-index.js"

// index is the data for search.js. It uses the same stop words and synonyms as `raftarium search`.
type index struct {
	Sections  []indexEntry `json:"sections"` // in reading order
	StopWords []string     `json:"stopWords"`
	Synonyms  [][]string   `json:"synonyms"`
}

// indexEntry is a section in the index.
type indexEntry struct {
	File     string   `json:"file"`
	Page     string   `json:"page"`
	Heading  string   `json:"heading"`
	Anchor   string   `json:"anchor"`
	Rank     float64  `json:"rank"`               // score multiplier
	Keywords string   `json:"keywords,omitempty"` // extra search terms that aren't displayed
	Lines    []string `json:"lines,omitempty"`
	// Names maps each name that refers to the section, such as "lesson 3", to the line that its result shows.
	Names map[string]string `json:"names,omitempty"`
}

// searchIndex returns the index script for pages.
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
				Rank:     pageRank(p),
				Keywords: sectionKeywords(p, s),
				Lines:    s.Lines,
			}
			if s.Level == 1 {
				entry.Heading = p.Title
				entry.Lines = append([]string{p.Description}, s.Lines...)
			}
			entry.Names = sectionNames(p, s)
			x.Sections = append(x.Sections, entry)
		}
	}

	script := bytes.NewBufferString("window.manualIndex = ")
	err := json.NewEncoder(script).Encode(x)
	return script.Bytes(), err
}

// Sections returns the sections on using raftarium, for `raftarium search`. It omits the pages on releases, most
// contributor pages, and the pages on Raft itself, since the command has its own answers for those questions.
func Sections(source fs.FS) (all []article.Section, err error) {
	b := builder{source: source, files: map[string][]byte{}}
	for _, a := range audiences {
		for _, d := range a.documents {
			if pageRank(&page{Name: pageName(d.file)}) != 1 {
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

// pageRank returns p's score multiplier, which favours pages that explain Raft and demotes the pages on releases and
// most contributor pages.
func pageRank(p *page) float64 {
	switch p.Name {
	case "glossary.html", "questions.html", "book.html":
		return 1.25
	case "contributing.html", "design.html", "recipes.html", "testing.html", "publishing.html", "changelog.html",
		"upgrading.html":
		return 0.6
	}
	if _, isChapter := lessonOf(p); isChapter {
		return 1.25
	}
	return 1
}

// lessonOf returns the built-in lesson for p, if p is a chapter.
func lessonOf(p *page) (scenarios.Scenario, bool) {
	s, found := scenarios.Find(strings.TrimSuffix(p.Name, ".html"))
	return s, found && s.Lesson()
}

// puzzleRow matches a row in the table of puzzles, and captures its number.
var puzzleRow = regexp.MustCompile(`^(\d+)\. .* · `)

// sectionNames returns the numbered names by which the visualizer and the book refer to s, whose own text lacks them.
func sectionNames(p *page, s *section) map[string]string {
	names := map[string]string{}
	lesson, isChapter := lessonOf(p)
	if number, isNumbered := strings.CutPrefix(lesson.Name, "lesson-"); isChapter && isNumbered && s.Level == 1 {
		names["lesson "+number] = p.Description
		names["chapter "+number] = p.Description
	}
	if p.Name != "puzzles.html" {
		return names
	}
	for _, line := range s.Lines {
		if row := puzzleRow.FindStringSubmatch(line); row != nil {
			names["puzzle "+row[1]] = line
		}
	}
	return names
}

// sectionKeywords returns the keywords that `raftarium search` uses for the section's topic.
func sectionKeywords(p *page, s *section) string {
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
