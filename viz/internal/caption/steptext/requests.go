package steptext

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// This file tells how a server handles a client's request.

func tellRequest(s *serverStep, request *kv.Request) {
	operation := operationNoun(&request.Op)
	s.setBold("%s gets %s from %s", s.name, operation, s.peer)

	reply := replyTo(s, request)
	switch {
	case s.firstNew != 0 && s.was.role == raft.Leader:
		tellProposal(s)
		if s.answersEarly(reply) {
			s.does(s.untold.take(toClients)...)
			s.forbid(earlyAnswer)
		}
	case reply == nil:
		tellSilence(s, request)
	case reply.Status != kv.OK:
		s.addOutcome(and, "refuses "+words.Either(s.spellsOut, operation, "it"))
		tellRefusedRequest(s, reply)
	case reply.Duplicate:
		s.addOutcome(and, "recognizes a duplicate")
		s.untold.take(toClients)
		s.because("Its session table has this request", "repeats the reply without a new entry")
		s.notInFigure2 = "session table"
	case request.Op.Kind == kv.Get:
		tellLocalRead(s, reply)
	}
}

// tellLocalRead tells that a server answers a Get as soon as it arrives.
func tellLocalRead(s *serverStep, reply *kv.Reply) {
	s.untold.take(toClients)
	answers := "answers " + s.peer + " from its own store"
	if reply.By == kv.ReadsByLease {
		s.becauseIt("holds a lease", answers)
	} else {
		s.does(answers + " without asking another server")
	}

	if reply.By != kv.ReadsByLease && !s.isSoleVoter() {
		s.forbid(unconfirmedRead)
	}
	if !s.forbidden {
		s.notInFigure2 = "such reads"
	}
}

// replyTo returns the server's reply to request, or nil if it hasn't replied yet.
func replyTo(s *serverStep, request *kv.Request) *kv.Reply {
	for _, m := range s.sent {
		if reply, ok := m.Payload.(*kv.Reply); ok && reply.Client == request.Client && reply.Seq == request.Seq {
			return reply
		}
	}
	return nil
}

// tellProposal tells how a leader appends a command, and why some followers don't get it yet.
func tellProposal(s *serverStep) {
	st := &s.now.Raft
	results := s.untold.take(onLog)
	if s.firstNew == st.Last() {
		results = []string{fmt.Sprint("appends the command as entry ", s.firstNew)}
	}
	if st.Commit == s.was.commit {
		results = append(results, s.untold.take(toServers)...)
	}
	newest := s.view.Leader()
	isReplaced := newest != nil && newest.Raft.Term > st.Term
	s.becauseIt(words.Either(isReplaced, "still believes that it leads", "is the leader"), results...)
	tellCommit(s)

	isLeftOut := func(p raft.PeerStatus) bool {
		return !slices.ContainsFunc(s.sent, func(m *cluster.MessageView) bool { return m.To.Server == p.ID })
	}
	leftOut := slices.DeleteFunc(slices.Clone(st.Peers), func(p raft.PeerStatus) bool { return !isLeftOut(p) })
	owesNoReply := func(p raft.PeerStatus) bool { return p.InFlight == 0 }
	if len(leftOut) > 0 && !slices.ContainsFunc(leftOut, owesNoReply) {
		s.stateAs(Aside, "%s the entry yet, because %s first waits for earlier replies (not in Figure 2)", leftOutNoun(leftOut, len(st.Peers)), s.name)
	}
}

// leftOutNoun starts a sentence about the followers that a leader hasn't sent an entry to.
func leftOutNoun(leftOut []raft.PeerStatus, followers int) string {
	switch len(leftOut) {
	case 1:
		return words.Name(leftOut[0].ID) + " doesn't get"
	case followers:
		return "No follower gets"
	}
	return "The rest don't get"
}

// tellRefusedRequest gives the reason for a reply without a result.
func tellRefusedRequest(s *serverStep, reply *kv.Reply) {
	st := &s.now.Raft
	redirects := reply.Status == kv.NotLeader
	isFull := st.UncommittedLimit > 0 && st.Uncommitted >= st.UncommittedLimit
	switch {
	case redirects && st.Role != raft.Leader && st.Leader == raft.None && reply.Leader == raft.None:
		s.becauseIt("isn't the leader and knows of none", s.untold.take(toClients)...)
	case redirects && st.Role != raft.Leader:
		s.becauseIt("isn't the leader", s.untold.take(toClients)...)
	case st.Transferee != raft.None && reply.Status != kv.Expired:
		s.becauseIt("is handing over its leadership", s.untold.take(toClients)...)
	case reply.Status == kv.Busy && isFull:
		s.becauseIt("has too many uncommitted entries", s.untold.take(toClients)...)
	}
}

// tellSilence says why a request gets neither an entry nor a reply.
func tellSilence(s *serverStep, request *kv.Request) {
	isWaiter := func(w kv.Waiter) bool { return w.Client == request.Client && w.Seq == request.Seq }
	isReader := func(r kv.Reader) bool { return r.Client == request.Client && r.Seq == request.Seq }
	isLaterWaiter := func(w kv.Waiter) bool { return w.Client == request.Client && w.Seq > request.Seq }
	hasLaterRequest := func(session kv.Session) bool { return session.Client == request.Client && session.Seq > request.Seq }

	switch {
	case s.now.Raft.Reads > s.was.reads:
		s.becauseIt("must first confirm that it's still the leader", append([]string{"holds the read"}, s.untold.take(toServers)...)...)
		s.notInFigure2 = "such reads"
	case slices.ContainsFunc(s.now.KV.Reading, isReader):
		s.does("holds the read")
		s.notInFigure2 = "such reads"
	case slices.ContainsFunc(s.was.waiting, isWaiter):
		s.ignoresAs("is already waiting for this command's entry to commit")
	case slices.ContainsFunc(s.was.sessions, hasLaterRequest) || slices.ContainsFunc(s.was.waiting, isLaterWaiter):
		s.ignoresAs("has already seen a later request from " + s.peer)
	}
}
