//go:build slow

package main

import (
	"bytes"
	"image"
	"image/draw"
	"image/gif"
	"image/png"
	"slices"
)

// Two renderings of the same image differ slightly in their palettes and at the edges of shapes. Averaging over small
// blocks hides this noise but still reveals a changed letter. A shift is the change in one channel of a block's mean
// colour, from 0 to 255.
const (
	blockSize = 4 // in pixels
	// A strong shift is visible even in one block. A palette change alone causes shifts of up to 15.
	strongShift = 16
	// A faint shift is only visible over a larger area. A palette change causes one in up to 0.3% of blocks.
	faintShift   = 4
	faintPercent = 1
)

// looksTheSame reports whether two PNGs or two GIFs are visually identical. A file that can't be decoded only matches
// itself.
func looksTheSame(old, fresh []byte) bool {
	if bytes.Equal(old, fresh) {
		return true
	}
	if bytes.HasPrefix(fresh, []byte("GIF")) {
		return sameAnimation(old, fresh)
	}
	a, errOld := png.Decode(bytes.NewReader(old))
	b, errFresh := png.Decode(bytes.NewReader(fresh))
	if errOld != nil || errFresh != nil {
		return false
	}
	return sameImage(paintOver(nil, a), paintOver(nil, b))
}

func sameAnimation(old, fresh []byte) bool {
	a, errOld := gif.DecodeAll(bytes.NewReader(old))
	b, errFresh := gif.DecodeAll(bytes.NewReader(fresh))
	if errOld != nil || errFresh != nil || !slices.Equal(a.Delay, b.Delay) {
		return false
	}

	var screenA, screenB *image.RGBA
	for i := range a.Image {
		screenA = paintOver(screenA, a.Image[i])
		screenB = paintOver(screenB, b.Image[i])
		if !sameImage(screenA, screenB) {
			return false
		}
	}
	return true
}

// paintOver draws frame over screen and returns screen, allocating it if it's nil.
func paintOver(screen *image.RGBA, frame image.Image) *image.RGBA {
	if screen == nil {
		screen = image.NewRGBA(frame.Bounds())
	}
	draw.Draw(screen, frame.Bounds(), frame, frame.Bounds().Min, draw.Over)
	return screen
}

func sameImage(a, b *image.RGBA) bool {
	if a.Rect != b.Rect {
		return false
	}

	blocks, faint := 0, 0
	for y := a.Rect.Min.Y; y < a.Rect.Max.Y; y += blockSize {
		for x := a.Rect.Min.X; x < a.Rect.Max.X; x += blockSize {
			block := image.Rect(x, y, x+blockSize, y+blockSize).Intersect(a.Rect)
			shift := meanShift(a, b, block)
			if shift >= strongShift {
				return false
			}
			if shift >= faintShift {
				faint++
			}
			blocks++
		}
	}
	return 100*faint < faintPercent*blocks
}

// meanShift returns the largest per-channel difference in block's mean colour between a and b.
func meanShift(a, b *image.RGBA, block image.Rectangle) int {
	var sums [3]int
	for y := block.Min.Y; y < block.Max.Y; y++ {
		for x := block.Min.X; x < block.Max.X; x++ {
			pixel := a.PixOffset(x, y)
			for channel := range sums {
				sums[channel] += int(a.Pix[pixel+channel]) - int(b.Pix[pixel+channel])
			}
		}
	}
	largest := max(slices.Max(sums[:]), -slices.Min(sums[:]))
	return largest / (block.Dx() * block.Dy())
}
