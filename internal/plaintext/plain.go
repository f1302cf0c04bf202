// Package plaintext decodes the text files that users hand to the program. A file is UTF-8, unless it starts with the
// byte-order mark of UTF-16. Nothing is guessed: invalid UTF-8 passes through, so that a parser can point to it.
// The package also provides two shared word helpers.
package plaintext

import (
	"io"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Reader converts text to UTF-8 without a byte-order mark. Unlike [Text], it keeps the line endings.
type Reader struct{ decoded io.Reader }

// NewReader returns a Reader that decodes r.
func NewReader(r io.Reader) *Reader {
	return &Reader{transform.NewReader(r, unicode.BOMOverride(transform.Nop))}
}

// Read reads decoded text.
func (r *Reader) Read(p []byte) (int, error) { return r.decoded.Read(p) }

// Text decodes all of data like [Reader], and converts CRLF and CR to LF.
func Text(data []byte) string {
	text, _, _ := transform.Bytes(unicode.BOMOverride(transform.Nop), data) // damaged UTF-16 becomes U+FFFD
	return strings.ReplaceAll(strings.ReplaceAll(string(text), "\r\n", "\n"), "\r", "\n")
}
