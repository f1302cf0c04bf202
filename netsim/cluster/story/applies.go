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

// applies records which servers have applied a committed entry. Not each of them gets a line. If S5 is down at
// first, the story has three:
//
//	applied on S1
//	applied on all 4 servers that run
//	stored and applied on S5
type applies struct {
	entry  *entryInfo // read-only
	copies *copies    // read-only

	on [script.MaxServers + 1]applyStage // by ID

	toldFirst bool // the first server has its line, which does not wait for the disk
	toldAll   bool // all running servers have finished at some time, so each further one gets a line
}

// applyStage is the progress of a server with the entry. It never goes back.
type applyStage uint8

const (
	notApplied applyStage = iota
	// awaitsDisk means that the server has applied the entry while its disk still writes it. Its line waits,
	// because "applied on all" before "stored on S5" reads like a mistake.
	awaitsDisk
	finished
)

// stageOf returns the present stage of a server, given that after the previous event.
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

// countRunning returns the number of running members that have finished, and that of the other running ones.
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

// advanceStages updates the stage of each server after an event. It returns a server that has left notApplied, and
// one that has reached finished. Each is the last of its kind, or nil. stored means that some server has left awaitsDisk.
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

// watch adds at most one line for an event. before has the totals after the previous one.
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
		t.tell(r, Applied, finisher.ID, fmt.Sprintf("%s%s on all %d servers that run", a.entry.label, verb, done))
	}
	if behind == 0 {
		a.toldAll = true
	}
}

// counters has two totals of a run. Their growth in an event shows whether it has skipped entries as duplicates.
type counters struct {
	applied raft.Index // the highest index that any server has applied
	skipped uint64     // the entries that the session table has kept from taking effect
}

// addResult adds the outcome of a write to the line of the first server that applies it.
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
