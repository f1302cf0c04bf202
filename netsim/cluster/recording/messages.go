package recording

import (
	"slices"
	"time"

	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// messages adds the tape's messages to the timeline. A message's number is its row in track.flights, so even one that
// the visualizer can't show gets an empty row. A message counts as lost until we see its Deliver.
type messages struct {
	timeline *timeline
	budget   *budget
	servers  int // cluster size
}

// send adds a message from a lab run.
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
	f.duplicate = e.Site == tape.Copy
	if request == nil {
		ms.fillRequest(f, m, s.state)
	} else {
		ms.fillReply(f, m, request)
	}

	if !f.duplicate { // a duplicate says nothing about its sender's current state
		inferFromMessage(ms.timeline, s, m, request)
	}
}

func (ms *messages) hasValidReceiver(sender *server, m *tape.Message) bool {
	return serverID(m.To) != sender.id && m.To < ms.servers
}

// addFlight adds a message to its sender's open step, starting one if necessary.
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

// fillReply fills in a reply, deriving the index that replies in Figure 2 don't carry. For a request with 3 entries
// after index 7, that's 10 on success and 7 on rejection.
func (ms *messages) fillReply(f *flight, m *tape.Message, request *flight) {
	f.rpc = request.rpc
	f.index = request.index
	f.reply = true
	f.ok = m.OK
	if m.OK {
		f.index += uint32(len(ms.timeline.entriesOf(request)))
	}
}

// entries returns the entries in an AppendEntries request, taking them from the sender's log if possible.
//
// m.Index is the preceding index, and m.Terms must hold at least one (term, count) pair. For example, Index 7 and Terms
// 2, 1, 3, 2 mean entry 8 from term 2, and entries 9 and 10 from term 3. With a snapshot up to index 5, that's
// st.log[2:5].
func (ms *messages) entries(st *state, m *tape.Message) []raft.Entry {
	n := m.Count()
	from := m.Index - int(st.snapshot.Index) // the first entry's offset in st.log
	withinLog := from >= 0 && from <= len(st.log)-n
	lastTerm := toTerm(m.Terms[len(m.Terms)-2])
	if withinLog && st.log[from+n-1].Term == lastTerm {
		return slices.Clip(st.log[from : from+n])
	}
	return ms.entriesWithoutData(m, n)
}

// entriesWithoutData builds n placeholder entries from m.Terms. It returns nil if they exceed the budget.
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

// deliver adds the step in which s receives a message, which also fixes the message's latency.
func (ms *messages) deliver(s *server, f *flight) {
	ms.timeline.closeStep() // even a hidden message ends the step
	if raft.ID(f.to) != s.id || f.arrives {
		return
	}
	ms.timeline.beginStep(s).delivered = true
	f.arrives = true
	f.latency = ms.timeline.stepTime.Sub(ms.timeline.steps.at(f.step).at)
	if f.is(tape.RequestVote) && f.ok && f.term == s.state.term {
		ms.timeline.edit(s).votes |= script.SetOf(raft.ID(f.from))
	}
}

// transmit adds a message from a real run, filling in its entries from the sender's log.
func (ms *messages) transmit(s *server, envelope *tape.Message, encoded string) error {
	if encoded == "" {
		// Its fate is unknown. An empty row hides it without renumbering later messages.
		ms.timeline.flights.add()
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
