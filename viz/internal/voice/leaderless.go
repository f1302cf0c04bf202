package voice

import (
	"cmp"
	"slices"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/rule"
)

// This file finds the reason why no election has a winner.

// failedTerms is the number of terms without a leader's entry after which elections keep failing.
const failedTerms = 5

// needsElection reports whether there is no leader, or only a paused one that the others have had time
// to replace.
func (in *Instant) needsElection() bool {
	l := in.Leader()
	if l == nil {
		return true
	}
	if !l.Paused || in.Playback != nil || in.hasLaterVoters(l) {
		return false
	}
	hadTime := false
	for i := range in.Servers {
		switch s := &in.Servers[i]; {
		case !isRunning(s):
		case leads(s):
			return false
		case s.Standing == cluster.Voter || s.Standing == cluster.Leaving:
			campaigns := s.Raft.Term > l.Raft.Term || len(s.Raft.PreVotes) > 0
			hadTime = hadTime || campaigns || in.isQuietFor(in.longestTimeout(s))
		}
	}
	return hadTime
}

// hasLaterVoters reports whether a running server has a later configuration than the leader. The view
// counts the voters of the leader, so its majorities are then uncertain.
func (in *Instant) hasLaterVoters(l *cluster.ServerView) bool {
	return slices.ContainsFunc(in.Servers, func(s cluster.ServerView) bool { return isRunning(&s) && s.Raft.ConfigIndex > l.Raft.ConfigIndex })
}

// nobodyLeads returns the start of a sentence about a cluster that needs an election.
func (in *Instant) nobodyLeads() phrase {
	if in.Leader() != nil {
		return compose("No running server leads")
	}
	return compose("No server leads")
}

// electionObstacle returns the reason why no server can expect to win an election, as a sentence.
func (in *Instant) electionObstacle() obstacle {
	if in.Playback != nil {
		return obstacle{}
	}
	candidates := in.possibleCandidates()
	if len(candidates) == 0 {
		return in.missingMajority()
	}
	if len(in.voters(candidates[0])) == 1 && in.hasQuickDisks(candidates[0]) {
		return obstacle{} // its own vote needs no message
	}
	if loss := in.lossObstacle(heavyLoss); loss.exists() {
		return in.withoutLeader(loss)
	}
	slowest := slices.MinFunc(candidates, func(a, b *cluster.ServerView) int { return cmp.Compare(a.Clock, b.Clock) })
	if roundTrip, timeout := in.Network.Latency.Min+in.Network.Latency.Max, in.longestTimeout(slowest); roundTrip > timeout && !in.Network.Uneven {
		takes, within := milliseconds(roundTrip), milliseconds(timeout)
		return obstacle{[]phrase{
			compose("%v. A vote needs a round trip of about %v ms, but an election times out within %v ms.", in.nobodyLeads(), takes, within),
			compose("%v: a vote takes about %v ms, and a timeout at most %v ms.", in.nobodyLeads(), takes, within),
		}, RepairNetwork}
	}
	if !slices.ContainsFunc(candidates, in.hasQuickDisks) {
		if !slices.ContainsFunc(candidates, func(s *cluster.ServerView) bool { return !in.fullDisks(s).exists() }) {
			return in.withoutLeader(in.fullDisks(candidates[0]))
		}
		return in.slowDisks(candidates)
	}
	if in.followsRaft() && !slices.ContainsFunc(candidates, in.hasElectableLog) {
		return newObstacle(in.quorumRemedy(in.Config.Voters), "%v. Each one that reaches a majority is too far behind to win.", in.nobodyLeads())
	}
	if !slices.ContainsFunc(candidates, func(s *cluster.ServerView) bool { return !in.awaitsEarlierWrites(s) }) {
		return in.withoutLeader(earlierWrites())
	}
	return in.timingObstacle(candidates)
}

// slowDisks returns the obstacle of candidates that all need the vote of a slow disk. It predicts no
// failure: with pre-vote, late votes can still elect one of them.
func (in *Instant) slowDisks(candidates []*cluster.ServerView) obstacle {
	var slow []raft.ID
	for _, s := range candidates {
		for _, id := range in.voters(s) {
			voter := in.Server(id)
			if in.connected(s, voter) && voter.DiskTime > in.longestTimeout(s) && !slices.Contains(slow, id) {
				slow = append(slow, id)
			}
		}
	}
	if len(slow) == 1 {
		return in.withoutLeader(newObstacle(SpeedUpDisks, "%v's slow disk delays the elections", slow[0]))
	}
	return obstacle{[]phrase{
		compose("%v, and too many disks take longer than an election timeout for a write.", in.nobodyLeads()),
		compose("%v, and too many slow disks delay the elections.", in.nobodyLeads()),
	}, SpeedUpDisks}
}

// campaign compares the votes of a possible candidate with its timer.
type campaign struct {
	server            *cluster.ServerView
	vote              delay
	shortest, longest time.Duration // of its timeouts
}

// timingObstacle returns the obstacle of votes that race against the election timers. If some votes can
// be in time, it waits until the elections have failed for a while.
func (in *Instant) timingObstacle(candidates []*cluster.ServerView) obstacle {
	var all, late []campaign
	for _, s := range candidates {
		c := campaign{s, in.voteDelay(s), in.shortestTimeout(s), in.longestTimeout(s)}
		if s.DiskFull || c.vote.disks >= endless.disks || !in.hasElectableLog(s) {
			continue
		}
		all = append(all, c)
		if c.vote.total() > c.shortest {
			late = append(late, c)
		}
	}
	hasChance := slices.ContainsFunc(all, in.hasChance)
	switch {
	case len(all) == 0 || hasChance && !in.electionsKeepFailing(candidates):
		return obstacle{}
	case 2*len(late) >= len(all):
		return in.lateVotes(late, len(late) == len(all))
	}
	if slices.ContainsFunc(candidates, in.hasLongQueue) {
		return in.queuedVotes()
	}
	if restless := in.restlessCandidate(candidates); restless.exists() {
		return restless
	}
	if loss := in.lossObstacle(notableLoss); loss.exists() {
		return in.withoutLeader(loss)
	}
	return in.likelyTies(all)
}

