package voice

import (
	"raftarium/viz/internal/caption/diagnosis"
)

// stateSource tests for one situation of the cluster, and describes it. It returns the zero fact if it does not apply.
type stateSource func(*RunState) fact

// stateSources has the most important source first, and the first that applies wins. Obstacles come before the facts
// that would hide them, such as "S1 leads term 2, and S4 still leads term 1."
var stateSources = [...]stateSource{
	func(in *RunState) fact { return describeViolation(&in.Run, in.OmitsOldEntries) },
	func(in *RunState) fact {
		return describeManualElection(&in.Run, in.awaitedTimeout(), in.Controls.TimeOut)
	},

	// The cluster or a client is stuck.
	ofCluster(describeDoomedEntry),
	ofCluster(describeCannotCommit),
	ofCluster(describeSplitVote),
	ofCluster(describeObstacle),
	ofCluster(describeWaitingChange),
	ofCluster(describeUnexplainedWait),
	ofCluster(describeLongWait),

	// The cluster does not have exactly one leader.
	ofCluster(describeSeveralLeaders),
	ofCluster(describeNoLeader),

	// An entry is on its way, or in conflict.
	ofCluster(describeConflict),
	func(in *RunState) fact { return describeUserOperation(&in.Run, in.userClient()) },
	ofCluster(describeReplication),

	// The leader has nothing to commit.
	ofCluster(describeCutOffClient),
	ofCluster(describeCutOffCandidate),
	func(in *RunState) fact { return describeOldEntries(&in.Run, in.OmitsOldEntries) },
	ofCluster(describeLastingSummary),
	ofCluster(describeWorkingLeader),
}

// ofCluster makes a source of a function that needs to know nothing about the interface.
func ofCluster(describe func(*diagnosis.Run) fact) stateSource {
	return func(in *RunState) fact { return describe(&in.Run) }
}

// currentState returns the fact of the first source that applies. There always is one.
func currentState(in *RunState) fact {
	for i, source := range stateSources {
		if f := source(in); f.Text != "" {
			return f.asState(&stateSources[i])
		}
	}
	return fact{}
}
