package stall

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// pendingSince returns a time since which the leader's commit index has not changed.
func (a *analysis) pendingSince() netsim.Time {
	return max(a.leadership().from, a.servers[a.leader.ID].pendingSince)
}

// leaderIsStuck reports whether the leader has had an uncommitted entry for long.
func (a *analysis) leaderIsStuck() bool {
	return a.leader.Raft.Commit < a.leader.Raft.Last() && a.isLong(a.pendingSince())
}

// leaderNeedsSuccessor reports whether the other servers could elect a leader, and the present one cannot
// commit: its disk hangs, it reaches no majority, or a majority has left its term.
func (a *analysis) leaderNeedsSuccessor() bool {
	var others, inTerm []raft.ID
	for i := range a.view.Servers {
		s := &a.view.Servers[i]
		if runs(s) && s.Quorum && s != a.leader {
			others = append(others, s.ID)
		}
		if runs(s) && s.Raft.Term <= a.leader.Raft.Term {
			inTerm = append(inTerm, s.ID)
		}
	}
	config := a.config(a.leader)
	diskHangs := a.leader.DiskFull || a.leader.WriteLeft >= longWait
	cannotCommit := !a.leader.Quorum || !isMajority(config, inTerm) || (diskHangs && a.leaderIsStuck())
	return cannotCommit && len(others) > 0
}

// uncommitted describes a leader that does not commit the entries in its log.
func (a *analysis) uncommitted() Section {
	st := &a.leader.Raft
	since := a.pendingSince()
	from := a.countFrom(since)
	section := a.replication(a.leadership(), a.otherVoters(a.leader), from)
	section.Heading = fmt.Sprintf("%s leads term %d, and has committed nothing since %s. For %s it needs %s%s",
		words.Upper(a.leader.ID), st.Term, Time(since), entries(st.Commit+1, st.Last()), majorities(a.config(a.leader)), repliesSince(from, since))

	if index := a.acknowledgedByMajority(); index > st.Commit {
		text := fmt.Sprintf("%s has enough acknowledgements for entry %d", words.Upper(a.leader.ID), index)
		if e := st.Entry(index); e != nil && e.Term != st.Term {
			text += fmt.Sprintf(", which is from term %d", e.Term)
		}
		section.remark(text)
	}
	return section
}

// repliesSince ends a heading with the start of the counts below it, unless the heading has named that time.
func repliesSince(from, named netsim.Time) string {
	if countedSince(from, named) == "" {
		return ""
	}
	return ". Since " + Time(from) + ":"
}

// acknowledgedByMajority returns the highest index that the leader knows to be on a majority of disks.
func (a *analysis) acknowledgedByMajority() (highest raft.Index) {
	var stored [raft.MaxServers + 1]raft.Index
	stored[a.leader.ID] = a.leader.Durable
	for i := range a.messages {
		m := &a.messages[i]
		reply, ok := m.Payload.(*raft.AppendEntriesReply)
		if ok && reply.Success && reply.Term == a.leader.Raft.Term && m.Node == serverNode(a.leader.ID) && hasArrived(m) {
			stored[m.Peer] = max(stored[m.Peer], min(reply.Index, a.leader.Raft.Last()))
		}
	}
	for _, index := range stored {
		var holders []raft.ID
		for id := range stored {
			if stored[id] >= index {
				holders = append(holders, raft.ID(id))
			}
		}
		if isMajority(a.config(a.leader), holders) {
			highest = max(highest, index)
		}
	}
	return highest
}

// idleLeader describes a leader that has no old uncommitted entry. It lists the followers only if too few of
// them reply, because a read waits for their replies too.
func (a *analysis) idleLeader() Section {
	st, l := &a.leader.Raft, a.leadership()
	since := max(l.from, a.servers[l.server].grewAt)
	from := a.countFrom(since)
	var section Section
	idle := a.isLong(since) && st.Commit >= st.Last()
	if idle && !a.majorityReplies(from) {
		section = a.replication(l, a.otherVoters(a.leader), from)
	}

	section.Heading = fmt.Sprintf("%s has led term %d since %s. Its log ends at %d, and its commitIndex is %d", words.Upper(l.server), l.term, Time(l.won), st.Last(), st.Commit)
	if idle {
		section.Heading = fmt.Sprintf("%s leads term %d, has committed its log, and has added no entry since %s", words.Upper(l.server), l.term, Time(since))
	}
	if len(section.Rows) > 0 {
		section.Heading += repliesSince(from, since)
	}
	if st.Applied > 0 && applied(a.leader) < st.Commit { // a machine that leaves Applied at 0 may not report it
		section.remark(a.unapplied(a.leader).Heading)
	}
	if config := a.config(a.leader); len(config.Outgoing) > 0 {
		state := "joint"
		if st.ConfigIndex <= st.Commit {
			state = "joint and committed"
		}
		section.remark(fmt.Sprintf("Its configuration, from entry %d, is %s. It needs %s", st.ConfigIndex, state, majorities(config)))
	}
	if st.Transferee != raft.None {
		section.remark(a.transfer(from))
	}
	return section
}

