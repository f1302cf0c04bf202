package headline

import (
	"slices"
	"strings"

	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/caption/pointing"
	"raftarium/viz/internal/face"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// A chip is a name in the caption, such as "S3" or the letter "A", drawn in the same shape and colour as in the cluster
// view so that it's easy to spot there. Chips are wider than their text, so this file does its own line wrapping.

// Chip is a span of a card's text, styled like the server or letter that it names.
type Chip struct {
	From, To int // byte range in the card's Text
	Shape    Shape
	Term     raft.Term // the server's or entry's term; 0 for a letter that is still at its client
}

// Shape determines how a chip is drawn.
type Shape uint8

// The chip shapes.
const (
	Letter Shape = iota
	Leader
	Follower
	Candidate
	Crashed
)

// Chip dimensions, as multiples of the surrounding font size.
const (
	chipHeight    = 1.32
	chipFontShare = 0.86
	chipMargin    = 0.06
	letterPadding = 0.45
	serverPadding = 0.95
)

// minChipFontSize is in points.
const minChipFontSize = 12

// chipText is a bold paragraph with chips.
type chipText struct {
	text  string
	chips []Chip  // in text order
	size  float32 // the font size in points, already scaled by c.Size
	// bySentence prefers to break two-line text between sentences, provided both lines still fit.
	bySentence bool
}

// translatedAs returns p with its text replaced by a translation. A server keeps its chip if its name survives. Letters
// lose theirs, because a letter such as "a" is a word in many languages.
func (p chipText) translatedAs(translated string) chipText {
	if translated == p.text {
		return p
	}
	result := chipText{text: translated, bySentence: p.bySentence}
	for _, name := range pointing.Mentions(translated) {
		hasName := func(c Chip) bool { return c.Shape != Letter && p.text[c.From:c.To] == translated[name.From:name.To] }
		if i := slices.IndexFunc(p.chips, hasName); i >= 0 {
			result.chips = append(result.chips, Chip{From: name.From, To: name.To, Shape: p.chips[i].Shape, Term: p.chips[i].Term})
		}
	}
	return result
}

// span is a byte range in a chipText.
type span struct{ from, to int }

func (p chipText) chipFontSize() float32 { return max(p.size*chipFontShare, minChipFontSize) }

// chipWidth returns c's width, including margins.
func (p chipText) chipWidth(c Chip) float32 {
	padding := float32(serverPadding)
	if c.Shape == Letter {
		padding = letterPadding
	}
	label := text.Width(draw.SansBold, p.chipFontSize(), p.text[c.From:c.To])
	return max(label+padding*p.size, chipHeight*p.size) + 2*chipMargin*p.size
}

// width returns the width of s, which must not split a chip.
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

// wrap breaks the text to fit width and appends the result to lines, which must be empty. In English it breaks only at
// spaces, so a comma stays with its chip. It returns nil if the caller should fall back to ordinary wrapping without
// chips: when no special layout is needed, a word is wider than a line, or the script runs from right to left.
func (p chipText) wrap(lines []span, width float32) []span {
	if len(p.chips) == 0 && !p.bySentence {
		return nil
	}
	if len(text.Missing(p.text)) > 0 {
		return p.wrapForeign(lines, width)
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

// wrapForeign is wrap for a text that needs the system's fonts. Such a text may have no spaces, so package text finds
// the breaks, in a width that leaves room for the chips.
func (p chipText) wrapForeign(lines []span, width float32) []span {
	// The system orders right-to-left words within a whole line, so it can't draw that line in pieces.
	if len(p.chips) == 0 || face.HasRightToLeft(p.text) || strings.Contains(p.text, "\n") {
		return nil
	}
	for from := 0; from < len(p.text); {
		line := span{from, p.lineEnd(from, width)}
		for room := width; line.to > from && p.width(line) > width; line.to = p.lineEnd(from, room) {
			if room -= p.size; room < p.size {
				return nil
			}
		}
		if line.to == from {
			return nil
		}
		lines = append(lines, line)
		from = len(p.text) - len(strings.TrimLeft(p.text[line.to:], " "))
	}
	return lines
}

// lineEnd returns the end of the line that starts at from, if its chips were plain text. It never splits a chip.
func (p chipText) lineEnd(from int, width float32) int {
	var buf [16]string
	end := from + len(text.AppendWrap(buf[:0], draw.SansBold, p.size, p.text[from:], width)[0])
	for _, c := range p.chips {
		if c.From < end && end < c.To {
			return c.From
		}
	}
	return end
}

// lengthenLastLine moves words down to a very short last line, such as "x.", which a reader would overlook.
func (p chipText) lengthenLastLine(lines []span, width float32) {
	const minShare = 0.17 // fraction of the line width
	if len(lines) < 2 {
		return
	}
	before, last := &lines[len(lines)-2], &lines[len(lines)-1]
	for p.width(*last) < minShare*width {
		word := before.from // find the previous line's last word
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

// breakBetweenSentences moves the break in a two-line paragraph to the sentence boundary nearest the middle, provided
// both lines still fit.
func (p chipText) breakBetweenSentences(lines []span, width float32) {
	for from := 0; from < len(p.text); {
		end := p.wordEnd(from)
		if end < len(p.text) && endsSentence(p.text[from:end]) {
			first, second := span{0, end}, span{end + 1, len(p.text)}
			if longer := max(p.width(first), p.width(second)); longer <= width {
				lines[0], lines[1] = first, second
				width = longer // a later break must be at least as balanced
			}
		}
		from = end + 1
	}
}

// endsSentence reports whether word ends a sentence. Abbreviations such as "e.g." don't count.
func endsSentence(word string) bool {
	return word != "" && strings.IndexAny(word, ".?!") == len(word)-1
}

// height returns the paragraph's height when wrapped to width.
func (p chipText) height(width float32) float32 {
	var spans [8]span
	var plain [16]string // these arrays avoid allocations; they don't limit the line count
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

// drawChip draws a chip, with its left margin starting at pos.X, centred vertically on pos.Y.
func (p chipText) drawChip(c *ui.Context, chip Chip, pos draw.Point) {
	margin, height := chipMargin*p.size, chipHeight*p.size
	r := draw.Rect{X: pos.X + margin, Y: pos.Y - height/2, W: p.chipWidth(chip) - 2*margin, H: height}
	fill, border, ink := chip.colors(c.Theme)
	borderWidth := max(p.size*0.115, 2)
	inner := r.Inset(borderWidth / 2)
	switch chip.Shape {
	case Letter, Leader:
		c.List.Rect(r, height/2, fill)
	case Follower:
		c.List.Box(inner, inner.H/2, fill, border, borderWidth)
	case Candidate, Crashed:
		c.List.DashedBox(inner, inner.H/2, fill, border, borderWidth, 2*borderWidth, 1.4*borderWidth)
	}
	c.List.Text(r.Center(), p.text[chip.From:chip.To], draw.SansBold, p.chipFontSize(), draw.Center, ink)
}

func (c Chip) colors(th *ui.Theme) (fill, border, ink draw.Color) {
	switch {
	case c.Shape == Crashed:
		return th.Background, th.Down, th.Dim
	case c.Shape == Follower || c.Shape == Candidate:
		return th.Panel, th.Term(c.Term).Mix(th.Text, 0.12), th.Text // a yellow border needs more contrast on white
	case c.Term == 0: // a letter that isn't in any log yet
		return th.Text, 0, th.Background
	}
	return th.Term(c.Term), 0, th.OnTerm
}
