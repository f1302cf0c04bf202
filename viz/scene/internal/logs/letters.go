package logs

import (
	"cmp"
	"strings"

	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/text"
)

// Each Append adds a letter to the value: A to Z, and then Aa, Ab and so on (see script.Token). A value such as
// "YAdAaZ" is hard to split by eye, so the value column leaves a gap between such letters.

// letterGap is the width of that gap, as a fraction of the font size. It's narrower than a space, so that nobody takes
// it for part of the value.
const letterGap = 0.16

func isCapital(c byte) bool { return 'A' <= c && c <= 'Z' }

// valueEnd returns as much of the end of value as fits in width w in the small font. spaced means that it needs gaps,
// and so must be drawn with drawLetters.
func valueEnd(cv *canvas.Canvas, value []byte, w float32) (end string, spaced bool) {
	end = cv.ValueEnd(value, draw.SansBold, w)
	if !endsInLongLetters(value, len(strings.TrimPrefix(end, text.Ellipsis))) {
		return end, false
	}
	letters := lastLetters(cv, value, w)
	return cmp.Or(letters, end), letters != ""
}

// endsInLongLetters reports whether the last n bytes of value consist of several letters, and include one such as "Aa".
func endsInLongLetters(value []byte, n int) bool {
	const maxLetterBytes = 3 // a longer one is probably a word
	var letters, longest int
	length := 0 // of the current letter, going backwards
	for i := len(value) - 1; i >= max(len(value)-n, 0); i-- {
		length++
		switch c := value[i]; {
		case isCapital(c):
			letters++
			longest = max(longest, length)
			length = 0
		case c < 'a' || c > 'z' || length == maxLetterBytes || i == 0:
			return false
		}
	}
	return letters > 1 && longest > 1
}

// lastLetters returns as many whole letters from the end of value as fit in width w in the small font, after an
// ellipsis if there are more. It returns "" if not even one fits.
func lastLetters(cv *canvas.Canvas, value []byte, w float32) string {
	size := cv.Pt(canvas.Small)
	gap := size * letterGap
	ellipsis := text.Advance(draw.SansBold, size, '…')

	kept := len(value) // start of the longest suffix that fits beside the ellipsis
	used := -gap       // the last letter has no gap after it
	for i := len(value) - 1; i >= 0 && used <= w; i-- {
		used += text.Advance(draw.SansBold, size, rune(value[i]))
		if !isCapital(value[i]) {
			continue
		}
		used += gap
		if used+ellipsis <= w {
			kept = i
		}
	}

	switch {
	case used <= w:
		return cv.Texts.Begin().Bytes(value).End()
	case kept == len(value):
		return ""
	}
	return cv.Texts.Begin().Str(text.Ellipsis).Bytes(value[kept:]).End()
}

// cutLetter splits off the first letter of s, along with any ellipsis in front of it. s must not be empty.
func cutLetter(s string) (letter, rest string) {
	end := len(s) - len(strings.TrimPrefix(s, text.Ellipsis)) + 1
	for end < len(s) && !isCapital(s[end]) {
		end++
	}
	return s[:end], s[end:]
}

// letterGapsWidth returns the total width of the gaps between the letters of s, at an unscaled font size.
func letterGapsWidth(cv *canvas.Canvas, s string, size float32) (w float32) {
	for _, rest := cutLetter(s); rest != ""; _, rest = cutLetter(rest) {
		w += cv.Pt(size) * letterGap
	}
	return w
}

// drawLetters draws the letters of s from left to right, starting at p.
func drawLetters(cv *canvas.Canvas, p draw.Point, s styledText, ink draw.Color) {
	for rest := s.text; rest != ""; {
		var letter string
		letter, rest = cutLetter(rest)
		cv.Text(p, letter, s.font, s.size, draw.Left, ink)
		p.X += cv.Width(letter, s.font, s.size) + cv.Pt(s.size)*letterGap
	}
}
