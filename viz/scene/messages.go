package scene

import (
	"math"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// label is a text that needs a place beside a message.
type label struct {
	at, dir  draw.Point
	text     string
	color    draw.Color
	priority uint8           // a lower number is placed first
	from     script.Endpoint // the sender of the message
	placed   bool
}

// labelsMost is the maximum number of message labels. More would be illegible.
const labelsMost = 10

// Above these numbers of messages in flight, only a message that is selected or under the pointer has
// a label, and no message has letters or a trail.
const (
	labelledMost = 30
	letteredMost = 90
)

// spot is the place of a message.
type spot struct {
	m          *cluster.MessageView
	p, d       draw.Point
	near       float32 // distance to the nearest server's middle
	head, tail float32 // distances of its first and last bead along the path
	lettered   bool
}

// bead is a disc with the letter of an Append. A message has one for each operation that it carries.
type bead struct {
	at                draw.Point
	letter            string
	fill, ink, stroke draw.Color
	halo              bool // it is the letter of the subject
}

func (st *stage) drawBead(b *bead, r float32) {
	if b.halo {
		st.List.Circle(b.at, r+st.pt(2.5), st.theme.Background, st.theme.Accent, st.pt(2))
	}
	st.List.Circle(b.at, r, b.fill, b.stroke, st.pt(1.5))
	st.text(b.at, b.letter, draw.SansBold, st.letterSize(b, r), draw.Center, b.ink)
}

// letterSize returns the font size in a bead of radius r, at scale 1.
func (st *stage) letterSize(b *bead, r float32) float32 {
	if len(b.letter) > 1 {
		r *= 0.8
	}
	return max(r*1.15/st.pt(1), sizeNote)
}

// messages draws the lost messages, the messages in flight, and above them all beads with letters.
func (st *stage) messages(g *Geometry) {
	v := st.View
	st.mem.spots, st.mem.beads = st.mem.spots[:0], st.mem.beads[:0]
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
			}
		}
	}
}

// messageNodes adds the nodes of the messages that pass behind a server, or of all others. The
// others are added last, above everything, because messages are small.
func (st *stage) messageNodes(g *Geometry, behind bool) {
	t := &st.kept
	for i := range st.mem.spots {
		at := &st.mem.spots[i]
		if behind != (at.near < g.Radius) {
			continue
		}
		said := st.said(saidOf{message: at.m.ID, payload: at.m.Payload, lost: at.m.Lost})
		if said.id == "" {
			said.id = t.begin().str("message/").num(uint64(at.m.ID)).end()
			said.label = t.begin().str(messageType(at.m.Payload)).str(" from ").endpoint(at.m.From).str(" to ").endpoint(at.m.To).end()
			said.value = messageWords(t, at.m)
		}
		name, contents := said.label, said.value
		if st.Options.simplified() {
			name, contents = st.simpleMessageWords(at.m)
		}
		st.addThing(ThingMessage(at.m.ID), ui.Node{
			ID: said.id, Role: ui.RoleImage,
			Label: name, Value: contents, Rect: around(at.p, st.messageHit(g, at), g.Area),
			Focusable: true, Selected: st.Options.Selected == ThingMessage(at.m.ID),
		})
	}
}

// unit returns the scale of the shapes of messages. It is 1.25 on a laptop.
func (st *stage) unit(g *Geometry) float32 { return max(g.Radius/44, st.pt(0.6)) }

// beadRadius returns the radius of a bead with a letter.
func (st *stage) beadRadius(g *Geometry) float32 { return max(g.Radius*0.24, st.pt(9.5)) }

// trail draws a short line behind the distance s of a path, which shows the direction in a still picture.
func (st *stage) trail(g *Geometry, w *path, s float32, c draw.Color) {
	if long := min(s, g.Radius*1.3); long > 2 && len(st.View.InFlight) <= letteredMost {
		st.List.Line(c.Fade(0.35), 1.6*st.unit(g), w.at(s-long), w.at(s-long*0.67), w.at(s-long*0.33), w.at(s))
	}
}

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

