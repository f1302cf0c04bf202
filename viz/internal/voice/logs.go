package voice

import (
	"fmt"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// commit returns the fact of the entry at a leader's commit index.
func (in *Instant) commit(n *cluster.Note, s *cluster.ServerView) fact {
	id, term := s.ID, n.Term
	e := s.Raft.Entry(n.Index)
	if e == nil || !leadsTerm(s, term) || s.Raft.Commit != n.Index {
		return fact{} // the view has moved on
	}
	entry := entryNoun(e)
	if e.Kind == raft.EntryNoOp && e.Term == term {
		entry.name = "its no-op"
	}
	commits := fmt.Sprintf("S%d commits %v at index %d", id, entry, e.Index)
	f := say(routine, topic{kind: topicCommit}, commits+".")
	// The commit of a configuration can change the voters, so the view must confirm the note's majority.
	voters := in.voters(s)
	stored := count(voters, func(voter raft.ID) bool {
		at := in.Server(voter)
		return hasAcknowledged(s, voter, e) && stores(at, e) && at.Durable >= e.Index
	})
	if n.Because == cluster.BecauseMajorityStored && len(voters) > 1 && isMajority(stored, len(voters)) {
		f = say(routine, f.topic,
			fmt.Sprintf("%s: a majority (at least %d of %d) has stored it, and it is from S%d's term.", commits, raft.Quorum(len(voters)), len(voters), id),
			commits+": a majority has stored it, and it is from this term.",
			commits+".")
	}
	if e.Kind == raft.EntryNoOp {
		f.rank, f.topic = minor, topic{kind: topicNoOp, term: term}
	}
	return f.about(entry).while(func(in *Instant) bool { return leadsTerm(in.Server(id), term) })
}

// overwrite returns the fact of the entries that a follower removes. before has its uncommitted
// entries before that, if they are known.
func (in *Instant) overwrite(n *cluster.Note, s *cluster.ServerView, before []raft.Entry) fact {
	if len(before) == 0 && s.Writing == 0 {
		before = s.Overwritten
	}
	t := topic{kind: topicOverwrite, index: n.Index, term: n.Term}
	i := slices.IndexFunc(before, func(e raft.Entry) bool { return e.Index == n.Index })
	replaced := i >= 0 && !stores(s, &before[i]) && s.Raft.Entry(n.Index) != nil
	if !replaced {
		return quote(major, t, n).withTone(Warning)
	}
	old := entryNoun(&before[i])
	text := fmt.Sprintf("S%d overwrites %v at index %d with the leader's entry", s.ID, old, n.Index)
	switch committed := in.committedTerm(n.Index); {
	case committed == before[i].Term:
		return say(major, t, text+", although it was committed.").withTone(Violated).about(old)
	case committed == 0 || !in.Verdict.Safety: // another server's copy may yet commit, or may have
		return say(major, t, text+".").withTone(Warning).about(old)
	}
	return say(major, t, fmt.Sprintf("%s. %s was never committed there.", text, capitalized(old.name)), text+".").withTone(Warning).about(old)
}

// snapshotTransfer returns the fact of a follower that begins to receive a snapshot.
func snapshotTransfer(n *cluster.Note) fact {
	id := n.Server
	return quote(major, topic{kind: topicSnapshot, server: id}, n).while(func(in *Instant) bool {
		s := in.Server(id)
		return s != nil && s.Up && s.Raft.Incoming.Index != 0
	})
}

// conflict describes an entry that conflicts with a committed one.
func (in *Instant) conflict() fact {
	s, e := in.conflictingEntry()
	if e == nil {
		return fact{}
	}
	id, held, entry := s.ID, *e, entryNoun(e)
	text := fmt.Sprintf("S%d has %v at index %d, but the cluster has committed another entry there.", id, entry, e.Index)
	return say(major, topic{kind: topicConflict, index: e.Index, term: e.Term}, text).withTone(Warning).about(entry).
		while(func(in *Instant) bool { return stores(in.Server(id), &held) })
}

// conflictingEntry returns the first command of a log that conflicts with a committed entry, and its
// server.
func (in *Instant) conflictingEntry() (*cluster.ServerView, *raft.Entry) {
	for i := range in.Servers {
		s := &in.Servers[i]
		entries := uncommitted(s)
		for k := range entries {
			if e := &entries[k]; e.Kind == raft.EntryCommand && in.conflicts(e) {
				return s, e
			}
		}
	}
	return nil, nil
}

// overwriteIsNear reports whether the leader reaches a server with a conflicting entry.
func (in *Instant) overwriteIsNear() bool {
	s, e := in.conflictingEntry()
	l := in.Leader()
	return e != nil && l != nil && l != s && !l.Paused && in.connected(l, s)
}

// stores reports whether the log of a server has an entry. s may be nil.
func stores(s *cluster.ServerView, e *raft.Entry) bool {
	if s == nil {
		return false
	}
	held := s.Raft.Entry(e.Index)
	return held != nil && held.Term == e.Term
}

// matchIndex returns a leader's match index for a follower, or 0.
func matchIndex(leader *cluster.ServerView, follower raft.ID) raft.Index {
	for i := range leader.Raft.Peers {
		if p := &leader.Raft.Peers[i]; p.ID == follower {
			return p.Match
		}
	}
	return 0
}

// hasAcknowledged reports whether a leader counts a server for an entry of its log.
func hasAcknowledged(leader *cluster.ServerView, id raft.ID, e *raft.Entry) bool {
	return id == leader.ID || matchIndex(leader, id) >= e.Index
}

// maxEntriesRead limits the entries of a log that one update reads.
const maxEntriesRead = 64

// lastEntries returns the end of a list of entries.
func lastEntries(log []raft.Entry) []raft.Entry { return log[max(len(log)-maxEntriesRead, 0):] }

// uncommitted returns the last entries of a log after its commit index.
func uncommitted(s *cluster.ServerView) []raft.Entry {
	log := lastEntries(s.Raft.Log)
	for len(log) > 0 && log[0].Index <= s.Raft.Commit {
		log = log[1:]
	}
	return log
}

// firstUncommittedCommand returns the first command of uncommitted, or nil.
func firstUncommittedCommand(s *cluster.ServerView) *raft.Entry {
	entries := uncommitted(s)
	if i := slices.IndexFunc(entries, func(e raft.Entry) bool { return e.Kind == raft.EntryCommand }); i >= 0 {
		return &entries[i]
	}
	return nil
}

// committedTerm returns the term of the entry that the cluster has committed at an index, or 0.
func (in *Instant) committedTerm(i raft.Index) raft.Term {
	if in.Ledger == nil {
		return 0
	}
	return in.Ledger.CommittedTerm(i)
}

// conflicts reports whether another entry is committed at the index of e.
func (in *Instant) conflicts(e *raft.Entry) bool {
	committed := in.committedTerm(e.Index)
	return committed != 0 && committed != e.Term
}
