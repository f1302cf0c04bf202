package client

import (
	"time"

	"raftarium/kv"
)

// backoff is the state of a call's wait between a refusal and the next try.
type backoff struct {
	active       bool // the call waits for its timer, not for a reply
	leaderBusy   bool // it does so after a refusal with the status Busy
	busyRefusals int  // consecutive refusals with that status
}

// maxDoublings keeps a delay from overflowing.
const maxDoublings = 16

// backOff starts the wait after a refusal.
func (c *machine) backOff(k *call, refusal kv.Status, out *kv.ClientEffects) {
	if refusal == kv.Busy {
		k.backoff = backoff{active: true, leaderBusy: true, busyRefusals: k.backoff.busyRefusals + 1}
	} else {
		k.backoff = backoff{active: true}
	}
	c.setTimer(k, k.backoff.delay(c.timing), out)
}

// delay returns the length of the wait. It doubles with each further refusal by a Busy
// leader, up to the timeout of a request.
func (b *backoff) delay(timing kv.ClientTiming) time.Duration {
	doublings := min(max(b.busyRefusals-1, 0), maxDoublings)
	doubled := min(timing.Backoff<<doublings, timing.Timeout)
	return max(doubled, timing.Backoff)
}

// staysWithBusyLeader reports whether the client keeps its guess of the leader. A Busy server
// is the leader, so the client asks it again until the delay has reached the timeout.
func (b *backoff) staysWithBusyLeader(timing kv.ClientTiming) bool {
	return b.leaderBusy && b.delay(timing) < timing.Timeout
}

// stop ends the wait. It keeps the count of refusals, which determines the next delay.
func (b *backoff) stop() {
	b.active = false
	b.leaderBusy = false
}
