package cluster

import (
	"raftarium/netsim"
	"raftarium/raft"
)

// RequestDecision holds the facts that a server compares when it receives a request, and what it decided. The facts
// come from the request and the server's state just before it, while the outcome comes from the reply, so a faulty
// server's mistake shows up as a mismatch.
type RequestDecision struct {
	// Event is the request's arrival, which is also the reply's Cause. It is 0 while the request is in flight.
	Event   netsim.EventID
	Request netsim.EventID   // the message's ID
	Kind    raft.MessageKind // RequestVote, PreVote, AppendEntries or InstallSnapshot

	From, Server  raft.ID   // the sender and the receiver
	Term, OwnTerm raft.Term // the request's term and the receiver's term

	// Index and LogTerm identify the sender's entry: a candidate's last entry, or the previous entry in an
	// AppendEntries. OwnIndex and OwnLogTerm identify the voter's last entry, or the follower's entry at Index. A
	// missing entry has term 0. All four are 0 for an InstallSnapshot.
	Index, OwnIndex     raft.Index
	LogTerm, OwnLogTerm raft.Term
	// Compacted means that the follower's snapshot covers Index. OwnLogTerm is then 0.
	Compacted bool

	// OtherVote is the rival candidate that the voter already voted for in Term, or None.
	OtherVote raft.ID
	// Sticky means that, by its own status, the voter ignores such requests; see [raft.Status].
	Sticky bool

	// Replied means that the server replied in the step that handled the request. Yes means that the reply granted the
	// vote or accepted the request. Unmatched means that the reply may belong to a different request.
	Replied, Yes, Unmatched bool
}

// decisionsKept limits the memory that each cloned world spends on decisions.
const decisionsKept = 256

// decisions is a ring buffer of a run's latest decisions. Its elements contain no pointers, so they keep no messages
// alive.
type decisions struct {
	ring    []RequestDecision // decision n, counting from 0, is at n%decisionsKept
	count   int
	pending raft.Message // the newest decision's request, until the receiver has stepped
}

// at returns the decision of the given age, where 0 is the newest.
func (ds *decisions) at(age int) *RequestDecision { return &ds.ring[(ds.count-1-age)%decisionsKept] }

// begin starts a decision for an arriving request. Call it before the server's step changes the facts.
func (ds *decisions) begin(sys *system, s *server, from raft.ID, request raft.Message) {
	if len(ds.ring) < decisionsKept {
		ds.ring = append(ds.ring, RequestDecision{})
	}
	ds.count++

	d := ds.at(0)
	*d = RequestDecision{Event: sys.event, Request: sys.currentEvent.Number, From: from}
	d.readFacts(sys, s, request)
	ds.pending = request
}

// end completes the pending decision, which must exist, with the reply among sends, and returns it. It returns nil if
// this step didn't handle the request.
func (ds *decisions) end(event netsim.EventID, id raft.ID, sends []raft.Send) *RequestDecision {
	request := ds.pending
	ds.pending = nil

	d := ds.at(0)
	if d.Event != event || d.Server != id {
		return nil // the receiver was stopped mid-step, and this is a later step
	}
	d.readAnswer(request, sends)
	return d
}

// hasReply reports whether m is definitely the reply to d's request.
func (d *RequestDecision) hasReply(m *MessageView, payload raft.Message) bool {
	_, fitsKind := answerIn(payload, d.Kind)
	sentBack := m.Cause == d.Event && m.To.Server == d.From
	return fitsKind && sentBack && d.Replied && !d.Unmatched
}

// needsDecision reports whether m is a request that we record decisions for. Recordings are excluded because they may
// lack the logs.
func needsDecision(sys *system, m raft.Message) bool {
	switch m.(type) {
	case *raft.AppendEntries, *raft.RequestVote, *raft.PreVote, *raft.InstallSnapshot:
		return sys.code.Playback == nil
	}
	return false
}

// readFacts fills in a fresh decision from the request and the receiver's current state. d.From must be set.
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

// readAnswer sets Replied, Yes and Unmatched from the messages that the server sent while handling request.
func (d *RequestDecision) readAnswer(request raft.Message, sends []raft.Send) {
	for i := range sends {
		send := &sends[i]
		yes, isReply := answerIn(send.Msg, d.Kind)
		if !isReply || send.To != d.From {
			continue
		}
		contradictsEarlier := d.Replied && d.Yes != yes
		d.Unmatched = d.Unmatched || contradictsEarlier || !replyMatchesRequest(send.Msg, request)
		d.Replied = true
		d.Yes = yes
	}
}

// answerIn reports whether m is a positive reply. isReply is false if m is the wrong type for that kind of request.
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

// replyMatchesRequest reports whether the reply's index is consistent with the request. Other Raft implementations may
// hold a reply back until the next request arrives. Only AppendEntries replies carry an index that can reveal this.
func replyMatchesRequest(reply, request raft.Message) bool {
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
