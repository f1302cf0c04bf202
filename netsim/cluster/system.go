package cluster

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/internal/proof"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// system is the present state of the simulated cluster: the part of a World that its other parts may read. Its methods
// are queries. Only the World steps, starts and stops machines, so code that gets a system can't cause any of that.
type system struct {
	// The settings, which do not change during a run.
	code Code
	cfg  script.Config

	sim           *netsim.Sim
	servers       serverList
	clients       clientList
	activeClients int // they have the IDs from 1 to this number
	operator      operator
	rules         switches

	event           netsim.EventID // number of the last event
	currentEvent    netsim.Event   // the network's event in progress; it means nothing between two events
	committed       raft.Index     // highest index that any server has applied
	lastKnownConfig raft.Config    // of the leader or the most up-to-date server at the last change

	judge          *check.Judge
	pastViolations int // number of the judge's violations when the last event ended
}

// config returns the leader's configuration. Without a leader, it returns the last known one of
// the server with the most up-to-date log.
func (sys *system) config() *raft.Config {
	if l := sys.servers.leader(); l != nil && len(l.status.Config.Voters) > 0 {
		return &l.status.Config
	}
	return &sys.lastKnownConfig
}

// termAt returns the term of the entry at an index of a server's log, or 0 if there is none.
func (sys *system) termAt(s *server, i raft.Index) raft.Term {
	if term := sys.judge.TermAt(s.id, i); term != 0 {
		return term
	}
	if e := s.statusWithLog().Entry(i); e != nil { // it has not asked to save the entry
		return e.Term
	}
	return 0
}

// termInMemory returns the term of an entry in the log that a running server uses, or 0 if that ends earlier.
// Asking the node can take linear time, so the judge's copy stands in for that log where it is reliable.
func (sys *system) termInMemory(s *server, i raft.Index) raft.Term {
	logIsAtHand := len(s.status.Log) > 0
	if !logIsAtHand && sys.savesShowLogs() {
		if term := sys.judge.TermAt(s.id, i); term != 0 {
			return term
		}
	}
	if e := s.statusWithLog().Entry(i); e != nil {
		return e.Term
	}
	return 0
}

// logEnd returns the last entry of a log, or that of the snapshot if the log is empty.
func (sys *system) logEnd(s *server) proof.Position {
	// Reading a shared log takes linear time. A node with such a log saves each entry as it appends it, so
	// its disk has the last entry if no save is pending.
	lastOnDisk := s.disk.entry(s.disk.last())
	diskIsCurrent := s.sharesLog && len(s.saves) == 0 && sys.savesShowLogs()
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

// savesShowLogs reports whether the logs can be read from the saves of the nodes. A faulty node may not save its log,
// and the judge does not keep the terms of logs that break Log Matching.
func (sys *system) savesShowLogs() bool {
	return sys.rules.wasOff == "" && sys.rules.bug == "" && sys.pastViolations == 0
}
