package voice

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/facts"
)

// isSettling reports whether the last action still has effects to show. If not, nothing new happens until the user acts.
//
// For example, a partition cuts off the leader. The run settles while the others miss its heartbeats, elect a new leader
// and store its no-op. If no side has a majority, the run is at rest at once.
func (run *RunState) isSettling() bool {
	if needsUser := run.WaitsAfterPartition || run.IsBlocked() || run.IsStalled(); needsUser {
		return false
	}

	leader := run.Leader()
	// The user first sees how far a request gets. A workload never ends, so its operations do not count.
	followsRequest := !run.HasWorkload() && slices.ContainsFunc(run.Clients, run.hasJustBegun)
	switch {
	case leader == nil || followsRequest:
		return true
	case run.HasObstacle(leader): // it cannot commit
		return run.isAboutToBeReplaced(leader)
	case run.HasWorkload():
		return run.operatorIsBusy(leader)
	}

	old := run.OldLeader()
	aboutToStepDown := old != nil && run.Connected(leader, old) // it will hear of the later term
	return aboutToStepDown || run.logsWillChange() || run.operatorIsBusy(leader)
}

func (run *RunState) newsIsNear() bool {
	return run.logsWillChange() || slices.ContainsFunc(run.Clients, run.hasJustBegun)
}

func (run *RunState) logsWillChange() bool {
	return run.isServing() || run.overwriteIsNear() || run.followersCatchUp()
}

// hasJustBegun reports whether the operation of a client is still news.
func (run *RunState) hasJustBegun(c cluster.ClientView) bool {
	return c.Busy && run.Now.Sub(c.Since) < newsLifetime
}

// operatorIsBusy reports whether a change of membership or a transfer of leadership goes on without the user's help.
// The operator is the simulated administrator who asks the leader for both. A change needs help if the caption about
// its wait, or about the uncommitted entries of earlier terms, proposes a remedy.
func (run *RunState) operatorIsBusy(leader *cluster.ServerView) bool {
	changeProceeds := len(run.Changes) > 0 && run.waitingChange().remedy == NoStep && run.oldEntries().remedy == NoStep
	return changeProceeds || leader.Raft.Transferee != raft.None
}

// isAboutToBeReplaced reports whether a timer will end the leadership of a server that has an obstacle.
func (run *RunState) isAboutToBeReplaced(leader *cluster.ServerView) bool {
	failsCheckQuorum := diagnosis.ChecksQuorum(run.View, leader) && !leader.Quorum
	if failsCheckQuorum || (leader.Quorum && run.Challenger(leader) != nil) {
		return true
	}
	return slices.ContainsFunc(run.Servers, func(s cluster.ServerView) bool { return run.awaitsElection(&s) })
}

// awaitsElection reports whether a server gets no heartbeats, and reaches a majority for an election.
func (run *RunState) awaitsElection(s *cluster.ServerView) bool {
	leader := run.Leader()
	getsHeartbeats := facts.IsRunning(leader) && run.LinkWorks(leader.ID, s.ID)
	return s.Quorum && s.Election.Running && !getsHeartbeats
}
