package cluster

import (
	"raftarium/netsim"
	"raftarium/raft"
)

// RequestDecision has the facts that a server compares when it gets a request, and its answer. The two have separate
// sources: the facts are the request and the server's state just before it, and the answer is the reply.
// So the decision of a faulty server shows its mistake.
type RequestDecision struct {
	// Event is the arrival of the request, and so the Cause of its reply. It is 0 for a request in flight.
	Event   netsim.EventID
	Request netsim.EventID   // the ID of the message
	Kind    raft.MessageKind // RequestVote, PreVote, AppendEntries or InstallSnapshot

	From, Server  raft.ID   // the sender and the receiver
	Term, OwnTerm raft.Term // of the request, and of the receiver

	// Index and LogTerm name the sender's entry: the last one of a candidate, or the previous one of an
	// AppendEntries. OwnIndex and OwnLogTerm name the last entry of a voter, or the follower's entry at Index.
	// The term of a missing entry is 0. All four are 0 for an InstallSnapshot.
	Index, OwnIndex     raft.Index
	LogTerm, OwnLogTerm raft.Term
	// Compacted means that the follower's snapshot covers Index. OwnLogTerm is then 0.
	Compacted bool

	// OtherVote is the server other than the candidate for which the voter has voted in Term, or None.
	OtherVote raft.ID
	// Sticky means that the voter says that it ignores such a request: see [raft.Status].
	Sticky bool

	// Replied means that the server has replied in the step that handled the request, and Yes that this reply
	// grants the vote or accepts the request. Unmatched means that the reply may belong to another request.
	Replied, Yes, Unmatched bool
}

// decisionsKept bounds the memory of each clone of a world.
const decisionsKept = 256

// decisions is a ring of the latest decisions of a run. The ring has no pointers, so it keeps no message alive.
type decisions struct {
	ring  []RequestDecision // decision n of the run, from 0, is at n%decisionsKept
	count int
	open  raft.Message // the request of the newest decision, until its receiver has made its step
}

// at returns a decision by its age. The newest has the age 0.
func (ds *decisions) at(age int) *RequestDecision { return &ds.ring[(ds.count-1-age)%decisionsKept] }

// begin adds the decision about the request that is arriving. Its facts must be read before the server's step.
func (ds *decisions) begin(sys *system, s *server, from raft.ID, request raft.Message) {
	if len(ds.ring) < decisionsKept {
		ds.ring = append(ds.ring, RequestDecision{})
	}
	ds.count++

	d := ds.at(0)
	*d = RequestDecision{Event: sys.event, Request: sys.currentEvent.Number, From: from}
	d.readFacts(sys, s, request)
	ds.open = request
}

// end adds the answer in a server's step to the open decision, which must exist, and returns that decision. It returns
// nil if the step has not handled the request.
func (ds *decisions) end(event netsim.EventID, id raft.ID, sends []raft.Send) *RequestDecision {
	request := ds.open
	ds.open = nil

	d := ds.at(0)
	if d.Event != event || d.Server != id {
		return nil // the receiver was stopped in its step, and this is a later one
	}
	d.readAnswer(request, sends)
	return d
}

// hasReply reports whether a message with the given payload is certain to be the reply of a decision.
func (d *RequestDecision) hasReply(m *MessageView, payload raft.Message) bool {
	_, fitsKind := answerIn(payload, d.Kind)
	sentBack := m.Cause == d.Event && m.To.Server == d.From
	return fitsKind && sentBack && d.Replied && !d.Unmatched
}

// needsDecision reports whether a message is a request whose facts are known. A recording may lack the logs.
func needsDecision(sys *system, m raft.Message) bool {
	switch m.(type) {
	case *raft.AppendEntries, *raft.RequestVote, *raft.PreVote, *raft.InstallSnapshot:
		return sys.code.Playback == nil
	}
	return false
}

// readFacts adds a request and the present state of its receiver to a decision that has only its sender.
func (d *RequestDecision) readFacts(sys *system, s *server, request raft.Message) {
	st := &s.status
	d.Kind = request.Kind()
	d.Server = s.id
	d.Term = request.MessageTerm()
	d.OwnTerm = st.Term

	readLastEntries := func(index raft.Index, term raft.Term) {
		end := sys.logEnd(s)
		d.Index, d.LogTerm = index, term
		d.OwnIndex, d.OwnLogTerm = end.Index, end.Term
	}
	switch m := request.(type) {
	case *raft.AppendEntries:
		d.Index, d.LogTerm = m.PrevIndex, m.PrevTerm
		d.OwnIndex = m.PrevIndex
		d.Compacted = m.PrevIndex > 0 && m.PrevIndex < st.FirstIndex()
		if m.PrevIndex >= st.FirstIndex() {
			d.OwnLogTerm = sys.termInMemory(s, m.PrevIndex)
		}
	case *raft.PreVote:
		readLastEntries(m.LastIndex, m.LastTerm)
		d.Sticky = st.Sticky
	case *raft.RequestVote:
		readLastEntries(m.LastIndex, m.LastTerm)
		d.Sticky = st.Sticky && !m.Transfer
		if m.Term == st.Term && st.Vote != d.From {
			d.OtherVote = st.Vote
		}
	}
}

// readAnswer sets Replied, Yes and Unmatched from the messages that a server has sent when it handled a request.
func (d *RequestDecision) readAnswer(request raft.Message, sends []raft.Send) {
	for i := range sends {
		send := &sends[i]
		yes, isReply := answerIn(send.Msg, d.Kind)
		if !isReply || send.To != d.From {
			continue
		}
		contradictsEarlier := d.Replied && d.Yes != yes
		d.Unmatched = d.Unmatched || contradictsEarlier || !echoes(send.Msg, request)
		d.Replied = true
		d.Yes = yes
	}
}

// answerIn returns the answer in a message. isReply is false if its type does not answer that kind of request.
func answerIn(m raft.Message, request raft.MessageKind) (yes, isReply bool) {
	switch m := m.(type) {
	case *raft.AppendEntriesReply:
		return m.Success, request == raft.KindAppendEntries || request == raft.KindInstallSnapshot
	case *raft.RequestVoteReply:
		return m.Granted, request == raft.KindRequestVote
	case *raft.PreVoteReply:
		return m.Granted, request == raft.KindPreVote
	case *raft.InstallSnapshotReply:
		return !m.RefusesTerm(), request == raft.KindInstallSnapshot
	}
	return false, false
}

// echoes reports whether the index in a reply fits its request. Another Raft may keep a reply back, and send it when
// the next request arrives. Only the replies to an AppendEntries have an index by which to tell.
func echoes(reply, request raft.Message) bool {
	m, isAppend := request.(*raft.AppendEntries)
	r, hasIndex := reply.(*raft.AppendEntriesReply)
	if !isAppend || !hasIndex {
		return true
	}
	if !r.Success {
		return r.RefusesTerm() || r.Index == m.PrevIndex
	}
	isEarly := r.ConflictIndex != 0 // see raft.AppendEntriesReply
	return isEarly || r.Index >= m.PrevIndex+raft.Index(len(m.Entries))
}
