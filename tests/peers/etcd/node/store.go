package node

import (
	"encoding/binary"
	"slices"

	etcd "go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"raftarium/raft"
)

// store implements the RawNode's Storage. It reflects every save requested so far, in both etcd's and raftarium's
// types.
type store struct {
	*etcd.MemoryStorage
	state    raft.HardState
	commit   raft.Index     // part of etcd's hard state, persisted in Save.Extra
	snapshot *raft.Snapshot // Index is 0 if there is none
	log      []raft.Entry   // the entries after the snapshot
	configs  []config       // the snapshot's configuration, then those in the log
}

// config is a configuration and its log index.
type config struct {
	raft.Config
	index raft.Index
}

// load restores the store from disk.
func (s *store) load(ev *raft.Start) {
	*s = store{
		MemoryStorage: etcd.NewMemoryStorage(), state: ev.State, snapshot: new(raft.Snapshot),
		configs: []config{{Config: raft.Config{Voters: slices.Clone(ev.Servers)}}},
	}
	if ev.Snapshot != nil {
		s.install(ev.Snapshot)
	}
	if len(ev.Log) > 0 {
		s.add(toEntries(ev.Log))
	}
	commit, _ := binary.Uvarint(ev.Extra)        // 0 for an empty disk
	s.commit = min(raft.Index(commit), s.last()) // the "forget" action can truncate the log
}

// InitialState implements [etcd.Storage].
//
// A leader only appends a configuration after applying the previous one, so all but the last must be committed. This
// matters for logs supplied by a scenario, which have no commit index.
func (s *store) InitialState() (*pb.HardState, *pb.ConfState, error) {
	commit := max(s.commit, s.configs[max(len(s.configs)-2, 0)].index)
	state := &pb.HardState{Term: new(uint64(s.state.Term)), Vote: new(uint64(s.state.Vote)), Commit: new(uint64(commit))}
	return state, toConfState(&s.configs[0].Config), nil
}

// Snapshot implements [etcd.Storage].
func (s *store) Snapshot() (*pb.Snapshot, error) { return toSnapshot(s.snapshot), nil }

func (s *store) last() raft.Index { return s.snapshot.Index + raft.Index(len(s.log)) }

func (s *store) snapshotStatus() raft.SnapshotStatus {
	return raft.SnapshotStatus{Index: s.snapshot.Index, Term: s.snapshot.Term, Size: len(s.snapshot.Data)}
}

// configAt returns the latest configuration at or before index.
func (s *store) configAt(index raft.Index) *config {
	i := len(s.configs) - 1
	for i > 0 && s.configs[i].index > index {
		i--
	}
	return &s.configs[i]
}

// add appends list, first truncating any overlapping suffix, and returns the translated entries.
func (s *store) add(list []*pb.Entry) []raft.Entry {
	must(s.Append(list))
	entries := fromEntries(list)
	if from := entries[0].Index; from <= s.last() {
		s.log = slices.Clip(s.log[:from-s.snapshot.Index-1])
		s.configs = slices.DeleteFunc(s.configs, func(c config) bool { return c.index >= from })
	}
	s.log = append(s.log, entries...)
	for _, e := range entries {
		if e.Kind == raft.EntryConfig {
			c, err := raft.DecodeConfig(e.Data)
			must(err)
			s.configs = append(s.configs, config{c, e.Index})
		}
	}
	return entries
}

// install replaces the whole log with a snapshot.
func (s *store) install(snapshot *raft.Snapshot) {
	must(s.ApplySnapshot(toSnapshot(snapshot)))
	s.snapshot, s.log, s.configs = snapshot, nil, []config{{snapshot.Config, snapshot.Index}}
}

// compact replaces the log through index with a snapshot of state.
func (s *store) compact(index raft.Index, state []byte) {
	must(s.Compact(uint64(index)))
	covered, base := index-s.snapshot.Index, config{s.configAt(index).Config, index}
	s.snapshot = &raft.Snapshot{Index: index, Term: s.log[covered-1].Term, Config: base.Config, Data: state}
	s.log = s.log[covered:]
	s.configs = slices.Insert(slices.DeleteFunc(s.configs, func(c config) bool { return c.index <= index }), 0, base)
}
