package library

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// readingRows returns the row with the cards of the book and of the exercises, which open in the manual. A teacher's
// library has no such row.
func (p *page) readingRows(width float32) []widget.Row {
	const longTextWidth = 560 // a narrower card gets the short description
	if p.library.Custom {
		return nil
	}
	book := part{
		title: "The book",
		about: "Raft explained from start to end, with a chapter for each lesson",
		next:  ui.Button{ID: p.c.On("library/book", widget.OpenManual{Page: "book.html"}), Label: "Read the book"},
	}
	exercises := part{
		title: "The exercises",
		about: "Write your own Raft in Go, step by step and with tests",
		next:  ui.Button{ID: p.c.On("library/exercises", widget.OpenManual{Page: "exercises.html"}), Label: "See the exercises"},
	}
	cardWidth := (width - tileGap) / 2
	if cardWidth < longTextWidth {
		book.about = "Raft, explained"
		exercises.about = "Write your own Raft"
	}

	left, right := p.summaryRow(&book, cardWidth), p.summaryRow(&exercises, cardWidth)
	return []widget.Row{{Height: max(left.Height, right.Height), Draw: func(r draw.Rect) {
		left.Draw(widget.CutLeft(&r, cardWidth))
		right.Draw(widget.CutRight(&r, cardWidth))
	}}}
}
