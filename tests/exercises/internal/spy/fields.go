package spy

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/raft"
)

// Field is a value that the text of a step prescribes, such as the Term of a reply.
type Field struct {
	name      string
	got, want any
	ok        bool
}

// Is returns a field that must have the wanted value.
func Is[T comparable](name string, got, want T) Field { return Field{name, got, want, got == want} }

// IsOrUnset is like [Is], for a field that a correct solution may leave at its zero value.
func IsOrUnset[T comparable](name string, got, want T) Field {
	var unset T
	return Field{name, got, want, got == want || got == unset}
}

// Are is like [Is], for a list.
func Are[T comparable](name string, got, want []T) Field {
	return Field{name, got, want, slices.Equal(got, want)}
}

// Compare fails in the situation of m if a field is wrong, and names all wrong fields. owner is a phrase such as
// "a reply", or "" if the names of the fields say enough.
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

// Require fails in the situation of m unless ok is true.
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
		return serverName(value)
	case []raft.ID:
		return serverNames(value)
	case kv.ClientID:
		return fmt.Sprintf("%d", value)
	case raft.Outcome, raft.EntryKind, kv.Status, kv.Kind:
		return fmt.Sprintf("%q", value)
	}
	return fmt.Sprint(value)
}
