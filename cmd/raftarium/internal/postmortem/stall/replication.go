package stall

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/raft"
)

// replication describes the messages between a leader and its followers since a time.
type replication struct {
	*evidence
	sender *leadership // the present one or a past one
	from   netsim.Time
}

// section returns a section without a heading, about the leader and some followers.
func (r replication) section(followers []raft.ID) (section Section) {
	l := r.sender
	leader := r.view.Server(l.server)
	own := statement{server: l.server}
	own.addDisk(leader)
	statements := []statement{own}

	example := ""
	for _, id := range followers {
		st := statement{server: id}
		if s := r.view.Server(id); !st.addAbsence(s) {
			e := r.appendExchange(id)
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
	section.Rows = rows(r.view, statements)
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

// appendExchange returns the entries, heartbeats and snapshots that a follower was sent. Those that
// were sent before r.from count too if they have arrived since then.
func (r replication) appendExchange(follower raft.ID) exchange {
	l := r.sender
	// Later replies may belong to the next leadership of the same server.
	until := never
	if i := slices.IndexFunc(r.leaderships, func(next leadership) bool { return next.server == l.server && next.from > l.from }); i >= 0 {
		until = r.leaderships[i].from
	}
	isRequest := func(m *message) bool {
		isRecent := m.Sent >= r.from || (hasArrived(m) && m.At >= r.from)
		return (is[*raft.AppendEntries](m) || is[*raft.InstallSnapshot](m)) && isRecent && m.Sent < until
	}
	isReply := func(m *message) bool {
		return (is[*raft.AppendEntriesReply](m) || is[*raft.InstallSnapshotReply](m)) && m.Sent < until
	}
	return r.exchange(serverNode(l.server), serverNode(follower), isRequest, isReply)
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
