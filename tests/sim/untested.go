package sim

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// A test may pass only because too little happened in it. This file finds out, and says what was missing.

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
	if verdict.Progress == check.Unknown && verdict.Judges(check.Progress) {
		reason := cmp.Or(verdict.Stall, s.Obstacle(), "no result was due before the test ended")
		lines = append(lines, "progress not judged: "+reason)
	}
	if onlyUnfinishedOperations(s) {
		lines = append(lines, "no operation completed, so the checkers had no result to check")
	}
	return lines
}

// missingFaults returns an error if the test asked for random faults or loss, but got none.
func missingFaults(s *cluster.Session) error {
	config := s.Config()
	recovery := cluster.HealAt(config.For)
	lengthen := fmt.Sprintf("the last %v of the run are reserved for recovery, so lengthen `for`, as in sim.Set(\"for\", \"%v\")",
		max(config.For-recovery, cluster.ProgressBound), max(10*time.Second, 2*config.For))
	if config.Loss > 0 && config.For > 0 && recovery == 0 {
		return errors.New("no message could be lost: " + lengthen)
	}
	if len(config.Faults) == 0 {
		return nil
	}

	happened := 0
	var due []netsim.Time
	for _, step := range cluster.Schedule(config) {
		switch {
		case !injectsFault(step.Action):
		case step.At <= s.Now():
			happened++
		default:
			due = append(due, step.At)
		}
	}
	for _, skipped := range s.Skipped() { // such as a crash of the leader while there is none
		if skipped.Random && injectsFault(skipped.Step.Action) {
			happened--
		}
	}

	switch {
	case happened > 0:
		return nil
	case due != nil:
		return fmt.Errorf("no random fault happened: the test ended at %v, and the next fault was due at %v; call `Wait` to let more time pass",
			s.Now().Duration().Truncate(time.Millisecond), slices.Min(due).Duration().Truncate(time.Millisecond))
	case config.Servers == 1 && slices.Equal(config.Faults, []script.Fault{script.FaultPartition}):
		return errors.New("no random fault happened: a single server can't be partitioned, so add sim.Servers(3)")
	}
	return errors.New("no random fault happened: " + lengthen)
}

// injectsFault reports whether an action from [cluster.Schedule] starts a fault, rather than ending one.
func injectsFault(action script.Action) bool {
	switch a := action.(type) {
	case script.Heal, script.Resume, script.Restart, script.Free, script.Disk, script.Loss:
		return false
	case script.Clock:
		return a.Drift != 0
	}
	return true
}

// missingClients returns an error if the test asked for a workload, but never had a client.
func missingClients(s *cluster.Session) error {
	var v cluster.View
	s.View(&v)
	config := s.Config()
	askedForWorkload := config.Workload != script.NoWorkload || v.Load.Workload != script.NoWorkload
	hadClient := config.Clients > 0 || len(v.Clients) > 0 || completedOperations(&v.Stats) > 0
	for _, step := range s.Scenario().Steps {
		switch a := step.Action.(type) {
		case script.Load:
			askedForWorkload = askedForWorkload || a.Workload != script.NoWorkload
		case script.Clients:
			hadClient = hadClient || a.N > 0
		}
	}

	if askedForWorkload && !hadClient {
		return errors.New(`the workload made no operation, because the test never had a client: add an option like sim.Set("clients", "3")`)
	}
	return nil
}

func completedOperations(s *cluster.Stats) uint64 {
	return s.Puts + s.Appends + s.Gets + s.CompareAndSwaps
}

// onlyUnfinishedOperations reports whether clients started operations, but none of them got a result.
func onlyUnfinishedOperations(s *cluster.Session) bool {
	var v cluster.View
	s.View(&v)
	if completedOperations(&v.Stats) > 0 {
		return false
	}
	return v.Stats.Expired > 0 || slices.ContainsFunc(v.Clients, func(c cluster.ClientView) bool {
		return s.Busy(c.ID) || c.GaveUp
	})
}
