package rows

import (
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// serverHistory has the past of one server.
type serverHistory struct {
	joined    netsim.Time
	savedTerm raft.Term
	log       []raft.Entry // after the latest event, or empty while the server is down
	// wiped is the time at which the server lost its disk, or 0.
	wiped     netsim.Time
	snapshots map[raft.Index]snapshot
	// electorates has the configuration with which the server has started an election, by term. Counted by a later
	// configuration, the votes of a leader could seem to be too few.
	electorates map[raft.Term]raft.Config
}

func newServerHistory(joined netsim.Time) *serverHistory {
	return &serverHistory{joined: joined, snapshots: map[raft.Index]snapshot{}, electorates: map[raft.Term]raft.Config{}}
}

// record notes the changes of the latest event.
func (past *serverHistory) record(session *cluster.Session, s *cluster.ServerView) {
	if s.Saved.Term < past.savedTerm { // only the loss of a disk lowers the term on it
		past.wiped = session.Now()
	}
	past.savedTerm = s.Saved.Term

	if _, known := past.electorates[s.Raft.Term]; !known && s.Raft.Role != raft.Follower {
		c := &s.Raft.Config
		past.electorates[s.Raft.Term] = raft.Config{Voters: slices.Clone(c.Voters), Outgoing: slices.Clone(c.Outgoing)}
	}

	index := s.Raft.Snapshot.Index
	if _, known := past.snapshots[index]; !known && index > 0 {
		past.snapshots[index] = readSnapshot(session.Clone(), s.ID, s.Raft.Snapshot)
	}
}

// recordLog returns the entries that the latest event has overwritten. A view learns of an overwrite only when the disk has
// it, so the old entries would be missing from the picture until then.
func (past *serverHistory) recordLog(o *Options, s *cluster.ServerView) (overwritten []cell) {
	if !s.Up || !o.Logs { // a crash loses unsaved entries, but does not overwrite them
		past.log = nil
		return nil
	}

	for _, e := range past.log {
		if e.Index >= s.Raft.FirstIndex() && !holds(&s.Raft, cell{index: e.Index, term: e.Term}) {
			overwritten = append(overwritten, cellOf(o, &e))
		}
	}
	past.log = append(past.log[:0], s.Raft.Log...)
	return overwritten
}

// snapshotAt returns a snapshot of the server. It has its session table only in a figure that shows such tables.
func (past *serverHistory) snapshotAt(o *Options, index raft.Index) snapshot {
	s := past.snapshots[index]
	if !o.Sessions {
		s.sessions = ""
	} else if o.TablesInMemory {
		s.sessions = "and what else?"
	}
	return s
}

// readSnapshot returns the contents of the snapshot that a server has just made or received. Only the service can
// decode it, so this restarts the server in a copy of the run, and looks at the state that it loads.
func readSnapshot(s *cluster.Session, id raft.ID, status raft.SnapshotStatus) snapshot {
	var v cluster.View
	wait := func(d time.Duration) {
		for end := s.Now().Add(d); !s.AdvanceTo(end); {
		}
		s.View(&v)
	}

	s.View(&v)
	writes := time.Duration(v.Server(id).Writing + 1)
	wait(writes * v.Server(id).DiskTime)
	for _, verb := range []string{"crash ", "restart "} {
		_, _ = s.Do(verb + id.String()) // after a failure, the check below finds another index
		wait(0)
	}

	read := snapshot{index: status.Index, term: status.Term}
	if loaded := &v.Server(id).KV; loaded.Applied == status.Index {
		read.values = valuesText(loaded.Keys)
		read.sessions = sessionsText(loaded.Sessions)
	}
	return read
}
