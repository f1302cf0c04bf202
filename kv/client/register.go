package client

import (
	"raftarium/kv"
	"raftarium/raft"
)

// Servers that limit their session table require a client to register a session before its
// first operation, and again after that session has expired (dissertation 6.3). The
// registration is a call, with the same retries as any other.

// session is the client's registered session.
type session struct {
	required     bool
	nonce        string     // see kv.ClientStart
	id           raft.Index // 0 if there is none
	registration call       // outstanding during a registration
}

// missing reports whether operations must wait for a registration.
func (s *session) missing() bool { return s.required && s.id == 0 }

// registerIfNeeded requests a missing session, unless a registration is outstanding.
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

// handleSessionReply handles such a reply. Like a result, it counts from any server.
func (c *machine) handleSessionReply(k *call, from raft.ID, r *kv.Reply, out *kv.ClientEffects) {
	if r.Status == kv.Expired {
		c.expired(k, from, out)
		return
	}
	c.endCall(k, from, out)
	c.registered(r.Index, out)
}

// registered records a new session, and sends the operations that waited for it.
func (c *machine) registered(id raft.Index, out *kv.ClientEffects) {
	c.session.id = id
	if c.session.missing() {
		return // a faulty server has named no session
	}
	for i := range c.calls {
		if k := &c.calls[i]; k.outstanding && !k.sent() {
			k.session = id
			c.send(k, out)
		}
	}
}

// expired handles the end of an operation's session. An earlier request may have taken
// effect, and a retry in another session could execute the operation again. So the client
// gives the operation up and reports this. Other operations of the session continue until
// they receive the same reply. If a new session exists by then, it stays. Otherwise the
// next operation registers one.
func (c *machine) expired(k *call, from raft.ID, out *kv.ClientEffects) {
	if k.session == c.session.id {
		c.session.id = 0
	}
	if !c.rules.On(giveUpExpired) {
		c.retryInNewSession(k, out)
		return
	}
	c.endCall(k, from, out)
	out.Done = append(out.Done, kv.Result{Seq: k.seq, Tries: k.try, Expired: true})
}

// retryInNewSession is the mistake that the rule giveUpExpired prevents.
func (c *machine) retryInNewSession(k *call, out *kv.ClientEffects) {
	if c.session.missing() {
		k.try = 0
		k.backoff.stop()
		c.cancelTimer(k, out)
		c.registerIfNeeded(out)
		return
	}
	k.session = c.session.id
	c.retry(k, out)
}
