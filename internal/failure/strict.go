package failure

import (
	"context"
	"slices"
	"time"

	"raftarium/internal/failure/stall"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Code that declares rules is held to stricter progress bounds, which exist to guard our own Raft and client. A
// change that makes such code slow but still correct can therefore be reported as a stall. To detect that, we rerun
// the scenario as if the rules weren't declared, and see whether the stall goes away.

// gracePeriod is how long past the failure the rerun must avoid stalling, since the relaxed bounds also delay the
// detection of most real bugs a little.
const gracePeriod = 5 * time.Second

// strictBoundsNote returns an explanation if only the strict bounds caused the stall, or else "".
func (s *Subject) strictBoundsNote(ctx context.Context) string {
	if s.Violation.Property == "" {
		return ""
	}
	if slices.ContainsFunc(s.Code.Raft.Rules, isOptimisation) && s.makesProgressWith(ctx, withoutOptimisations(s.Code)) {
		return "The time limits are strict, because this Raft declares rules for optimisations. " +
			"If its Rules field were empty, it would get more time here, for example to repair a log one entry at a time"
	}
	if len(s.Code.Client.Rules) > 0 && s.makesProgressWith(ctx, withoutClientRules(s.Code)) {
		return "The time limits are strict, because this client declares rules. " +
			"If its Rules field were empty, it would get more time here for its pauses"
	}
	return ""
}

// addNote appends a non-empty note to the last section that isn't Secondary, since those may be dropped.
func addNote(waits []stall.Section, note string) {
	for i := len(waits) - 1; i >= 0 && note != ""; i-- {
		if !waits[i].Secondary {
			waits[i].Rows = append(waits[i].Rows, stall.Row{Text: note})
			return
		}
	}
}

func isOptimisation(r raft.Rule) bool { return r.Kind == raft.Cost }

// withoutOptimisations reclassifies Raft's optimisation rules as liveness rules. It can't delete them, because the
// scenario may refer to them.
func withoutOptimisations(code cluster.Code) cluster.Code {
	code.Raft.Rules = slices.Clone(code.Raft.Rules)
	for i, r := range code.Raft.Rules {
		if isOptimisation(r) {
			code.Raft.Rules[i].Kind = raft.Liveness
		}
	}
	return code
}

// withoutClientRules moves the client's rules to the server, so that the scenario can still refer to them.
func withoutClientRules(code cluster.Code) cluster.Code {
	code.Server.Rules = slices.Concat(code.Server.Rules, code.Client.Rules)
	code.Client.Rules = nil
	return code
}

// makesProgressWith reruns the scenario with code, and reports whether it avoids stalling until gracePeriod after
// the failure. It drops later actions, because they would restart the progress deadlines.
func (s *Subject) makesProgressWith(ctx context.Context, code cluster.Code) bool {
	at := s.Violation.At
	sc := *s.Scenario
	sc.Steps = slices.DeleteFunc(slices.Clone(sc.Steps), func(step script.Step) bool { return step.At > at })
	session, err := cluster.Open(code, &sc, cluster.Options{Trace: -1, NoHistory: true})
	if err != nil {
		return false
	}

	// Only the final verdict detects a stall that lasts to the end of the run, so check it at both times.
	for _, end := range []time.Duration{0, gracePeriod} {
		for !session.AdvanceWithin(at.Add(end), eventsPerBatch) {
			if ctx.Err() != nil || session.Events() > s.Violation.Event+maxReplay {
				return false
			}
		}
		if session.Final().Progress == check.No {
			return false
		}
	}
	return true
}
