package widget

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/go-text/typesetting/segmenter"

	"raftarium/internal/plaintext"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// The maximum length of a [Field]'s text, in bytes.
const (
	FieldBytes     = 400       // for a single line
	MultilineBytes = 128 << 10 // for a multiline field
)

// Field holds the state of a text field. Editing the text clears the error and the selection.
//
// Positions are byte offsets, but the caret moves by grapheme cluster, so Backspace deletes a whole flag or accented
// letter. The caret is stored relative to the end of the text, which is where it starts if only Text is set.
type Field struct {
	Text  string
	Error string // why the last submission failed
	// Selected is true if the whole text is selected, so that typing replaces it.
	Selected bool
	// Multiline allows line breaks and tabs, and lets Undo take back changes.
	Multiline bool

	afterCaret int        // bytes of Text after the caret
	extent     int        // byte offset from the caret to the selection's anchor; may be negative
	scroll     draw.Point // see ui.TextField.Scroll
	isScrolled bool       // the user has scrolled since the caret last moved, so the caret may be out of view
	edits      undoStack
}

// Caret returns the caret's byte offset in Text.
func (f *Field) Caret() int { return max(len(f.Text)-f.afterCaret, 0) }

// View returns an unlabelled widget that displays the field.
func (f *Field) View(id string) ui.TextField {
	from, to := f.Selection()
	return ui.TextField{ID: id, Text: f.Text, Caret: f.Caret(), Error: f.Error, SelectedFrom: from, SelectedTo: to, Scroll: f.scroll}
}

// DrawLines draws a multiline field, and keeps the scroll position that shows its caret.
func (f *Field) DrawLines(c Surface, r draw.Rect, id, label string) {
	view := f.View(id)
	view.Label = label
	f.scroll = c.TextArea(r, view, !f.isScrolled).Scroll
}

// Scroll scrolls a multiline field without moving its caret.
func (f *Field) Scroll(by draw.Point) {
	f.scroll.X += by.X
	f.scroll.Y += by.Y
	f.isScrolled = true
}

// SelectAll selects the whole text.
func (f *Field) SelectAll() {
	f.Selected = f.Text != ""
	f.afterCaret = 0
	f.extent = 0
}

// Set replaces the text with before+after and puts the caret between them. A field with a single line strips control
// characters, and truncates the text to [FieldBytes].
func (f *Field) Set(before, after string) {
	if !f.Multiline {
		before = sanitize(before, FieldBytes)
		after = sanitize(after, FieldBytes-len(before))
	}
	if before+after != f.Text {
		if f.Multiline {
			f.edits.record(version{f.Text, f.Caret()}, version{before + after, len(before)})
		}
		f.Text = before + after
		f.Error = ""
	}
	f.afterCaret = len(after)
	f.Selected = false
	f.extent = 0
	f.isScrolled = false
}

// Insert inserts text at the caret, replacing any selection. A multiline field refuses text that doesn't fit, because
// the rest could mean something else.
func (f *Field) Insert(text string) {
	before, after := f.unselected()
	if f.Multiline {
		text = strings.ToValidUTF8(plaintext.Text([]byte(text)), "\ufffd")
	} else {
		text = sanitize(text, FieldBytes-len(before)-len(after))
	}
	switch {
	case len(before)+len(text)+len(after) > MultilineBytes:
		f.Error = fmt.Sprintf("Not inserted: the text can have at most %d kB.", MultilineBytes>>10)
	case text != "":
		f.Set(before+text, after)
	}
}

// CanUndo reports whether Undo has a change to take back.
func (f *Field) CanUndo() bool { return !f.edits.isEmpty() }

// Undo takes back a multiline field's last change, if any.
func (f *Field) Undo() {
	if v, ok := f.edits.pop(); ok {
		f.Text = v.text
		f.Error = ""
		f.MoveCaret(v.caret)
	}
}

// Key handles the keys that delete text or move the caret, and ignores all others.
func (f *Field) Key(name string) {
	from, to := f.Selection()
	switch {
	case name == "Backspace" && from == to:
		f.Set(f.Text[:f.destination("ArrowLeft")], f.Text[to:])
	case name == "Delete" && from == to:
		f.Set(f.Text[:from], f.Text[f.destination("ArrowRight"):])
	case name == "Backspace" || name == "Delete":
		f.Set(f.unselected())
	case name == "ArrowLeft" && from < to:
		f.MoveCaret(from)
	case name == "ArrowRight" && from < to:
		f.MoveCaret(to)
	case f.movesCaret(name):
		f.MoveCaret(f.destination(name))
	}
}

// ShiftKey is like Key with Shift held down, so moving the caret adjusts the selection.
func (f *Field) ShiftKey(name string) {
	if !f.movesCaret(name) {
		f.Key(name)
		return
	}
	anchor := f.anchor()
	f.MoveCaret(f.destination(name))
	f.extent = anchor - f.Caret()
}

// PointAt moves the caret to the boundary between characters that is nearest to p, given where the text was drawn. If
// extend is set, it adjusts the selection, as a drag or a click with Shift does.
func (f *Field) PointAt(drawn ui.FieldLayout, p draw.Point, extend bool) {
	start, end := f.lineAround(LineStart(f.Text, drawn.Line(p.Y)))
	to := start
	for to < end {
		next := to + firstClusterSize(f.Text[to:end])
		if middle := (drawn.X(f.Text[start:to]) + drawn.X(f.Text[start:next])) / 2; p.X < middle {
			break
		}
		to = next
	}

	anchor := f.anchor()
	f.MoveCaret(to)
	f.scroll = drawn.Scroll // the text mustn't slip away under the pointer
	if extend {
		f.extent = anchor - to
	}
}

