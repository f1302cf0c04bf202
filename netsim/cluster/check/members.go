package check

import (
	"fmt"
	"math/bits"
	"slices"

	"raftarium/netsim/cluster/internal/words"
	"raftarium/raft"
)

// Cluster membership (section 6; dissertation, chapter 4) is part of the logs, and the
// judge reads it there. A server uses the latest configuration in its log, committed or
// not. So an elected leader needs a majority by the log with which it was a candidate,
// and a committed entry needs one by a configuration in its leader's log. Learners do not
// count. Joint consensus needs two majorities. For the rule of etcd, see onapply.go.
//
// A change of membership comes to its end: in calm periods, a joint configuration must
// not stay the last committed one for longer than the bound.
//
// A server that installs a snapshot and keeps later entries starts with the configuration
// of the snapshot. It could forget a later configuration in these entries, which affects
// no majority before a third configuration follows. So this case is checked with the
// server's status.
//
// Not detected here: a server that uses a configuration other than the latest in its log, if
// it also has the majority of the latest one. Package cluster compares the two in the status.

// configuration is a configuration in a log. Sets of servers have one bit for each,
// beginning with s1.
type configuration struct {
	index            int // of the entry, 0 for the initial configuration
	term             raft.Term
	voters, outgoing uint32
	learners         uint32
}

func bit(id raft.ID) uint32 {
	if id < 1 || id > raft.MaxServers {
		return 0
	}
	return 1 << (id - 1)
}

func setOf(ids []raft.ID) (set uint32) {
	for _, id := range ids {
		set |= bit(id)
	}
	return set
}

func configurationOf(index int, term raft.Term, c *raft.Config) configuration {
	return configuration{index: index, term: term, voters: setOf(c.Voters), outgoing: setOf(c.Outgoing), learners: setOf(c.Learners)}
}

// equals reports whether c is the same configuration, including the learners.
func (e *configuration) equals(c *raft.Config) bool {
	return setOf(c.Voters) == e.voters && setOf(c.Outgoing) == e.outgoing && setOf(c.Learners) == e.learners
}

// allVoters returns the old and the new voters.
func (e *configuration) allVoters() uint32 { return e.voters | e.outgoing }

// isQuorum reports whether a set of servers can elect a leader and commit entries.
func (e *configuration) isQuorum(set uint32) bool {
	return isMajority(e.voters, set) && (e.outgoing == 0 || isMajority(e.outgoing, set))
}

func isMajority(voters, set uint32) bool {
	return bits.OnesCount32(set&voters) >= raft.Quorum(bits.OnesCount32(voters))
}

// countText describes how many of the voters are in a set.
func (e *configuration) countText(set uint32) string {
	if e.outgoing == 0 {
		return fmt.Sprintf("%d of %s", bits.OnesCount32(set&e.voters), words.Count(bits.OnesCount32(e.voters), "server"))
	}
	return fmt.Sprintf("%d of %s of the old configuration and %d of %d of the new",
		bits.OnesCount32(set&e.outgoing), words.Count(bits.OnesCount32(e.outgoing), "server"), bits.OnesCount32(set&e.voters), bits.OnesCount32(e.voters))
}

// Joined records a new server. The configurations determine whether it votes.
func (j *Judge) Joined(id raft.ID) {
	for bit(id) != 0 && int(id) > len(j.servers) {
		j.servers = append(j.servers, server{configs: []configuration{j.initialConfig()}})
	}
}

// initialConfig returns the initial configuration.
func (j *Judge) initialConfig() configuration { return j.committedConfigs[0] }

// Reconfigured returns the number of changes of configurations in the logs.
func (j *Judge) Reconfigured() int { return j.configChanges }

// Majority reports whether a set of servers, with bit 0 for s1, can make progress without
// the others: it needs a majority by the committed configuration, and by each later one
// in the logs of these servers. A [raft.ConfigOnApply] also needs one by the previous
// configuration, while one of these servers stores the committed one and has not applied it.
//
// A server that cannot campaign does not count for a configuration if it has an entry of a
// later term, because it may then refuse its vote to all that can.
func (j *Judge) Majority(set uint32) bool {
	last := &j.committedConfigs[len(j.committedConfigs)-1]
	if !last.isQuorum(set) || !j.electsBeforeApplying(set) {
		return false
	}
	for k := range j.servers {
		if set>>k&1 == 0 {
			continue
		}
		for i := range j.servers[k].configs {
			if c := &j.servers[k].configs[i]; c.index > last.index && !c.isQuorum(j.supporters(c, set)) {
				return false
			}
		}
	}
	return true
}

