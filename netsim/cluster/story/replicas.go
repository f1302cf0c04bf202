package story

import (
	"bytes"
	"fmt"
	"slices"

	"raftarium/internal/rulename"
	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// replicas tracks which servers have a copy of an entry.
type replicas struct {
	entry *entryInfo // read-only
	fate  *fate      // read-only

	on         [script.MaxServers + 1]entryCopy // indexed by ID
	onMajority bool                             // a majority has stored it at some point
}

// entryCopy says where a server holds the entry. The disk lags behind memory, so a follower that receives the entry and
// later overwrites it goes through:
//
//	{}  {logged}  {logged, stored}  {stored}  {}
type entryCopy struct {
	logged bool // it's in the in-memory log or snapshot
	stored bool // it's on disk
	// differs means that buggy code has put a different command at this index and term. The other fields are then
	// false.
	differs bool
}

// storedOn counts the given servers that have the entry on disk. It ignores invalid IDs.
func (rs *replicas) storedOn(ids []raft.ID) (n int) {
	for _, id := range ids {
		if int(id) < len(rs.on) && rs.on[id].stored {
			n++
		}
	}
	return n
}

// haveMajority reports whether a majority stores the entry. In joint consensus, the old voters need one too.
func (rs *replicas) haveMajority(config *raft.Config) bool {
	among := func(ids []raft.ID) bool { return rs.storedOn(ids) >= raft.Quorum(len(ids)) }
	return among(config.Voters) && (len(config.Outgoing) == 0 || among(config.Outgoing))
}

// diskSlot describes what a disk holds at the entry's index.
type diskSlot struct {
	term      raft.Term // 0 if there is no entry
	compacted bool      // the snapshot on the disk covers the index
}

// watch updates a server's entryCopy, and adds a line if it stored, replaced or lost the entry.
func (rs *replicas) watch(t *Teller, r *netsim.Record, s *cluster.ServerView) {
	var disk diskSlot
	disk.term, disk.compacted = t.session.OnDisk(s.ID, rs.entry.index)
	old := rs.on[s.ID]
	now := rs.findCopy(&t.view, s, disk, old)
	rs.on[s.ID] = now

	switch {
	case now.differs && !old.differs:
		rs.tellOtherCommand(t, r, s, old.logged)
	case now.stored && !old.stored:
		rs.tellStored(t, r, s, disk)
	case old.stored && !now.stored:
		text := " removes it"
		if disk.term != 0 {
			text = fmt.Sprintf(" replaces it with an entry of term %d", disk.term)
		}
		l := t.tell(r, Dropped, s.ID, rs.entry.label+words.Upper(s.ID)+text)
		if rs.fate.committed {
			l.explain("The entry was committed.")
		}
	case old.logged && !now.logged && !now.stored:
		t.tell(r, Dropped, s.ID, rs.entry.label+words.Upper(s.ID)+" loses it before it reaches the disk")
	}
}

// findCopy returns a server's current entryCopy, given its previous one.
func (rs *replicas) findCopy(v *cluster.View, s *cluster.ServerView, disk diskSlot, old entryCopy) entryCopy {
	inMemory := s.Raft.Entry(rs.entry.index)
	inLog := inMemory != nil && inMemory.Term == rs.entry.term
	onDisk := disk.term == rs.entry.term
	coveredBySnapshot := disk.compacted || s.Raft.Snapshot.Index >= rs.entry.index
	inSnapshot := coveredBySnapshot && rs.belongsInSnapshot(v, old)

	// The command is visible only in the in-memory log, so assume that a disk or snapshot holds the one last seen.
	differs := old.differs && (onDisk || inSnapshot)
	if inLog {
		differs = !bytes.Equal(inMemory.Data, rs.entry.data)
	}
	if differs {
		return entryCopy{differs: true}
	}
	return entryCopy{logged: inLog || inSnapshot, stored: onDisk || (inSnapshot && disk.compacted)}
}

// belongsInSnapshot reports whether a snapshot covering the index includes this entry, rather than a rival.
func (rs *replicas) belongsInSnapshot(v *cluster.View, old entryCopy) bool {
	if rs.fate.lost && !rs.fate.committed {
		return false
	}
	if term := v.Ledger.CommittedTerm(rs.entry.index); term != 0 {
		return term == rs.entry.term
	}
	// The ledger omits entries that a recording never shows being applied.
	return rs.fate.committed || old.logged
}

// tellOtherCommand reports a server with a different command at the entry's index and term.
func (rs *replicas) tellOtherCommand(t *Teller, r *netsim.Record, s *cluster.ServerView, replaces bool) {
	text := " has another entry with the same index and term"
	if replaces {
		text = " replaces it with another entry of the same term"
	}
	l := t.tell(r, Dropped, s.ID, rs.entry.label+words.Upper(s.ID)+text)
	if other, ok := cluster.Label(s.Raft.Entry(rs.entry.index).Data); ok {
		if own, ok := cluster.Label(rs.entry.data); ok {
			l.explain(fmt.Sprintf("Its command is %s, not %s.", other, own))
		}
	}
	l.explain("In Raft, index and term determine the command (§5.3).")
	if replaces && rs.fate.committed {
		l.explain("The entry was committed.")
	}
}

// tellStored reports a new durable copy, and how many voters now have one.
func (rs *replicas) tellStored(t *Teller, r *netsim.Record, s *cluster.ServerView, disk diskSlot) {
	t.completeView()
	v := &t.view
	count := fmt.Sprintf("%d of %d", rs.storedOn(v.Config.Voters), len(v.Config.Voters))
	if s.Standing == cluster.Learner || s.Standing == cluster.Outside {
		count = "not a voter"
	} else if old := v.Config.Outgoing; len(old) > 0 {
		count += fmt.Sprintf(" new voters, %d of %d old ones", rs.storedOn(old), len(old))
	}
	l := t.tell(r, Stored, s.ID, fmt.Sprintf("%sstored on %s (%s)", rs.entry.label, words.Upper(s.ID), count))
	if disk.compacted {
		l.explain("It is part of a snapshot.")
	}

	completesMajority := !rs.onMajority && rs.haveMajority(&v.Config)
	if !completesMajority {
		return
	}
	rs.onMajority = true

	// A leader commits only entries from its own term by counting replicas (§5.4.2).
	leader := v.Leader()
	hasLaterLeader := leader != nil && leader.Raft.Term > rs.entry.term
	if !rs.fate.committed && hasLaterLeader && !slices.Contains(v.Without, rulename.CurrentTermCommit) {
		l.explain(fmt.Sprintf("A majority has the entry, but that does not commit it: it is from term %d, and %s leads term %d.", rs.entry.term, words.Upper(leader.ID), leader.Raft.Term))
	}
}
