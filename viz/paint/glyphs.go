package paint

import (
	"image"
	"strings"

	"raftarium/viz/draw"
	"raftarium/viz/internal/face"
)

const (
	// subpixelSteps is the number of horizontal subpixel positions for a glyph, which keeps letter spacing even. Circle
	// sprites use it on both axes.
	subpixelSteps = 4
	// sizeSteps quantizes font sizes to a quarter of a pixel.
	sizeSteps = 4
)

// glyphCache rasterizes each glyph into the atlas on first use.
type glyphCache struct {
	packer *packer
	raster face.Rasterizer
	fonts  []*sizedFont
	last   *sizedFont // font's last result, which avoids most searches
}

// sizedFont contains the glyphs of one font at one size.
type sizedFont struct {
	font      draw.Font
	face      *face.Face
	steps     int                           // size in steps of 1/sizeSteps pixel
	capHeight float32                       // in whole pixels
	latin     [256][subpixelSteps]mask      // indexed by rune and subpixel position
	other     map[rune]*[subpixelSteps]mask // runes 256 and above
	lines     map[string][]mask             // whole lines in system fonts; see foreignTiles
}

// px returns the font size in pixels per em.
func (g *sizedFont) px() float32 { return float32(g.steps) / sizeSteps }

// font finds or creates the cache for f at px pixels per em.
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

// glyph returns r's mask, rasterizing it if necessary. shift is the subpixel position, from 0 to subpixelSteps-1. The
// mask is empty if the atlas is full.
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

// tileWidth is the width in pixels of a foreign line's tiles. A whole line could be wider than the atlas.
const tileWidth = 254

// foreignTiles returns the masks for a line that the embedded fonts can't draw, such as Arabic text. It renders the
// whole line with the system fonts, cuts it into tiles and caches them. It returns nil if the system can't draw the
// line either, or if the atlas is full.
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

	// Clone the key so that the cache doesn't keep a larger backing string alive.
	g.lines[strings.Clone(text)] = tiles
	return tiles
}
