package recording

import (
	"sort"

	"raftarium/netsim"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// server is the builder's state of one server.
type server struct {
	id                 raft.ID
	down               bool
	newest                       // its step and its state
	cuts, scenarioCuts serverSet // the unreachable servers: on the tape, and in the scenario so far

	readable readableFields // only in a lab
	process  process        // only in a real run
}

// serverID converts the number of a server on the tape. tape.None becomes raft.None.
func serverID(number int) raft.ID { return raft.ID(number + 1) }

func (s *server) target() script.Target { return script.Target{IDs: []raft.ID{s.id}} }

// readableFields says which fields the last Change of a server had. The term and the role otherwise come from its
// messages, and the commit index from its applies.
type readableFields struct{ term, role, commit bool }

// impliedRole returns the role and the leader of a server that sends m. Without evidence, it returns the present ones.
// Only messages of its present term are evidence:
//
//	a reply to entries or to a snapshot   it follows the receiver, unless it is known to lead
//	entries or a snapshot                 it leads, if its role is unknown
//	a request for a vote                  it is a candidate, if its role is unknown and it has no leader
func (s *server) impliedRole(m *tape.Message, request *flight) (role raft.Role, leader raft.ID) {
	st := s.state
	replicates := m.RPC != tape.RequestVote // only a leader sends entries and snapshots
	answersLeader := request != nil && replicates && request.term == st.term
	revealsRole := request == nil && !s.readable.role && toTerm(m.Term) == st.term
	switch {
	case answersLeader && (!s.readable.role || st.role != raft.Leader):
		return raft.Follower, serverID(m.To)
	case revealsRole && replicates:
		return raft.Leader, s.id
	case revealsRole && st.leader == raft.None:
		return raft.Candidate, raft.None
	}
	return st.role, st.leader
}

// process is the history of the real processes of one server.
type process struct {
	absences []absence // in the order of time; the first one begins at time 0
	restored executed  // the snapshot of the last Restore, to which the following Holds belong

	// The tape counts Changes since the Boot, and the simulation counts saves. If only the first and the third
	// Change need a save, then savesUpTo is 1, 1, 2.
	savesUpTo []raft.SaveSeq
	saves     raft.SaveSeq // so far
}

// absence is the reason why a server is down from a time on.
type absence struct {
	at     netsim.Time
	reason int // tape.Killed, Stopped or Unrecorded
}

// absenceAt returns the word that the visualizer shows for a server that is down at a time.
func (p *process) absenceAt(at netsim.Time) string {
	firstLater := sort.Search(len(p.absences), func(i int) bool { return p.absences[i].at > at })
	switch p.absences[max(firstLater-1, 0)].reason {
	case tape.Killed:
		return "" // an ordinary crash needs no special word
	case tape.Stopped:
		return "stopped"
	}
	return "not recorded"
}
