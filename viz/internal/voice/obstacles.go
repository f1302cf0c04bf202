package voice

import (
	"fmt"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// This file finds the reason why nothing commits. Only cannotCommit predicts. The other sentences
// state the obstacle as a fact, because a message in flight or a lucky timeout can still overcome it.

// heavyLoss is the share of lost messages from which the loss counts as an obstacle. Three of four
// requests then get no reply.
const heavyLoss = netsim.Always / 2

func (in *Instant) losesEverything() bool { return in.Network.Loss >= netsim.Always }

// lossObstacle returns a clause about a heavy loss of messages, or "".
func (in *Instant) lossObstacle() string {
	switch {
	case in.losesEverything():
		return "the network loses every message"
	case in.Network.Loss >= heavyLoss:
		return fmt.Sprintf("the network loses %v of all messages", in.Network.Loss)
	}
	return ""
}

// diskObstacle returns a clause if a server with a quorum lacks a majority of working disks, or "".
func (in *Instant) diskObstacle(s *cluster.ServerView) string {
	hasRoom := func(voter *cluster.ServerView) bool { return !voter.DiskFull }
	isQuick := func(voter *cluster.ServerView) bool { return hasRoom(voter) && voter.DiskTime <= in.Timing.ElectionMax }
	switch {
	case in.connectedMajority(s, isQuick):
		return ""
	case in.connectedMajority(s, hasRoom):
		return "too many disks take longer than an election timeout for a write"
	}
	return "too many disks are full"
}

// leaderObstacle returns a clause with the reason why a leader does not commit, or "".
func (in *Instant) leaderObstacle(l *cluster.ServerView) string {
	switch {
	case in.Playback != nil: // a recording does not show its links and disks
		return ""
	case l.Paused:
		return "it is paused and sends no heartbeats"
	case !l.Quorum && !in.losesEverything():
		return in.reach(l).String()
	case in.lossObstacle() != "":
		return in.lossObstacle()
	}
	// A leader never sends an entry again that the follower has acknowledged. After a wipe, that
	// follower refuses all later entries until a new leader starts afresh.
	keepsItsEntries := func(voter *cluster.ServerView) bool {
		return voter == l || voter.Raft.Last() >= matchIndex(l, voter.ID)
	}
	if in.BrokenAssumptions && !in.connectedMajority(l, keepsItsEntries) {
		return "it needs a follower that has lost acknowledged entries"
	}
	return in.diskObstacle(l)
}

// latencyExceedsTimeout reports whether a typical round trip takes longer than any election.
func (in *Instant) latencyExceedsTimeout() bool {
	return in.Network.Latency.Min+in.Network.Latency.Max > in.Timing.ElectionMax && !in.Network.Uneven
}

// electionObstacle returns the wordings for a cluster without a leader in which no server can expect
// to win an election, or nil.
func (in *Instant) electionObstacle() []phrase {
	if in.Playback != nil {
		return nil
	}
	var candidates []*cluster.ServerView
	for i := range in.Servers {
		s := &in.Servers[i]
		if mayLead := s.Standing == cluster.Voter || s.Standing == cluster.Leaving; mayLead && s.Quorum {
			candidates = append(candidates, s)
		}
	}
	if len(candidates) == 0 {
		return in.noQuorum()
	}
	if len(in.voters(candidates[0])) == 1 && in.diskObstacle(candidates[0]) == "" {
		return nil // its own vote needs no message
	}
	if loss := in.lossObstacle(); loss != "" {
		return []phrase{compose("No server leads, and %v.", loss)}
	}
	if in.latencyExceedsTimeout() {
		roundTrip, timeout := (in.Network.Latency.Min + in.Network.Latency.Max).Milliseconds(), in.Timing.ElectionMax.Milliseconds()
		return []phrase{
			compose("No server leads. A vote needs a round trip of about %v ms, but an election times out within %v ms.", roundTrip, timeout),
			compose("No server leads: a vote takes about %v ms, and an election at most %v ms.", roundTrip, timeout),
		}
	}
	if !slices.ContainsFunc(candidates, func(s *cluster.ServerView) bool { return in.diskObstacle(s) == "" }) {
		return []phrase{compose("No server leads, and %v.", in.diskObstacle(candidates[0]))}
	}
	if in.followsRaft() && !slices.ContainsFunc(candidates, in.hasElectableLog) {
		return []phrase{compose("No server leads. Each one that reaches a majority is too far behind to win.")}
	}
	return nil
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

// availableVoters counts the voters that are up, and those of them that are not paused.
func (in *Instant) availableVoters() (up, running int) {
	up = count(in.Config.Voters, func(id raft.ID) bool { return in.Server(id) != nil && in.Server(id).Up })
	running = count(in.Config.Voters, func(id raft.ID) bool { return isRunning(in.Server(id)) })
	return up, running
}

// noQuorum is electionObstacle if no voter is connected to a majority.
func (in *Instant) noQuorum() []phrase {
	if !slices.ContainsFunc(in.Servers, func(s cluster.ServerView) bool { return s.Up }) {
		return []phrase{compose("All servers are down.")}
	}
	voters := in.Config.Voters
	up, running := in.availableVoters()
	if !isMajority(up, len(voters)) && in.campaignsInVain() {
		return []phrase{compose("With %v of %v servers up, no candidate gets a majority. Each timeout raises the term.", up, len(voters))}
	}
	verb := "reaches"
	for _, id := range voters {
		if s := in.Server(id); isRunning(s) && isMajority(in.reach(s).outgoing, len(voters)) {
			verb = "has two-way links to"
		}
	}
	tally := compose("Servers that are up: %v of %v.", up, len(voters))
	if isMajority(up, len(voters)) && !isMajority(running, len(voters)) {
		tally = compose("Servers that are paused: %v of %v.", up-running, len(voters))
	}
	noLeader := compose("No server leads, and none %v a majority.", verb)
	return []phrase{compose("%v %v", noLeader, tally), noLeader}
}

// campaignsInVain reports whether a voter starts a new term with each timeout, and no vote of a
// crashed server can still help a candidate. With pre-vote, the terms would stay.
func (in *Instant) campaignsInVain() bool {
	isDown := func(id raft.ID) bool { return in.Server(id) == nil || !in.Server(id).Up }
	campaigns := false
	for i := range in.Servers {
		s := &in.Servers[i]
		if s.Up && slices.ContainsFunc(s.Raft.Votes, isDown) {
			return false
		}
		campaigns = campaigns || isRunning(s) && s.Standing == cluster.Voter && s.Election.Running && !s.DiskFull
	}
	voteOnItsWay := slices.ContainsFunc(in.InFlight, func(m cluster.MessageView) bool {
		_, isVote := m.Payload.(*raft.RequestVoteReply)
		return isVote && isDown(m.From.Server)
	})
	return campaigns && !voteOnItsWay && in.followsRaft() && slices.Contains(in.Without, preVote)
}

// isBlocked reports whether neither the leader nor an election can be expected to commit an entry.
func (in *Instant) isBlocked() bool {
	l := in.Leader()
	return (l == nil || in.leaderObstacle(l) != "") && in.electionObstacle() != nil
}

// obstacle describes a leader that does not commit, or a cluster that does not elect one.
func (in *Instant) obstacle() fact {
	l := in.Leader()
	if l == nil {
		if wordings := in.electionObstacle(); wordings != nil {
			return describe(wordings...)
		}
		return fact{}
	}
	switch clause := in.leaderObstacle(l); {
	case clause == "":
		return fact{}
	case l.Paused:
		return describe(compose("%v leads term %v, but %v.", l.ID, l.Raft.Term, clause)).by(l.ID)
	default:
		return describe(compose("%v still leads term %v, but %v.", l.ID, l.Raft.Term, clause)).by(l.ID)
	}
}

// cannotCommit describes a leader that cannot reach a majority for an operation in its log. It waits
// until the entry has arrived at the followers that the leader reaches.
func (in *Instant) cannotCommit() fact {
	for i := range in.Servers {
		s := &in.Servers[i]
		if !leads(s) {
			continue
		}
		e := firstUncommittedCommand(s)
		if e == nil || !in.lacksMajority(s, e) || in.isOnItsWay(s, e) {
			continue
		}
		id, held, entry, r, copies, certain := s.ID, *e, entryNoun(e), in.reach(s), in.copies(s, e), in.followsRaft()
		t := topic{kind: topicCannotCommit, server: id, term: s.Raft.Term}
		f := say(major, t, compose("%v has %v in its log, but %v.", id, entry, r))
		switch {
		case certain && copies == r.twoWay:
			text := compose("%v cannot commit %v: %v", id, entry, r)
			f = say(major, t, compose("%v, which is no majority.", text), compose("%v.", text)).counting(copies, r.voters)
		case certain:
			f = say(major, t, compose("%v cannot commit %v, which is in %v of %v logs: %v.", id, entry, copies, r.voters, r),
				compose("%v cannot commit %v, which is in %v of %v logs: it %v only %v.", id, entry, copies, r.voters, r.verb(), r.twoWay)).counting(copies, r.voters)
		}
		return f.by(id).withTone(Warning).about(entry).while(func(in *Instant) bool {
			s := in.Server(id)
			pending := leads(s) && stores(s, &held) && s.Raft.Commit < held.Index
			sameCounts := pending && in.reach(s) == r && in.copies(s, &held) == copies
			return sameCounts && certain == in.followsRaft() && in.lacksMajority(s, &held)
		})
	}
	return fact{}
}

// copies counts the voters of a leader that have an entry in their log.
func (in *Instant) copies(leader *cluster.ServerView, e *raft.Entry) int {
	return count(in.voters(leader), func(id raft.ID) bool { return stores(in.Server(id), e) })
}

// isOnItsWay reports whether a follower that is connected to a leader still lacks an entry.
func (in *Instant) isOnItsWay(leader *cluster.ServerView, e *raft.Entry) bool {
	return slices.ContainsFunc(in.voters(leader), func(id raft.ID) bool {
		return in.connected(leader, in.Server(id)) && !stores(in.Server(id), e)
	})
}

// lacksMajority reports whether the voters that are connected to a leader are no majority, even with
// those whose acknowledgement of an entry has arrived or may still arrive.
func (in *Instant) lacksMajority(leader *cluster.ServerView, e *raft.Entry) bool {
	changesVoters := leader.Raft.ConfigIndex > leader.Raft.Commit
	if leader.Quorum || leader.Paused || changesVoters || in.Playback != nil || in.losesEverything() {
		return false
	}
	voters := in.voters(leader)
	possible := count(voters, func(id raft.ID) bool {
		return hasAcknowledged(leader, id, e) || in.connected(leader, in.Server(id)) || in.mayAcknowledge(leader, id, e)
	})
	return !isMajority(possible, len(voters))
}

// mayAcknowledge reports whether the acknowledgement of a follower that is not connected to a leader
// can still arrive. A follower that stores the entry may have sent it before its crash, or may yet
// send it over a link that works in one direction.
func (in *Instant) mayAcknowledge(leader *cluster.ServerView, id raft.ID, e *raft.Entry) bool {
	if !in.linkWorks(id, leader.ID) {
		return false
	}
	return stores(in.Server(id), e) || slices.ContainsFunc(in.InFlight, func(m cluster.MessageView) bool {
		reply, ok := m.Payload.(*raft.AppendEntriesReply)
		return ok && m.From.Server == id && m.To.Server == leader.ID && reply.Success && reply.Index >= e.Index
	})
}

// cutOffClient describes a client that cannot reach the leader, when all others are done.
func (in *Instant) cutOffClient() fact {
	l := in.Leader()
	i := slices.IndexFunc(in.Clients, func(c cluster.ClientView) bool { return c.Busy })
	if l == nil || i < 0 || in.hasWaitingClient(l) {
		return fact{}
	}
	c := &in.Clients[i]
	op := operationNoun(c.ID, c.Seq, c.Op)
	text := compose("%v still waits for the result of %v: it is cut off from the leader, %v.", c.ID, op.owned(), l.ID)
	return describe(text).by(l.ID).about(op)
}
