//go:build !js

package system

import (
	"github.com/go-text/typesetting/font"
	"github.com/go-text/typesetting/fontscan"
)

// outlineFonts is a font map that avoids glyphs without an outline, because Draw can't draw them. Noto Color Emoji, for
// example, has only bitmaps.
type outlineFonts struct{ *fontscan.FontMap }

// ResolveFace returns the font for r. If r has no outline there, it returns the embedded font, so r counts as missing.
func (m outlineFonts) ResolveFace(r rune) *font.Face {
	found := m.FontMap.ResolveFace(r)
	if glyph, covered := found.NominalGlyph(r); covered && !hasOutline(found, glyph) {
		return m.FontMap.ResolveFace('a')
	}
	return found
}

func hasOutline(f *font.Face, glyph font.GID) bool {
	if outline, _ := f.GlyphDataOutline(glyph); len(outline.Segments) > 0 {
		return true
	}
	// An empty outline is either a blank, or a placeholder for a colour glyph.
	_, isBlank := f.GlyphData(glyph).(font.GlyphOutline)
	return isBlank
}
