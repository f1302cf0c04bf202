package cluster

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Changes of membership (section 6; dissertation, chapter 4) are asked for from
// outside, as an operator would: of whoever leads, again if it cannot now or leads no
// longer, and for some time only.

// operator is the endpoint whose timer says when the leader is asked again. Nothing is
// ever sent to it or by it.
const operator = netsim.NodeID(script.MaxServers + script.MaxClients + 1)

const (
	// operatorPause is how long the operator waits before it asks again, and
	// operatorTries how often it does: for 10 s in all.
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

// request is a change of membership that was asked for and is not done.
type request struct {
	*change
	action script.Action
	ids    []raft.ID // whom it is about; never written
	joint  bool
	force  bool
	at     netsim.Time    // of the action
	event  netsim.EventID // of the action

	tries  int         // how often the operator looked after it
	handle raft.Handle // under which it was asked last, 0 if that was answered in vain
	leader raft.ID     // who was asked, as the leader of term
	term   raft.Term
	want   raft.Config  // what was asked for; never written
	taken  bool         // it stands in the leader's log
	done   bool         // as the leader answered, and still to be told
	over   bool         // done or refused; what is left of it goes with the next look
	lost   string       // if it was given up: the reason. It stays for the report.
	why    raft.Outcome // of the last refusal
	index  raft.Index   // of its entry, if taken
}

// stage is the state of a request, as the operator reports it to the observer.
type stage uint8

const (
	awaitsLeader stage = iota
	awaitsJoin         // an earlier request must add its servers first
	blocked            // see World.obstacle
	appended           // its entry is in the leader's log
	uncertain          // the leader stepped down before the commit
	impossible         // it does not fit the current configuration
	rejected           // the leader considers it invalid
	timedOut
	completed
)

// end reports the last stage of the request and closes it.
func (r *request) end(w *World, leader *server, last stage) {
	w.obs.change(r, leader, last)
	r.over, r.handle, r.taken = true, 0, false
}

func (r *request) names(id raft.ID) bool { return slices.Contains(r.ids, id) }

// appendState appends all of the request that affects later steps.
func (r *request) appendState(b []byte) []byte {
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
	if r.taken {
		b = append(b, 2)
	}
	if r.force {
		b = append(b, 3)
	}
	return append(b, 0)
}

// apply returns the configuration after the change, or the reason why there is none.
func (r *request) apply(now *raft.Config) (next raft.Config, why string) {
	next = raft.Config{Voters: slices.Clone(now.Voters), Learners: slices.Clone(now.Learners)}
	for _, id := range r.ids {
		if why := r.edit(&next, id); why != "" {
			return next, name(id) + " " + why
		}
	}
	slices.Sort(next.Voters)
	slices.Sort(next.Learners)
	return next, require(next.Check() == nil, "nobody would be left to vote")
}

// submit starts a membership change. It cancels contrary requests for the same servers, unless
// the leader has appended them to its log.
func (w *World) submit(r request) {
	for i := range w.requests {
		if old := &w.requests[i]; slices.Contains(r.cancels, old.action.Verb()) && !old.taken && !old.over {
			old.ids = except(old.ids, r.ids...)
			old.over = len(old.ids) == 0
		}
	}
	r.at, r.event = w.Now(), w.event
	w.requests = append(w.requests, r)
	w.pursue()
}

// pending finds a request of a verb that names a server.
func (w *World) pending(verb string, id raft.ID) bool {
	return slices.ContainsFunc(w.requests, func(r request) bool { return !r.over && r.action.Verb() == verb && r.names(id) })
}

// pursue asks the leader for all that waits, and sees to it that this goes on.
func (w *World) pursue() {
	for i := range w.requests {
		if r := &w.requests[i]; !r.over {
			w.advance(r)
		}
	}
	w.requests = slices.DeleteFunc(w.requests, func(r request) bool { return r.over && r.lost == "" })
	if slices.ContainsFunc(w.requests, func(r request) bool { return !r.over }) {
		w.sim.SetTimer(operator, 0, netsim.Exactly(operatorPause), w.event)
	}
}

// advance looks after a request.
func (w *World) advance(r *request) {
	r.tries++
	leader := w.leader()
	if r.tries > operatorTries {
		r.lost = fmt.Sprintf("is given up after %v: %s", operatorPause*operatorTries, w.obstacle(leader, r))
		r.end(w, nil, timedOut)
		return
	}
	if leader == nil || w.sim.Paused(leader.node) {
		w.obs.change(r, nil, awaitsLeader)
		return
	}
	st := &leader.status
	if r.handle != 0 && r.leader == leader.id && r.term == st.Term {
		return // it will answer
	}
	r.handle, r.taken = 0, false
	now := w.config()
	next, why := r.apply(now)
	switch {
	case why != "" && slices.ContainsFunc(r.ids, func(id raft.ID) bool { return w.pending("add", id) }):
		w.obs.change(r, leader, awaitsJoin)
		return
	case why != "":
		r.end(w, leader, impossible)
		return
	case slices.Equal(next.Voters, now.Voters) && slices.Equal(next.Learners, now.Learners):
		if st.ConfigIndex <= st.Commit && len(now.Outgoing) == 0 {
			r.end(w, leader, completed)
		}
		return // else it stands in the log, and is not committed
	}
	r.want = next
	if len(w.missing(r)) > 0 {
		w.obs.change(r, leader, blocked)
		return
	}
	w.asked++
	r.handle, r.leader, r.term = changeHandle+w.asked, leader.id, st.Term
	w.runRaft(leader, &raft.ChangeMembership{
		Handle: r.handle, Voters: slices.Clone(next.Voters), Learners: slices.Clone(next.Learners), Joint: r.joint, Force: r.force,
	})
}

// missing returns the voters that do not run, if a removal would leave the leader without
// a quorum. The leader notices only after an election timeout that a server is silent; the
// operator sees at once that it has stopped. Forced changes are not held back.
func (w *World) missing(r *request) (stopped []raft.ID) {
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

// whoWouldVote is the reason for which a change would cost the quorum.
func whoWouldVote(silent, voters []raft.ID) string {
	return fmt.Sprintf("%s %s not reply, and %s would vote", names(silent), aOr(len(silent), "does", "do"), names(voters))
}

// operated takes an answer to what was asked for from outside.
func (w *World) operated(s *server, a *raft.Answer) {
	switch {
	case a.Handle == transferHandle:
		if a.Outcome == raft.Done {
			w.judge.HandedOver(s.id, s.handsTo, a.Leader, s.handsOver)
		}
		w.obs.transferAnswered(s, a)
	case a.Handle >= expireHandle:
		w.obs.expiryAnswered(s, a)
	default:
		w.changed(s, a)
	}
}

// changed takes the answer to a change that was asked for.
func (w *World) changed(s *server, a *raft.Answer) {
	i := slices.IndexFunc(w.requests, func(r request) bool { return r.handle == a.Handle })
	if i < 0 {
		return // somebody else was asked since, or it was given up
	}
	r := &w.requests[i]
	switch a.Outcome {
	case raft.Accepted:
		r.taken, r.index = true, a.Index
		w.obs.change(r, s, appended)
	case raft.Done:
		// What it is made of, the commitment, is told first.
		r.handle, r.taken, r.done = 0, false, true
	case raft.Lost:
		r.handle, r.taken = 0, false
		w.obs.change(r, s, uncertain)
	case raft.Invalid:
		r.end(w, s, rejected)
	default:
		r.handle, r.why = 0, a.Outcome
		w.obs.change(r, s, blocked)
	}
}

// finishChanges tells of the changes that are done.
func (w *World) finishChanges() {
	for i := range w.requests {
		if r := &w.requests[i]; r.done && !r.over {
			w.judge.ChangeDone(r.leader, r.want.Voters, r.want.Learners)
			r.end(w, w.leader(), completed)
		}
	}
}

// Unfinished returns the changes of membership that the leader did not carry out: those
// given up, and those that still wait.
func (w *World) Unfinished() []Skipped {
	var all []Skipped
	for i := range w.requests {
		r := &w.requests[i]
		why := r.lost
		if !r.over && !r.done && !r.taken {
			why = "still has to wait: " + w.obstacle(w.leader(), r)
		}
		if why != "" {
			all = append(all, Skipped{Step: script.Step{At: r.at, Action: r.action}, Err: errors.New("it " + why)})
		}
	}
	return all
}

// obstacle returns the reason for which a leader does not carry out a change now.
func (w *World) obstacle(s *server, r *request) string {
	if now := w.config(); len(r.want.Voters) > 0 && slices.Equal(now.Voters, r.want.Voters) && slices.Equal(now.Learners, r.want.Learners) {
		return "it stands in the log and is not committed, because too few of " + names(now.Voters) + " reply"
	}
	if s == nil {
		return "there is no leader"
	}
	if away := w.missing(r); len(away) > 0 {
		return whoWouldVote(away, r.want.Voters)
	}
	st := &s.status
	switch {
	case st.Role != raft.Leader:
		return name(s.id) + " does not lead"
	case st.Transferee != raft.None:
		return name(s.id) + " is handing over to " + name(st.Transferee)
	case st.ConfigIndex > st.Commit || len(st.Config.Outgoing) > 0:
		return "another change is not committed yet"
	}
	var silent []raft.ID
	for i := range st.Peers {
		p := &st.Peers[i]
		switch {
		case p.Silent && slices.Contains(r.want.Voters, p.ID):
			silent = append(silent, p.ID)
		case r.addsVoters && r.names(p.ID) && st.Commit > 0 && !p.CaughtUp:
			return name(p.ID) + " has not caught up"
		}
	}
	if len(silent) > 0 && (r.why == raft.NoQuorum || slices.ContainsFunc(silent, r.names)) {
		return whoWouldVote(silent, r.want.Voters)
	}
	return name(s.id) + " has only just been elected"
}
