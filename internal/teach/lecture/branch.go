package lecture

import (
	"cmp"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// A future repeats its parent's steps, and therefore its stops, up to the fork. This file finds the stops that it
// adds. A plain stop is a step of its own, such as "note A"; a Triggered stop comes from a "when" that fired.

// branch is a future and the prefix it shares with its parent (empty for the first future).
type branch struct {
	script.Future
	index       int            // into Outline.branches
	sharedSteps int            // length of the shared prefix of Steps
	parentStops []cluster.Stop // including those after the fork
}

// mayAddStops reports whether the steps after the fork could produce a stop.
func (b branch) mayAddStops() bool {
	own := b.Steps[b.sharedSteps:]
	// A student's actions are saved with an event number ("at 1s event 42 crash s1"); an author's have none. A
	// student's future keeps the "when ... note" that praises a solution, but that note isn't part of the lecture.
	byStudent := b.index > 0 && slices.ContainsFunc(own, func(st script.Step) bool { return st.Event != 0 })
	if byStudent {
		return countPlainStops(own) > 0
	}
	return slices.ContainsFunc(own, func(st script.Step) bool { return IsStop(script.Final(st.Action)) }) // includes stops inside a "when"
}

// countInherited returns how many of stops precede the fork, and so belong to the parent, and the event of the last one
// (or 0).
//
// Comparing keys isn't enough. If the parent has "note A, crash s1, note B" at the same time and the child has "note A,
// crash s2, note B", both keys match, but only A is shared.
func (b branch) countInherited(stops []cluster.Stop) (count int, last netsim.EventID) {
	plainSeen, plainShared := 0, countPlainStops(b.Steps[:b.sharedSteps])
	for i, stop := range stops {
		if !stop.Triggered {
			plainSeen++
		}
		parentHasIt := i < len(b.parentStops) && KeyOf(stop) == KeyOf(b.parentStops[i])
		if plainSeen > plainShared || !parentHasIt {
			return i, last
		}
		last = stop.Event
	}
	return len(stops), last
}

// ownStops returns the stops after the fork. s must have finished playing the future.
func (b branch) ownStops(s *cluster.Session, config script.Config) (own []Stop) {
	all := s.Stops()
	inherited, lastInherited := b.countInherited(all)
	failed := firstFailedExpectation(s)
	cues := cuesOf(s)

	for i := inherited; i < len(all); i++ {
		stop := Stop{Stop: all[i], Future: b.index, Cue: cueBefore(cues, all, i)}
		isLast := i == len(all)-1
		if isLast { // only the last stop can be a task
			stop.readTask(config, s.Scenario().Steps, lastInherited)
			isPlainNote := stop.Ask == nil && !stop.Triggered
			waitsForStudent := isPlainNote && hasArmedWhen(s, IsStop)
			stop.Task = waitsForStudent || stop.Turns != nil
		}
		if isLast || failed.affects(all[i], all[i+1]) {
			stop.Failed = cmp.Or(failed.text, stop.Mistake)
		}
		own = append(own, stop)
	}
	return own
}
