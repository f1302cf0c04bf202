//go:build !js

package system

import (
	"bytes"
	"image"
	"io"
	"log"
	"os"
	"path/filepath"
	"slices"

	"github.com/go-text/typesetting/bidi"
	"github.com/go-text/typesetting/di"
	"github.com/go-text/typesetting/font"
	"github.com/go-text/typesetting/font/opentype"
	"github.com/go-text/typesetting/fontscan"
	"github.com/go-text/typesetting/shaping"
	"golang.org/x/image/font/gofont/gobold"
	"golang.org/x/image/font/gofont/goregular"
	"golang.org/x/image/math/fixed"
	"golang.org/x/image/vector"

	"raftarium/viz/internal/face"
)

// Outside a browser we use go-text/typesetting. It splits a line into runs, finds an installed font for each, and
// shapes them, choosing glyphs and positions based on the neighbouring letters.

// fonts implements face.System using the embedded and installed fonts.
type fonts struct {
	fontMap   *fontscan.FontMap // nil until first use
	segmenter shaping.Segmenter
	shaper    shaping.HarfbuzzShaper
}

// em is the font size at which lines are shaped: 256 pixels. The results are scaled from there.
const em fixed.Int26_6 = 256 << 6

// family is the name of the embedded fonts in a FontMap.
const family = "embedded"

// embedded returns a font map with only the embedded fonts.
func embedded() *fontscan.FontMap {
	fontMap := fontscan.NewFontMap(log.New(io.Discard, "", 0))
	for name, file := range map[string][]byte{"regular": goregular.TTF, "bold": gobold.TTF} {
		if err := fontMap.AddFont(bytes.NewReader(file), name, family); err != nil {
			panic(err) // only in a broken build; the tests parse both fonts
		}
	}
	return fontMap
}

// open finds the installed fonts. If that fails, Width reports the missing letters.
func (f *fonts) open() {
	f.fontMap = embedded()
	// The library needs a directory for its font index. Use a temporary one if there's no cache directory.
	cache, err := os.UserCacheDir()
	if cache = filepath.Join(cache, "raftarium"); err != nil || os.MkdirAll(cache, 0o755) != nil {
		if cache, err = os.MkdirTemp("", "raftarium-fonts"); err != nil {
			return
		}
		defer os.RemoveAll(cache)
	}
	_ = f.fontMap.UseSystemFonts(cache)
}

// run is a span of text with a single font, script and bidi level.
type run struct {
	shaping.Output
	level int // even is left-to-right, odd is right-to-left; higher levels are nested deeper
}

// shape shapes line and returns its runs in visual order, left to right.
func (f *fonts) shape(line string, bold bool) []run {
	if f.fontMap == nil {
		f.open()
	}
	query := fontscan.Query{Families: []string{family, fontscan.SansSerif}}
	if bold {
		query.Aspect.Weight = font.WeightBold
	}
	f.fontMap.SetQuery(query)

	text := []rune(line)
	in, base := shaping.Input{Text: text, RunEnd: len(text), Size: em}, bidi.LeftToRight
	if face.RightToLeft(line) {
		in.Direction, base = di.DirectionRTL, bidi.RightToLeft
	}
	levels := bidiLevels(text, base)

	var runs []run
	for _, segment := range f.segmenter.Split(in, outlineFonts{f.fontMap}) {
		for _, part := range splitByLevel(segment, levels) {
			runs = append(runs, run{f.shaper.Shape(part), levels[part.RunStart]})
		}
	}

	// Rule L2 of UAX #9: from the highest level down, reverse each sequence at or above it.
	for level := slices.Max(levels); level > 0; level-- {
		for i := 0; i < len(runs); i++ {
			start := i
			for i < len(runs) && runs[i].level >= level {
				i++
			}
			slices.Reverse(runs[start:i])
		}
	}
	return runs
}

// Width returns the width of a line at size 1. ok is true if the installed fonts have at least half of the
// letters that the embedded fonts lack, so that one rare symbol does not turn a whole sentence into boxes.
func (f *fonts) Width(line string, bold bool) (w float32, ok bool) {
	missing, installed := 0, 0
	for _, r := range f.shape(line, bold) {
		w += float32(r.Advance) / float32(em)
		name, _ := f.fontMap.FontMetadata(r.Face.Font)
		for _, g := range r.Glyphs {
			if g.GlyphID == 0 { // the "missing character" glyph
				missing++
			} else if name != family {
				installed++
			}
		}
	}
	return w, missing <= installed
}

// Draw draws a line at px pixels per em, with the left end of its baseline at (0, 0).
func (f *fonts) Draw(dst *image.Alpha, line string, bold bool, px float32) {
	z := vector.NewRasterizer(dst.Rect.Dx(), dst.Rect.Dy())
	x, y := float32(-dst.Rect.Min.X), float32(-dst.Rect.Min.Y) // the pen position
	scale := px / float32(em)
	for _, r := range f.shape(line, bold) {
		for _, g := range r.Glyphs {
			if outline, ok := r.Face.GlyphDataOutline(g.GlyphID); ok && x < float32(dst.Rect.Dx()) {
				trace(z, outline, x+scale*float32(g.XOffset), y-scale*float32(g.YOffset), px/float32(r.Face.Upem()))
			}
			x += scale * float32(g.Advance)
		}
	}
	z.Draw(dst, dst.Rect, image.Opaque, image.Point{})
}

// trace adds outline to z with its origin at (x, y). scale converts font units to pixels. The y axis is flipped,
// because it points up in fonts and down in images.
func trace(z *vector.Rasterizer, outline font.GlyphOutline, x, y, scale float32) {
	for _, s := range outline.Segments {
		p := s.Args
		for i := range p {
			p[i].X, p[i].Y = x+p[i].X*scale, y-p[i].Y*scale
		}
		switch s.Op {
		case opentype.SegmentOpMoveTo:
			z.ClosePath()
			z.MoveTo(p[0].X, p[0].Y)
		case opentype.SegmentOpLineTo:
			z.LineTo(p[0].X, p[0].Y)
		case opentype.SegmentOpQuadTo:
			z.QuadTo(p[0].X, p[0].Y, p[1].X, p[1].Y)
		case opentype.SegmentOpCubeTo:
			z.CubeTo(p[0].X, p[0].Y, p[1].X, p[1].Y, p[2].X, p[2].Y)
		}
	}
	z.ClosePath()
}
