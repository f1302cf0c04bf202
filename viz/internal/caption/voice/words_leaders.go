package voice

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/caption/voice/internal/query"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/names"
)

// This file describes a cluster that has several leaders, none, or one working leader. An "old" leader still believes
// it leads, although View.Leader returns another server.

// describeSeveralLeaders names all leaders, if there is more than one.
func describeSeveralLeaders(run *diagnosis.Run) fact {
	leader, old := run.Leader(), run.OldLeaders()
	if len(old) == 0 {
		return fact{}
	}

	first := run.Server(old[0])
	text := compose("%v leads term %v, and %v.", leader.ID, leader.Raft.Term, stillLead(run, old))
	if len(old) == 1 && first.Raft.Term == leader.Raft.Term && !first.Paused { // a violation: neither leader is the older one
		text = compose("%v and %v both lead term %v.", leader.ID, first.ID, leader.Raft.Term)
	}
	f := stateFact(text).aboutServer(first.ID).withTone(Warning)
	return f.dependsOn(leader.ID, leader.Raft.Term, old, first.Raft.Term, first.Paused)
}

// stillLead returns a clause that names the old leaders: "S4 still leads term 1".
func stillLead(run *diagnosis.Run, old []raft.ID) phrase {
	if len(old) != 1 {
		return compose("%v still lead too", list(old))
	}
	s := run.Server(old[0])
	if s.Paused {
		return compose("the paused %v still leads term %v", s.ID, s.Raft.Term)
	}
	return compose("%v still leads term %v", s.ID, s.Raft.Term)
}

// describeCutOffCandidate describes a voter that is cut off, and whose failed elections have raised its term above the
// leader's. That term can depose the leader when the network heals. The caption yields to the user's operations,
// but not to a workload's.
func describeCutOffCandidate(run *diagnosis.Run) fact {
	leader := run.Leader()
	if leader == nil || !facts.CoversFaults(run.View) || followsOperations(run) {
		return fact{}
	}
	for i := range run.Servers {
		s := &run.Servers[i]
		isAhead := facts.IsRunning(s) && leader.Raft.Config.IsVoter(s.ID) && !s.Quorum && s.Raft.Term > leader.Raft.Term
		// The caption says "cut off", so both directions must be cut.
		if isAhead && !run.LinkWorks(leader.ID, s.ID) && !run.LinkWorks(s.ID, leader.ID) && !run.HasBlocker(leader) {
			text := compose("%v leads term %v, but %v is cut off from it, and is already in a later term.", leader.ID, leader.Raft.Term, s.ID)
			return stateFact(text).aboutServer(s.ID).dependsOn(leader.ID, leader.Raft.Term, s.ID)
		}
	}
	return fact{}
}

// followsOperations reports whether clients are busy with operations that get captions, unlike a workload's.
func followsOperations(run *diagnosis.Run) bool { return run.HasBusyClient() && !run.HasWorkload() }

// describeNoLeader describes a cluster that is waiting for an election.
func describeNoLeader(run *diagnosis.Run) fact {
	switch {
	case run.Leader() != nil:
		return fact{}
	case !facts.CoversFaults(run.View): // a recording does not show the reason
		return stateFact(compose("No server leads."))
	case run.Stats.Messages == 0 && beforeFirstElection(run):
		return describeStart(run).dependsOn(len(run.Servers)).trueWhile(beforeFirstElection)
	}

	if s := onlyCandidate(run); s != nil { // don't mention a timeout, since this could be a leadership transfer
		text := compose("No server leads, and %v is a candidate in term %v.", s.ID, s.Raft.Term)
		return stateFact(text).aboutServer(s.ID).dependsOn(s.ID, s.Raft.Term)
	}
	if query.HasManualTimers(run) {
		// The value just distinguishes this caption from the one below.
		return stateFact(compose("No server leads.")).dependsOn("manual timers")
	}
	return stateFact(compose("No server leads. A server starts an election if its timer runs out before a heartbeat arrives."))
}

