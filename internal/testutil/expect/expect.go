// Package expect checks one fact in a test, and reports a failure with the fact's name, the result and the wanted
// result:
//
//	expect.Equal(t, "s4's term", status.Term, 2) // s4's term: got 3, want 2
//
// A failed check doesn't stop the test. Each function reports whether the check passed.
package expect

import (
	"fmt"
	"reflect"
	"strings"
)

// T is the part of *testing.T that the checks use. A property test's *rapid.T implements it too.
type T interface {
	Helper()
	Errorf(format string, args ...any)
}

// Equal checks that got == want.
func Equal[V comparable](t T, what string, got, want V) bool {
	if got == want {
		return true
	}
	t.Helper()
	t.Errorf("%s: got %s, want %s", what, format(got), format(want))
	return false
}

// DeepEqual is like Equal, but compares with reflect.DeepEqual, so a nil slice differs from an empty one.
func DeepEqual[V any](t T, what string, got, want V) bool {
	if reflect.DeepEqual(got, want) {
		return true
	}
	t.Helper()
	t.Errorf("%s:\n got %s\nwant %s", what, format(got), format(want))
	return false
}

// Len checks that len(got) == want. A failure also shows the elements.
func Len[V any](t T, what string, got []V, want int) bool {
	if len(got) == want {
		return true
	}
	t.Helper()
	t.Errorf("%s: got %d (%s), want %d", what, len(got), format(got), want)
	return false
}

// Contains checks that got contains each of the parts.
func Contains(t T, what, got string, parts ...string) bool {
	t.Helper()
	passed := true
	for _, part := range parts {
		if !strings.Contains(got, part) {
			t.Errorf("%s: want %q in it, got:\n%s", what, part, got)
			passed = false
		}
	}
	return passed
}

// format quotes text, so that empty strings and stray spaces are visible.
func format(value any) string {
	if v := reflect.ValueOf(value); v.Kind() == reflect.Slice && v.IsNil() {
		return "nil"
	}
	switch value.(type) {
	case string, []string, []byte:
		return fmt.Sprintf("%q", value)
	}
	return fmt.Sprintf("%+v", value)
}
