package probe

import (
	"slices"
	"time"
)

const (
	// longestReplyHold frees a server that waits for a reply with its lock held.
	longestReplyHold = 10 * time.Second
	// reelectionTime allows several elections.
	reelectionTime = 5 * time.Second
)

// replyHold delays the replies to a leader until it leads a later term. Random delays almost never do
// this. It is guarded by mu, and only the driver writes it.
type replyHold struct {
	leader                *incarnation
	sentBefore, releaseAt time.Duration // a reply that is sent before closes arrives after ends
	favorLeader           bool          // the requests of all other servers are lost
}

func (h *replyHold) holdsBackReplyTo(receiver *incarnation) bool {
	return receiver == h.leader && now() < h.sentBefore
}
func (h *replyHold) isActiveFor(receiver *incarnation) bool {
	return receiver == h.leader && now() < h.releaseAt
}
func (h *replyHold) dropsRequestsOf(sender *incarnation) bool {
	return h.favorLeader && sender != h.leader
}

func (d *driver) holdReplies(window time.Duration) {
	d.pollLeaders(d.nodes)
	if n := d.nodes[d.leader]; n != nil {
		defer locked()()
		d.net.replyHold = replyHold{leader: n.incarnation, sentBefore: now() + window, releaseAt: now() + longestReplyHold}
	}
}

func (d *driver) releaseReplies() {
	defer locked()()
	d.net.replyHold = replyHold{}
}

func (d *driver) reelect() {
	h := &d.net.replyHold
	if !h.leader.isRecorded() {
		return
	}
	favor := func(on bool) { defer locked()(); h.favorLeader = on }
	favor(true)
	defer favor(false)
	for end := now() + reelectionTime; now() < end && !slices.Contains(d.pollLeaders(d.nodes), d.nodes[h.leader.id]); {
		time.Sleep(pollEvery)
	}
}
