package text

import (
	"sort"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftarium/viz/draw"
	"raftarium/viz/internal/face"
)

// This file supports the writing systems that a teacher's notes might use. They differ from English in three ways:
//
//   - Arabic and Hebrew run from right to left.
//   - A letter and its combining marks, such as vowel signs, form a cluster that mustn't be split. Letters can also
//     change shape depending on their neighbours, so these "foreign" lines must be measured whole.
//   - Chinese and Japanese have no spaces, and lines may break between almost any two characters.

// RightToLeft reports whether most words of s are in a script such as Arabic or Hebrew.
func RightToLeft(s string) bool { return face.RightToLeft(s) }

// Drawable reports whether the embedded or system fonts can draw s.
func Drawable(f draw.Font, s string) bool {
	t := face.Of(uint8(f))
	if !t.Foreign(s) {
		return true
	}
	_, ok := t.ForeignWidth(s)
	return ok
}

// Paragraph draws s wrapped to r and returns the height used, which is LineHeight per line. All lines share the
// direction of s and are aligned accordingly. If r.H is positive, overflowing text is truncated with an ellipsis.
func Paragraph(l *draw.List, r draw.Rect, s string, f draw.Font, size float32, color draw.Color) (height float32) {
	var buf [16]string // avoids an allocation
	lines := AppendWrap(buf[:0], f, size, s, r.W)
	step := LineHeight(size)
	// Add epsilon so that a height of exactly n lines fits n despite rounding.
	maxLines := max(int((r.H+epsilon)/step), 1)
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
		// Renderers see one line at a time, and would misjudge a line of English names in an Arabic paragraph. An
		// invisible mark gives them the paragraph's direction.
		if RightToLeft(line) != rightToLeft {
			line = directionMark + line
		}
		l.Text(draw.Point{X: x, Y: r.Y + height + step/2}, line, f, size, align, color)
		height += step
	}
	return height
}

// fitForeign implements Fit for lines whose width isn't the sum of their letters' widths. Its cost depends on how much
// fits, not on len(s).
func fitForeign(t *face.Face, size float32, s string, width float32) (n int) {
	tooWide := func(n int) bool { return t.Width(s[:clusterStart(s, n)])*size > width+epsilon }

	// Double the prefix until it's too wide, then binary search for the limit.
	n = min(256, len(s))
	for n < len(s) && !tooWide(n) {
		n = min(2*n, len(s))
	}
	if tooWide(n) {
		n = clusterStart(s, max(sort.Search(n, tooWide)-1, 0))
	}
	return n
}

// zeroWidthJoiner is an invisible character that joins its neighbours.
const zeroWidthJoiner = '\u200d'

// zeroWidthSpace is an invisible character after which a line may break.
const zeroWidthSpace = '\u200b'

// joiners lists the characters that bind to the next letter: the zero-width joiner and the Indic viramas.
const joiners = "\u200d\u094d\u09cd\u0a4d\u0acd\u0b4d\u0c4d\u0ccd\u0d4d\u1039\u17d2"

// maxClusterBytes is the length beyond which a run of combining marks may be split.
const maxClusterBytes = 64

// clusterStart returns the last cluster boundary at or before n. After scanning maxClusterBytes it settles for any rune
// boundary, so that a long run of marks can't make it slow.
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

// Lines shouldn't start with closing punctuation or end with opening punctuation.
const (
	closingPunct = "，。、．；：？！）］｝」』】》〉”’ー…,.;:?!)"
	openingPunct = "（［｛「『【《〈“‘("
)

// lastBreak returns the last line break opportunity at or before n, or 0. These include the gaps between Chinese or
// Japanese characters. n must be less than len(s).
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
	return unicode.IsMark(after) || strings.ContainsRune(closingPunct, after) || strings.ContainsRune(openingPunct, before)
}