// trainMost is the maximum number of beads of a message.
const trainMost = 6

// train appends the beads of a message to list, and their operations to st.inMessage. A request is
// dark, a result is green, and a refusal is hollow. An entry has the colour of its term.
func (st *stage) train(list []bead, m *cluster.MessageView) []bead {
	th := st.theme
	switch q := m.Payload.(type) {
	case *kv.Request:
		return append(list, bead{letter: letterOf(&q.Op), fill: th.Text, ink: th.Background})
	case *kv.Reply:
		b := bead{fill: th.Panel, ink: th.Text, stroke: th.Dim}
		if q.Status == kv.OK {
			b = bead{fill: th.OK, ink: th.Background}
		}
		if c := st.View.Client(q.Client); c != nil {
			if id, op := operationOf(c); id.seq == q.Seq {
				b.letter = letterOf(op)
			}
		}
		return append(list, b)
	case *raft.AppendEntries:
		for i := range q.Entries[:min(len(q.Entries), trainMost)] {
			command := st.decoded(&q.Entries[i]).command
			list = append(list, bead{letter: letterOf(&command), fill: th.Term(q.Entries[i].Term), ink: th.OnTerm})
		}
		if len(q.Entries) > trainMost && list[trainMost-1].letter != "" {
			list[trainMost-1].letter = "…"
		}
	}
	return list
}

func (st *stage) inFlight(g *Geometry, m *cluster.MessageView) {
	w, ok := g.path(m.From, m.To)
	if !ok {
		return
	}
	var memory [trainMost]bead
	beads, u, color := st.train(memory[:0], m), st.unit(g), st.messageColor(m)
	at, r := spot{m: m}, 5.5*u
	if at.lettered = len(st.View.InFlight) <= letteredMost && slices.ContainsFunc(beads, func(b bead) bool { return b.letter != "" }); at.lettered {
		r = st.beadRadius(g)
	} else {
		beads = beads[:min(len(beads), 1)]
	}
	margin, pitch := min(r, w.length/3), r*1.7
	at.head = margin + (w.length-2*margin)*w.travelled(m, st.View.Now)
	for i := 0; at.lettered && i < len(st.mem.spots); i++ { // beads on one path queue up
		if o := &st.mem.spots[i]; o.lettered && o.m.From == m.From && o.m.To == m.To && at.head > o.tail-pitch && at.head < o.head+pitch {
			at.head = o.tail - pitch
		}
	}
	at.tail = at.head - pitch*float32(max(len(beads)-1, 0))
	at.p = w.at(max(at.head, 0))
	at.d, at.near = direction(at.p, w.at(max(at.head, 0)+1)), g.nearest(at.p)
	if at.lettered && (m.From.Client != 0 || m.To.Client != 0) {
		at.p = g.besideCards(at.p, r)
	}
	st.mem.spots = append(st.mem.spots, at)

	me := ThingMessage(m.ID)
	picked := st.picked(me) || st.isCause(me)
	if m.Copy { // a duplicate has a faint second shape behind it
		st.List.Circle(w.at(at.tail-r), r, color.Fade(0.35), 0, 0)
	}
	switch {
	case len(beads) > 0:
		st.trail(g, &w, at.tail, color)
		st.beads(g, &w, &at, beads, r)
	case st.Options.simplified() && isHeartbeat(m): // a beginner must notice it
		st.trail(g, &w, at.head, color)
		st.List.Circle(at.p, 4*u, color, 0, 0)
	case st.routine(m) && !picked:
		st.List.Circle(at.p, 3*u, color.Fade(0.5), 0, 0)
		return
	default:
		st.trail(g, &w, at.head, color)
		st.glyph(m, at.p, at.d, u, color)
		st.take(around(at.p, 12*u, g.Area))
	}
	if st.picked(me) || !at.lettered && st.highlights(m) {
		st.List.DashedCircle(at.p, max(r, 8*u)+5, 0, st.theme.Text, 1.75, 3, 3)
	}
	st.causeRing(me, at.p, max(r, 8*u)+5)
	if picked || st.Options.Labels && len(st.View.InFlight) <= labelledMost && at.near >= g.Radius && !st.selfEvident(&at) {
		if text, priority := st.shownLabel(m); text != "" {
			if picked {
				priority = 0
			}
			if !at.lettered {
				text = st.withOperation(m, text)
			}
			st.mem.labels = append(st.mem.labels, label{at: at.p, dir: at.d, text: text, color: st.theme.Text, priority: priority, from: m.From})
		}
	}
}

