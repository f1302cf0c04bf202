package check

import "raftarium/raft"

// Once a server has reached the term in which an entry was committed, it must not delete or overwrite that entry on
// disk. In earlier terms it may, as long as a majority keeps the entry.
//
// The exception is needed because a correct server can lose a committed entry. In a five-server cluster, S2 receives
// entry 2 from S1 in term 2, and then hears nothing for a while. S5 wins term 3 without that entry, but its
// AppendEntries to S2 is delayed. S1 wins term 4, and commits entry 2 by replicating it, along with entry 3 from term
// 4, to S3 and S4 (§5.4.2). Now the term 3 message arrives, and S2 overwrites entry 2. This is harmless, because S1
// didn't count S2's copy.

// checkDiskKeepsCommitted checks that a write or restart hasn't removed committed entries from a server's disk. held is
// the last committed index that the disk had beforehand. s.state must not have been updated yet.
func checkDiskKeepsCommitted(f *findings, rec *clusterRecord, s *server, held int) {
	if rec.committed.isIn(&s.durable, held) {
		return
	}
	missing := rec.committed.firstMissing(&s.durable, held)
	verb := "overwrote"
	if missing > s.durable.len() {
		verb = "dropped"
	}

	// A server in an earlier term may lose the entry, like S2 in the example, as long as a majority keeps it.
	inEarlierTerm := s.state.Term < rec.leaderships.latestCommitTerm(missing)
	holders := rec.durableOn(held)
	config, majorityKeeps := survivesElections(rec, held, holders)
	if inEarlierTerm && majorityKeeps {
		return
	}

	var v *Violation
	if inEarlierTerm {
		v = f.fail(AckDurable, s.id, "%v %s committed entries on its disk from index %d on, which left index %d on %s, fewer than a majority",
			s.id, verb, missing, held, config.countText(holders))
	} else {
		v = f.fail(AckDurable, s.id, "%v %s the committed entry at index %d (%v) on its disk",
			s.id, verb, missing, rec.committed.firstApplier(missing))
	}
	v.locate(raft.Index(missing))
	rec.committed.citeFirstApply(missing, v)
}

// survivesElections reports whether the committed entries up to index at are safe if only the servers in set store
// them, meaning that any future leader needs a vote from set (section 5.4.1). It also returns the configuration to
// mention in a violation.
func survivesElections(rec *clusterRecord, at int, set uint32) (*configuration, bool) {
	committed := rec.membership.committedConfig()
	if committed.isQuorum(set) {
		return committed, true
	}
	if rec.membership.onApply { // in etcd's variant, no uncommitted configuration is in use
		return committableOnApply(&rec.membership, at, set)
	}

	// A leader uses a configuration before it's committed. If entry 7 removes S4 from voters S1 to S4, copies on S1 and
	// S2 are enough to commit entry 6, although the committed configuration needs three.
	lead := rec.leaderships.highest()
	enoughForLeader := lead != nil && rec.servers[lead.leader-1].latestConfig().isQuorum(set)
	enoughAtCommit := rec.membership.lastCommit.hasMajority(at, set)
	return committed, enoughForLeader || enoughAtCommit
}
