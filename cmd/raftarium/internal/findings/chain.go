package findings

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/blame"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
)

// lastChance is the event that [blame.LastChance] blames for a violation. The zero value means that there is none.
type lastChance struct {
	record netsim.Record
	marks  story.Marks // marks only this event
}

// findLastChances replays sc, and returns each violation's last chance.
func findLastChances(ctx context.Context, code cluster.Code, sc *script.Scenario, violations []check.Violation) ([]lastChance, error) {
	chances := make([]lastChance, len(violations))
	if !disablesRule(sc) {
		return chances, nil
	}
	s, err := cluster.Open(code, sc, cluster.Options{Memory: -1})
	if err != nil {
		return nil, err
	}

	// The violations are in time order, so they can all share one replay.
	for i := range violations {
		if violations[i].Property.IsStall() {
			continue
		}
		if blame.Approach(ctx, s, &violations[i]) != nil {
			return nil, fmt.Errorf("interrupted at %s, during the search for the violations' causes", s.Now())
		}
		d, ok := blame.LastChance(s, &violations[i])
		if !ok {
			continue
		}
		atChance := s.Checkpoint()
		for atChance.Events() < d.Event && atChance.Step() {
		}
		if record, ok := atChance.Trace(d.Event); ok {
			chances[i] = lastChance{record: *record, marks: story.Marks{d.Event: {d.Rule}}}
		}
	}
	return chances, nil
}

// findDifferences replays sc to find which events in the causal chains a disabled rule would have changed. It returns
// nil if no rule is disabled or the chains are empty.
func findDifferences(code cluster.Code, sc *script.Scenario, chains ...[]netsim.Record) []cluster.Difference {
	if !disablesRule(sc) {
		return nil
	}
	m, last := story.Marks{}, netsim.EventID(0)
	for _, chain := range chains {
		for i := range chain {
			m[chain[i].ID] = nil
			last = max(last, chain[i].ID)
		}
	}
	if last == 0 { // there are no chains
		return nil
	}
	found, err := cluster.FindDifferences(code, sc, last, func(id netsim.EventID) bool { _, in := m[id]; return in })
	if err != nil {
		return nil // unreachable: this scenario has already run once
	}
	return found
}

// marksFor is like [story.Mark], but marks only the rules that led to the stall v.
func marksFor(code cluster.Code, sc *script.Scenario, v *check.Violation, found []cluster.Difference) (all, first story.Marks) {
	if len(found) == 0 {
		return nil, nil
	}
	start, err := cluster.Open(code, sc, cluster.Options{})
	if err != nil {
		return nil, nil // unreachable: this scenario has already run once
	}
	return story.Mark(sc.Config, blame.Select(start, v, found))
}

// withSuspects prepends v's suspects (see [story.Suspects]) to its causal chain. It adds nothing if the run is too
// long, or if no disabled rule would have changed any event.
func withSuspects(causes []ChainLine, code cluster.Code, sc *script.Scenario, v *check.Violation) []ChainLine {
	if !disablesRule(sc) || v.Event > story.MarkReach {
		return causes
	}
	found, err := cluster.FindDifferences(code, sc, v.Event, func(netsim.EventID) bool { return true })
	if err != nil {
		return causes // unreachable: this scenario has already run once
	}
	all, first := marksFor(code, sc, v, found)
	var records []netsim.Record
	observe := func(r *netsim.Record) {
		if len(all[r.ID]) > 0 {
			records = append(records, *r)
		}
	}
	s, err := cluster.Open(code, sc, cluster.Options{NoHistory: true, Trace: -1, Observe: observe})
	if err != nil || len(all) == 0 {
		return causes
	}
	for s.Events() < v.Event && s.Step() {
	}
	const heading = "(the first and last events that would have gone differently with the rules on:)"
	return prependEvents(causes, heading, all, story.Suspects(records, first, v.Server)...)
}

// prependEvents puts events that aren't part of a causal chain in front of it, under a heading.
func prependEvents(causes []ChainLine, heading string, marks story.Marks, events ...netsim.Record) []ChainLine {
	lines := []ChainLine{{Text: heading}}
	for _, r := range events {
		r.Cause = 0 // its causes are not needed
		lines = append(lines, chainLines([]netsim.Record{r}, marks)...)
	}
	if len(causes) > 0 {
		lines = append(lines, ChainLine{Text: "(the chain of causes:)"})
	}
	return append(lines, causes...)
}

func anyMarked(chain []ChainLine) bool {
	return slices.ContainsFunc(chain, func(line ChainLine) bool { return line.marked })
}

// MarkLegend explains the marks in a causal chain.
const MarkLegend = "(<- without RULE: with that rule on, this event would have had a different effect)"

func disablesRule(sc *script.Scenario) bool {
	return len(sc.Config.Without) > 0 || slices.ContainsFunc(sc.Steps, func(st script.Step) bool {
		_, off := script.Final(st.Action).(script.Without)
		return off
	})
}

// ChainLine is one line of a causal chain. It is encoded as a JSON string.
type ChainLine struct {
	Text   string
	At     netsim.Time // time of the line's first event
	marked bool        // the line names a rule that would have changed the event
}

// String returns the line as it is printed.
func (l ChainLine) String() string { return l.Text }

// MarshalText returns the text.
func (l ChainLine) MarshalText() ([]byte, error) { return []byte(l.Text), nil }

// UnmarshalText restores only the text, which is enough to merge shards.
func (l *ChainLine) UnmarshalText(text []byte) error {
	*l = ChainLine{Text: string(text)}
	return nil
}

// chainLines formats a causal chain, collapsing repeated events into one line.
func chainLines(records []netsim.Record, m story.Marks) (lines []ChainLine) {
	causes, truncated := story.Chain(records, m)
	if truncated {
		lines = append(lines, ChainLine{Text: "(earlier events are omitted)"})
	}
	for _, c := range causes {
		first, last := &c.Records[0], &c.Records[len(c.Records)-1]
		line := FormatTime(first.At) + "  " + c.Text
		if first != last {
			line += fmt.Sprintf(", %d times until %s (events %d to %d)",
				len(c.Records), strings.TrimSpace(FormatTime(last.At)), first.ID, last.ID)
		} else {
			line += " (" + formatEventID(first) + ")"
		}
		if len(c.Without) > 0 {
			line += " <- without " + strings.Join(c.Without, ", ")
		}
		lines = append(lines, ChainLine{line, first.At, len(c.Without) > 0})
	}
	return lines
}

// formatEventID formats r's event number, plus any message number, which the "drop" action needs.
func formatEventID(r *netsim.Record) string {
	if r.Number == 0 {
		return fmt.Sprintf("event %d", r.ID)
	}
	return fmt.Sprintf("event %d, message %d", r.ID, r.Number)
}

// CommonPrefixLen returns the number of lines with which both chains begin.
func CommonPrefixLen(a, b []ChainLine) int {
	n := 0
	for n < len(a) && n < len(b) && a[n] == b[n] {
		n++
	}
	return n
}
