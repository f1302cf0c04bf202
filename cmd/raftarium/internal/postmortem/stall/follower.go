package stall

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// laggingFollower returns a follower that lacks a commit of the leader, or nil. It is the server of the
// violation, or else a member that is connected to the leader and has not advanced for long.
func (a *analysis) laggingFollower() *cluster.ServerView {
	if a.violation.Server != raft.None {
		if s := a.view.Server(a.violation.Server); a.isBehind(s) {
			return s
		}
		return nil
	}
	if stuck := a.stuckFollowers(); len(stuck) > 0 {
		return a.view.Server(stuck[0])
	}
	return nil
}

// isBehind reports whether a server runs and lacks a commit of the leader.
func (a *analysis) isBehind(s *cluster.ServerView) bool {
	return runs(s) && s.Raft.Commit < a.leader.Raft.Commit
}

// stuckFollowers returns the members that are behind, are connected to the leader, and have not advanced for long.
func (a *analysis) stuckFollowers() (stuck []raft.ID) {
	for _, id := range a.config(a.leader).Members() {
		connected := !a.isCut(script.Endpoint{Server: id}, script.Endpoint{Server: a.leader.ID})
		if a.isBehind(a.view.Server(id)) && connected && a.isLong(a.judge.AdvancedAt(id)) {
			stuck = append(stuck, id)
		}
	}
	return stuck
}

// lagging describes a follower that does not catch up.
func (a *analysis) lagging(s *cluster.ServerView) Section {
	leader, l := &a.leader.Raft, a.leadership()
	since := a.judge.AdvancedAt(s.ID)
	from := a.countFrom(max(since, l.from))
	section := a.replication(l, []raft.ID{s.ID}, from)
	section.Heading = fmt.Sprintf("%s has not advanced since %s: its log ends at %d, and its commitIndex is %d. %s leads term %d, and has committed up to %d. Since %s:",
		words.Upper(s.ID), Time(since), s.Raft.Last(), s.Raft.Commit, words.Upper(l.server), l.term, leader.Commit, Time(from))

	if next := s.Raft.Last() + 1; next < leader.FirstIndex() {
		section.remark(fmt.Sprintf("%s has entry %d only in its snapshot", words.Upper(l.server), next))
	}
	if own, leaders := s.Raft.Entry(s.Raft.Last()), leader.Entry(s.Raft.Last()); own != nil && leaders != nil && own.Term != leaders.Term {
		section.remark(fmt.Sprintf("Entry %d has term %d at %s, and term %d at %s", own.Index, own.Term, words.Upper(s.ID), leaders.Term, words.Upper(l.server)))
	}
	a.addOtherStuckFollowers(&section, s.ID)
	return section
}

// addOtherStuckFollowers names the stuck followers besides the described one. If there are any, the cause is
// more likely at the leader.
func (a *analysis) addOtherStuckFollowers(section *Section, described raft.ID) {
	others := slices.DeleteFunc(a.stuckFollowers(), func(id raft.ID) bool { return id == described })
	if len(others) == 0 {
		return
	}
	var since netsim.Time
	for _, id := range others {
		since = max(since, a.judge.AdvancedAt(id))
	}
	verb := "has"
	if len(others) > 1 {
		verb = "have"
	}
	section.remark(fmt.Sprintf("%s %s not advanced since %s either", words.List(names(others)), verb, Time(since)))
}

// replication returns a section without a heading: the messages between a leader and some followers since a time.
func (a *analysis) replication(l *leadership, followers []raft.ID, from netsim.Time) (section Section) {
	leader := a.view.Server(l.server)
	own := statement{server: l.server}
	own.addDisk(leader)
	statements := []statement{own}

	example := ""
	for _, id := range followers {
		st := statement{server: id}
		if s := a.view.Server(id); !st.addAbsence(s) {
			e := a.appendExchange(l, id, from)
			describeAppends(&st, &e, l, s.Raft.Last() < leader.Raft.Last())
			st.addDisk(s)
			isBehind := s.Raft.Commit < leader.Raft.Commit
			refuses := len(filter(e.replies, isRefusal)) > 1
			getsChunks := len(filter(e.requests, is[*raft.InstallSnapshot])) > 0
			if example == "" && (refuses || getsChunks || (isBehind && len(followers) == 1)) {
				example = lastRequest(&e, id)
			}
		}
		statements = append(statements, st)
	}
	section.Rows = a.rows(statements)
	if example != "" {
		section.remark(example)
	}
	return section
}

