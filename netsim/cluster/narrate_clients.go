package cluster

import (
	"fmt"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/raft"
)

// noteRequest narrates a client's request or retry.
func (n *narrator) noteRequest(c *client, snd *kv.ClientSend) {
	defer n.about(n.next(), c.id, snd.Req.Seq, snd.Req.Try)
	op := opText(snd.Req.Op)
	if snd.Req.Op.Kind == kv.Register {
		op = "register a session"
	}
	if snd.Req.Try > 1 {
		n.add(NoteClient, snd.To, 0, "C%d tries again, at %s: %s (number %d, try %d)", c.id, name(snd.To), op, snd.Req.Seq, snd.Req.Try)
		return
	}
	n.say(NoteClient, snd.To, 0, "C"+words.Digits(c.id)+" asks "+name(snd.To)+": "+op+" (number "+words.Digits(snd.Req.Seq)+")")
}

// noteReply narrates a registration or a refusal. It ignores replies that the client no longer
// waits for.
func (n *narrator) noteReply(c *client, from raft.ID, r *kv.Reply) {
	if c.failed != "" || r.Status == kv.OK && n.w.cfg.Sessions == 0 {
		return
	}
	st := &n.client
	*st = kv.ClientStatus{Outstanding: st.Outstanding[:0]}
	if try("Inspect", func() { c.m.Inspect(st) }) != "" {
		return
	}
	defer n.about(n.next(), c.id, r.Seq, 0)
	now := waitsFor(st, r.Seq)
	switch {
	case now == nil:
		return
	case r.Status == Uninterpreted:
		n.add(NoteClient, from, 0, "%s replies to C%d: {%s}", name(from), c.id, r.Value)
	case r.Status != kv.OK && n.w.code.Playback != nil: // the client's reaction is unknown
		n.add(NoteClient, from, 0, "%s replies to C%d: %s", name(from), c.id, DescribeMessage(r))
	case r.Status == kv.OK && now.Op.Kind == kv.Register && (n.lacks("register-through-log") || n.w.hidden != ""):
		n.add(NoteClient, from, 0, "C%d has a session now: %s gave it the number %d", c.id, name(from), r.Index)
	case r.Status == kv.OK && now.Op.Kind == kv.Register:
		n.add(NoteClient, from, 0, "C%d has a session now: entry %d registered it", c.id, r.Index)
	case r.Status == kv.OK || now.Server != from || now.Resting:
	case r.Status == kv.Busy:
		n.add(NoteClient, from, 0, "%s has too many uncommitted entries and refuses C%d as busy; C%d will try again", name(from), c.id, c.id)
	case r.Status == kv.NotLeader && r.Leader != raft.None && n.w.servers[from-1].status.Transferee == r.Leader:
		n.add(NoteClient, from, 0, "%s is handing over to %s and sends C%d there", name(from), name(r.Leader), c.id)
	case r.Status == kv.NotLeader && r.Leader != raft.None:
		n.add(NoteClient, from, 0, "%s is not the leader and sends C%d to %s", name(from), c.id, name(r.Leader))
	case r.Status == kv.NotLeader:
		n.add(NoteClient, from, 0, "%s is not the leader and knows none; C%d will try again", name(from), c.id)
	case r.Status == kv.Lost:
		n.add(NoteClient, from, 0, "%s lost track of C%d's operation; C%d will try again", name(from), c.id, c.id)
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

// notePerformed narrates a suppressed duplicate or the end of a session.
func (n *narrator) notePerformed(s *server, p *kv.Performed) {
	switch {
	case p.Ended == 0:
	case p.Kind == kv.Expire:
		n.add(NoteClient, s.id, 0, "Entry %d ends session %d of C%d", p.Index, p.Ended, p.EndedOf)
	case n.lacks("expire-through-log") || n.lacks("register-through-log") || n.w.hidden != "": // servers may differ
		n.add(NoteClient, s.id, 0, "Entry %d opens a session for C%d, and %s evicts session %d of C%d", p.Index, p.Client, name(s.id), p.Ended, p.EndedOf)
	default:
		n.add(NoteClient, s.id, 0, "Entry %d opens a session for C%d and evicts the least recently used one: session %d of C%d", p.Index, p.Client, p.Ended, p.EndedOf)
	}
	if p.Expired {
		n.add(NoteClient, s.id, 0, "Entry %d changes nothing: the session of C%d's request (number %d) has ended on %s", p.Index, p.Client, p.Seq, name(s.id))
	}
	if !p.Duplicate {
		return
	}
	defer n.about(n.next(), p.Client, p.Seq, 0)
	first := n.w.judge.FirstEntry(p.Client, p.Seq)
	if first == p.Index || n.lacks("one-sequence-number") || n.lacks("answer-after-commit") || n.lacks("check-applied-entry") ||
		n.w.knows(p.Client) && n.w.clients[p.Client-1].gaveUp { // the client may have moved on without an effect
		n.add(NoteDuplicate, s.id, 0, "The session table skips entry %d: it has C%d's request (number %d) or a later one", p.Index, p.Client, p.Seq)
		return
	}
	n.add(NoteDuplicate, s.id, 0, "The session table skips duplicate entry %d: C%d's request (number %d) took effect %s", p.Index, p.Client, p.Seq, inEntry(first))
}

// inEntry names the entry in which an operation took effect. i is 0 if that is unknown.
func inEntry(i raft.Index) string {
	if i == 0 {
		return "before"
	}
	return "in entry " + words.Digits(i)
}

// noteFromSession narrates a repeated request that gets its reply from the session table.
func (n *narrator) noteFromSession(s *server, r *kv.Reply) {
	defer n.about(n.next(), r.Client, r.Seq, 0)
	who := name(s.id)
	if s.status.Role != raft.Leader {
		who += ", a " + s.status.Role.String() + ","
	}
	n.add(NoteDuplicate, s.id, 0, "%s answers C%d from its session table: request number %d took effect %s, and gets no new entry", who, r.Client, r.Seq, inEntry(r.Index))
}

// noteLostReply narrates the loss of a result that a client waits for.
func (n *narrator) noteLostReply(from raft.ID, r *kv.Reply, op kv.Op) {
	defer n.about(n.next(), r.Client, r.Seq, 0)
	kind := NoteClient
	if n.w.happening.Why() == netsim.LostDropped {
		kind = NoteOther // a feed must not fold it into the tries of the operation
	}
	n.add(kind, from, 0, "%s's reply to C%d is lost: C%[2]d still waits for %s (number %d)", name(from), r.Client, opText(op), r.Seq)
}

func (n *narrator) noteDone(c *client, r *kv.Result) {
	defer n.about(n.next(), c.id, r.Seq, 0)
	if r.Expired {
		n.add(NoteClient, raft.None, 0, "C%d's session has expired: %s may or may not have happened, and C%d does not ask again",
			c.id, opText(c.lastOp), c.id)
		return
	}
	text := "C" + words.Digits(c.id) + " is done: " + opText(c.lastOp)
	if c.lastOp.Kind == kv.Get {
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
	text += n.w.code.Playback.Outcome(c.id, r.Seq)
	if r.Tries > 1 {
		text += fmt.Sprintf(", after %d tries", r.Tries)
	}
	n.say(NoteClient, raft.None, 0, text)
}

// noteGivenUp narrates the end of an operation with "via" that has no result.
func (n *narrator) noteGivenUp(c *client, o *opened, refusal *kv.Reply) {
	defer n.about(n.next(), c.id, o.seq, 0)
	why := "has not replied in time"
	switch {
	case refusal == nil && n.w.happening.Kind == netsim.Delivery: // it would retry in a new session
		why = "has refused the request"
	case refusal == nil:
	case refusal.Status == kv.NotLeader:
		why = "replies that it does not lead"
	case refusal.Status == kv.Busy:
		why = "is busy"
	default:
		why = "lost track of the operation"
	}
	n.add(NoteClient, o.via, 0, "%s %s, and C%d does not retry: %s has no result", name(o.via), why, c.id, opText(o.op))
}

// noteExpiry narrates a failed proposal to end a session. notePerformed narrates a successful
// one.
func (n *narrator) noteExpiry(s *server, a *raft.Answer) {
	switch a.Outcome {
	case raft.Accepted:
	case raft.Lost:
		n.add(NoteOther, s.id, 0, "%s cannot commit the entry that ends the session: repeat the action", name(s.id))
	default:
		n.add(NoteOther, s.id, 0, "%s refuses to end the session: %s", name(s.id), a.Outcome)
	}
}

// noteAsksForRead narrates that a leader confirms its leadership for a read. joins means that
// other reads already wait.
func (n *narrator) noteAsksForRead(s *server, joins bool) {
	text := "asks a majority whether it still leads"
	if joins {
		text = "waits for the next round of heartbeats"
	}
	n.add(NoteOther, s.id, s.status.Term, "%s %s, before it answers %s", name(s.id), text, readerText(s))
}

// readerText names the newest Get that waits at a server.
func readerText(s *server) string {
	var st kv.ServerStatus
	if try("Inspect", func() { s.kv.Inspect(&st) }) != "" || len(st.Reading) == 0 {
		return "a Get"
	}
	r := &st.Reading[len(st.Reading)-1]
	return fmt.Sprintf("C%d's Get of %s", r.Client, r.Key)
}

// noteServed narrates a Get that a server answers without the log.
func (n *narrator) noteServed(s *server, r *kv.Reply) {
	text := fmt.Sprintf("as of entry %d", r.Index)
	if r.By == kv.ReadsByLease {
		until := n.w.sim.Now().Add(viewTimer(n.w.sim, s, s.status.LeaseEnds).Left).Duration() / time.Millisecond
		text += fmt.Sprintf(" under its lease, until %d.%03d s", until/1000, until%1000)
	} else if req, ok := n.received(s).(*kv.Request); ok && req.Client == r.Client && req.Seq == r.Seq && n.w.hidden == "" {
		// The reply leaves in the event of the request. With a seeded bug, this would reveal the solution.
		text += " without asking another server"
	} else {
		text += " by read index"
	}
	defer n.about(n.next(), r.Client, r.Seq, 0)
	n.add(NoteClient, s.id, s.status.Term, "%s answers C%d's Get %s", name(s.id), r.Client, text)
}
