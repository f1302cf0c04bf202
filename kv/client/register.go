package client

import (
	"raftarium/kv"
	"raftarium/raft"
)

// If the servers limit their session table, a client must register a session before its
// first operation, and again after that session expires (dissertation 6.3). Registration is
// retried like any other call.

// session is the client's registered session.
type session struct {
	required     bool
	nonce        string     // see kv.ClientStart
	id           raft.Index // 0 if there is none
	registration call       // outstanding during a registration
}

// missing reports whether operations must wait for a registration.
func (s *session) missing() bool { return s.required && s.id == 0 }

func (c *machine) registerIfNeeded(out *kv.ClientEffects) {
	if !c.session.missing() || c.session.registration.outstanding {
		return
	}
	c.seq++
	c.session.registration = call{
		outstanding: true,
		op:          kv.Op{Kind: kv.Register, Value: c.session.nonce},
		seq:         c.seq,
		timerKey:    len(c.calls),
	}
	c.send(&c.session.registration, out)
}

// isSessionReply reports whether a reply announces the start or the end of a session.
func (c *machine) isSessionReply(k *call, r *kv.Reply) bool {
	if r.Status == kv.OK {
		return k == &c.session.registration
	}
	return r.Status == kv.Expired && c.session.required
}

// handleSessionReply accepts a registration result or an expiry from any server.
func (c *machine) handleSessionReply(k *call, from raft.ID, r *kv.Reply, out *kv.ClientEffects) {
	if r.Status == kv.Expired {
		c.expired(k, from, out)
		return
	}
	c.endCall(k, from, out)
	c.handleRegistered(r.Index, out)
}

// handleRegistered records the new session and sends the operations that were waiting for it.
func (c *machine) handleRegistered(id raft.Index, out *kv.ClientEffects) {
	c.session.id = id
	if c.session.missing() {
		return // a faulty server replied without a session ID
	}
	for i := range c.calls {
		if k := &c.calls[i]; k.outstanding && !k.sent() {
			k.session = id
			c.send(k, out)
		}
	}
}

// expired gives up on an operation whose session has expired, and reports that its outcome
// is unknown. An earlier attempt may have taken effect, so retrying in a new session could
// execute it twice. The session's other operations continue until they get their own
// replies. If the client has a newer session by then, it keeps it; otherwise the next
// operation registers one.
func (c *machine) expired(k *call, from raft.ID, out *kv.ClientEffects) {
	if k.session == c.session.id {
		c.session.id = 0
	}
	if !c.rules.On(giveUpExpired) {
		c.retryInNewSession(k, out)
		return
	}
	c.endCall(k, from, out)
	out.Done = append(out.Done, kv.Result{Seq: k.seq, Tries: k.attempts, Expired: true})
}

// retryInNewSession is the mistake that the rule giveUpExpired prevents.
func (c *machine) retryInNewSession(k *call, out *kv.ClientEffects) {
	if c.session.missing() {
		k.attempts = 0
		k.backoff.stop()
		c.cancelTimer(k, out)
		c.registerIfNeeded(out)
		return
	}
	k.session = c.session.id
	c.retry(k, out)
}
