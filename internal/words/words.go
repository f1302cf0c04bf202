// Package words formats names, lists, plurals and times for user-facing messages.
package words

import (
	"fmt"
	"math/bits"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"raftarium/kv"
	"raftarium/raft"
)

// Integer lists the integer types that this package formats.
type Integer interface {
	~int | ~int32 | ~int64 | ~uint8 | ~uint16 | ~uint32 | ~uint64
}

// Digits formats n in decimal, faster than package fmt would.
func Digits[N Integer](n N) string {
	if n < 0 {
		return strconv.FormatInt(int64(n), 10)
	}
	return strconv.FormatUint(uint64(n), 10)
}

// Capitalize upper-cases the first character of text, if it's a letter.
func Capitalize(text string) string {
	_, size := utf8.DecodeRuneInString(text)
	return strings.ToTitle(text[:size]) + text[size:]
}

// Name returns a server's display name: "S1".
func Name(id raft.ID) string {
	if id == raft.None {
		return Upper(id)
	}
	if int(id) < len(serverNames) {
		return serverNames[id]
	}
	return "S" + Digits(id)
}

// serverNames caches the common names, because narrating each commit needs several.
var serverNames = [...]string{1: "S1", "S2", "S3", "S4", "S5", "S6", "S7", "S8", "S9"}

// Client returns a client's display name: "C1".
func Client(id kv.ClientID) string { return "C" + Digits(id) }

// Upper returns the display name of a server, client or endpoint: "C1".
func Upper(id fmt.Stringer) string { return strings.ToUpper(id.String()) }

// Names lists servers: "S1, S2 and S3".
func Names(ids []raft.ID) string { return Labels(nil).Names(ids) }

// Set lists the servers in a bitmask, where bit 0 is S1.
func Set(set uint32) string {
	var ids []raft.ID
	for ; set != 0; set &= set - 1 {
		ids = append(ids, raft.ID(bits.TrailingZeros32(set)+1))
	}
	return Names(ids)
}

// List joins items: "a, b and c".
func List(items []string) string { return Join(items, "and") }

// Join is like List, with a custom conjunction: "a, b or c".
func Join(items []string, conjunction string) string {
	if n := len(items); n > 1 {
		return strings.Join(items[:n-1], ", ") + " " + conjunction + " " + items[n-1]
	}
	return strings.Join(items, "")
}

// JoinNonEmpty is like strings.Join, but skips empty strings. It may modify texts.
func JoinNonEmpty(separator string, texts ...string) string {
	return strings.Join(slices.DeleteFunc(texts, func(text string) bool { return text == "" }), separator)
}

// Either returns then if condition holds, and otherwise the other text.
func Either(condition bool, then, otherwise string) string {
	if condition {
		return then
	}
	return otherwise
}

// ByCount selects the singular or the plural.
func ByCount[N Integer](n N, one, many string) string {
	if n == 1 {
		return one
	}
	return many
}

// Plural returns a number with its noun: "1 entry" or "5 entries".
func Plural[N Integer](n N, one, many string) string { return Digits(n) + " " + ByCount(n, one, many) }

// Count is Plural for a noun whose plural ends in "s".
func Count[N Integer](n N, noun string) string { return Plural(n, noun, noun+"s") }

// Times says how often something happened: "once", "twice" or "3 times".
func Times(n int) string {
	switch n {
	case 1:
		return "once"
	case 2:
		return "twice"
	}
	return Digits(n) + " times"
}

// Span names a range of log entries: "entry 3" or "entries 3-5".
func Span(first, last raft.Index) string {
	if first == last {
		return "entry " + Digits(first)
	}
	return "entries " + Digits(first) + "-" + Digits(last)
}
