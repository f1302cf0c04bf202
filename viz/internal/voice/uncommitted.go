package voice

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// This file describes an entry that its leader does not commit.

// slowCommit describes an operation that the leader cannot commit before slow disks have written it.
func (in *Instant) slowCommit() fact {
	l := in.Leader()
	if l == nil {
		return fact{}
	}
	e := firstUncommittedCommand(l)
	if e == nil || in.hasQuickDisks(l) && !in.awaitsEarlierWrites(l) || !in.awaitsDisks(l, e) {
		return fact{}
	}
	id, held, entry, disks := l.ID, *e, entryNoun(e), in.awaitedDisks(l, e)
	waits := compose("%v's commit of %v waits for %v", id, entry, disks)
	t := topic{kind: topicSlowCommit, term: l.Raft.Term}
	f := say(major, t, compose("%v: a majority must write it first.", waits), compose("%v.", waits)).withRemedy(SpeedUpDisks)
	if in.hasQuickDisks(l) {
		f = say(major, t, compose("%v.", waits))
	}
	return f.by(id).about(entry).while(func(in *Instant) bool {
		s := in.Server(id)
		waits := leads(s) && stores(s, &held) && in.awaitsDisks(s, &held)
		return waits && in.awaitedDisks(s, &held).text == disks.text
	})
}

// awaitedDisks names the slow disks that have yet to write an entry of a leader, or else their earlier writes.
func (in *Instant) awaitedDisks(l *cluster.ServerView, e *raft.Entry) phrase {
	if in.hasQuickDisks(l) {
		return compose("writes that began while the disks were slow")
	}
	var slow []raft.ID
	for _, id := range in.voters(l) {
		voter := in.Server(id)
		if !in.connected(l, voter) || voter.DiskFull || storesDurably(voter, e) {
			continue
		}
		if voter.DiskTime > in.longestTimeout(l) {
			slow = append(slow, id)
		}
	}
	if len(slow) == 1 {
		return compose("%v's slow disk", slow[0])
	}
	return compose("slow disks")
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
		wordings := []phrase{compose("%v has %v in its log, but %v.", id, entry, r)}
		switch cannot := compose("%v cannot commit %v", id, entry); {
		case certain && copies == r.twoWay:
			wordings = []phrase{compose("%v: %v, which is no majority.", cannot, r), compose("%v: %v.", cannot, r)}
		case certain:
			stored := compose("%v, which is in %v of %v logs", cannot, copies, r.voters)
			wordings = []phrase{compose("%v: %v.", stored, r), compose("%v: it %v only %v.", stored, r.verb(), r.twoWay)}
		}
		f, change := say(major, t, wordings...), in.firstChange()
		if s == in.Leader() {
			f = say(major, t, in.namingTheChange(wordings...)...)
		}
		if certain {
			f = f.counting(copies, r.voters)
		}
		return f.byMinority(id).withTone(Warning).about(entry).while(func(in *Instant) bool {
			s := in.Server(id)
			pending := leads(s) && stores(s, &held) && s.Raft.Commit < held.Index
			sameCounts := pending && in.reach(s) == r && in.copies(s, &held) == copies
			return sameCounts && certain == in.followsRaft() && in.firstChange().text == change.text && in.lacksMajority(s, &held)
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

// oldEntries describes an idle leader whose entries after its commit index are all from earlier terms.
// Without the no-op, they wait for a client. After a restart of all servers, this looks like a loss of data.
func (in *Instant) oldEntries() fact {
	l := in.Leader()
	if l == nil || l.Raft.Commit >= l.Raft.Last() || !in.lacksOwnEntry(l) || !in.followsFigure2() || in.hasObstacle(l) {
		return fact{}
	}
	text := compose("The old entries wait until %v commits an entry of its own term %v", l.ID, l.Raft.Term)
	return describe(compose("%v (section 5.4.2).", text), compose("%v.", text)).by(l.ID).withRemedy(in.ownTermRemedy(l))
}

// lacksOwnEntry reports whether a leader has no entry of its term, and no client is about to give it one.
func (in *Instant) lacksOwnEntry(l *cluster.ServerView) bool {
	return lastTerm(l) < l.Raft.Term && !in.hasWaitingClient(l) && !in.hasWorkload()
}

// ownTermRemedy returns the step that gives a leader an entry of its term, if it needs one.
func (in *Instant) ownTermRemedy(l *cluster.ServerView) Step {
	switch {
	case !in.lacksOwnEntry(l) || in.Active == 0:
		return NoStep
	case slices.ContainsFunc(in.Clients[:in.Active], func(c cluster.ClientView) bool { return in.clientReaches(c.ID, l.ID) }):
		return Fire
	}
	return Heal
}
