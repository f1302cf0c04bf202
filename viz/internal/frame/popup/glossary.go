package popup

import (
	"strings"
	"unicode"

	"raftarium/internal/teach/glossary"
	"raftarium/viz/draw"
	"raftarium/viz/text"
)

// Glossary words such as "leader" get a tooltip wherever they appear. This file finds them by scanning the finished
// draw list, so views don't have to mark up their text, and words that a lesson hides are never explained. The list is
// in drawing order, so later commands cover earlier ones.

// Word is an occurrence of a glossary word on screen. The zero value means none.
type Word struct {
	Name       string // the glossary entry's name
	Definition string
	Rect       draw.Rect
}

// Define looks up a word, or one of its other forms, in the glossary. It leaves Rect empty, and returns the zero Word
// if there is no entry.
func Define(name string) Word {
	entry, _ := glossary.Find(name)
	return Word{Name: entry.Word, Definition: entry.Definition}
}

// WordAt returns the visible word nearest to p, if it's no more than tolerance points away. It doesn't allocate.
func WordAt(cmds []draw.Cmd, p draw.Point, tolerance float32) (nearest Word) {
	var clip draw.Rect
	for i := range cmds {
		cmd := &cmds[i]
		if cmd.Op == draw.OpClip {
			clip = cmd.Rect
			continue
		}
		if clipped := !clip.Empty() && !clip.Contains(p); clipped {
			continue
		}
		// Skip lines that are vertically out of reach. This test treats a line as two ems tall, which safely exceeds
		// spanBounds's height.
		switch {
		case covers(cmd, p): // hides any word found so far
			nearest = Word{}
		case cmd.Op == draw.OpText && gap(p.Y, cmd.Center.Y-cmd.Size, 2*cmd.Size) <= tolerance:
			eachWord(cmd, func(w Word) {
				d := distance(p, w.Rect)
				if d <= tolerance && (nearest == Word{} || d <= distance(p, nearest.Rect)) {
					nearest = w
				}
			})
		}
	}
	return nearest
}

// EachVisibleWord calls visit for each glossary word in cmds that isn't covered.
func EachVisibleWord(cmds []draw.Cmd, visit func(Word)) {
	for i := range cmds {
		if cmds[i].Op != draw.OpText {
			continue
		}
		eachWord(&cmds[i], func(w Word) {
			// A word is visible if a pointer at its centre would find it.
			if WordAt(cmds, w.Rect.Center(), 0) == w {
				visit(w)
			}
		})
	}
}

// Covered reports whether any of the given commands hides what was drawn at p before them.
func Covered(above []draw.Cmd, p draw.Point) bool {
	var clip draw.Rect
	for i := range above {
		cmd := &above[i]
		if cmd.Op == draw.OpClip {
			clip = cmd.Rect
		}
		clipped := !clip.Empty() && !clip.Contains(p)
		if !clipped && covers(cmd, p) {
			return true
		}
	}
	return false
}

// covers reports whether cmd hides what's beneath it at p. A dialog's backdrop counts.
func covers(cmd *draw.Cmd, p draw.Point) bool {
	const halfOpaque = 0x80
	alpha := cmd.Fill & 0xff
	return cmd.Op == draw.OpRect && alpha >= halfOpaque && cmd.Rect.Contains(p)
}

// gap returns how far x lies outside the given range, or 0 if it's inside.
func gap(x, from, length float32) float32 { return max(from-x, x-from-length, 0) }

// distance returns the larger of the horizontal and the vertical distance between p and r.
func distance(p draw.Point, r draw.Rect) float32 {
	return max(gap(p.X, r.X, r.W), gap(p.Y, r.Y, r.H))
}

// eachWord calls visit for each glossary word in a line of text. Two-word terms such as "commit index" take priority
// over their parts.
func eachWord(line *draw.Cmd, visit func(Word)) {
	s := line.Text
	for from, to := nextWord(s, 0); from < to; from, to = nextWord(s, to) {
		_, pairEnd := nextWord(s, to)
		w := Define(s[from:pairEnd])
		if w != (Word{}) {
			to = pairEnd
		} else {
			w = Define(kindOf(s[from:to]))
		}
		if w != (Word{}) {
			w.Rect = spanBounds(line, from, to)
			visit(w)
		}
	}
}

// nextWord returns the byte range of the first word at or after start. The range is empty if there are no more words.
func nextWord(s string, start int) (from, to int) {
	separates := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '-' }
	from = len(s) - len(strings.TrimLeftFunc(s[start:], separates))
	if length := strings.IndexFunc(s[from:], separates); length >= 0 {
		return from, from + length
	}
	return from, len(s)
}

// kindOf returns "server" for a name such as "S3", "client" for "C1", and any other word unchanged.
func kindOf(word string) string {
	letters := strings.TrimRight(word, "0123456789")
	if letters == word { // no trailing number
		return word
	}
	switch letters {
	case "S":
		return "server"
	case "C":
		return "client"
	}
	return word
}

// spanBounds returns the bounds of line.Text[from:to].
func spanBounds(line *draw.Cmd, from, to int) draw.Rect {
	width := func(s string) float32 { return text.Width(line.Font, line.Size, s) }
	left := line.Center.X
	switch line.Align {
	case draw.Center:
		left -= width(line.Text) / 2
	case draw.Right:
		left -= width(line.Text)
	}
	height := 1.25 * line.Size
	return draw.Rect{X: left + width(line.Text[:from]), Y: line.Center.Y - height/2, W: width(line.Text[from:to]), H: height}
}
