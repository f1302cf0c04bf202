package promise

import (
	"bytes"
	"slices"

	"raftarium/raft"
)

// Format lets the code under test write and read snapshots, so that no test has to assume their bytes. Most designs
// save and send the service's state as it is, but some add a checksum, for example.
//
// It runs further servers, and leaves their mistakes and panics for the tests to find.
type Format struct{ runner runner }

// NewFormat returns the format of code's snapshots.
func NewFormat(code raft.Implementation, hooks Hooks) *Format {
	return &Format{runner: runner{code: code, hooks: hooks}}
}

// Saved returns the Data with which the code saves s, whose Data is the service's state. If the code can't restore its
// own snapshot, the result is the plain state.
func (f *Format) Saved(s raft.Snapshot) []byte {
	if f.Restores(s, s.Data) {
		return s.Data
	}

	own := s
	f.run(s.Config, func(n *network, first, second raft.ID) bool {
		if compactTo(n, first, second, s) {
			own.Data = n.server(first).disk.snapshot.Data
		}
		return true
	})
	if f.Restores(own, s.Data) {
		return own.Data
	}
	return s.Data
}

// Sent returns the Data with which the code would send s in a single chunk. s.Data is the service's state. If the code
// can't transfer a snapshot intact, the result is the plain state.
func (f *Format) Sent(s raft.Snapshot) []byte {
	if f.Installs(wholeSnapshot(s, s.Data), s.Data) {
		return s.Data
	}

	var own []byte
	f.run(s.Config, func(n *network, first, second raft.ID) bool {
		if compactTo(n, first, second, s) {
			own = joinChunks(n, first, second)
		}
		return true
	})
	if f.Installs(wholeSnapshot(s, own), s.Data) {
		return own
	}
	return s.Data
}

// Restores reports whether a server that restarts with saved on its disk gives state to its service.
func (f *Format) Restores(saved raft.Snapshot, state []byte) bool {
	return f.run(saved.Config, func(n *network, first, _ raft.ID) bool {
		n.server(first).disk = storage{state: raft.HardState{Term: saved.Term}, snapshot: &saved}
		n.restart(first)
		return hasApplied(n.server(first), state)
	})
}

// Installs reports whether a server with an empty log that gets only m gives state to its service.
func (f *Format) Installs(m *raft.InstallSnapshot, state []byte) bool {
	return f.run(m.Config, func(n *network, first, second raft.ID) bool {
		n.deliver(envelope{from: first, to: second, msg: m})
		n.tick(second)
		return hasApplied(n.server(second), state)
	})
}

// run calls play with a new cluster of config's voters, and two of them. It returns play's result, or false after a
// panic.
func (f *Format) run(config raft.Config, play func(n *network, first, second raft.ID) bool) bool {
	members := config.Voters
	if len(members) < 2 {
		members = firstIDs(3)
	}
	result, _ := f.runner.execute(func() bool {
		return play(newNetwork(&f.runner, int(slices.Max(members)), members), members[0], members[1])
	}, attempt{})
	return result
}

func wholeSnapshot(s raft.Snapshot, data []byte) *raft.InstallSnapshot {
	return &raft.InstallSnapshot{
		Term: s.Term, LastIndex: s.Index, LastTerm: s.Term, Config: s.Config, Size: uint64(len(data)), Data: slices.Clone(data),
	}
}

func hasApplied(s *server, state []byte) bool {
	return slices.ContainsFunc(s.applies, func(a raft.Apply) bool { return a.Snapshot != nil && bytes.Equal(a.Snapshot.Data, state) })
}

// compactTo makes follower take s, after leader has sent it the entries. It reports whether a snapshot reached the disk.
func compactTo(n *network, follower, leader raft.ID, s raft.Snapshot) bool {
	entries := make([]raft.Entry, s.Index)
	for i := range entries {
		entries[i] = raft.Entry{Index: raft.Index(i + 1), Term: s.Term, Kind: raft.EntryNoOp}
	}
	if len(s.Config.Learners) > 0 { // a checksum may cover the configuration
		entries[0].Kind = raft.EntryConfig
		entries[0].Data = s.Config.AppendTo(nil)
	}
	n.deliver(envelope{from: leader, to: follower, msg: &raft.AppendEntries{Term: s.Term, Entries: entries, Commit: s.Index}})
	n.tick(follower)
	if n.applied(follower) != s.Index {
		return false
	}

	n.step(follower, &raft.Compact{Index: s.Index, State: slices.Clone(s.Data)})
	return n.server(follower).disk.snapshot != nil
}

// joinChunks elects leader, and returns the bytes of the snapshot that it sends to follower.
func joinChunks(n *network, leader, follower raft.ID) (data []byte) {
	n.restart(leader) // some designs keep compacted entries in memory, and would send those instead
	n.elect(leader, n.ids()...)

	chunks := map[uint64][]byte{} // by offset
	for i := 0; i < maxRounds && n.applied(follower) == 0; i++ {
		n.exchange(func(e envelope) bool {
			if m, ok := e.msg.(*raft.InstallSnapshot); ok && e.to == follower && len(m.Data) > 0 {
				chunks[m.Offset] = m.Data
			}
			return true
		})
	}
	for chunk := chunks[0]; chunk != nil; chunk = chunks[uint64(len(data))] {
		data = append(data, chunk...)
	}
	return data
}
