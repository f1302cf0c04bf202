package probe

import (
	"time"
)

// A leader must ignore replies to requests from its earlier terms. Testing this needs a reply to stay in flight while
// its receiver loses and regains leadership, which random delays almost never achieve. Our tests arrange it explicitly:
// job.Hold holds back the replies, other steps depose the leader, job.Reelect lets it win a later term, and job.Release
// delivers the stale replies. job.Mark chooses a server for job.Reelect without holding back any replies.

const (
	// longestHold is the time after which a hold on replies or requests expires on its own. This frees a server that
	// waits for a reply with its mutex locked, even if a reduced test lacks the job.Release.
	longestHold = 10 * time.Second
	// reelectionTime is long enough for several elections.
	reelectionTime = 5 * time.Second
)

// replyHold describes which replies the network is holding back. The zero value holds none. It is guarded by mu, but
// the driver is its only writer and may read it without mu.
type replyHold struct {
	leader      *incarnation  // the receiver of the replies
	sentBefore  time.Duration // replies sent before this time are held
	releaseAt   time.Duration // they arrive after this time
	favorLeader bool          // drop everyone else's requests, so that only leader can win an election
}

// holdsBackReplyTo reports whether a reply sent to receiver now would be held. The caller holds mu.
func (h *replyHold) holdsBackReplyTo(receiver *incarnation) bool {
	return receiver == h.leader && now() < h.sentBefore
}

// isActiveFor reports whether receiver's held replies must keep waiting. The driver may call it without mu. Any other
// caller holds mu.
func (h *replyHold) isActiveFor(receiver *incarnation) bool {
	return receiver == h.leader && now() < h.releaseAt
}

// dropsRequestsOf reports whether sender's requests are being dropped in the leader's favour. The caller holds mu.
func (h *replyHold) dropsRequestsOf(sender *incarnation) bool {
	return h.favorLeader && sender != h.leader
}
