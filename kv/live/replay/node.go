package replay

import (
	"hash/crc32"
	"slices"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/kv/live/internal/record"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// server has the records of a server, and its state after the steps so far.
type server struct {
	id       raft.ID
	cursor               // its position in the records
	disk     diskHistory // outlasts a process
	volatile             // zero between two processes
}

// volatile is the state of one process.
type volatile struct {
	up        bool
	status    raft.Status         // after the node's last step, without the log
	held      []heldSend          // in the order of sending
	snapshots []*raft.Snapshot    // that the node has applied, and the service has yet to restore; oldest first
	waiting   map[kv.ClientID]try // requests without a reply, by their real ClientID
	states    stateWriter
}

// diskState summarizes the contents of a disk after a save.
type diskState struct {
	raft.HardState
	last   raft.Index // of the log
	save   raft.SaveSeq
	change int // the number of the tape.Change that shows the save, from 1 at each start
}

// after returns the state that results from a save. writeSave sets its field change.
func (d diskState) after(save *raft.Save) diskState {
	d.HardState = save.State
	d.save = save.Seq
	if save.Snapshot != nil {
		d.last = max(d.last, save.Snapshot.Index)
	}
	if save.From > 0 {
		d.last = save.From - 1 + raft.Index(len(save.Entries))
	}
	return d
}

// diskHistory has the states in which a crash may leave a disk, and is never empty. If the node has
// requested the saves 1 to 5 and knows that 3 is durable, it has the states after 3, 4 and 5.
type diskHistory []diskState

func (h diskHistory) durable() diskState { return h[0] }
func (h diskHistory) newest() *diskState { return &h[len(h)-1] }

// since drops the states before a save that has become durable.
func (h diskHistory) since(saved raft.SaveSeq) diskHistory {
	for len(h) > 1 && h[1].save <= saved {
		h = h[1:]
	}
	return h
}

// explains reports whether a restart can find this term, vote and end of the log.
func (h diskHistory) explains(found diskState) bool {
	return slices.ContainsFunc(h, func(d diskState) bool { return d.HardState == found.HardState && d.last == found.last })
}

// heldSend is a message that waits for a save.
type heldSend struct {
	raft.Send
	time int64 // of the step that sent it, on the sender's clock
}

// messageID is equal in the records of a message's sender and of its receiver.
type messageID struct {
	from, to raft.ID
	sent     int64
	checksum uint32
}

func identify(from, to raft.ID, sent int64, m raft.Message) messageID {
	return messageID{from, to, sent, crc32.ChecksumIEEE(m.AppendTo(nil))}
}

// inFlight has the numbers on the tape of the messages that are sent and not delivered. An ID has several
// numbers if one step sends equal messages.
type inFlight map[messageID][]int

func (f inFlight) has(id messageID) bool { return len(f[id]) > 0 }

// take removes and returns the first number of an ID that f has.
func (f inFlight) take(id messageID) int {
	number := f[id][0]
	f[id] = f[id][1:]
	if !f.has(id) {
		delete(f, id)
	}
	return number
}

// stepNode shows a step of a server's node to the judge and the tape. The state precedes the messages,
// because a reader of the tape takes the entries of a message from the sender's log.
func (m *merger) stepNode(s *server, step *record.Step) {
	s.status.NoLog = true
	s.process.node.Inspect(&s.status)
	m.showEvent(s, step.Event)

	for _, save := range step.Effects.Saves {
		save.Entries = m.entries.translateAll(save.Entries)
		m.out.judge.Saving(s.id, &save)
		s.disk = append(s.disk, s.disk.newest().after(&save))
		m.writeSave(s, &save)
	}
	if !m.out.tape.ended() {
		s.states.writeUnsaved(&s.status, m.entries.translateAll(s.process.entriesAfter(s.states.last)))
	}

	for _, a := range step.Effects.Applies {
		if a.Snapshot != nil {
			s.snapshots = append(s.snapshots, a.Snapshot)
		}
	}
	for _, send := range step.Effects.Sends {
		s.held = append(s.held, heldSend{send, step.Time})
	}
	m.sendDurable(s)
	m.out.judge.Status(s.id, &s.status)
}

// showEvent shows the cause of a step.
func (m *merger) showEvent(s *server, event raft.Event) {
	switch ev := event.(type) {
	case *raft.Start:
		m.start(s, ev)
	case *raft.Deliver:
		m.deliver(s.cursor.awaited) // the ID of the message in ev
	case *raft.TimerFired:
		m.out.tape.emit(s.id, tape.Event{Kind: tape.Timeout, N: int(ev.Key)})
	case *raft.Saved:
		s.disk = s.disk.since(ev.Seq)
		m.out.judge.Saved(s.id, ev.Seq)
		m.out.tape.emit(s.id, tape.Event{Kind: tape.Synced, N: s.disk.durable().change})
	case *raft.Compact:
		m.out.judge.CompactedEarlier(s.id, ev.Index, ev.State)
	}
}

// sendDurable sends the held messages whose saves are durable, as the real driver does.
func (m *merger) sendDurable(s *server) {
	isDurable := func(h heldSend) bool { return h.After <= s.disk.durable().save }
	for _, h := range s.held {
		if isDurable(h) && validID(h.To) && h.To != s.id {
			m.out.judge.Sent(s.id, h.To, h.Msg)
			number := m.out.tape.transmit(s.id, h.To, h.Msg)
			id := identify(s.id, h.To, h.time, h.Msg)
			m.flying[id] = append(m.flying[id], number)
		}
	}
	s.held = slices.DeleteFunc(s.held, isDurable)
}

// start begins a process. The contents of its disk appear as one save, which is durable at once.
func (m *merger) start(s *server, ev *raft.Start) {
	stored := &raft.Save{State: ev.State, Snapshot: ev.Snapshot, From: 1, Entries: ev.Log}
	if ev.Snapshot != nil {
		stored.From = ev.Snapshot.Index + 1
	}
	found := diskState{}.after(stored)
	if !s.disk.explains(found) {
		m.out.unrecorded(s.id, "%s starts with a term or a log that its records do not explain", words.Name(s.id))
	}

	m.out.tape.beginProcess(s.id)
	s.up = true
	s.waiting = map[kv.ClientID]try{}
	s.states = stateWriter{out: m.out.tape, id: s.id}

	stored.Entries = m.entries.translateAll(ev.Log)
	m.out.judge.StartedFrom(s.id, ev.State, ev.Snapshot, stored.Entries)
	m.out.tape.emit(s.id, tape.Event{Kind: tape.Boot})
	s.disk = diskHistory{found}
	m.writeSave(s, stored)
}

// writeSave shows the newest save of s.disk on the tape. Its entries must be translated.
func (m *merger) writeSave(s *server, save *raft.Save) {
	if s.disk.newest().last > tape.MaxEvents { // the tape cannot hold such an index
		m.out.tape.endBeforeInput()
	}
	if !m.out.tape.ended() {
		s.states.writeSave(&s.status, save)
		s.disk.newest().change = s.states.changes
	}
}

// deliver shows the arrival of a message. If nobody has sent it, the sender's records have a gap.
func (m *merger) deliver(id messageID) {
	if m.flying.has(id) {
		m.out.tape.deliver(id.from, id.to, m.flying.take(id))
	} else if validID(id.from) {
		m.out.unrecorded(id.from, "%s gets a message of %s that no record of the sender has", words.Name(id.to), words.Name(id.from))
	}
}
