package manual

import (
	"strings"
	"sync"

	"raftarium/docs/scenarios"
)

const (
	wholeBookPage = "whole-book.html"
	titleAnchor   = "title"
	findAnchor    = "find" // of the advice for a reader who searches without scripts
)

// part is a Markdown file of the book: its first page, a chapter or the glossary.
type part struct {
	document
	stem   string             // the name of its page without ".html", and its anchor in the whole book
	lesson scenarios.Scenario // of a chapter
}

// bookParts lists the book in its order. Each lesson has a chapter.
var bookParts = sync.OnceValue(func() []part {
	parts := []part{{document: document{"docs/book/README.md", "The way through the chapters, and the whole algorithm on one screen."}, stem: "book"}}
	for _, s := range scenarios.Library() {
		if s.Lesson() {
			parts = append(parts, part{document: document{"docs/book/" + s.Name + ".md", s.Teaches()}, stem: s.Name, lesson: s})
		}
	}
	return append(parts, part{document: document{"docs/reference/glossary.md", "The words of Raft, each in a sentence or two."}, stem: "glossary"})
})

// partStem returns the stem of a file of the book, or "" for another file.
func partStem(file string) string {
	for _, p := range bookParts() {
		if p.file == file {
			return p.stem
		}
	}
	return ""
}

// DrawnFiles returns the names of the book's pages with figures, and the names that their previews, models and films can
// have. The other files do not depend on Options.Article, unless they belong to a course.
func DrawnFiles() []string {
	names := []string{wholeBookPage}
	for _, p := range bookParts() {
		if p.stem == "glossary" {
			continue
		}
		names = append(names, p.stem+".html", previewName(p.stem), tableName(p.stem))
		for number := 1; number <= maxChapterFigures; number++ {
			for _, size := range filmSizes {
				names = append(names, filmName(p.stem, number)+size.suffix)
			}
		}
	}
	return names
}

func previewName(stem string) string { return stem + ".png" }

// number returns the number of a chapter. The introduction and the other parts have none.
func (p part) number() (string, bool) { return strings.CutPrefix(p.stem, "lesson-") }
