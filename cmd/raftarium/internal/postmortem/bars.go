package postmortem

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
)

const (
	maxBars = 7
	// maxStep is the largest distance between two times, in columns.
	maxStep = 12
	// barMargin is the width of the names before the bars.
	barMargin = len("   time ")
	// searchSteps limits the search for a proof to a fraction of a second.
	searchSteps = 2_000_000
)

// proof has operations on one key that no order explains.
type proof struct {
	operations []check.Operation // in the order of their invocation
	wrong      int               // the operation that has returned last
	reason     string
}

// findProof returns the proof for an operation that has returned at a time. It returns nil if there is
// none, or none that fits.
func findProof(j *check.Judge, returned netsim.Time) *proof {
	_, suspects := j.Keys()
	for _, key := range suspects {
		h := j.KeyHistory(key)
		if !h.Work(searchSteps/len(suspects)) || h.Linearizable != check.No || len(h.Proof) > maxBars {
			continue
		}
		p := proof{reason: h.Reason, wrong: -1}
		for k, i := range h.Proof {
			o := h.Operation(i)
			p.operations = append(p.operations, o)
			if !o.Pending && o.Return == returned {
				p.wrong = k
			}
		}
		if p.wrong >= 0 {
			return &p
		}
	}
	return nil
}

// bars draws each operation from its invocation to its return. The times have equal distances,
// because only their order matters.
func (p *proof) bars(width int) []Line {
	var times []netsim.Time
	for _, o := range p.operations {
		times = append(times, o.Call)
		if !o.Pending {
			times = append(times, o.Return)
		}
	}
	slices.Sort(times)
	times = slices.Compact(times)
	room := width - barMargin
	step := min((room-len(Time(times[len(times)-1])))/max(len(times)-1, 1), maxStep)
	axis := ""
	for i, t := range times {
		if i == 0 || len(axis) < i*step { // a label that would touch the previous one is left out
			axis = fmt.Sprintf("%-*s%s", i*step, axis, Time(t))
		}
	}
	lines := []Line{{{"   time " + axis, Dim}}}
	for i, o := range p.operations {
		from := slices.Index(times, o.Call) * step
		to, end := (len(times)-1)*step+2, ">"
		if !o.Pending {
			to, end = max(slices.Index(times, o.Return)*step, from+1), "|"
		}
		tone := Plain
		if i == p.wrong {
			tone = Wrong
		}
		bar := "|" + strings.Repeat("-", to-from-1) + end
		client := fmt.Sprintf("%*s ", barMargin-1, fmt.Sprintf("C%d", o.Client))
		lines = append(lines, Line{{Text: client}, {labelled(bar, from, label(&o), room), tone}})
		if i == p.wrong {
			lines = append(lines, Line{spaces(barMargin + from), {strings.Repeat("^", len(bar)), Wrong}})
		}
	}
	return lines
}

// labelled returns a bar that begins at a column, with its label after it, before it or within it.
func labelled(bar string, from int, text string, room int) string {
	indent := strings.Repeat(" ", from)
	after, before, within := room-from-len(bar)-1, from-1, len(bar)-len("|-  -|")
	text = Shorten(oneLine(text), max(after, before, within))
	switch n := Width(text); {
	case n <= after:
		return indent + bar + " " + text
	case n <= before:
		return indent[n+1:] + text + " " + bar
	default:
		return indent + "|- " + text + " " + bar[n+len("|-  "):]
	}
}

// label returns an operation with its result.
func label(o *check.Operation) string {
	text := string(cluster.AppendOperation(nil, &o.Op))
	switch {
	case o.Pending:
		return text + ", no result"
	case o.Op.Kind == kv.CompareAndSwap:
		return text + ": " + cluster.SwapResult(o.Swapped)
	case o.Op.Kind != kv.Get:
		return text
	case o.ResultLen > uint64(len(o.ResultTail)):
		return fmt.Sprintf("%s: ...%q", text, o.ResultTail)
	}
	return fmt.Sprintf("%s: %q", text, o.ResultTail)
}
