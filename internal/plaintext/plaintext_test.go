package plaintext_test

import (
	"io"
	"math/rand/v2"
	"strings"
	"testing"
	"testing/iotest"

	"raftarium/internal/plaintext"
	"raftarium/internal/testutil/savedtext"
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

func TestEveryReadableFormGivesTheSameText(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	pieces := []string{"a", "\n", "\n\n", "é", "🐟", "\u0d0a", "\u2028", strings.Repeat("x", 1000)}
	for range 100 {
		var want string
		for range random.IntN(60) {
			want += pieces[random.IntN(len(pieces))]
		}
		for form, file := range savedtext.Readable(want) {
			if got := plaintext.Text([]byte(file)); got != want {
				t.Fatalf("%s: Text gives %q, want %q", form, got, want)
			}
			got, err := io.ReadAll(plaintext.NewReader(iotest.OneByteReader(strings.NewReader(file))))
			if err != nil || string(got) != want {
				t.Fatalf("%s: NewReader gives %q and the error %v, want %q", form, got, err, want)
			}
			if err := plaintext.Check(want); err != nil {
				t.Fatalf("Check(%q) = %v, want no error", want, err)
			}
		}
	}
}

func TestCheckRefusesOtherEncodings(t *testing.T) {
	for form, file := range savedtext.Ambiguous("café\n") {
		if err := plaintext.Check(plaintext.Text([]byte(file))); err != plaintext.ErrEncoding {
			t.Errorf("%s: got the error %v, want ErrEncoding", form, err)
		}
	}
}

func TestReaderPassesOnReadErrors(t *testing.T) {
	if _, err := io.ReadAll(plaintext.NewReader(iotest.ErrReader(io.ErrClosedPipe))); err != io.ErrClosedPipe {
		t.Errorf("a reader that fails gives %v, want %v", err, io.ErrClosedPipe)
	}
}
