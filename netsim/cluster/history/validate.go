package history

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// This file checks a history as a whole, after all its lines are read.

// checkKeys refuses keys and versions with two meanings.
func checkKeys(h *History) error {
	hasVersionedPut := slices.ContainsFunc(h.Ops, func(o Op) bool { return o.Kind == VersionedPut })
	for _, o := range h.Ops {
		first := h.Keys[slices.IndexFunc(h.Keys, func(key string) bool { return strings.EqualFold(key, o.Key) })]
		if first != o.Key {
			return fmt.Errorf("line %d: the keys %s and %s differ only in case: use one spelling, or two names", o.Line, quoteIfNeeded(first), quoteIfNeeded(o.Key))
		}
		// In `get x -> 1,2`, the 2 is a version only if the history has versions elsewhere.
		readsVersion := o.Kind == Get && o.Version != noVersion && o.Result != ""
		if readsVersion && !hasVersionedPut && h.initial[o.Key].version <= 0 {
			return fmt.Errorf("line %d: the result has two parts, but no Put has a version: put a value with blanks or commas in quotes", o.Line)
		}
	}
	return nil
}

// completeInitial checks the initial states against the operations, and gives each its version.
func completeInitial(h *History) error {
	for _, key := range slices.Sorted(maps.Keys(h.initial)) {
		s := h.initial[key]
		switch {
		case !slices.Contains(h.Keys, key):
			return fmt.Errorf("no operation uses the key %s, which has an initial value: write it like `initial %s 0`", quoteIfNeeded(key), quoteIfNeeded(h.Keys[0]))
		case s.version != noVersion:
		case s.value != "" && h.versioned(key):
			return fmt.Errorf("the key %[1]s has versions, so its initial value needs one: write it like `initial %[1]s %s v1`", quoteIfNeeded(key), quoteIfNeeded(s.value))
		default:
			h.initial[key] = state{value: s.value}
		}
	}
	return nil
}

// checkInstants refuses two clients that both switch to another key at one instant. Each client's own
// operations keep their order, while those of the two clients overlap. The four can then form a cycle
// across two keys, which a search of each key alone does not find:
//
//	c1 0 1 get x -> 1    c1 1 2 put y 1
//	c2 0 1 get y -> 1    c2 1 2 put x 1
func checkInstants(h *History) error {
	var switches []*Op
	for i := range h.Ops {
		o := &h.Ops[i]
		switchesKey := slices.ContainsFunc(h.Ops, func(previous Op) bool { return previous.touches(o) && previous.Key != o.Key })
		if !switchesKey {
			continue
		}
		for _, other := range switches {
			if other.Start == o.Start && other.Client != o.Client {
				return fmt.Errorf("line %d: at time %v, both %s and %s get a reply and begin on another key: start one operation later, like %v",
					o.Line, h.FormatTime(o.Start), other.Client, o.Client, h.FormatTime(o.Start+unit/10))
			}
		}
		switches = append(switches, o)
	}
	return nil
}
