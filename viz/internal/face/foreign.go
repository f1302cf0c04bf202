package face

import (
	"image"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"
)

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

// widthsKept is the maximum number of cached widths.
const widthsKept = 8192

var system struct {
	sync.Mutex
	System
	widths map[lineKey]float32 // negative for a line that the System cannot set
}

// Use sets the System of the process and returns the previous one. With nil, foreign letters are boxes.
func Use(s System) (previous System) {
	system.Lock()
	defer system.Unlock()
	previous, system.System, system.widths = system.System, s, map[lineKey]float32{}
	return previous
}

// Lacks reports whether r needs another font. Control characters and invalid bytes do not.
func (m *Face) Lacks(r rune) bool { return r >= 0x180 && m.lacks(r) }

func (m *Face) lacks(r rune) bool {
	if r >= symbolStart && r < symbolEnd {
		return m.absent[r-symbolStart]
	}
	return r != utf8.RuneError && m.Glyph(r) == 0
}

// Foreign reports whether a line needs another font.
func (m *Face) Foreign(line string) bool {
	for _, r := range line {
		if m.Lacks(r) {
			return true
		}
	}
	return false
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

func systemWidth(key lineKey) float32 {
	system.Lock()
	defer system.Unlock()
	if system.System == nil {
		return -1
	}
	w, ok := system.widths[key]
	if ok {
		return w
	}
	own := lineKey{strings.Clone(key.text), key.bold}
	if w, ok = system.Width(own.text, own.bold); !ok {
		w = -1
	}
	if len(system.widths) >= widthsKept {
		clear(system.widths)
	}
	system.widths[own] = w
	return w
}

// lineMost is the maximum width of the mask of a line, in pixels.
const lineMost = 8192

// ForeignMask draws a foreign line, with the left end of its baseline at (0, 0). It returns nil if
// the System cannot set the line.
func (m *Face) ForeignMask(line string, px float32) *image.Alpha {
	w, ok := m.ForeignWidth(line)
	if !ok {
		return nil
	}
	margin := int(px/4) + 1
	mask := image.NewAlpha(image.Rect(-margin, -int(px)-margin, int(min(w*px, lineMost))+margin, int(px*0.4)+margin))
	system.Lock()
	defer system.Unlock()
	system.Draw(mask, line, m.bold, px)
	return mask
}

// Wide reports whether r is one of the square characters of Chinese, Japanese or Korean.
func Wide(r rune) bool {
	return r >= 0x2e80 && r < 0xa000 || r >= 0xac00 && r < 0xd7b0 || r >= 0xf900 && r < 0xfb00 ||
		r >= 0xff01 && r <= 0xff60 || r >= 0x20000 && r < 0x40000
}

// These invisible marks at the start of a line fix its direction.
const (
	MarkLTR = "\u200e"
	MarkRTL = "\u200f"
)

// RightToLeft reports whether a text runs from right to left. A mark at its start decides, or else
// the majority of its words. The first letter would mislead: many captions start with a name such as S1.
func RightToLeft(s string) bool {
	if strings.HasPrefix(s, MarkLTR) || !strings.ContainsFunc(s, Leftward) {
		return strings.HasPrefix(s, MarkRTL)
	}
	lead := 0
	for word := range strings.FieldsSeq(s) {
		if strings.ContainsFunc(word, Leftward) {
			lead++
		} else if len(word) > 1 && strings.ContainsFunc(word, unicode.IsLetter) && !strings.ContainsFunc(word, unicode.IsDigit) {
			lead--
		}
	}
	return lead >= 0 || strings.HasPrefix(s, MarkRTL)
}

// Leftward reports whether r is in a block of Unicode for scripts that run from right to left.
func Leftward(r rune) bool {
	return r >= 0x590 && r < 0x900 || r >= 0xfb1d && r < 0xfe00 || r >= 0xfe70 && r < 0xfeff ||
		r >= 0x10800 && r < 0x11000 || r >= 0x1e800 && r < 0x1f000
}
