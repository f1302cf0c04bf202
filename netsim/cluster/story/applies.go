package story

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// applies tracks which servers have applied a committed entry. Not every server gets its own line. If S5 is down at
// first, there are three:
//
//	applied on S1
//	applied on all 4 running servers
//	stored and applied on S5
type applies struct {
	entry  *entryInfo // read-only
	copies *replicas  // read-only

	on [script.MaxServers + 1]applyStage // indexed by ID

	toldFirst bool // the first apply has been reported; that line doesn't wait for the disk
	toldAll   bool // all running servers have finished, so any latecomer gets its own line
}

// applyStage is a server's progress in applying the entry. It never decreases.
type applyStage uint8

const (
	notApplied applyStage = iota
	// awaitsDisk means that the server has applied the entry but is still writing it. Its line is held back, because
	// "applied on all" before "stored on S5" would look like a mistake.
	awaitsDisk
	finished
)

// stageOf returns a server's current stage, given its previous one.
func (a *applies) stageOf(s *cluster.ServerView, old applyStage) applyStage {
	held := a.copies.on[s.ID]
	hasApplied := held.logged && s.Up && s.Raft.Applied >= a.entry.index
	usesDisks := a.copies.onMajority // code that commits without a majority of disks may never save the entry
	switch {
	case old == notApplied && !hasApplied:
		return notApplied
	case old != finished && usesDisks && !held.stored:
		return awaitsDisk
	}
	return finished
}

// countRunning counts the running members that have and haven't finished.
func (a *applies) countRunning(v *cluster.View) (done, behind int) {
	for i := range v.Servers {
		switch s := &v.Servers[i]; {
		case !s.Up || s.Standing == cluster.Outside:
		case a.on[s.ID] == finished:
			done++
		default:
			behind++
		}
	}
	return done, behind
}

// advanceStages updates every server's stage after an event. starter is the last server found to have left notApplied,
// and finisher the last to have reached finished; either may be nil. stored means that some server left awaitsDisk.
func (a *applies) advanceStages(v *cluster.View) (starter, finisher *cluster.ServerView, stored bool) {
	for i := range v.Servers {
		s := &v.Servers[i]
		old := a.on[s.ID]
		now := a.stageOf(s, old)
		a.on[s.ID] = now

		if old == notApplied && now != notApplied {
			starter = s
		}
		if old != finished && now == finished {
			finisher = s
			stored = stored || old == awaitsDisk
		}
	}
	return starter, finisher, stored
}

// watch adds at most one line for an event. before holds the totals as of the previous one.
func (a *applies) watch(t *Teller, r *netsim.Record, before counters) {
	starter, finisher, stored := a.advanceStages(&t.view)
	isFirst := starter != nil && !a.toldFirst
	if !isFirst && finisher == nil {
		return
	}
	verb := "applied"
	if stored {
		verb = "stored and applied"
	}

	done, behind := a.countRunning(&t.view)
	isAlone := behind == 0 && done < 2
	switch {
	case isFirst:
		l := t.tell(r, Applied, starter.ID, a.entry.label+"applied on "+words.Upper(starter.ID))
		a.addResult(t, l, starter, before)
		a.toldFirst = true
	case a.toldAll || isAlone:
		t.tell(r, Applied, finisher.ID, a.entry.label+verb+" on "+words.Upper(finisher.ID))
	case behind == 0:
		t.tell(r, Applied, finisher.ID, fmt.Sprintf("%s%s on all %d running servers", a.entry.label, verb, done))
	}
	if behind == 0 {
		a.toldAll = true
	}
}

// counters holds two running totals. Comparing them across an event shows whether it skipped any duplicates.
type counters struct {
	applied raft.Index // the highest index that any server has applied
	skipped uint64     // entries skipped by the session table
}

// addResult adds a write's outcome to the line about its first application.
func (a *applies) addResult(t *Teller, l *Line, s *cluster.ServerView, before counters) {
	t.completeView()
	if !a.entry.Op.Kind.Writes() {
		return
	}
	for _, k := range s.KV.Keys {
		if k.Key == a.entry.Op.Key && s.KV.Applied == a.entry.index {
			l.Text += fmt.Sprintf(": %s = %q", shortValue(script.Visible(k.Key)), shortValue(string(k.Value)))
		}
	}
	v := &t.view
	if x := v.Service.Find(a.entry.Client, a.entry.Seq); x != nil && x.Index == a.entry.index && !x.Wrote() {
		l.explain(fmt.Sprintf("The value is not %q, so the entry changes nothing.", shortValue(a.entry.Op.Old)))
	}
	if judge, ok := v.Ledger.(*check.Judge); ok && v.Playback == nil {
		explainDuplicate(l, a.entry.index, judge.FirstEntry(a.entry.Client, a.entry.Seq), before, v)
	}
}

// explainDuplicate adds a detail saying whether the session table skipped the entry at index. first is the index where
// its operation first took effect, or 0. before and v are the states before and after the line's event.
func explainDuplicate(l *Line, index, first raft.Index, before counters, v *cluster.View) {
	// The run counts skipped duplicates without identifying them. If this event skipped every entry that it applied,
	// ours was skipped, and if it skipped none, ours was executed. In between, only the verdict helps: as long as
	// ExactlyOnce holds, no duplicate has taken effect.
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