// hasChance reports whether the votes of a campaign can be in time. A candidate also counts the votes that
// arrive during its next pre-vote. That seldom suffices if the links alone are too slow.
func (in *Instant) hasChance(c campaign) bool {
	countsLateVotes := !rule.IsOff(in.View, rule.PreVote) && c.vote.latency <= c.longest
	return c.vote.total() <= c.longest || countsLateVotes && c.vote.total() <= 2*c.longest
}

// likelyTies returns the obstacle of timeouts that are too close for one candidate to reach the others first.
func (in *Instant) likelyTies(all []campaign) obstacle {
	spread := in.Timing.ElectionMax - in.Timing.ElectionMin
	hasWrongClock := slices.ContainsFunc(in.Servers, func(s cluster.ServerView) bool { return s.Clock != 0 })
	switch {
	case hasWrongClock || len(all) < 2 || spread >= all[0].vote.steady()/2:
		return obstacle{}
	case spread == 0:
		return in.withoutLeader(newObstacle(NoStep, "all election timeouts are equal, so ties are likely"))
	}
	return in.withoutLeader(newObstacle(NoStep, "the election timeouts differ by only %v ms, so ties are likely", milliseconds(spread)))
}

// electionsKeepFailing reports whether there is no leader, although there was time for several elections.
func (in *Instant) electionsKeepFailing(candidates []*cluster.ServerView) bool {
	var term, led raft.Term
	for _, s := range candidates {
		term, led = max(term, s.Raft.Term), max(led, lastTerm(s))
	}
	return in.needsElection() && (in.isStalled() || term >= led+failedTerms && in.isQuietFor(in.Timing.ElectionMax))
}

// lateVotes describes the quickest of some campaigns whose votes can come after the timeout. It names the
// server, unless the numbers are those of every candidate.
func (in *Instant) lateVotes(late []campaign, areAll bool) obstacle {
	c := slices.MinFunc(late, func(a, b campaign) int { return cmp.Compare(a.vote.steady(), b.vote.steady()) })
	takes := milliseconds(c.vote.steady())
	switch {
	case c.vote.steady() <= c.shortest || c.vote.queues > c.vote.steady():
		return in.queuedVotes()
	case c.vote.steady() <= in.Timing.ElectionMin:
		return in.fastClock(c.server)
	}
	who, vote := compose("a candidate"), compose("a vote")
	differs := func(other campaign) bool { return other.vote.steady() != c.vote.steady() || other.longest != c.longest }
	if !areAll || slices.ContainsFunc(late, differs) {
		who, vote = compose("%v", c.server.ID), compose("a vote for %v", c.server.ID)
	}
	waits := compose("%v waits %v", who, in.timeouts(c.server))
	if c.vote.needsDisks() {
		return obstacle{[]phrase{
			compose("%v. With two disk writes, a vote takes about %v ms, but %v.", in.nobodyLeads(), takes, waits),
			compose("%v: with two disk writes, %v takes about %v ms.", in.nobodyLeads(), vote, takes),
		}, c.vote.remedy()}
	}
	return obstacle{[]phrase{
		compose("%v. A vote needs about %v ms for its round trip, but %v.", in.nobodyLeads(), takes, waits),
		compose("%v: %v needs about %v ms for its round trip.", in.nobodyLeads(), vote, takes),
	}, RepairNetwork}
}

func (in *Instant) queuedVotes() obstacle {
	return in.withoutLeader(newObstacle(NoStep, "the bandwidth of %v delays the votes", in.Network.Bandwidth))
}

// timeouts returns the range of a server's election timeouts, in true time.
func (in *Instant) timeouts(s *cluster.ServerView) phrase {
	shortest, longest := milliseconds(in.shortestTimeout(s)), milliseconds(in.longestTimeout(s))
	if shortest == longest {
		return compose("%v ms", longest)
	}
	return compose("%v to %v ms", shortest, longest)
}

// restlessCandidate returns the obstacle of a server whose fast clock ends each term before another
// server can use it. Pre-vote would stop that server.
func (in *Instant) restlessCandidate(candidates []*cluster.ServerView) obstacle {
	for _, s := range candidates {
		timesOutFirst := in.longestTimeout(s) < in.Timing.ElectionMin
		if timesOutFirst && !s.DiskFull && rule.IsOff(in.View, rule.PreVote) {
			return in.fastClock(s)
		}
	}
	return obstacle{}
}

func (in *Instant) fastClock(s *cluster.ServerView) obstacle {
	return newObstacle(NoStep, "%v, and %v's clock is fast: its timer runs out after only %v.", in.nobodyLeads(), s.ID, in.timeouts(s))
}

// hasElectableLog reports whether the election restriction lets a connected majority vote for a
// server (§5.4.1).
func (in *Instant) hasElectableLog(s *cluster.ServerView) bool {
	term := lastTerm(s)
	return in.connectedMajority(s, func(voter *cluster.ServerView) bool {
		return lastTerm(voter) < term || lastTerm(voter) == term && voter.Raft.Last() <= s.Raft.Last()
	})
}

// lastTerm returns the term of the last entry of a log, or that of its snapshot.
func lastTerm(s *cluster.ServerView) raft.Term {
	if log := s.Raft.Log; len(log) > 0 {
		return log[len(log)-1].Term
	}
	return s.Raft.Snapshot.Term
}
