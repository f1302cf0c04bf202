package narration

import (
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/mark"
	"raftarium/netsim/cluster/internal/rulename"
	"raftarium/raft"
)

// This file narrates the requests of clients and their results. Each function fills in a Note, in which Says
// selects the sentence and Because its reason. In a run with a seeded bug, the user must find the missing
// rule, so no note may reveal it.

// Request narrates a client's request or retry.
func (n *Narrator) Request(c kv.ClientID, snd *kv.ClientSend) {
	n.add(Note{Kind: NoteClient, Says: SaysRequest, Server: snd.To, Client: c, Seq: snd.Req.Seq, Try: snd.Req.Try, Op: snd.Req.Op})
}

// Reply narrates a registration or a refusal. It ignores replies that the client no longer
// waits for. st is the status of the client before the reply.
func (n *Narrator) Reply(c kv.ClientID, st *kv.ClientStatus, from raft.ID, r *kv.Reply) {
	call := waitsFor(st, r.Seq)
	if call == nil {
		return
	}

	note := Note{Kind: NoteClient, Server: from, Client: c, Seq: r.Seq}
	isRefusal := r.Status != kv.OK
	reasonUnknown := isRefusal && n.run.Recorded
	switch {
	case r.Status == mark.Uninterpreted || reasonUnknown: // the sentence only quotes the reply
		note.Says = saysReply
		note.reply = r
		n.add(note)
	case isRefusal:
		if awaited := call.Server == from && !call.Resting; awaited { // otherwise the client has moved on
			n.noteRefusedRequest(&note, r)
		}
	case call.Op.Kind == kv.Register: // Done narrates all other results
		n.noteRegistration(&note, r.Index)
	}
}

// noteRegistration completes and adds the note of a new session. Its ID is the index of an entry only if
// the service registers through the log.
func (n *Narrator) noteRegistration(note *Note, session raft.Index) {
	if n.isRuleOff(rulename.RegisterThroughLog) || n.run.SeededBug {
		note.Says = saysSessionGiven
		note.session.id = session
	} else {
		note.Says = saysSessionRegistered
		note.Index = session
	}
	n.add(*note)
}

// noteRefusedRequest completes and adds the note of a refusal after which the client retries.
func (n *Narrator) noteRefusedRequest(note *Note, r *kv.Reply) {
	switch {
	case r.Status == kv.NotLeader && r.Leader != raft.None:
		note.Says = SaysRedirect
		note.Peer = r.Leader
		if handsOver := n.w.Server(note.Server).Status.Transferee == r.Leader; handsOver {
			note.Because = BecauseLeading
		}
		n.add(*note)
	case r.Status == kv.NotLeader, r.Status == kv.Busy, r.Status == kv.Lost:
		note.Says = SaysRequestRefused
		note.Because = reasonOfRefusal(r)
		n.add(*note)
	}
}

func reasonOfRefusal(r *kv.Reply) Reason {
	switch r.Status {
	case kv.NotLeader:
		return becauseNotLeader
	case kv.Busy:
		return becauseBusy
	}
	return becauseLostTrack
}

// waitsFor returns the outstanding operation with a sequence number, or nil. A machine that
// leaves Outstanding empty has at most one.
func waitsFor(st *kv.ClientStatus, seq uint64) *kv.Outstanding {
	if st.Registration.Seq == seq && seq != 0 {
		return &st.Registration
	}
	for i := range st.Outstanding {
		if o := &st.Outstanding[i]; o.Seq == seq {
			return o
		}
	}
	if len(st.Outstanding) == 0 && st.Busy && st.Seq == seq {
		return &kv.Outstanding{Op: st.Op, Seq: st.Seq, Try: st.Try, Server: st.Server, Resting: st.Resting}
	}
	return nil
}

// LostReply narrates the loss of a result that a client waits for.
func (n *Narrator) LostReply(from raft.ID, r *kv.Reply, op kv.Op) {
	kind, because := NoteClient, BecauseUnstated
	if n.w.Event().Why() == netsim.LostDropped {
		kind, because = NoteOther, BecauseDropped // a feed must not fold it into the tries of the operation
	}
	n.add(Note{Kind: kind, Says: SaysReplyLost, Because: because, Server: from, Client: r.Client, Seq: r.Seq, Op: op})
}

// Done narrates the result of an operation. outcome is a clause from a recording, or "".
func (n *Narrator) Done(c kv.ClientID, op kv.Op, r *kv.Result, outcome string) {
	note := Note{Kind: NoteClient, Says: SaysResult, Client: c, Seq: r.Seq, Op: op}
	if r.Expired {
		note.Because = becauseSessionExpired
	} else {
		note.Index = r.Index
		note.Line = outcome
		note.value = r.Value
		note.tries = int(r.Tries)
	}
	if op.Kind == kv.CompareAndSwap {
		note.result = resultOfSwap(r.Swapped)
	}
	n.add(note)
}

// GivenUp narrates the end of an operation with "via" that has no result. refusal is nil after
// a timeout.
func (n *Narrator) GivenUp(c kv.ClientID, op kv.Op, seq uint64, via raft.ID, refusal *kv.Reply) {
	note := Note{Kind: NoteClient, Says: SaysGivenUp, Server: via, Client: c, Seq: seq, Op: op}
	switch {
	case refusal != nil:
		note.Because = reasonOfRefusal(refusal)
	case n.w.Event().Kind == netsim.Delivery: // it would retry in a new session
		note.Because = becauseRefused
	default:
		note.Because = becauseNoReply
	}
	n.add(note)
}

// AsksForRead narrates that a leader confirms its leadership for a read. joins means that
// other reads already wait. service is the status of its service, which may be empty.
func (n *Narrator) AsksForRead(s Server, joins bool, service *kv.ServerStatus) {
	note := Note{Says: saysReadAsksMajority, Server: s.ID, Term: s.Status.Term}
	if joins {
		note.Says = saysReadWaitsForRound
	}
	if k := len(service.Reading); k > 0 {
		note.reader = &service.Reading[k-1]
		note.Named = clientSet(note.reader.Client)
	}
	n.add(note)
}

// Served narrates a Get that a server answers without the log. lease is the rest of its lease.
func (n *Narrator) Served(s Server, r *kv.Reply, lease time.Duration) {
	note := Note{Kind: NoteClient, Says: SaysRead, Server: s.ID, Term: s.Status.Term, Index: r.Index, Client: r.Client, Seq: r.Seq}
	request, ok := n.received(s).(*kv.Request)
	inEventOfRequest := ok && request.Client == r.Client && request.Seq == r.Seq
	switch {
	case r.By == kv.ReadsByLease:
		note.Because = becauseLease
		note.leaseEnds = n.w.Now().Add(lease)
	case inEventOfRequest && !n.run.SeededBug: // with a seeded bug, this would reveal the solution
		note.Because = becauseUnconfirmed
	default:
		note.Because = becauseReadIndex
	}
	n.add(note)
}
