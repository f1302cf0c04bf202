//go:build !js

package system

import (
	"image"
	"math"
	"testing"

	"raftarium/viz/internal/face"
)

// The tests use only the embedded fonts. A missing glyph still has its place in the line.
func TestLettersWithoutGlyphsAreOrderedVisuallyButNotMeasured(t *testing.T) {
	f := fonts{fontMap: embedded()}
	for line, want := range map[string]string{
		"S1 אב 12 גד.":         ".דג 12 בא S1",
		"the key is אב 12 גד.": "the key is דג 12 בא.",
	} {
		got := ""
		for _, r := range f.shape(line, false) {
			for _, g := range r.Glyphs {
				got += string([]rune(line)[g.TextIndex()])
			}
		}
		if got != want {
			t.Errorf("%+q has the visual order %+q, want %+q", line, got, want)
		}
	}
	if _, ok := f.Width("S1 אב", false); ok {
		t.Error("Width reports ok for Hebrew, want false, because the embedded fonts lack it")
	}
}

func TestALineStandsOnItsBaselineAndFillsItsWidth(t *testing.T) {
	f := fonts{fontMap: embedded()}
	w, ok := f.Width("HEH", true)
	if want := face.Of(1).Width("HEH"); !ok || math.Abs(float64(w-want)) > 0.01 {
		t.Fatalf("Width(HEH) = %v, %v; want %v, true", w, ok, want)
	}
	mask := image.NewAlpha(image.Rect(-10, -50, 120, 20))
	f.Draw(mask, "HEH", true, 40)
	var ink image.Rectangle
	for i, a := range mask.Pix {
		if a > 127 {
			ink = ink.Union(image.Rect(0, 0, 1, 1).Add(mask.Rect.Min).Add(image.Pt(i%mask.Stride, i/mask.Stride)))
		}
	}
	if box := image.Rect(0, -30, int(w*40), 0); !ink.In(box) {
		t.Errorf("the pixels of HEH cover %v, want them within %v (the baseline is y = 0)", ink, box)
	}
	if least := int(w*40) - 8; ink.Dx() < least {
		t.Errorf("HEH at size 40 is %d pixels wide, want at least %d", ink.Dx(), least)
	}
	if ink.Dy() < 28 {
		t.Errorf("HEH at size 40 is %d pixels high, want at least 28", ink.Dy())
	}
}
