package progress

import (
	"fmt"

	"raftarium/raft"
)

// latestRunningLeader returns the running server that has led the latest term, or the zero value. A leader
// without followers sends no messages and is known only by its status.
func (m *Monitor) latestRunningLeader() (leader Server, ok bool) {
	var latest raft.Term
	for id := raft.ID(1); id <= m.lastID(); id++ {
		s := m.run.Server(id)
		if term := max(s.SentLeaderTerm, s.StatusLeaderTerm); s.Up && term > latest {
			leader = s
			latest = term
		}
	}
	return leader, latest > 0
}

// leaderHasWork reports whether the leader of the latest term has uncommitted entries in its log,
// or has not applied all committed ones.
func (m *Monitor) leaderHasWork() bool {
	leader, ok := m.latestRunningLeader()
	committed := m.run.Committed()
	return ok && (leader.LogEnd > committed || int(leader.Applied) < committed)
}

// describeIdleLeader says what the leader has failed to do while no client was waiting.
func (m *Monitor) describeIdleLeader() string {
	leader, running := m.latestRunningLeader()
	// A machine that never reports its role is a leader only by its messages, so its status shows no step down.
	steppedDown := leader.StatusLeaderTerm > 0 && !leader.Leading
	switch committed := m.run.Committed(); {
	case !running || steppedDown:
		return "no leader committed and applied the remaining entries"
	case leader.LogEnd < committed:
		return fmt.Sprintf("its leader lacked some of the %d committed entries, and so could not apply them", committed)
	}
	return "its leader did not commit and apply the entries in its log"
}

// lastAccepted returns the end of the leader's log, or 0. Accepted proposals count too, because an unfinished
// Raft may save nothing.
func (m *Monitor) lastAccepted() int {
	leader, _ := m.latestRunningLeader()
	return max(int(leader.Accepted), leader.LogEnd)
}

// leadership describes the leader at a check.
type leadership struct {
	// term is the highest term that a connected server claims to lead, or 0.
	term raft.Term
	// isBehind means that this leader has not applied all committed entries. Followers that are behind then wait
	// for its commit index.
	//
	// Example: S1 committed index 500 and crashed. The new leader S2 has this entry, but learns that it is
	// committed only by committing index 501 of its own term (§5.4.2). For that, it may first have to repair the
	// log of S3. S2 takes no step of its own in this time, so the steps of S3 count for all servers.
	isBehind bool
}

// connectedLeader returns the leadership among the connected servers.
func (m *Monitor) connectedLeader() (leader leadership) {
	for id := raft.ID(1); id <= m.lastID(); id++ {
		s := m.run.Server(id)
		if !contains(m.duties.Group, id) || !s.Up || !s.Leading {
			continue
		}
		term := max(s.StatusLeaderTerm, 1) // a faulty Raft may claim to lead term 0, which would mean no leader
		isBehind := int(s.Applied) < m.run.Committed()
		switch {
		case term > leader.term: // only this one counts, although a stale leader may have applied more
			leader = leadership{term: term, isBehind: isBehind}
		case term == leader.term:
			leader.isBehind = leader.isBehind && isBehind
		}
	}
	return leader
}
