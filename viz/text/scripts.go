package text

import (
	"sort"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftarium/viz/draw"
	"raftarium/viz/internal/face"
)

// This file handles the scripts that a teacher's notes may use. Three things differ from English:
//
//   - Arabic and Hebrew run from right to left.
//   - A letter and its marks, such as vowel signs, form a cluster that must not be split. Letters also
//     change their shape beside others, so such a "foreign" line can be measured only as a whole.
//   - Chinese and Japanese have no spaces, and a line may end between almost any two characters.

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
	var room [16]string // avoids an allocation
	lines := AppendWrap(room[:0], f, size, s, r.W)
	step := LineHeight(size)
	// slack allows for rounding errors, so that a height of exactly n lines has room for n.
	maxLines := max(int((r.H+slack)/step), 1)
	if r.H > 0 && maxLines < len(lines) {
		lines = lines[:maxLines]
		lines[maxLines-1] = Truncate(f, size, lines[maxLines-1]+Ellipsis, r.W)
	}

	rightToLeft := RightToLeft(s)
	x, align := r.X, draw.Left
	directionMark := face.MarkLTR
	if rightToLeft {
		x, align = r.X+r.W, draw.Right
		directionMark = face.MarkRTL
	}

	for _, line := range lines {
		// A painter sees only one line, such as a line of English names in an Arabic paragraph. An
		// invisible mark tells it the direction of the whole.
		if RightToLeft(line) != rightToLeft {
			line = directionMark + line
		}
		l.Text(draw.Point{X: x, Y: r.Y + height + step/2}, line, f, size, align, color)
		height += step
	}
	return height
}

// fitForeign is Fit for a line whose width is not the sum of its letters. Its cost depends on the
// part that fits, not on the length of s.
func fitForeign(t *face.Face, size float32, s string, width float32) (n int, used float32) {
	tooWide := func(n int) bool { return t.Width(s[:clusterStart(s, n)])*size > width+slack }

	// Double the beginning until it is too wide, and then find the limit by a binary search.
	n = min(256, len(s))
	for n < len(s) && !tooWide(n) {
		n = min(2*n, len(s))
	}
	if tooWide(n) {
		n = clusterStart(s, max(sort.Search(n, tooWide)-1, 0))
	}
	return n, t.Width(s[:n]) * size
}

// zeroWidthJoiner is an invisible character that joins its neighbours.
const zeroWidthJoiner = '\u200d'

// zeroWidthSpace is an invisible character after which a line may end.
const zeroWidthSpace = '\u200b'

// joiners bind the next letter: the zero-width joiner and the viramas of Indic scripts.
const joiners = "\u200d\u094d\u09cd\u0a4d\u0acd\u0b4d\u0c4d\u0ccd\u0d4d\u1039\u17d2"

// maxClusterBytes is the length, in bytes, after which a run of marks is split.
const maxClusterBytes = 64

// clusterStart returns the last position up to n that separates no letter from its marks. After maxClusterBytes it
// gives up and takes the start of any rune, so that a long run of marks cannot make it slow.
func clusterStart(s string, n int) int {
	earliest := n - maxClusterBytes
	for ; n > 0 && n < len(s); n-- {
		before, _ := utf8.DecodeLastRuneInString(s[:n])
		after, _ := utf8.DecodeRuneInString(s[n:])
		joined := unicode.IsMark(after) || after == zeroWidthJoiner || strings.ContainsRune(joiners, before)
		if utf8.RuneStart(s[n]) && (!joined || n < earliest) {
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

// lastBreak returns the last position up to n at which a line may end, or 0. Chinese and Japanese have no spaces and
// break between characters. n must be less than len(s).
func lastBreak(s string, n int) int {
	for n > 0 && s[n] != ' ' {
		before, size := utf8.DecodeLastRuneInString(s[:n])
		after, _ := utf8.DecodeRuneInString(s[n:])
		if before == zeroWidthSpace {
			break
		}
		besideWide := face.Wide(before) || face.Wide(after)
		if besideWide && !staysTogether(before, after) {
			break
		}
		n -= size
	}
	return n
}

// staysTogether reports whether two neighbouring characters must be on the same line.
func staysTogether(before, after rune) bool {
	return unicode.IsMark(after) || strings.ContainsRune(closing, after) || strings.ContainsRune(opening, before)
}
