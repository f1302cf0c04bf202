package replay

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// This file writes the states and the messages of servers to the tape. The tape numbers servers from 0.

// tapedServer is the state of a server's last process, as the tape has it so far.
type tapedServer struct {
	state   tape.State  // of the last Change
	detail  tape.Detail // of the last Details
	last    raft.Index  // the end of the log
	changes int         // the number of Changes since the Boot

	// These events are on the tape already, but later records may correct them.
	crash       *tape.Event   // nil while the process runs; its N is the reason
	undelivered []*tape.Event // the Transmits to this server that may still arrive
}

// omitUndelivered hides the messages whose arrival may only be unrecorded. The visualizer would show them as lost.
func (t *tapedServer) omitUndelivered() {
	for _, e := range t.undelivered {
		e.Text = "" // the event stays, so that later messages keep their numbers
	}
}

// writeSave writes the state after the newest save as one Change, unless the tape has ended.
func (m *merger) writeSave(s *server, save *raft.Save) {
	disk := s.disk.newest()
	if disk.last > tape.MaxEvents { // the tape cannot hold such an index
		m.dropInput()
	}
	if m.tapeEnded {
		return
	}

	if save.From > 0 {
		m.writeChange(s, save.From-1, save.Entries)
	} else {
		m.writeChange(s, max(s.tape.last, disk.base), nil)
	}
}

// writeState writes those changes of a step that had no save. These include new entries, because a
// leader may save them only when it sends them.
func (m *merger) writeState(s *server) {
	if m.tapeEnded {
		return
	}
	last := max(s.tape.last, s.disk.newest().base)
	added := m.translate(s.process.entriesAfter(last))
	if len(added) > 0 || !sameVolatileState(s.tape.state, stateOnTape(&s.status)) {
		m.writeChange(s, last, added)
	} else {
		m.writeDetails(s)
	}
}

// writeChange writes a state whose log is unchanged up to lastKept, and continues with added. If the snapshot
// ends at index 10 and added replaces the entries from 14 on, then lastKept is 13, Base is 10 and Keep is 3.
func (m *merger) writeChange(s *server, lastKept raft.Index, added []raft.Entry) {
	base := s.disk.newest().base
	state := stateOnTape(&s.status)
	state.Base = int(base)
	state.Keep = int(lastKept - base)
	for _, e := range added {
		taped := entryOnTape(e)
		state.Entries = append(state.Entries, taped)
		m.count(taped.Command)
	}

	m.writeDetails(s)
	m.emit(s, tape.Event{Kind: tape.Change, State: &state})
	s.tape.state = state
	s.tape.last = lastKept + raft.Index(len(added))
	s.tape.changes++
}

// writeDetails writes the details of a server if they have changed.
func (m *merger) writeDetails(s *server) {
	st := &s.status
	detail := tape.Detail{
		Leader: int(st.Leader) - 1, Votes: serverSet(st.Votes), PreVotes: serverSet(st.PreVotes),
		Voters: serverSet(st.Config.Voters), Outgoing: serverSet(st.Config.Outgoing), Learners: serverSet(st.Config.Learners),
		ConfigIndex: int(st.ConfigIndex), Base: int(st.Snapshot.Index), BaseTerm: int(st.Snapshot.Term),
	}
	if detail != s.tape.detail {
		s.tape.detail = detail
		m.emit(s, tape.Event{Kind: tape.Details, Detail: &detail})
	}
}

func serverSet(ids []raft.ID) (bits int) {
	for _, id := range ids {
		bits |= 1 << (id - 1)
	}
	return bits
}

// stateOnTape converts a status, without its log.
func stateOnTape(st *raft.Status) tape.State {
	state := tape.State{Term: int(st.Term), Vote: int(st.Vote) - 1, Role: int(st.Role), Commit: int(st.Commit)}
	for _, p := range st.Peers {
		for len(state.Next) < int(p.ID) {
			state.Next = append(state.Next, 0)
			state.Match = append(state.Match, 0)
		}
		state.Next[p.ID-1] = int(p.Next)
		state.Match[p.ID-1] = int(p.Match)
	}
	return state
}

func sameVolatileState(a, b tape.State) bool {
	return a.Role == b.Role && a.Commit == b.Commit && slices.Equal(a.Next, b.Next) && slices.Equal(a.Match, b.Match)
}

// entryOnTape converts a translated entry. Its Command is the kind in one byte, and then the data.
func entryOnTape(e raft.Entry) tape.Entry {
	if _, labelled := cluster.Label(e.Data); labelled { // it is a no-op only for the judge
		e.Kind = raft.EntryCommand
	}
	return tape.Entry{Term: int(e.Term), Command: string(append([]byte{byte(e.Kind)}, e.Data...))}
}

func (p *process) entriesAfter(index raft.Index) (entries []raft.Entry) {
	for _, piece := range p.node.AppendLog(nil) {
		first := len(piece)
		for first > 0 && piece[first-1].Index > index {
			first--
		}
		entries = append(entries, piece[first:]...)
	}
	return entries
}

// writeMessage returns the number of the message on the tape, or 0 if the tape has ended.
func (m *merger) writeMessage(from *server, to raft.ID, msg raft.Message) int {
	if m.tapeEnded {
		return 0
	}
	envelope := &tape.Message{To: int(to - 1), Request: tape.None}
	if a, ok := msg.(*raft.AppendEntries); ok { // a reader finds its entries in the sender's log
		envelope.Index = int(a.PrevIndex)
		envelope.Terms = termRuns(a.Entries)
		withoutEntries := *a
		withoutEntries.Entries = nil
		msg = &withoutEntries
	}

	e := m.emit(from, tape.Event{Kind: tape.Transmit, N: m.messages, Message: envelope, Text: string(msg.AppendTo(nil))})
	receiver := &m.servers[to-1].tape
	receiver.undelivered = append(receiver.undelivered, e)
	m.highest = max(m.highest, to)
	m.messages++
	return e.N
}

// termRuns returns pairs of a term and a number of entries. The terms 4, 4, 4, 7 become 4, 3, 7, 1.
func termRuns(entries []raft.Entry) (runs []int) {
	for i, e := range entries {
		if i == 0 || e.Term != entries[i-1].Term {
			runs = append(runs, int(e.Term), 0)
		}
		runs[len(runs)-1]++
	}
	return runs
}

// writeDelivery writes the arrival of a message. Those of one link arrive in order, so earlier ones are now known to be lost.
func (m *merger) writeDelivery(s *server, from raft.ID, number int) {
	m.emit(s, tape.Event{Kind: tape.Deliver, N: number})
	if !m.tapeEnded {
		arrivedOrLost := func(e *tape.Event) bool { return e.Server == int(from-1) && e.N <= number }
		s.tape.undelivered = slices.DeleteFunc(s.tape.undelivered, arrivedOrLost)
	}
}
