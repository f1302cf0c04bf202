package probe

import (
	"time"
)

// A leader must ignore the replies to its requests of an earlier term. To test this, a reply has to be in flight
// while its receiver loses the leadership and wins it again, which random delays almost never achieve. So our
// tests arrange it: job.Hold keeps the leader's replies back, other steps depose the leader, job.Reelect lets it
// win a later term, and job.Release delivers the old replies.

const (
	// longestReplyHold ends a hold by itself. This frees a server that waits for a reply with its mutex locked.
	longestReplyHold = 10 * time.Second
	// reelectionTime allows several elections.
	reelectionTime = 5 * time.Second
)

// replyHold describes the replies that the network keeps back. The zero value keeps none back. It is guarded by
// mu. Only the driver writes it, so the driver may read it without mu.
type replyHold struct {
	leader      *incarnation  // the receiver of the replies
	sentBefore  time.Duration // the hold affects the replies that are sent before this time
	releaseAt   time.Duration // they arrive after this time
	favorLeader bool          // the requests of all other senders are lost, so that only leader can win an election
}

// holdsBackReplyTo reports whether the hold affects a reply that is sent now. The caller holds mu.
func (h *replyHold) holdsBackReplyTo(receiver *incarnation) bool {
	return receiver == h.leader && now() < h.sentBefore
}

// isActiveFor reports whether the affected replies to a server must still wait. The driver may call it without mu.
// Any other caller holds mu.
func (h *replyHold) isActiveFor(receiver *incarnation) bool {
	return receiver == h.leader && now() < h.releaseAt
}

// dropsRequestsOf reports whether the network loses a request, in order to favor the leader. The caller holds mu.
func (h *replyHold) dropsRequestsOf(sender *incarnation) bool {
	return h.favorLeader && sender != h.leader
}
