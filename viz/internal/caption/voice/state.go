package voice

import (
	"raftarium/viz/internal/caption/diagnosis"
)

// stateSource describes one situation that the cluster can be in, or returns the zero fact if it doesn't apply.
type stateSource func(*RunState) fact

// stateSources is in priority order, and the first source that applies wins. Blockers come before facts that would hide
// them, such as "S1 leads term 2, and S4 still leads term 1."
var stateSources = [...]stateSource{
	func(in *RunState) fact { return describeViolation(&in.Run, in.OmitsOldEntries) },
	func(in *RunState) fact {
		return describeManualElection(&in.Run, in.awaitedTimeout(), in.Controls.TimeOut)
	},
	describeRecipeStep,

	// The cluster or a client is stuck.
	fromRun(describeDoomedEntry),
	fromRun(describeCannotCommit),
	fromRun(describeSplitVote),
	fromRun(describeBlocker),
	fromRun(describeWaitingChange),
	fromRun(describeCutOffClientFirst),
	fromRun(describeUnexplainedStall),

	// The cluster does not have exactly one leader.
	fromRun(describeSeveralLeaders),
	fromRun(describeNoLeader),

	// An entry is being replicated or is in conflict.
	fromRun(describeConflict),
	func(in *RunState) fact { return describeUserOperation(&in.Run, in.userClient()) },
	fromRun(describeReplication),

	// The leader has nothing to commit.
	fromRun(describeCutOffClient),
	fromRun(describeCutOffCandidate),
	func(in *RunState) fact { return describeOldEntries(&in.Run, in.OmitsOldEntries) },
	func(in *RunState) fact { return describeLastingSummary(&in.Run, in.History.firedInCut) },
	fromRun(describeWorkingLeader),
}

// fromRun adapts a function that needs no interface state.
func fromRun(describe func(*diagnosis.Run) fact) stateSource {
	return func(in *RunState) fact { return describe(&in.Run) }
}

// currentState returns the fact from the first source that applies. One always does.
func currentState(in *RunState) fact {
	for i, source := range stateSources {
		if f := source(in); f.Text != "" {
			return f.asState(&stateSources[i])
		}
	}
	return fact{}
}
