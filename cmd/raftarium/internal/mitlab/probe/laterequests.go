package probe

import (
	"slices"
	"time"
)

// A failed call doesn't prove that its request is gone. In our tests, a lossy network therefore keeps some of the
// requests that it couldn't deliver, and delivers them long after their Call has returned false.
//
// Such a request arrives right behind a later one on the same link, whose reply is then often lost. At a random time it
// would almost always find a server with nothing to get wrong. It can't depose a leader either, because the later
// request has already brought the sender's newer term, so the expectations of progress still hold.

const (
	// A kept request waits for at least shortestLateness, and for a random part of extraLateness.
	shortestLateness = 200 * time.Millisecond
	extraLateness    = 2 * time.Second
	// mostLateRequests limits the kept requests per link and method, so that heartbeats don't crowd out a snapshot.
	mostLateRequests = 3
)

// lateness makes all random choices about late requests. It is guarded by mu.
var lateness = rng(splitMix(thisJob.Seed + 2))

// lateRequest is a failed call whose request is still in the network.
type lateRequest struct {
	call      *call
	notBefore time.Duration
}

// lateRequests holds the late requests on one link, oldest first. It is guarded by mu.
type lateRequests []lateRequest

// keep may keep the request of c, a failing call that hasn't reached its server. The caller holds mu.
func (list *lateRequests) keep(c *call) {
	isLossy := c.net.lossPerMillion > 0
	isTracked := c.sender != nil || c.attempt != nil
	if thisJob.Course || thisJob.Single || !isLossy || !isTracked {
		return
	}
	kept := 0
	for _, late := range *list {
		if late.call.method == c.method {
			kept++
		}
	}
	if kept == mostLateRequests {
		return
	}

	c.handled = true
	notBefore := now() + shortestLateness + lateness.upTo(lateness.upTo(extraLateness))
	*list = append(*list, lateRequest{c, notBefore})
}

// follow lets a late request arrive right behind c, if one has waited long enough. The caller holds mu.
func (list *lateRequests) follow(c *call) {
	i := slices.IndexFunc(*list, func(late lateRequest) bool { return late.notBefore <= now() })
	if i < 0 {
		return
	}
	late := (*list)[i].call
	*list = slices.Delete(*list, i, i+1)
	if late.attempt != nil && late.attempt.op.isRefusedPut() {
		return
	}

	c.losesReply = c.net.lossPerMillion > 0 && lateness.draw(2) == 0
	afterDelay(time.Microsecond+lateness.upTo(baseLatency), late.deliver)
}
