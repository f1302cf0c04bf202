package stall

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// presentLeader judges and describes the running leader. There must be one.
type presentLeader struct{ *evidence }

// pendingSince returns a time since which the leader's commit index has not changed.
func (p presentLeader) pendingSince() netsim.Time {
	return max(p.leadership().from, p.servers[p.leader.ID].pendingSince)
}

// isStuck reports whether the leader has had an uncommitted entry for long.
func (p presentLeader) isStuck() bool {
	return p.leader.Raft.Commit < p.leader.Raft.Last() && p.isLong(p.pendingSince())
}

// needsSuccessor reports whether the other servers could elect a leader, and the present one cannot
// commit: its disk hangs, it reaches no majority, or a majority has left its term.
func (p presentLeader) needsSuccessor() bool {
	var others, inTerm []raft.ID
	for i := range p.view.Servers {
		s := &p.view.Servers[i]
		if runs(s) && s.Quorum && s != p.leader {
			others = append(others, s.ID)
		}
		if runs(s) && s.Raft.Term <= p.leader.Raft.Term {
			inTerm = append(inTerm, s.ID)
		}
	}
	config := p.config(p.leader)
	diskHangs := p.leader.DiskFull || p.leader.WriteLeft >= longWait
	cannotCommit := !p.leader.Quorum || !isMajority(config, inTerm) || (diskHangs && p.isStuck())
	return cannotCommit && len(others) > 0
}

// uncommitted describes a leader that does not commit the entries in its log.
func (p presentLeader) uncommitted() Section {
	st := &p.leader.Raft
	since := p.pendingSince()
	from := p.countFrom(since)
	section := replication{p.evidence, p.leadership(), from}.section(p.otherVoters(p.leader))
	section.Heading = fmt.Sprintf("%s leads term %d, and has committed nothing since %s. For %s it needs %s%s",
		words.Upper(p.leader.ID), st.Term, Time(since), entries(st.Commit+1, st.Last()), majorities(p.config(p.leader)), repliesSince(from, since))

	if index := p.acknowledgedByMajority(); index > st.Commit {
		text := fmt.Sprintf("%s has enough acknowledgements for entry %d", words.Upper(p.leader.ID), index)
		if e := st.Entry(index); e != nil && e.Term != st.Term {
			text += fmt.Sprintf(", which is from term %d", e.Term)
		}
		section.remark(text)
	}
	return section
}

// acknowledgedByMajority returns the highest index that the leader knows to be on a majority of disks.
func (p presentLeader) acknowledgedByMajority() (highest raft.Index) {
	var stored [raft.MaxServers + 1]raft.Index
	stored[p.leader.ID] = p.leader.Durable
	for i := range p.messages {
		m := &p.messages[i]
		reply, ok := m.Payload.(*raft.AppendEntriesReply)
		if ok && reply.Success && reply.Term == p.leader.Raft.Term && m.Node == serverNode(p.leader.ID) && hasArrived(m) {
			stored[m.Peer] = max(stored[m.Peer], min(reply.Index, p.leader.Raft.Last()))
		}
	}
	for _, index := range stored {
		var holders []raft.ID
		for id := range stored {
			if stored[id] >= index {
				holders = append(holders, raft.ID(id))
			}
		}
		if isMajority(p.config(p.leader), holders) {
			highest = max(highest, index)
		}
	}
	return highest
}

// idle describes a leader that has no old uncommitted entry. It lists the followers only if too few of
// them reply, because a read waits for their replies too.
func (p presentLeader) idle() Section {
	st, l := &p.leader.Raft, p.leadership()
	since := max(l.from, p.servers[l.server].grewAt)
	from := p.countFrom(since)
	var section Section
	idle := p.isLong(since) && st.Commit >= st.Last()
	if idle && !p.majorityReplies(from) {
		section = replication{p.evidence, l, from}.section(p.otherVoters(p.leader))
	}

	section.Heading = fmt.Sprintf("%s has led term %d since %s. Its log ends at %d, and its commitIndex is %d", words.Upper(l.server), l.term, Time(l.won), st.Last(), st.Commit)
	if idle {
		section.Heading = fmt.Sprintf("%s leads term %d, has committed its log, and has added no entry since %s", words.Upper(l.server), l.term, Time(since))
	}
	if len(section.Rows) > 0 {
		section.Heading += repliesSince(from, since)
	}
	if st.Applied > 0 && applied(p.leader) < st.Commit { // a machine that leaves Applied at 0 may not report it
		section.remark(unapplied(p.view, p.leader).Heading)
	}
	if config := p.config(p.leader); len(config.Outgoing) > 0 {
		state := "joint"
		if st.ConfigIndex <= st.Commit {
			state = "joint and committed"
		}
		section.remark(fmt.Sprintf("Its configuration, from entry %d, is %s. It needs %s", st.ConfigIndex, state, majorities(config)))
	}
	if st.Transferee != raft.None {
		section.remark(p.transfer(from))
	}
	return section
}

// transfer describes the leadership transfer that the leader reports.
func (p presentLeader) transfer(from netsim.Time) string {
	target := p.leader.Raft.Transferee
	text := fmt.Sprintf("It reports a transfer of leadership to %s, ", words.Upper(target))
	isRequest := func(m *message) bool { return m.Sent >= from && is[*raft.TimeoutNow](m) }
	requests := p.exchange(serverNode(p.leader.ID), serverNode(target), isRequest, is[*raft.RequestVote]).requests
	if len(requests) == 0 {
		return text + "and has sent it no TimeoutNow since " + Time(from)
	}
	text += fmt.Sprintf("and has sent it TimeoutNow %s since %s", times(len(requests)), Time(from))
	if missing := filter(requests, hasNotArrived); len(missing) > 0 {
		text += fmt.Sprintf("; %d did not arrive (%s)", len(missing), fates(missing))
	}
	return text
}

// majorityReplies reports whether the leader has had acknowledgements from a majority since a time.
func (p presentLeader) majorityReplies(from netsim.Time) bool {
	repliers := []raft.ID{p.leader.ID}
	for _, id := range p.otherVoters(p.leader) {
		e := replication{p.evidence, p.leadership(), from}.appendExchange(id)
		if slices.ContainsFunc(e.replies, func(m message) bool { return hasArrived(&m) && isAcknowledgement(&m) }) {
			repliers = append(repliers, id)
		}
	}
	return isMajority(p.config(p.leader), repliers)
}

// unapplied describes a server that has not applied all entries that it knows to be committed.
func unapplied(view *cluster.View, s *cluster.ServerView) Section {
	st := statement{server: s.ID}
	st.addDisk(s)
	heading := fmt.Sprintf("%s has the commitIndex %d, but has not applied %s", words.Upper(s.ID), s.Raft.Commit, entries(applied(s)+1, s.Raft.Commit))
	return Section{Heading: heading, Rows: rows(view, []statement{st})}
}
