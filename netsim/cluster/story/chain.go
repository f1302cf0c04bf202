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
	// ChainReach is the number of events to collect for a chain. It is larger than ChainLength, because consecutive
	// identical events count as one cause.
	ChainReach = 8 * ChainLength
	// MarkReach is the longest run, in events, that is searched in full for a disabled rule's first effect. The search
	// has to clone a machine at every event.
	MarkReach = 20_000
)

// Marks maps events to the disabled rules that would have changed their outcome. A mark shows the reader where a
// missing rule made a difference.
type Marks map[netsim.EventID][]string

// Mark converts a run's differences to marks, returning all of them and the first for each rule. If cfg disables any
// rules, the optimisations that only actions disable are ignored, because a hunt switches those off to vary its runs.
func Mark(cfg script.Config, found []cluster.Difference) (all, first Marks) {
	all, first = Marks{}, Marks{}
	seen := map[string]bool{}
	for _, d := range found {
		isEssential := d.Kind == raft.Safety || d.Kind == raft.Liveness
		onlyActionsDisableIt := len(cfg.Without) > 0 && !slices.Contains(cfg.Without, d.Rule)
		if onlyActionsDisableIt && !isEssential {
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

// Suspects selects the events to show when a violation's causal chains contain no mark. That happens if disabling a
// rule prevented an event, since a missing event causes nothing. marked lists the marked events up to the violation, in
// order. Suspects returns those in first and, because early differences are often harmless, the last one on the given
// server and the last overall.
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

// Cause is one link in a causal chain: an event, or a run of identical events.
type Cause struct {
	Records []netsim.Record // at least one
	Text    string
	Without []string // disabled rules that would have changed the event
}

// Chain summarises a sequence of records, each of which caused the next. It keeps the latest ChainLength causes, and
// reports whether earlier ones are missing.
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
