package words

import (
	"strings"
	"unicode/utf8"

	"raftarium/kv"
)

// An operation has a long form for sentences and a short form for labels. Both append to a buffer, because the
// visualizer formats hundreds per frame.

// Escape makes a key or value safe for an output medium, such as a terminal. It runs after truncation, so that quotes
// and escape sequences stay intact. A nil Escape does nothing.
type Escape func(string) string

// AppendOperation is [Escape.AppendOperation] without escaping.
func AppendOperation(b []byte, op *kv.Op) []byte { return Escape(nil).AppendOperation(b, op) }

// AppendShortOperation is [Escape.AppendShortOperation] without escaping.
func AppendShortOperation(b []byte, op *kv.Op) (text []byte, valueOffset int) {
	return Escape(nil).AppendShortOperation(b, op)
}

// Truncation limits for keys and values, in bytes.
const (
	longLimit  = 24
	shortLimit = 12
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
	b = e.appendTruncated(append(b, ' '), op.Key, longLimit)
	if op.Kind == kv.CompareAndSwap {
		b = e.appendValue(append(b, ' '), op.Old, longLimit)
	}
	if op.Kind != kv.Get {
		b = e.appendValue(append(b, ' '), op.Value, longLimit)
	}
	return b
}

// AppendShortOperation appends the short form of an operation: "x+=A", "x=7", "get x" or "x:old→new". It also returns
// the value's offset in text, or len(text) if there is no value.
func (e Escape) AppendShortOperation(b []byte, op *kv.Op) (text []byte, valueOffset int) {
	switch op.Kind {
	case kv.Put:
		b = append(e.appendTruncated(b, op.Key, longLimit), '=')
	case kv.Append:
		b = append(e.appendTruncated(b, op.Key, longLimit), "+="...)
	case kv.CompareAndSwap:
		b = append(e.appendTruncated(b, op.Key, longLimit), ':')
		b = append(e.appendValue(b, op.Old, shortLimit), "→"...)
	case kv.Register, kv.Expire:
		b = append(b, op.Kind.String()...)
		return b, len(b)
	default:
		b = e.appendTruncated(append(b, "get "...), op.Key, longLimit)
		return b, len(b)
	}
	return e.appendValue(b, op.Value, shortLimit), len(b)
}

// appendValue appends a truncated value, without the trailing space that separates appended values. An empty value is
// shown as "".
func (e Escape) appendValue(b []byte, value string, limit int) []byte {
	value = strings.TrimRight(value, " ")
	if value == "" {
		return append(b, `""`...)
	}
	return e.appendTruncated(b, value, limit)
}

// appendTruncated appends s, or an ellipsis and at most its last limit bytes if it's too long. It keeps the end because
// that's where successive values differ.
func (e Escape) appendTruncated(b []byte, s string, limit int) []byte {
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

// SwapResult describes a compare-and-swap's result: "succeeded" or "failed".
func SwapResult(swapped bool) string {
	if swapped {
		return "succeeded"
	}
	return "failed"
}