// supporters returns the servers of a set on which a candidate with an uncommitted configuration can rely.
//
// Example: S3 alone stores the promotion of the learner S4. S2 wins the next term, sends its no-op to S4
// alone, and crashes. S3 now needs the votes of S1 and S4, and S4 refuses because of the no-op. S4 starts
// no election itself, because its own log makes it a learner.
func (j *Judge) supporters(c *configuration, set uint32) uint32 {
	for k := range j.servers {
		if set>>k&1 != 0 && j.nonvoterLastTerm(raft.ID(k+1)) > c.term {
			set &^= 1 << k
		}
	}
	return set
}

// nonvoterLastTerm returns the term of a server's last entry, or 0 if its own log makes it a voter.
func (j *Judge) nonvoterLastTerm(id raft.ID) raft.Term {
	s := j.server(id)
	if s.configs[len(s.configs)-1].allVoters()&bit(id) != 0 {
		return 0
	}
	return j.TermAt(id, raft.Index(s.requested.len()))
}

// hasPendingConfigBefore reports whether some log has an uncommitted configuration of an earlier term.
func (j *Judge) hasPendingConfigBefore(term raft.Term) bool {
	committed := j.committedConfigs[len(j.committedConfigs)-1].index
	isEarlier := func(c configuration) bool { return c.index > committed && c.term < term }
	for k := range j.servers {
		if slices.ContainsFunc(j.servers[k].configs, isEarlier) {
			return true
		}
	}
	return false
}

// hadLeaderAfter reports whether a later term than the given one has had a leader.
func (j *Judge) hadLeaderAfter(term raft.Term) bool {
	n := len(j.leaderships)
	return n > 0 && j.leaderships[n-1].term > term
}

// Members returns the set of servers in the committed configuration and in all later ones
// in any log, including learners.
func (j *Judge) Members() uint32 {
	last := j.committedConfigs[len(j.committedConfigs)-1]
	set := last.voters | last.outgoing | last.learners
	for k := range j.servers {
		for _, c := range j.servers[k].configs {
			if c.index > last.index {
				set |= c.voters | c.outgoing | c.learners
			}
		}
	}
	return set
}

// recordConfig records the configuration in an entry that a server requested to save. It
// ignores an invalid one.
func (j *Judge) recordConfig(s *server, e *raft.Entry) {
	if c, err := raft.DecodeConfig(e.Data); err == nil && c.Check() == nil {
		s.configs = append(s.configs, configurationOf(j.clampIndex(e.Index), e.Term, &c))
		j.configChanges++
	}
}

// cutConfigs drops the configurations of removed entries, at index from and above.
func (j *Judge) cutConfigs(s *server, from int) {
	n := len(s.configs)
	for n > 1 && s.configs[n-1].index >= from {
		n--
	}
	if n < len(s.configs) {
		s.configs = s.configs[:n]
		j.configChanges++
	}
}

// compactConfigs replaces the configurations up to a snapshot's index by that of the
// snapshot. whole means that the snapshot replaces the complete log.
func (j *Judge) compactConfigs(s *server, snapshot *raft.Snapshot, whole bool) {
	at, n := j.clampIndex(snapshot.Index), 0
	for n+1 < len(s.configs) && s.configs[n+1].index <= at {
		n++
	}
	rest := s.configs[n+1:]
	if whole {
		rest = nil
	}
	base := s.configs[n]
	if snapshot.Config.Check() == nil {
		base = configurationOf(at, snapshot.Term, &snapshot.Config)
	}
	if was := &s.configs[0]; len(s.configs) > 1 || was.voters != base.voters || was.outgoing != base.outgoing || was.learners != base.learners {
		j.configChanges++
	}
	s.configs = append(append(make([]configuration, 0, 1+len(rest)), base), rest...)
}

