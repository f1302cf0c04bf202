package history

import "slices"

// A history may hide the value of a write, as in "put x ?". The search cannot try every string, so this
// file lists the few values that can make a difference.

// unknownValue represents any value that doesn't appear in the history. It can't collide with the input, because the
// reader rejects control characters. It's displayed as unknownText.
const (
	unknownValue = "\x00"
	unknownText  = "<unknown>"
)

// candidateValues returns the values that the search tries for a Put(x,?) among ops.
//
// A written value matters only if a later Get returns it or a later CAS expects it, perhaps after some
// Appends. So it matters only as a prefix of such a value. All other values have the same effect on the
// stated results, and unknownValue represents them.
func candidateValues(ops []Op) []string {
	hasAppend := slices.ContainsFunc(ops, func(o Op) bool { return o.Kind == Append })
	values := []string{unknownValue}
	listed := map[string]bool{}
	for _, o := range ops {
		var observed string
		switch {
		case o.Kind == CAS:
			observed = o.Old
		case o.Kind == Get && o.hasStatedResult():
			observed = o.Result
		default:
			continue
		}
		for end := range observed + " " { // every rune boundary, including the end
			prefix := observed[:end]
			if (hasAppend || prefix == observed) && !listed[prefix] {
				listed[prefix] = true
				values = append(values, prefix)
			}
		}
	}
	return values
}
