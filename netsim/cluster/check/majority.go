package check

import "raftarium/raft"

// The judge demands progress only from servers that can elect a leader. While the membership changes, this depends
// on the configurations in all their logs. A set of servers is a uint32 with bit 0 for S1.

// canElect implements [Judge.Majority], whose comment has the rule and an example.
func canElect(rec *record, set uint32) bool {
	if !rec.membership.committedConfig().isQuorum(set) {
		return false
	}
	if rec.membership.onApply && !electsBeforeApplying(rec, set) {
		return false
	}
	lacksMajority := func(c *configuration) bool { return !c.isQuorum(supporters(rec, c, set)) }
	return !anyUncommittedConfig(rec, set, lacksMajority)
}

// anyUncommittedConfig reports whether a server of a set stores an uncommitted configuration that meets a condition.
func anyUncommittedConfig(rec *record, set uint32, meets func(*configuration) bool) bool {
	committed := rec.membership.committedConfig().index
	for k := range rec.servers {
		if set>>k&1 == 0 {
			continue
		}
		for i := range rec.servers[k].configs {
			if c := &rec.servers[k].configs[i]; c.index > committed && meets(c) {
				return true
			}
		}
	}
	return false
}

// supporters returns the servers of a set that count for a majority of the uncommitted configuration c.
// It leaves out each server that is no voter by its own log, and whose log ends in a later term than
// the entry of c. Such a server may refuse its vote to every candidate with c (section 5.4.1), and
// never becomes a candidate itself.
//
// Example: S4 is a learner. In term 2, the leader S3 appends an entry 5 that promotes S4, but sends it
// to nobody. S2 wins term 3, sends its own entry 5 only to S4, and crashes. S3 now needs the votes of
// S1 and S4, and S4 refuses because its log ends in term 3. S1 cannot win either, because S3 has a
// longer log. So S1, S3 and S4 elect no leader.
func supporters(rec *record, c *configuration, set uint32) uint32 {
	for k := range rec.servers {
		if set>>k&1 != 0 && nonvoterLastTerm(rec, &rec.servers[k]) > c.term {
			set &^= 1 << k
		}
	}
	return set
}

// nonvoterLastTerm returns the term of the last entry of a server that is no voter by its own log. For
// a voter, it returns 0.
func nonvoterLastTerm(rec *record, s *server) raft.Term {
	if s.latestConfig().allVoters()&bit(s.id) != 0 {
		return 0
	}
	return rec.termIn(&s.requested, s.requested.len())
}

// affectsSupporters reports whether a result of nonvoterLastTerm can change the supporters of some configuration.
func affectsSupporters(rec *record, lastTerm raft.Term) bool {
	const allServers = ^uint32(0)
	return anyUncommittedConfig(rec, allServers, func(c *configuration) bool { return c.term < lastTerm })
}