// selfEvident reports whether a message needs no label: its letters say enough, or it is one of the
// many operations of a load.
func (st *stage) selfEvident(at *spot) bool {
	switch q := at.m.Payload.(type) {
	case *kv.Reply:
		return loaded(st.View) || at.lettered && q.Status == kv.OK && !q.Duplicate
	case *kv.Request, *raft.AppendEntries:
		return loaded(st.View) || at.lettered
	}
	return false
}

// beads places the beads of a message behind its tip. A bead that would cover a text has no letter.
func (st *stage) beads(g *Geometry, w *path, at *spot, beads []bead, r float32) {
	st.inMessage = st.inMessage[:0]
	if at.lettered && (len(st.pointed) > 0 || st.Options.Subject.Operation.Kind == Operation) {
		st.inMessage = st.carried(st.inMessage, at.m)
	}
	for i := range min(len(beads), len(st.inMessage)) {
		st.emphasize(&beads[i], st.weightOf(st.inMessage[i]))
	}
	if at.head >= 0 {
		tip := beads[0].fill
		if beads[0].stroke != 0 {
			tip = beads[0].stroke
		}
		st.arrow(shifted(at.p, at.d, r*1.2, 0), at.d, r*1.3, r*1.5, tip)
	}
	for i, b := range beads {
		s := at.head - r*1.7*float32(i)
		if s < -r { // it has not left the sender yet
			return
		}
		b.at = w.at(s)
		if i == 0 && s >= 0 {
			b.at = at.p
		}
		if i < len(st.inMessage) && st.highlighted(st.inMessage[i]) {
			st.List.Circle(b.at, r+3.5, 0, st.theme.Text, 2)
		}
		room := draw.Rect{W: max(st.width(b.letter, draw.SansBold, st.letterSize(&b, r)), r*1.15), H: max(st.pt(sizeNote), r*1.15)}
		room.X, room.Y = b.at.X-room.W/2, b.at.Y-room.H/2
		if at.lettered && inside(room, g.Area) && !g.covers(room, raft.None) && st.free(room) {
			st.mem.beads = append(st.mem.beads, b)
			st.take(room)
		} else {
			st.List.Circle(b.at, r, b.fill, b.stroke, st.pt(1.5))
		}
	}
}

// lost draws a cross at the place of a loss, unless a later loss is there. It fades with time. The
// cross is red if a cut link or an action is the reason.
func (st *stage) lost(g *Geometry, m *cluster.MessageView) {
	w, ok := g.path(m.From, m.To)
	me, u := ThingMessage(m.ID), st.unit(g)
	s := w.length * w.travelled(m, st.View.Now)
	if !w.blocked { // clear of the discs
		s = max(min(s, w.length-8*u), min(8*u, w.length/2))
	}
	at := spot{m: m, p: w.at(s), d: w.dir}
	if !ok || !st.picked(me) && !st.isCause(me) && slices.ContainsFunc(st.mem.spots, func(o spot) bool { return distance(o.p, at.p) < 14*u }) {
		return
	}
	at.near = g.nearest(at.p)
	st.mem.spots = append(st.mem.spots, at)
	fade, mark := min(st.lostLeft(m)*1.6, 1), st.messageColor(m)
	size := 5.5 * u
	if st.routine(m) && !st.isCause(me) {
		size, fade = 4*u, fade*0.7
	}
	st.trail(g, &w, s, mark.Fade(fade))
	if m.Why == "cut" || m.Why == "dropped" {
		mark = st.theme.Danger
	}
	st.cross(at.p, size, mark.Fade(fade))
	st.causeRing(me, at.p, 12*u)
	if st.Options.Selected == me || st.highlights(m) {
		st.List.DashedCircle(at.p, 11*u+2, 0, st.theme.Text, 1.75, 3, 3)
	}
	st.take(around(at.p, 12*u, g.Area))
	// If a link is cut or a server has crashed, the stage already shows the reason.
	switch {
	case !st.Options.Labels || len(st.View.InFlight) > labelledMost:
	case m.Why == "dropped":
		word := "dropped"
		if _, reply := m.Payload.(*kv.Reply); reply {
			word = st.withOperation(m, "reply dropped")
		}
		st.mem.labels = append(st.mem.labels, label{at: at.p, dir: at.d, text: word, color: mark.Fade(fade), from: m.From})
	case m.Why == "loss" && len(st.mem.spots) <= wordsMost:
		st.mem.labels = append(st.mem.labels, label{at: at.p, dir: at.d, text: "lost", color: st.theme.Dim.Fade(fade), priority: 3, from: m.From})
	}
}

