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

// changeState is the state of a changeRequest. It never goes back.
type changeState uint8

const (
	changePending   changeState = iota // the operator makes attempts
	changeSucceeded                    // a leader has reported success; the end of this event closes it
	changeClosed                       // it is completed, impossible, rejected, cancelled or out of attempts
)

// changeRequest is a change of membership that an action has asked for. While it is pending, each attempt has up to
// three stages:
//
//	           handle   appended   it ends with
//	waiting    0        false      a retry that finds a leader
//	asked      set      false      the answer Accepted
//	appended   set      true       the answer Done
//
// A refusal, the answer Lost or a new leader takes it back to waiting.
type changeRequest struct {
	// The change.
	kind   *changeKind // adding, promoting, demoting or removing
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
	state         changeState
	timeoutReason string // "" unless it was closed for lack of attempts
}

func (r *changeRequest) isOpen() bool { return r.state != changeClosed }

// awaitsAnswerOf reports whether a leader has received the request in its present term, and owes its last answer.
func (r *changeRequest) awaitsAnswerOf(leader *server) bool {
	return r.handle != 0 && r.leader == leader.id && r.term == leader.status.Term
}

// yieldTo gives up the servers for which a newer request asks the contrary, unless the change is in the log already.
// For example, "remove s4" turns a waiting "add s4 s5" into "add s5".
func (r *changeRequest) yieldTo(newer *changeRequest) {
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

func (r *changeRequest) names(id raft.ID) bool { return slices.Contains(r.ids, id) }

// appendState appends all of the request that affects later steps.
func (r *changeRequest) appendState(b []byte) []byte {
	const end = 0 // of a list: no letter, ID or number of a flag is 0
	b = append(append(b, r.action.Verb()...), end)
	for _, id := range r.ids {
		b = append(b, byte(id))
	}
	b = append(b, end)
	for _, v := range [...]uint64{uint64(r.tries), uint64(r.handle), uint64(r.leader), uint64(r.term)} {
		b = binary.AppendUvarint(b, v)
	}
	for i, isSet := range [...]bool{r.joint, r.appended, r.force} {
		if isSet {
			b = append(b, byte(i+1))
		}
	}
	return append(b, end)
}

// apply returns the configuration after the change, or the reason why there is none.
func (r *changeRequest) apply(now *raft.Config) (next raft.Config, why string) {
	next = raft.Config{Voters: slices.Clone(now.Voters), Learners: slices.Clone(now.Learners)}
	for _, id := range r.ids {
		if why := r.kind.edit(&next, id); why != "" {
			return next, words.Name(id) + " " + why
		}
	}
	slices.Sort(next.Voters)
	slices.Sort(next.Learners)
	return next, require(next.Check() == nil, "no voter would remain")
}

// hasSameVotersAndLearners reports whether two configurations have the same voters and learners.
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

// handleAnswer handles a node's answer to the present attempt.
func (r *changeRequest) handleAnswer(obs *observer, s *server, a *raft.Answer) {
	switch a.Outcome {
	case raft.Accepted:
		r.appended = true
		r.index = a.Index
		obs.changeStage(r, s, narration.Appended)
	case raft.Done:
		r.endAttempt()
		if r.isOpen() {
			r.state = changeSucceeded // finishChanges closes it, so that the narration has the commit first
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
	why := changeObstacle(sys, leader, r)
	r.timeoutReason = fmt.Sprintf("is given up after %v: %s", operatorPause*operatorTries, why)
	sys.judge.ChangeGivenUp(r.at, why)
	r.close(obs, nil, narration.TimedOut)
}

// close reports the last stage of a request and closes it.
func (r *changeRequest) close(obs *observer, leader *server, last narration.Stage) {
	obs.changeStage(r, leader, last)
	r.endAttempt()
	r.state = changeClosed
}
