package voice

import (
	"fmt"
	"slices"
	"time"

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

// electionObstacle returns the sentence for a cluster without a leader in which no server can expect
// to win an election, or "".
func (in *Instant) electionObstacle() string {
	if in.Playback != nil {
		return ""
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
		return "" // its own vote needs no message
	}
	if loss := in.lossObstacle(); loss != "" {
		return "No server leads, and " + loss + "."
	}
	if roundTrip := in.Network.Latency.Min + in.Network.Latency.Max; roundTrip > in.Timing.ElectionMax && !in.Network.Uneven {
		return fmt.Sprintf("No server leads. A vote needs a round trip of about %d ms, but an election times out within %d ms.",
			roundTrip/time.Millisecond, in.Timing.ElectionMax/time.Millisecond)
	}
	if !slices.ContainsFunc(candidates, func(s *cluster.ServerView) bool { return in.diskObstacle(s) == "" }) {
		return "No server leads, and " + in.diskObstacle(candidates[0]) + "."
	}
	if in.followsRaft() && !slices.ContainsFunc(candidates, in.hasElectableLog) {
		return "No server leads. Each server that reaches a majority has a log that is too far behind to win."
	}
	return ""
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

// noQuorum is electionObstacle if no voter is connected to a majority. It proposes the remedy.
func (in *Instant) noQuorum() string {
	voters := in.Config.Voters
	up := count(voters, func(id raft.ID) bool { return in.Server(id) != nil && in.Server(id).Up })
	running := count(voters, func(id raft.ID) bool { return isRunning(in.Server(id)) })
	if !slices.ContainsFunc(in.Servers, func(s cluster.ServerView) bool { return s.Up }) {
		return "All servers are down."
	}
	verb := "reaches"
	for _, id := range voters {
		if s := in.Server(id); isRunning(s) && isMajority(in.reach(s).outgoing, len(voters)) {
			verb = "has two-way links to"
		}
	}
	tally, remedy := fmt.Sprintf("Servers that are up: %d of %d.", up, len(voters)), ""
	switch {
	case !isMajority(up, len(voters)):
		remedy = " Restart a server."
	case !isMajority(running, len(voters)):
		tally, remedy = fmt.Sprintf("Servers that are paused: %d of %d.", up-running, len(voters)), " Resume a server."
	case len(in.Network.Cuts) > 0:
		remedy = " Press Heal."
	}
	if !in.Invite {
		remedy = ""
	}
	return fmt.Sprintf("No server leads, and none %s a majority. %s%s", verb, tally, remedy)
}

// isBlocked reports whether neither the leader nor an election can be expected to commit an entry.
func (in *Instant) isBlocked() bool {
	l := in.Leader()
	return (l == nil || in.leaderObstacle(l) != "") && in.electionObstacle() != ""
}

// obstacle describes a leader that does not commit, or a cluster that does not elect one.
func (in *Instant) obstacle() fact {
	l := in.Leader()
	if l == nil {
		return describe(in.electionObstacle())
	}
	switch clause := in.leaderObstacle(l); {
	case clause == "":
		return fact{}
	case l.Paused:
		return describe(fmt.Sprintf("S%d leads term %d, but %s.", l.ID, l.Raft.Term, clause))
	default:
		return describe(fmt.Sprintf("S%d still leads term %d, but %s.", l.ID, l.Raft.Term, clause))
	}
}

// cannotCommit describes a leader that cannot reach a majority for an operation in its log.
func (in *Instant) cannotCommit() fact {
	for i := range in.Servers {
		s := &in.Servers[i]
		if !leads(s) {
			continue
		}
		e := firstUncommittedCommand(s)
		if e == nil || !in.lacksMajority(s, e) {
			continue
		}
		id, held, entry, r, certain := s.ID, *e, entryNoun(e), in.reach(s), in.followsRaft()
		texts := []string{fmt.Sprintf("S%d has %v in its log, but %v.", id, entry, r)}
		if certain {
			text := fmt.Sprintf("S%d cannot commit %v: %v", id, entry, r)
			texts = []string{text + ", which is no majority.", text + "."}
		}
		t := topic{kind: topicCannotCommit, server: id, term: s.Raft.Term}
		return say(major, t, texts...).withTone(Warning).about(entry).while(func(in *Instant) bool {
			s := in.Server(id)
			pending := leads(s) && stores(s, &held) && s.Raft.Commit < held.Index
			return pending && certain == in.followsRaft() && in.reach(s) == r && in.lacksMajority(s, &held)
		})
	}
	return fact{}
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
	text := fmt.Sprintf("C%d still waits for the result of %s: it is cut off from the leader, S%d.", c.ID, op.own, l.ID)
	if in.Invite {
		return describe(text+" Press Heal.", text).about(op)
	}
	return describe(text).about(op)
}
