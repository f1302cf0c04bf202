package viewtext

import (
	"bytes"
	"strings"
	"unicode/utf8"

	"raftarium/netsim/cluster/script"
	"raftarium/viz/text"
)

// Values can be any length, so the views truncate them. Most keep the end, because that's what an Append changes.

// MaxHead is the number of bytes that Head keeps. No card or column can fit that many.
const MaxHead = 64

// Head returns the start of a value, quoted if it contains invisible characters such as line breaks.
func Head[V string | []byte](v V) string {
	if len(v) <= MaxHead {
		return script.Visible(string(v))
	}
	return script.Visible(strings.ToValidUTF8(string(v[:MaxHead]), "")) + text.Ellipsis
}

// ShortValue truncates v to an ellipsis and its last n bytes, starting at a word boundary if possible. Shorter values
// are unchanged, except that an empty one becomes "empty". Tail is similar, but ignores word boundaries.
func ShortValue(v []byte, n int) string {
	if len(v) == 0 {
		return "empty"
	}
	if len(v) <= n {
		return string(v)
	}
	// Only convert the end of a long value, with a few extra bytes in case the cut splits a rune.
	tail := v[len(v)-min(len(v), n+utf8.UTFMax-1):]
	end := LastBytes(string(tail), n)
	return text.Ellipsis + string(v[WordStart(v, len(v)-len(end)):])
}

// Tail truncates s to an ellipsis and its last n bytes, if it's longer than n.
func Tail(s string, n int) string {
	if len(s) <= n {
		return s
	}
	return text.Ellipsis + LastBytes(s, n)
}

// LastBytes returns up to n trailing bytes of s, without splitting a rune.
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

// WordStart advances offset to the next word boundary, unless that would drop more than half of the remaining bytes.
func WordStart(value []byte, offset int) int {
	if offset == 0 || value[offset-1] == ' ' {
		return offset
	}
	if sp := bytes.IndexByte(value[offset:], ' '); sp >= 0 && 2*sp <= len(value)-offset {
		return offset + sp // include the space, which separates the word from the ellipsis
	}
	return offset
}
