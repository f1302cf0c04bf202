package manual

import (
	"strings"
	"sync"

	"raftarium/internal/teach/scenarios"
)

const (
	wholeBookPage = "whole-book.html"
	titleAnchor   = "title"
	findAnchor    = "find" // the advice on searching without JavaScript
)

// part is one of the book's Markdown files: the opening page, a chapter or the glossary.
type part struct {
	document
	stem   string             // the page name without ".html"; also its anchor in the whole book
	lesson scenarios.Scenario // set for a chapter
}

// bookParts returns the book's parts in reading order, with one chapter per lesson.
var bookParts = sync.OnceValue(func() []part {
	parts := []part{{document: document{"docs/book/README.md", "A guide to the chapters, and the whole algorithm on one screen."}, stem: "book"}}
	for _, s := range scenarios.Library() {
		if s.Lesson() {
			parts = append(parts, part{document: document{"docs/book/" + s.Name + ".md", s.Teaches()}, stem: s.Name, lesson: s})
		}
	}
	return append(parts, part{document: document{"docs/reference/glossary.md", "Raft's vocabulary, with each word explained in a sentence or two."}, stem: "glossary"})
})

// partStem returns file's stem, or "" if the file isn't part of the book.
func partStem(file string) string {
	for _, p := range bookParts() {
		if p.file == file {
			return p.stem
		}
	}
	return ""
}

// DrawnFiles returns the names of the book pages that have figures, and every possible name of their previews, models
// and films. No other files depend on Options.Article, except those of a course.
func DrawnFiles() []string {
	names := []string{wholeBookPage}
	for _, p := range bookParts() {
		if p.stem == "glossary" {
			continue
		}
		names = append(names, p.stem+".html", previewName(p.stem), modelScriptName(p.stem))
		for number := 1; number <= maxChapterFigures; number++ {
			for _, size := range filmSizes {
				names = append(names, filmName(p.stem, number)+size.suffix)
			}
		}
	}
	return names
}

func previewName(stem string) string { return stem + ".png" }

// number returns the chapter number. It reports false for the introduction and other unnumbered parts.
func (p part) number() (string, bool) { return strings.CutPrefix(p.stem, "lesson-") }
