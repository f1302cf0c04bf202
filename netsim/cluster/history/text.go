package history

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"raftarium/netsim/cluster/check"
)

// joinWords joins items as in "a, b and c". Above the limit most, it counts the others, but never a single one.
func joinWords(items []string, conjunction string, most int) string {
	if len(items) > most+1 {
		items = append(slices.Clone(items[:most]), fmt.Sprint(len(items)-most, " others"))
	}
	if n := len(items) - 1; n > 0 {
		return strings.Join(items[:n], ", ") + " " + conjunction + " " + items[n]
	}
	return strings.Join(items, "")
}

// Verdict returns the answer in one sentence.
func (a *Answer) Verdict() string {
	switch a.Linearizable {
	case check.Yes:
		return "Yes, this history is linearizable."
	case check.No:
		return "No, this history is not linearizable."
	}
	return "It is unknown whether this history is linearizable."
}

// Explanation returns the paragraphs that follow the verdict. The items of a list begin with two spaces.
// It names about so many values of each list of outcomes.
func (a *Answer) Explanation(most int) (lines []string) {
	add := func(format string, args ...any) { lines = append(lines, fmt.Sprintf(format, args...)) }
	outcomes := func(subject, verb string, o Outcomes) {
		switch {
		case len(o.Values) == 0:
			add("%s is unknown: the search reached its limit.", subject)
		case !o.Complete:
			add("%s can %s %s. The search reached its limit, so this list may be incomplete.", subject, verb, joinWords(o.Values, "or", min(most, 6)))
		case len(o.Values) == 1:
			add("%s must %s %s.", subject, verb, o.Values[0])
		default:
			add("%s can %s %s.", subject, verb, joinWords(o.Values, "or", most))
		}
	}
	for _, o := range a.Results {
		outcomes("The result of "+a.nameAs(o.Op, (*Op).invocation), "be", o)
	}
	if a.Reason != "" {
		add("%s", a.Reason)
	}
	switch {
	case len(a.Proof) == 1:
		add("No order of the writes explains this result:")
	case a.Minimal:
		add("No order of the writes explains these results together. Each of them is needed for the contradiction:")
	case a.Proof != nil:
		add("No order of the writes explains these results together. The search for a smaller set reached its limit:")
	case a.Order != nil:
		add("This order explains all results:")
	}
	for _, i := range a.Proof {
		o := &a.Ops[i]
		add("  %s's %s, from %s to %v", o.Client, o, a.timeText(o.Start), o.End)
	}
	for n, s := range a.Order {
		o, effect := &a.Ops[s.Op], ""
		if s.Result != "" {
			effect = ", here " + s.Result
		}
		if o.Kind != Get {
			effect += fmt.Sprintf(": %s is %s", quoteIfNeeded(o.Key), s.Value)
		}
		add("  %d. At %s, %s's %s%s", n+1, a.timeText(s.Point), o.Client, o, effect)
	}
	for i := range a.Ops {
		if a.Linearizable == check.Yes && a.Rank(i) == 0 {
			add("%s has no reply. In this order, it never takes effect.", a.name(i))
		}
	}
	for _, o := range a.Finals {
		outcomes("The final value of "+quoteIfNeeded(o.Key), "be", o)
	}
	return append(lines, a.Notes...)
}

// Rank returns the place of an operation in the order, from 1, or 0.
func (a *Answer) Rank(op int) int {
	return 1 + slices.IndexFunc(a.Order, func(s Step) bool { return s.Op == op })
}

func (a *Answer) addNotes(limit budget) {
	add := func(format string, args ...any) { a.Notes = append(a.Notes, "Note: "+fmt.Sprintf(format, args...)) }
	if lines, h := a.guessInitial(); a.Linearizable == check.No && lines != nil {
		other, _ := h.decide(limit / 4)
		add("keys start empty. If the question assumes another value, add the line %s.%s", joinWords(lines, "and the line", maxOps),
			map[check.Answer]string{check.Yes: " The history is then linearizable.", check.No: " The answer is then still no."}[other.Linearizable])
	}
	if len(a.Results) > 1 {
		add("each ? is answered alone. To test a combination, write the results in.")
	}
	if slices.ContainsFunc(a.Ops, func(o Op) bool { return o.Kind == VersionedPut && (o.Asked || o.Result == errMaybe) }) {
		add("as in the MIT labs, ErrMaybe hides the reply to a Put that ran before its end, and wrote if its version matched. " +
			"For a Put that may be lost or late, write the end -.")
	}
	if i, k := a.overlapOfOneClient(); i != k {
		add("%s and %s overlap, although they have one client.", a.name(i), a.name(k))
	}
	var numbers []string
	for _, n := range a.ignoredLines {
		numbers = append(numbers, strconv.Itoa(n))
	}
	if len(numbers) == 1 {
		add("line %s has no operation, and was ignored.", numbers[0])
	} else if numbers != nil {
		add("lines %s have no operation, and were ignored.", joinWords(numbers, "and", 8))
	}
}

// guessInitial returns "initial" lines for the values that Gets return and no operation writes, and the
// history with these lines.
func (h *History) guessInitial() (lines []string, with *History) {
	with = new(*h)
	with.initial = maps.Clone(h.initial)
	for _, g := range h.Ops {
		_, stated := with.initial[g.Key]
		writes := func(w Op) bool {
			return w.Key == g.Key && w.Kind != Get && (w.Value == g.Result || w.Kind == Append && g.Result != "0")
		}
		if g.Kind == Get && g.Result != "" && !stated && !h.versioned(g.Key) && !slices.ContainsFunc(h.Ops, writes) {
			with.initial[g.Key] = state{value: g.Result}
			lines = append(lines, "`initial "+quoteIfNeeded(g.Key)+" "+quoteIfNeeded(g.Result)+"`")
		}
	}
	return lines, with
}

// overlapOfOneClient returns two operations with replies that one client has at once, or 0 and 0.
func (h *History) overlapOfOneClient() (int, int) {
	for k := range h.Ops {
		for i := range k {
			if a, b := &h.Ops[i], &h.Ops[k]; a.Client == b.Client && !a.Pending() && !b.Pending() && !a.precedes(b) && !b.precedes(a) {
				return i, k
			}
		}
	}
	return 0, 0
}
