package diagnosis

import (
	"cmp"
	"slices"

	"raftarium/internal/rulename"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/rule"
)

// ElectionBlocker returns the reason why no server can expect to win an election: a missing majority, full disks, or a
// network or timer setting. It finds nothing in a recording, which doesn't show the causes of a stall.
func (r *Run) ElectionBlocker() Blocker {
	if !facts.CoversFaults(r.View) {
		return Blocker{}
	}
	candidates := r.possibleCandidates()
	if len(candidates) == 0 {
		return r.missingMajority()
	}
	if !slices.ContainsFunc(candidates, r.majorityHasDiskSpace) {
		return Blocker{Kind: FullDisks, Remedy: FreeDisks}
	}
	if len(r.Voters(candidates[0])) == 1 {
		return Blocker{} // a single voter elects itself without a message
	}

	// The candidate with the slowest clock waits longest for its votes, and so has the best chance.
	slowest := slices.MinFunc(candidates, func(a, b *cluster.ServerView) int { return cmp.Compare(a.Clock, b.Clock) })
	timeout := r.longestTimeout(slowest)
	roundTrip := r.Network.Latency.Min + r.Network.Latency.Max // twice the mean latency
	loss := r.lossBlocker()
	switch {
	case loss.Exists():
		return loss
	case roundTrip > timeout && !r.Network.Uneven: // if links have their own latencies, some may be quick enough
		return Blocker{Kind: SlowVotes, Remedy: RepairNetwork, Delay: roundTrip, Timeout: timeout}
	case len(candidates) > 1 && r.hasEqualTimeouts() && r.electionsKeepFailing(candidates):
		return Blocker{Kind: EqualTimeouts}
	}
	return Blocker{}
}

// hasEqualTimeouts reports whether all election timeouts are identical, with no randomization or clock drift.
func (r *Run) hasEqualTimeouts() bool {
	hasDrift := slices.ContainsFunc(r.Servers, func(s cluster.ServerView) bool { return s.Clock != 0 })
	return r.Timing.ElectionMin == r.Timing.ElectionMax && !hasDrift
}

// missingMajority implements ElectionBlocker when no voter is connected to a majority.
func (r *Run) missingMajority() Blocker {
	voters := r.Config.Voters
	up := facts.Count(voters, func(id raft.ID) bool { return facts.IsUp(r.Server(id)) })
	running := facts.Count(voters, func(id raft.ID) bool { return facts.IsRunning(r.Server(id)) })
	b := Blocker{Remedy: r.QuorumRemedy(voters)}
	// Heal is only a guess, so in joint consensus, any remedy for the old voters comes first.
	if b.Remedy == NoRemedy || b.Remedy == Heal {
		b.Remedy = cmp.Or(r.QuorumRemedy(r.Config.Outgoing), b.Remedy)
	}
	switch {
	case !slices.ContainsFunc(r.Servers, func(s cluster.ServerView) bool { return s.Up }):
		b.Kind = AllDown
	case len(r.Config.Outgoing) > 0:
		b.Kind = NoJointMajority
	case r.Leader() == nil && !IsMajority(up, len(voters)) && r.termsKeepRising():
		b.Kind = RisingTerms
		b.Down = len(voters) - up
	default:
		b.Kind = NoMajority
		b.Down = len(voters) - up
		b.Paused = up - running
		b.Cut = IsMajority(running, len(voters)) && len(r.Network.Cuts) > 0
		// No voter has two-way links to a majority here, so any voter that can send to a majority must be missing the
		// return links.
		b.OneWay = slices.ContainsFunc(voters, func(id raft.ID) bool {
			s := r.Server(id)
			return facts.IsRunning(s) && IsMajority(r.Reach(s).Outgoing, len(voters))
		})
	}
	return b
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

// termsKeepRising reports whether some voter starts a new term on every timeout, and no crashed server's vote can still
// help a candidate. Pre-vote would keep the terms from rising.
func (r *Run) termsKeepRising() bool {
	isDown := func(id raft.ID) bool { return !facts.IsUp(r.Server(id)) }
	campaigns := false
	for i := range r.Servers {
		s := &r.Servers[i]
		hasTimer := facts.IsRunning(s) && s.Election.Running
		// In either of these cases we can't be sure. A server that isn't an ordinary voter, such as a learner, may time
		// out without starting a term. A vote cast before a crash may still complete a majority.
		keepsItsTerm := hasTimer && s.Standing != cluster.Voter
		hasVoteOfCrashed := s.Up && slices.ContainsFunc(s.Raft.Votes, isDown)
		if keepsItsTerm || hasVoteOfCrashed {
			return false
		}
		if hasTimer && !s.DiskFull {
			campaigns = true
		}
	}

	voteInFlight := slices.ContainsFunc(r.InFlight, func(m cluster.MessageView) bool {
		_, isVote := m.Payload.(*raft.RequestVoteReply)
		return isVote && isDown(m.From.Server)
	})
	return campaigns && !voteInFlight && r.FollowsRaft() && rule.IsOff(r.View, rulename.PreVote)
}

// electionsKeepFailing reports whether there is still no leader after enough time for several elections.
func (r *Run) electionsKeepFailing(candidates []*cluster.ServerView) bool {
	var term, lastLedTerm raft.Term // a term with a log entry must have had a leader
	for _, s := range candidates {
		term = max(term, s.Raft.Term)
		lastLedTerm = max(lastLedTerm, s.Raft.LastTerm())
	}
	// Each term after lastLedTerm probably had an election that nobody won. Right after an action, those failures may
	// have had a different cause, so wait for at least one timeout.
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
	// A running leader doesn't need replacing. In the other two cases, the view doesn't tell us enough.
	if !leader.Paused || !facts.CoversFaults(r.View) || r.anyHasNewerConfig(leader) {
		return false
	}

	// Check that some voter has noticed the pause and nobody has taken over. A voter has noticed if it's asking for
	// votes or pre-votes, or if its maximum timeout has passed since the last action.
	hadTime := false
	for i := range r.Servers {
		s := &r.Servers[i]
		if !facts.IsRunning(s) {
			continue
		}
		if s.Leads() {
			return false
		}
		if facts.HasVote(s) {
			campaigns := s.Raft.Term > leader.Raft.Term || len(s.Raft.PreVotes) > 0
			hadTime = hadTime || campaigns || r.isQuietFor(r.longestTimeout(s))
		}
	}
	return hadTime
}

// anyHasNewerConfig reports whether a running server has a newer configuration than leader. If so, the view's
// majorities are unreliable, because they're based on the leader's voters.
func (r *Run) anyHasNewerConfig(leader *cluster.ServerView) bool {
	return slices.ContainsFunc(r.Servers, func(s cluster.ServerView) bool {
		return facts.IsRunning(&s) && s.Raft.ConfigIndex > leader.Raft.ConfigIndex
	})
}