// lastRequest describes the last chunk of a snapshot that has reached a follower. Without one, it describes the
// last AppendEntries, and the hint in the last reply if that is a refusal. It returns "" if nothing has arrived.
func lastRequest(e *exchange, follower raft.ID) string {
	arrived := filter(e.requests, hasArrived)
	if len(arrived) == 0 {
		return ""
	}
	if chunks := filter(arrived, is[*raft.InstallSnapshot]); len(chunks) > 0 {
		chunk := slices.MaxFunc(chunks, byArrival).Payload.(*raft.InstallSnapshot)
		return fmt.Sprintf("The last chunk at %s had offset %d", words.Upper(follower), chunk.Offset)
	}

	request := slices.MaxFunc(arrived, byArrival).Payload.(*raft.AppendEntries)
	text := fmt.Sprintf("The last AppendEntries at %s had prevLogIndex %d and leaderCommit %d", words.Upper(follower), request.PrevIndex, request.Commit)
	if n := len(e.replies); n > 0 && isRefusal(&e.replies[n-1]) {
		if hint := e.replies[n-1].Payload.(*raft.AppendEntriesReply).ConflictIndex; hint != 0 {
			text += fmt.Sprintf(". The last refusal suggested index %d", hint)
		}
	}
	return text
}

// appendExchange returns the entries, heartbeats and snapshots that a follower was sent in a leadership since
// a time. Those that were sent earlier count too if they have arrived since then.
func (a *analysis) appendExchange(l *leadership, follower raft.ID, from netsim.Time) exchange {
	// Later replies may belong to the next leadership of the same server.
	until := never
	if i := slices.IndexFunc(a.leaderships, func(next leadership) bool { return next.server == l.server && next.from > l.from }); i >= 0 {
		until = a.leaderships[i].from
	}
	isRequest := func(m *message) bool {
		isRecent := m.Sent >= from || (hasArrived(m) && m.At >= from)
		return (is[*raft.AppendEntries](m) || is[*raft.InstallSnapshot](m)) && isRecent && m.Sent < until
	}
	isReply := func(m *message) bool {
		return (is[*raft.AppendEntriesReply](m) || is[*raft.InstallSnapshotReply](m)) && m.Sent < until
	}
	return a.exchange(serverNode(l.server), serverNode(follower), isRequest, isReply)
}

func isAcknowledgement(m *message) bool {
	reply, ok := m.Payload.(*raft.AppendEntriesReply)
	return ok && reply.Success
}

// isRefusal reports whether a message refuses an AppendEntries because of the logs.
func isRefusal(m *message) bool {
	reply, ok := m.Payload.(*raft.AppendEntriesReply)
	return ok && !reply.Success && !reply.RefusesTerm()
}

func isHeartbeat(m *message) bool {
	request, ok := m.Payload.(*raft.AppendEntries)
	return ok && len(request.Entries) == 0
}

func hasEntries(m *message) bool { return is[*raft.AppendEntries](m) && !isHeartbeat(m) }

// describeAppends adds what a follower got from its leader, and what it replied.
func describeAppends(st *statement, e *exchange, l *leadership, lacksEntries bool) {
	arrived, missing := filter(e.requests, hasArrived), filter(e.requests, e.isMissing)
	switch {
	case len(e.requests) == 0:
		st.add("was sent no AppendEntries")
	case len(arrived) == 0:
		st.add("got none of %s (%s)", st.plural(len(e.requests), "message", "messages"), fates(e.requests))
	default:
		st.add("got %s", contents(st, arrived))
		if lacksEntries && len(filter(arrived, isHeartbeat)) == len(arrived) {
			st.extend(" but no entry")
		}
		e.describeReplies(st, appendOutcomes(e.replies, l.term))
		chunks, chunkReplies := filter(arrived, is[*raft.InstallSnapshot]), filter(e.replies, is[*raft.InstallSnapshotReply])
		if len(chunks) > 0 && len(chunkReplies) == 0 && len(e.replies) > 0 && lacksEntries {
			st.add("sent no InstallSnapshotReply")
		}
		inTime := func(m message) bool { return hasArrived(&m) && m.ID <= l.last.ID }
		if l.ended && len(filter(e.replies, hasArrived)) > 0 && !slices.ContainsFunc(e.replies, inTime) {
			st.add("no reply arrived before %s stepped down", words.Upper(l.server))
		}
		if len(missing) > 0 {
			st.add("%s did not reach it (%s)", st.plural(len(missing), "message", "messages"), fates(missing))
		}
	}
	e.describeNetwork(st)
}

