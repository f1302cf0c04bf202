package voice

import (
	"cmp"
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// This file finds the reason why nothing commits. Only cannotCommit predicts. The other sentences
// state the obstacle as a fact, because a message in flight or a lucky timeout can still overcome it.

// heavyLoss is the share of lost messages from which the loss counts as an obstacle. Three of four
// requests then get no reply.
const heavyLoss = netsim.Always / 2

func (in *Instant) losesEverything() bool { return in.Network.Loss >= netsim.Always }

// obstacle is a reason why nothing commits, with the step that removes it. The zero value is none.
type obstacle struct {
	// wordings has a clause for the sentence about a leader, or whole sentences, the longest first.
	wordings []phrase
	remedy   Step // NoStep if no control helps
}

func newObstacle(remedy Step, format string, args ...any) obstacle {
	return obstacle{[]phrase{compose(format, args...)}, remedy}
}

func (o obstacle) exists() bool { return o.wordings != nil }

// withoutLeader turns a clause into the sentence for a cluster without a leader.
func (o obstacle) withoutLeader() obstacle {
	return newObstacle(o.remedy, "No server leads, and %v.", o.wordings[0])
}

// lossObstacle returns a heavy loss of messages.
func (in *Instant) lossObstacle() obstacle {
	switch {
	case in.losesEverything():
		return newObstacle(RepairNetwork, "the network loses every message")
	case in.Network.Loss >= heavyLoss:
		return newObstacle(RepairNetwork, "the network loses %v of all messages", in.Network.Loss)
	}
	return obstacle{}
}

// fullDisks returns the obstacle of a server with a quorum that lacks a majority of disks with room.
func (in *Instant) fullDisks(s *cluster.ServerView) obstacle {
	if in.connectedMajority(s, func(voter *cluster.ServerView) bool { return !voter.DiskFull }) {
		return obstacle{}
	}
	return newObstacle(FreeDisks, "too many disks are full")
}

// longestTimeout returns the true length of the longest election timeout on the clock of a server.
func (in *Instant) longestTimeout(s *cluster.ServerView) time.Duration {
	return s.Clock.True(in.Timing.ElectionMax)
}

// hasQuickDisks reports whether a connected majority completes a new write within an election timeout
// of a server.
func (in *Instant) hasQuickDisks(s *cluster.ServerView) bool {
	return in.connectedMajority(s, func(voter *cluster.ServerView) bool {
		return !voter.DiskFull && voter.DiskTime <= in.longestTimeout(s)
	})
}

// hasOverdueWrite reports whether a server still waits for a write that its disk would have completed at
// its present speed. A write keeps the duration with which it began.
func hasOverdueWrite(s *cluster.ServerView) bool {
	// New entries and a candidacy restart the election timer, so their write is at least as old as it.
	predatesTimer := s.Writing > 0 && (s.Durable < s.Raft.Last() || s.Raft.Role == raft.Candidate)
	age := s.Election.Total - s.Election.Left
	return predatesTimer && s.Election.Running && age > 2*s.DiskTime // a write can wait for one other
}

// awaitsOverdueWrites reports whether each connected majority has a disk that is full or has an overdue write.
func (in *Instant) awaitsOverdueWrites(s *cluster.ServerView) bool {
	return !in.connectedMajority(s, func(voter *cluster.ServerView) bool { return !voter.DiskFull && !hasOverdueWrite(voter) })
}

// hasObstacle reports whether a leader cannot be expected to commit.
func (in *Instant) hasObstacle(l *cluster.ServerView) bool { return in.leaderObstacle(l).exists() }

// leaderObstacle returns the reason why a leader does not commit. Slow disks are none, because they
// only delay its commits.
func (in *Instant) leaderObstacle(l *cluster.ServerView) obstacle {
	switch {
	case in.Playback != nil: // a recording does not show its links and disks
		return obstacle{}
	case l.Paused:
		return newObstacle(Resume, "it is paused and sends no heartbeats")
	case !l.Quorum && !in.losesEverything():
		return newObstacle(in.quorumRemedy(in.voters(l)), "%v", in.reach(l))
	case in.Network.Loss >= heavyLoss:
		return in.lossObstacle()
	}
	// A leader never sends an entry again that the follower has acknowledged. After a wipe, that
	// follower refuses all later entries until a new leader starts afresh.
	keepsItsEntries := func(voter *cluster.ServerView) bool {
		return voter == l || voter != nil && voter.Raft.Last() >= matchIndex(l, voter.ID)
	}
	if in.BrokenAssumptions && !in.connectedMajority(l, keepsItsEntries) {
		return newObstacle(in.remedyAmong(in.voters(l), keepsItsEntries), "it needs a follower that has lost acknowledged entries")
	}
	if full := in.fullDisks(l); full.exists() {
		return full
	}
	return in.heartbeatObstacle(l)
}

// latencyExceedsTimeout reports whether a typical round trip takes longer than any election of a server.
func (in *Instant) latencyExceedsTimeout(s *cluster.ServerView) bool {
	return in.Network.Latency.Min+in.Network.Latency.Max > in.longestTimeout(s) && !in.Network.Uneven
}

// electionObstacle returns the reason why no server can expect to win an election, as a sentence.
func (in *Instant) electionObstacle() obstacle {
	if in.Playback != nil {
		return obstacle{}
	}
	var candidates []*cluster.ServerView
	for i := range in.Servers {
		s := &in.Servers[i]
		if mayLead := s.Standing == cluster.Voter || s.Standing == cluster.Leaving; mayLead && s.Quorum {
			candidates = append(candidates, s)
		}
	}
	if len(candidates) == 0 {
		return obstacle{in.noQuorum(), cmp.Or(in.quorumRemedy(in.Config.Voters), in.quorumRemedy(in.Config.Outgoing))}
	}
	if len(in.voters(candidates[0])) == 1 && in.hasQuickDisks(candidates[0]) {
		return obstacle{} // its own vote needs no message
	}
	if loss := in.lossObstacle(); loss.exists() {
		return loss.withoutLeader()
	}
	slowest := slices.MinFunc(candidates, func(a, b *cluster.ServerView) int { return cmp.Compare(a.Clock, b.Clock) })
	if in.latencyExceedsTimeout(slowest) {
		roundTrip, timeout := (in.Network.Latency.Min + in.Network.Latency.Max).Milliseconds(), in.longestTimeout(slowest).Milliseconds()
		return obstacle{[]phrase{
			compose("No server leads. A vote needs a round trip of about %v ms, but an election times out within %v ms.", roundTrip, timeout),
			compose("No server leads: a vote takes about %v ms, and an election at most %v ms.", roundTrip, timeout),
		}, RepairNetwork}
	}
	if !slices.ContainsFunc(candidates, in.hasQuickDisks) {
		if !slices.ContainsFunc(candidates, func(s *cluster.ServerView) bool { return !in.fullDisks(s).exists() }) {
			return in.fullDisks(candidates[0]).withoutLeader()
		}
		return obstacle{[]phrase{
			compose("No server leads, and too many disks take longer than an election timeout for a write."),
			compose("No server leads, and too many disks are too slow for an election."),
		}, SpeedUpDisks}
	}
	if in.followsRaft() && !slices.ContainsFunc(candidates, in.hasElectableLog) {
		return newObstacle(in.quorumRemedy(in.Config.Voters), "No server leads. Each one that reaches a majority is too far behind to win.")
	}
	if !slices.ContainsFunc(candidates, func(s *cluster.ServerView) bool { return !in.awaitsOverdueWrites(s) }) {
		return newObstacle(NoStep, "too many disks are still busy with earlier writes").withoutLeader()
	}
	return obstacle{}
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
	return (l == nil || in.hasObstacle(l)) && in.electionObstacle().exists()
}

// presentObstacle returns the obstacle of the leader, or else that of the elections.
func (in *Instant) presentObstacle() obstacle {
	if l := in.Leader(); l != nil {
		return in.leaderObstacle(l)
	}
	return in.electionObstacle()
}

// stall describes a leader that does not commit, or a cluster that does not elect one.
func (in *Instant) stall() fact {
	switch l, o := in.Leader(), in.presentObstacle(); {
	case !o.exists():
		return fact{}
	case l == nil:
		return describe(o.wordings...)
	case l.Paused:
		return describe(compose("%v leads term %v, but %v.", l.ID, l.Raft.Term, o.wordings[0])).by(l.ID)
	default:
		return describe(compose("%v still leads term %v, but %v.", l.ID, l.Raft.Term, o.wordings[0])).by(l.ID)
	}
}

// slowCommit describes an operation that the leader cannot commit before slow disks have written it.
func (in *Instant) slowCommit() fact {
	l := in.Leader()
	if l == nil {
		return fact{}
	}
	e := firstUncommittedCommand(l)
	if e == nil || in.hasQuickDisks(l) && !in.awaitsOverdueWrites(l) || !in.awaitsDisks(l, e) {
		return fact{}
	}
	id, held, entry := l.ID, *e, entryNoun(e)
	text := compose("%v's commit of %v waits for slow disks: a majority must write it first.", id, entry)
	return say(major, topic{kind: topicSlowCommit, term: l.Raft.Term}, text).by(id).about(entry).while(func(in *Instant) bool {
		s := in.Server(id)
		return leads(s) && stores(s, &held) && in.awaitsDisks(s, &held)
	})
}

// awaitsDisks reports whether no majority has written an entry, and each one has a slow or busy disk.
func (in *Instant) awaitsDisks(l *cluster.ServerView, e *raft.Entry) bool {
	isIdle := func(voter *cluster.ServerView) bool { return voter.Writing == 0 && !voter.DiskFull }
	canWrite := in.hasQuickDisks(l) && in.connectedMajority(l, isIdle)
	if canWrite || !in.followsRaft() || in.hasObstacle(l) || l.Raft.Commit >= e.Index {
		return false
	}
	voters := in.voters(l)
	return !isMajority(count(voters, func(id raft.ID) bool { return storesDurably(in.Server(id), e) }), len(voters))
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
		return f.byMinority(id).withTone(Warning).about(entry).while(func(in *Instant) bool {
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

// cutOffLearner describes a promotion that waits for a server which the leader does not reach.
func (in *Instant) cutOffLearner() fact {
	l := in.Leader()
	if l == nil || len(in.Changes) == 0 || in.hasObstacle(l) {
		return fact{}
	}
	c := &in.Changes[0] // a later change waits for this one
	if c.Taken || c.Verb != (script.Promote{}).Verb() {
		return fact{}
	}
	for _, id := range c.Servers {
		if s := in.Server(id); isRunning(s) && !in.connected(l, s) {
			f := say(major, membershipTopic, compose("%v is not promoted yet: it is cut off from the leader, %v.", id, l.ID))
			return f.by(id).while(func(in *Instant) bool { return in.cutOffLearner().Text == f.Text })
		}
	}
	return fact{}
}
