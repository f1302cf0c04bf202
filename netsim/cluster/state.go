package cluster

import (
	"encoding/binary"
	"fmt"
	"slices"

	"raftarium/raft"
)

// clone returns a copy of the server. failure describes a panic in a machine's Clone.
func (s *server) clone() (c server, failure string) {
	c = *s
	c.raft = nil
	c.kv = nil
	c.disk.log = s.disk.log.clone()
	c.saves = slices.Clone(s.saves)
	c.heldApplies = slices.Clone(s.heldApplies)
	c.heldAnswers = slices.Clone(s.heldAnswers)
	c.heldSends = slices.Clone(s.heldSends)
	c.status.Votes = slices.Clone(s.status.Votes)
	c.status.PreVotes = slices.Clone(s.status.PreVotes)
	c.status.Peers = slices.Clone(s.status.Peers)
	c.status.Without = slices.Clone(s.status.Without)
	if !s.up {
		c.status.Log = nil
		c.status.NoLog = true // see statusWithLog
		return c, ""
	}

	// The old status may refer to the memory of the original node, so read it from the clone.
	c.status = raft.Status{NoLog: true}
	return c, callMachine("Clone", func() {
		c.raft, c.kv = s.raft.Clone(), s.kv.Clone()
		c.raft.Inspect(&c.status)
	})
}

// callMachine calls a method of a machine. It returns a description of its panic, or "".
func callMachine(method string, call func()) (failure string) {
	defer func() {
		if r := recover(); r != nil {
			failure = fmt.Sprintf("panic in %s: %v", method, r)
		}
	}()
	call()
	return ""
}

// appendState appends all of the server that affects later steps. Each part has
// its length in front or says itself where it ends.
func (s *server) appendState(b []byte) []byte {
	number := func(v uint64) { b = binary.AppendUvarint(b, v) }
	data := func(bytes []byte) {
		number(uint64(len(bytes)))
		b = append(b, bytes...)
	}
	entries := func(list []raft.Entry) {
		number(uint64(len(list)))
		for i := range list {
			b = list[i].AppendTo(b)
		}
	}
	snapshot := func(snap *raft.Snapshot) {
		if snap == nil {
			number(0)
			return
		}
		number(uint64(snap.Index))
		number(uint64(snap.Term))
		b = snap.Config.AppendTo(b)
		data(snap.Data)
	}

	// The machines.
	number(bit(s.up))
	if s.up {
		b = appendFramed(b, s.raft)
		b = appendFramed(b, s.kv)
	}

	// The disk.
	number(uint64(s.disk.state.Term))
	number(uint64(s.disk.state.Vote))
	snapshot(s.disk.snapshot)
	data(s.disk.extra)
	number(uint64(s.disk.log.len()))
	for n := range s.disk.log.len() {
		b = s.disk.log.at(n).AppendTo(b)
	}

	// The saves that the node has yet to learn of.
	number(uint64(s.durable - s.reportedSave))
	number(uint64(len(s.saves)))
	for i := range s.saves {
		sv := &s.saves[i]
		number(uint64(sv.State.Term))
		number(uint64(sv.State.Vote))
		snapshot(sv.Snapshot)
		number(uint64(sv.From))
		entries(sv.Entries)
		data(sv.Extra)
		number(bit(sv.Quiet))
	}

	// The effects that wait for a save.
	number(uint64(len(s.heldApplies)))
	for i := range s.heldApplies {
		number(uint64(s.heldApplies[i].after))
		snapshot(s.heldApplies[i].snapshot)
		entries(s.heldApplies[i].entries)
	}
	number(uint64(len(s.heldAnswers)))
	for i := range s.heldAnswers {
		a := &s.heldAnswers[i]
		for _, v := range [...]uint64{
			uint64(a.After), uint64(a.Handle), uint64(a.Outcome), uint64(a.Index), uint64(a.Term), uint64(a.Leader),
		} {
			number(v)
		}
	}
	number(uint64(len(s.heldSends)))
	for i := range s.heldSends {
		number(uint64(s.heldSends[i].After))
		number(uint64(s.heldSends[i].To))
		b = s.heldSends[i].Msg.AppendTo(b)
	}
	return b
}

// appendFramed appends the state of a machine with its length in front.
func appendFramed(b []byte, m interface{ AppendState([]byte) []byte }) []byte {
	const lengthSize = 4
	start := len(b)
	b = append(b, 0, 0, 0, 0) // room for the length
	state := b
	failure := callMachine("AppendState", func() { state = m.AppendState(b) })
	if failure != "" {
		state = append(b, failure...)
	}
	binary.LittleEndian.PutUint32(state[start:], uint32(len(state)-start-lengthSize))
	return state
}
