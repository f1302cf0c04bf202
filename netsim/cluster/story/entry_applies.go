package story

import (
	"fmt"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/internal/words"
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
	on   [script.MaxServers + 1]applyStage // by ID
	next applyLine
}

// applyLine is the kind of line for which the story waits. It never goes back.
type applyLine uint8

const (
	firstServer applyLine = iota // some server applies the entry, even if its disk still writes it
	allRunning                   // the last running server finishes
	lateServer                   // any further server finishes
)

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
func (e *entry) stageOf(s *cluster.ServerView, old applyStage) applyStage {
	held := e.copies.on[s.ID]
	hasApplied := held.logged && s.Up && s.Raft.Applied >= e.index
	usesDisks := e.copies.onMajority // code that commits without a majority of disks may never save the entry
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

// advanceStages updates the stage of each server. It returns the last server whose step may get a line, or
// nil, and whether some server has ceased to wait for its disk.
func (e *entry) advanceStages(v *cluster.View) (advanced *cluster.ServerView, stored bool) {
	for i := range v.Servers {
		s := &v.Servers[i]
		old := e.applies.on[s.ID]
		now := e.stageOf(s, old)
		e.applies.on[s.ID] = now

		if now != old && (now == finished || e.applies.next == firstServer) {
			advanced = s
			stored = stored || old == awaitsDisk
		}
	}
	return advanced, stored
}

// watchApplies adds at most one line for an event.
func (e *entry) watchApplies(t *Teller, r *netsim.Record) {
	s, stored := e.advanceStages(&t.view)
	if s == nil {
		return
	}
	verb := "applied"
	if stored {
		verb = "stored and applied"
	}

	a := &e.applies
	done, behind := a.countRunning(&t.view)
	isAlone := behind == 0 && done < 2
	switch {
	case a.next == firstServer:
		l := t.tell(r, Applied, s.ID, e.label+"applied on "+words.Upper(s.ID))
		e.addResult(t, l, s)
		a.next = allRunning
	case a.next == lateServer || isAlone:
		t.tell(r, Applied, s.ID, e.label+verb+" on "+words.Upper(s.ID))
	case behind == 0:
		t.tell(r, Applied, s.ID, fmt.Sprintf("%s%s on all %d servers that run", e.label, verb, done))
	}
	if behind == 0 {
		a.next = lateServer
	}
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
		e.explainDuplicate(v, l, judge.FirstEntry(e.Client, e.Seq))
	}
}

// explainDuplicate says whether the session table has skipped the entry. first is the entry in which its
// operation first took effect, or 0.
func (e *entry) explainDuplicate(v *cluster.View, l *Line, first raft.Index) {
	// The run counts skipped duplicates, but does not say which entries they are. Suppose that this event has applied
	// three entries. If it has skipped three, this one is among them. If it has skipped none, this one was
	// executed. Otherwise only the verdict helps: while ExactlyOnce holds, no duplicate has taken effect.
	applied := uint64(v.Stats.Committed - e.before.applied)
	skipped := v.Stats.DuplicatesSuppressed - e.before.skipped
	repeatsWrite := func(x check.Violation) bool { return x.Event == l.Event && x.Property == check.ExactlyOnce }

	isDuplicate := first != 0 && first < e.index
	switch {
	case !isDuplicate && skipped == applied && applied > 0:
		l.explain("The session table skips the entry.")
	case isDuplicate && (skipped == applied || v.Verdict.ExactlyOnce):
		l.explain(fmt.Sprintf("The entry is a duplicate of entry %d and changes nothing.", first))
	case isDuplicate && skipped == 0 && slices.ContainsFunc(v.Verdict.Violations, repeatsWrite):
		l.explain(fmt.Sprintf("The entry is a duplicate of entry %d, but it is not skipped.", first))
	}
}
