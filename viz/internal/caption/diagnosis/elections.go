package diagnosis

import (
	"cmp"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/rule"
)

// This file finds the reason why no election has a winner. ServerView.Quorum means that a server is connected to a
// majority. If no voter is, the obstacle is the missing majority. Otherwise it may be a full disk, or a setting of the
// network or the timers.
//
// A server is "up" if it has not crashed, and "running" if it is not paused either. Config.Outgoing has the old voters
// during joint consensus, and is empty otherwise. facts.CoversFaults is false for a recording of real servers, which
// does not show the causes of a stall.

// ElectionObstacle returns the reason why no server can expect to win an election.
func (r *Run) ElectionObstacle() Obstacle {
	if !facts.CoversFaults(r.View) {
		return Obstacle{}
	}
	candidates := r.possibleCandidates()
	if len(candidates) == 0 {
		return r.missingMajority()
	}
	if !slices.ContainsFunc(candidates, r.hasRoomOnDisks) {
		return Obstacle{Kind: FullDisks, Remedy: FreeDisks}
	}
	if len(r.Voters(candidates[0])) == 1 {
		return Obstacle{} // a single voter elects itself without a message
	}

	// The candidate with the slowest clock waits longest for its votes, and so has the best chance.
	slowest := slices.MinFunc(candidates, func(a, b *cluster.ServerView) int { return cmp.Compare(a.Clock, b.Clock) })
	timeout := r.longestTimeout(slowest)
	roundTrip := r.Network.Latency.Min + r.Network.Latency.Max // twice the mean latency
	loss := r.lossObstacle()
	switch {
	case loss.Exists():
		return loss
	case roundTrip > timeout && !r.Network.Uneven: // if links have their own latencies, some may be quick enough
		return Obstacle{Kind: SlowVotes, Remedy: RepairNetwork, Delay: roundTrip, Timeout: timeout}
	case len(candidates) > 1 && r.hasEqualTimeouts() && r.electionsKeepFailing(candidates):
		return Obstacle{Kind: EqualTimeouts}
	}
	return Obstacle{}
}

// hasEqualTimeouts reports whether all election timeouts have the same length: none is random, and no clock drifts.
func (r *Run) hasEqualTimeouts() bool {
	// Clock is the drift of a server's clock, and 0 is exact.
	hasWrongClock := slices.ContainsFunc(r.Servers, func(s cluster.ServerView) bool { return s.Clock != 0 })
	return r.Timing.ElectionMin == r.Timing.ElectionMax && !hasWrongClock
}

// missingMajority is ElectionObstacle if there is no possible candidate.
func (r *Run) missingMajority() Obstacle {
	voters := r.Config.Voters
	up := facts.Count(voters, func(id raft.ID) bool { return facts.IsUp(r.Server(id)) })
	running := facts.Count(voters, func(id raft.ID) bool { return facts.IsRunning(r.Server(id)) })
	o := Obstacle{Remedy: cmp.Or(r.QuorumRemedy(voters), r.QuorumRemedy(r.Config.Outgoing))}
	switch {
	case !slices.ContainsFunc(r.Servers, func(s cluster.ServerView) bool { return s.Up }):
		o.Kind = AllDown
	case len(r.Config.Outgoing) > 0:
		o.Kind = NoJointMajority
	case r.Leader() == nil && !IsMajority(up, len(voters)) && r.campaignsInVain():
		o.Kind = RisingTerms
		o.Down = len(voters) - up
	default:
		o.Kind = NoMajority
		o.Down = len(voters) - up
		o.Paused = up - running
		o.Cut = IsMajority(running, len(voters)) && len(r.Network.Cuts) > 0
		// No voter has two-way links to a majority here. So one that can send to a majority lacks the links back.
		o.OneWay = slices.ContainsFunc(voters, func(id raft.ID) bool {
			s := r.Server(id)
			return facts.IsRunning(s) && IsMajority(r.Reach(s).Outgoing, len(voters))
		})
	}
	return o
}

