package history

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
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
	var replied []int
	for i := range ops {
		if !ops[i].Pending() {
			replied = append(replied, i)
		}
	}
	sort.SliceStable(replied, func(i, k int) bool {
		a, b := &ops[replied[i]], &ops[replied[k]]
		return cmp.Or(cmp.Compare(a.Start, b.Start), cmp.Compare(a.End, b.End)) < 0
	})

	// In this order, a client's operations are sequential if each precedes the next.
	latest := map[string]int{}
	for _, k := range replied {
		if i, found := latest[ops[k].Client]; found && !ops[i].precedes(&ops[k]) {
			return min(i, k), max(i, k)
		}
		latest[ops[k].Client] = k
	}
	return 0, 0
}
