package lecture

import (
	"cmp"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// A future is a branch of a scenario. It repeats the steps of its parent up to their fork, and so also the
// stops, which are notes and questions. This file finds the stops that a future adds. A plain stop is a step
// of its own, such as "note A". A Triggered one is the action of a "when" that has fired.

// branch is a future with the part that it has in common with its parent. The first future has no such part.
type branch struct {
	script.Future
	index       int            // in Outline.branches
	sharedSteps int            // the parent also begins with Steps[:sharedSteps]
	parentStops []cluster.Stop // all of them, also those after the fork
}

// mayAddStops reports whether the steps after the fork can make a stop of the lecture.
func (b branch) mayAddStops() bool {
	own := b.Steps[b.sharedSteps:]
	// An author writes "at 1s crash s1", but a student's action is saved as "at 1s event 42 crash s1". The student's
	// future keeps the "when ... note" that praises a solution, but that note is no part of the lecture.
	byStudent := b.index > 0 && slices.ContainsFunc(own, func(st script.Step) bool { return st.Event != 0 })
	if byStudent {
		return countPlainStops(own) > 0
	}
	return slices.ContainsFunc(own, func(st script.Step) bool { return isStop(script.Final(st.Action)) }) // also within a "when"
}

// inherited returns the number of the future's stops that come before its fork, and so belong to the parent.
// last is the event of the last of them, or 0.
//
// Equal keys are not enough. If the parent has "note A, crash s1, note B" in one instant, and the child
// "note A, crash s2, note B", then both notes have equal keys. But only A is among the shared steps.
func (b branch) inherited(stops []cluster.Stop) (count int, last netsim.EventID) {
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

// ownStops returns the stops after the fork. s has played the whole future.
func (b branch) ownStops(s *cluster.Session, config script.Config) (own []Stop) {
	all := s.Stops()
	inherited, lastInherited := b.inherited(all)
	failed := firstFailure(s)
	cues := cuesOf(s)

	for i := inherited; i < len(all); i++ {
		stop := Stop{Stop: all[i], Future: b.index, Cue: cueBefore(cues, all, i)}
		isLast := i == len(all)-1
		if isLast { // only the last stop can give the student a task
			stop.readTask(config, s.Scenario().Steps, lastInherited)
			isPlainNote := stop.Ask == nil && !stop.Triggered
			waitsForStudent := isPlainNote && hasArmedWhen(s, isStop)
			stop.Task = waitsForStudent || stop.Turns != nil
		}
		if isLast || failed.affects(all[i], all[i+1]) {
			stop.Failed = cmp.Or(failed.text, stop.Mistake)
		}
		own = append(own, stop)
	}
	return own
}
