package canvas

import (
	"unicode/utf8"

	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/viewtext"
	"raftarium/viz/text"
)

// This file shortens a text to a width w, in points, and puts an ellipsis in the place of the removed part. The
// methods differ in the part that they remove: the end, the middle or the start. Font sizes are at scale 1.

// Fit shortens s to the width w. It cuts after a word if possible and adds an ellipsis.
func (cv *Canvas) Fit(s string, font draw.Font, size, w float32) string {
	size = cv.Pt(size)
	if n, _ := text.Fit(font, size, s, w); n == len(s) {
		return s
	}
	n, _ := text.Fit(font, size, s, w-text.Advance(font, size, '…'))
	if n == 0 {
		return ""
	}
	return cv.Texts.Begin().Str(s[:text.WordEnd(s, n)]).Str(text.Ellipsis).End()
}

// FitEnds shortens s to the width w by cutting its middle, because similar names usually differ at
// the end.
func (cv *Canvas) FitEnds(s string, font draw.Font, size, w float32) string {
	if cv.Width(s, font, size) <= w {
		return s
	}
	if short := cv.CutMiddle(s, font, size, w); short != "" {
		return short
	}
	return cv.Fit(s, font, size, w)
}

// CutMiddle replaces the middle of a text that is wider than w with an ellipsis. It returns "" if there is no room
// for both ends.
func (cv *Canvas) CutMiddle(s string, font draw.Font, size, w float32) string {
	const keptBytes = 4
	end := viewtext.LastBytes(s, keptBytes)
	room := w - cv.Width(end, font, size) - text.Advance(font, cv.Pt(size), '…')
	begin, _ := text.Fit(font, cv.Pt(size), s, room)
	// begin is the number of bytes of the start that fit. Give up if there are none, or if the two ends would meet, so
	// that the ellipsis would stand for nothing.
	if begin == 0 || begin+len(end) >= len(s) {
		return ""
	}
	return cv.Texts.Begin().Str(s[:begin]).Str(text.Ellipsis).Str(end).End()
}

// ValueEnd returns the longest end of a value that fits into w in the small font. It keeps the end because an
// Append changes the end.
func (cv *Canvas) ValueEnd(value []byte, font draw.Font, w float32) string {
	size := cv.Pt(Small)
	ellipsis := text.Advance(font, size, '…')

	// Measure from the end backwards. The ellipsis needs room only if the whole value turns out not to fit.
	var used float32
	kept := len(value) // the start of the longest end that has room beside the ellipsis
	for from := len(value); from > 0; {
		r, n := utf8.DecodeLastRune(value[:from])
		used += text.Advance(font, size, r)
		if used > w {
			return cv.Texts.Begin().Str(text.Ellipsis).Bytes(value[viewtext.WordStart(value, kept):]).End()
		}
		from -= n
		if used+ellipsis <= w {
			kept = from
		}
	}
	return cv.Texts.Begin().Bytes(value).End()
}
