package face

import (
	"image"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"
)

// The embedded fonts cover Latin, Greek and Cyrillic. A line is "foreign" if it contains a character they lack, such as
// Arabic or Chinese. The whole line is then measured and drawn by the System that package text/system installs. Without
// a System, the missing characters appear as boxes.

// System renders text with the browser's or operating system's fonts. It receives whole lines, because a letter's shape
// and position depend on its neighbours. Its methods are never called concurrently.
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

const maxCachedWidths = 8192

// noFont is the width recorded for a line that the System can't render.
const noFont = -1

// system holds the process-wide System and a cache of its widths. The mutex guards both.
var system struct {
	sync.Mutex
	System
	widths map[lineKey]float32 // at size 1, or noFont
}

// Use installs s as the process-wide System and returns the previous one. If s is nil, missing characters appear as
// boxes.
func Use(s System) (previous System) {
	system.Lock()
	defer system.Unlock()
	previous = system.System
	system.System = s
	system.widths = map[lineKey]float32{}
	return previous
}

// coveredEnd is the end of the Latin Extended-A block. The fonts cover every printable rune below it.
const coveredEnd = 0x180

// Lacks reports whether r needs a fallback font. Control characters and invalid bytes don't.
func (f *Face) Lacks(r rune) bool { return r >= coveredEnd && f.lacksSlow(r) }

// lacksSlow is split out of Lacks so that the fast path can be inlined.
func (f *Face) lacksSlow(r rune) bool {
	if r >= symbolStart && r < symbolEnd {
		return f.absent[r-symbolStart]
	}
	return r != utf8.RuneError && f.Glyph(r) == 0
}

// Foreign reports whether line needs a fallback font.
func (f *Face) Foreign(line string) bool {
	return strings.ContainsFunc(line, f.Lacks)
}

// ForeignWidth returns the width of a foreign line at size 1. If the System can't render the line, ok is false and the
// width is the sum of the advances.
func (f *Face) ForeignWidth(line string) (w float32, ok bool) {
	if w = systemWidth(lineKey{line, f.bold}); w >= 0 {
		return w, true
	}
	w = 0
	for _, r := range line {
		w += f.Advance(r)
	}
	return w, false
}

// systemWidth returns the System's width for a line at size 1, or noFont. Results are cached.
func systemWidth(key lineKey) float32 {
	system.Lock()
	defer system.Unlock()
	if system.System == nil {
		return noFont
	}
	w, ok := system.widths[key]
	if ok {
		return w
	}

	// The line may be a substring of a long text, which the cache mustn't keep alive.
	own := lineKey{strings.Clone(key.text), key.bold}
	if w, ok = system.Width(own.text, own.bold); !ok {
		w = noFont
	}
	if len(system.widths) >= maxCachedWidths {
		clear(system.widths)
	}
	system.widths[own] = w
	return w
}

// maxMaskWidth caps the width of a line's mask, in pixels.
const maxMaskWidth = 8192

// ForeignMask draws a foreign line, with the left end of its baseline at (0, 0). It returns nil if the System can't
// render the line.
func (f *Face) ForeignMask(line string, px float32) *image.Alpha {
	w, ok := f.ForeignWidth(line)
	if !ok {
		return nil
	}

	// The mask extends 1 em above the baseline and 0.4 em below it, plus a margin for letters that stick out.
	margin := int(px/4) + 1
	mask := image.NewAlpha(image.Rect(-margin, -int(px)-margin, int(min(w*px, maxMaskWidth))+margin, int(px*0.4)+margin))
	system.Lock()
	defer system.Unlock()
	system.Draw(mask, line, f.bold, px)
	return mask
}

// Wide reports whether r is a full-width Chinese, Japanese or Korean character.
func Wide(r rune) bool { return r >= firstWide && unicode.Is(wideBlocks, r) }

// The lowest runes in the two tables below. Checking them first lets Latin text skip the lookup.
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
		{Lo: 0xfb1d, Hi: 0xfdff, Stride: 1},          // Hebrew and Arabic presentation forms
		{Lo: 0xfe70, Hi: 0xfefe, Stride: 1},          // more Arabic presentation forms
	},
	R32: []unicode.Range32{
		{Lo: 0x10800, Hi: 0x10fff, Stride: 1}, // mostly ancient scripts
		{Lo: 0x1e800, Hi: 0x1efff, Stride: 1}, // Adlam and others
	},
}

// These invisible marks force the direction of a line that starts with them.
const (
	MarkLTR = "\u200e"
	MarkRTL = "\u200f"
)

// RightToLeft reports whether s reads from right to left. Unless s starts with a direction mark, the majority of its
// words decide. Going by the first letter would be misleading, because many captions start with a name such as S1.
func RightToLeft(s string) bool {
	if strings.HasPrefix(s, MarkLTR) || !HasRightToLeft(s) {
		return strings.HasPrefix(s, MarkRTL)
	}

	// balance counts right-to-left words minus other words. Single letters and names containing a digit, such as x and
	// S1, are skipped because they're the same in every language.
	balance := 0
	for word := range strings.FieldsSeq(s) {
		if HasRightToLeft(word) {
			balance++
		} else if len(word) > 1 && strings.ContainsFunc(word, unicode.IsLetter) && !strings.ContainsFunc(word, unicode.IsDigit) {
			balance--
		}
	}
	return balance >= 0 || strings.HasPrefix(s, MarkRTL) // a tie counts as right to left
}

// HasRightToLeft reports whether any letter of s is in a script such as Arabic or Hebrew.
func HasRightToLeft(s string) bool { return strings.ContainsFunc(s, isRightToLeft) }

func isRightToLeft(r rune) bool { return r >= firstRightToLeft && unicode.Is(rightToLeftBlocks, r) }
