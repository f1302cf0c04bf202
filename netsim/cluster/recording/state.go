package recording

import (
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// state is the recorded subset of raft.Status.
type state struct {
	role            raft.Role
	vote, leader    raft.ID
	votes           script.ServerSet // votes received as a candidate
	term            raft.Term
	commit, applied raft.Index
	snapshot        *raft.Snapshot // never nil
	log             []raft.Entry   // entries after the snapshot; the array is shared between states
	next, match     []int          // a leader's nextIndex and matchIndex, indexed by ID-1
	detail          *detail        // nil in lab runs
}

func (st *state) last() raft.Index { return st.snapshot.Index + raft.Index(len(st.log)) }

func (st *state) hardState() raft.HardState { return raft.HardState{Term: st.term, Vote: st.vote} }

// entryAt returns entry i, which must be in st.log.
func (st *state) entryAt(i raft.Index) *raft.Entry { return &st.log[i-st.snapshot.Index-1] }

// entriesBetween returns the entries with after < Index <= upTo, without copying.
func (st *state) entriesBetween(after, upTo raft.Index) []raft.Entry {
	return st.log[after-st.snapshot.Index : upTo-st.snapshot.Index]
}

func (st *state) lastAppliedOrCompacted() raft.Index { return max(st.applied, st.snapshot.Index) }

// enterTerm moves to term t as a follower with no vote or leader, unless t is already the current term.
func (st *state) enterTerm(t raft.Term) {
	if t != st.term {
		st.term = t
		st.role = raft.Follower
		st.vote = raft.None
		st.leader = raft.None
		st.votes = 0
	}
}

// setRoleAndVote copies server self's role and vote from the tape. An unknown (negative) role is ignored.
func (st *state) setRoleAndVote(to *tape.State, self raft.ID, servers int) {
	if to.Role >= 0 {
		st.role = raft.Role(to.Role)
	}
	if st.role == raft.Leader {
		st.leader = self
	} else if st.leader == self {
		st.leader = raft.None
	}

	st.vote = raft.None
	if to.Vote >= 0 && to.Vote < servers {
		st.vote = serverID(to.Vote)
	}
}

// moveSnapshot makes the snapshot end at index base. If the log contains base, later entries are kept; otherwise the
// log is cleared. terms remembers each snapshot's term, so that a server that receives a snapshot can look up what the
// compacting server stored.
func (st *state) moveSnapshot(base raft.Index, terms map[raft.Index]raft.Term) {
	var kept []raft.Entry
	if base > st.snapshot.Index && base <= st.last() {
		kept = st.entriesBetween(base, st.last())
		if terms[base] == 0 {
			terms[base] = st.entryAt(base).Term
		}
	}
	st.snapshot = &raft.Snapshot{Index: base, Term: terms[base]}
	st.log = kept
}

// detail is the extra state recorded in real runs.
type detail struct {
	config      raft.Config
	configIndex raft.Index
	preVotes    []raft.ID
}
