package story

import (
	"bytes"
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/internal/rulename"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// copies records which servers have an entry.
type copies struct {
	entry *entryInfo // read-only
	fate  *fate      // read-only

	on         [script.MaxServers + 1]entryCopy // by ID
	onMajority bool                             // a majority has stored it at some time
}

// entryCopy says where a server has an entry. A follower that gets the entry, and later replaces it, goes through
//
//	{}  {logged}  {logged, stored}  {stored}  {}
//
// because its disk follows its memory.
type entryCopy struct {
	logged bool // the log in memory has the entry, or the snapshot does
	stored bool // the disk has it
	// differs means that faulty code has put another command at this index and term. The other fields are then false.
	differs bool
}

// storedOn returns how many of some servers have the entry on their disks. An ID may be invalid.
func (c *copies) storedOn(ids []raft.ID) (n int) {
	for _, id := range ids {
		if int(id) < len(c.on) && c.on[id].stored {
			n++
		}
	}
	return n
}

// haveMajority reports whether a majority stores the entry. In joint consensus, the old voters need one too.
func (c *copies) haveMajority(config *raft.Config) bool {
	among := func(ids []raft.ID) bool { return c.storedOn(ids) >= raft.Quorum(len(ids)) }
	return among(config.Voters) && (len(config.Outgoing) == 0 || among(config.Outgoing))
}

// diskSlot is the content of a disk at the index of the entry.
type diskSlot struct {
	term      raft.Term // 0 if there is no entry
	compacted bool      // the snapshot on the disk covers the index
}

// watch updates the copy on a server, and tells if the server stores, replaces or forgets the entry.
func (c *copies) watch(t *Teller, r *netsim.Record, s *cluster.ServerView) {
	var disk diskSlot
	disk.term, disk.compacted = t.session.OnDisk(s.ID, c.entry.index)
	old := c.on[s.ID]
	now := c.findCopy(&t.view, s, disk, old)
	c.on[s.ID] = now

	switch {
	case now.differs && !old.differs:
		c.tellOtherCommand(t, r, s, old.logged)
	case now.stored && !old.stored:
		c.tellStored(t, r, s, disk)
	case old.stored && !now.stored:
		text := " removes it"
		if disk.term != 0 {
			text = fmt.Sprintf(" replaces it by an entry of term %d", disk.term)
		}
		l := t.tell(r, Dropped, s.ID, c.entry.label+words.Upper(s.ID)+text)
		if c.fate.committed {
			l.explain("The entry was committed.")
		}
	case old.logged && !now.logged && !now.stored:
		t.tell(r, Dropped, s.ID, c.entry.label+words.Upper(s.ID)+" loses it before its disk has it")
	}
}

// findCopy returns where a server has the entry now. old is the result after the previous event.
func (c *copies) findCopy(v *cluster.View, s *cluster.ServerView, disk diskSlot, old entryCopy) entryCopy {
	inMemory := s.Raft.Entry(c.entry.index)
	inLog := inMemory != nil && inMemory.Term == c.entry.term
	onDisk := disk.term == c.entry.term
	coveredBySnapshot := disk.compacted || s.Raft.Snapshot.Index >= c.entry.index
	inSnapshot := coveredBySnapshot && c.belongsInSnapshot(v, old)

	// Only the log in memory shows the command. A disk or a snapshot keeps the one that was seen last.
	differs := old.differs && (onDisk || inSnapshot)
	if inLog {
		differs = !bytes.Equal(inMemory.Data, c.entry.data)
	}
	if differs {
		return entryCopy{differs: true}
	}
	return entryCopy{logged: inLog || inSnapshot, stored: onDisk || (inSnapshot && disk.compacted)}
}

// belongsInSnapshot reports whether a snapshot that covers the index has this entry, and not another one.
func (c *copies) belongsInSnapshot(v *cluster.View, old entryCopy) bool {
	if c.fate.lost && !c.fate.committed {
		return false
	}
	if term := v.Ledger.CommittedTerm(c.entry.index); term != 0 {
		return term == c.entry.term
	}
	// The ledger lacks the entries of which a recording has no apply.
	return c.fate.committed || old.logged
}

// tellOtherCommand tells of a server with another command at the entry's index and term.
func (c *copies) tellOtherCommand(t *Teller, r *netsim.Record, s *cluster.ServerView, replaces bool) {
	text := " has another entry with the same index and term"
	if replaces {
		text = " replaces it by another entry of the same term"
	}
	l := t.tell(r, Dropped, s.ID, c.entry.label+words.Upper(s.ID)+text)
	if other, ok := cluster.Label(s.Raft.Entry(c.entry.index).Data); ok {
		if own, ok := cluster.Label(c.entry.data); ok {
			l.explain(fmt.Sprintf("Its command is %s, not %s.", other, own))
		}
	}
	l.explain("In Raft, index and term determine the command (§5.3).")
	if replaces && c.fate.committed {
		l.explain("The entry was committed.")
	}
}

// tellStored tells of a new copy on a disk, with the number of voters that have one.
func (c *copies) tellStored(t *Teller, r *netsim.Record, s *cluster.ServerView, disk diskSlot) {
	t.completeView()
	v := &t.view
	count := fmt.Sprintf("%d of %d", c.storedOn(v.Config.Voters), len(v.Config.Voters))
	if s.Standing == cluster.Learner || s.Standing == cluster.Outside {
		count = "not a voter"
	} else if old := v.Config.Outgoing; len(old) > 0 {
		count += fmt.Sprintf(" new voters, %d of %d old ones", c.storedOn(old), len(old))
	}
	l := t.tell(r, Stored, s.ID, fmt.Sprintf("%sstored on %s (%s)", c.entry.label, words.Upper(s.ID), count))
	if disk.compacted {
		l.explain("It is part of a snapshot.")
	}

	completesMajority := !c.onMajority && c.haveMajority(&v.Config)
	if !completesMajority {
		return
	}
	c.onMajority = true

	// A leader commits only an entry of its own term by counting copies (§5.4.2).
	leader := v.Leader()
	hasLaterLeader := leader != nil && leader.Raft.Term > c.entry.term
	if !c.fate.committed && hasLaterLeader && !slices.Contains(v.Without, rulename.CurrentTermCommit) {
		l.explain(fmt.Sprintf("A majority has the entry, but that does not commit it: it is of term %d, and %s leads term %d.", c.entry.term, words.Upper(leader.ID), leader.Raft.Term))
	}
}
