package rows

import (
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// serverHistory is the part of a History that concerns one server.
type serverHistory struct {
	joined    netsim.Time
	savedTerm raft.Term
	log       []raft.Entry // as of the latest event; empty while the server is down
	// wiped is when the server lost its disk, or 0.
	wiped     netsim.Time
	snapshots map[raft.Index]snapshot
	// electorates maps each term to the configuration that the server campaigned under. Counting against a later
	// configuration could make a leader seem short of votes.
	electorates map[raft.Term]raft.Config
}

func newServerHistory(joined netsim.Time) *serverHistory {
	return &serverHistory{joined: joined, snapshots: map[raft.Index]snapshot{}, electorates: map[raft.Term]raft.Config{}}
}

// record updates the history after an event.
func (past *serverHistory) record(session *cluster.Session, s *cluster.ServerView) {
	if s.Saved.Term < past.savedTerm { // the saved term only decreases if the disk is lost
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

// recordLog saves the server's log and returns the entries that the latest event overwrote. A view doesn't report an
// overwrite until it reaches the disk, which would leave the old entries missing from the frames in between.
func (past *serverHistory) recordLog(o *Options, s *cluster.ServerView) (overwritten []cell) {
	if !s.Up || !o.Logs { // a crash loses unsaved entries, but does not overwrite them
		past.log = nil
		return nil
	}

	for _, e := range past.log {
		if e.Index >= s.Raft.FirstIndex() && !logContains(&s.Raft, cell{index: e.Index, term: e.Term}) {
			overwritten = append(overwritten, newCell(o, &e))
		}
	}
	past.log = append(past.log[:0], s.Raft.Log...)
	return overwritten
}

// snapshotAt returns the server's snapshot at index, including its session table only if the figure shows those.
func (past *serverHistory) snapshotAt(o *Options, index raft.Index) snapshot {
	s := past.snapshots[index]
	if !o.Sessions {
		s.sessions = ""
	} else if o.TablesInMemory {
		s.sessions = "and what else?"
	}
	return s
}

// readSnapshot returns the contents of the snapshot that a server has just taken or received. Only the service can
// decode it, so we restart the server and inspect the state that it loads. s must be a clone.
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
		_, _ = s.Do(verb + id.String()) // the index check below catches a failure
		wait(0)
	}

	read := snapshot{index: status.Index, term: status.Term}
	if loaded := &v.Server(id).KV; loaded.Applied == status.Index {
		read.values = valuesText(loaded.Keys)
		read.sessions = sessionsText(loaded.Sessions)
	}
	return read
}
