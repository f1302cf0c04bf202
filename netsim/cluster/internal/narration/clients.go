package narration

import (
	"fmt"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/mark"
	"raftarium/netsim/cluster/internal/rulename"
	"raftarium/netsim/cluster/internal/words"
	"raftarium/raft"
)

// Request narrates a client's request or retry.
func (n *Narrator) Request(c kv.ClientID, snd *kv.ClientSend) {
	note := Note{Kind: NoteClient, Says: SaysRequest, Server: snd.To, Client: c, Seq: snd.Req.Seq, Try: snd.Req.Try, Op: snd.Req.Op}
	if note.Try > 1 {
		n.add(note, "C%d tries again, at %s: %s (number %d, try %d)", c, words.Name(note.Server), OpText(note.Op), note.Seq, note.Try)
		return
	}
	n.say(note, "C"+words.Digits(c)+" asks "+words.Name(note.Server)+": "+OpText(note.Op)+" (number "+words.Digits(note.Seq)+")")
}

// Reply narrates a registration or a refusal. It ignores replies that the client no longer
// waits for. st is the status of the client before the reply.
func (n *Narrator) Reply(c kv.ClientID, st *kv.ClientStatus, from raft.ID, r *kv.Reply) {
	now := waitsFor(st, r.Seq)
	switch {
	case now == nil:
		return
	case r.Status == mark.Uninterpreted:
		n.add(Note{Kind: NoteClient, Server: from, Client: c, Seq: r.Seq},
			"%s replies to C%d: {%s}", words.Name(from), c, r.Value)
	case r.Status != kv.OK && n.run.Recorded: // the client's reaction is unknown
		n.add(Note{Kind: NoteClient, Server: from, Client: c, Seq: r.Seq},
			"%s replies to C%d: %s", words.Name(from), c, DescribeMessage(r))
	case r.Status == kv.OK && now.Op.Kind == kv.Register && (n.lacks(rulename.RegisterThroughLog) || n.run.SeededBug):
		n.add(Note{Kind: NoteClient, Server: from, Client: c, Seq: r.Seq},
			"C%d has a session now: %s gave it the number %d", c, words.Name(from), r.Index)
	case r.Status == kv.OK && now.Op.Kind == kv.Register:
		n.add(Note{Kind: NoteClient, Server: from, Index: r.Index, Client: c, Seq: r.Seq},
			"C%d has a session now: entry %d registered it", c, r.Index)
	case r.Status == kv.OK || now.Server != from || now.Resting:
	case r.Status == kv.Busy:
		n.add(Note{Kind: NoteClient, Says: SaysRequestRefused, Server: from, Client: c, Seq: r.Seq},
			"%s has too many uncommitted entries and refuses C%d as busy; C%d will try again", words.Name(from), c, c)
	case r.Status == kv.NotLeader && r.Leader != raft.None && n.w.Server(from).Status.Transferee == r.Leader:
		n.add(Note{Kind: NoteClient, Says: SaysRedirect, Because: BecauseLeading, Server: from, Peer: r.Leader, Client: c, Seq: r.Seq},
			"%s is handing over to %s and sends C%d there", words.Name(from), words.Name(r.Leader), c)
	case r.Status == kv.NotLeader && r.Leader != raft.None:
		n.add(Note{Kind: NoteClient, Says: SaysRedirect, Server: from, Peer: r.Leader, Client: c, Seq: r.Seq},
			"%s is not the leader and sends C%d to %s", words.Name(from), c, words.Name(r.Leader))
	case r.Status == kv.NotLeader:
		n.add(Note{Kind: NoteClient, Says: SaysRequestRefused, Server: from, Client: c, Seq: r.Seq},
			"%s is not the leader and knows none; C%d will try again", words.Name(from), c)
	case r.Status == kv.Lost:
		n.add(Note{Kind: NoteClient, Says: SaysRequestRefused, Server: from, Client: c, Seq: r.Seq},
			"%s lost track of C%d's operation; C%d will try again", words.Name(from), c, c)
	}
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

// Performed narrates a suppressed duplicate or the end of a session. gaveUp means that the client
// has given up some operation.
func (n *Narrator) Performed(s Server, p *kv.Performed, gaveUp bool) {
	switch {
	case p.Ended == 0:
	case p.Kind == kv.Expire:
		n.add(Note{Kind: NoteClient, Server: s.ID, Index: p.Index, Named: clientSet(p.EndedOf)},
			"Entry %d ends session %d of C%d", p.Index, p.Ended, p.EndedOf)
	case n.lacks(rulename.ExpireThroughLog) || n.lacks(rulename.RegisterThroughLog) || n.run.SeededBug: // servers may differ
		n.add(Note{Kind: NoteClient, Server: s.ID, Index: p.Index, Named: clientSet(p.Client, p.EndedOf)},
			"Entry %d opens a session for C%d, and %s evicts session %d of C%d", p.Index, p.Client, words.Name(s.ID), p.Ended, p.EndedOf)
	default:
		n.add(Note{Kind: NoteClient, Server: s.ID, Index: p.Index, Named: clientSet(p.Client, p.EndedOf)},
			"Entry %d opens a session for C%d and evicts the least recently used one: session %d of C%d", p.Index, p.Client, p.Ended, p.EndedOf)
	}
	if p.Expired {
		n.add(Note{Kind: NoteClient, Server: s.ID, Index: p.Index, Named: clientSet(p.Client)},
			"Entry %d changes nothing: the session of C%d's request (number %d) has ended on %s", p.Index, p.Client, p.Seq, words.Name(s.ID))
	}
	if !p.Duplicate {
		return
	}
	first := n.w.FirstEntry(p.Client, p.Seq)
	if first == p.Index || n.lacks(rulename.OneSequenceNumber) || n.lacks(rulename.AnswerAfterCommit) || n.lacks(rulename.CheckAppliedEntry) ||
		gaveUp { // the client may have moved on without an effect
		n.add(Note{Kind: NoteDuplicate, Says: SaysDuplicate, Server: s.ID, Client: p.Client, Seq: p.Seq},
			"The session table skips entry %d: it has C%d's request (number %d) or a later one", p.Index, p.Client, p.Seq)
		return
	}
	n.add(Note{Kind: NoteDuplicate, Says: SaysDuplicate, Server: s.ID, Index: first, Client: p.Client, Seq: p.Seq},
		"The session table skips duplicate entry %d: C%d's request (number %d) %s", p.Index, p.Client, p.Seq, n.firstOutcome(p.Client, p.Seq, p.Kind, first))
}

// firstOutcome returns the predicate for the first execution of an operation: "took effect in
// entry 2". entry is 0 if it is unknown.
func (n *Narrator) firstOutcome(c kv.ClientID, seq uint64, kind kv.Kind, entry raft.Index) string {
	where := "before"
	if entry != 0 {
		where = "in entry " + words.Digits(entry)
	}
	if kind != kv.CompareAndSwap {
		return "took effect " + where
	}
	// A compare-and-swap that fails has no effect.
	if swapped, known := n.w.Swapped(c, seq, entry); known {
		return words.SwapResult(swapped) + " " + where
	}
	return "was executed " + where
}

// FromSession narrates a repeated request that gets its reply from the session table.
func (n *Narrator) FromSession(s Server, r *kv.Reply) {
	var kind kv.Kind
	because := BecauseUnstated
	if request, ok := n.received(s).(*kv.Request); ok {
		kind = request.Op.Kind
		if request.Try > 1 {
			because = BecauseRetry
		}
	}
	who := words.Name(s.ID)
	if s.Status.Role != raft.Leader {
		who += ", a " + s.Status.Role.String() + ","
	}
	n.add(Note{Kind: NoteDuplicate, Says: SaysDuplicate, Because: because, Server: s.ID, Index: r.Index, Client: r.Client, Seq: r.Seq},
		"%s answers C%d from its session table: request number %d %s, and gets no new entry", who, r.Client, r.Seq, n.firstOutcome(r.Client, r.Seq, kind, r.Index))
}

// LostReply narrates the loss of a result that a client waits for.
func (n *Narrator) LostReply(from raft.ID, r *kv.Reply, op kv.Op) {
	kind, because := NoteClient, BecauseUnstated
	if n.w.Event().Why() == netsim.LostDropped {
		kind, because = NoteOther, BecauseDropped // a feed must not fold it into the tries of the operation
	}
	n.add(Note{Kind: kind, Says: SaysReplyLost, Because: because, Server: from, Client: r.Client, Seq: r.Seq, Op: op},
		"%s's reply to C%d is lost: C%[2]d still waits for %s (number %d)", words.Name(from), r.Client, OpText(op), r.Seq)
}

// Done narrates the result of an operation. outcome is a clause from a recording, or "".
func (n *Narrator) Done(c kv.ClientID, op kv.Op, r *kv.Result, outcome string) {
	if r.Expired {
		n.add(Note{Kind: NoteClient, Says: SaysResult, Client: c, Seq: r.Seq, Op: op},
			"C%d's session has expired: %s may or may not have happened, and C%d does not ask again",
			c, OpText(op), c)
		return
	}
	text := "C" + words.Digits(c) + " is done: " + OpText(op)
	if op.Kind == kv.Get {
		from := max(0, len(r.Value)-24)
		for from > 0 && from < len(r.Value) && !utf8.RuneStart(r.Value[from]) {
			from++
		}
		v := strings.TrimRight(string(r.Value[from:]), " ")
		if from > 0 {
			v = "..." + v
		}
		text += " is " + strconv.Quote(v)
	}
	if op.Kind == kv.CompareAndSwap {
		text += " " + words.SwapResult(r.Swapped)
	}
	text += outcome
	if r.Tries > 1 {
		text += fmt.Sprintf(", after %d tries", r.Tries)
	}
	n.say(Note{Kind: NoteClient, Says: SaysResult, Index: r.Index, Client: c, Seq: r.Seq, Op: op}, text)
}

// GivenUp narrates the end of an operation with "via" that has no result. refusal is nil after
// a timeout.
func (n *Narrator) GivenUp(c kv.ClientID, op kv.Op, seq uint64, via raft.ID, refusal *kv.Reply) {
	why := "has not replied in time"
	switch {
	case refusal == nil && n.w.Event().Kind == netsim.Delivery: // it would retry in a new session
		why = "has refused the request"
	case refusal == nil:
	case refusal.Status == kv.NotLeader:
		why = "replies that it does not lead"
	case refusal.Status == kv.Busy:
		why = "is busy"
	default:
		why = "lost track of the operation"
	}
	n.add(Note{Kind: NoteClient, Says: SaysGivenUp, Server: via, Client: c, Seq: seq, Op: op},
		"%s %s, and C%d does not retry: %s has no result", words.Name(via), why, c, OpText(op))
}

// Expiry narrates a failed proposal to end a session. Performed narrates a successful
// one.
func (n *Narrator) Expiry(s Server, a *raft.Answer) {
	switch a.Outcome {
	case raft.Accepted:
	case raft.Lost:
		n.add(Note{Server: s.ID}, "%s cannot commit the entry that ends the session: repeat the action", words.Name(s.ID))
	default:
		n.add(Note{Server: s.ID}, "%s refuses to end the session: %s", words.Name(s.ID), a.Outcome)
	}
}

// AsksForRead narrates that a leader confirms its leadership for a read. joins means that
// other reads already wait. service is the status of its service, which may be empty.
func (n *Narrator) AsksForRead(s Server, joins bool, service *kv.ServerStatus) {
	get := "a Get"
	var reader Endpoints
	if k := len(service.Reading); k > 0 {
		get = fmt.Sprintf("C%d's Get of %s", service.Reading[k-1].Client, service.Reading[k-1].Key)
		reader = clientSet(service.Reading[k-1].Client)
	}
	text := "asks a majority whether it still leads"
	if joins {
		text = "waits for the next round of heartbeats"
	}
	n.add(Note{Server: s.ID, Term: s.Status.Term, Named: reader}, "%s %s, before it answers %s", words.Name(s.ID), text, get)
}

// Served narrates a Get that a server answers without the log. lease is the rest of its lease.
func (n *Narrator) Served(s Server, r *kv.Reply, lease time.Duration) {
	text := fmt.Sprintf("as of entry %d", r.Index)
	if r.By == kv.ReadsByLease {
		until := n.w.Now().Add(lease).Duration() / time.Millisecond
		text += fmt.Sprintf(" under its lease, until %d.%03d s", until/1000, until%1000)
	} else if req, ok := n.received(s).(*kv.Request); ok && req.Client == r.Client && req.Seq == r.Seq && !n.run.SeededBug {
		// The reply leaves in the event of the request. With a seeded bug, this would reveal the solution.
		text += " without asking another server"
	} else {
		text += " by read index"
	}
	n.add(Note{Kind: NoteClient, Says: SaysRead, Server: s.ID, Term: s.Status.Term, Index: r.Index, Client: r.Client, Seq: r.Seq},
		"%s answers C%d's Get %s", words.Name(s.ID), r.Client, text)
}