// transfer describes the leadership transfer that the leader reports.
func (a *analysis) transfer(from netsim.Time) string {
	target := a.leader.Raft.Transferee
	text := fmt.Sprintf("It reports a transfer of leadership to %s, ", words.Upper(target))
	isRequest := func(m *message) bool { return m.Sent >= from && is[*raft.TimeoutNow](m) }
	requests := a.exchange(serverNode(a.leader.ID), serverNode(target), isRequest, is[*raft.RequestVote]).requests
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
func (a *analysis) majorityReplies(from netsim.Time) bool {
	repliers := []raft.ID{a.leader.ID}
	for _, id := range a.otherVoters(a.leader) {
		e := a.appendExchange(a.leadership(), id, from)
		if slices.ContainsFunc(e.replies, func(m message) bool { return hasArrived(&m) && isAcknowledgement(&m) }) {
			repliers = append(repliers, id)
		}
	}
	return isMajority(a.config(a.leader), repliers)
}

// unapplied describes a server that has not applied all entries that it knows to be committed.
func (a *analysis) unapplied(s *cluster.ServerView) Section {
	st := statement{server: s.ID}
	st.addDisk(s)
	heading := fmt.Sprintf("%s has the commitIndex %d, but has not applied %s", words.Upper(s.ID), s.Raft.Commit, entries(applied(s)+1, s.Raft.Commit))
	return Section{Heading: heading, Rows: a.rows([]statement{st})}
}

// applied returns the last index that a server has applied. Either of its machines may leave the field out.
func applied(s *cluster.ServerView) raft.Index { return max(s.Raft.Applied, s.KV.Applied) }

// stepDowns returns the leaderships that have ended since a time while their servers ran, in the order of their starts.
func (a *analysis) stepDowns(from netsim.Time) (list []*leadership) {
	for i := range a.leaderships {
		if l := &a.leaderships[i]; l.steppedDown && l.to >= from {
			list = append(list, l)
		}
	}
	return list
}

// turnover describes leaders that do not last.
func (a *analysis) turnover(from netsim.Time, stepDowns []*leadership) Section {
	var events [raft.MaxServers + 1][]netsim.Record
	for _, l := range stepDowns {
		events[l.server] = append(events[l.server], l.last)
	}

	var statements []statement
	for id := range events {
		st := statement{server: raft.ID(id)}
		triggers, counts := tally(events[id], trigger)
		for i, text := range triggers {
			st.add("stepped down %s %s", st.times(counts[i]), text)
		}
		statements = append(statements, st)
	}
	heading := fmt.Sprintf("Leaders have stepped down %s since %s", times(len(stepDowns)), Time(from))
	return Section{Heading: heading, Rows: a.rows(statements)}
}

// pastLeader describes a leadership that has ended.
func (a *analysis) pastLeader(l *leadership) Section {
	from := a.countFrom(l.from)
	if from >= l.to {
		from = max(l.from, a.completeFrom)
	}
	heading := fmt.Sprintf("%s led term %d from %s to %s", words.Upper(l.server), l.term, Time(l.won), Time(l.to))
	if !l.commits {
		heading += ", and committed nothing"
	}
	s := a.view.Server(l.server)
	if !runs(s) {
		return Section{Heading: heading}
	}
	followers := a.otherVoters(s)
	if named := a.violation.Server; named != raft.None && named != s.ID && !slices.Contains(followers, named) {
		followers = append(followers, named) // a learner
	}
	section := a.replication(l, followers, from)
	section.Heading = fmt.Sprintf("%s. It needs %s%s", heading, majorities(a.config(s)), repliesSince(from, l.won))
	return section
}

// entries names a range of entries: "entry 3" or "entries 3-5".
func entries(first, last raft.Index) string {
	if first == last {
		return fmt.Sprintf("entry %d", first)
	}
	return fmt.Sprintf("entries %d-%d", first, last)
}
