package plaintext_test

import (
	"io"
	"strings"
	"testing"
	"testing/iotest"

	"raftarium/internal/plaintext"
)

func TestTextNormalizesEncodingsAndLineEndings(t *testing.T) {
	for in, want := range map[string]string{
		"":                           "",
		"a":                          "a",
		"a\nb":                       "a\nb",
		"\ufeffa\r\nb\r\n":           "a\nb\n",
		"a\rb\r":                     "a\nb\n",
		"a\r\n\rb":                   "a\n\nb",
		"\xff\xfea\x00\r\x00\n\x00":  "a\n",
		"\xfe\xff\x00a\xd8=\xdc\x1f": "a🐟",
		"\xff\xfea\x00=\xd8b\x00":    "a\ufffdb",
		// Nothing is guessed.
		"a\x00b\x00":         "a\x00b\x00",
		"caf\xe9 \x93hi\x94": "caf\xe9 \x93hi\x94",
		"\ufeffcaf\xe9":      "caf\xe9",
	} {
		if got := plaintext.Text([]byte(in)); got != want {
			t.Errorf("Text(%q) = %q, want %q", in, got, want)
		}
	}
}

func TestReaderDecodesUTF16(t *testing.T) {
	got, err := io.ReadAll(plaintext.NewReader(iotest.OneByteReader(strings.NewReader("\xff\xfea\x00\n\x00"))))
	if err != nil || string(got) != "a\n" {
		t.Errorf("got %q and the error %v, want %q", got, err, "a\n")
	}
}

func TestReaderPassesOnReadErrors(t *testing.T) {
	if _, err := io.ReadAll(plaintext.NewReader(iotest.ErrReader(io.ErrClosedPipe))); err != io.ErrClosedPipe {
		t.Errorf("a reader that fails gives %v, want %v", err, io.ErrClosedPipe)
	}
}