// contents counts a leader's messages by their kinds.
func contents(st *statement, requests []message) string {
	var items []string
	if heartbeats := filter(requests, isHeartbeat); len(heartbeats) > 0 {
		items = append(items, st.plural(len(heartbeats), "heartbeat", "heartbeats"))
	}
	if appends := filter(requests, hasEntries); len(appends) > 0 {
		var indexes []raft.Index
		for _, m := range appends {
			request := m.Payload.(*raft.AppendEntries)
			indexes = append(indexes, request.PrevIndex+1, request.PrevIndex+raft.Index(len(request.Entries)))
		}
		items = append(items, fmt.Sprintf("%s AppendEntries with %s", st.count(len(appends)), entries(slices.Min(indexes), slices.Max(indexes))))
	}
	if chunks := filter(requests, is[*raft.InstallSnapshot]); len(chunks) > 0 {
		items = append(items, st.plural(len(chunks), "chunk", "chunks")+" of "+snapshots(chunks))
	}
	return words.List(items)
}

// snapshots names the snapshots of some chunks. For a single one, it says how many of its bytes they have.
func snapshots(chunks []message) string {
	indexes, _ := tally(chunks, func(m *message) raft.Index { return m.Payload.(*raft.InstallSnapshot).LastIndex })
	if len(indexes) > 1 {
		return fmt.Sprintf("%d different snapshots", len(indexes))
	}
	type span struct{ offset, length uint64 }
	spans, _ := tally(chunks, func(m *message) span {
		chunk := m.Payload.(*raft.InstallSnapshot)
		return span{chunk.Offset, uint64(len(chunk.Data))}
	})
	slices.SortFunc(spans, func(x, y span) int { return cmp.Compare(x.offset, y.offset) })
	var covered, end uint64
	for _, s := range spans {
		next := max(end, s.offset+s.length)
		covered += next - max(end, s.offset)
		end = next
	}
	return fmt.Sprintf("the snapshot up to %d (%d of its %d bytes)", indexes[0], covered, chunks[0].Payload.(*raft.InstallSnapshot).Size)
}

// appendOutcomes returns the function that classifies the replies to the leader of a term. The details of a
// class cover all of its replies, so that a changing index does not make a class of each reply.
func appendOutcomes(replies []message, term raft.Term) func(*message) outcome {
	var acknowledged raft.Index
	var refused []raft.Index
	var otherTerms []raft.Term
	var bytes []uint64
	for _, m := range replies {
		if t := termOf(&m); t != term {
			otherTerms = append(otherTerms, t)
			continue
		}
		switch reply := m.Payload.(type) {
		case *raft.InstallSnapshotReply:
			bytes = append(bytes, reply.Have)
		case *raft.AppendEntriesReply:
			if reply.Success {
				acknowledged = max(acknowledged, reply.Index)
			} else {
				refused = append(refused, reply.Index)
			}
		}
	}

	otherTerm := outcome{"replied", " with term " + valueRange(otherTerms)}
	chunkReply := outcome{"replied", " that it has " + valueRange(bytes) + " bytes"}
	acknowledgement := outcome{"acknowledged", fmt.Sprintf(", up to index %d", acknowledged)}
	refusal := outcome{"refused", ", at index " + valueRange(refused)}
	return func(m *message) outcome {
		switch {
		case termOf(m) != term:
			return otherTerm
		case is[*raft.InstallSnapshotReply](m):
			return chunkReply
		case isAcknowledgement(m):
			return acknowledgement
		}
		return refusal
	}
}

// valueRange returns the range of some numbers: "3" or "3-5".
func valueRange[N ~uint64](values []N) string {
	if len(values) == 0 {
		return ""
	}
	least, most := slices.Min(values), slices.Max(values)
	if least == most {
		return fmt.Sprint(uint64(least))
	}
	return fmt.Sprintf("%d-%d", least, most)
}
