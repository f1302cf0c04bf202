package history

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// checkKeys rejects ambiguous keys and versions.
func checkKeys(h *History) error {
	hasVersionedPut := slices.ContainsFunc(h.Ops, func(o Op) bool { return o.Kind == VersionedPut })
	for _, o := range h.Ops {
		first := h.Keys[slices.IndexFunc(h.Keys, func(key string) bool { return strings.EqualFold(key, o.Key) })]
		if first != o.Key {
			return fmt.Errorf("line %d: the keys %s and %s differ only in case: if they are the same key, spell them the same; if not, rename one", o.Line, quoteIfNeeded(first), quoteIfNeeded(o.Key))
		}
		// In `get x -> 1,2`, the 2 is a version only if the history has versions elsewhere.
		readsVersion := o.Kind == Get && o.Version != noVersion && o.Result != ""
		if readsVersion && !hasVersionedPut && h.initial[o.Key].version <= 0 {
			return fmt.Errorf("line %d: the result seems to have two parts, a value and a version number, but no Put in this history uses version numbers. "+
				"If the result is one value with spaces or commas, put it in quotes", o.Line)
		}
	}
	return nil
}

// completeInitial validates the initial states against the operations, and defaults missing versions to 0.
func completeInitial(h *History) error {
	for _, key := range slices.Sorted(maps.Keys(h.initial)) {
		s := h.initial[key]
		switch {
		case !slices.Contains(h.Keys, key):
			return fmt.Errorf("no operation uses the key %s: give initial values only to keys that are used, like %s", quoteIfNeeded(key), initialLine(h.Keys[0], "0"))
		case s.version != noVersion:
		case s.value != "" && h.versioned(key):
			return fmt.Errorf("the key %[1]s has versions, so its initial value needs a version too: write it like `initial %[1]s %s v1`", quoteIfNeeded(key), quoteIfNeeded(s.value))
		default:
			h.initial[key] = state{value: s.value}
		}
	}
	return nil
}
