package damage

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/evidence"
	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/viz/internal/names"
)

// Sentence states the damage of one violation.
type Sentence struct {
	Text string // "At index 1, S1 applied A, but S3 applied B."
	// Requirement says what the property requires, for places where Text doesn't fit. Without the facts, Text is the same.
	Requirement string
	Property    string // "violates state machine safety"
}

// properties starts with Figure 3's properties, and has the diagnostic ones after them.
var properties = check.Properties()

// rankOf orders violations by how plainly they show the damage. The lowest rank wins.
func rankOf(v *check.Violation) int {
	const differentEntries, repeatedCommand, wrongResult, rest = 0, 1, 2, 3
	switch v.Evidence().(type) {
	case evidence.Divergence:
		return differentEntries
	case evidence.Repeat:
		return repeatedCommand
	case evidence.WrongResult:
		return wrongResult
	}
	return rest + max(slices.Index(properties, v.Property), 0) // recordings have properties of their own
}

func newSentence(view *cluster.View, v *check.Violation, key string) Sentence {
	requirement := names.Sentence(cmp.Or(Requirement(v.Property), "the run fails a check"))
	return Sentence{
		Text:        cmp.Or(describe(view, v, key), requirement),
		Requirement: requirement,
		Property:    "violates " + v.Property.InSentence(),
	}
}

// maxCheckerText is the length of the longest checker's message that can serve as the sentence, in bytes.
const maxCheckerText = 125

// describe says what happened, or returns "" if it can't do so briefly.
func describe(view *cluster.View, v *check.Violation, key string) string {
	switch e := v.Evidence().(type) {
	case evidence.Divergence:
		return describeDivergence(view, v, e, key)
	case evidence.Repeat:
		twice := fmt.Sprintf("%s's %s was applied twice", words.Client(e.Client), nameWrite(e.Op))
		// On a server that has applied other entries, the first copy may have had another index.
		if e.First == 0 || e.First >= v.Index || !view.Verdict.Safety {
			return twice + "."
		}
		return fmt.Sprintf("%s, at indexes %d and %d.", twice, e.First, v.Index)
	case evidence.WrongResult:
		return describeResult(e)
	}

	if v.Text == "" || names.Printable(v.Text, maxCheckerText) != v.Text {
		return ""
	}
	return names.Sentence(v.Text)
}

func describeResult(w evidence.WrongResult) string {
	const unexplained = ", which no order of the operations explains."
	switch {
	case w.Op.Kind == kv.CompareAndSwap:
		return fmt.Sprintf("%s was told that its swap %s%s", words.Client(w.Client), words.SwapResult(w.Swapped), unexplained)
	case w.Op.Kind != kv.Get:
		return ""
	}

	read := words.Client(w.Client) + " read " + nameResult(w.Operation)
	switch {
	case !w.IsStale():
		return read + unexplained
	case w.Missed.Op.Kind == kv.Get:
		return fmt.Sprintf("%s after %s had read %s.", read, words.Client(w.Missed.Client), nameResult(w.Missed))
	}
	return fmt.Sprintf("%s after %s's %s was confirmed.", read, words.Client(w.Missed.Client), nameWrite(w.Missed.Op))
}

// nameWrite returns, for example, "Append of “A”".
func nameWrite(op kv.Op) string {
	if op.Kind == kv.Append {
		return "Append of “" + shorten(op.Value) + "”"
	}
	return "write of “" + shorten(op.Value) + "”"
}

// nameResult returns the value that a Get returned.
func nameResult(get evidence.Operation) string {
	if get.ResultLen == 0 {
		return "an empty value"
	}
	return "“" + shorten(get.ResultTail) + "”"
}

// shorten escapes a value, and cuts a long one down to its end, where the newest Appends are.
func shorten(value string) string {
	const maxBytes = 16 // less than a ResultTail holds, so a truncated result always gets its ellipsis
	if len(value) > maxBytes {
		value = "…" + strings.ToValidUTF8(value[len(value)-maxBytes:], "")
	}
	quoted := names.Quote(value)
	return quoted[1 : len(quoted)-1]
}
