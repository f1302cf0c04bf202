package recording

import (
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// state is the part of a raft.Status that a recording has.
type state struct {
	role            raft.Role
	vote, leader    raft.ID
	votes           serverSet // those that a candidate has received
	term            raft.Term
	commit, applied raft.Index
	snapshot        *raft.Snapshot // never nil
	log             []raft.Entry   // the entries after the snapshot; states share its array
	next, match     []int          // nextIndex and matchIndex of a leader, by ID-1
	detail          *detail        // nil in a lab
}

func (st *state) last() raft.Index { return st.snapshot.Index + raft.Index(len(st.log)) }

func (st *state) hardState() raft.HardState { return raft.HardState{Term: st.term, Vote: st.vote} }

// entryAt needs an index after the snapshot, and up to last.
func (st *state) entryAt(i raft.Index) *raft.Entry { return &st.log[i-st.snapshot.Index-1] }

// entriesBetween returns the entries with after < Index <= upTo, without a copy.
func (st *state) entriesBetween(after, upTo raft.Index) []raft.Entry {
	return st.log[after-st.snapshot.Index : upTo-st.snapshot.Index]
}

// lastAppliedOrCompacted returns the last index that is applied or compacted.
func (st *state) lastAppliedOrCompacted() raft.Index { return max(st.applied, st.snapshot.Index) }

// enterTerm makes a server a follower without a vote or a leader, if the term is another one.
func (st *state) enterTerm(t raft.Term) {
	if t != st.term {
		st.term = t
		st.role = raft.Follower
		st.vote = raft.None
		st.leader = raft.None
		st.votes = 0
	}
}

// setRoleAndVote updates the state of the server self. An unknown role, which is negative, keeps the old one.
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

// moveSnapshot makes the snapshot end at another index. If the log has that index, it keeps the later
// entries. Otherwise it becomes empty. terms has the term of each snapshot so far: a server that compacts its
// log adds it, and one that receives the snapshot finds it there.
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

// detail is the part of a state that only a real run has.
type detail struct {
	config      raft.Config
	configIndex raft.Index
	preVotes    []raft.ID
}
