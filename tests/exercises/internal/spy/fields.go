package spy

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/conformance/describe"
	"raftarium/kv"
	"raftarium/raft"
)

// Field compares a value, such as a reply's Term, with what the course prescribes.
type Field struct {
	name      string
	got, want any
	ok        bool
}

// Is returns a field that is correct if got equals want.
func Is[T comparable](name string, got, want T) Field { return Field{name, got, want, got == want} }

// IsOrUnset is like [Is], but also accepts the zero value.
func IsOrUnset[T comparable](name string, got, want T) Field {
	var unset T
	return Field{name, got, want, got == want || got == unset}
}

// Are is like [Is] for slices.
func Are[T comparable](name string, got, want []T) Field {
	return Field{name, got, want, slices.Equal(got, want)}
}

// Compare fails with m if any fields are wrong, listing them all. owner says what they belong to, such as "a reply",
// and may be empty.
func (m Mismatch) Compare(owner string, fields ...Field) {
	var expected, found []string
	for _, f := range fields {
		if !f.ok {
			expected = append(expected, f.name+" "+describeValue(f.want))
			found = append(found, f.name+" "+describeValue(f.got))
		}
	}
	if owner != "" {
		owner += " with "
	}
	m.Require(len(found) == 0, owner+strings.Join(expected, " and "), strings.Join(found, " and "))
}

// Require fails with m unless ok is true.
func (m Mismatch) Require(ok bool, expected, found string) {
	if !ok {
		m.Expected = expected
		m.Found = found
		Fail(m)
	}
}

func describeValue(value any) string {
	switch value := value.(type) {
	case string:
		return quoted(value)
	case raft.ID:
		return describe.Server(value)
	case []raft.ID:
		return describe.Servers(value)
	case kv.ClientID:
		return fmt.Sprintf("%d", value)
	case raft.Outcome, raft.EntryKind, kv.Status, kv.Kind:
		return fmt.Sprintf("%q", value)
	}
	return fmt.Sprint(value)
}
