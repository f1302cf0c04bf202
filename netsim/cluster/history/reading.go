package history

import (
	"fmt"
	"slices"
	"strings"
)

// reading is one way to understand a text. Read tries several, because "Rab" can be a read of the value
// ab or of the key a, and the full stop in "1." can belong to the value or to a sentence.
type reading struct {
	keyless          bool // all operations use one value, and name no key
	saysKeysNone     bool // the text has the line `keys none`; implies keyless
	dropsPunctuation bool // at the ends of unquoted keys and values
	assignsBelow     bool // a line such as "x = 0" is the initial state even below the operations
	widths           widths
	opLimit          int // the maximum number of operations
}

// read returns the history in the lines. It reads them one by one, and then checks the history as a whole.
func (how reading) read(all []string) (*History, error) {
	h, err := how.readOperations(all)
	if err != nil {
		return nil, err
	}
	if h.Diagram {
		if err := how.checkColumns(h, all); err != nil {
			return nil, err
		}
	}
	if err := h.checkKeys(); err != nil {
		return nil, err
	}
	if err := h.completeInitial(); err != nil {
		return nil, err
	}
	return h, h.checkInstants()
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
// across two keys, which a search of each key alone does not find:
//
//	c1 0 1 get x -> 1    c1 1 2 put y 1
//	c2 0 1 get y -> 1    c2 1 2 put x 1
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
					o.Line, h.FormatTime(o.Start), other.Client, o.Client, h.FormatTime(o.Start+unit/10))
			}
		}
		switches = append(switches, o)
	}
	return nil
}
