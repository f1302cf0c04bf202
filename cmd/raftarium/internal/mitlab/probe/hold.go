package probe

import (
	"slices"
	"time"
)

const (
	// longestHold frees a server that waits for a reply with its lock held.
	longestHold = 10 * time.Second
	// reelectionTime allows several elections.
	reelectionTime = 5 * time.Second
)

// hold delays the replies to a leader until it leads a later term. Random delays almost never do
// this. It is guarded by mu, and only the driver writes it.
type hold struct {
	leader       *life
	closes, ends time.Duration // a reply that is sent before closes arrives after ends
	favored      bool          // the requests of all other servers are lost
}

func (h *hold) catches(receiver *life) bool { return receiver == h.leader && now() < h.closes }
func (h *hold) blocks(receiver *life) bool  { return receiver == h.leader && now() < h.ends }
func (h *hold) mutes(sender *life) bool     { return h.favored && sender != h.leader }

func (d *driver) holdReplies(window time.Duration) {
	d.leaders(d.nodes)
	if n := d.nodes[d.leader]; n != nil {
		defer locked()()
		d.net.hold = hold{leader: n.life, closes: now() + window, ends: now() + longestHold}
	}
}

func (d *driver) releaseReplies() {
	defer locked()()
	d.net.hold = hold{}
}

func (d *driver) reelect() {
	h := &d.net.hold
	if !h.leader.visible() {
		return
	}
	favor := func(on bool) { defer locked()(); h.favored = on }
	favor(true)
	defer favor(false)
	for end := now() + reelectionTime; now() < end && !slices.Contains(d.leaders(d.nodes), d.nodes[h.leader.id]); {
		time.Sleep(pollEvery)
	}
}
