package steptext

import (
	"fmt"
	"slices"

	"raftarium/internal/rulename"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/rule"
)

// This file tells a server's timers.

func tellTimer(s *serverStep) {
	switch raft.TimerKey(s.Key) {
	case raft.TimerElection:
		tellElectionTimer(s)
	case raft.TimerHeartbeat:
		tellHeartbeatTimer(s)
	case raft.TimerQuorum:
		tellQuorumTimer(s)
	case raft.TimerStickiness:
		tellStickinessTimer(s)
	case raft.TimerLeaseA, raft.TimerLeaseB:
		tellLeaseTimer(s)
	case raft.TimerTransfer:
		s.notInFigure2 = "leadership transfers"
		if s.now.Raft.Role == raft.Leader && s.now.Raft.Transferee == raft.None {
			s.does("remains the leader")
		}
	}
}

// timerNames holds the timers whose names in the trace wouldn't mean anything to a reader of the paper.
var timerNames = map[raft.TimerKey]string{
	raft.TimerQuorum:     "timer for counting replies",
	raft.TimerStickiness: "leader-stickiness timer",
	raft.TimerTransfer:   "time for the leadership transfer",
	raft.TimerLeaseA:     "lease timer",
	raft.TimerLeaseB:     "lease timer",
}

func tellElectionTimer(s *serverStep) {
	st := &s.now.Raft
	start := s.note(cluster.SaysCandidacy)
	if preVote := s.note(cluster.SaysPreVote); preVote != nil && start == nil {
		start = preVote
		s.notInFigure2 = "pre-votes"
	}
	isNoVoter := len(st.Config.Voters) > 0 && !st.Config.IsVoter(st.ID)

	switch {
	case start == nil && isNoVoter && s.isIdle:
		s.becauseIt("isn't a voter", "starts no election")
		s.routine = true
	case start == nil && s.isIdle && s.was.role == raft.Candidate && abandonedElection.isForbiddenIn(s.view):
		s.does(fmt.Sprintf("hasn't won term %d", s.was.term))
		s.add(Finding, yetIt, "starts no election")
		s.forbid(abandonedElection)
	case start == nil && s.isIdle:
		s.does("starts no election")
	case start == nil:
	case start.Because == cluster.BecauseNoLeader:
		s.becauseIt("hasn't heard from a leader in time", s.untold.take(onRole, toServers)...)
	case start.Because == cluster.BecauseElectionFailed:
		s.becauseIt(fmt.Sprintf("hasn't won term %d", s.was.term), s.untold.take(onRole, toServers)...)
	case start.Because == cluster.BecausePreVoteFailed:
		s.becauseIt("hasn't won its pre-vote", s.untold.take(onRole, toServers)...)
	}
}

func tellHeartbeatTimer(s *serverStep) {
	hasNews := func(m *cluster.MessageView) bool { return !isHeartbeat(m.Payload) }
	s.routine = !slices.ContainsFunc(s.sent, hasNews)
	switch {
	case s.isIdle && s.was.role != raft.Leader:
		s.becauseIt("is no longer the leader", "sends no heartbeats")
	case s.isIdle && s.now.Raft.Yielding:
		s.becauseIt("is held up by stalled disks", "sends no heartbeats")
		s.notInFigure2 = "such rule"
	case s.routine && len(s.sent) > 0 && !s.changesState():
		s.does(s.untold.take(toServers)[0] + ", to prevent an election")
	}
}

// tellQuorumTimer tells a leader's check that a majority still replies. Its timer runs even while that rule is off.
func tellQuorumTimer(s *serverStep) {
	s.notInFigure2 = "such check"
	s.routine = true
	replied := []raft.ID{s.now.ID}
	for _, follower := range s.was.peers {
		if follower.Active {
			replied = append(replied, follower.ID)
		}
	}

	stepDown := s.note(cluster.SaysLeaderStepsDown)
	switch {
	case s.was.role != raft.Leader:
		if s.isIdle {
			s.becauseIt("is no longer the leader", "has nothing to check")
		}
	case stepDown != nil && stepDown.Because == cluster.BecauseNoQuorum:
		s.addOutcome(andIt, "steps down")
		s.becauseIt("hasn't heard from a majority lately", s.untold.take(onRole)...)
	case s.now.Raft.Role != raft.Leader:
	case s.now.Raft.Yielding:
		s.becauseIt("is held up by stalled disks", "sends no heartbeats")
		s.routine = false
	case rule.IsOff(s.view, rulename.CheckQuorum):
		s.because("The rule check-quorum is off", "remains the leader in any case")
	case tallyOf(s, replied).isMajority():
		s.becauseIt("has heard from a majority lately", "remains the leader")
	}
}

// tellStickinessTimer tells the end of the time in which a server may ignore vote requests. That timer runs even while
// leader stickiness is off.
func tellStickinessTimer(s *serverStep) {
	s.notInFigure2 = "such timer"
	switch {
	case s.was.sticky && !s.now.Raft.Sticky:
		s.does("stops ignoring vote requests")
	case s.now.Raft.Sticky && s.now.Raft.Role == raft.Leader:
		s.becauseIt("is the leader", "keeps ignoring vote requests")
		s.routine = true
	case s.isIdle && rule.IsOff(s.view, rulename.LeaderStickiness):
		s.state("This matters only for the rule leader-stickiness, which is off")
		s.routine = true
	}
}

func tellLeaseTimer(s *serverStep) {
	s.notInFigure2 = "leases"
	switch {
	case s.now.Raft.Lease:
		s.does("still holds a later lease")
		s.routine = true
	case s.was.lease:
		s.does("no longer holds a lease")
	default:
		s.does("holds no lease anyway")
		s.routine = true
	}
}
