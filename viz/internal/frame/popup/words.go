package popup

import (
	"strings"
	"unicode"

	"raftarium/internal/glossary"
	"raftarium/viz/draw"
	"raftarium/viz/text"
)

// Each word of the glossary, such as "leader", has a tooltip wherever it appears. This file finds those words in
// the finished draw list, which it calls the picture. So no view has to mark its words, and a word that a lesson
// hides cannot be explained. The commands of a picture are in the order of drawing, so a later one covers an
// earlier one.

// Word is a word of the glossary in a picture. The zero value is no word.
type Word struct {
	Name       string // of its entry
	Definition string
	Rect       draw.Rect
}

// Define looks a word up in the glossary, by the name of its entry or by another form of it. The result has no Rect.
// It is the zero Word if the glossary lacks it.
func Define(name string) Word {
	entry, found := glossary.Find(name)
	if !found {
		return Word{}
	}
	return Word{Name: entry.Word, Definition: entry.Definition}
}

// WordAt returns the visible word that is nearest to p, within a distance in points. It does not allocate.
func WordAt(picture []draw.Cmd, p draw.Point, reach float32) (nearest Word) {
	var clip draw.Rect
	for i := range picture {
		cmd := &picture[i]
		if cmd.Op == draw.OpClip {
			clip = cmd.Rect
			continue
		}
		if clipped := !clip.Empty() && !clip.Contains(p); clipped {
			continue
		}
		// A line of text can have a word within reach only if p is near its height. The test takes the line as two
		// font sizes high, which is more than the rectangles of placeIn.
		switch {
		case covers(cmd, p): // it hides the words that were found so far
			nearest = Word{}
		case cmd.Op == draw.OpText && gap(p.Y, cmd.Center.Y-cmd.Size, 2*cmd.Size) <= reach:
			eachWord(cmd, func(w Word) {
				d := distance(p, w.Rect)
				if d <= reach && (nearest == Word{} || d <= distance(p, nearest.Rect)) {
					nearest = w
				}
			})
		}
	}
	return nearest
}

// EachVisibleWord calls visit for each word of a picture that nothing covers.
func EachVisibleWord(picture []draw.Cmd, visit func(Word)) {
	for i := range picture {
		if picture[i].Op != draw.OpText {
			continue
		}
		eachWord(&picture[i], func(w Word) {
			// A word is visible if a pointer at its centre would find it.
			if WordAt(picture, w.Rect.Center(), 0) == w {
				visit(w)
			}
		})
	}
}

// Covered reports whether one of the commands in above hides the things that were drawn before them at p.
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

// covers reports whether a command hides the things below it at p. The backdrop of a dialog counts.
func covers(cmd *draw.Cmd, p draw.Point) bool {
	const halfOpaque = 0x80
	alpha := cmd.Fill & 0xff // the lowest byte of a colour
	return cmd.Op == draw.OpRect && alpha >= halfOpaque && cmd.Rect.Contains(p)
}

// gap returns the distance of a coordinate from a range, which is 0 within it.
func gap(at, from, length float32) float32 { return max(from-at, at-from-length, 0) }

// distance returns the larger of the horizontal and the vertical distance between p and r.
func distance(p draw.Point, r draw.Rect) float32 {
	return max(gap(p.X, r.X, r.W), gap(p.Y, r.Y, r.H))
}

// eachWord calls visit for the words of the glossary in a line of text. A pair such as "commit index" has
// priority over its parts.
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
			w.Rect = placeIn(line, from, to)
			visit(w)
		}
	}
}

// nextWord returns the range of the first word of s from a position on. It is empty at the end of s.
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
	if letters == word { // it has no number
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

// placeIn returns the rectangle of the part Text[from:to] of a line.
func placeIn(line *draw.Cmd, from, to int) draw.Rect {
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