// checkConfig checks the configuration in a server's status, if the server has a snapshot
// and has committed a later configuration. Machines without membership changes report
// none.
func (j *Judge) checkConfig(id raft.ID, s *server, st *raft.Status) {
	n := len(s.configs) - 1
	if s.configs[0].index == 0 || len(st.Config.Voters) == 0 {
		return
	}
	due := st.Commit
	if j.configOnApply {
		due = s.applied
	}
	for n > 0 && raft.Index(s.configs[n].index) > due {
		n--
	}
	// The configuration in force may be later than the last committed one.
	if latest := &s.configs[n]; n > 0 && st.ConfigIndex <= raft.Index(latest.index) && !latest.equals(&st.Config) {
		j.failOutdatedConfig(id, latest.index, st)
	}
}

//go:noinline
func (j *Judge) failOutdatedConfig(id raft.ID, at int, st *raft.Status) {
	j.fail(Contract, id, "%v goes by the configuration %v of index %d, but the latest that it knows to be committed is another one, at index %d",
		id, &st.Config, st.ConfigIndex, at)
}

// recordCommittedConfig records the configuration in an entry that is applied for the first time.
func (j *Judge) recordCommittedConfig(e *raft.Entry) {
	c, err := raft.DecodeConfig(e.Data)
	if err != nil || c.Check() != nil {
		return
	}
	// Clones share the existing elements.
	j.committedConfigs = append(slices.Clip(j.committedConfigs), configurationOf(int(e.Index), e.Term, &c))
	j.configChanges++
	j.recordJoint(len(c.Outgoing) > 0)
}

// hasCommittedConfig reports whether a snapshot contains the configuration that was committed at its
// index. It accepts a snapshot without a configuration.
func (j *Judge) hasCommittedConfig(snapshot *raft.Snapshot) bool {
	if len(snapshot.Config.Voters) == 0 {
		return true
	}
	n := len(j.committedConfigs) - 1
	for n > 0 && raft.Index(j.committedConfigs[n].index) > snapshot.Index {
		n--
	}
	return j.committedConfigs[n].equals(&snapshot.Config)
}

// electionConfig returns the configuration for the election of a leader: the latest one of an
// earlier term in its log.
func (j *Judge) electionConfig(r *leadership) *configuration {
	s := &j.servers[r.leader-1]
	n := len(s.configs) - 1
	for n > 0 && s.configs[n].term >= r.term {
		n--
	}
	// A single voter can apply further entries before its first message.
	if j.configOnApply && n > 0 && s.configs[n].index > min(j.clampIndex(s.applied), r.committedBefore) {
		n--
	}
	return &s.configs[n]
}

// committable reports whether a set of disks is sufficient to commit the log up to index
// at, which the server id applies first. It also returns the last configuration, for the
// error. The leader may have used any configuration from the one in force at that index
// to the last one in its log. A configuration that it appended after the entry is in
// force immediately, and can allow the commit.
func (j *Judge) committable(id raft.ID, at int, set uint32) (*configuration, bool) {
	if j.configOnApply {
		return j.committableOnApply(at, set)
	}
	s := &j.servers[id-1]
	configs := s.configs
	if s.leaderTerm == 0 || s.leaderTerm != s.term {
		if l := j.highestLeader(); l != nil {
			configs = l.configs
		}
	}
	n := len(configs) - 1
	last := &configs[n]
	for {
		c := &configs[n]
		if c.isQuorum(set) {
			return last, true
		}
		if n == 0 || c.index <= at {
			return last, false
		}
		n--
	}
}

// highestLeader returns the leader of the highest term, or nil if there was no leader
// yet.
func (j *Judge) highestLeader() *server {
	for k := len(j.leaderships) - 1; k >= 0; k-- {
		if r := &j.leaderships[k]; r.sentAsLeader {
			return &j.servers[r.leader-1]
		}
	}
	return nil
}

// survivesElections reports whether every elected leader has the entries up to index at, which a set of
// disks holds. The set must be a majority by the committed configuration, or by the latest
// one in the log of the leader of the highest term.
func (j *Judge) survivesElections(at int, set uint32) (*configuration, bool) {
	last := &j.committedConfigs[len(j.committedConfigs)-1]
	if last.isQuorum(set) {
		return last, true
	}
	if j.configOnApply {
		return j.committableOnApply(at, set)
	}
	if l := j.highestLeader(); l != nil && l.configs[len(l.configs)-1].isQuorum(set) {
		return last, true
	}
	return last, false
}
