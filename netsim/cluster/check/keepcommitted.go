package check

import "raftarium/raft"

// A server must not delete or replace a committed entry on its disk, once it has reached the term in which the entry
// was committed. Before that term it may do so, as long as a majority keeps the entry.
//
// The rule names a term, because a correct server in an earlier term can lose a committed
// entry. Of five servers, S2 gets entry 2 from S1 in term 2, and then hears nothing for a while. S5
// wins term 3 without that entry, and its AppendEntries to S2 is delayed. S1 wins term 4, and commits
// entry 2 by storing it and an entry 3 of term 4 on S1, S3 and S4 (§5.4.2). Now the message of term 3
// arrives, and S2 replaces entry 2. This does no harm, because S1 did not count the copy on S2.

// checkDiskKeepsCommitted checks that a write or a restart has not removed committed entries from a
// server's disk. Before it, the disk had the committed entries up to index held. s.state must still be the state
// from that time.
func checkDiskKeepsCommitted(f *findings, rec *record, s *server, held int) {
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
		v = f.fail(AckDurable, s.id, "%v %s the committed entries from index %d on, on its disk, and index %d is left on %s, fewer than a majority",
			s.id, verb, missing, held, config.countText(holders))
	} else {
		v = f.fail(AckDurable, s.id, "%v %s the committed entry at index %d (applied first: %v) on its disk",
			s.id, verb, missing, rec.committed.firstApplier(missing))
	}
	v.locate(raft.Index(missing))
	rec.committed.citeFirstApply(missing, v)
}

// survivesElections reports whether the committed entries up to index at are safe if only a set of servers stores
// them. They are safe if each future leader needs a vote from this set (section 5.4.1). The first result is the
// configuration for the text of a violation.
func survivesElections(rec *record, at int, set uint32) (*configuration, bool) {
	committed := rec.membership.committedConfig()
	if committed.isQuorum(set) {
		return committed, true
	}
	if rec.membership.onApply { // in etcd's variant, no uncommitted configuration is in use
		return committableOnApply(&rec.membership, at, set)
	}

	// A leader uses a configuration before its commit. If entry 7 removes S4 from the voters S1 to S4, the copies on
	// S1 and S2 commit entry 6, although the committed configuration still needs three.
	lead := rec.leaderships.highest()
	enoughForLeader := lead != nil && rec.servers[lead.leader-1].latestConfig().isQuorum(set)
	enoughAtCommit := rec.membership.lastCommit.hasMajority(at, set)
	return committed, enoughForLeader || enoughAtCommit
}
