package damage

import (
	"fmt"
	"strings"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// unnamedEntry stands for an entry whose command is unknown, or has no label in the logs.
const unnamedEntry = "an entry"

// describeDivergence names the two entries that were applied at v's index, and their servers.
func describeDivergence(view *cluster.View, v *check.Violation, d check.Divergence, key string) string {
	later := nameEntry(&raft.Entry{Kind: d.Kind, Data: []byte(d.Data)}, key)
	earlier := nameEarlierEntry(view, v.Index, d, key)
	if needsTerms := later == earlier || later == unnamedEntry || earlier == unnamedEntry; needsTerms {
		later += " from term " + words.Digits(d.Term)
		earlier += " from term " + words.Digits(d.EarlierTerm)
		if d.Term == d.EarlierTerm {
			earlier = "a different entry"
		}
	}

	start := fmt.Sprintf("At index %d, %s applied %s", v.Index, words.Name(v.Server), later)
	switch other := earlierApplier(view, v, d); other {
	case raft.None:
		return fmt.Sprintf("%s, but %s was committed there.", start, earlier)
	case v.Server:
		return fmt.Sprintf("%s, but had applied %s before.", start, earlier)
	default:
		if s := view.Server(other); s != nil && view.Playback == nil && facts.IsLost(s, &raft.Entry{Index: v.Index, Term: d.EarlierTerm}) {
			earlier += " earlier"
		}
		return fmt.Sprintf("%s, but %s applied %s.", start, words.Name(other), earlier)
	}
}

// earlierApplier returns a server that applied the earlier entry. That's the first one to do so, unless only another
// server's row still shows it.
func earlierApplier(view *cluster.View, v *check.Violation, d check.Divergence) raft.ID {
	showsIt := func(s *cluster.ServerView) bool {
		stores := facts.Stores(s, &raft.Entry{Index: v.Index, Term: d.EarlierTerm})
		return stores && s.ID != v.Server && s.KV.Applied >= v.Index && s.DivergedAt == 0
	}
	if showsIt(view.Server(d.EarlierBy)) {
		return d.EarlierBy
	}
	for i := range view.Servers {
		if s := &view.Servers[i]; showsIt(s) {
			return s.ID
		}
	}
	return d.EarlierBy
}

// nameEarlierEntry looks up the entry that was first applied at index.
func nameEarlierEntry(view *cluster.View, index raft.Index, d check.Divergence, key string) string {
	if list := facts.UpTo(view.Service.Executions, index); len(list) > 0 {
		if x := list[len(list)-1]; x.Index == index && x.Term == d.EarlierTerm {
			return nameCommand(&x.Command, key)
		}
	}

	// It isn't a recent command. Other servers' logs won't do, because a term may have had two leaders.
	if s := view.Server(d.EarlierBy); s != nil {
		for _, e := range [...]*raft.Entry{s.Raft.Entry(index), facts.Overwritten(s, index)} {
			if e != nil && e.Term == d.EarlierTerm {
				return nameEntry(e, key)
			}
		}
	}
	return unnamedEntry
}

func nameEntry(e *raft.Entry, key string) string {
	switch e.Kind {
	case raft.EntryNoOp:
		return "a no-op"
	case raft.EntryConfig:
		return "a configuration"
	}
	return nameCommand(new(facts.CommandOf(e)), key)
}

// nameCommand returns a command's label in the logs, where an Append to key shows only its value.
func nameCommand(c *kv.Command, key string) string {
	if !facts.IsFromClient(c) {
		return unnamedEntry
	}
	if value := strings.TrimSpace(c.Op.Value); c.Op.Kind == kv.Append && c.Op.Key == key && value != "" {
		return shorten(value)
	}

	op := c.Op
	op.Key = shorten(op.Key)
	op.Value = shorten(op.Value)
	op.Old = shorten(op.Old)
	label, _ := words.AppendShortOperation(nil, &op)
	if !op.Kind.Writes() { // "get x" would read as part of the sentence
		return "“" + string(label) + "”"
	}
	return strings.TrimSpace(string(label))
}
