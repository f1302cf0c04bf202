//go:build slow

package main

import (
	"bytes"
	"image"
	"image/color"
	"image/draw"
	"image/gif"
	"image/png"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/image/font"
	"golang.org/x/image/font/basicfont"
	"golang.org/x/image/math/fixed"

	"raftarium/internal/testutil/expect"
)

// encoded returns an image as the command writes it.
func encoded(t *testing.T, img image.Image) []byte {
	t.Helper()
	var file bytes.Buffer
	if err := png.Encode(&file, img); err != nil {
		t.Fatalf("encoding the PNG: %v", err)
	}
	data, err := quantizePNG(file.Bytes())
	if err != nil {
		t.Fatalf("quantizing the picture: %v", err)
	}
	return data
}

// label returns a small image with a grey text.
func label(text string, background uint8) *image.RGBA {
	img := image.NewRGBA(image.Rect(0, 0, 90, 30))
	draw.Draw(img, img.Rect, image.NewUniform(color.Gray{background}), image.Point{}, draw.Src)
	pen := font.Drawer{Dst: img, Src: image.NewUniform(color.Gray{140}), Face: basicfont.Face7x13, Dot: fixed.P(5, 20)}
	pen.DrawString(text)
	return img
}

func TestAPictureWithEdgeNoiseLooksTheSame(t *testing.T) {
	for _, name := range []string{"burst-wide-light.png", "space-time-wide-dark.png"} {
		old, err := os.ReadFile(filepath.Join("..", "..", "..", "docs", "pictures", name))
		if err != nil {
			t.Fatalf("reading the published picture: %v", err)
		}
		decoded, err := png.Decode(bytes.NewReader(old))
		if err != nil {
			t.Fatalf("decoding %s: %v", name, err)
		}

		// Disturb the edges of shapes, as another version of the browser does.
		exact, noisy := paintOver(nil, decoded), paintOver(nil, decoded)
		random := rand.New(rand.NewPCG(1, 1))
		for i := 4; i < len(exact.Pix); i++ {
			if isAlpha := i%4 == 3; !isAlpha && exact.Pix[i] != exact.Pix[i-4] {
				noisy.Pix[i] = uint8(min(max(int(exact.Pix[i])+random.IntN(3)-1, 0), 255))
			}
		}
		fresh := encoded(t, noisy)
		if bytes.Equal(old, fresh) {
			t.Fatalf("the noise leaves %s unchanged, want different bytes to compare", name)
		}
		expect.Equal(t, name+" with ±1 of noise at its edges looks the same", looksTheSame(old, fresh), true)
	}
}

func TestOnlyAChangedOrNamedPictureIsWritten(t *testing.T) {
	old := encoded(t, label("term 8", 20))
	for name, test := range map[string]struct {
		fresh          image.Image
		named, written bool
	}{
		"an invisible change": {fresh: label("term 8", 21)},
		"a named picture":     {fresh: label("term 8", 21), named: true, written: true},
		"another digit":       {fresh: label("term 9", 20), written: true},
		"a full stop":         {fresh: label("term 8.", 20), written: true},
		"another background":  {fresh: label("term 8", 30), written: true},
		"a narrower picture":  {fresh: label("term 8", 20).SubImage(image.Rect(0, 0, 80, 30)), written: true},
	} {
		t.Run(name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "picture.png")
			if err := save(path, old, false); err != nil {
				t.Fatalf("saving the old picture: %v", err)
			}
			if err := save(path, encoded(t, test.fresh), test.named); err != nil {
				t.Fatalf("saving the new picture: %v", err)
			}
			now, err := os.ReadFile(path)
			if err != nil {
				t.Fatalf("reading the picture back: %v", err)
			}
			if written := !bytes.Equal(now, old); written != test.written {
				t.Errorf("the file was overwritten: got %v, want %v", written, test.written)
			}
		})
	}
}

func TestAnimationsAreComparedFrameByFrame(t *testing.T) {
	film := func(background uint8, texts ...string) []byte {
		var frames []*image.RGBA
		for _, text := range texts {
			frames = append(frames, label(text, background))
		}
		var file bytes.Buffer
		if err := gif.EncodeAll(&file, &gif.GIF{Image: deltaFrames(frames), Delay: make([]int, len(frames))}); err != nil {
			t.Fatalf("encoding a GIF with the frames %q: %v", texts, err)
		}
		return file.Bytes()
	}
	old := film(20, "a", "b", "c")
	expect.Equal(t, "looks the same after the background changes from grey 20 to 21", looksTheSame(old, film(21, "a", "b", "c")), true)
	expect.Equal(t, "looks the same with another middle frame", looksTheSame(old, film(20, "a", "x", "c")), false)
	expect.Equal(t, "looks the same without the last frame", looksTheSame(old, film(20, "a", "b")), false)
}

func TestAnUnknownNameIsRefused(t *testing.T) {
	if err := run(t.TempDir(), []string{"puzzle", "pizzle"}); err == nil || !strings.Contains(err.Error(), "pizzle") {
		t.Errorf("got the error %v, want one that names the unknown picture pizzle", err)
	}
}
