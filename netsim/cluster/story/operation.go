package story

import (
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/internal/narration"
	"raftarium/netsim/cluster/internal/rulename"
	"raftarium/netsim/cluster/internal/words"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// operation watches the client's side of an operation: its tries and its answer.
type operation struct {
	client              kv.ClientID
	seq                 uint64
	last                kv.Outstanding // after the previous event
	since               netsim.Time    // of the invocation; negative if unknown
	invoked             bool
	answered            bool
	answeredFromSession uint64 // the run's Stats.AnsweredFromSession after the previous event
}

// outstanding returns the state of an operation for which a client waits.
func outstanding(c *cluster.ClientView, seq uint64) (kv.Outstanding, bool) {
	if c == nil {
		return kv.Outstanding{}, false
	}
	if c.Registration.Seq == seq {
		return c.Registration, true
	}
	for i := range c.Outstanding {
		if c.Outstanding[i].Seq == seq {
			return c.Outstanding[i], true
		}
	}
	return kv.Outstanding{Op: c.Op, Seq: c.Seq, Try: c.Try, Server: c.Server, Resting: c.Resting}, c.Busy && c.Seq == seq
}

// observe tells of the invocation and the answer. If withTries is set, it also tells of requests,
// refusals and timeouts.
func (o *operation) observe(t *Teller, r *netsim.Record, withTries bool) {
	if o.answered {
		return
	}
	before := o.answeredFromSession
	o.answeredFromSession = t.session.Stats().AnsweredFromSession
	c := t.view.Client(o.client)
	now, waits := outstanding(c, o.seq)
	if waits && !o.invoked {
		o.tellInvocation(t, r, c, now)
	}

	switch m := r.Payload.(type) {
	case *kv.Request:
		if m.Client == o.client && m.Seq == o.seq {
			o.invoked = true // a foreign client may not show its operations
			if o.answeredFromSession > before {
				o.tellSavedReply(t, r)
			} else if withTries {
				o.tellRequest(t, r)
			}
		}
	case *kv.Reply:
		isFinal := m.Status == kv.OK || m.Status == kv.Expired
		if m.Client == o.client && m.Seq == o.seq && (withTries || isFinal) {
			o.tellReply(t, r, m)
		}
	}

	// These steps have no message. They show only in the state of the client.
	ended := !o.answered && !waits && o.invoked
	timedOut := r.Kind == netsim.Timer && now.Try > o.last.Try && !o.last.Resting
	switch {
	case ended && t.view.Playback.Lab() && c.Last.Seq == o.seq:
		o.tellReturn(t, r, c)
	case o.answered || o.last.Try == 0: // the operation is over, or has had no request yet
	case !waits && t.view.Playback.Real():
		o.answered = true
		t.tell(r, Stopped, raft.None, "the records have no result for this operation")
	case !waits:
		o.answered = true
		t.tell(r, Stopped, raft.None, fmt.Sprintf("%s no longer waits for a reply with number %d", words.Upper(o.client), o.seq))
	case withTries && t.view.Playback == nil && timedOut:
		t.tellRepeated(r, Asked, o.last.Server, words.Upper(o.client)+" times out and tries again")
	}
	if waits {
		o.last = now
	}
}

// tellReturn tells of the result of a lab's Clerk.
func (o *operation) tellReturn(t *Teller, r *netsim.Record, c *cluster.ClientView) {
	o.answered = true
	l := t.tell(r, Answered, raft.None, fmt.Sprintf("%s's %s returns", words.Upper(o.client), narration.OpText(c.LastOp)))
	if c.LastOp.Kind == kv.Get {
		l.Text += fmt.Sprintf(" %q", shortValue(string(c.Last.Value)))
	}
	l.Text += t.view.Playback.Outcome(o.client, o.seq)
	if c.Last.Tries > 1 && o.since >= 0 {
		l.explain(fmt.Sprintf("It took %s and %d tries.", seconds(r.At-o.since), c.Last.Tries))
	}
}

// tellInvocation tells of the start of the operation, or that it is in progress when the story begins.
func (o *operation) tellInvocation(t *Teller, r *netsim.Record, c *cluster.ClientView, now kv.Outstanding) {
	o.invoked = true
	startsNow := r.Kind != kindInitialState || r.At == 0
	if startsNow {
		o.since = r.At
		l := t.tell(r, Asked, now.Server, fmt.Sprintf("%s begins: %s", words.Upper(o.client), narration.OpText(now.Op)))
		if now.Try == 0 && c.Registration.Seq != 0 {
			l.Detail = "It must register a session first."
		}
		return
	}

	l := t.tell(r, Asked, now.Server, fmt.Sprintf("%s waits for %s, in try %d", words.Upper(o.client), narration.OpText(now.Op), now.Try))
	l.Detail = "The explanation of the operation has the earlier steps."
	o.since = -1
	if c.Seq == o.seq { // the view has the start of only this operation of the client
		l.Detail = "It started at " + seconds(c.Since) + ". " + l.Detail
		o.since = c.Since
	}
}

// tellRequest tells of a request that is lost or reaches a leader. Other servers appear with their
// refusals.
func (o *operation) tellRequest(t *Teller, r *netsim.Record) {
	to := raft.ID(r.Node)
	if r.Kind == netsim.Lost {
		t.tellRepeated(r, Asked, to, fmt.Sprintf("%s's request to %s %s", words.Upper(o.client), words.Upper(to), lossText(r)))
	} else if s := t.view.Server(to); s != nil && leads(s) {
		text := fmt.Sprintf("%s asks %s, leader of term %d", words.Upper(o.client), words.Upper(to), s.Raft.Term)
		if p := t.view.Playback; p.Lab() {
			text += ": {" + p.Texts[r.Payload] + "}"
		}
		t.tellRepeated(r, Asked, to, text)
	}
}

// tellSavedReply tells of a repeated request that a server answers from its session table.
func (o *operation) tellSavedReply(t *Teller, r *netsim.Record) {
	to := raft.ID(r.Node)
	l := t.tell(r, Asked, to, fmt.Sprintf("%s finds %s's number %d in its session table", words.Upper(to), words.Upper(o.client), o.seq))
	l.explain("It sends the saved reply and adds no entry.")
	if s := t.view.Server(to); s != nil && !leads(s) {
		l.explain("It need not lead: each server builds the table from the entries that it applies.")
	}
}

// tellReply tells of a reply that arrives or is lost.
func (o *operation) tellReply(t *Teller, r *netsim.Record, m *kv.Reply) {
	from := raft.ID(r.Peer)
	client, server := words.Upper(o.client), words.Upper(from)
	switch {
	case r.Kind == netsim.Lost && m.Status == cluster.Uninterpreted:
		t.tellRepeated(r, Dropped, from, fmt.Sprintf("%s's reply {%s} %s", server, m.Value, lossText(r)))
	case m.Status == cluster.Uninterpreted:
		t.tellRepeated(r, Asked, from, fmt.Sprintf("%s replies {%s}", server, m.Value))
	case r.Kind == netsim.Lost && m.Status == kv.OK:
		t.tellRepeated(r, Dropped, from, fmt.Sprintf("%s's reply to %s %s", server, client, lossText(r)))
	case r.Kind == netsim.Lost:
		t.tellRepeated(r, Asked, from, fmt.Sprintf("%s's refusal to %s %s", server, client, lossText(r)))
	case m.Status == kv.OK:
		o.tellAnswer(t, r, m)
	case m.Status == kv.Expired:
		o.answered = true
		t.tell(r, Answered, from, client+"'s session has expired").Detail = client + " cannot know whether the operation took effect."
	case m.Status == kv.Busy:
		t.tellRepeated(r, Asked, from, server+" refuses the request as busy")
	case m.Status == kv.NotLeader && m.Leader != raft.None:
		t.tellRepeated(r, Asked, from, fmt.Sprintf("%s refuses and sends %s to %s", server, client, words.Upper(m.Leader)))
	case m.Status == kv.NotLeader:
		t.tellRepeated(r, Asked, from, server+" refuses and names no leader")
	default:
		t.tellRepeated(r, Asked, from, fmt.Sprintf("%s tells %s that the result is unknown", server, client))
	}
}

// tellAnswer tells of the reply that ends the operation, with its result and the way in which it was made.
func (o *operation) tellAnswer(t *Teller, r *netsim.Record, m *kv.Reply) {
	o.answered = true
	from := raft.ID(r.Peer)
	l := t.tell(r, Answered, from, fmt.Sprintf("%s answers %s", words.Upper(from), words.Upper(o.client)))
	if o.last.Seq != 0 && o.last.Op.Kind == kv.Get {
		l.Text += fmt.Sprintf(": %s = %q", shortValue(script.Visible(o.last.Op.Key)), shortValue(string(m.Value)))
	}
	swap := o.last.Seq != 0 && o.last.Op.Kind == kv.CompareAndSwap
	if swap {
		l.Text += ": the compare-and-swap " + words.SwapResult(m.Swapped)
	}
	if o.last.Try > 1 && o.since >= 0 {
		l.explain(fmt.Sprintf("It took %s and %d tries.", seconds(r.At-o.since), o.last.Try))
	}
	switch {
	case m.Duplicate && swap && slices.Contains(t.view.Without, rulename.KeepSwapResult):
		l.explain("The operation had already been executed. The rule keep-swap-result is off, so the server compares again.")
	case m.Duplicate && swap:
		l.explain("The operation had already been executed. The server repeats its first result.")
	case m.Duplicate:
		l.explain("The operation had already taken effect. The request did not repeat it.")
	case m.By == kv.ReadsByLease:
		l.explain(fmt.Sprintf("The read is as of entry %d, under a lease, and has no entry.", m.Index))
	case m.By == kv.ReadsByIndex && slices.Contains(t.view.Without, rulename.ConfirmBeforeRead):
		l.explain(fmt.Sprintf("The read is as of entry %d, and has no entry. The rule confirm-before-read is off.", m.Index))
	case m.By == kv.ReadsByIndex:
		l.explain(fmt.Sprintf("The read is as of entry %d, by read index, and has no entry.", m.Index))
	}
}
