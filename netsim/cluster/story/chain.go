package story

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

const (
	// ChainLength is the maximum number of causes in a chain.
	ChainLength = 25
	// ChainReach is the number of events to collect for a chain. It is larger than ChainLength, because
	// equal events in a row count as one cause.
	ChainReach = 8 * ChainLength
	// MarkReach is the maximum length of a run, in events, that is searched for the first effect
	// of a disabled rule. The search copies the acting machine at each event.
	MarkReach = 20_000
)

// Marks contains, for each event, the disabled rules that would have changed it. A mark points the reader
// to the event at which a missing rule has done its damage.
type Marks map[netsim.EventID][]string

// Mark returns the marks for the differences in a run: all of them, and the first one of each rule.
// Rules that an action switches off count only if the configuration names none, because a hunt
// switches off further rules to make the run smaller.
func Mark(cfg script.Config, found []cluster.Difference) (all, first Marks) {
	all, first = Marks{}, Marks{}
	seen := map[string]bool{}
	for _, d := range found {
		if len(cfg.Without) > 0 && !slices.Contains(cfg.Without, d.Rule) {
			continue
		}
		all[d.Event] = append(all[d.Event], d.Rule)
		if !seen[d.Rule] {
			seen[d.Rule] = true
			first[d.Event] = append(first[d.Event], d.Rule)
		}
	}
	return all, first
}

// Suspects selects the events to show for a violation whose chains have no mark: if a disabled rule
// prevents an event, no chain leads through its effect. marked has the events with a mark up to the
// violation, in order. Suspects returns those in first, the last one at the server of the violation,
// and the last one of all. An early difference is often harmless.
func Suspects(marked []netsim.Record, first Marks, server raft.ID) (suspects []netsim.Record) {
	lastAtServer := -1
	for i := range marked {
		if actor(&marked[i]) == server {
			lastAtServer = i
		}
	}
	for i, r := range marked {
		if len(first[r.ID]) > 0 || i == lastAtServer || i == len(marked)-1 {
			suspects = append(suspects, r)
		}
	}
	return suspects
}

// Cause is an event in a chain of causes, or several equal events in a row.
type Cause struct {
	Records []netsim.Record // at least one
	Text    string
	Without []string // disabled rules that would have changed the event
}

// Chain describes records of which each caused the next. It keeps the newest ChainLength causes,
// and reports whether earlier ones are missing.
func Chain(records []netsim.Record, m Marks) (causes []Cause, cut bool) {
	for i := 0; i < len(records); {
		text := cluster.Describe(&records[i])
		rules := m[records[i].ID]
		repeats := func(r *netsim.Record) bool { return cluster.Describe(r) == text && slices.Equal(m[r.ID], rules) }
		n := 1
		for i+n < len(records) && repeats(&records[i+n]) {
			n++
		}
		causes = append(causes, Cause{Records: records[i : i+n], Text: text, Without: rules})
		i += n
	}

	if n := len(causes) - ChainLength; n > 0 {
		return causes[n:], true
	}
	return causes, len(records) > 0 && records[0].Cause != 0
}
