package cluster

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/mark"
	"raftarium/netsim/cluster/internal/narration"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// A simulated operator requests membership changes (§6; dissertation, chapter 4) from the
// current leader. It retries for a limited time if the leader is busy or changes.

// operator is the node that owns the retry timer. It sends and receives no messages.
const operator = mark.Operator

const (
	// operatorPause is the time between retries, and operatorTries their limit: 10 s in total.
	operatorPause = 50 * time.Millisecond
	operatorTries = 200
)

// The handles of the operator's requests. They differ from those of a service, which numbers its
// proposals from 1.
const (
	changeHandle   raft.Handle = 1 << 62       // plus the number of the request
	expireHandle   raft.Handle = 1<<62 | 1<<61 // plus the number of the request
	transferHandle raft.Handle = 1 << 63       // a leader has at most one transfer
)

// changeRequest is a pending membership change.
type changeRequest struct {
	*changeKind
	action script.Action
	ids    []raft.ID // its servers; immutable
	joint  bool
	force  bool
	at     netsim.Time    // of the action
	event  netsim.EventID // of the action

	tries         int         // attempts so far
	handle        raft.Handle // of the attempt that awaits an answer, or 0
	leader        raft.ID     // the leader of term, which received the last attempt
	term          raft.Term
	want          raft.Config  // the requested configuration; immutable
	appended      bool         // its entry is in the leader's log
	succeeded     bool         // the leader reported success: see finishChanges
	closed        bool         // retryRequests deletes it, unless it timed out
	timeoutReason string       // the reason for a timeout; such a request stays, for Unfinished
	refusal       raft.Outcome // of the last refusal
	index         raft.Index   // of its entry, if appended
}

