package face

import (
	"fmt"

	"golang.org/x/image/font"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"
)

// This file wraps the TrueType parser. Lengths are in integer font units, with unitsPerEm of them to the em. The
// embedded fonts are known to be valid, so errors after parsing just produce an empty result.

// A Glyph is the index of an outline in a font. Glyph 0 is the placeholder box.
type Glyph = sfnt.GlyphIndex

// outlineFont is a parsed font with its metrics in font units. The y axis points down.
type outlineFont struct {
	font               *sfnt.Font
	em                 fixed.Int26_6 // the size to request to get results in font units
	unitsPerEm         int32
	capHeight, xHeight int32 // the heights of a capital letter and of the letter x
}

func parse(file []byte) (*outlineFont, error) {
	f, err := sfnt.Parse(file)
	if err != nil {
		return nil, err
	}
	// Int26_6 counts in 64ths, but em is deliberately not multiplied by 64. That puts each result's raw value in font
	// units, so it can simply be converted to int32.
	o := &outlineFont{font: f, em: fixed.Int26_6(f.UnitsPerEm()), unitsPerEm: int32(f.UnitsPerEm())}
	m, err := f.Metrics(nil, o.em, font.HintingNone)
	if err != nil {
		return nil, fmt.Errorf("metrics: %w", err)
	}
	o.capHeight, o.xHeight = int32(m.CapHeight), int32(m.XHeight)
	return o, nil
}

// glyph returns the glyph for r, or 0 if there is none.
func (o *outlineFont) glyph(r rune) Glyph {
	g, err := o.font.GlyphIndex(nil, r)
	if err != nil {
		return 0
	}
	return g
}

// advance returns how far g moves the pen, in font units.
func (o *outlineFont) advance(g Glyph) int32 {
	a, err := o.font.GlyphAdvance(nil, g, o.em, font.HintingNone)
	if err != nil {
		return 0
	}
	return int32(a)
}

// segments returns g's outline, which is empty for whitespace. The result is valid until buf is reused.
func (o *outlineFont) segments(buf *sfnt.Buffer, g Glyph) sfnt.Segments {
	s, err := o.font.LoadGlyph(buf, g, o.em, nil)
	if err != nil {
		return nil
	}
	return s
}

// pointCount returns the number of points in a segment.
func pointCount(op sfnt.SegmentOp) int {
	switch op {
	case sfnt.SegmentOpQuadTo:
		return 2
	case sfnt.SegmentOpCubeTo:
		return 3
	}
	return 1
}