// wordsMost is the maximum number of lost messages with the label "lost".
const wordsMost = 4

// lostLeft returns the remaining fraction of the time for which a lost message is shown, from 1 to
// 0. A cause of a violation does not fade.
func (st *stage) lostLeft(m *cluster.MessageView) float32 {
	if st.isCause(ThingMessage(m.ID)) {
		return 1
	}
	if to := st.View.Server(m.To.Server); m.Why == "down" && to != nil && to.Up || m.Why == "cut" && len(st.View.Network.Cuts) == 0 {
		return 0 // the reason is gone
	}
	fade := st.Options.Fade
	if fade <= 0 {
		fade = 300 * time.Millisecond
	}
	age := st.View.Now.Sub(m.LostAt)
	if age < 0 || age >= fade {
		return 0
	}
	return 1 - float32(age)/float32(fade)
}

func (st *stage) messageColor(m *cluster.MessageView) draw.Color {
	switch p := m.Payload.(type) {
	case raft.Message:
		return st.ink(st.theme.Term(p.MessageTerm()))
	}
	return st.theme.Text // requests of clients have no term
}

// glyph draws the shape of a message without beads. Requests are filled and point in their direction.
// Replies are hollow and contain a + or a -. Election messages are diamonds, with dashed sides in a
// pre-vote. A leadership transfer is a star.
func (st *stage) glyph(m *cluster.MessageView, p, d draw.Point, u float32, c draw.Color) {
	bg := st.theme.Background
	switch q := m.Payload.(type) {
	case *raft.RequestVote:
		st.diamond(p, d, 9.5*u, 6*u, c)
	case *raft.RequestVoteReply:
		st.diamond(p, d, 9*u, 8*u, c)
		st.diamond(p, d, 6.4*u, 5.6*u, bg)
		st.sign(p, 2.6*u, q.Granted, c)
	case *raft.PreVote:
		st.dashed(p, d, 9.5*u, 6*u, u, c)
	case *raft.PreVoteReply:
		st.dashed(p, d, 9*u, 8*u, u, c)
		if u >= roomForSign {
			st.sign(p, 2.6*u, q.Granted, c)
		}
	case *raft.TimeoutNow:
		draw.Star(st.List, p, 7*u, c)
	case *raft.AppendEntries:
		st.arrow(p, d, 10*u, 9*u, c)
	case *raft.AppendEntriesReply:
		st.List.Circle(p, 6*u, bg, c, 1.6*u)
		st.sign(p, 3*u, q.Success, c)
	case *raft.InstallSnapshot:
		st.chunk(p, u, q, c)
	case *raft.InstallSnapshotReply:
		st.List.Box(draw.Rect{X: p.X - 4*u, Y: p.Y - 4*u, W: 8 * u, H: 8 * u}, u, bg, c, 1.5*u)
	default:
		st.List.Circle(p, 4*u, c, 0, 0)
	}
}

// roomForSign is the unit above which a sign has room inside a dashed diamond.
const roomForSign = 0.8

