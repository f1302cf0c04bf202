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
		checkLastConfig(&w.system, s)
	}
	if st.Role != oldRole || st.Term != oldTerm {
		w.handleNewRole(st, oldRole, oldTerm)
	}
	learnedOfCommit := hadUncommittedConfig && !hasUncommittedConfig(st)
	if learnedOfCommit && w.progress.wasVoter(s) {
		w.progress.update(&w.system) // a former voter now starts no more elections
	}
	w.obs.status(s, &w.raftOut)
}

// handleNewRole handles a change of a server's role or term. The required progress depends on who leads.
func (w *World) handleNewRole(st *raft.Status, oldRole raft.Role, oldTerm raft.Term) {
	w.obs.roleChanged(st, oldRole, oldTerm)
	if oldRole == raft.Leader || st.Role == raft.Leader {
		w.progress.update(&w.system)
	}
}
