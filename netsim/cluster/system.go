package cluster

import (
	"slices"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/internal/proof"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// system is the current state of the simulated cluster: the part of a World that its components may read. Its methods
// are all queries, so code that receives a system can't step, start or stop machines, though it may report to the
// checkers. Only an actionFunc's helpers may change the network, which the compiler can't enforce.
type system struct {
	// The settings, which do not change during a run.
	code Code
	cfg  script.Config
	// Premises qualify the answers about the initial logs. They don't affect the run.
	Premises script.Premises

	sim      *netsim.Sim
	servers  serverList
	clients  clientList
	operator operator

	// The state that actions have set.
	activeClients int // clients 1 to activeClients are active
	rules         switches
	load          script.Load
	reads         kv.Reads           // how Gets are answered from now on
	firedAppends  uint64             // number of Appends by "fire"; makes their values unique
	repliesToLose []script.LoseReply // these actions wait for a reply; shared with clones

	event           netsim.EventID // number of the last event
	currentEvent    netsim.Event   // the event in progress; meaningless between events
	committed       raft.Index     // highest index that any server has applied
	lastKnownConfig raft.Config    // taken from the leader or most up-to-date server at the last change

	judge          *check.Judge
	pastViolations int // number of violations when the last event ended
	requests       requestLog
}

// config returns the leader's configuration, falling back to lastKnownConfig.
func (sys *system) config() *raft.Config {
	if l := sys.servers.leader(); l != nil && len(l.status.Config.Voters) > 0 {
		return &l.status.Config
	}
	return &sys.lastKnownConfig
}

// termAt returns the term of entry i in s's log, or 0 if there is none.
func (sys *system) termAt(s *server, i raft.Index) raft.Term {
	if term := sys.judge.TermAt(s.id, i); term != 0 {
		return term
	}
	if e := s.statusWithLog().Entry(i); e != nil { // the node hasn't asked to save the entry
		return e.Term
	}
	return 0
}

// termInMemory returns the term of entry i in a running server's in-memory log, or 0 if the log ends earlier. Asking
// the node can take linear time, so it uses the checkers' copy when that is reliable.
func (sys *system) termInMemory(s *server, i raft.Index) raft.Term {
	logIsAtHand := len(s.status.Log) > 0
	if !logIsAtHand && sys.savesMatchLogs() {
		return sys.termAt(s, i)
	}
	if e := s.statusWithLog().Entry(i); e != nil {
		return e.Term
	}
	return 0
}

// logEnd returns the index and term of s's last entry, or of its snapshot if the log is empty.
func (sys *system) logEnd(s *server) proof.Position {
	// Reading a shared log takes linear time. A node with such a log saves each entry as it appends it, so
	// its disk has the last entry if no save is pending.
	lastOnDisk := s.disk.entry(s.disk.last())
	diskIsCurrent := s.sharesLog && len(s.saves) == 0 && sys.savesMatchLogs()
	if diskIsCurrent && lastOnDisk != nil {
		return proof.Position{Index: lastOnDisk.Index, Term: lastOnDisk.Term}
	}

	st := s.statusWithLog()
	if len(st.Log) > 0 {
		last := &st.Log[len(st.Log)-1]
		return proof.Position{Index: last.Index, Term: last.Term}
	}
	return proof.Position{Index: st.Snapshot.Index, Term: st.Snapshot.Term}
}

// savesMatchLogs reports whether the nodes' saves can be trusted to reflect their logs. A faulty node might not save
// its log, and the checkers don't keep the terms of logs that break Log Matching.
func (sys *system) savesMatchLogs() bool {
	return sys.rules.wasOff == "" && sys.rules.bug == "" && sys.pastViolations == 0
}

// window returns the maximum number of outstanding operations per client.
func (sys *system) window() int { return max(sys.cfg.Window, 1) }

// allowsPauses reports whether the checkers allow extra time for clients' pauses between retries. A client that
// declares rules gets none, so that the usual bounds catch bugs in package kv/client. A recording has no timers to
// measure.
func (sys *system) allowsPauses() bool {
	return len(sys.code.Client.Rules) == 0 && sys.code.Playback == nil
}

// logOf returns s's in-memory log, or the log on disk if it is down. For indexes covered by a snapshot, termAt returns
// the committed entry's term.
func (sys *system) logOf(s *server) (last raft.Index, termAt func(raft.Index) raft.Term) {
	last, entry := entriesOf(s)
	return last, func(i raft.Index) raft.Term {
		if e := entry(i); e != nil {
			return e.Term
		}
		return sys.judge.CommittedTerm(i)
	}
}

// currentLog wraps logOf as a proof.Log.
func (sys *system) currentLog(s *server) proof.Log {
	last, termAt := sys.logOf(s)
	return proof.Log{Last: last, TermAt: termAt}
}

// durableLog returns the log that a crash would leave.
func (sys *system) durableLog(s *server) proof.Log { return sys.currentLog(&server{disk: s.disk}) }

// labels returns the servers' names in an exam answer.
func (sys *system) labels() words.Labels { return sys.cfg.Given.Labels }

// faultsLast reports whether an exam answer must assume that no crashed server restarts, and no link heals. Like a
// label, that premise only applies at the start of the run.
func (sys *system) faultsLast() bool { return sys.Premises.Lasting && sys.sim.Now() == 0 }

// examCluster is like proofCluster, for an exam answer. A server that is labelled as leader runs as a follower, but at
// the start of the run, a proof must allow for its leading.
func (sys *system) examCluster() *proof.Cluster {
	c := sys.proofCluster()
	labelled := slices.Concat(sys.Premises.Leaders, sys.Premises.OldLeaders)
	for i := range c.Servers {
		c.Servers[i].LabelledLeader = c.Now == 0 && slices.Contains(labelled, c.Servers[i].ID)
	}
	return c
}

// proofCluster describes the world for package proof. The result is valid until the next event.
func (sys *system) proofCluster() *proof.Cluster {
	// Cache the logs, because a proof asks for each many times.
	logs := map[raft.ID]proof.Log{}
	logOf := func(id raft.ID) proof.Log {
		if _, known := logs[id]; !known {
			logs[id] = sys.currentLog(sys.servers.byID(id))
		}
		return logs[id]
	}

	c := &proof.Cluster{
		Now: sys.sim.Now(), Servers: make([]proof.Server, len(sys.servers)), Founders: sys.cfg.Servers, Without: sys.rules.without,
		CodeDoubt: whyNotStandardRaft(sys), Judge: sys.judge, Labels: sys.labels(),
		Undelivered: func(yield func(any) bool) { undelivered(sys, yield) },
		IsCut:       func(from, to raft.ID) bool { return sys.sim.IsCut(serverNode(from), serverNode(to)) },
		Log:         logOf,
		DurableLog:  func(id raft.ID) proof.Log { return sys.durableLog(sys.servers.byID(id)) },
	}
	for i := range sys.servers {
		s := &sys.servers[i]
		c.Servers[i] = proof.Server{
			ID: raft.ID(i + 1), Joined: s.id != raft.None, Away: s.offNetwork, Up: s.up, ConfigOnApply: s.usesConfigOnApply(),
			Status: &s.status, Snapshot: s.disk.snapshot, Stored: s.disk.last(), Disk: diskReader{&s.disk}, Saves: s.saves,
		}
	}
	return c
}
