package node

import (
	"encoding/binary"
	"slices"

	etcd "go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"raftarium/raft"
)

// store is the Storage of the RawNode. It holds the result of all requested saves, in the
// types of both sides.
type store struct {
	*etcd.MemoryStorage
	state    raft.HardState
	commit   raft.Index     // etcd's part of the hard state, which travels in Save.Extra
	snapshot *raft.Snapshot // with index 0 if there is none
	log      []raft.Entry   // follows the snapshot
	configs  []config       // of the snapshot, then those of the log
}

// config is a configuration with its position in the log.
type config struct {
	raft.Config
	index raft.Index
}

// load reads the contents of the disk.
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
	s.commit = min(raft.Index(commit), s.last()) // the action "forget" shortens the log
}

// InitialState implements [etcd.Storage].
//
// A leader appends a configuration only after it has applied the previous one, so all but the last
// are committed. This matters for a log that a scenario gives, because it has no commit index.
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

// configAt returns the latest configuration up to an index.
func (s *store) configAt(index raft.Index) *config {
	i := len(s.configs) - 1
	for i > 0 && s.configs[i].index > index {
		i--
	}
	return &s.configs[i]
}

// add replaces the log from the first of the entries on, and returns their translation.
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

// install replaces the whole log by a snapshot.
func (s *store) install(snapshot *raft.Snapshot) {
	must(s.ApplySnapshot(toSnapshot(snapshot)))
	s.snapshot, s.log, s.configs = snapshot, nil, []config{{snapshot.Config, snapshot.Index}}
}

// compact replaces the log up to an index by the state of the service.
func (s *store) compact(index raft.Index, state []byte) {
	must(s.Compact(uint64(index)))
	covered, base := index-s.snapshot.Index, config{s.configAt(index).Config, index}
	s.snapshot = &raft.Snapshot{Index: index, Term: s.log[covered-1].Term, Config: base.Config, Data: state}
	s.log = s.log[covered:]
	s.configs = slices.Insert(slices.DeleteFunc(s.configs, func(c config) bool { return c.index <= index }), 0, base)
}
