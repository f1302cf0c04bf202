package story

import (
	"fmt"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// counters has two totals of a run. Their growth in an event shows whether it has skipped entries as duplicates.
type counters struct {
	applied raft.Index // the highest index that any server has applied
	skipped uint64     // the entries that the session table has kept from taking effect
}

// addResult adds the outcome of a write to the line of the first server that applies it.
func (e *entry) addResult(t *Teller, l *Line, s *cluster.ServerView) {
	t.completeView()
	if !e.Op.Kind.Writes() {
		return
	}
	for _, k := range s.KV.Keys {
		if k.Key == e.Op.Key && s.KV.Applied == e.index {
			l.Text += fmt.Sprintf(": %s = %q", shortValue(script.Visible(k.Key)), shortValue(string(k.Value)))
		}
	}
	v := &t.view
	if x := v.Service.Find(e.Client, e.Seq); x != nil && x.Index == e.index && !x.Wrote() {
		l.explain(fmt.Sprintf("The value is not %q, so the entry changes nothing.", shortValue(e.Op.Old)))
	}
	if judge, ok := v.Ledger.(*check.Judge); ok && v.Playback == nil {
		explainDuplicate(l, e.index, judge.FirstEntry(e.Client, e.Seq), e.before, v)
	}
}

// explainDuplicate says whether the session table has skipped the entry at an index. first is the entry in which
// its operation first took effect, or 0. before and v are the states before and after the event of the line.
func explainDuplicate(l *Line, index, first raft.Index, before counters, v *cluster.View) {
	// The run counts skipped duplicates, but does not say which entries they are. Suppose that this event has applied
	// three entries. If it has skipped three, this one is among them. If it has skipped none, this one was
	// executed. Otherwise only the verdict helps: while ExactlyOnce holds, no duplicate has taken effect.
	applied := uint64(v.Stats.Committed - before.applied)
	skipped := v.Stats.DuplicatesSuppressed - before.skipped
	repeatsWrite := func(x check.Violation) bool { return x.Event == l.Event && x.Property == check.ExactlyOnce }

	isDuplicate := first != 0 && first < index
	switch {
	case !isDuplicate && skipped == applied && applied > 0:
		l.explain("The session table skips the entry.")
	case isDuplicate && (skipped == applied || v.Verdict.ExactlyOnce):
		l.explain(fmt.Sprintf("The entry is a duplicate of entry %d and changes nothing.", first))
	case isDuplicate && skipped == 0 && slices.ContainsFunc(v.Verdict.Violations, repeatsWrite):
		l.explain(fmt.Sprintf("The entry is a duplicate of entry %d, but it is not skipped.", first))
	}
}
