package story

import (
	"fmt"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// applies records which servers have applied a committed entry. Not each of them gets a line. If S5 is down at
// first, the story has three:
//
//	applied on S1
//	applied on all 4 servers that run
//	stored and applied on S5
type applies struct {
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

// advanceStages updates the stage of each server after an event. It returns a server that has left notApplied, and
// one that has reached finished. Each is the last of its kind, or nil. stored means that some server has left awaitsDisk.
func (e *entry) advanceStages(v *cluster.View) (starter, finisher *cluster.ServerView, stored bool) {
	for i := range v.Servers {
		s := &v.Servers[i]
		old := e.applies.on[s.ID]
		now := e.stageOf(s, old)
		e.applies.on[s.ID] = now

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

// watchApplies adds at most one line for an event.
func (e *entry) watchApplies(t *Teller, r *netsim.Record) {
	a := &e.applies
	starter, finisher, stored := e.advanceStages(&t.view)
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
		l := t.tell(r, Applied, starter.ID, e.label+"applied on "+words.Upper(starter.ID))
		e.addResult(t, l, starter)
		a.toldFirst = true
	case a.toldAll || isAlone:
		t.tell(r, Applied, finisher.ID, e.label+verb+" on "+words.Upper(finisher.ID))
	case behind == 0:
		t.tell(r, Applied, finisher.ID, fmt.Sprintf("%s%s on all %d servers that run", e.label, verb, done))
	}
	if behind == 0 {
		a.toldAll = true
	}
}