// end reports the last stage of the request and closes it.
func (r *changeRequest) end(w *World, leader *server, last narration.Stage) {
	w.obs.changeStage(r, leader, last)
	r.closed, r.handle, r.appended = true, 0, false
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

// submitChange starts a membership change. It cancels contrary requests for the same servers, unless
// the leader has appended them to its log.
func (w *World) submitChange(r changeRequest) {
	for i := range w.changeRequests {
		if old := &w.changeRequests[i]; slices.Contains(r.cancels, old.action.Verb()) && !old.appended && !old.closed {
			old.ids = except(old.ids, r.ids...)
			old.closed = len(old.ids) == 0
		}
	}
	r.at, r.event = w.Now(), w.event
	w.changeRequests = append(w.changeRequests, r)
	w.retryRequests()
}

// hasPendingChange reports whether an open request with a verb names a server.
func (w *World) hasPendingChange(verb string, id raft.ID) bool {
	return slices.ContainsFunc(w.changeRequests, func(r changeRequest) bool { return !r.closed && r.action.Verb() == verb && r.names(id) })
}

// retryRequests retries all open requests, and sets the timer for the next retry.
func (w *World) retryRequests() {
	for i := range w.changeRequests {
		if r := &w.changeRequests[i]; !r.closed {
			w.attemptChange(r)
		}
	}
	w.changeRequests = slices.DeleteFunc(w.changeRequests, func(r changeRequest) bool { return r.closed && r.timeoutReason == "" })
	if slices.ContainsFunc(w.changeRequests, func(r changeRequest) bool { return !r.closed }) {
		w.sim.SetTimer(operator, 0, netsim.Exactly(operatorPause), w.event)
	}
}

// attemptChange makes one attempt at a request.
func (w *World) attemptChange(r *changeRequest) {
	r.tries++
	leader := w.leader()
	if r.tries > operatorTries {
		why := w.changeObstacle(leader, r)
		r.timeoutReason = fmt.Sprintf("is given up after %v: %s", operatorPause*operatorTries, why)
		w.judge.ChangeGivenUp(r.at, why)
		r.end(w, nil, narration.TimedOut)
		return
	}
	if leader == nil || w.sim.Paused(leader.node) {
		w.obs.changeStage(r, nil, narration.AwaitsLeader)
		return
	}
	st := &leader.status
	if r.handle != 0 && r.leader == leader.id && r.term == st.Term {
		return // the leader's answer is pending
	}
	r.handle, r.appended = 0, false
	now := w.config()
	next, why := r.apply(now)
	switch {
	case why != "" && slices.ContainsFunc(r.ids, func(id raft.ID) bool { return w.hasPendingChange("add", id) }):
		w.obs.changeStage(r, leader, narration.AwaitsJoin)
		return
	case why != "":
		r.end(w, leader, narration.Impossible)
		return
	case slices.Equal(next.Voters, now.Voters) && slices.Equal(next.Learners, now.Learners):
		if st.ConfigIndex <= st.Commit && len(now.Outgoing) == 0 {
			r.end(w, leader, narration.Completed)
		}
		return // done, or appended and not yet committed
	}
	r.want = next
	if len(w.stoppedVoters(r)) > 0 {
		w.obs.changeStage(r, leader, narration.Blocked)
		return
	}
	w.operatorRequests++
	r.handle, r.leader, r.term = changeHandle+w.operatorRequests, leader.id, st.Term
	w.runRaft(leader, &raft.ChangeMembership{
		Handle: r.handle, Voters: slices.Clone(next.Voters), Learners: slices.Clone(next.Learners), Joint: r.joint, Force: r.force,
	})
}

// stoppedVoters returns the crashed and paused voters, if a change that removes voters would leave no
// quorum. The leader detects a silent server only after an election timeout; the operator sees
// it at once. It returns nil for a forced change.
func (w *World) stoppedVoters(r *changeRequest) (stopped []raft.ID) {
	if !r.removesVoters || r.force {
		return nil
	}
	for _, id := range r.want.Voters {
		if s := &w.servers[id-1]; !s.up || w.sim.Paused(s.node) {
			stopped = append(stopped, id)
		}
	}
	if len(r.want.Voters)-len(stopped) >= raft.Quorum(len(r.want.Voters)) {
		return nil
	}
	return stopped
}

// lostQuorumReason is the reason for which a change would cost the quorum.
func lostQuorumReason(silent, voters []raft.ID) string {
	return fmt.Sprintf("%s, and %s would vote", silenceReason(silent), names(voters))
}

// silenceReason says that some servers do not reply.
func silenceReason(silent []raft.ID) string {
	return fmt.Sprintf("%s %s not reply", names(silent), byCount(len(silent), "does", "do"))
}

// handleOperatorAnswer handles a node's answer to the operator.
func (w *World) handleOperatorAnswer(s *server, a *raft.Answer) {
	switch {
	case a.Handle == transferHandle:
		if a.Outcome == raft.Done {
			w.judge.HandedOver(s.id, s.transferTarget, a.Leader, s.transferTerm)
		}
		w.obs.transferAnswered(s, a)
	case a.Handle >= expireHandle:
		w.obs.expiryAnswered(s, a)
	default:
		w.handleChangeAnswer(s, a)
	}
}

// handleChangeAnswer handles a node's answer to a membership change.
func (w *World) handleChangeAnswer(s *server, a *raft.Answer) {
	i := slices.IndexFunc(w.changeRequests, func(r changeRequest) bool { return r.handle == a.Handle })
	if i < 0 {
		return // a later attempt replaced this one, or the request is closed
	}
	r := &w.changeRequests[i]
	switch a.Outcome {
	case raft.Accepted:
		r.appended, r.index = true, a.Index
		w.obs.changeStage(r, s, narration.Appended)
	case raft.Done:
		// finishChanges closes it, so that the narration has the commit first.
		r.handle, r.appended, r.succeeded = 0, false, true
	case raft.Lost:
		r.handle, r.appended = 0, false
		w.obs.changeStage(r, s, narration.Uncertain)
	case raft.Invalid:
		r.end(w, s, narration.Rejected)
	default:
		r.handle, r.refusal = 0, a.Outcome
		w.obs.changeStage(r, s, narration.Blocked)
	}
}

// finishChanges reports completed changes to the judge and closes them.
func (w *World) finishChanges() {
	for i := range w.changeRequests {
		if r := &w.changeRequests[i]; r.succeeded && !r.closed {
			w.judge.ChangeDone(r.leader, r.want.Voters, r.want.Learners)
			r.end(w, w.leader(), narration.Completed)
		}
	}
}

// Unfinished returns the changes of membership that the leader did not carry out: those
// given up, and those that still wait.
func (w *World) Unfinished() []Skipped {
	var all []Skipped
	for i := range w.changeRequests {
		r := &w.changeRequests[i]
		why := r.timeoutReason
		if !r.closed && !r.succeeded && !r.appended {
			why = "still has to wait: " + w.changeObstacle(w.leader(), r)
		}
		if why != "" {
			all = append(all, Skipped{Step: script.Step{At: r.at, Action: r.action}, Err: errors.New("it " + why)})
		}
	}
	return all
}
