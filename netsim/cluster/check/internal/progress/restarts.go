package progress

import (
	"raftarium/netsim"
	"raftarium/raft"
)

// restarts has the last time at which a server's step towards the leader's log gave others more time, or 0. Each
// field names the bounds that count from that time at the earliest. Only this file changes them.
//
//	                       majorityAt   clientsAt                 allAt
//	restartForRepair       yes          yes                       yes
//	restartForNeededStep   yes          if commits have stopped   no
type restarts struct {
	majorityAt netsim.Time // the bounds for a commit and for joint consensus; never before allAt
	clientsAt  netsim.Time // the bounds of the clients; never before allAt
	allAt      netsim.Time // also the lag of the members, and the bound at the end of a run

	terms      int       // the number of terms with such steps since resetLimit
	latestTerm raft.Term // it survives resetLimit, so no term counts twice
}

// maxRepairTerms is the number of leaders in a row whose repairs restart the bounds. It is more than one,
// because an election at a bad moment can interrupt a correct repair.
//
// Example of an endless repair: S1 goes back from index 500 to 30. A bug then makes it ignore the refusals, so
// check-quorum lets it step down. It wins the next term, and starts at 500 again.
const maxRepairTerms = 4

// resetLimit allows maxRepairTerms further terms. It follows each progress and each fault.
func (r *restarts) resetLimit() { r.terms = 0 }

// RepairStepAt returns the time of the last step of a log repair.
func (m *Monitor) RepairStepAt() netsim.Time { return m.restarts.allAt }

// restartForRepair restarts all bounds, because the new leader of a term has repaired a part of a log.
func (m *Monitor) restartForRepair(term raft.Term) {
	if restarted := m.restartMajorityBounds(term); restarted {
		m.restarts.clientsAt = m.now
		m.restarts.allAt = m.now
	}
}

// restartForNeededStep handles a check that finds a follower's step on which the next commit may depend.
//
// Example: the bound for a commit is 2 s, the links are slow, and the log last grew at 10 s. A step that the check
// at 10.5 s sees restarts the bounds of the majority. From 11 s on, a step restarts those of the clients too.
func (m *Monitor) restartForNeededStep(followerTerm raft.Term, check *serverCheck) {
	// On slow links and disks, any Raft may need longer than the bound for a snapshot or for many entries.
	// A Raft without optimisations may take a single step with each heartbeat, also on quick links.
	mayBeSlow := m.duties.Slow || m.allowsSlowRepair
	leaderWaits := check.leader.term != 0 && !check.leaderChanged && !check.hasNewCommit
	if !mayBeSlow || !leaderWaits || followerTerm > check.leader.term {
		return
	}

	restarted := m.restartMajorityBounds(check.leader.term)
	// Reordered messages cause steps between commits too, and these must not excuse a client's wait.
	commitsHaveStopped := check.at.Sub(m.growth.grewAt) >= m.duties.Commit/2
	if restarted && commitsHaveStopped {
		m.restarts.clientsAt = check.at
	}
}

// restartMajorityBounds restarts the bounds for a commit and for joint consensus, unless more than maxRepairTerms
// terms have had such steps since resetLimit.
func (m *Monitor) restartMajorityBounds(term raft.Term) (restarted bool) {
	r := &m.restarts
	if term > r.latestTerm {
		r.latestTerm = term
		r.terms++
	}
	if r.terms > maxRepairTerms {
		return false
	}
	r.majorityAt = m.now
	m.restartJointBound()
	m.restartCommitBound()
	return true
}

// Campaigns records that a server asks for a vote. That lets the next leaders begin a repair again, unless the
// candidate is a voter both in the committed configuration and in the latest one of the leader.
//
// Example: S4 was down during its removal, and does not know of it. It gets no heartbeats, so it starts one
// election after the other. In a Raft without the remedy of dissertation 4.2.3, each of them deposes the
// leader, and a long repair never ends. That is no bug of the implementation.
func (m *Monitor) Campaigns(candidate raft.ID) {
	voters, _ := m.run.Members()
	if leader, ok := m.latestRunningLeader(); ok {
		voters &= leader.Voters
	}
	if !contains(voters, candidate) {
		m.restarts.resetLimit()
	}
}
