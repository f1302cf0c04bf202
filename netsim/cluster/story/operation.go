package story

import (
	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

// operation watches the client's side of an operation: its tries and its answer. Most steps are messages. The
// others, such as a timeout, show only as a change in the state of the client.
type operation struct {
	client kv.ClientID
	seq    uint64

	// Only observe changes the fields below. The two flags stay set.
	invoked  bool // the client has shown the operation, or has sent a request for it
	answered bool // the client has a result, or has given up; no further line follows

	since netsim.Time    // of the invocation, or unknownTime
	last  kv.Outstanding // the last state that the client has shown; zero before the first

	// savedReplies is the run's count of replies from a session table, after the previous event. If it rises
	// while a server handles a request, that request has got such a reply.
	savedReplies uint64
}

const unknownTime netsim.Time = -1

// verbosity selects the steps of an operation that get lines.
type verbosity uint8

const (
	withoutTries verbosity = iota // the invocation, a saved reply and the answer
	withTries                     // also requests, refusals and timeouts
)

func (o *operation) is(c kv.ClientID, seq uint64) bool { return c == o.client && seq == o.seq }
func (o *operation) waits() bool                       { return o.invoked && !o.answered }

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

// observe tells of the steps of the operation in an event.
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
		o.invoked = true // a foreign client may not show its operations
		if savedReplies > o.savedReplies {
			o.tellSavedReply(t, r)
		} else if level == withTries {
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
		if level == withTries && isSimulated && timedOut(r, o.last, now) {
			t.tellRepeated(r, Asked, o.last.Server, words.Upper(o.client)+" times out and tries again")
		}
		o.last = now
	case o.invoked && o.returnedInLab(&t.view, c):
		o.tellReturn(t, r, c)
		o.answered = true
	case o.last.Try != 0: // the client has shown a request, and no longer does
		o.tellNoResult(t, r)
		o.answered = true
	}
}

// observeReply tells of a reply to the operation that arrives or is lost, and reports whether it ends the operation.
func (o *operation) observeReply(t *Teller, r *netsim.Record, level verbosity) (gotAnswer bool) {
	m, ok := r.Payload.(*kv.Reply)
	if !ok || !o.is(m.Client, m.Seq) {
		return false
	}
	isFinal := m.Status == kv.OK || m.Status == kv.Expired
	if isFinal || level == withTries {
		o.tellReply(t, r, m)
	}
	return isFinal && r.Kind != netsim.Lost
}

// returnedInLab reports whether the run is a recording of a student's lab, whose client has the result of the
// operation. A lab has its own messages, so no reply shows that.
func (o *operation) returnedInLab(v *cluster.View, c *cluster.ClientView) bool {
	return v.Playback.Lab() && c != nil && c.Last.Seq == o.seq
}

// timedOut reports whether a timer has ended the wait for a reply, and not a pause between two tries.
func timedOut(r *netsim.Record, before, now kv.Outstanding) bool {
	awaitedReply := before.Try != 0 && !before.Resting
	return awaitedReply && r.Kind == netsim.Timer && now.Try > before.Try
}
