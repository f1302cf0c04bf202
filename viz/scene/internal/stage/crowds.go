package stage

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// crowds thins out the messages that look alike on one link. A slow link can hold fifty heartbeats, which would fuse
// into a bar, so only a sample of them is drawn. Rare messages among them, such as a RequestVote, always show.
type crowds struct {
	sizes map[look]int
	// sampled holds the sending intervals that already have a message in the picture.
	sampled map[crowdPart]bool
	// heads maps each stretch of a path, one message wide, to the position of the message drawn in it.
	heads map[crowdPart]float32
}

// look is what the messages of a crowd have in common.
type look struct {
	from, to script.Endpoint
	kind     raft.MessageKind
	term     raft.Term
	routine  bool
}

// crowdPart is a numbered part of a crowd's time or path.
type crowdPart struct {
	look
	number int64
}

// minCrowd is the smallest number of messages that are thinned out. Fewer can overlap, but don't form a bar.
const minCrowd = 5

func lookOf(v *cluster.View, m *cluster.MessageView) look {
	l := look{from: m.From, to: m.To, routine: isRoutine(v, m)}
	if payload, ok := m.Payload.(raft.Message); ok {
		l.kind = payload.Kind()
		l.term = payload.MessageTerm()
	}
	return l
}

// count prepares c for a frame.
func (c *crowds) count(v *cluster.View) {
	if c.sizes == nil {
		*c = crowds{sizes: map[look]int{}, sampled: map[crowdPart]bool{}, heads: map[crowdPart]float32{}}
	}
	clear(c.sizes)
	clear(c.sampled)
	clear(c.heads)
	for i := range v.InFlight {
		c.sizes[lookOf(v, &v.InFlight[i])]++
	}
}

func (c *crowds) isCrowded(l look) bool { return c.sizes[l] >= minCrowd }

// admit reports whether to draw a message of a crowd, and if so reserves its place. width is the room that one message
// needs on its path.
//
// It samples by sending time, because that selects the same messages in every frame, so they move smoothly.
func (c *crowds) admit(l look, place *messagePlace, pathLength, width float32) bool {
	const spacing = 2 // in widths
	m := place.message
	interval := max(int64(float32(m.Due-m.Sent)*spacing*width/max(pathLength, 1)), 1)
	sent := crowdPart{look: l, number: int64(m.Sent) / interval}
	if c.sampled[sent] {
		return false
	}

	// Messages of different intervals can still meet, for example if their latencies differ.
	stretch := int64(place.head / width)
	for near := stretch - 1; near <= stretch+1; near++ {
		head, taken := c.heads[crowdPart{look: l, number: near}]
		if taken && max(head-place.head, place.head-head) < width {
			return false
		}
	}
	c.sampled[sent] = true
	c.heads[crowdPart{look: l, number: stretch}] = place.head
	return true
}
