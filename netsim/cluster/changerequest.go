package cluster

import (
	"encoding/binary"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// changeRequest is a change of membership that an action has asked for, with the state of the operator's attempts.
type changeRequest struct {
	// The change.
	*changeKind
	action script.Action
	ids    []raft.ID // its servers; immutable
	joint  bool
	force  bool
	at     netsim.Time    // of the action
	event  netsim.EventID // of the action

	// The last attempt.
	tries    int          // attempts so far
	handle   raft.Handle  // 0 unless the attempt awaits an answer
	leader   raft.ID      // the server that received it
	term     raft.Term    // the term of that leader
	want     raft.Config  // the requested configuration; immutable
	since    raft.Index   // the highest index that was committed when the leader received it
	appended bool         // its entry is in the leader's log
	index    raft.Index   // of that entry
	refusal  raft.Outcome // of the last refusal

	// The result.
	succeeded     bool   // the leader reported success: see finishChanges
	closed        bool   // the next retry deletes it, unless it timed out
	timeoutReason string // a request that timed out stays, for Unfinished
}

// endAttempt stops waiting for an answer, so that the next retry makes a new attempt.
func (r *changeRequest) endAttempt() {
	r.handle = 0
	r.appended = false
}

func (r *changeRequest) names(id raft.ID) bool { return slices.Contains(r.ids, id) }

// appendState appends all of the request that affects later steps.
func (r *changeRequest) appendState(b []byte) []byte {
	b = append(append(b, r.action.Verb()...), 0)
	for _, id := range r.ids {
		b = append(b, byte(id))
	}
	for _, v := range [...]uint64{0, uint64(r.tries), uint64(r.handle), uint64(r.leader), uint64(r.term)} {
		b = binary.AppendUvarint(b, v)
	}
	if r.joint {
		b = append(b, 1)
	}
	if r.appended {
		b = append(b, 2)
	}
	if r.force {
		b = append(b, 3)
	}
	return append(b, 0)
}

// apply returns the configuration after the change, or the reason why there is none.
func (r *changeRequest) apply(now *raft.Config) (next raft.Config, why string) {
	next = raft.Config{Voters: slices.Clone(now.Voters), Learners: slices.Clone(now.Learners)}
	for _, id := range r.ids {
		if why := r.edit(&next, id); why != "" {
			return next, name(id) + " " + why
		}
	}
	slices.Sort(next.Voters)
	slices.Sort(next.Learners)
	return next, require(next.Check() == nil, "no voter would remain")
}
