package spy

// A design may save or send more than the service's state, such as a checksum. So tests get a snapshot's bytes from the
// functions in this file, which ask the code under test.

import (
	"raftarium/internal/conformance/promise"
	"raftarium/raft"
)

// ServiceState is the service's state in the tests' snapshots.
const ServiceState = "state"

// Format returns the format of code's snapshots. Its servers don't appear in the test's [Journal].
func Format(code raft.Implementation) *promise.Format { return promise.NewFormat(withoutJournal(code)) }

// Snapshot returns a single-chunk InstallSnapshot from term's leader, covering the entries up to last.
func Snapshot(code raft.Implementation, term raft.Term, last raft.Entry, config raft.Config) *raft.InstallSnapshot {
	return WithData(code, raft.InstallSnapshot{Term: term, LastIndex: last.Index, LastTerm: last.Term, Config: config})
}

// WithData returns m with all of [ServiceState], as code would send it.
func WithData(code raft.Implementation, m raft.InstallSnapshot) *raft.InstallSnapshot {
	m.Data = Format(code).Sent(raft.Snapshot{Index: m.LastIndex, Term: m.LastTerm, Config: m.Config, Data: []byte(ServiceState)})
	m.Size = uint64(len(m.Data))
	m.Offset = 0
	return &m
}

// SavedSnapshot returns a snapshot of [ServiceState] that covers the entries up to last, as code would save it.
func SavedSnapshot(code raft.Implementation, last raft.Entry, config raft.Config) *raft.Snapshot {
	s := raft.Snapshot{Index: last.Index, Term: last.Term, Config: config, Data: []byte(ServiceState)}
	s.Data = Format(code).Saved(s)
	return &s
}
