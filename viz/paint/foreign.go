package paint

import (
	"image"
	"strings"
)

// tileWidth is the width of the parts of a line, in pixels. A whole line can be wider than the atlas.
const tileWidth = 254

// foreignTiles returns the masks of a line that the embedded fonts cannot draw, such as one in Arabic. The
// fonts of the system draw the line as a whole, and foreignTiles cuts it into tiles and caches them. It
// returns nil if the system cannot draw the line either, or if the atlas is full.
func (a *atlas) foreignTiles(g *glyphs, text string) []glyph {
	if tiles, ok := g.lines[text]; ok {
		return tiles
	}
	mask := g.face.ForeignMask(text, g.px())
	if mask == nil {
		return nil
	}

	var tiles []glyph
	for x := mask.Rect.Min.X; x < mask.Rect.Max.X; x += tileWidth {
		part := mask.SubImage(image.Rect(x, mask.Rect.Min.Y, x+tileWidth, mask.Rect.Max.Y)).(*image.Alpha)
		tile := a.store(part, x, mask.Rect.Min.Y)
		if !tile.stored {
			return nil
		}
		tiles = append(tiles, tile)
	}

	// The text may be a part of a larger string, which the cache would otherwise keep alive.
	g.lines[strings.Clone(text)] = tiles
	return tiles
}
