package plain_test

import (
	"io"
	"strings"
	"testing"
	"testing/iotest"

	"raftarium/netsim/cluster/script/plain"
)

func TestTextNormalizesEncodingsAndLineEndings(t *testing.T) {
	for in, want := range map[string]string{
		"":                            "",
		"a\nb":                        "a\nb",
		"\ufeffa\r\nb\r\n":            "a\nb\n",
		"ï»¿a":                        "a",
		"a\rb\r":                      "a\nb\n",
		"a\r\n\rb":                    "a\n\nb",
		"a\u0085b":                    "a\nb",
		"a\u2028b\u2029c\n":           "a\nb\nc\n",
		"a\u2028b\nc":                 "a\u2028b\nc",
		"\xff\xfea\x00\r\x00\n\x00":   "a\n",
		"\xfe\xff\x00a\xd8=\xdc\x1f":  "a🐟",
		"\xff\xfea\x00=\xd8b\x00":     "a\ufffdb",
		"a\x00b\x00\r\x00\n\x00c\x00": "ab\nc",
		"\x00a\x00b":                  "ab",
		"a b\n\x00":                   "a b\n\x00",
		"ab\x00\x00\x00\x00\x00\x00":  "ab\x00\x00\x00\x00\x00\x00",
		"a\x1a":                       "a",
		"say \x93hi\x94 \x96 it\x92s": "say “hi” – it’s",
		"200\xb5s 300\xe6s":           "200µs 300µs",
		// Characters of an unknown code page.
		"caf\xe9 \x93hi\x94": "caf\xe9 \x93hi\x94",
		"sch\x94n":           "sch\x94n",
		"\x93\xfa\x96{":      "\x93\xfa\x96{",
	} {
		if got := plain.Text([]byte(in)); got != want {
			t.Errorf("Text(%q) = %q, want %q", in, got, want)
		}
	}
}

func TestReaderDoesNotDependOnTheSizeOfReads(t *testing.T) {
	lines := strings.Repeat("at 1s heal\r\n\r", 3000)
	want := strings.Repeat("at 1s heal\n\n", 3000)
	var wide strings.Builder
	for _, c := range []byte(lines) {
		wide.Write([]byte{c, 0})
	}
	for encoding, in := range map[string]string{"UTF-8": lines, "UTF-16 with a BOM": "\xff\xfe" + wide.String(), "UTF-16 without a BOM": wide.String()} {
		for _, r := range []io.Reader{strings.NewReader(in), iotest.OneByteReader(strings.NewReader(in)), iotest.DataErrReader(strings.NewReader(in))} {
			got, err := io.ReadAll(iotest.HalfReader(plain.NewReader(r)))
			if err != nil {
				t.Fatalf("reading %s from a %T: %v", encoding, r, err)
			}
			if string(got) != want {
				i := 0
				for i < min(len(got), len(want)) && got[i] == want[i] {
					i++
				}
				t.Fatalf("reading %s from a %T: from byte %d on, got %.30q, want %.30q", encoding, r, i, got[i:], want[i:])
			}
		}
	}
}

func TestReaderPassesOnReadErrors(t *testing.T) {
	if _, err := io.ReadAll(plain.NewReader(iotest.ErrReader(io.ErrClosedPipe))); err != io.ErrClosedPipe {
		t.Errorf("a reader that fails gives %v, want %v", err, io.ErrClosedPipe)
	}
}
