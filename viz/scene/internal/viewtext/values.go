package viewtext

import (
	"bytes"
	"strings"
	"unicode/utf8"

	"raftarium/netsim/cluster/script"
	"raftarium/viz/text"
)

// The values of the key-value service can be of any length, so the views shorten them. Most show the end of a
// value, because an Append changes the end.

// MaxHead is the number of bytes that Head keeps. No card or column has room for that many.
const MaxHead = 64

// Head returns the start of a value. It quotes a value with invisible characters, such as a line break.
func Head[V string | []byte](v V) string {
	if len(v) <= MaxHead {
		return script.Visible(string(v))
	}
	return script.Visible(strings.ToValidUTF8(string(v[:MaxHead]), "")) + text.Ellipsis
}

// ShortValue returns a value of at most n bytes unchanged, or "empty". Of a longer one, it returns an ellipsis and the
// last n bytes, from the start of a word if possible. Tail is the same for a string, without regard to words.
func ShortValue(v []byte, n int) string {
	if len(v) == 0 {
		return "empty"
	}
	if len(v) <= n {
		return string(v)
	}
	// Convert only the end of a long value to a string, with enough extra bytes for a rune that the cut splits.
	tail := v[len(v)-min(len(v), n+utf8.UTFMax-1):]
	end := LastBytes(string(tail), n)
	return text.Ellipsis + string(v[WordStart(v, len(v)-len(end)):])
}

// Tail returns s, or an ellipsis and the last n bytes of a longer s.
func Tail(s string, n int) string {
	if len(s) <= n {
		return s
	}
	return text.Ellipsis + LastBytes(s, n)
}

// LastBytes returns s, or the last n bytes of a longer s. It does not split a rune.
func LastBytes(s string, n int) string {
	if len(s) <= n {
		return s
	}
	i := len(s) - n
	for i < len(s) && !utf8.RuneStart(s[i]) {
		i++
	}
	return s[i:]
}

// WordStart returns the start of the first whole word after from. It returns from if more than half
// of the rest would be lost.
func WordStart(value []byte, from int) int {
	if from == 0 || value[from-1] == ' ' {
		return from
	}
	if sp := bytes.IndexByte(value[from:], ' '); sp >= 0 && 2*sp <= len(value)-from {
		return from + sp // include the space, which separates the word from the ellipsis
	}
	return from
}
