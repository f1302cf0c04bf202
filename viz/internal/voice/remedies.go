package voice

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// This file chooses the step that brings back a missing majority.

// remedy returns the step against the obstacle that a fact names, or else against that of the cluster.
func (in *Instant) remedy(f *fact) Step {
	switch s := in.Server(f.Subject.Server); {
	case !f.lacksQuorum || s == nil:
		return in.presentObstacle().remedy
	case in.leaderIsBesideThePoint(): // the state after this fact has the reason for the step
		return NoStep
	default:
		return in.quorumRemedy(in.voters(s))
	}
}

// quorumRemedy returns a step that helps some voters to a connected majority.
func (in *Instant) quorumRemedy(voters []raft.ID) Step {
	return in.remedyAmong(voters, exists)
}

func exists(s *cluster.ServerView) bool { return s != nil }

// remedyAmong is quorumRemedy for a majority that must consist of usable servers.
func (in *Instant) remedyAmong(voters []raft.ID, isUsable func(*cluster.ServerView) bool) Step {
	return preferSufficient(in.necessaryStep(voters, isUsable), func(step Step) bool {
		return slices.ContainsFunc(voters, func(id raft.ID) bool { return in.hasMajorityAfter(step, in.Server(id), voters, isUsable) })
	})
}

// remedyFor is quorumRemedy for a majority that must be connected to one server.
func (in *Instant) remedyFor(s *cluster.ServerView, voters []raft.ID) Step {
	return preferSufficient(in.necessaryStep(voters, exists), func(step Step) bool { return in.hasMajorityAfter(step, s, voters, exists) })
}

// preferSufficient returns the first step, unless only another one suffices on its own. For example, if a
// paused server is cut off, it takes Resume and Heal to get its vote, but Restart may bring others.
func preferSufficient(first Step, suffices func(Step) bool) Step {
	for _, step := range []Step{first, Restart, Resume, Heal} {
		if suffices(step) {
			return step
		}
	}
	return first
}

// hasMajorityAfter reports whether a server would be connected to a majority of usable voters after a step.
func (in *Instant) hasMajorityAfter(step Step, s *cluster.ServerView, voters []raft.ID, isUsable func(*cluster.ServerView) bool) bool {
	return isMajority(in.connectedAfter(step, s, voters, isUsable), len(voters))
}

// connectedAfter counts the usable voters to which a server would be connected after a step.
func (in *Instant) connectedAfter(step Step, s *cluster.ServerView, voters []raft.ID, isUsable func(*cluster.ServerView) bool) int {
	runs := func(s *cluster.ServerView) bool {
		return isUsable(s) && (isRunning(s) || step == Restart && !s.Up || step == Resume && s.Up)
	}
	isConnected := func(id raft.ID) bool {
		return runs(s) && runs(in.Server(id)) && (step == Heal || in.linkWorks(s.ID, id) && in.linkWorks(id, s.ID))
	}
	return count(voters, isConnected)
}

// necessaryStep returns a step against the first reason for which usable voters have no majority.
func (in *Instant) necessaryStep(voters []raft.ID, isUsable func(*cluster.ServerView) bool) Step {
	lacksMajority := func(passes func(*cluster.ServerView) bool) bool {
		return !isMajority(count(voters, func(id raft.ID) bool { return isUsable(in.Server(id)) && passes(in.Server(id)) }), len(voters))
	}
	switch {
	case lacksMajority(isUsable):
		return NoStep
	case lacksMajority(func(s *cluster.ServerView) bool { return s.Up }):
		return Restart
	case lacksMajority(isRunning):
		return Resume
	case len(in.Network.Cuts) > 0:
		return Heal
	}
	return NoStep
}
