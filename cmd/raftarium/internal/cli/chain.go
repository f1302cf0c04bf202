package cli

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
)

// marksOf returns the marks for the events of chains in the run of a scenario.
func marksOf(code cluster.Code, sc *script.Scenario, chains ...[]netsim.Record) story.Marks {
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
		return nil // cannot happen: the same run has already been made
	}
	m, _ = story.Mark(sc.Config, found)
	return m
}

// withSuspects puts the story.Suspects of a violation before its chain of causes. It adds nothing if
// the run is too long.
func withSuspects(causes []chainLine, code cluster.Code, sc *script.Scenario, v *check.Violation) []chainLine {
	if !disablesRule(sc) || v.Event > story.MarkReach {
		return causes
	}
	found, err := cluster.FindDifferences(code, sc, v.Event, func(netsim.EventID) bool { return true })
	if err != nil {
		return causes // cannot happen: the same run has already been made
	}
	all, first := story.Mark(sc.Config, found)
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
	lines := []chainLine{{text: "(the first and the last events that a missing rule would have changed:)"}}
	for _, r := range story.Suspects(records, first, v.Server) {
		r.Cause = 0 // its causes are not needed
		lines = append(lines, chainLines([]netsim.Record{r}, all)...)
	}
	if len(causes) > 0 {
		lines = append(lines, chainLine{text: "(the chain of causes:)"})
	}
	return append(lines, causes...)
}

// marked reports whether a line of a chain has a mark.
func marked(chain []chainLine) bool {
	return slices.ContainsFunc(chain, func(line chainLine) bool { return line.marked })
}

// whatMarksSay explains the marks to the user.
const whatMarksSay = "(<- without RULE: with that rule on, this event would have had a different effect)"

func disablesRule(sc *script.Scenario) bool {
	return len(sc.Config.Without) > 0 || slices.ContainsFunc(sc.Steps, func(st script.Step) bool {
		_, off := st.Action.(script.Without)
		return off
	})
}

// chainLine is a line of a chain of causes. In JSON, it is its text.
type chainLine struct {
	text   string
	at     netsim.Time // of its first event
	marked bool        // it names a rule that would have changed the event
}

func (l chainLine) String() string { return l.text }

// MarshalText returns the text.
func (l chainLine) MarshalText() ([]byte, error) { return []byte(l.text), nil }

// UnmarshalText reads a line that is only passed on, such as that of a shard.
func (l *chainLine) UnmarshalText(text []byte) error {
	*l = chainLine{text: string(text)}
	return nil
}

// chainLines formats a chain of causes.
func chainLines(records []netsim.Record, m story.Marks) (lines []chainLine) {
	causes, cut := story.Chain(records, m)
	if cut {
		lines = append(lines, chainLine{text: "(earlier events are omitted)"})
	}
	for _, c := range causes {
		first, last := &c.Records[0], &c.Records[len(c.Records)-1]
		line := clock(first.At) + "  " + c.Text
		if first != last {
			line += fmt.Sprintf(", %d times until %s (events %d to %d)",
				len(c.Records), strings.TrimSpace(clock(last.At)), first.ID, last.ID)
		} else {
			line += " (" + numbers(first) + ")"
		}
		if len(c.Without) > 0 {
			line += " <- without " + strings.Join(c.Without, ", ")
		}
		lines = append(lines, chainLine{line, first.At, len(c.Without) > 0})
	}
	return lines
}

// numbers returns the number of an event. For a message, it adds the number for the action drop.
func numbers(r *netsim.Record) string {
	if r.Number == 0 {
		return fmt.Sprintf("event %d", r.ID)
	}
	return fmt.Sprintf("event %d, message %d", r.ID, r.Number)
}

// sharedLines returns the length of the common beginning of two chains.
func sharedLines(a, b []chainLine) int {
	n := 0
	for n < len(a) && n < len(b) && a[n] == b[n] {
		n++
	}
	return n
}
