package text

import (
	"sort"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftarium/viz/draw"
	"raftarium/viz/internal/face"
)

// RightToLeft reports whether most words of s are in a script such as Arabic or Hebrew.
func RightToLeft(s string) bool { return face.RightToLeft(s) }

// Drawable reports whether the embedded fonts or those of the system can draw s.
func Drawable(f draw.Font, s string) bool {
	t := face.Of(uint8(f))
	if !t.Foreign(s) {
		return true
	}
	_, ok := t.ForeignWidth(s)
	return ok
}

// Paragraph wraps s into r and returns the height that it uses: LineHeight for each line. All lines
// have the direction of s and start at its side of r. If r has a height, the last line that fits
// ends in an ellipsis.
func Paragraph(l *draw.List, r draw.Rect, s string, f draw.Font, size float32, color draw.Color) (height float32) {
	var room [16]string
	lines, step := AppendWrap(room[:0], f, size, s, r.W), LineHeight(size)
	if n := max(int((r.H+slack)/step), 1); r.H > 0 && n < len(lines) {
		lines = lines[:n]
		lines[n-1] = Truncate(f, size, lines[n-1]+Ellipsis, r.W)
	}
	x, align, mark, rtl := r.X, draw.Left, face.MarkLTR, RightToLeft(s)
	if rtl {
		x, align, mark = r.X+r.W, draw.Right, face.MarkRTL
	}
	for _, line := range lines {
		if RightToLeft(line) != rtl {
			line = mark + line
		}
		l.Text(draw.Point{X: x, Y: r.Y + height + step/2}, line, f, size, align, color)
		height += step
	}
	return height
}

// fitForeign is Fit for a line whose width is not the sum of its letters. Its cost depends on the
// part that fits, not on the length of s.
func fitForeign(t *face.Face, size float32, s string, width float32) (n int, used float32) {
	over := func(n int) bool { return t.Width(s[:clusterStart(s, n)])*size > width+slack }
	n = min(256, len(s))
	for n < len(s) && !over(n) {
		n = min(2*n, len(s))
	}
	if over(n) {
		n = clusterStart(s, max(sort.Search(n, over)-1, 0))
	}
	return n, t.Width(s[:n]) * size
}

// joiners bind the next letter: the zero-width joiner and the viramas of Indic scripts.
const joiners = "\u200d\u094d\u09cd\u0a4d\u0acd\u0b4d\u0c4d\u0ccd\u0d4d\u1039\u17d2"

// clusterMost is the length, in bytes, after which a run of marks is split.
const clusterMost = 64

// clusterStart returns the last position up to n that separates no letter from its marks.
func clusterStart(s string, n int) int {
	for least := n - clusterMost; n > 0 && n < len(s); n-- {
		before, _ := utf8.DecodeLastRuneInString(s[:n])
		r, _ := utf8.DecodeRuneInString(s[n:])
		if utf8.RuneStart(s[n]) && (n < least || !unicode.IsMark(r) && r != '\u200d' && !strings.ContainsRune(joiners, before)) {
			break
		}
	}
	return n
}

// No line starts with a closing sign or ends with an opening one.
const (
	closing = "，。、．；：？！）］｝」』】》〉”’ー…,.;:?!)"
	opening = "（［｛「『【《〈“‘("
)

// lastBreak returns the last position up to n at which a line may end, or 0. Chinese and Japanese
// have no spaces and break between characters.
func lastBreak(s string, n int) int {
	for n > 0 && s[n] != ' ' {
		before, size := utf8.DecodeLastRuneInString(s[:n])
		r, _ := utf8.DecodeRuneInString(s[n:])
		if before == '\u200b' || (face.Wide(before) || face.Wide(r)) && !unicode.IsMark(r) &&
			!strings.ContainsRune(closing, r) && !strings.ContainsRune(opening, before) {
			break
		}
		n -= size
	}
	return n
}
