package history

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/netsim/cluster/check"
)

// Answer is the answer to "Is this history linearizable?". It refers to operations by their index in Ops.
type Answer struct {
	*History
	Linearizable check.Answer
	// Refused means that there is no verdict, because a line is unread or has two meanings. Reason names the lines.
	Refused bool
	// Order is a linearization. It includes pending operations only where it needs them.
	Order []Step
	// Results lists the possible results of each "?" and the possible values of each Put(x,?). Finals lists each key's
	// possible final values. "<unknown>" represents any value that doesn't appear in the history.
	Results, Finals []Outcomes
	// Proof is a counterexample: operations whose results no order explains. If Minimal is set, all of them are needed.
	Proof   []int
	Minimal bool
	// Reason explains a "no" or an "unknown".
	Reason string
	// Notes say how the text was read.
	Notes []string

	anomaly anomaly // set only for a "no"
}

// Step is an operation in a linearization. Point is the time at which it takes effect.
type Step struct {
	Op    int
	Point Time
	// Result is what the operation returns in this linearization. It can be set only for "?", ErrMaybe and pending
	// operations.
	Result string
	// Value is the key's value after the operation, or the end of a very long value.
	Value string
}

// Outcomes lists the possible results of an operation, or the possible final values of a key.
type Outcomes struct {
	Op     int // index in Ops; unused for final values
	Key    string
	Values []string
	// Complete is false if the search reached its limit. Other values may then be possible too.
	Complete bool
}

// sentence says which values subject can have.
func (o Outcomes) sentence(subject string, maxValues int) string {
	switch {
	case len(o.Values) == 0:
		return fmt.Sprintf("%s is unknown: the search reached its limit.", subject)
	case !o.Complete:
		return fmt.Sprintf("%s can be %s. The search reached its limit, so this list may be incomplete.", subject, joinWords(o.Values, "or", min(maxValues, 6)))
	case len(o.Values) == 1:
		return fmt.Sprintf("%s must be %s.", subject, o.Values[0])
	}
	return fmt.Sprintf("%s can be %s.", subject, joinWords(o.Values, "or", maxValues))
}

// Decided reports whether the verdict is yes or no and every list in Results is complete.
func (a *Answer) Decided() bool {
	return a.Linearizable != check.Unknown && !slices.ContainsFunc(a.Results, func(o Outcomes) bool { return !o.Complete })
}

// joinWords joins items as in "a, b and c". It abbreviates two or more items beyond limit, as in "a, b and 3 others".
func joinWords(items []string, conjunction string, limit int) string {
	if len(items) > limit+1 {
		items = append(slices.Clone(items[:limit]), fmt.Sprint(len(items)-limit, " others"))
	}
	return words.Join(items, conjunction)
}

// Verdict returns the answer in one sentence.
func (a *Answer) Verdict() string {
	if a.Refused && a.Unread != nil {
		return "There is no answer until every line is notation or a # comment."
	}
	if a.Refused {
		return "The answer depends on a line with two meanings."
	}
	switch a.Linearizable {
	case check.Yes:
		return "Yes, this history is linearizable."
	case check.No:
		return "No, this history is not linearizable."
	}
	return "It is unknown whether this history is linearizable."
}

// maxListedResults is how many results of a long proof Explanation shows.
const maxListedResults = 8

// Explanation returns the paragraphs that follow the verdict, with list items indented by two spaces. maxValues is
// roughly how many possible values to show per list.
func (a *Answer) Explanation(maxValues int) []string {
	return append(a.PossibleResults(maxValues), a.Reasons(maxValues)...)
}

// PossibleResults returns the first part of [Answer.Explanation], which has a sentence for each "?".
func (a *Answer) PossibleResults(maxValues int) (lines []string) {
	describe := a.describer((*Op).invocation)
	for _, o := range a.Results {
		name := describe(o.Op)
		switch {
		case !a.Ops[o.Op].writesUnknown:
			lines = append(lines, o.sentence("The result of "+name, maxValues))
		case slices.Contains(o.Values, unknownText):
			lines = append(lines, fmt.Sprintf("The results do not determine the value of %s.", name))
		default:
			lines = append(lines, o.sentence("The value of "+name, maxValues))
		}
	}
	return lines
}

// Reasons returns the rest of [Answer.Explanation].
func (a *Answer) Reasons(maxValues int) (lines []string) {
	if a.Reason != "" {
		lines = append(lines, strings.Split(a.Reason, "\n")...)
	}
	if !a.generated { // a generated question's Reason already names the results
		lines = append(lines, a.proofLines()...)
	}
	lines = append(lines, a.orderLines()...)
	lines = append(lines, a.omissionLines()...)
	for _, o := range a.Finals {
		subject := "The final value"
		if o.Key != noKey {
			subject += " of " + quoteIfNeeded(o.Key)
		}
		lines = append(lines, o.sentence(subject, maxValues))
	}
	if !a.Refused && !a.generated && !a.onPaper { // a sheet prints the premises with its figure
		lines = append(lines, a.Premises())
	}
	return append(lines, a.Notes...)
}

// proofLines lists the results that contradict each other, if any.
func (a *Answer) proofLines() (lines []string) {
	add := func(format string, args ...any) { lines = append(lines, fmt.Sprintf(format, args...)) }
	switch {
	case len(a.Proof) == 1:
		add("No order that respects real time explains this result:")
	case a.Minimal:
		add("No order that respects real time explains all of these results. Each of them is needed for the contradiction:")
	case a.Proof != nil:
		add("No order that respects real time explains all of these results. A smaller set may be enough, but the search reached its limit:")
	}

	shown := a.Proof
	if len(shown) > maxListedResults+1 {
		// The last results complete the contradiction.
		shown = shown[len(shown)-maxListedResults:]
		add("  %d earlier results, and", len(a.Proof)-maxListedResults)
	}
	for _, i := range shown {
		add("  %s", a.describeInFull(i))
	}
	return lines
}

// orderLines lists the steps of the linearization, if there is one.
func (a *Answer) orderLines() []string {
	if a.Order == nil {
		return nil
	}
	lines := []string{"This order explains all the results:"}
	for n, s := range a.Order {
		o := &a.Ops[s.Op]
		step := fmt.Sprintf("At %s, %s's %s", a.timeText(s.Point), o.Client, o)
		if a.HidesTimes() {
			step = a.describe(s.Op)
		}
		if s.Result != "" {
			step += ", which returns " + s.Result + " in this order"
		}
		if o.Kind != Get {
			step += fmt.Sprintf(": %s is %s", valueName(o.Key), s.Value)
		}
		lines = append(lines, fmt.Sprintf("  %d. %s", n+1, step))
	}
	return lines
}

// omissionLines names the operations that the linearization leaves out, if there is one.
func (a *Answer) omissionLines() (lines []string) {
	if a.Linearizable != check.Yes {
		return nil
	}
	isInOrder := make([]bool, len(a.Ops))
	for _, s := range a.Order {
		isInOrder[s.Op] = true
	}

	describe := a.describer((*Op).String)
	for i := range a.Ops {
		if !isInOrder[i] {
			lines = append(lines, describe(i)+" has no reply. In this order, it never takes effect.")
		}
	}
	return lines
}

// Rank returns an operation's 1-based position in Order, or 0 if it's absent.
func (a *Answer) Rank(op int) int {
	return 1 + slices.IndexFunc(a.Order, func(s Step) bool { return s.Op == op })
}