func (cv *canvas) diamond(p, d draw.Point, long, wide float32, c draw.Color) {
	n := draw.Point{X: -d.Y * wide, Y: d.X * wide}
	cv.List.Polygon(c,
		draw.Point{X: p.X + d.X*long, Y: p.Y + d.Y*long}, draw.Point{X: p.X + n.X, Y: p.Y + n.Y},
		draw.Point{X: p.X - d.X*long, Y: p.Y - d.Y*long}, draw.Point{X: p.X - n.X, Y: p.Y - n.Y})
}

// sign draws a plus or a minus.
func (cv *canvas) sign(p draw.Point, r float32, plus bool, c draw.Color) {
	w := max(r*0.6, 1.2)
	cv.List.Line(c, w, draw.Point{X: p.X - r, Y: p.Y}, draw.Point{X: p.X + r, Y: p.Y})
	if plus {
		cv.List.Line(c, w, draw.Point{X: p.X, Y: p.Y - r}, draw.Point{X: p.X, Y: p.Y + r})
	}
}

// placeLabels draws labels beside their messages, in order of priority. A label that would cover
// something is omitted. On a phone, the equal messages of one sender share a label.
func (st *stage) placeLabels(g *Geometry) {
	placed := 0
	area := g.Area.Inset(3)
	for priority := range uint8(4) {
		for i := range st.mem.labels {
			l := &st.mem.labels[i]
			repeats := func(o label) bool { return o.placed && o.from == l.from && o.text == l.text }
			if l.priority != priority || st.Options.Narrow && slices.ContainsFunc(st.mem.labels, repeats) {
				continue
			}
			if placed == labelsMost {
				return
			}
			l.placed = st.placeLabel(g, l, area)
			if l.placed {
				placed++
			}
		}
	}
}

func (st *stage) placeLabel(g *Geometry, l *label, area draw.Rect) bool {
	u := st.unit(g)
	size := max(st.discText(g.Radius)*0.9, sizeNote)
	w := st.width(l.text, draw.Sans, size)
	beside := max(11*u, st.beadRadius(g)+4)
	above := beside + st.pt(size*0.5)
	// First try the sides of the path: the right side, which has the message's own lane, and then
	// the left. Then try above and below, and the corners.
	n := draw.Point{X: -l.dir.Y, Y: l.dir.X}
	for _, way := range [...]draw.Point{n, {X: -n.X, Y: -n.Y}, {Y: -1}, {Y: 1}, {X: -0.3, Y: -1.7}, {X: 0.3, Y: -1.7}, {X: -0.3, Y: 1.7}, {X: 0.3, Y: 1.7}} {
		at, align := draw.Point{X: l.at.X + way.X*beside, Y: l.at.Y + way.Y*beside}, draw.Left
		switch {
		case math.Abs(float64(way.X)) < 0.3:
			align = draw.Center
			at.Y = l.at.Y + float32(math.Copysign(float64(above), float64(way.Y)))
		case way.X < 0:
			align = draw.Right
		}
		r := st.textRect(at, w, size, align)
		// Labels have a horizontal gap, because two adjacent ones would read as one.
		if inside(r, area) && !g.covers(r, raft.None) && st.free(draw.Rect{X: r.X - 5, Y: r.Y - 1, W: r.W + 10, H: r.H + 2}) {
			st.List.Rect(draw.Rect{X: r.X - 2, Y: r.Y, W: r.W + 4, H: r.H}, 3, st.theme.Background.Fade(0.65*float32(l.color&0xff)/255))
			st.text(at, l.text, draw.Sans, size, align, l.color)
			st.take(r)
			return true
		}
	}
	return false
}

// messageHit returns the side of a message's hit area. It is smaller near a server, so that the
// server's middle stays selectable, but never less than 24 points.
func (st *stage) messageHit(g *Geometry, at *spot) float32 {
	return min(max(st.Options.hit(), 18*st.unit(g)), max(2*(at.near*0.7-g.Radius*0.25), 24))
}
