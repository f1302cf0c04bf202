package story

import (
	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

// operation follows an operation from the client's side: its attempts and its result. Most steps are messages, but
// some, such as timeouts, show up only as changes in the client's status.
type operation struct {
	client kv.ClientID
	seq    uint64

	// Only observe changes the fields below. The two flags are never cleared.
	invoked  bool // the operation has appeared in the client's status or in a request
	answered bool // the client got a result or gave up, so no more lines follow

	since netsim.Time    // invocation time, or unknownTime
	last  kv.Outstanding // its most recent state in the client's status, or zero

	// savedReplies is the run's count of replies served from a session table, as of the previous event. If it increases
	// while a server handles a request, that request got one.
	savedReplies uint64
}

const unknownTime netsim.Time = -1

// verbosity selects which of an operation's steps are reported.
type verbosity uint8

const (
	withoutAttempts verbosity = iota // only the invocation, cached replies and the result
	withAttempts                     // also requests, refusals and timeouts
)

func (o *operation) is(c kv.ClientID, seq uint64) bool { return c == o.client && seq == o.seq }
func (o *operation) waits() bool                       { return o.invoked && !o.answered }

// outstanding returns the state of operation seq, and whether c is still waiting for it.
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

// observe reports whatever happened to the operation in this event.
func (o *operation) observe(t *Teller, r *netsim.Record, level verbosity) {
	if o.answered {
		return
	}
	c := t.view.Client(o.client) // nil if the run has no such client now
	now, isOutstanding := outstanding(c, o.seq)
	if isOutstanding && !o.invoked {
		o.invoked = true
		o.since = o.tellInvocation(t, r, c, now)
	}

	savedReplies := t.session.Stats().AnsweredFromSession
	if m, ok := r.Payload.(*kv.Request); ok && o.is(m.Client, m.Seq) {
		o.invoked = true // a third-party client might not list operations in its status
		if savedReplies > o.savedReplies {
			o.tellSavedReply(t, r)
		} else if level == withAttempts {
			o.tellRequest(t, r)
		}
	}
	o.savedReplies = savedReplies

	gotAnswer := o.observeReply(t, r, level)
	switch {
	case gotAnswer:
		o.answered = true
	case isOutstanding:
		isSimulated := t.view.Playback == nil // a recording does not show why a client retries
		if level == withAttempts && isSimulated && timedOut(r, o.last, now) {
			t.tellRepeated(r, Asked, o.last.Server, words.Upper(o.client)+" times out and tries again")
		}
		o.last = now
	case o.invoked && o.returnedInLab(&t.view, c):
		o.tellReturn(t, r, c)
		o.answered = true
	case o.last.Try != 0: // the operation has disappeared from the client's status
		o.tellNoResult(t, r)
		o.answered = true
	}
}

// observeReply adds a line for a delivered or lost reply, and reports whether it ended the operation.
func (o *operation) observeReply(t *Teller, r *netsim.Record, level verbosity) (gotAnswer bool) {
	m, ok := r.Payload.(*kv.Reply)
	if !ok || !o.is(m.Client, m.Seq) {
		return false
	}
	isFinal := m.Status == kv.OK || m.Status == kv.Expired
	if isFinal || level == withAttempts {
		o.tellReply(t, r, m)
	}
	return isFinal && r.Kind != netsim.Lost
}

// returnedInLab reports whether the operation has returned in a recording of a student's lab. Labs use their own
// message types, so this can't be seen from a reply.
func (o *operation) returnedInLab(v *cluster.View, c *cluster.ClientView) bool {
	return v.Playback.Lab() && c != nil && c.Last.Seq == o.seq
}

// timedOut reports whether r is a request timeout, as opposed to the end of a backoff.
func timedOut(r *netsim.Record, before, now kv.Outstanding) bool {
	awaitedReply := before.Try != 0 && !before.Resting
	return awaitedReply && r.Kind == netsim.Timer && now.Try > before.Try
}
