package history

import (
	"fmt"
	"maps"
	"slices"
	"strconv"

	"raftarium/netsim/cluster/check"
)

// An answer can depend on something that the text leaves open, such as a key's initial value. The notes list these
// assumptions, so users can check that we answered the question they meant.

// otherVerdicts completes the note on an alternative reading.
var otherVerdicts = map[check.Answer]string{
	check.Yes:     "the history is linearizable",
	check.No:      "the history is not linearizable",
	check.Unknown: "the answer is unknown",
}

func (a *Answer) addNotes(limit budget) {
	add := func(format string, args ...any) { a.Notes = append(a.Notes, "Note: "+fmt.Sprintf(format, args...)) }
	onStatuses := statusNote(a.History)
	if onStatuses != "" {
		add("%s", onStatuses)
	}
	for _, other := range a.alternatives {
		verdict := other.history.decide(limit) // with less, "unknown" could be due to the budget alone
		if verdict != a.Linearizable {
			add("%s %s. %s", other.difference, otherVerdicts[verdict], other.advice)
		}
	}
	for _, note := range a.readingNotes {
		add("%s", note)
	}
	mayLackInitial := a.Linearizable == check.No && onStatuses == ""
	if lines, h := guessInitial(a.History); mayLackInitial && lines != nil {
		subject := "keys start"
		if a.Keys[0] == noKey {
			subject = "the value starts"
		}
		verdict := h.decide(limit / 4)
		add("%s empty. If the question assumes another value, add the line %s.%s", subject, joinWords(lines, "and the line", maxOps),
			map[check.Answer]string{check.Yes: " The history is then linearizable.", check.No: " The answer is then still no."}[verdict])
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
	var numbers []string
	for _, n := range a.ignoredLines {
		numbers = append(numbers, strconv.Itoa(n))
	}
	if len(numbers) == 1 {
		add("line %s has no operation, and was ignored.", numbers[0])
	} else if numbers != nil {
		add("lines %s have no operations, and were ignored.", joinWords(numbers, "and", 8))
	}
}

// guessInitial suggests "initial" lines for values that are read but never written, and returns a copy of h with those
// lines applied.
func guessInitial(h *History) (lines []string, guessed *History) {
	guessed = new(*h)
	guessed.initial = maps.Clone(h.initial)
	for _, get := range h.Ops {
		_, stated := guessed.initial[get.Key]
		// Appends could produce many values, but 0 is the usual initial value in exams.
		mayProduce := func(write Op) bool {
			composes := write.Kind == Append && get.Result != "0"
			return write.Key == get.Key && write.Kind != Get && (write.Value == get.Result || write.writesUnknown || composes)
		}
		readsValue := get.Kind == Get && get.Result != ""
		if !readsValue || stated || h.versioned(get.Key) || slices.ContainsFunc(h.Ops, mayProduce) {
			continue
		}
		guessed.initial[get.Key] = state{value: get.Result}
		lines = append(lines, initialLine(get.Key, get.Result))
	}
	return lines, guessed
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
