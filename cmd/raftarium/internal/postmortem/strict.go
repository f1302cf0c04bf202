package postmortem

import (
	"context"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/postmortem/stall"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Code that declares rules gets stricter bounds of progress, because these guard our own Raft and client.
// So a change that makes them slow, but leaves them correct, can end in a stall. The report says so only if
// the strict bounds have decided. To find that out, it repeats the run as if the code had no such rules.

// graceTime is how much longer such a run must last without a stall. The generous bounds delay the verdict
// on most real bugs a little too.
const graceTime = 5 * time.Second

// strictBounds returns a note for a stall that only code with rules has, and otherwise "".
func (s *Subject) strictBounds(ctx context.Context) string {
	if s.Violation.Property == "" {
		return ""
	}
	if slices.ContainsFunc(s.Code.Raft.Rules, isOptimisation) && s.passesWith(ctx, withoutOptimisations(s.Code)) {
		return "The bounds are strict, because this Raft declares rules for optimisations. " +
			"With an empty field Rules, it would get more time here, for example to repair a log entry by entry"
	}
	if len(s.Code.Client.Rules) > 0 && s.passesWith(ctx, withoutClientRules(s.Code)) {
		return "The bounds are strict, because this client declares rules. " +
			"With an empty field Rules, it would get more time here for its pauses"
	}
	return ""
}

// addNote adds a sentence to the last section that no terminal leaves out, unless it is "".
func addNote(waits []stall.Section, note string) {
	for i := len(waits) - 1; i >= 0 && note != ""; i-- {
		if !waits[i].Secondary {
			waits[i].Rows = append(waits[i].Rows, stall.Row{Text: note})
			return
		}
	}
}

func isOptimisation(r raft.Rule) bool { return r.Kind == raft.Cost }

// withoutOptimisations returns the same machines, with no rule of the Raft marked as an optimisation. The
// rules remain, because the scenario may name them.
func withoutOptimisations(code cluster.Code) cluster.Code {
	code.Raft.Rules = slices.Clone(code.Raft.Rules)
	for i, r := range code.Raft.Rules {
		if isOptimisation(r) {
			code.Raft.Rules[i].Kind = raft.Liveness
		}
	}
	return code
}

// withoutClientRules returns the same machines. The server declares the rules of the client, because the
// scenario may name them.
func withoutClientRules(code cluster.Code) cluster.Code {
	code.Server.Rules = slices.Concat(code.Server.Rules, code.Client.Rules)
	code.Client.Rules = nil
	return code
}

// passesWith reports whether the run has no violation with other code, up to graceTime after the failure.
// It omits later actions, because they would restart the bounds.
func (s *Subject) passesWith(ctx context.Context, code cluster.Code) bool {
	at := s.Violation.At
	sc := *s.Scenario
	sc.Steps = slices.DeleteFunc(slices.Clone(sc.Steps), func(step script.Step) bool { return step.At > at })
	session, err := cluster.Open(code, &sc, cluster.Options{Trace: -1, NoHistory: true})
	if err != nil {
		return false
	}

	// Only the final verdict has a stall that lasts to the end of a run, so ask for it at both times.
	for _, end := range []time.Duration{0, graceTime} {
		for !session.AdvanceWithin(at.Add(end), batch) {
			if ctx.Err() != nil || session.Events() > s.Violation.Event+MaxReplay {
				return false
			}
		}
		if session.Final().Progress == check.No {
			return false
		}
	}
	return true
}
