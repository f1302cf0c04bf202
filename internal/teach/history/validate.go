package history

import (
	"fmt"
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
