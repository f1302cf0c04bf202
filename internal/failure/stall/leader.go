package stall

import (
	"fmt"
	"slices"

	"raftarium/internal/sliceutil"
	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// currentLeader analyses and describes the running leader, which must exist.
type currentLeader struct{ *evidence }

// pendingSince returns when the leader began waiting for its next commit. Its commit index hasn't changed since.
func (c currentLeader) pendingSince() netsim.Time {
	return max(c.leadership().from, c.servers[c.leader.ID].pendingSince)
}

// isStuck reports whether the leader has had an uncommitted entry for at least longWait.
func (c currentLeader) isStuck() bool {
	return c.leader.Raft.Commit < c.leader.Raft.Last() && c.isLongAgo(c.pendingSince())
}

// needsSuccessor reports whether another server can reach a majority while the leader can't commit, because its disk is
// stuck, it can't reach a majority, or too few running servers remain in its term.
func (c currentLeader) needsSuccessor() bool {
	others := c.view.ServersWhere(func(s *cluster.ServerView) bool { return isRunning(s) && s.Quorum && s != c.leader })
	inTerm := c.view.ServersWhere(func(s *cluster.ServerView) bool { return isRunning(s) && s.Raft.Term <= c.leader.Raft.Term })
	config := c.config(c.leader)
	diskHangs := c.leader.DiskFull || c.leader.WriteLeft >= longWait
	cannotCommit := !c.leader.Quorum || !isMajority(config, inTerm) || (diskHangs && c.isStuck())
	return cannotCommit && len(others) > 0
}

// uncommitted describes a leader that isn't committing the entries in its log.
func (c currentLeader) uncommitted() Section {
	st := &c.leader.Raft
	since := c.pendingSince()
	from := c.countFrom(since)
	section := replication{c.evidence, c.leadership(), from}.section(c.otherVoters(c.leader))
	section.Heading = fmt.Sprintf("%s leads term %d, and has committed nothing since %s. To commit %s, it needs %s%s",
		words.Upper(c.leader.ID), st.Term, Time(since), words.Span(st.Commit+1, st.Last()), describeQuorum(c.config(c.leader)), repliesSince(from, since))

	if index := c.acknowledgedByMajority(); index > st.Commit {
		text := fmt.Sprintf("%s has enough acknowledgements for entry %d", words.Upper(c.leader.ID), index)
		if e := st.Entry(index); e != nil && e.Term != st.Term {
			text += fmt.Sprintf(", which is from term %d", e.Term)
		}
		section.remark(text)
	}
	return section
}

// acknowledgedByMajority returns the highest index that the leader knows to be on a majority of disks.
func (c currentLeader) acknowledgedByMajority() (highest raft.Index) {
	var stored [raft.MaxServers + 1]raft.Index
	stored[c.leader.ID] = c.leader.Durable
	for _, m := range c.messages {
		reply, ok := m.Payload.(*raft.AppendEntriesReply)
		if ok && reply.Success && reply.Term == c.leader.Raft.Term && m.Node == serverNode(c.leader.ID) && hasArrived(m) {
			stored[m.Peer] = max(stored[m.Peer], min(reply.Index, c.leader.Raft.Last()))
		}
	}
	for _, index := range stored {
		var holders []raft.ID
		for id := range stored {
			if stored[id] >= index {
				holders = append(holders, raft.ID(id))
			}
		}
		if isMajority(c.config(c.leader), holders) {
			highest = max(highest, index)
		}
	}
	return highest
}

// idle describes a leader with no long-pending entries. It lists the followers only if too few are replying, because
// reads need their replies too.
func (c currentLeader) idle() Section {
	st, l := &c.leader.Raft, c.leadership()
	since := max(l.from, c.servers[l.server].grewAt)
	from := c.countFrom(since)
	var section Section
	idle := c.isLongAgo(since) && st.Commit >= st.Last()
	if idle && !c.majorityReplies(from) {
		section = replication{c.evidence, l, from}.section(c.otherVoters(c.leader))
	}

	section.Heading = fmt.Sprintf("%s has led term %d since %s. Its log ends at %d, and its commitIndex is %d", words.Upper(l.server), l.term, Time(l.won), st.Last(), st.Commit)
	if idle {
		section.Heading = fmt.Sprintf("%s leads term %d, has committed its whole log, and has added no entry since %s", words.Upper(l.server), l.term, Time(since))
	}
	if len(section.Rows) > 0 {
		section.Heading += repliesSince(from, since)
	}
	if st.Applied > 0 && applied(c.leader) < st.Commit { // 0 may just mean that the machine doesn't report Applied
		section.remark(unapplied(c.view, c.leader).Heading)
	}
	if config := c.config(c.leader); len(config.Outgoing) > 0 {
		state := "joint"
		if st.ConfigIndex <= st.Commit {
			state = "joint and committed"
		}
		section.remark(fmt.Sprintf("Its configuration, from entry %d, is %s. It needs %s", st.ConfigIndex, state, describeQuorum(config)))
	}
	if st.Transferee != raft.None {
		section.remark(c.transfer(from))
	}
	return section
}

// transfer describes the leadership transfer that the leader reports.
func (c currentLeader) transfer(from netsim.Time) string {
	target := c.leader.Raft.Transferee
	text := fmt.Sprintf("It reports a transfer of leadership to %s, ", words.Upper(target))
	isRequest := func(m message) bool { return m.Sent >= from && is[*raft.TimeoutNow](m) }
	requests := c.exchange(serverNode(c.leader.ID), serverNode(target), isRequest, is[*raft.RequestVote]).requests
	if len(requests) == 0 {
		return text + "and has sent it no TimeoutNow since " + Time(from)
	}
	text += fmt.Sprintf("and has sent it TimeoutNow %s since %s", words.Times(len(requests)), Time(from))
	if missing := sliceutil.Filter(requests, hasNotArrived); len(missing) > 0 {
		text += fmt.Sprintf("; %d did not arrive (%s)", len(missing), whyMissing(missing))
	}
	return text
}

// majorityReplies reports whether a majority has acknowledged the leader since the given time.
func (c currentLeader) majorityReplies(from netsim.Time) bool {
	repliers := []raft.ID{c.leader.ID}
	for _, id := range c.otherVoters(c.leader) {
		e := replication{c.evidence, c.leadership(), from}.appendExchange(id)
		if slices.ContainsFunc(e.replies, func(m message) bool { return hasArrived(m) && isAcknowledgement(m) }) {
			repliers = append(repliers, id)
		}
	}
	return isMajority(c.config(c.leader), repliers)
}

// unapplied describes a server that has not applied all entries that it knows to be committed.
func unapplied(view *cluster.View, s *cluster.ServerView) Section {
	st := statement{server: s.ID}
	st.addDisk(s)
	heading := fmt.Sprintf("%s has commitIndex %d, but has not applied %s", words.Upper(s.ID), s.Raft.Commit, words.Span(applied(s)+1, s.Raft.Commit))
	return Section{Heading: heading, Rows: rows(view, []statement{st})}
}
