package link

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"iter"
	"net/url"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"
)

// A packed scenario is raw deflate data in base64url. Long scenarios use a denser form, because deflate wastes bits on
// the digits of times and event numbers:
//
//	"." DIGITS "." TEXT
//
// The digits of long numbers are replaced with zeros, so "event 1820" becomes "event 0000", which compresses well. TEXT
// is the result, packed with a preset dictionary. DIGITS holds the real digits in groups. Each group is read as a
// decimal number and written in base 64, least significant digit first in both cases.
const (
	denseThreshold = MaxLink / 2 // try the dense form if the plain form is at least this long
	longNumber     = 3           // minimum digits in a long number
	groupDigits    = 9           // decimal digits per group
	groupChars     = 5           // characters per group; 64^5 > 10^9
)

// The characters of base64url, in the order of their values.
const (
	capitals     = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
	smallLetters = "abcdefghijklmnopqrstuvwxyz"
	numerals     = "0123456789"
	alphabet     = capitals + smallLetters + numerals + "-_"
)

// dictionary primes deflate with common text. It's part of the format, so changing it would break every dense link.
const dictionary = "\"needs raftarium format 2\"\nservers 5\nclients 5\nseed 42\nlatency 8ms..16ms\nloss 0%\nduplicate 0%\n" +
	"reorder 0%\ndisk 000us\nfor 0s\nworkload none\nkeys 3\nfaults none\nheartbeat 50ms\nelection 000ms..000ms\n" +
	"snapshot none\nsessions implicit\nwindow 1\nuncommitted default\nreads log\n\nfuture 1 until 10.000000000s event 0000\n\n" +
	"future 2 from 1 at 1.000000000s until  current\nat 1.000000000s event 000 partition s1 s2 | s3 s4 s5\n" +
	"at  cut s1 -> s2 transfer s bridge s pause s resume s timeout s drop 0000\nat  isolate s put c1 x  get c1 x\n" +
	"at  append c1 x  fire 5 x\nat  restart all\nat  heal\nat 1m1.000000000s event 00000 crash s"

var (
	errDamaged = errors.New("the scenario in the address is damaged: was the address cut off or edited?")
	errTooLong = fmt.Errorf("the scenario in the address is longer than %d MB", MaxScenario>>20)
)

// pack returns the packed form of a scenario or a history.
func pack(scenario string) string {
	text := []byte(scenario)
	plain := deflate(text, plainCompressors)
	if len(plain) < denseThreshold {
		return plain
	}

	var digits []byte
	for i := range longDigits(text) {
		digits = append(digits, text[i]-'0')
		text[i] = '0'
	}
	dense := []byte{'.'}
	for group := range slices.Chunk(digits, groupDigits) {
		n := 0
		for _, d := range slices.Backward(group) {
			n = n*10 + int(d)
		}
		for range groupChars {
			dense = append(dense, alphabet[n%64])
			n /= 64
		}
	}
	dense = append(dense, '.')
	dense = append(dense, deflate(text, denseCompressors)...)

	if len(dense) < len(plain) {
		return string(dense)
	}
	return plain
}

// longDigits yields the offset of every digit in a long number.
func longDigits(text []byte) iter.Seq[int] {
	return func(yield func(int) bool) {
		for from := 0; from < len(text); {
			to := from
			for to < len(text) && text[to] >= '0' && text[to] <= '9' {
				to++
			}
			for i := from; i < to && to-from >= longNumber; i++ {
				if !yield(i) {
					return
				}
			}
			from = to + 1
		}
	}
}

// decodeText decodes a scenario or a history in any of its forms: dense, plain, or percent-encoded.
func decodeText(value string) (string, error) {
	if dense, ok := strings.CutPrefix(value, "."); ok {
		return unpackDense(dense)
	}

	word, rest := cutBase64(value)
	unpacked, err := inflate(word, "")
	switch {
	case rest == "" || errors.Is(err, errTooLong):
		return string(unpacked), err
	case err == nil && isText(unpacked): // whatever follows isn't part of the link
		return string(unpacked), nil
	case looksPacked(word, rest):
		return "", errDamaged
	}

	text, err := url.PathUnescape(value)
	if err != nil {
		return "", fmt.Errorf("the scenario in the address is damaged: %w", err)
	}
	return text, nil
}

// isText reports whether unpacked data could be a scenario or a history. A handwritten value's first word, such as the
// label in "Swab2A:1,2", may happen to inflate too, but only to a few arbitrary bytes.
func isText(data []byte) bool {
	const shortest = len("S1:1")
	return len(data) >= shortest && utf8.Valid(data)
}

// unpackDense decodes the dense form, without its first ".".
func unpackDense(value string) (string, error) {
	digits, packed, _ := strings.Cut(value, ".")
	digits, _ = cutBase64(digits)
	packed, _ = cutBase64(packed)
	text, err := inflate(packed, dictionary)
	if err != nil {
		return "", err
	}

	// Put the real digits back in place of the zeros.
	n := 0    // the current group's remaining digits, as a number
	left := 0 // how many digits remain
	for i := range longDigits(text) {
		if left == 0 {
			if len(digits) < groupChars || strings.Trim(digits[:groupChars], alphabet) != "" {
				return "", errDamaged
			}
			n = 0
			for k := groupChars - 1; k >= 0; k-- {
				n = n*64 + strings.IndexByte(alphabet, digits[k])
			}
			digits = digits[groupChars:]
			left = groupDigits
		}
		text[i] = byte('0' + n%10)
		n /= 10
		left--
	}
	if digits != "" {
		return "", errDamaged
	}
	return string(text), nil
}

// Compressors are pooled because each takes a megabyte, and the manual has hundreds of links.
var (
	plainCompressors = newCompressorPool("")
	denseCompressors = newCompressorPool(dictionary)
)

// newCompressorPool returns a pool of *flate.Writer that use dictionary.
func newCompressorPool(dictionary string) *sync.Pool {
	return &sync.Pool{New: func() any {
		w, err := flate.NewWriterDict(nil, flate.BestCompression, []byte(dictionary))
		if err != nil {
			panic(err) // the level is a valid constant
		}
		return w
	}}
}

// deflate compresses text with a writer from pool, and returns it as base64url.
func deflate(text []byte, pool *sync.Pool) string {
	w := pool.Get().(*flate.Writer)
	defer pool.Put(w)

	var b bytes.Buffer
	w.Reset(&b)
	_, err := w.Write(text)
	if err := errors.Join(err, w.Close()); err != nil {
		panic(err) // a write to a buffer never fails
	}
	return base64.RawURLEncoding.EncodeToString(b.Bytes())
}

// inflate undoes deflate. It stops at MaxScenario, because a short input can expand enormously.
func inflate(value, dictionary string) ([]byte, error) {
	// Markdown leaves a link's last underscores out. A third of the packed values end in "AP__", which is the end of an
	// empty final block. Completing any other ending could pass off a truncated scenario as a whole one.
	if trimmed := strings.TrimRight(value, "_"); strings.HasSuffix(trimmed, "AP") && len(trimmed)%4 == 2 {
		value = trimmed + "__"
	}
	packed := base64.NewDecoder(base64.RawURLEncoding, strings.NewReader(value))
	text, err := io.ReadAll(io.LimitReader(flate.NewReaderDict(packed, []byte(dictionary)), MaxScenario+1))
	switch {
	case len(text) > MaxScenario:
		return nil, errTooLong
	case err != nil:
		return nil, errDamaged
	}
	return text, nil
}
