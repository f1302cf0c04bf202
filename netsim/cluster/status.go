package cluster

import "raftarium/raft"

// The world reads a node's status after each of its steps, and keeps it in server.status. It asks for the status
// without the log, which can be costly to assemble. So status.Log is valid only while status.NoLog is false:
//
//	after inspect or statusFromDisk   NoLog is true, unless the node has supplied its log anyway
//	after statusWithLog               NoLog is false, until the next step

// inspect reads a node's status and reports it to the judge and the observer.
func (w *World) inspect(s *server) {
	st := &s.status
	oldRole := st.Role
	oldTerm := st.Term
	oldConfigIndex := st.ConfigIndex
	hadUncommittedConfig := hasUncommittedConfig(st)

	// Inspect overwrites the status, so the observer must see the old one first.
	w.obs.inspecting(st)
	st.NoLog = true
	s.raft.Inspect(st)
	w.judge.Status(s.id, st)

	if st.ConfigIndex != oldConfigIndex || w.hasUnseenConfig() {
		w.checkLastConfig(s)
	}
	if st.Role != oldRole || st.Term != oldTerm {
		w.handleNewRole(st, oldRole, oldTerm)
	}
	learnedOfCommit := hadUncommittedConfig && !hasUncommittedConfig(st)
	if learnedOfCommit && w.wasVoter(s) {
		w.updateLiveness() // a former voter now starts no more elections
	}
	w.obs.status(s)
}

// handleNewRole handles a change of a server's role or term. The required progress depends on who leads.
func (w *World) handleNewRole(st *raft.Status, oldRole raft.Role, oldTerm raft.Term) {
	w.obs.roleChanged(st, oldRole, oldTerm)
	if oldRole == raft.Leader || st.Role == raft.Leader {
		w.updateLiveness()
	}
}

// readStatus returns the status of a running server, including its log. It ignores a panic, which the
// next step reports.
func (s *server) readStatus() (st raft.Status) {
	callMachine("Inspect", func() { s.raft.Inspect(&st) })
	return st
}

// statusWithLog returns a server's last status with its log. Call it only if the log is needed: after a
// restart, assembling it takes linear time.
func (s *server) statusWithLog() *raft.Status {
	if !s.status.NoLog {
		return &s.status
	}
	s.status.NoLog = false
	if s.up {
		s.raft.Inspect(&s.status)
	} else {
		s.status.Log = s.disk.log.all()
	}
	return &s.status
}

// statusFromDisk sets the status of a crashed server to the contents of its disk.
func (s *server) statusFromDisk() {
	s.status = raft.Status{ID: s.id, Term: s.disk.state.Term, Vote: s.disk.state.Vote, Quorum: s.status.Quorum, NoLog: true}
	if snap := s.disk.snapshot; snap != nil {
		s.status.First = snap.Index + 1
		s.status.Snapshot = raft.SnapshotStatus{Index: snap.Index, Term: snap.Term, Size: len(snap.Data)}
	}
}