// LineStart returns the byte offset of a line, counted from 0. Any line beyond the text stands for its last line.
func LineStart(text string, line int) (offset int) {
	for range line {
		offset += strings.IndexByte(text[offset:], '\n') + 1
	}
	return offset
}

// lineAround returns the line that contains a byte offset, without its line break.
func (f *Field) lineAround(offset int) (start, end int) {
	rest, _, _ := strings.Cut(f.Text[offset:], "\n")
	return strings.LastIndexByte(f.Text[:offset], '\n') + 1, offset + len(rest)
}

// SelectWord selects the word at the caret, which reaches from one space to the next.
func (f *Field) SelectWord() {
	const spaces = " \t\n"
	from := strings.LastIndexAny(f.Text[:f.Caret()], spaces) + 1
	length := strings.IndexAny(f.Text[from:]+" ", spaces)
	f.MoveCaret(from + length)
	f.extent = -length
}

// SelectedText returns the selected text, or "" if there is none.
func (f *Field) SelectedText() string {
	from, to := f.Selection()
	return f.Text[from:to]
}

func (f *Field) movesCaret(key string) bool {
	changesLine := f.Multiline && (key == "ArrowUp" || key == "ArrowDown")
	return changesLine || key == "Home" || key == "End" || key == "ArrowLeft" || key == "ArrowRight"
}

// destination returns the offset that key would move the caret to.
func (f *Field) destination(key string) int {
	caret := f.Caret()
	start, end := f.lineAround(caret)
	before, after := boundariesAround(f.Text[start:end], caret-start)
	column := utf8.RuneCountInString(f.Text[start:caret])
	switch {
	case key == "ArrowLeft" && caret == start:
		return max(start-1, 0)
	case key == "ArrowLeft":
		return start + before
	case key == "ArrowRight" && caret == end:
		return min(end+1, len(f.Text))
	case key == "ArrowRight":
		return start + after
	case key == "ArrowUp" && start > 0:
		return f.offsetOfColumn(start-1, column)
	case key == "ArrowDown" && end < len(f.Text):
		return f.offsetOfColumn(end+1, column)
	case key == "Home" || key == "ArrowUp":
		return start
	}
	return end
}

// offsetOfColumn returns the boundary between characters that follows the given number of runes, in the line that
// contains the byte offset inLine. If that line is shorter, it returns its end.
func (f *Field) offsetOfColumn(inLine, column int) int {
	offset, end := f.lineAround(inLine)
	for column > 0 && offset < end {
		next := offset + firstClusterSize(f.Text[offset:end])
		column -= utf8.RuneCountInString(f.Text[offset:next])
		offset = next
	}
	return offset
}

// boundariesAround returns the nearest grapheme cluster boundaries on either side of the given byte offset, stopping at
// the ends of the text. A cluster is what a reader sees as one character, such as a flag or an accented letter.
func boundariesAround(text string, offset int) (before, after int) {
	for after < len(text) && after <= offset {
		if after < offset {
			before = after
		}
		after += firstClusterSize(text[after:])
	}
	return before, after
}

// firstClusterSize returns the length in bytes of text's first grapheme cluster. The segmenter can't be trusted beyond
// that, because it splits a joined emoji that directly follows another emoji.
func firstClusterSize(text string) int {
	const maxClusterBytes = 128 // keeps a long line from taking quadratic time
	var s segmenter.Segmenter
	s.Init([]rune(text[:min(len(text), maxClusterBytes)]))
	clusters := s.GraphemeIterator()
	clusters.Next()
	return min(clusters.Grapheme().LengthInBytes, len(text)) // an invalid byte counts as three
}

// MoveCaret puts the caret at a byte offset, and clears the selection.
func (f *Field) MoveCaret(to int) { f.Set(f.Text[:to], f.Text[to:]) }

// anchor returns the end of the selection opposite the caret, or the caret if nothing is selected.
func (f *Field) anchor() int {
	if f.Selected {
		return 0
	}
	return min(max(f.Caret()+f.extent, 0), len(f.Text))
}

// Selection returns the selected byte range, or an empty range at the caret.
func (f *Field) Selection() (from, to int) {
	if f.Selected {
		return 0, len(f.Text)
	}
	return min(f.Caret(), f.anchor()), max(f.Caret(), f.anchor())
}

// unselected returns the text on either side of the selection or caret.
func (f *Field) unselected() (before, after string) {
	from, to := f.Selection()
	return f.Text[:from], f.Text[to:]
}

// sanitize strips the characters that a field doesn't accept, and truncates the result to limit bytes.
func sanitize(text string, limit int) string {
	var b strings.Builder
	for _, r := range text {
		if !unicode.IsGraphic(r) && !isJoinerOrTag(r) {
			continue
		}
		if b.Len()+utf8.RuneLen(r) > limit {
			break
		}
		b.WriteRune(r)
	}
	return b.String()
}

// isJoinerOrTag reports whether r is an invisible part of a composite character. Some scripts and emoji need joiners,
// and tags spell out the region in flags such as Scotland's.
func isJoinerOrTag(r rune) bool {
	const firstTag, lastTag = '\U000E0020', '\U000E007F'
	isTag := r >= firstTag && r <= lastTag
	return unicode.Is(unicode.Join_Control, r) || isTag
}
