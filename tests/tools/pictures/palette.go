//go:build slow

package main

import (
	"bytes"
	"cmp"
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"slices"
)

// maxColours is the largest palette that PNG allows.
const maxColours = 256

// quantizePNG re-encodes a PNG with a custom palette, which halves its size. The screenshots use few colours, so the
// difference is invisible.
func quantizePNG(data []byte) ([]byte, error) {
	img, err := png.Decode(bytes.NewReader(data))
	if err != nil {
		return nil, err
	}
	bounds := img.Bounds()
	counts := map[color.RGBA]int{}
	for y := bounds.Min.Y; y < bounds.Max.Y; y++ {
		for x := bounds.Min.X; x < bounds.Max.X; x++ {
			c := color.RGBAModel.Convert(img.At(x, y)).(color.RGBA)
			counts[c]++
		}
	}
	to := image.NewPaletted(bounds, palette(counts))
	draw.Draw(to, bounds, img, bounds.Min, draw.Src) // picks each pixel's nearest colour
	var b bytes.Buffer
	err = (&png.Encoder{CompressionLevel: png.BestCompression}).Encode(&b, to)
	return b.Bytes(), err
}

// colourCount is a colour and the number of pixels that use it.
type colourCount struct {
	c color.RGBA
	n int
}

// exactColours is how many of the most frequent colours are kept exactly. They fill areas, while the rest appear at the
// edges of shapes and letters.
const exactColours = 128

// palette keeps the most frequent colours and picks the rest by median cut: it repeatedly halves the box with the
// widest spread, then takes each box's most frequent colour.
func palette(counts map[color.RGBA]int) color.Palette {
	all := make([]colourCount, 0, len(counts))
	for c, n := range counts {
		all = append(all, colourCount{c, n})
	}
	slices.SortFunc(all, func(a, b colourCount) int { return cmp.Or(-cmp.Compare(a.n, b.n), compare(a.c, b.c)) })
	pal := make(color.Palette, 0, maxColours)
	for _, x := range all[:min(exactColours, len(all))] {
		pal = append(pal, x.c)
	}
	if all = all[len(pal):]; len(all) == 0 {
		return pal
	}
	boxes := [][]colourCount{all}
	for len(pal)+len(boxes) < maxColours {
		worst, at, channel := 0, -1, 0
		for i, b := range boxes {
			for ch := range 3 {
				if s := spread(b, ch); s > worst {
					worst, at, channel = s, i, ch
				}
			}
		}
		if at < 0 {
			break // each box contains one colour
		}
		b := boxes[at]
		slices.SortStableFunc(b, func(x, y colourCount) int { return cmp.Compare(channelValue(x.c, channel), channelValue(y.c, channel)) })
		half := len(b) / 2
		boxes[at] = b[:half]
		boxes = append(boxes, b[half:])
	}
	for _, b := range boxes {
		pal = append(pal, slices.MaxFunc(b, func(x, y colourCount) int { return cmp.Compare(x.n, y.n) }).c)
	}
	return pal
}

func channelValue(c color.RGBA, channel int) uint8 { return [...]uint8{c.R, c.G, c.B}[channel] }

// spread returns the range of a channel in a box of colours.
func spread(b []colourCount, channel int) int {
	lo, hi := uint8(255), uint8(0)
	for _, x := range b {
		lo, hi = min(lo, channelValue(x.c, channel)), max(hi, channelValue(x.c, channel))
	}
	return int(hi) - int(lo)
}

func compare(a, b color.RGBA) int {
	return cmp.Or(cmp.Compare(a.R, b.R), cmp.Compare(a.G, b.G), cmp.Compare(a.B, b.B))
}
