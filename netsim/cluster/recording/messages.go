package recording

import (
	"slices"
	"time"

	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// Each message on the tape gets one row of track.flights, so its number is its row. A message that the
// visualizer cannot show gets an empty row. A flight counts as lost until its Deliver follows.
//
// The tape numbers servers from 0, as in Message.To and in a serverSet. A flight has their IDs, which begin at 1.

// send adds a message of a lab.
func (b *builder) send(s *server, e *tape.Event) {
	m := e.Message
	var request *flight // nil unless m is a reply
	if m.Request != tape.None {
		request = b.flights.at(row(m.Request))
	}
	badReceiver := serverID(m.To) == s.id || m.To >= len(b.servers)
	badRequest := request != nil && (request.reply || request.is(tape.Other))
	if m.RPC == tape.Other || s.down || badReceiver || badRequest {
		b.flights.add()
		return
	}

	f := b.addFlight(s, serverID(m.To))
	f.term = toTerm(m.Term)
	f.latency = time.Duration(m.Latency) * time.Microsecond
	f.copy = e.Site == tape.Copy
	if request == nil {
		b.fillRequest(f, m, s.state)
	} else {
		b.fillReply(f, m, request)
	}

	if !f.copy { // a copy says nothing about the present state of its sender
		b.infer(s, m, request)
	}
}

// addFlight adds a message to the current step of its sender.
func (b *builder) addFlight(from *server, to raft.ID) *flight {
	b.ensureStep(from)
	f := b.flights.add()
	f.from, f.to = uint8(from.id), uint8(to)
	f.step = b.steps.rows - 1
	return f
}

func (b *builder) fillRequest(f *flight, m *tape.Message, sender *state) {
	f.rpc = uint8(m.RPC)
	f.index = uint32(toIndex(m.Index))
	f.indexTerm = toTerm(m.IndexTerm)
	f.commit = uint32(toIndex(m.Commit))
	if m.RPC == tape.AppendEntries && len(m.Terms) > 0 {
		b.setEntries(f, b.entries(sender, m))
	}
}

// fillReply derives the index that a reply of Figure 2 lacks. If the request has 3 entries after
// index 7, a success gets the index 10, and a refusal 7.
func (b *builder) fillReply(f *flight, m *tape.Message, request *flight) {
	f.rpc = request.rpc
	f.index = request.index
	f.reply = true
	f.ok = m.OK
	if m.OK {
		f.index += uint32(len(b.entriesOf(request)))
	}
}

// infer takes the leader from a message that a server sends, and also its term and its role if the lab's
// code does not show them. request is nil unless m is a reply.
func (b *builder) infer(s *server, m *tape.Message, request *flight) {
	if term := toTerm(m.Term); s.termUnknown && term > s.state.term {
		b.edit(s).enterTerm(term)
		b.saves.add().State.Term = term // the visualizer shows the disk while the server is down
	}

	role, leader := s.impliedRole(m, request)
	if leader != s.state.leader {
		b.edit(s).leader = leader
	}
	if role != s.state.role && s.roleUnknown {
		b.edit(s).role = role
	}
}

// impliedRole returns the role and the leader of a server that sends m. Without evidence, it returns the present ones.
// Only messages of its present term are evidence:
//
//	a reply to entries or to a snapshot   it follows the receiver, unless it is known to lead
//	entries or a snapshot                 it leads, if its role is unknown
//	a request for a vote                  it is a candidate, if its role is unknown and it has no leader
func (s *server) impliedRole(m *tape.Message, request *flight) (role raft.Role, leader raft.ID) {
	st := s.state
	replicates := m.RPC != tape.RequestVote // only a leader sends entries and snapshots
	answersLeader := request != nil && replicates && request.term == st.term
	revealsRole := request == nil && s.roleUnknown && toTerm(m.Term) == st.term
	switch {
	case answersLeader && (s.roleUnknown || st.role != raft.Leader):
		return raft.Follower, serverID(m.To)
	case revealsRole && replicates:
		return raft.Leader, s.id
	case revealsRole && st.leader == raft.None:
		return raft.Candidate, raft.None
	}
	return st.role, st.leader
}

// entries returns the entries of an AppendEntries, from the log of its sender if that has them.
//
// m.Index is the index before them, and m.Terms has at least one pair of a term and a count. So Index 7 with the
// Terms 2, 1, 3, 2 means entry 8 of term 2, and 9 and 10 of term 3. After a snapshot up to 5, they are st.log[2:5].
func (b *builder) entries(st *state, m *tape.Message) []raft.Entry {
	n := m.Count()
	from := m.Index - int(st.snapshot.Index) // position of the first entry in st.log
	withinLog := from >= 0 && from <= len(st.log)-n
	lastTerm := toTerm(m.Terms[len(m.Terms)-2])
	if withinLog && st.log[from+n-1].Term == lastTerm {
		return slices.Clip(st.log[from : from+n])
	}
	return b.entriesWithoutData(m, n)
}

// entriesWithoutData makes the n entries of an AppendEntries from their terms. It returns nil if they exceed the budget.
func (b *builder) entriesWithoutData(m *tape.Message, n int) []raft.Entry {
	b.spend(n, 0)
	if b.exhausted() {
		return nil
	}
	list := make([]raft.Entry, 0, n)
	for i := 0; i < len(m.Terms); i += 2 {
		for range m.Terms[i+1] {
			list = append(list, raft.Entry{Term: toTerm(m.Terms[i]), Index: toIndex(m.Index) + raft.Index(len(list)) + 1})
		}
	}
	return list
}

// deliver adds the step in which a server receives a message. Only now is the latency of the message known.
func (b *builder) deliver(s *server, f *flight) {
	b.closeStep()
	if raft.ID(f.to) != s.id || f.arrives {
		return
	}
	b.beginStep(s).delivered = true
	f.arrives = true
	f.latency = b.now.Sub(b.steps.at(f.step).at)
	if f.is(tape.RequestVote) && f.ok && f.term == s.state.term {
		b.edit(s).votes |= only(int(f.from) - 1)
	}
}
