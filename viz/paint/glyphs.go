package paint

import (
	"image"
	"strings"

	"raftarium/viz/draw"
	"raftarium/viz/internal/face"
)

const (
	// subpixelSteps is the number of horizontal positions within a pixel at which a glyph is drawn, so
	// that the distances between letters are even. The sprites of circles use it in both directions.
	subpixelSteps = 4
	// sizeSteps is the number of font sizes per pixel: a size is rounded to a quarter of a pixel.
	sizeSteps = 4
)

// glyphCache draws each glyph into the atlas at its first use.
type glyphCache struct {
	packer *packer
	raster face.Rasterizer
	fonts  []*sizedFont
	last   *sizedFont // the latest result of font, which saves most searches
}

// sizedFont contains the glyphs of one font at one size.
type sizedFont struct {
	font      draw.Font
	face      *face.Face
	steps     int                           // size in steps of 1/sizeSteps pixel
	capHeight float32                       // of a capital letter, in whole pixels
	latin     [256][subpixelSteps]mask      // by rune, and by position within a pixel
	other     map[rune]*[subpixelSteps]mask // the runes from 256 on
	lines     map[string][]mask             // whole lines in the fonts of the system: see foreignTiles
}

// px returns the font size in pixels per em.
func (g *sizedFont) px() float32 { return float32(g.steps) / sizeSteps }

// font returns the glyphs of a font. px is the size in pixels per em.
func (c *glyphCache) font(f draw.Font, px float32) *sizedFont {
	steps := max(int(px*sizeSteps+0.5), sizeSteps)
	if l := c.last; l != nil && l.font == f && l.steps == steps {
		return l
	}
	for _, g := range c.fonts {
		if g.font == f && g.steps == steps {
			c.last = g
			return g
		}
	}

	g := &sizedFont{font: f, face: face.Of(uint8(f)), steps: steps, other: map[rune]*[subpixelSteps]mask{}, lines: map[string][]mask{}}
	g.capHeight = float32(g.face.CapPixels(g.px()))
	c.fonts = append(c.fonts, g)
	c.last = g
	return g
}

// glyph returns the mask of a rune's glyph, and draws it if necessary. shift is its position within a
// pixel, from 0 to subpixelSteps-1. If the atlas is full, glyph returns a blank.
func (c *glyphCache) glyph(g *sizedFont, r rune, shift int) *mask {
	var e *mask
	if r >= 0 && r < 256 {
		e = &g.latin[r][shift]
	} else {
		row := g.other[r]
		if row == nil {
			row = new([subpixelSteps]mask)
			g.other[r] = row
		}
		e = &row[shift]
	}
	if !e.stored {
		*e = c.packer.store(c.raster.Mask(g.face, g.px(), g.face.Glyph(r), float32(shift)/subpixelSteps))
	}
	return e
}

// tileWidth is the width of the parts of a line, in pixels. A whole line can be wider than the atlas.
const tileWidth = 254

// foreignTiles returns the masks of a line that the embedded fonts cannot draw, such as one in Arabic. The
// fonts of the system draw the line as a whole, and foreignTiles cuts it into tiles and caches them. It
// returns nil if the system cannot draw the line either, or if the atlas is full.
func (c *glyphCache) foreignTiles(g *sizedFont, text string) []mask {
	if tiles, ok := g.lines[text]; ok {
		return tiles
	}
	img := g.face.ForeignMask(text, g.px())
	if img == nil {
		return nil
	}

	var tiles []mask
	for x := img.Rect.Min.X; x < img.Rect.Max.X; x += tileWidth {
		part := img.SubImage(image.Rect(x, img.Rect.Min.Y, x+tileWidth, img.Rect.Max.Y)).(*image.Alpha)
		tile := c.packer.store(part, x, img.Rect.Min.Y)
		if !tile.stored {
			return nil
		}
		tiles = append(tiles, tile)
	}

	// The text may be a part of a larger string, which the cache would otherwise keep alive.
	g.lines[strings.Clone(text)] = tiles
	return tiles
}
