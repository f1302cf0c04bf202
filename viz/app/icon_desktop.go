//go:build !js

package app

import (
	"image"
	"image/color"
	"math"
)

// The icon is a disc inside a ring, as in the page's favicon (web/page/index.html). Its measures are for a square of
// iconUnits.
const (
	iconUnits  = 16
	discRadius = 3
	ringRadius = 6
	ringWidth  = 2
)

var (
	discColor = color.NRGBA{R: 0xe6, G: 0x9f, B: 0x00}
	ringColor = color.NRGBA{R: 0x56, G: 0xb4, B: 0xe9}
)

// icons returns the window's icon in the sizes that title bars, taskbars and window switchers use.
func icons() (all []image.Image) {
	for _, side := range []int{16, 32, 48, 128} {
		all = append(all, drawIcon(side))
	}
	return all
}

// drawIcon draws the icon with the given side, in pixels.
func drawIcon(side int) *image.NRGBA {
	icon := image.NewNRGBA(image.Rect(0, 0, side, side))
	scale := float64(side) / iconUnits
	middle := float64(side-1) / 2
	for y := range side {
		for x := range side {
			distance := math.Hypot(float64(x)-middle, float64(y)-middle)

			// depth is how many pixels the point lies inside the nearer shape.
			ink, depth := discColor, discRadius*scale-distance
			if inRing := ringWidth*scale/2 - math.Abs(distance-ringRadius*scale); inRing > depth {
				ink, depth = ringColor, inRing
			}
			coverage := min(max(depth+0.5, 0), 1)
			ink.A = uint8(coverage * math.MaxUint8)
			icon.SetNRGBA(x, y, ink)
		}
	}
	return icon
}
