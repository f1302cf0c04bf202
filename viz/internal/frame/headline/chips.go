package headline

import (
	"slices"
	"strings"

	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// A chip is a word of the caption, such as "S3" or the letter "A", that is drawn with the shape and the colour
// that the thing has in the picture. The reader so finds it there at a glance. A chip is wider than its text, so
// this file breaks such a paragraph into lines itself.

// Chip is a part of a card's text that looks like its server or its letter on the stage.
type Chip struct {
	From, To int // the part is Text[From:To]
	Shape    Shape
	Term     raft.Term // of the server, or of the letter's entry; 0 for a letter at its client
}

// Shape is the look of a chip.
type Shape uint8

// The shapes are those of the stage.
const (
	Letter Shape = iota
	Leader
	Follower
	Candidate
	Crashed
)

// The measures of a chip, in font sizes of the text around it.
const (
	chipHeight    = 1.32
	chipFontShare = 0.86
	chipMargin    = 0.06
	letterPadding = 0.45
	serverPadding = 0.95
)

// leastChipFontSize is the smallest font size of a chip, in points.
const leastChipFontSize = 12

// chipText is a bold paragraph with chips.
type chipText struct {
	text  string
	chips []Chip  // in the order of the text
	size  float32 // the font size in points, already scaled by c.Size
	// bySentence breaks a text of two lines between its sentences, if both lines fit then.
	bySentence bool
}

// span is the part text[from:to] of a chipText.
type span struct{ from, to int }

// chipFontSize returns the font size of the text in a chip.
func (p chipText) chipFontSize() float32 { return max(p.size*chipFontShare, leastChipFontSize) }

// chipWidth returns the width of a chip with its margins.
func (p chipText) chipWidth(c Chip) float32 {
	padding := float32(serverPadding)
	if c.Shape == Letter {
		padding = letterPadding
	}
	label := text.Width(draw.SansBold, p.chipFontSize(), p.text[c.From:c.To])
	return max(label+padding*p.size, chipHeight*p.size) + 2*chipMargin*p.size
}

// width returns the width of a span, which must not divide a chip.
func (p chipText) width(s span) (w float32) {
	for _, c := range p.chips {
		if c.From >= s.from && c.To <= s.to {
			w += text.Width(draw.SansBold, p.size, p.text[s.from:c.From]) + p.chipWidth(c)
			s.from = c.To
		}
	}
	return w + text.Width(draw.SansBold, p.size, p.text[s.from:s.to])
}

// wordEnd returns the position of the next space outside a chip, or the end of the text.
func (p chipText) wordEnd(from int) int {
	for i := from; i < len(p.text); i++ {
		if p.text[i] == ' ' && !slices.ContainsFunc(p.chips, func(c Chip) bool { return c.From <= i && i < c.To }) {
			return i
		}
	}
	return len(p.text)
}

// wrap appends the lines at a width. It breaks only at spaces, so a chip keeps its comma. It returns no
// lines if the caller should use the ordinary wrapping, without chips: for a text that needs no special layout, one
// with a word that is longer than a line, or one with a script that needs shaping. lines must be empty.
func (p chipText) wrap(lines []span, width float32) []span {
	isPlain := len(p.chips) == 0 && !p.bySentence
	// Missing returns the letters that the embedded fonts lack. The system must draw such a line as a whole.
	if isPlain || len(text.Missing(p.text)) > 0 {
		return nil
	}

	space := text.Advance(draw.SansBold, p.size, ' ')
	var used float32 // the width of the last line
	for from := 0; from < len(p.text); {
		word := span{from, p.wordEnd(from)}
		w := p.width(word)
		switch {
		case w > width:
			return nil
		case len(lines) == 0 || used+space+w > width:
			lines = append(lines, word)
			used = w
		default:
			lines[len(lines)-1].to = word.to
			used += space + w
		}
		from = word.to + 1
	}

	p.lengthenLastLine(lines, width)
	if p.bySentence && len(lines) == 2 {
		p.breakBetweenSentences(lines, width)
	}
	return lines
}

// lengthenLastLine moves words down to a very short last line, such as "x.", which a reader would overlook.
func (p chipText) lengthenLastLine(lines []span, width float32) {
	const minShare = 0.17 // of the width of a line
	if len(lines) < 2 {
		return
	}
	before, last := &lines[len(lines)-2], &lines[len(lines)-1]
	for p.width(*last) < minShare*width {
		word := before.from // the start of the last word of the line before
		for p.wordEnd(word) < before.to {
			word = p.wordEnd(word) + 1
		}
		if word == before.from || p.width(span{word, last.to}) > width {
			return
		}
		before.to = word - 1
		last.from = word
	}
}

// breakBetweenSentences moves the break of two lines to the end of a sentence. Of the ends at which both
// lines fit, it takes the one nearest to the middle.
func (p chipText) breakBetweenSentences(lines []span, width float32) {
	for from := 0; from < len(p.text); {
		end := p.wordEnd(from)
		if end < len(p.text) && endsSentence(p.text[from:end]) {
			first, second := span{0, end}, span{end + 1, len(p.text)}
			if longer := max(p.width(first), p.width(second)); longer <= width {
				lines[0], lines[1] = first, second
				width = longer // a later break must be at least as even
			}
		}
		from = end + 1
	}
}

// endsSentence reports whether a word is the last of a sentence. An abbreviation such as "e.g." is not.
func endsSentence(word string) bool {
	return word != "" && strings.IndexAny(word, ".?!") == len(word)-1
}

// height returns the height of the paragraph at a width.
func (p chipText) height(width float32) float32 {
	var spans [8]span
	var plain [16]string // both arrays only spare allocations, and are no limit on the number of lines
	lines := len(p.wrap(spans[:0], width))
	if lines == 0 {
		lines = len(text.AppendWrap(plain[:0], draw.SansBold, p.size, p.text, width))
	}
	return float32(lines) * text.LineHeight(p.size)
}

// draw draws the paragraph from the top of r.
func (p chipText) draw(c *ui.Context, r draw.Rect, ink draw.Color) {
	var spans [8]span
	lines := p.wrap(spans[:0], r.W)
	if len(lines) == 0 {
		text.Paragraph(c.List, draw.Rect{X: r.X, Y: r.Y, W: r.W}, p.text, draw.SansBold, p.size, ink)
		return
	}
	for i, line := range lines {
		at := draw.Point{X: r.X, Y: r.Y + (float32(i)+0.5)*text.LineHeight(p.size)}
		write := func(s string) {
			if s != "" {
				c.List.Text(at, s, draw.SansBold, p.size, draw.Left, ink)
				at.X += text.Width(draw.SansBold, p.size, s)
			}
		}
		for _, chip := range p.chips {
			if chip.From >= line.from && chip.To <= line.to {
				write(p.text[line.from:chip.From])
				p.drawChip(c, chip, at)
				at.X += p.chipWidth(chip)
				line.from = chip.To
			}
		}
		write(p.text[line.from:line.to])
	}
}

// drawChip draws a chip whose left margin begins at a point in the middle of a line.
func (p chipText) drawChip(c *ui.Context, chip Chip, at draw.Point) {
	margin, height := chipMargin*p.size, chipHeight*p.size
	r := draw.Rect{X: at.X + margin, Y: at.Y - height/2, W: p.chipWidth(chip) - 2*margin, H: height}
	fill, rim, ink := chip.colors(c.Theme)
	width := max(p.size*0.115, 2) // of the rim
	inner := r.Inset(width / 2)
	switch chip.Shape {
	case Letter, Leader:
		c.List.Rect(r, height/2, fill)
	case Follower:
		c.List.Box(inner, inner.H/2, fill, rim, width)
	case Candidate, Crashed:
		c.List.DashedBox(inner, inner.H/2, fill, rim, width, 2*width, 1.4*width)
	}
	c.List.Text(r.Center(), p.text[chip.From:chip.To], draw.SansBold, p.chipFontSize(), draw.Center, ink)
}

// colors returns the colours of a chip's inside, its rim and its text.
func (c Chip) colors(th *ui.Theme) (fill, rim, ink draw.Color) {
	switch {
	case c.Shape == Crashed:
		return th.Background, th.Down, th.Dim
	case c.Shape == Follower || c.Shape == Candidate:
		return th.Panel, th.Term(c.Term).Mix(th.Text, 0.12), th.Text // a yellow rim needs more contrast on white
	case c.Term == 0: // a letter that is in no log yet
		return th.Text, 0, th.Background
	}
	return th.Term(c.Term), 0, th.OnTerm
}