// onlyCandidate returns the candidate that could win a majority, or nil if there are none or several.
func onlyCandidate(run *diagnosis.Run) (only *cluster.ServerView) {
	for i := range run.Servers {
		s := &run.Servers[i]
		if !s.Quorum || s.Raft.Role != raft.Candidate || query.LagsTooFarToWin(run, s) {
			continue
		}
		if only != nil {
			return nil
		}
		only = s
	}
	return only
}

// describeStart returns a run's first caption. It needn't say what Raft does, because the welcome strip above it does
// that.
func describeStart(run *diagnosis.Run) fact {
	if len(run.Servers) == 1 {
		return stateFact(compose("One server keeps a key-value store. It must first elect itself."))
	}
	return stateFact(compose("%v servers keep copies of one key-value store. They need a leader.", names.OpeningNumber(len(run.Servers))))
}

// beforeFirstElection reports whether no server has started an election or a pre-vote yet.
func beforeFirstElection(run *diagnosis.Run) bool {
	return !slices.ContainsFunc(run.Servers, func(s cluster.ServerView) bool { return s.Raft.Term > 0 || len(s.Raft.PreVotes) > 0 })
}

// describeWorkingLeader describes a leader that isn't blocked.
func describeWorkingLeader(run *diagnosis.Run) fact {
	leader := run.Leader()
	if leader == nil || run.HasBlocker(leader) {
		return fact{}
	}
	id, term := leader.ID, leader.Raft.Term
	leads := compose("%v leads term %v.", id, term)

	// While clients are busy, their news is more informative, so this caption only fills the gaps.
	if followsOperations(run) || !facts.AcceptsActions(run.View) {
		f := stateFact(leads).aboutServer(id).withDisplay(displayAsFallback).dependsOn(id, term)
		return f.trueWhile(func(run *diagnosis.Run) bool {
			s := run.Server(id)
			return s == run.Leader() && diagnosis.LeadsTerm(s, term)
		})
	}

	// Otherwise a second sentence says why the leader keeps leading, or what it does with a workload.
	isStopped := func(s cluster.ServerView) bool { return !facts.IsRunning(&s) }
	isIntact := len(run.Network.Cuts) == 0 && !slices.ContainsFunc(run.Servers, isStopped)
	inJointConsensus := len(leader.Raft.Config.Outgoing) > 0 // one count can't describe two majorities
	switch {
	case !isIntact && !inJointConsensus:
		reach := run.Reach(leader)
		text := compose("%v It %v %v of %v, which is a majority.", leads, reachVerb(reach), reach.TwoWay, voterTotal(reach.Voters))
		return stateFact(text, leads).aboutServer(id).dependsOn(id, term, reach)
	case run.HasWorkload():
		return describeLeaderUnderLoad(run, leader, leads)
	case isIntact && run.Network.Loss == 0 && len(run.Servers) > 1 && run.FollowsRaft() && run.HeartbeatsAreInTime(leader):
		text := compose("%v Its heartbeats reset the other servers' timers.", leads)
		return stateFact(text, leads).aboutServer(id).dependsOn(id, term, isIntact)
	}
	return stateFact(leads).aboutServer(id).dependsOn(id, term)
}

// describeLeaderUnderLoad sums up a workload's commits, which get no captions during playback. leads is the first
// sentence.
func describeLeaderUnderLoad(run *diagnosis.Run, leader *cluster.ServerView, leads phrase) fact {
	id, term := leader.ID, leader.Raft.Term
	voters := run.Reach(leader).Voters
	hasOneMajority := len(leader.Raft.Config.Outgoing) == 0 && voters.Size > 1
	if !hasOneMajority || !run.FollowsRaft() {
		return stateFact(leads).aboutServer(id).dependsOn(id, term)
	}

	commits := compose("%v It commits each new entry once %v of %v", leads, raft.Quorum(voters.Size), voterTotal(voters))
	f := stateFact(compose("%v, a majority, have confirmed it.", commits), compose("%v have confirmed it.", commits), leads)
	return f.aboutServer(id).dependsOn(id, term, voters)
}
