//go:build !js

package system

import (
	"bytes"
	"image"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/go-text/typesetting/font"
	"github.com/go-text/typesetting/fontscan"
	"golang.org/x/image/font/gofont/goregular"

	"raftarium/viz/internal/face"
)

// The tests use only the embedded fonts. A missing glyph still has its place in the line.
func TestLettersWithoutGlyphsAreOrderedVisuallyButNotMeasured(t *testing.T) {
	f := fonts{fontMap: embedded()}
	for line, want := range map[string]string{
		"S1 אב 12 גד.":         ".דג 12 בא S1",
		"the key is אב 12 גד.": "the key is דג 12 בא.",
	} {
		if got := visualOrder(&f, line); got != want {
			t.Errorf("%+q has the visual order %+q, want %+q", line, got, want)
		}
	}
	if _, ok := f.Width("S1 אב", false); ok {
		t.Error("Width reports ok for Hebrew, want false, because the embedded fonts lack it")
	}
}

// visualOrder returns the characters of line from left to right.
func visualOrder(f *fonts, line string) string {
	var order []rune
	for _, r := range f.shape(line, false) {
		for _, g := range r.Glyphs {
			order = append(order, []rune(line)[g.TextIndex()])
		}
	}
	return string(order)
}

// The rule: in an English line, a Hebrew word and the Hebrew words and numbers after it run from right to left. All
// other words keep their places.
func TestEnglishAfterHebrewAndANumberKeepsItsPlace(t *testing.T) {
	const hebrew, reversedHebrew = "אב", "בא"
	f := fonts{fontMap: embedded()}
	random := rand.New(rand.NewPCG(1, 1))
	for range 200 {
		var words, want []string
		for range 1 + random.IntN(3) {
			english := []string{"the", "key", "is", "on", "S1"}
			phrase := []string{hebrew}
			for range random.IntN(3) {
				phrase = append(phrase, []string{hebrew, "12", "3.5", "40%"}[random.IntN(4)])
			}
			words = slices.Concat(words, english, phrase)
			slices.Reverse(phrase)
			want = slices.Concat(want, english, phrase)
		}
		line := strings.Join(words, " ") + " now."
		wantLine := strings.ReplaceAll(strings.Join(want, " "), hebrew, reversedHebrew) + " now."

		if got := visualOrder(&f, line); got != wantLine {
			t.Fatalf("%+q has the visual order %+q, want %+q", line, got, wantLine)
		}
	}
}

const emoji = '😀'

// emojiOnly is a character map with a single entry.
type emojiOnly struct{ listed bool }

func (emojiOnly) Lookup(r rune) (font.GID, bool) { return emojiGlyph, r == emoji }
func (emojiOnly) Iter() font.CmapIter            { return new(emojiOnly) }
func (emojiOnly) Char() (rune, font.GID)         { return emoji, emojiGlyph }

func (m *emojiOnly) Next() bool {
	isFirst := !m.listed
	m.listed = true
	return isFirst
}

const emojiGlyph = 40 // a capital letter of the Go font

// withEmojiFont returns the embedded fonts, plus a copy of file that covers only emoji.
func withEmojiFont(t *testing.T, file []byte) *fonts {
	t.Helper()
	parsed, err := font.ParseTTF(bytes.NewReader(file))
	if err != nil {
		t.Fatalf("parsing the emoji font: %v", err)
	}
	parsed.Cmap = emojiOnly{}
	description := parsed.Describe()
	description.Family = "emoji"
	f := &fonts{fontMap: embedded()}
	f.fontMap.AddFace(parsed, fontscan.Location{File: "emoji"}, description)
	return f
}

func TestAGlyphWithoutAnOutlineIsMissing(t *testing.T) {
	const line = "S1 " + string(emoji)
	if _, ok := withEmojiFont(t, goregular.TTF).Width(line, false); !ok {
		t.Errorf("with an outline for the emoji, Width(%q) reports false, want true", line)
	}

	// Like Noto Color Emoji, this font has widths but no table of outlines.
	file := bytes.Replace(goregular.TTF, []byte("glyf"), []byte("glyx"), 1)
	file = bytes.Replace(file, []byte("loca"), []byte("locx"), 1)
	f := withEmojiFont(t, file)
	if _, ok := f.Width(line, false); ok {
		t.Errorf("without an outline for the emoji, Width(%q) reports true, want false", line)
	}
	mask := image.NewAlpha(image.Rect(0, -40, 60, 10))
	f.Draw(mask, string(emoji), false, 40)
	if slices.Max(mask.Pix) == 0 {
		t.Error("without an outline, the emoji has no pixels, want the box for a missing character")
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
