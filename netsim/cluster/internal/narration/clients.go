package narration

import (
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/mark"
	"raftarium/netsim/cluster/internal/rulename"
	"raftarium/raft"
)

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
	registered := r.Status == kv.OK && call.Op.Kind == kv.Register
	switch {
	case r.Status == mark.Uninterpreted, r.Status != kv.OK && n.run.Recorded:
		note.Says = saysReply
		note.reply = r
	case registered && (n.isRuleOff(rulename.RegisterThroughLog) || n.run.SeededBug):
		note.Says = saysSessionGiven
		note.session.id = r.Index
	case registered:
		note.Says = saysSessionRegistered
		note.Index = r.Index
	case r.Status == kv.OK || call.Server != from || call.Resting:
		return // it is a result, which Done narrates, or a stale refusal
	case r.Status == kv.Busy:
		note.Says = SaysRequestRefused
		note.Because = becauseBusy
	case r.Status == kv.NotLeader && r.Leader != raft.None:
		note.Says = SaysRedirect
		note.Peer = r.Leader
		if n.w.Server(from).Status.Transferee == r.Leader {
			note.Because = BecauseLeading
		}
	case r.Status == kv.NotLeader:
		note.Says = SaysRequestRefused
		note.Because = becauseNotLeader
	case r.Status == kv.Lost:
		note.Says = SaysRequestRefused
		note.Because = becauseLostTrack
	default:
		return
	}
	n.add(note)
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

// sessionDetails has the facts of a note about a session that only the wording needs.
type sessionDetails struct {
	id    raft.Index
	owner kv.ClientID // of a session that ends
	// client and seq name the request in the note's entry.
	client kv.ClientID
	seq    uint64
}

// Performed narrates a suppressed duplicate or the end of a session. gaveUp means that the client
// has given up some operation.
func (n *Narrator) Performed(s Server, p *kv.Performed, gaveUp bool) {
	if p.Ended != 0 {
		n.noteSessionEnd(s, p)
	}
	if p.Expired {
		note := Note{Kind: NoteClient, Says: saysSessionMissing, Server: s.ID, Index: p.Index, Named: clientSet(p.Client)}
		note.session = sessionDetails{client: p.Client, seq: p.Seq}
		n.add(note)
	}
	if p.Duplicate {
		n.noteSkipped(s, p, gaveUp)
	}
}

// noteSessionEnd narrates that an entry ends or evicts a session.
func (n *Narrator) noteSessionEnd(s Server, p *kv.Performed) {
	note := Note{Kind: NoteClient, Says: saysSessionEvicted, Server: s.ID, Index: p.Index, Named: clientSet(p.Client, p.EndedOf)}
	note.session = sessionDetails{id: p.Ended, owner: p.EndedOf, client: p.Client}
	serversMayDiffer := n.isRuleOff(rulename.ExpireThroughLog) || n.isRuleOff(rulename.RegisterThroughLog) || n.run.SeededBug
	switch {
	case p.Kind == kv.Expire:
		note.Says = saysSessionEnded
		note.Named = clientSet(p.EndedOf)
	case !serversMayDiffer:
		note.Because = becauseLeastRecentlyUsed
	}
	n.add(note)
}

// noteSkipped narrates that the session table skips an entry.
func (n *Narrator) noteSkipped(s Server, p *kv.Performed, gaveUp bool) {
	note := Note{Kind: NoteDuplicate, Says: SaysDuplicate, Server: s.ID, Client: p.Client, Seq: p.Seq}
	note.otherIndex = p.Index

	// The table skips every request that is not newer than the last one of its client. That proves an earlier
	// execution only if the client goes on to its next request after such an execution, and never without one.
	first := n.w.FirstEntry(p.Client, p.Seq)
	mayHaveMovedOn := gaveUp || n.isRuleOff(rulename.OneSequenceNumber) || n.isRuleOff(rulename.AnswerAfterCommit) || n.isRuleOff(rulename.CheckAppliedEntry)
	if first == p.Index || mayHaveMovedOn { // the operation may have had no effect
		note.Because = becauseNotNewer
	} else {
		note.Index = first
		note.result = n.firstResult(p.Client, p.Seq, p.Kind, first)
	}
	n.add(note)
}

// opResult is the result of an executed operation, as far as a sentence needs it.
type opResult uint8

const (
	resultApplied     opResult = iota // it is no compare-and-swap
	resultSwapped                     // a compare-and-swap has succeeded
	resultNotSwapped                  // it has failed
	resultUnknownSwap                 // the run no longer remembers its result
)

func resultOfSwap(swapped bool) opResult {
	if swapped {
		return resultSwapped
	}
	return resultNotSwapped
}

// firstResult returns the result of the first execution of an operation. entry is 0 if it is unknown.
func (n *Narrator) firstResult(c kv.ClientID, seq uint64, kind kv.Kind, entry raft.Index) opResult {
	if kind != kv.CompareAndSwap {
		return resultApplied
	}
	if swapped, known := n.w.Swapped(c, seq, entry); known {
		return resultOfSwap(swapped)
	}
	return resultUnknownSwap
}

// FromSession narrates a repeated request that gets its reply from the session table.
func (n *Narrator) FromSession(s Server, r *kv.Reply) {
	note := Note{Kind: NoteDuplicate, Says: SaysDuplicate, Server: s.ID, Index: r.Index, Client: r.Client, Seq: r.Seq}
	note.role = s.Status.Role
	if request, ok := n.received(s).(*kv.Request); ok {
		note.result = n.firstResult(r.Client, r.Seq, request.Op.Kind, r.Index)
		if request.Try > 1 {
			note.Because = BecauseRetry
		}
	}
	n.add(note)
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
		note.amount = int(r.Tries)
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
	case refusal == nil && n.w.Event().Kind == netsim.Delivery: // it would retry in a new session
		note.Because = becauseRefused
	case refusal == nil:
		note.Because = becauseNoReply
	case refusal.Status == kv.NotLeader:
		note.Because = becauseNotLeader
	case refusal.Status == kv.Busy:
		note.Because = becauseBusy
	default:
		note.Because = becauseLostTrack
	}
	n.add(note)
}

// Expiry narrates a failed proposal to end a session. Performed narrates a successful
// one.
func (n *Narrator) Expiry(s Server, a *raft.Answer) {
	switch a.Outcome {
	case raft.Accepted:
	case raft.Lost:
		n.add(Note{Says: saysExpiryLost, Server: s.ID})
	default:
		note := Note{Says: saysExpiryRefused, Server: s.ID}
		note.outcome = a.Outcome
		n.add(note)
	}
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
