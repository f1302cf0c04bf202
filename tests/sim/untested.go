package sim

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// A test may pass only because too little happened in it. This file writes the lines of its log that say so.

// undoneActions describes the actions that were accepted but never took effect.
func undoneActions(s *cluster.Session) (lines []string) {
	for _, t := range s.Triggers() {
		if t.Event == 0 {
			lines = append(lines, fmt.Sprintf("never triggered: at %v %v", t.Since, t.When))
		} else if t.Err != nil {
			lines = append(lines, fmt.Sprintf("not done: at %v %v: %v", t.Since, t.When, t.Err))
		}
	}
	for _, change := range s.Unfinished() {
		lines = append(lines, fmt.Sprintf("not done: at %v %v: %v", change.Step.At, change.Step.Action, change.Err))
	}
	return lines
}

// untested describes what a passed test didn't show. verdict is the session's final verdict.
func untested(s *cluster.Session, verdict *check.Verdict) (lines []string) {
	if first, ok := firstRandomFault(s.Config()); ok && s.Now() < first.At {
		const text = "no random fault happened: the test ended at %v, and the first fault was due at %v; call c.Wait to let more time pass"
		lines = append(lines, fmt.Sprintf(text, s.Now().Duration().Truncate(time.Millisecond), first.At.Duration().Truncate(time.Millisecond)))
	}
	if verdict.Progress == check.Unknown && verdict.Judges(check.Progress) {
		reason := cmp.Or(verdict.Stall, s.Obstacle(), "no result was due before the test ended")
		lines = append(lines, "progress not judged: "+reason)
	}
	if onlyUnfinishedOperations(s) {
		lines = append(lines, "no operation completed, so the checkers had no result to check")
	}
	return lines
}

// firstRandomFault returns the earliest step that injects a random fault. ok is false if the run has none.
func firstRandomFault(config script.Config) (first script.Step, ok bool) {
	faults := slices.DeleteFunc(cluster.Schedule(config), func(step script.Step) bool {
		return step.At.Duration() >= cluster.HealAt(config.For) // the recovery
	})
	if len(faults) == 0 {
		return script.Step{}, false
	}
	return slices.MinFunc(faults, func(a, b script.Step) int { return cmp.Compare(a.At, b.At) }), true
}

// onlyUnfinishedOperations reports whether clients started operations, but none of them got a result.
func onlyUnfinishedOperations(s *cluster.Session) bool {
	var v cluster.View
	s.View(&v)
	if v.Stats.Puts+v.Stats.Appends+v.Stats.Gets+v.Stats.CompareAndSwaps > 0 {
		return false
	}
	return v.Stats.Expired > 0 || slices.ContainsFunc(v.Clients, func(c cluster.ClientView) bool {
		return s.Busy(c.ID) || c.GaveUp
	})
}
