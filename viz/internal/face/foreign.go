package face

import (
	"image"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"
)

// The embedded fonts have Latin, Greek and Cyrillic letters. A line with a letter that they lack, such as
// an Arabic or a Chinese one, is called foreign. The fonts of the browser or of the operating system
// measure and draw such a line as a whole, through the System that package text/system installs. Without a
// System, the missing letters are boxes.

// System sets lines with the fonts of the browser or the operating system. It receives whole lines,
// because the shapes and the order of letters depend on their neighbours. Calls do not overlap.
type System interface {
	// Width returns the width of a line at size 1. ok is false if there is no font for it.
	Width(line string, bold bool) (w float32, ok bool)
	// Draw draws a line at px pixels per em. The left end of the baseline is at (0, 0).
	Draw(dst *image.Alpha, line string, bold bool, px float32)
}

type lineKey struct {
	text string
	bold bool
}

// maxCachedWidths is the maximum number of cached widths.
const maxCachedWidths = 8192

// cannotSet stands for the width of a line that the System cannot set.
const cannotSet = -1

// system is the System of the process, with the widths that it has reported. The mutex guards both.
var system struct {
	sync.Mutex
	System
	widths map[lineKey]float32 // at size 1, or cannotSet
}

// Use sets the System of the process and returns the previous one. With nil, foreign letters are boxes.
func Use(s System) (previous System) {
	system.Lock()
	defer system.Unlock()
	previous = system.System
	system.System = s
	system.widths = map[lineKey]float32{}
	return previous
}

// coveredEnd is the end of the block Latin Extended-A. The fonts have all printable runes below it.
const coveredEnd = 0x180

// Lacks reports whether r needs another font. Control characters and invalid bytes do not.
func (m *Face) Lacks(r rune) bool { return r >= coveredEnd && m.lacks(r) }

// lacks is the slow part of Lacks. It is separate, so that the compiler can inline the fast part.
func (m *Face) lacks(r rune) bool {
	if r >= symbolStart && r < symbolEnd {
		return m.absent[r-symbolStart]
	}
	return r != utf8.RuneError && m.Glyph(r) == 0
}

// Foreign reports whether a line needs another font.
func (m *Face) Foreign(line string) bool {
	return strings.ContainsFunc(line, m.Lacks)
}

// ForeignWidth returns the width of a foreign line at size 1. If the System cannot set the line, ok
// is false and the width is the sum of the advances.
func (m *Face) ForeignWidth(line string) (w float32, ok bool) {
	if w = systemWidth(lineKey{line, m.bold}); w >= 0 {
		return w, true
	}
	w = 0
	for _, r := range line {
		w += m.Advance(r)
	}
	return w, false
}

// systemWidth returns the width of a line at size 1 from the cache or the System, or cannotSet.
func systemWidth(key lineKey) float32 {
	system.Lock()
	defer system.Unlock()
	if system.System == nil {
		return cannotSet
	}
	w, ok := system.widths[key]
	if ok {
		return w
	}

	// The line may be a part of a long text, which the cache must not keep alive.
	own := lineKey{strings.Clone(key.text), key.bold}
	if w, ok = system.Width(own.text, own.bold); !ok {
		w = cannotSet
	}
	if len(system.widths) >= maxCachedWidths {
		clear(system.widths)
	}
	system.widths[own] = w
	return w
}

// maxMaskWidth is the maximum width of the mask of a line, in pixels.
const maxMaskWidth = 8192

// ForeignMask draws a foreign line, with the left end of its baseline at (0, 0). It returns nil if
// the System cannot set the line.
func (m *Face) ForeignMask(line string, px float32) *image.Alpha {
	w, ok := m.ForeignWidth(line)
	if !ok {
		return nil
	}

	// The mask reaches one em above the baseline and 0.4 em below it, with a margin for letters that go
	// further.
	margin := int(px/4) + 1
	mask := image.NewAlpha(image.Rect(-margin, -int(px)-margin, int(min(w*px, maxMaskWidth))+margin, int(px*0.4)+margin))
	system.Lock()
	defer system.Unlock()
	system.Draw(mask, line, m.bold, px)
	return mask
}

// Wide reports whether r is one of the square characters of Chinese, Japanese or Korean.
func Wide(r rune) bool { return r >= firstWide && unicode.Is(wideBlocks, r) }

// The first runes of the two tables below. A comparison with them spares Latin text the search.
const firstWide, firstRightToLeft = 0x2e80, 0x590

var wideBlocks = &unicode.RangeTable{
	R16: []unicode.Range16{
		{Lo: firstWide, Hi: 0x9fff, Stride: 1}, // radicals, punctuation, kana and ideographs
		{Lo: 0xac00, Hi: 0xd7af, Stride: 1},    // Hangul
		{Lo: 0xf900, Hi: 0xfaff, Stride: 1},    // compatibility ideographs
		{Lo: 0xff01, Hi: 0xff60, Stride: 1},    // full-width forms
	},
	R32: []unicode.Range32{{Lo: 0x20000, Hi: 0x3ffff, Stride: 1}}, // rare ideographs
}

var rightToLeftBlocks = &unicode.RangeTable{
	R16: []unicode.Range16{
		{Lo: firstRightToLeft, Hi: 0x8ff, Stride: 1}, // Hebrew, Arabic, Syriac and their neighbours
		{Lo: 0xfb1d, Hi: 0xfdff, Stride: 1},          // presentation forms of Hebrew and Arabic
		{Lo: 0xfe70, Hi: 0xfefe, Stride: 1},          // more of those of Arabic
	},
	R32: []unicode.Range32{
		{Lo: 0x10800, Hi: 0x10fff, Stride: 1}, // mostly ancient scripts
		{Lo: 0x1e800, Hi: 0x1efff, Stride: 1}, // Adlam and others
	},
}

// These invisible marks at the start of a line fix its direction.
const (
	MarkLTR = "\u200e"
	MarkRTL = "\u200f"
)

// RightToLeft reports whether a text runs from right to left. A mark at its start decides, or else
// the majority of its words. The first letter would mislead: many captions start with a name such as S1.
func RightToLeft(s string) bool {
	// With MarkLTR, or without a right-to-left letter, only a mark can make the text run from right to left.
	if strings.HasPrefix(s, MarkLTR) || !strings.ContainsFunc(s, isRightToLeft) {
		return strings.HasPrefix(s, MarkRTL)
	}

	// balance is the number of right-to-left words minus that of the others. Single letters and names with a
	// digit, such as x and S1, are the same in every language, and do not count.
	balance := 0
	for word := range strings.FieldsSeq(s) {
		if strings.ContainsFunc(word, isRightToLeft) {
			balance++
		} else if len(word) > 1 && strings.ContainsFunc(word, unicode.IsLetter) && !strings.ContainsFunc(word, unicode.IsDigit) {
			balance--
		}
	}
	return balance >= 0 || strings.HasPrefix(s, MarkRTL) // a tie counts as right to left
}

// isRightToLeft reports whether r is in a block of Unicode for scripts that run from right to left.
func isRightToLeft(r rune) bool { return r >= firstRightToLeft && unicode.Is(rightToLeftBlocks, r) }
