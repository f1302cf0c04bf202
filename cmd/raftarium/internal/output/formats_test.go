package output

import (
	"bytes"
	"image"
	"image/png"
	"io"
	"path/filepath"
	"strings"
	"testing"

	"raftarium/internal/host/outfile"
	"raftarium/internal/testutil/expect"
)

func TestALabelledPNGIsValid(t *testing.T) {
	var plain bytes.Buffer
	if err := png.Encode(&plain, image.NewGray(image.Rect(0, 0, 3, 2))); err != nil {
		t.Fatalf("encoding a blank PNG: %v", err)
	}
	name := filepath.Join(t.TempDir(), "a.png")
	if err := SaveImage(name, plain.Bytes(), io.Discard); err != nil {
		t.Fatalf("saving the PNG: %v", err)
	}

	_, err := png.Decode(strings.NewReader(outfile.Peek(name)))
	expect.Equal(t, "the error from decoding the saved PNG", err, nil)
}