// possibleCandidates returns the voters that are connected to a majority.
func (r *Run) possibleCandidates() (candidates []*cluster.ServerView) {
	for i := range r.Servers {
		s := &r.Servers[i]
		if facts.HasVote(s) && s.Quorum {
			candidates = append(candidates, s)
		}
	}
	return candidates
}

// campaignsInVain reports whether a voter starts a new term with each timeout, and no vote of a
// crashed server can still help a candidate. With pre-vote, the terms would stay.
func (r *Run) campaignsInVain() bool {
	isDown := func(id raft.ID) bool { return !facts.IsUp(r.Server(id)) }
	campaigns := false
	for i := range r.Servers {
		s := &r.Servers[i]
		hasTimer := facts.IsRunning(s) && s.Election.Running
		// Either of these makes the claim uncertain. A server that is no plain voter, such as a learner, may time out
		// without starting a term. A vote that a server gave before its crash may still complete a majority.
		keepsItsTerm := hasTimer && s.Standing != cluster.Voter
		hasVoteOfCrashed := s.Up && slices.ContainsFunc(s.Raft.Votes, isDown)
		if keepsItsTerm || hasVoteOfCrashed {
			return false
		}
		if hasTimer && !s.DiskFull {
			campaigns = true
		}
	}

	voteOnItsWay := slices.ContainsFunc(r.InFlight, func(m cluster.MessageView) bool {
		_, isVote := m.Payload.(*raft.RequestVoteReply)
		return isVote && isDown(m.From.Server)
	})
	return campaigns && !voteOnItsWay && r.FollowsRaft() && rule.IsOff(r.View, rule.PreVote)
}

// electionsKeepFailing reports whether there is no leader, although there was time for several elections.
func (r *Run) electionsKeepFailing(candidates []*cluster.ServerView) bool {
	var term, lastLedTerm raft.Term // the latter is the highest term of an entry, so it had a leader
	for _, s := range candidates {
		term = max(term, s.Raft.Term)
		lastLedTerm = max(lastLedTerm, facts.LastTerm(s))
	}
	// Each term after lastLedTerm has probably had an election without a winner. Right after an action, these failures
	// may have had another cause, so the action must be at least one timeout ago.
	const failedTerms = 5
	manyHaveFailed := term >= lastLedTerm+failedTerms && r.isQuietFor(r.Timing.ElectionMax)
	return r.NeedsElection() && (r.IsStalled() || manyHaveFailed)
}

// NeedsElection reports whether there is no leader, or only a paused one that the others have had time
// to replace.
func (r *Run) NeedsElection() bool {
	leader := r.Leader()
	if leader == nil {
		return true
	}
	// A leader that runs needs no replacement. In the other two cases, the view is too uncertain to say more.
	if !leader.Paused || !facts.CoversFaults(r.View) || r.hasLaterVoters(leader) {
		return false
	}

	// Some voter must have noticed the pause by now, and none must have taken over. A voter has noticed if it asks for
	// votes or pre-votes, or if its longest timeout has passed since the last action.
	hadTime := false
	for i := range r.Servers {
		s := &r.Servers[i]
		if !facts.IsRunning(s) {
			continue
		}
		if facts.Leads(s) {
			return false
		}
		if facts.HasVote(s) {
			campaigns := s.Raft.Term > leader.Raft.Term || len(s.Raft.PreVotes) > 0
			hadTime = hadTime || campaigns || r.isQuietFor(r.longestTimeout(s))
		}
	}
	return hadTime
}

// hasLaterVoters reports whether a running server has a later configuration than the leader. The view
// counts the voters of the leader, so its majorities are then uncertain.
func (r *Run) hasLaterVoters(leader *cluster.ServerView) bool {
	return slices.ContainsFunc(r.Servers, func(s cluster.ServerView) bool {
		return facts.IsRunning(&s) && s.Raft.ConfigIndex > leader.Raft.ConfigIndex
	})
}
