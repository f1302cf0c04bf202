package promise

import (
	"slices"

	"raftarium/internal/conformance/describe"
	"raftarium/raft"
)

// server drives the node under test. It holds each effect back until the save it depends on is
// durable. It also reuses its buffers, because the tables run hundreds of thousands of steps.
type server struct {
	attempt       *attempt
	id            raft.ID
	initialVoters []raft.ID
	machine       raft.Machine
	out           raft.Effects
	status        raft.Status // as of the last step
	hasPanicked   bool
	timers        []raft.TimerKey
	handles       []raft.Handle // the requests since the last boot, which reports number from 1

	disk    storage
	writes  []raft.Save // not yet durable
	durable raft.SaveSeq
	// Pending effects.
	sends   []raft.Send
	applies []raft.Apply
}

// maxWrites caps the writes triggered by one event. Other tests catch a server that never stops saving.
const maxWrites = 20

// storage is the contents of a disk.
type storage struct {
	state    raft.HardState
	snapshot *raft.Snapshot
	entries  []raft.Entry
	extra    []byte
}

// with returns the contents after save, without modifying s.
func (s storage) with(save *raft.Save) storage {
	s.state = save.State
	s.extra = save.Extra
	if save.From != 0 {
		s.entries = slices.Concat(s.entries[:s.countBefore(save.From)], save.Entries)
	}
	if save.Snapshot != nil {
		s.snapshot = save.Snapshot
		s.entries = s.entries[s.countBefore(save.Snapshot.Index+1):]
	}
	return s
}

func (s storage) countBefore(index raft.Index) (n int) {
	for n < len(s.entries) && s.entries[n].Index < index {
		n++
	}
	return n
}

func (s storage) snapshotIndex() raft.Index {
	if s.snapshot == nil {
		return 0
	}
	return s.snapshot.Index
}

func (s *server) wipe() { s.disk = storage{} }

// boot replaces the node with a new one, as after a crash, and returns its first event.
func (s *server) boot() *raft.Start {
	s.machine = s.attempt.newMachine()
	s.hasPanicked = false
	s.status.Reset()
	s.timers = s.timers[:0]
	s.handles = s.handles[:0]
	s.writes = s.writes[:0]
	s.durable = 0
	s.sends = s.sends[:0]
	s.applies = s.applies[:0]
	return &raft.Start{
		ID: s.id, Servers: slices.Clone(s.initialVoters), Timing: raft.DefaultTiming,
		State: s.disk.state, Snapshot: s.disk.snapshot, Log: slices.Clone(s.disk.entries), Extra: s.disk.extra,
	}
}

// step gives the node an event. It returns a Failure, without a situation, if the node panics.
func (s *server) step(ev raft.Event) *Failure {
	switch ev := ev.(type) {
	case *raft.TimerFired:
		s.stopTimer(ev.Key)
	case *raft.Read:
		s.handles = append(s.handles, ev.Handle)
	case *raft.ChangeMembership:
		s.handles = append(s.handles, ev.Handle)
	case *raft.Propose:
		for _, p := range ev.Proposals {
			s.handles = append(s.handles, p.Handle)
		}
	}

	s.attempt.events++
	if diary := s.attempt.diary; diary != nil {
		before := describe.CopyStatus(s.status)
		defer func() { diary.add(s, ev, &before) }()
	}
	s.out.Reset()
	if f := s.callStep(ev); f != nil {
		return f
	}
	s.machine.Inspect(&s.status)

	s.writes = append(s.writes, s.out.Saves...)
	s.sends = append(s.sends, s.out.Sends...)
	s.applies = append(s.applies, s.out.Applies...)
	for _, timer := range s.out.Timers {
		s.stopTimer(timer.Key)
		if !timer.Cancel {
			s.timers = append(s.timers, timer.Key)
		}
	}
	return nil
}

func (s *server) callStep(ev raft.Event) (f *Failure) {
	if onStep := s.attempt.onStep; onStep != nil {
		defer onStep(s.id)()
	}
	defer func() {
		if cause := recover(); cause != nil {
			s.hasPanicked = true
			f = Panic(cause)
		}
	}()
	s.machine.Step(ev, &s.out)
	return nil
}

func (s *server) timerRunning(key raft.TimerKey) bool { return slices.Contains(s.timers, key) }

func (s *server) stopTimer(key raft.TimerKey) {
	if i := slices.Index(s.timers, key); i >= 0 {
		s.timers = slices.Delete(s.timers, i, i+1)
	}
}

// completeWrite makes the oldest pending write durable, and returns it.
func (s *server) completeWrite() raft.Save {
	save := s.writes[0]
	s.writes = slices.Delete(s.writes, 0, 1)
	s.disk = s.disk.with(&save)
	s.durable = save.Seq
	return save
}

// releaseSends moves the messages that are no longer waiting for the disk onto list, and returns it.
func (s *server) releaseSends(list []raft.Send) []raft.Send {
	waiting := s.sends[:0]
	for _, send := range s.sends {
		if send.After <= s.durable {
			list = append(list, send)
		} else {
			waiting = append(waiting, send)
		}
	}
	s.sends = waiting
	return list
}

// releaseApply dequeues the oldest Apply, unless it's still waiting for the disk.
func (s *server) releaseApply() (apply raft.Apply, ok bool) {
	if len(s.applies) == 0 || s.applies[0].After > s.durable {
		return apply, false
	}
	apply = s.applies[0]
	s.applies = slices.Delete(s.applies, 0, 1)
	return apply, true
}

// memory returns the node's in-memory entries and the index that precedes them. If Inspect reports neither, it falls
// back on the saves, so that an incomplete Inspect isn't mistaken for lost entries.
func (s *server) memory() (snapshotIndex raft.Index, entries []raft.Entry) {
	entries = s.status.Log
	if len(entries) > 0 && entries[0].Index == 0 { // a dummy entry
		entries = entries[1:]
	}
	switch {
	case len(entries) > 0:
		return max(entries[0].Index, 1) - 1, entries
	case s.status.First > 1:
		return s.status.First - 1, nil
	case s.status.Snapshot.Index > 0:
		return s.status.Snapshot.Index, nil
	}

	disk := s.disk
	for i := range s.writes {
		disk = disk.with(&s.writes[i])
	}
	return disk.snapshotIndex(), disk.entries
}
