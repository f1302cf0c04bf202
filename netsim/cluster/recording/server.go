package recording

import (
	"sort"

	"raftarium/netsim"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// server is what the builder knows about one server.
type server struct {
	id   raft.ID
	down bool
	newest
	cuts, scenarioCuts script.ServerSet // unreachable servers, according to the tape and to the scenario so far

	readable readableFields // lab runs only
	process  process        // real runs only
}

// serverID converts a tape's server number to an ID. tape.None becomes raft.None.
func serverID(number int) raft.ID { return raft.ID(number + 1) }

func (s *server) target() script.Target { return script.Target{IDs: []raft.ID{s.id}} }

// readableFields records which fields a server's latest Change included. A missing term or role is inferred from
// messages, and a missing commit index from applies.
type readableFields struct{ term, role, commit bool }

// impliedRole infers a server's role and leader from a message m that it sends, defaulting to the current values. Only
// messages from its current term count as evidence:
//
//	reply to entries or a snapshot   it follows the recipient, unless it's known to be leader
//	entries or a snapshot            it's the leader, if its role is unknown
//	vote request                     it's a candidate, if its role is unknown and it has no leader
func (s *server) impliedRole(m *tape.Message, request *flight) (role raft.Role, leader raft.ID) {
	st := s.state
	replicates := m.RPC != tape.RequestVote // only a leader sends entries and snapshots
	repliesToLeader := request != nil && replicates && request.term == st.term
	revealsRole := request == nil && !s.readable.role && toTerm(m.Term) == st.term
	switch {
	case repliesToLeader && (!s.readable.role || st.role != raft.Leader):
		return raft.Follower, serverID(m.To)
	case revealsRole && replicates:
		return raft.Leader, s.id
	case revealsRole && st.leader == raft.None:
		return raft.Candidate, raft.None
	}
	return st.role, st.leader
}

// process tracks a real server's process across restarts.
type process struct {
	absences []absence    // in chronological order, starting at time 0
	restored executionKey // the latest Restore's snapshot, which subsequent Holds events describe

	// savesUpTo maps the number of Changes since Boot, which the tape counts, to the number of saves, which the
	// simulation counts. If only the first and third Changes need a save, it's 1, 1, 2.
	savesUpTo []raft.SaveSeq
	saves     raft.SaveSeq // saves since Boot
}

// absence records when and why a server went down.
type absence struct {
	at     netsim.Time
	reason int // tape.Killed, Stopped or Unrecorded
}

// absenceAt returns the visualizer's label for a server that is down at the given time.
func (p *process) absenceAt(at netsim.Time) string {
	firstLater := sort.Search(len(p.absences), func(i int) bool { return p.absences[i].at > at })
	switch p.absences[max(firstLater-1, 0)].reason {
	case tape.Killed:
		return "" // an ordinary crash needs no label
	case tape.Stopped:
		return "stopped"
	}
	return "not recorded"
}
