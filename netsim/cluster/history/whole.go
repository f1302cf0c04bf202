package history

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
)

// This file completes and checks a history after all its lines are read.

// nameUnlabelledRows gives each row of a diagram that has no label the first free name of C1, C2 and so on.
func (h *History) nameUnlabelledRows() {
	taken := func(name string) bool {
		return slices.ContainsFunc(h.Ops, func(o Op) bool { return strings.EqualFold(o.Client, name) })
	}
	n := 1 // all lower numbers are taken
	for i := range h.Ops {
		o := &h.Ops[i]
		if o.Client == "" && i > 0 && h.Ops[i-1].Line == o.Line {
			o.Client = h.Ops[i-1].Client
		}
		for ; o.Client == ""; n++ {
			if name := fmt.Sprint("C", n); !taken(name) {
				o.Client = name
			}
		}
	}
}

// listClientsAndKeys sets Clients and Keys. It quotes the name of a client that is not printable.
func (h *History) listClientsAndKeys() {
	for i := range h.Ops {
		o := &h.Ops[i]
		if strings.ContainsFunc(o.Client, func(r rune) bool { return !unicode.IsPrint(r) }) {
			o.Client = quoteStart(o.Client)
		}
		if !slices.Contains(h.Clients, o.Client) {
			h.Clients = append(h.Clients, o.Client)
		}
		if !slices.Contains(h.Keys, o.Key) {
			h.Keys = append(h.Keys, o.Key)
		}
	}
}

// checkKeys refuses keys and versions with two meanings.
func (h *History) checkKeys() error {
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

// checkInstants refuses two clients that both switch to another key at one instant. Each client's own
// operations keep their order, while those of the two clients overlap. The four can then form a cycle
// across two keys, which a search of each key alone does not find.
func (h *History) checkInstants() error {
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
					o.Line, o.Start, other.Client, o.Client, o.Start+unit/10)
			}
		}
		switches = append(switches, o)
	}
	return nil
}
