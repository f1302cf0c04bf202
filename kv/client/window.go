package client

import "raftarium/kv"

// A client's window is the number of operations that may be outstanding at once
// (dissertation 6.3). Each has its own call and timer, and is retried on its own.

// newWindow allocates the calls, using each one's position as its timer key.
func newWindow(size int) []call {
	calls := make([]call, max(size, 1))
	for i := range calls {
		calls[i].timerKey = i
	}
	return calls
}

// freeCall returns an unused call, or nil if the window is full.
func (c *machine) freeCall() *call {
	for i := range c.calls {
		if k := &c.calls[i]; !k.outstanding {
			return k
		}
	}
	return nil
}

// callForReply returns the call that is waiting for r, or nil.
func (c *machine) callForReply(r *kv.Reply) *call {
	if r.Client != c.id {
		return nil
	}
	return c.findSent(func(k *call) bool { return k.seq == r.Seq })
}

// callForTimer returns the call that is waiting for the given timer, or nil.
func (c *machine) callForTimer(key int) *call {
	return c.findSent(func(k *call) bool { return k.timerKey == key })
}

// findSent returns the first sent call that matches, including the registration, or nil.
func (c *machine) findSent(matches func(*call) bool) *call {
	for i := range c.calls {
		if k := &c.calls[i]; k.sent() && matches(k) {
			return k
		}
	}
	if k := &c.session.registration; k.sent() && matches(k) {
		return k
	}
	return nil
}

// sent reports whether k is outstanding and no longer waiting for a session.
func (k *call) sent() bool { return k.outstanding && k.attempts > 0 }

// lowestOutstanding returns the lowest sequence number still awaited, so that servers can
// discard earlier results. With a window of 1 it returns 0, meaning the request's own
// number.
func (c *machine) lowestOutstanding(k *call) uint64 {
	if len(c.calls) == 1 {
		return 0
	}
	lowest := k.seq
	for i := range c.calls {
		if other := &c.calls[i]; other.outstanding {
			lowest = min(lowest, other.seq)
		}
	}
	return lowest
}
