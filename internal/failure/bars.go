package failure

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
)

const (
	maxBars = 7
	// maxTickSpacing is the maximum number of columns between adjacent times on the axis.
	maxTickSpacing = 12
	// barMargin is the width of the client-name column.
	barMargin = len("   time ")
	// searchBudget keeps the search for a counterexample to a fraction of a second.
	searchBudget = 2_000_000
)

// counterexample is a set of operations on one key that can't be linearized.
type counterexample struct {
	operations []check.Operation // in invocation order
	culprit    int               // index of the operation that returned at the failure
	reason     string
}

// findCounterexample looks for a counterexample on v's key, in which an operation returned at v's time. It returns nil
// if it finds none with at most maxBars operations.
func findCounterexample(j *check.Judge, v *check.Violation) *counterexample {
	h := j.KeyHistory(v.Key)
	collectingSteps := j.Operations() // picking out the key's operations costs a step for each one in the run
	done := h.Work(collectingSteps + searchBudget)
	if !done || h.Linearizable != check.No || len(h.Proof) > maxBars {
		return nil
	}

	c := counterexample{reason: h.Reason, culprit: -1}
	for k, i := range h.Proof {
		o := h.Operation(i)
		c.operations = append(c.operations, o)
		if !o.Pending && o.Return == v.At {
			c.culprit = k
		}
	}
	if c.culprit < 0 {
		return nil
	}
	return &c
}

// bars draws each operation as a bar from invocation to return, and underlines the culprit. Times are evenly
// spaced, because only their order matters:
//
//	time 1.000s      1.020s      1.500s      1.520s
//	  C1 |-----------| put x a
//	  C2               get x: "" |-----------|
//	                             ^^^^^^^^^^^^^
func (c *counterexample) bars(width int) []Line {
	var times []netsim.Time
	for _, o := range c.operations {
		times = append(times, o.Call)
		if !o.Pending {
			times = append(times, o.Return)
		}
	}
	slices.Sort(times)
	times = slices.Compact(times)
	available := width - barMargin
	spacing := min((available-len(FormatTime(times[len(times)-1])))/max(len(times)-1, 1), maxTickSpacing)
	axis := ""
	for i, t := range times {
		if i == 0 || len(axis) < i*spacing { // skip a label that would touch the previous one
			axis = fmt.Sprintf("%-*s%s", i*spacing, axis, FormatTime(t))
		}
	}
	lines := []Line{{{"   time " + axis, Dim}}}
	for i, o := range c.operations {
		from := slices.Index(times, o.Call) * spacing
		to, end := (len(times)-1)*spacing+2, ">"
		if !o.Pending {
			to, end = max(slices.Index(times, o.Return)*spacing, from+1), "|"
		}
		tone := Plain
		if i == c.culprit {
			tone = Wrong
		}
		bar := "|" + strings.Repeat("-", to-from-1) + end
		client := fmt.Sprintf("%*s ", barMargin-1, fmt.Sprintf("C%d", o.Client))
		lines = append(lines, Line{{Text: client}, {labelledBar(bar, from, operationLabel(&o), available), tone}})
		if i == c.culprit {
			lines = append(lines, Line{spaces(barMargin + from), {strings.Repeat("^", len(bar)), Wrong}})
		}
	}
	return lines
}

// labelledBar indents bar to start at the given column, and puts text after, before or inside it, wherever it fits.
func labelledBar(bar string, column int, text string, available int) string {
	indent := strings.Repeat(" ", column)
	after, before, within := available-column-len(bar)-1, column-1, len(bar)-len("|-  -|")
	text = Shorten(sanitizeLine(text), max(after, before, within))
	switch n := words.Width(text); {
	case n <= after:
		return indent + bar + " " + text
	case n <= before:
		return indent[n+1:] + text + " " + bar
	default:
		return indent + "|- " + text + " " + bar[n+len("|-  "):]
	}
}

// operationLabel formats an operation and its result.
func operationLabel(o *check.Operation) string {
	text := string(words.AppendOperation(nil, &o.Op))
	switch {
	case o.Pending:
		return text + ", no result"
	case o.Op.Kind == kv.CompareAndSwap:
		return text + ": " + words.SwapResult(o.Swapped)
	case o.Op.Kind != kv.Get:
		return text
	case o.ResultLen > uint64(len(o.ResultTail)):
		return fmt.Sprintf("%s: ...%q", text, o.ResultTail)
	}
	return fmt.Sprintf("%s: %q", text, o.ResultTail)
}
