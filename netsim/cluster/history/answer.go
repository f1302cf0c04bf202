package history

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/netsim/cluster/check"
)

// Answer is the answer to "Is this history linearizable?". It refers to operations by their index in Ops.
type Answer struct {
	*History
	Linearizable check.Answer
	// Order is a linearization. It omits operations without a reply, unless it needs them.
	Order []Step
	// Results has the possible results of each "?", and the possible values of each Put(x,?). Finals has
	// the possible final values of each key. "<unknown>" stands for any value that the history does not have.
	Results, Finals []Outcomes
	// Proof has results that no order of the writes explains. If Minimal is set, each of them is needed.
	Proof   []int
	Minimal bool
	// Reason explains a "no" or an "unknown".
	Reason string
	// Notes state the assumptions on which the answer may depend.
	Notes []string

	anomaly anomaly // of a "no"
}

// Step is an operation in a linearization.
type Step struct {
	Op    int
	Point Time
	// Result is the result of an operation with a "?" or ErrMaybe, or without a reply, in this order.
	Result string
	// Value is the value of the key after the operation.
	Value string
}

// Outcomes lists the possible results of an operation, or the possible final values of a key.
type Outcomes struct {
	Op     int // only of results
	Key    string
	Values []string
	// Complete is false if the search reached its limit. Other values may then be possible too.
	Complete bool
}

// Decided reports whether the answer has a yes or a no, and all results of each "?".
func (a *Answer) Decided() bool {
	return a.Linearizable != check.Unknown && !slices.ContainsFunc(a.Results, func(o Outcomes) bool { return !o.Complete })
}

// joinWords joins items as in "a, b and c". It names only the first most items, and counts the rest, as
// in "a, b and 3 others". A single further item is named too.
func joinWords(items []string, conjunction string, most int) string {
	if len(items) > most+1 {
		items = append(slices.Clone(items[:most]), fmt.Sprint(len(items)-most, " others"))
	}
	return words.Join(items, conjunction)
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

// maxListedResults is the number of results that an explanation lists of a long proof.
const maxListedResults = 8

// Explanation returns the paragraphs that follow the verdict. The items of a list begin with two spaces.
// A list of possible values is cut off after about most values.
func (a *Answer) Explanation(most int) (lines []string) {
	add := func(format string, args ...any) { lines = append(lines, fmt.Sprintf(format, args...)) }
	outcomes := func(subject string, o Outcomes) {
		switch {
		case len(o.Values) == 0:
			add("%s is unknown: the search reached its limit.", subject)
		case !o.Complete:
			add("%s can be %s. The search reached its limit, so this list may be incomplete.", subject, joinWords(o.Values, "or", min(most, 6)))
		case len(o.Values) == 1:
			add("%s must be %s.", subject, o.Values[0])
		default:
			add("%s can be %s.", subject, joinWords(o.Values, "or", most))
		}
	}
	for _, o := range a.Results {
		name := a.nameAs(o.Op, (*Op).invocation)
		switch {
		case !a.Ops[o.Op].writesUnknown:
			outcomes("The result of "+name, o)
		case slices.Contains(o.Values, unknownText):
			add("The results do not determine the value of %s.", name)
		default:
			outcomes("The value of "+name, o)
		}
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
	shown := a.Proof
	if len(shown) > maxListedResults+1 {
		// The last results complete the contradiction.
		shown = shown[len(shown)-maxListedResults:]
		add("  %d earlier results, and", len(a.Proof)-maxListedResults)
	}
	for _, i := range shown {
		o := &a.Ops[i]
		add("  %s's %s, from %s to %v", o.Client, o, a.timeText(o.Start), a.FormatTime(o.End))
	}
	for n, s := range a.Order {
		o, effect := &a.Ops[s.Op], ""
		if s.Result != "" {
			effect = ", here " + s.Result
		}
		if o.Kind != Get {
			effect += fmt.Sprintf(": %s is %s", valueName(o.Key), s.Value)
		}
		add("  %d. At %s, %s's %s%s", n+1, a.timeText(s.Point), o.Client, o, effect)
	}
	for i := range a.Ops {
		if a.Linearizable == check.Yes && a.Rank(i) == 0 {
			add("%s has no reply. In this order, it never takes effect.", a.name(i))
		}
	}
	for _, o := range a.Finals {
		subject := "The final value"
		if o.Key != noKey {
			subject += " of " + quoteIfNeeded(o.Key)
		}
		outcomes(subject, o)
	}
	return append(lines, a.Notes...)
}

// Rank returns the place of an operation in the order, from 1, or 0.
func (a *Answer) Rank(op int) int {
	return 1 + slices.IndexFunc(a.Order, func(s Step) bool { return s.Op == op })
}
