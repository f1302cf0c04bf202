package history

import (
	"fmt"
	"slices"
)

// addNotes says how the text was read, so users can check that we answered the question they meant.
func (a *Answer) addNotes() {
	add := func(format string, args ...any) { a.Notes = append(a.Notes, "Note: "+fmt.Sprintf(format, args...)) }
	for _, note := range a.readingNotes {
		add("%s", note)
	}
	if slices.ContainsFunc(a.Ops, func(o Op) bool { return o.writesUnknown }) {
		add("a Put with ? writes an unknown value, which need not depend on an earlier Get. The history is linearizable if some choice of that value explains all the results. "+
			"If no result shows the value, it is written as %s.", unknownText)
	}
	if len(a.Results) > 1 {
		add("each ? is answered separately, so some combinations of the answers may be impossible. To test a combination, replace each ? with a result.")
	}
	if slices.ContainsFunc(a.Ops, func(o Op) bool { return o.Kind == VersionedPut && (o.Asked || o.Result == errMaybe) }) {
		add("as in the MIT labs, a Put that returns ErrMaybe ran between its start and its end. " +
			"It wrote its value if its version matched, and otherwise changed nothing. " +
			"If the Put may be lost or late, remove its result and write - as its end.")
	}
	if i, k := overlapOfOneClient(a.Ops); i != k {
		add("%s and %s overlap, although they come from the same client.", a.describe(i), a.describe(k))
	}
}

// overlapOfOneClient returns the indexes of two completed, overlapping operations by the same client, or 0, 0.
func overlapOfOneClient(ops []Op) (int, int) {
	for k := range ops {
		for i := range k {
			a, b := &ops[i], &ops[k]
			bothReplied := !a.Pending() && !b.Pending()
			overlap := !a.precedes(b) && !b.precedes(a)
			if a.Client == b.Client && bothReplied && overlap {
				return i, k
			}
		}
	}
	return 0, 0
}
