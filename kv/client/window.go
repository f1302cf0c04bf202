package client

import "raftarium/kv"

// A client's window is the number of operations that may be outstanding at once
// (dissertation 6.3). Each has its own call and timer, and is retried on its own.

// newWindow returns the calls of a window. The position of each is the key of its timer.
func newWindow(size int) []call {
	calls := make([]call, max(size, 1))
	for i := range calls {
		calls[i].timerKey = i
	}
	return calls
}

// freeCall returns a call for a new operation, or nil if the window is full.
func (c *machine) freeCall() *call {
	for i := range c.calls {
		if k := &c.calls[i]; !k.outstanding {
			return k
		}
	}
	return nil
}

// callOfReply returns the call that waits for a reply, or nil.
func (c *machine) callOfReply(r *kv.Reply) *call {
	if r.Client != c.id {
		return nil
	}
	return c.findSent(func(k *call) bool { return k.seq == r.Seq })
}

// callOfTimer returns the call that waits for a timer, or nil.
func (c *machine) callOfTimer(key int) *call {
	return c.findSent(func(k *call) bool { return k.timerKey == key })
}

// findSent returns the matching operation or registration among those that are sent, or nil.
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

// sent reports whether a call is outstanding, and does not wait for a session.
func (k *call) sent() bool { return k.outstanding && k.try > 0 }

// lowestOutstanding returns the lowest sequence number that the client waits for, so that
// servers can forget the results of all lower ones. With a window of 1, it returns 0, which
// stands for the number of the request.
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
