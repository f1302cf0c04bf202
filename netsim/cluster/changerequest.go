package cluster

import (
	"encoding/binary"
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/narration"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// changeState is the state of a changeRequest. It only moves forward.
type changeState uint8

const (
	changePending   changeState = iota // the operator is still trying
	changeSucceeded                    // a leader reported success; closed at the end of this event
	changeClosed                       // completed, impossible, rejected, cancelled or out of attempts
)

// changeRequest is a membership change requested by an action. While it is pending, each attempt goes through up to
// three stages:
//
//	           handle   appended   ends when
//	waiting    0        false      a retry finds a leader
//	asked      set      false      the node answers Accepted
//	appended   set      true       the node answers Done
//
// A refusal, a Lost answer or a new leader sends it back to waiting.
type changeRequest struct {
	// The change.
	kind   *changeKind // adding, promoting, demoting or removing
	action script.Action
	ids    []raft.ID // the servers affected; immutable
	joint  bool
	force  bool
	at     netsim.Time    // the action's time
	event  netsim.EventID // the action's event

	// The last attempt.
	attempts int
	handle   raft.Handle  // 0 unless the attempt awaits an answer
	leader   raft.ID      // the server that was asked
	term     raft.Term    // that leader's term
	want     raft.Config  // the requested configuration; immutable
	since    raft.Index   // highest committed index when the leader was asked
	appended bool         // its entry is in the leader's log
	index    raft.Index   // that entry's index
	refusal  raft.Outcome // the most recent refusal

	// The result.
	state         changeState
	timeoutReason string // "" unless the request ran out of attempts
}

func (r *changeRequest) isOpen() bool { return r.state != changeClosed }

// awaitsAnswerOf reports whether leader received the request in its current term and has yet to give its final answer.
func (r *changeRequest) awaitsAnswerOf(leader *server) bool {
	return r.handle != 0 && r.leader == leader.id && r.term == leader.status.Term
}

// cancelConflicts drops the servers for which a newer request asks the opposite, unless r is already in the log. For
// example, "remove s4" turns a waiting "add s4 s5" into "add s5".
func (r *changeRequest) cancelConflicts(newer *changeRequest) {
	contrary := slices.Contains(newer.kind.cancels, r.action.Verb())
	if contrary && !r.appended && r.isOpen() {
		r.ids = except(r.ids, newer.ids...)
		if len(r.ids) == 0 {
			r.state = changeClosed
		}
	}
}

// endAttempt stops waiting for an answer, so that the next retry makes a new attempt.
func (r *changeRequest) endAttempt() {
	r.handle = 0
	r.appended = false
}

func (r *changeRequest) includes(id raft.ID) bool { return slices.Contains(r.ids, id) }

// appendState encodes the parts of the request that affect later steps.
func (r *changeRequest) appendState(b []byte) []byte {
	const end = 0 // list terminator; no letter, ID or flag number is 0
	b = append(append(b, r.action.Verb()...), end)
	for _, id := range r.ids {
		b = append(b, byte(id))
	}
	b = append(b, end)
	for _, v := range [...]uint64{uint64(r.attempts), uint64(r.handle), uint64(r.leader), uint64(r.term)} {
		b = binary.AppendUvarint(b, v)
	}
	for i, isSet := range [...]bool{r.joint, r.appended, r.force} {
		if isSet {
			b = append(b, byte(i+1))
		}
	}
	return append(b, end)
}

// apply returns the configuration that results from the change, or the reason why the change is impossible.
func (r *changeRequest) apply(current *raft.Config) (next raft.Config, why string) {
	next = raft.Config{Voters: slices.Clone(current.Voters), Learners: slices.Clone(current.Learners)}
	for _, id := range r.ids {
		if why := r.kind.edit(&next, id); why != "" {
			return next, words.Name(id) + " " + why
		}
	}
	slices.Sort(next.Voters)
	slices.Sort(next.Learners)
	return next, reasonUnless(next.Check() == nil, "no voter would remain")
}

func hasSameVotersAndLearners(a, b *raft.Config) bool {
	return slices.Equal(a.Voters, b.Voters) && slices.Equal(a.Learners, b.Learners)
}

// ask begins an attempt, and returns the event that asks the leader for the configuration r.want.
func (r *changeRequest) ask(leader *server, handle raft.Handle, committed raft.Index) *raft.ChangeMembership {
	r.handle = handle
	r.leader = leader.id
	r.term = leader.status.Term
	r.since = max(leader.status.Commit, committed)

	return &raft.ChangeMembership{
		Handle:   r.handle,
		Voters:   slices.Clone(r.want.Voters),
		Learners: slices.Clone(r.want.Learners),
		Joint:    r.joint,
		Force:    r.force,
	}
}

// handleAnswer handles a node's answer to the current attempt.
func (r *changeRequest) handleAnswer(obs *observer, s *server, a *raft.Answer) {
	switch a.Outcome {
	case raft.Accepted:
		r.appended = true
		r.index = a.Index
		obs.changeStage(r, s, narration.Appended)
	case raft.Done:
		r.endAttempt()
		if r.isOpen() {
			r.state = changeSucceeded // finishChanges closes it, so that the commit is narrated first
		}
	case raft.Lost:
		r.endAttempt()
		obs.changeStage(r, s, narration.Uncertain)
	case raft.Invalid:
		r.close(obs, s, narration.Rejected)
	default:
		r.handle = 0
		r.refusal = a.Outcome
		obs.changeStage(r, s, narration.Blocked)
	}
}

// giveUp closes a request that has used all its attempts. leader may be nil.
func (r *changeRequest) giveUp(sys *system, obs *observer, leader *server) {
	why := changeBlocker(sys, leader, r)
	r.timeoutReason = fmt.Sprintf("was abandoned after %v: %s", operatorRetryInterval*operatorMaxAttempts, why)
	sys.judge.ChangeGivenUp(r.at, why)
	r.close(obs, nil, narration.TimedOut)
}

// close reports the last stage of a request and closes it.
func (r *changeRequest) close(obs *observer, leader *server, last narration.Stage) {
	obs.changeStage(r, leader, last)
	r.endAttempt()
	r.state = changeClosed
}
