package words

import (
	"strings"
	"unicode/utf8"

	"raftarium/kv"
)

// An operation has a long form for sentences, and a short one for labels. Both append to a buffer,
// because a frame of the stage spells hundreds of them.

// Escape makes a key or a value safe for its medium, such as a terminal. It gets the shortened text,
// so that no quote or escape sequence is cut. nil changes nothing.
type Escape func(string) string

// AppendOperation is [Escape.AppendOperation] without escapes.
func AppendOperation(b []byte, op *kv.Op) []byte { return Escape(nil).AppendOperation(b, op) }

// AppendShortOperation is [Escape.AppendShortOperation] without escapes.
func AppendShortOperation(b []byte, op *kv.Op) (text []byte, value int) {
	return Escape(nil).AppendShortOperation(b, op)
}

// The most bytes of a key or a value that a form shows.
const (
	longText  = 24
	shortText = 12
)

// AppendOperation appends the long form of an operation: "append x A", "get x" or "cas x old new".
func (e Escape) AppendOperation(b []byte, op *kv.Op) []byte {
	switch op.Kind {
	case kv.Register:
		return append(b, "register a session"...)
	case kv.Expire:
		return append(b, "end a session"...)
	}
	b = append(b, op.Kind.String()...)
	b = e.appendEnd(append(b, ' '), op.Key, longText)
	if op.Kind == kv.CompareAndSwap {
		b = e.appendValue(append(b, ' '), op.Old, longText)
	}
	if op.Kind != kv.Get {
		b = e.appendValue(append(b, ' '), op.Value, longText)
	}
	return b
}

// AppendShortOperation appends the short form of an operation: "x+=A", "x=7", "get x" or "x:old→new".
// It returns the position of the value in the result, which is its length if there is none.
func (e Escape) AppendShortOperation(b []byte, op *kv.Op) (text []byte, value int) {
	switch op.Kind {
	case kv.Put:
		b = append(e.appendEnd(b, op.Key, longText), '=')
	case kv.Append:
		b = append(e.appendEnd(b, op.Key, longText), "+="...)
	case kv.CompareAndSwap:
		b = append(e.appendEnd(b, op.Key, longText), ':')
		b = append(e.appendValue(b, op.Old, shortText), "→"...)
	case kv.Register, kv.Expire:
		b = append(b, op.Kind.String()...)
		return b, len(b)
	default:
		b = e.appendEnd(append(b, "get "...), op.Key, longText)
		return b, len(b)
	}
	return e.appendValue(b, op.Value, shortText), len(b)
}

// appendValue appends the end of a value, without the space that separates appended values. It
// appends quotes for an empty value.
func (e Escape) appendValue(b []byte, value string, limit int) []byte {
	value = strings.TrimRight(value, " ")
	if value == "" {
		return append(b, `""`...)
	}
	return e.appendEnd(b, value, limit)
}

// appendEnd appends s, or an ellipsis and at most the last limit bytes of a longer s. It keeps the
// end, because successive values differ there.
func (e Escape) appendEnd(b []byte, s string, limit int) []byte {
	if len(s) > limit {
		from := len(s) - limit
		for from < len(s) && !utf8.RuneStart(s[from]) {
			from++
		}
		s = s[from:]
		b = append(b, "…"...)
	}
	if e != nil {
		s = e(s)
	}
	return append(b, s...)
}

// SwapResult returns the verb for the result of a compare-and-swap.
func SwapResult(swapped bool) string {
	if swapped {
		return "succeeded"
	}
	return "failed"
}
