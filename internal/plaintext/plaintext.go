// Package plaintext decodes the text files that users hand to the program. A file is UTF-8, unless it starts with the
// byte-order mark of UTF-16, and its lines may end in LF, CRLF or CR.
//
// Nothing is guessed. The bytes of any other encoding pass through, so that a parser can ignore them in a comment, and
// refuse them elsewhere with [Check].
package plaintext

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode"
	"unicode/utf8"

	encoding "golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// ErrEncoding tells the user how to save a file that is in another encoding.
var ErrEncoding = errors.New("only text in UTF-8, or UTF-16 with a byte-order mark, can be read: save the file as UTF-8")

// NewReader converts r to UTF-8 with LF line endings and no byte-order mark. Damaged UTF-16 becomes U+FFFD.
func NewReader(r io.Reader) io.Reader { return transform.NewReader(r, newDecoder()) }

// Text converts all of data like [NewReader].
func Text(data []byte) string {
	var text strings.Builder
	text.Grow(len(data))
	_, _ = io.Copy(&text, NewReader(bytes.NewReader(data))) // the decoder accepts any bytes
	return text.String()
}

// Check returns [ErrEncoding] if decoded text was saved in another encoding. A code page such as Windows-1252 leaves
// invalid UTF-8, and UTF-16 without a byte-order mark leaves NUL bytes.
func Check(text string) error {
	if !utf8.ValidString(text) || strings.Contains(text, "\x00") {
		return ErrEncoding
	}
	return nil
}

// CheckPrintable is like [Check] for a line that will be compared or printed, as in an exam. It also refuses control
// characters, and U+FFFD, which stands for any damaged character and so makes different values equal.
func CheckPrintable(line string) error {
	if err := Check(line); err != nil {
		return err
	}
	for _, r := range line {
		if r == utf8.RuneError {
			return errors.New("a character is damaged: type it again, and save the file as UTF-8")
		}
		if unicode.IsControl(r) && !strings.ContainsRune("\t\n\f\r", r) {
			return fmt.Errorf("found the control character %U: remove it, and save the file as plain text", r)
		}
	}
	return nil
}

// CheckLines applies [CheckPrintable] to decoded text, and returns the first error with its line, counted from 1.
func CheckLines(text string) (line int, err error) {
	for i, line := range strings.Split(text, "\n") {
		if err := CheckPrintable(line); err != nil {
			return i + 1, err
		}
	}
	return 0, nil
}

// CutDirective splits a comment such as "# Fewest moves: hidden" at its first colon, which may be full-width. comment
// is the text after the "#". The name is in lower case and has no spaces, so that neither can hide a directive. It's ""
// if there is no colon.
func CutDirective(comment string) (name, value string) {
	colon := strings.IndexAny(comment, ":：")
	if colon < 0 {
		return "", ""
	}
	_, size := utf8.DecodeRuneInString(comment[colon:])
	name = strings.Join(strings.Fields(strings.TrimLeft(comment[:colon], "#")), "")
	return strings.ToLower(name), strings.TrimSpace(comment[colon+size:])
}

// FirstStatement returns the first line that is neither blank nor a # comment, or "".
func FirstStatement(text string) string {
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if line != "" && !strings.HasPrefix(line, "#") {
			return line
		}
	}
	return ""
}

func newDecoder() transform.Transformer {
	return transform.Chain(encoding.BOMOverride(transform.Nop), &lineEndings{})
}

// lineEndings is a transformer that converts CRLF and CR to LF.
type lineEndings struct{ afterCR bool }

func (l *lineEndings) Reset() { l.afterCR = false }

func (l *lineEndings) Transform(dst, src []byte, _ bool) (written, read int, err error) {
	for i, b := range src {
		if written == len(dst) {
			return written, i, transform.ErrShortDst
		}
		switch {
		case b == '\r':
			dst[written] = '\n'
			written++
		case b != '\n' || !l.afterCR:
			dst[written] = b
			written++
		}
		l.afterCR = b == '\r'
	}
	return written, len(src), nil
}
