package face

import (
	"fmt"

	"golang.org/x/image/font"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"
)

// This file wraps the parser of TrueType fonts. A font measures in its own whole units, of which unitsPerEm
// make the font size. The embedded fonts are valid, so after parsing, an error only gives an empty result.

// A Glyph is the number of an outline in a font. 0 is the box for missing glyphs.
type Glyph = sfnt.GlyphIndex

// outlines is a font with measures in its own units. y increases downwards.
type outlines struct {
	font               *sfnt.Font
	em                 fixed.Int26_6 // the size at which results are in the font's own units
	unitsPerEm         int32
	ascent, descent    int32 // both positive
	capHeight, xHeight int32 // the heights of a capital letter and of the letter x
}

func parse(file []byte) (*outlines, error) {
	f, err := sfnt.Parse(file)
	if err != nil {
		return nil, err
	}
	// Int26_6 counts in 64ths, but em is deliberately not multiplied by 64. At that size, the raw value of each
	// result is in the font's own units, so a plain conversion to int32 reads it.
	o := &outlines{font: f, em: fixed.Int26_6(f.UnitsPerEm()), unitsPerEm: int32(f.UnitsPerEm())}
	m, err := f.Metrics(nil, o.em, font.HintingNone)
	if err != nil {
		return nil, fmt.Errorf("metrics: %w", err)
	}
	o.ascent, o.descent = int32(m.Ascent), int32(m.Descent)
	o.capHeight, o.xHeight = int32(m.CapHeight), int32(m.XHeight)
	return o, nil
}

// index returns the glyph of a rune, or 0 if there is none.
func (o *outlines) index(r rune) Glyph {
	g, err := o.font.GlyphIndex(nil, r)
	if err != nil {
		return 0
	}
	return g
}

// advance returns the distance by which a glyph moves the pen.
func (o *outlines) advance(g Glyph) int32 {
	a, err := o.font.GlyphAdvance(nil, g, o.em, font.HintingNone)
	if err != nil {
		return 0
	}
	return int32(a)
}

// segments returns the outline of a glyph, which is empty for a blank. It is valid until the next
// use of the buffer.
func (o *outlines) segments(buf *sfnt.Buffer, g Glyph) sfnt.Segments {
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
