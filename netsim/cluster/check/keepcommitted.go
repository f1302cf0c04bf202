package check

import (
	"sort"

	"raftarium/raft"
)

// A server must not delete or replace a committed entry on its disk, once it has reached the term in which the entry
// was committed. Before that term it may do so, as long as a majority keeps the entry.
//
// The rule names a term, because a correct server in an earlier term can lose a committed
// entry. Of five servers, S2 gets entry 2 from S1 in term 2, and then hears nothing for a while. S5
// wins term 3 without that entry, and its AppendEntries to S2 is delayed. S1 wins term 4, and commits
// entry 2 by storing it and an entry 3 of term 4 on S1, S3 and S4 (§5.4.2). Now the message of term 3
// arrives, and S2 replaces entry 2. This does no harm, because S1 did not count the copy on S2.

// checkDiskKeepsCommitted checks that a write or a restart has not removed committed entries from a
// server's disk. Before it, the disk had the given term, and the committed entries up to index held.
func (j *Judge) checkDiskKeepsCommitted(id raft.ID, s *server, term raft.Term, held int) {
	rec := &j.record
	if rec.hasCommitted(&s.durable, held) {
		return
	}
	missing := rec.firstMissing(&s.durable, held)
	verb := "overwrote"
	if missing > s.durable.len() {
		verb = "dropped"
	}

	// A server in an earlier term may lose the entry, like S2 in the example, as long as a majority keeps it.
	inEarlierTerm := term < rec.latestCommitTerm(missing)
	holders := rec.durableOn(held)
	config, majorityKeeps := rec.survivesElections(held, holders)
	if inEarlierTerm && majorityKeeps {
		return
	}

	var v *Violation
	if inEarlierTerm {
		v = j.findings.fail(AckDurable, id, "%v %s the committed entries from index %d on, on its disk, and index %d is left on %s, fewer than a majority",
			id, verb, missing, held, config.countText(holders))
	} else {
		v = j.findings.fail(AckDurable, id, "%v %s the committed entry at index %d (applied first: %v) on its disk",
			id, verb, missing, rec.committed.firstApplier(missing))
	}
	v.locate(raft.Index(missing))
	rec.committed.citeFirstApply(missing, v)
}

// committedOnDisk returns the number of committed entries on a server's disk.
func (rec *record) committedOnDisk(s *server) int {
	n := min(s.durable.len(), rec.committed.lastIndex())
	if rec.hasCommitted(&s.durable, n) {
		return n
	}
	return rec.firstMissing(&s.durable, n) - 1
}

// latestCommitTerm returns the highest term that can have committed the entry at index at: the
// last term with a leader when the entry was first applied.
func (rec *record) latestCommitTerm(at int) raft.Term {
	k := sort.Search(len(rec.leaderships), func(k int) bool { return rec.leaderships[k].committedBefore >= at })
	if k == 0 {
		return 0
	}
	return rec.leaderships[k-1].term
}

// survivesElections reports whether the committed entries up to index at are safe if only a set of servers stores
// them. They are safe if each future leader needs a vote from this set (section 5.4.1). The first result is the
// configuration for the text of a violation.
func (rec *record) survivesElections(at int, set uint32) (*configuration, bool) {
	committed := rec.committedConfig()
	if committed.isQuorum(set) {
		return committed, true
	}
	if rec.configOnApply { // in etcd's variant, no uncommitted configuration is in use
		return rec.committableOnApply(at, set)
	}

	// A leader uses a configuration before its commit. If entry 7 removes S4 from the voters S1 to S4, the copies on
	// S1 and S2 commit entry 6, although the committed configuration still needs three.
	lead := rec.highestLeadership()
	enoughForLeader := lead != nil && rec.servers[lead.leader-1].latestConfig().isQuorum(set)
	enoughAtCommit := rec.lastCommit.hasMajority(at, set)
	return committed, enoughForLeader || enoughAtCommit
}
