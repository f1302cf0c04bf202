package replay

import (
	"hash/crc32"
	"slices"

	"raftarium/kv"
	"raftarium/kv/live/internal/record"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// server has the records of a server, and its state after the steps so far.
type server struct {
	id      raft.ID
	files   []file // not yet begun
	number  int    // of the last one that was
	process *process
	offset  int64       // of that process; see file
	next    record.Step // its machines have taken this step already
	awaited messageID   // of next, if that is a Deliver
	up      bool
	inGap   bool // the gap since its last record is stated

	status raft.Status
	// disks has the contents of the disk after the last durable save, and after each later one.
	disks     []diskState
	held      []heldSend
	snapshots []*raft.Snapshot    // that the service has yet to restore
	waiting   map[kv.ClientID]try // by the ID in the request

	// Its state on the tape.
	state   tape.State
	detail  tape.Detail
	last    raft.Index // of its log
	changes int
	ending  *tape.Event   // the Crash after its last record
	unheard []*tape.Event // the messages to it whose fate is open
}

type diskState struct {
	raft.HardState
	base, last raft.Index
	save       raft.SaveSeq
	changes    int
}

// heldSend is a message that waits for a save.
type heldSend struct {
	raft.Send
	time int64
}

type messageID struct {
	from, to raft.ID
	sent     int64
	checksum uint32
}

func identify(from, to raft.ID, sent int64, m raft.Message) messageID {
	return messageID{from, to, sent, crc32.ChecksumIEEE(m.AppendTo(nil))}
}

// sentMessage has the numbers on the tape of equal messages of one step.
type sentMessage []int

func (s *server) due() int64 {
	if s.process == nil {
		return s.files[0].begins + s.files[0].offset
	}
	return s.next.Time + s.offset
}

func (s *server) advance() (err error) {
	s.next, err = s.process.Next()
	if d, ok := s.next.Event.(*raft.Deliver); ok {
		s.awaited = identify(d.From, s.id, s.next.Sent, d.Msg)
	}
	return err
}

func (m *merger) stepNode(s *server, step *record.Step) {
	s.status.NoLog = true
	s.process.node.Inspect(&s.status)
	switch ev := step.Event.(type) {
	case *raft.Start:
		m.start(s, ev)
	case *raft.Deliver:
		m.deliver(s, ev.From)
	case *raft.TimerFired:
		m.emit(s, tape.Event{Kind: tape.Timeout, N: int(ev.Key)})
	case *raft.Saved:
		for len(s.disks) > 1 && s.disks[1].save <= ev.Seq {
			s.disks = s.disks[1:]
		}
		m.judge.Saved(s.id, ev.Seq)
		m.emit(s, tape.Event{Kind: tape.Synced, N: s.disks[0].changes})
	case *raft.Compact:
		m.judge.CompactedEarlier(s.id, ev.Index, ev.State)
	}
	for _, save := range step.Effects.Saves {
		save.Entries = m.translate(save.Entries)
		m.judge.Saving(s.id, &save)
		m.save(s, &save)
	}
	m.writeState(s, nil)
	for _, a := range step.Effects.Applies {
		if a.Snapshot != nil {
			s.snapshots = append(s.snapshots, a.Snapshot)
		}
	}
	for _, send := range step.Effects.Sends {
		s.held = append(s.held, heldSend{send, step.Time})
	}
	s.held = slices.DeleteFunc(s.held, func(h heldSend) bool {
		durable := h.After <= s.disks[0].save
		if durable && valid(h.To) && h.To != s.id {
			id := identify(s.id, h.To, h.time, h.Msg)
			m.judge.Sent(s.id, h.To, h.Msg)
			m.flying[id] = append(m.flying[id], m.writeMessage(s, h.To, h.Msg))
		}
		return durable
	})
	m.judge.Status(s.id, &s.status)
}

func (m *merger) start(s *server, ev *raft.Start) {
	var base raft.Index
	if ev.Snapshot != nil {
		base = ev.Snapshot.Index
	}
	if !slices.ContainsFunc(s.disks, func(d diskState) bool { return d.HardState == ev.State && d.last == base+raft.Index(len(ev.Log)) }) {
		m.unrecorded(s, "%s starts with a term or a log that its records do not explain", name(s.id))
	}
	if s.inGap {
		s.omitUnheard()
	}
	s.up = true
	s.inGap = false
	s.ending = nil
	s.unheard = nil
	s.waiting = map[kv.ClientID]try{}
	s.disks = []diskState{{}}
	s.detail = tape.Detail{}
	s.changes = 0
	s.snapshots = nil

	log := m.translate(ev.Log)
	m.judge.StartedFrom(s.id, ev.State, ev.Snapshot, log)
	m.emit(s, tape.Event{Kind: tape.Boot})
	m.save(s, &raft.Save{State: ev.State, Snapshot: ev.Snapshot, From: base + 1, Entries: log})
	s.disks = s.disks[1:]
}

func (m *merger) save(s *server, save *raft.Save) {
	d := s.disks[len(s.disks)-1]
	if save.Snapshot != nil {
		d.base, d.last = save.Snapshot.Index, max(d.last, save.Snapshot.Index)
	}
	if save.From > 0 {
		d.last = save.From - 1 + raft.Index(len(save.Entries))
	}
	d.HardState = save.State
	d.save = save.Seq
	d.changes = s.changes + 1
	s.disks = append(s.disks, d)
	m.writeState(s, save)
}

func (m *merger) deliver(s *server, from raft.ID) {
	numbers := m.flying[s.awaited]
	if len(numbers) == 0 {
		if valid(from) {
			m.unrecorded(&m.servers[from-1], "%s gets a message of %s that no record of the sender has", name(s.id), name(from))
		}
		return
	}
	m.flying[s.awaited] = numbers[1:]
	if len(numbers) == 1 {
		delete(m.flying, s.awaited)
	}
	m.emit(s, tape.Event{Kind: tape.Deliver, N: numbers[0]})
	if !m.full {
		// The messages of one link arrive in order, so the earlier ones are lost.
		s.unheard = slices.DeleteFunc(s.unheard, func(e *tape.Event) bool { return e.Server == int(from-1) && e.N <= numbers[0] })
	}
}
