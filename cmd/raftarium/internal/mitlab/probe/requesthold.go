package probe

import "time"

// requestHold keeps selected requests in the network until a later step delivers them. The zero value holds none. It is
// guarded by mu.
type requestHold struct {
	selects func(*call) bool // nil if no more requests are to be held
	held    []*call
	// expiresAt is when a hold on the servers' requests ends on its own, or 0 if there is no such hold.
	expiresAt time.Duration
}

// wants reports whether c should be held. The caller holds mu.
func (h *requestHold) wants(c *call) bool { return h.selects != nil && h.selects(c) }

// add holds c. A Raft keeps waiting for the reply, whereas a clerk's Call returns false, so that the clerk moves on. The
// caller holds mu.
func (h *requestHold) add(c *call) {
	h.held = append(h.held, c)
	if c.sender == nil {
		c.handled = true
		c.failAfter(shortTimeout)
	}
}

// senders returns the bitmask of the servers with a held request. The caller holds mu.
func (h *requestHold) senders() (set int) {
	for _, c := range h.held {
		if c.sender != nil {
			set |= 1 << c.sender.id
		}
	}
	return set
}

// release delivers the held requests in their order, and ends the hold. The caller holds mu.
func (h *requestHold) release() {
	for _, c := range h.held {
		afterDelay(baseLatency, c.deliver)
		wakeScheduler() // it may be waiting for a later timer
	}
	*h = requestHold{}
}

// holdClerkRequest holds the next request that c sends to one of the given servers, a bitmask. The caller holds mu.
func (h *requestHold) holdClerkRequest(c *clerk, servers int) {
	h.selects = func(request *call) bool {
		isWanted := request.attempt != nil && request.clerk == c && inSet(servers, request.receiverID)
		return isWanted && len(h.held) == 0
	}
}

// holdRaftRequests holds all requests between servers, for at most longestHold. The caller holds mu.
func (h *requestHold) holdRaftRequests() {
	h.selects = func(c *call) bool { return c.sender != nil }
	expiresAt := now() + longestHold
	h.expiresAt = expiresAt
	afterDelay(longestHold, func() {
		if h.expiresAt == expiresAt {
			h.release()
		}
	})
}

// separatesServers reports whether the servers' requests are being held. The caller holds mu.
func (h *requestHold) separatesServers() bool { return h.expiresAt > 0 }
