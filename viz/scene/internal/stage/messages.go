package stage

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/thing"
)

// Above these numbers of messages in flight, only a message that is selected or under the pointer has
// a label, and no message has letters or a trail.
const (
	maxLabelled = 30
	maxLettered = 90
)

// spot is the place of a message.
type spot struct {
	m          *cluster.MessageView
	p, d       draw.Point
	near       float32 // distance to the nearest server's middle
	head, tail float32 // distances of its first and last bead along the path
	lettered   bool
}

// messages draws the lost messages, the messages in flight, and above them all beads with letters.
func (st *stage) messages(g *Geometry) {
	v := st.View
	st.mem.spots = st.mem.spots[:0]
	st.mem.beads = st.mem.beads[:0]
	st.mem.labels = st.mem.labels[:0]
	for i := range slices.Backward(v.Lost) {
		if m := &v.Lost[i]; st.lostLeft(m) > 0 && st.showsMessage(m) {
			st.lost(g, m)
		}
	}
	for i := range v.InFlight {
		if m := &v.InFlight[i]; st.showsMessage(m) {
			st.inFlight(g, m)
		}
	}
	for _, halo := range [...]bool{false, true} { // the subject lies above its neighbours
		for i := range st.mem.beads {
			if b := &st.mem.beads[i]; b.halo == halo {
				st.drawBead(b, st.beadRadius(g))
				st.Take(plane.Around(b.at, 2*st.beadRadius(g), g.Area))
			}
		}
	}
}

// showsMessage reports whether a message is visible. Without roles, only requests, their results and
// copies of entries are.
func (st *stage) showsMessage(m *cluster.MessageView) bool {
	if !st.in.Hidden.Roles() {
		return true
	}
	switch q := m.Payload.(type) {
	case *kv.Request, *kv.Reply:
		return true
	case *raft.AppendEntries:
		return len(q.Entries) > 0
	}
	return false
}

func isHeartbeat(m *cluster.MessageView) bool {
	q, ok := m.Payload.(*raft.AppendEntries)
	return ok && len(q.Entries) == 0
}

// isMentionedHeartbeat reports whether a message is a heartbeat of which the lesson speaks now.
func (st *stage) isMentionedHeartbeat(m *cluster.MessageView) bool {
	return st.in.Focus.Heartbeats && isHeartbeat(m)
}

// showsRoundTrips reports whether the replies to heartbeats look like other replies. A beginner needs only
// the heartbeats themselves.
func (st *stage) showsRoundTrips() bool { return st.in.Focus.Heartbeats && !st.in.simplified() }

// routine reports whether a message is a heartbeat, or a reply that tells the leader nothing new.
func (st *stage) routine(m *cluster.MessageView) bool {
	switch q := m.Payload.(type) {
	case *raft.AppendEntries:
		return len(q.Entries) == 0
	case *raft.AppendEntriesReply:
		if leader := st.View.Server(m.To.Server); leader != nil && q.Success && q.Term == leader.Raft.Term {
			return !slices.ContainsFunc(leader.Raft.Peers, func(p raft.PeerStatus) bool { return p.ID == m.From.Server && p.Match < q.Index })
		}
	}
	return false
}

// unit returns the scale of the shapes of messages. It is 1.25 on a laptop.
func (st *stage) unit(g *Geometry) float32 { return max(g.Radius/44, st.Pt(0.6)) }

func (st *stage) messageColor(m *cluster.MessageView) draw.Color {
	if p, ok := m.Payload.(raft.Message); ok {
		return st.Ink(st.Theme.Term(p.MessageTerm()))
	}
	return st.Theme.Text // requests of clients have no term
}

// trail draws a short line behind the distance s of a path, which shows the direction in a still picture.
func (st *stage) trail(g *Geometry, w *path, s float32, c draw.Color) {
	if long := min(s, g.Radius*1.3); long > 2 && len(st.View.InFlight) <= maxLettered {
		var line [7]draw.Point // enough for a bend to look round
		for i := range line {
			line[i] = w.at(s - long + long*float32(i)/float32(len(line)-1))
		}
		st.List.Line(c.Fade(0.35), 1.6*st.unit(g), line[:]...)
	}
}

