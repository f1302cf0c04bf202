package recording

import (
	"slices"
	"time"

	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// messages adds the messages of the tape to the timeline. Each gets one row of track.flights, so its number is its
// row. A message that the visualizer cannot show gets an empty row. A flight counts as lost until its Deliver follows.
type messages struct {
	timeline *timeline
	budget   *budget
	servers  int // their number
}

// send adds a message of a lab.
func (ms *messages) send(s *server, e *tape.Event) {
	m := e.Message
	var request *flight // nil unless m is a reply
	if m.Request != tape.None {
		request = ms.timeline.flights.at(row(m.Request))
	}
	badRequest := request != nil && (request.reply || request.is(tape.Other))
	if m.RPC == tape.Other || s.down || !ms.hasValidReceiver(s, m) || badRequest {
		ms.timeline.flights.add()
		return
	}

	f := ms.addFlight(s, m)
	f.term = toTerm(m.Term)
	f.latency = time.Duration(m.Latency) * time.Microsecond
	f.copy = e.Site == tape.Copy
	if request == nil {
		ms.fillRequest(f, m, s.state)
	} else {
		ms.fillReply(f, m, request)
	}

	if !f.copy { // a copy says nothing about the present state of its sender
		infer(ms.timeline, s, m, request)
	}
}

func (ms *messages) hasValidReceiver(sender *server, m *tape.Message) bool {
	return serverID(m.To) != sender.id && m.To < ms.servers
}

// addFlight adds a message to the open step of its sender, or to a new step.
func (ms *messages) addFlight(from *server, m *tape.Message) *flight {
	ms.timeline.ensureStep(from)
	f := ms.timeline.flights.add()
	f.from, f.to = uint8(from.id), uint8(serverID(m.To))
	f.step = ms.timeline.steps.rows - 1
	return f
}

func (ms *messages) fillRequest(f *flight, m *tape.Message, sender *state) {
	f.rpc = uint8(m.RPC)
	f.index = uint32(toIndex(m.Index))
	f.indexTerm = toTerm(m.IndexTerm)
	f.commit = uint32(toIndex(m.Commit))
	if m.RPC == tape.AppendEntries && len(m.Terms) > 0 {
		f.payload = ms.timeline.batches.rows // the next row
		*ms.timeline.batches.add() = ms.entries(sender, m)
	}
}

// fillReply derives the index that a reply of Figure 2 lacks. If the request has 3 entries after
// index 7, a success gets the index 10, and a refusal 7.
func (ms *messages) fillReply(f *flight, m *tape.Message, request *flight) {
	f.rpc = request.rpc
	f.index = request.index
	f.reply = true
	f.ok = m.OK
	if m.OK {
		f.index += uint32(len(ms.timeline.entriesOf(request)))
	}
}

// entries returns the entries of an AppendEntries, from the log of its sender if that has them.
//
// m.Index is the index before them, and m.Terms has at least one pair of a term and a count. So Index 7 with the
// Terms 2, 1, 3, 2 means entry 8 of term 2, and 9 and 10 of term 3. After a snapshot up to 5, they are st.log[2:5].
func (ms *messages) entries(st *state, m *tape.Message) []raft.Entry {
	n := m.Count()
	from := m.Index - int(st.snapshot.Index) // position of the first entry in st.log
	withinLog := from >= 0 && from <= len(st.log)-n
	lastTerm := toTerm(m.Terms[len(m.Terms)-2])
	if withinLog && st.log[from+n-1].Term == lastTerm {
		return slices.Clip(st.log[from : from+n])
	}
	return ms.entriesWithoutData(m, n)
}

// entriesWithoutData makes the n entries of an AppendEntries from their terms. It returns nil if they exceed the budget.
func (ms *messages) entriesWithoutData(m *tape.Message, n int) []raft.Entry {
	ms.budget.spend(n)
	if ms.budget.exhausted() {
		return nil
	}
	list := make([]raft.Entry, 0, n)
	for i := 0; i < len(m.Terms); i += 2 {
		term, count := toTerm(m.Terms[i]), m.Terms[i+1]
		for range count {
			list = append(list, raft.Entry{Term: term, Index: toIndex(m.Index) + raft.Index(len(list)) + 1})
		}
	}
	return list
}

// deliver adds the step in which a server receives a message. Only now is the latency of the message known.
func (ms *messages) deliver(s *server, f *flight) {
	ms.timeline.closeStep() // even a hidden message separates the events before it from those after it
	if raft.ID(f.to) != s.id || f.arrives {
		return
	}
	ms.timeline.beginStep(s).delivered = true
	f.arrives = true
	f.latency = ms.timeline.stepTime.Sub(ms.timeline.steps.at(f.step).at)
	if f.is(tape.RequestVote) && f.ok && f.term == s.state.term {
		ms.timeline.edit(s).votes |= only(int(f.from) - 1) // a serverSet counts from 0
	}
}

// transmit adds a message of a real process. Its entries come from the sender's log.
func (ms *messages) transmit(s *server, envelope *tape.Message, encoded string) error {
	if encoded == "" {
		ms.timeline.flights.add() // its fate is unknown; an empty row hides it, and keeps the numbers of later messages
		return nil
	}

	ms.budget.spend(1 + textWork(len(encoded)))
	m, err := raft.DecodeMessage([]byte(encoded))
	if err != nil || !ms.hasValidReceiver(s, envelope) {
		return tape.ErrDamaged
	}
	if a, ok := m.(*raft.AppendEntries); ok && len(envelope.Terms) > 0 {
		a.Entries = ms.entries(s.state, envelope)
	}
	f := ms.addFlight(s, envelope)
	f.rpc = exactRPC
	f.payload = ms.timeline.messages.rows // the next row
	*ms.timeline.messages.add() = m
	return nil
}
