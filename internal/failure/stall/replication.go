package stall

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/internal/sliceutil"
	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/raft"
)

// replication describes the messages between a leader and its followers during a stall.
type replication struct {
	*evidence
	sender *leadership // current or past
	from   netsim.Time
}

// section describes the leader and the given followers. The caller adds the heading.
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
			refuses := len(sliceutil.Filter(e.replies, isRefusal)) > 1
			getsChunks := len(sliceutil.Filter(e.requests, is[*raft.InstallSnapshot])) > 0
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

// lastRequest describes the last snapshot chunk that reached the follower. Failing that, it describes the last
// AppendEntries, plus the conflict hint if the last reply was a refusal. It returns "" if nothing arrived.
func lastRequest(e *exchange, follower raft.ID) string {
	arrived := sliceutil.Filter(e.requests, hasArrived)
	if len(arrived) == 0 {
		return ""
	}
	if chunks := sliceutil.Filter(arrived, is[*raft.InstallSnapshot]); len(chunks) > 0 {
		chunk := slices.MaxFunc(chunks, byArrival).Payload.(*raft.InstallSnapshot)
		return fmt.Sprintf("The last chunk to reach %s had offset %d", words.Upper(follower), chunk.Offset)
	}

	request := slices.MaxFunc(arrived, byArrival).Payload.(*raft.AppendEntries)
	text := fmt.Sprintf("The last AppendEntries to reach %s had prevLogIndex %d and leaderCommit %d", words.Upper(follower), request.PrevIndex, request.Commit)
	if n := len(e.replies); n > 0 && isRefusal(e.replies[n-1]) {
		if hint := e.replies[n-1].Payload.(*raft.AppendEntriesReply).ConflictIndex; hint != 0 {
			text += fmt.Sprintf(". The last refusal suggested index %d", hint)
		}
	}
	return text
}

// appendExchange returns the entries, heartbeats and snapshots sent to a follower, with its replies. Requests sent
// before r.from count too if they have arrived since.
func (r replication) appendExchange(follower raft.ID) exchange {
	l := r.sender
	// Later replies may belong to the same server's next leadership.
	until := never
	if i := slices.IndexFunc(r.leaderships, func(next leadership) bool { return next.server == l.server && next.from > l.from }); i >= 0 {
		until = r.leaderships[i].from
	}
	isRequest := func(m message) bool {
		isRecent := m.Sent >= r.from || (hasArrived(m) && m.At >= r.from)
		return (is[*raft.AppendEntries](m) || is[*raft.InstallSnapshot](m)) && isRecent && m.Sent < until
	}
	isReply := func(m message) bool {
		return (is[*raft.AppendEntriesReply](m) || is[*raft.InstallSnapshotReply](m)) && m.Sent < until
	}
	return r.exchange(serverNode(l.server), serverNode(follower), isRequest, isReply)
}

func isAcknowledgement(m message) bool {
	reply, ok := m.Payload.(*raft.AppendEntriesReply)
	return ok && reply.Success
}

// isRefusal reports whether m rejects an AppendEntries because of a log mismatch.
func isRefusal(m message) bool {
	reply, ok := m.Payload.(*raft.AppendEntriesReply)
	return ok && !reply.Success && !reply.RefusesTerm()
}

func isHeartbeat(m message) bool {
	request, ok := m.Payload.(*raft.AppendEntries)
	return ok && len(request.Entries) == 0
}

func hasEntries(m message) bool { return is[*raft.AppendEntries](m) && !isHeartbeat(m) }

// describeAppends adds what a follower got from its leader, and what it replied.
func describeAppends(st *statement, e *exchange, l *leadership, lacksEntries bool) {
	arrived, missing := sliceutil.Filter(e.requests, hasArrived), sliceutil.Filter(e.requests, e.isMissing)
	switch {
	case len(e.requests) == 0:
		st.add("was sent no AppendEntries")
	case len(arrived) == 0:
		st.add("got none of %s (%s)", st.plural(len(e.requests), "message", "messages"), whyMissing(e.requests))
	default:
		st.add("got %s", summarizeRequests(st, arrived))
		if lacksEntries && len(sliceutil.Filter(arrived, isHeartbeat)) == len(arrived) {
			st.extend(" but no entry")
		}
		e.describeReplies(st, appendOutcomes(e.replies, l.term))
		chunks, chunkReplies := sliceutil.Filter(arrived, is[*raft.InstallSnapshot]), sliceutil.Filter(e.replies, is[*raft.InstallSnapshotReply])
		if len(chunks) > 0 && len(chunkReplies) == 0 && len(e.replies) > 0 && lacksEntries {
			st.add("sent no InstallSnapshotReply")
		}
		inTime := func(m message) bool { return hasArrived(m) && m.ID <= l.endEvent.ID }
		if l.ended && len(sliceutil.Filter(e.replies, hasArrived)) > 0 && !slices.ContainsFunc(e.replies, inTime) {
			st.add("no reply arrived before %s stepped down", words.Upper(l.server))
		}
		if len(missing) > 0 {
			st.add("%s did not reach it (%s)", st.plural(len(missing), "message", "messages"), whyMissing(missing))
		}
	}
	e.describeNetwork(st)
}

// summarizeRequests counts a leader's messages by kind.
func summarizeRequests(st *statement, requests []message) string {
	var items []string
	if heartbeats := sliceutil.Filter(requests, isHeartbeat); len(heartbeats) > 0 {
		items = append(items, st.plural(len(heartbeats), "heartbeat", "heartbeats"))
	}
	if appends := sliceutil.Filter(requests, hasEntries); len(appends) > 0 {
		var indexes []raft.Index
		for _, m := range appends {
			request := m.Payload.(*raft.AppendEntries)
			indexes = append(indexes, request.PrevIndex+1, request.PrevIndex+raft.Index(len(request.Entries)))
		}
		items = append(items, fmt.Sprintf("%s AppendEntries with %s", st.count(len(appends)), words.Span(slices.Min(indexes), slices.Max(indexes))))
	}
	if chunks := sliceutil.Filter(requests, is[*raft.InstallSnapshot]); len(chunks) > 0 {
		items = append(items, st.plural(len(chunks), "chunk", "chunks")+" of "+describeSnapshots(chunks))
	}
	return words.List(items)
}

// describeSnapshots says which snapshots the chunks belong to and, if there is only one, how many bytes they cover.
func describeSnapshots(chunks []message) string {
	indexes, _ := tally(chunks, func(m message) raft.Index { return m.Payload.(*raft.InstallSnapshot).LastIndex })
	if len(indexes) > 1 {
		return fmt.Sprintf("%d different snapshots", len(indexes))
	}
	type span struct{ offset, length uint64 }
	spans, _ := tally(chunks, func(m message) span {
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

// appendOutcomes returns a classifier for the replies to the given term's leader. Each outcome's detail summarizes all
// its replies, so that differing indexes don't split them into separate outcomes.
func appendOutcomes(replies []message, term raft.Term) func(message) outcome {
	var acknowledged raft.Index
	var refused []raft.Index
	var otherTerms []raft.Term
	var bytes []uint64
	for _, m := range replies {
		if t := termOf(m); t != term {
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
	return func(m message) outcome {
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

// valueRange formats the range of values, as in "3" or "3-5".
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