// inFlight draws a message on its way, and asks for its label.
func (st *stage) inFlight(g *Geometry, m *cluster.MessageView) {
	w, ok := g.path(m.From, m.To)
	if !ok {
		return
	}
	var memory [maxBeads]bead
	beads := st.train(memory[:0], m)
	unit := st.unit(g)
	at := spot{m: m}
	at.lettered = len(st.View.InFlight) <= maxLettered && slices.ContainsFunc(beads, func(b bead) bool { return b.letter != "" })
	r := st.beadRadius(g)
	if !at.lettered {
		r = 5.5 * unit
		beads = beads[:min(len(beads), 1)]
	}
	st.placeOnPath(g, &w, &at, len(beads), r)

	me := thing.OfMessage(m.ID)
	picked := st.Picked(me) || st.IsCause(me) || st.IsMarked(me)
	color := st.messageColor(m)
	if st.tracesMessages() {
		if !st.IsMarked(me) {
			st.List.Circle(at.p, 3.5*unit, color.Fade(faint), 0, 0)
			return
		}
		st.wholeArrow(&w)
	}
	if m.Copy { // a duplicate has a faint second shape behind it
		st.List.Circle(w.at(at.tail-r), r, color.Fade(0.35), 0, 0)
	}
	switch {
	case len(beads) > 0:
		st.trail(g, &w, at.tail, color)
		st.beads(g, &w, &at, beads, r)
	case st.isMentionedHeartbeat(m):
		st.trail(g, &w, at.head, color)
		st.List.Circle(at.p, r, color, 0, 0)
		st.Take(plane.Around(at.p, 2*r, g.Area))
	case st.in.simplified() && isHeartbeat(m): // a beginner must notice it
		st.trail(g, &w, at.head, color)
		st.List.Circle(at.p, 4*unit, color, 0, 0)
	case st.routine(m) && !picked && !st.showsRoundTrips():
		st.List.Circle(at.p, 3*unit, color.Fade(0.5), 0, 0)
		return
	default:
		st.trail(g, &w, at.head, color)
		st.glyph(m, at.p, at.d, unit, color)
		st.Take(plane.Around(at.p, 12*unit, g.Area))
	}

	ring := max(r, 8*unit) + 5
	highlighted := !at.lettered && st.carriesHighlighted(m) // a letter has its own ring
	st.messageRing(me, at.p, ring, highlighted || st.Picked(me))
	st.CauseRing(me, at.p, ring)
	if picked || st.wantsLabel(g, &at) {
		st.addLabel(&at, picked)
	}
}

// placeOnPath completes the spot of a message with n beads of radius r, and adds it to the spots of the frame.
func (st *stage) placeOnPath(g *Geometry, w *path, at *spot, n int, r float32) {
	m := at.m
	margin := min(r, w.length/3)
	pitch := r * beadPitch
	at.head = margin + (w.length-2*margin)*w.travelled(m, st.View.Now)
	if at.lettered {
		st.queueUp(at, pitch)
	}
	at.tail = at.head - pitch*float32(max(n-1, 0))

	at.p = w.at(max(at.head, 0))
	at.d = plane.Direction(at.p, w.at(max(at.head, 0)+1))
	at.near = g.nearest(at.p)
	ofClient := m.From.Client != 0 || m.To.Client != 0
	if at.lettered && ofClient {
		at.p = g.besideCards(at.p, r)
	}
	st.mem.spots = append(st.mem.spots, *at)
}

// queueUp moves a message with letters behind those on its path whose beads it would cover.
func (st *stage) queueUp(at *spot, pitch float32) {
	for i := range st.mem.spots {
		o := &st.mem.spots[i]
		samePath := o.m.From == at.m.From && o.m.To == at.m.To
		if o.lettered && samePath && at.head > o.tail-pitch && at.head < o.head+pitch {
			at.head = o.tail - pitch
		}
	}
}

// carriesHighlighted reports whether a message carries a highlighted operation.
func (st *stage) carriesHighlighted(m *cluster.MessageView) bool {
	if !st.Highlights() {
		return false
	}
	st.mem.carried = st.Entries.AppendCarried(st.mem.carried[:0], m)
	return slices.ContainsFunc(st.mem.carried, st.Highlighted)
}
