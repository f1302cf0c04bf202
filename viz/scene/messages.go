package scene

import (
	"math"
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// label is a text that needs a place beside a message.
type label struct {
	at, dir  draw.Point
	text     string
	color    draw.Color
	priority uint8 // a lower number is placed first
}

// labelsMost is the maximum number of message labels. More would be illegible.
const labelsMost = 28

// labelledMost is the maximum number of messages in flight at which all are labelled. Above it,
// only a message that is selected or under the pointer has a label.
const labelledMost = 90

// messages draws the lost messages and then the messages in flight.
func (st *stage) messages(g *Geometry) {
	v := st.View
	st.mem.spots = st.mem.spots[:0]
	for i := range v.Lost {
		m := &v.Lost[i]
		p, d, ok := g.MessagePos(m, v.Now)
		if !ok || st.lostLeft(m) <= 0 {
			continue
		}
		p = g.clearOf(p, d, g.Radius+ringWidth(g.Radius)+7*st.unit(g))
		st.mem.spots = append(st.mem.spots, spot{m: m, p: p, d: d, near: g.nearest(p)})
	}
	st.mem.spots = st.newest(st.mem.spots, 6*st.unit(g))
	for i := range st.mem.spots {
		st.lost(g, &st.mem.spots[i], len(st.mem.spots) <= wordsMost)
	}
	for i := range v.InFlight {
		m := &v.InFlight[i]
		p, d, ok := g.MessagePos(m, v.Now)
		at := spot{m: m, p: p, d: d, near: g.nearest(p)}
		if ok {
			st.inFlight(g, &at)
			st.mem.spots = append(st.mem.spots, at)
		}
	}
}

// wordsMost is the maximum number of visible lost messages at which each has the label "lost".
const wordsMost = 4

// tracksMost is the maximum number of visible lost messages at which those in a band have a dotted
// line from their sender.
const tracksMost = 30

// newest removes overlapping lost messages. Of messages on the same directed link that were lost
// within a distance of d, it keeps the last one, because a cut link or a crashed server loses many
// at the same place. It always keeps causes, and messages that are selected or under the pointer.
func (st *stage) newest(lost []spot, d float32) []spot {
	kept := lost[:0]
next:
	for i := range lost {
		a := &lost[i]
		if me := ThingMessage(a.m.ID); st.Options.Selected != me && st.Options.Hover != me && !st.isCause(me) {
			for k := i + 1; k < len(lost); k++ {
				if b := &lost[k]; a.m.From == b.m.From && a.m.To == b.m.To && distance(a.p, b.p) < d {
					continue next
				}
			}
		}
		kept = append(kept, *a)
	}
	return kept
}

// spot is the position and the direction of a message.
type spot struct {
	m    *cluster.MessageView
	p, d draw.Point
	near float32 // distance to the nearest server's middle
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
		st.addThing(ThingMessage(at.m.ID), ui.Node{
			ID: said.id, Role: ui.RoleImage,
			Label: said.label, Value: said.value, Rect: around(at.p, st.messageHit(g, at), g.Area),
			Focusable: true, Selected: st.Options.Selected == ThingMessage(at.m.ID),
		})
	}
}

// unit returns the scale of messages. It is 1.5 on a stage of full size. A large cluster has many
// messages, so they may be smaller.
func (st *stage) unit(g *Geometry) float32 {
	if g.slide {
		return g.Radius / 28
	}
	if len(g.servers) > 7 {
		return max(1.25*g.Radius/fullRadius, st.pt(0.6))
	}
	return max(1.5*g.Radius/fullRadius, st.pt(0.85))
}

// messageSize returns the font size of labels at messages.
func (st *stage) messageSize(g *Geometry) float32 {
	if g.slide {
		return sizeSlide
	}
	if g.Radius < st.pt(roomForTerm) || st.Options.Narrow {
		return sizeLabel
	}
	return sizeBody * st.Options.grown(g.Radius)
}

// trail draws a tapering line behind a message, which shows its direction in a still picture.
func (st *stage) trail(g *Geometry, at *spot, c draw.Color) {
	start, _, _ := g.Lane(at.m.From, at.m.To)
	u := st.unit(g)
	if long := min(distance(start, at.p), 36*u); long > 6*u {
		st.arrow(toward(at.p, start, long/2), draw.Point{X: -at.d.X, Y: -at.d.Y}, long, 6*u, c.Fade(0.4))
	}
}

func (st *stage) inFlight(g *Geometry, at *spot) {
	m, p, d := at.m, at.p, at.d
	color := st.messageColor(m)
	if len(st.View.InFlight) <= labelledMost {
		st.trail(g, at, color)
	}
	if m.Copy { // a duplicate has a faint second shape behind it
		st.glyph(g, m, draw.Point{X: p.X - d.X*5, Y: p.Y - d.Y*5}, d, color.Fade(0.4))
	}
	st.glyph(g, m, p, d, color)
	me := ThingMessage(m.ID)
	pointed := st.picked(me) || st.highlights(m)
	if pointed {
		st.List.DashedCircle(p, 11*st.unit(g)+2, 0, st.theme.Text, 1.75, 3, 3)
	}
	u := st.unit(g)
	st.causeRing(me, p, 12*u)
	st.take(draw.Rect{X: p.X - 6*u, Y: p.Y - 6*u, W: 12 * u, H: 12 * u})
	picked := pointed || st.isCause(me)
	if picked || st.Options.Labels && len(st.View.InFlight) <= labelledMost && at.near >= g.Radius {
		if text, priority := st.messageLabel(m); text != "" {
			l := label{p, d, st.withOperation(m, text), st.theme.Text, priority}
			if picked {
				l.priority = 0
			}
			st.mem.labels = append(st.mem.labels, l)
		}
	}
}

// lost draws a lost message at the place of its loss. It fades with time. The cross is red if a cut
// link or an action is the reason.
func (st *stage) lost(g *Geometry, at *spot, named bool) {
	m, p, d := at.m, at.p, at.d
	left, color := st.lostLeft(m), st.messageColor(m)
	fade := min(left*1.6, 1) // of the cross and its label
	mark := color
	if m.Why == "cut" || m.Why == "dropped" {
		mark = st.theme.Danger
	}
	if g.bandBetween(m.From, m.To) == nil {
		st.glyph(g, m, p, d, color.Fade(left*0.45))
	} else if len(st.mem.spots) <= tracksMost { // no link shows the sender
		start, _, _ := g.Lane(m.From, m.To)
		st.List.DashedLine(color.Fade(fade*0.7), 1.5, 2, 6, start, p)
	}
	st.cross(p, 5.5*st.unit(g), mark.Fade(fade))
	st.causeRing(ThingMessage(m.ID), p, 12*st.unit(g))
	if st.Options.Selected == ThingMessage(m.ID) || st.highlights(m) {
		st.List.DashedCircle(p, 11*st.unit(g)+2, 0, st.theme.Text, 1.75, 3, 3)
	}
	st.take(around(p, 12*st.unit(g), g.Area))
	// If a link is cut or a server has crashed, the stage already shows the reason.
	switch {
	case !st.Options.Labels || len(st.View.InFlight) > labelledMost:
	case m.Why == "dropped":
		word := "dropped"
		if _, reply := m.Payload.(*kv.Reply); reply {
			word = st.withOperation(m, "reply dropped")
		}
		st.mem.labels = append(st.mem.labels, label{p, d, word, mark.Fade(fade), 0})
	case m.Why == "loss" && named:
		st.mem.labels = append(st.mem.labels, label{p, d, "lost", st.theme.Dim.Fade(fade), 3})
	}
}

// lostLeft returns the remaining fraction of the time for which a lost message is shown, from 1 to
// 0. A cause of a violation does not fade.
func (st *stage) lostLeft(m *cluster.MessageView) float32 {
	if st.isCause(ThingMessage(m.ID)) {
		return 1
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
	return st.theme.Text // requests of clients have no term; a retry has its own shape
}

// glyph draws the shape of a message. Requests are filled and point in their direction. Replies are
// hollow and contain a + or a -. Election messages are diamonds, with dashed sides in a pre-vote.
// Replication messages are triangles and rings, client messages are squares, and a leadership
// transfer is a star.
func (st *stage) glyph(g *Geometry, m *cluster.MessageView, p, d draw.Point, c draw.Color) {
	u, bg := st.unit(g), st.theme.Background
	switch q := m.Payload.(type) {
	case *raft.RequestVote:
		st.kite(p, d, u, c)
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
		if len(q.Entries) == 0 {
			st.arrow(p, d, 10*u, 9*u, c)
		} else {
			st.arrow(p, d, 16*u, 14*u, c)
		}
	case *raft.AppendEntriesReply:
		st.List.Circle(p, 6*u, bg, c, 1.6*u)
		st.sign(p, 3*u, q.Success, c)
	case *raft.InstallSnapshot:
		st.chunk(p, u, q, c)
	case *raft.InstallSnapshotReply:
		st.List.Box(draw.Rect{X: p.X - 4*u, Y: p.Y - 4*u, W: 8 * u, H: 8 * u}, u, bg, c, 1.5*u)
	case *kv.Request:
		if q.Try > 1 { // a retry has a circular arrow
			b := draw.Point{X: p.X - d.X*4*u, Y: p.Y - d.Y*4*u}
			st.List.Box(draw.Rect{X: b.X - 4.5*u, Y: b.Y - 4.5*u, W: 9 * u, H: 9 * u}, 2*u, bg, c, 1.4*u)
		}
		st.List.Rect(draw.Rect{X: p.X - 4.5*u, Y: p.Y - 4.5*u, W: 9 * u, H: 9 * u}, 2*u, c)
	case *kv.Reply:
		st.List.Box(draw.Rect{X: p.X - 5.5*u, Y: p.Y - 5.5*u, W: 11 * u, H: 11 * u}, 2.5*u, bg, c, 1.5*u)
		if q.Status != cluster.Uninterpreted {
			st.sign(p, 2.7*u, q.Status == kv.OK, c)
		}
	default:
		st.List.Circle(p, 4*u, c, 0, 0)
	}
}

// roomForSign is the unit above which a sign has room inside a dashed diamond.
const roomForSign = 0.8

// kite draws a diamond that points along d.
func (st *stage) kite(p, d draw.Point, u float32, c draw.Color) {
	n := draw.Point{X: -d.Y * 6 * u, Y: d.X * 6 * u}
	back := draw.Point{X: p.X - d.X*2*u, Y: p.Y - d.Y*2*u}
	st.List.Polygon(c,
		draw.Point{X: p.X + d.X*10*u, Y: p.Y + d.Y*10*u}, draw.Point{X: back.X + n.X, Y: back.Y + n.Y},
		draw.Point{X: p.X - d.X*8*u, Y: p.Y - d.Y*8*u}, draw.Point{X: back.X - n.X, Y: back.Y - n.Y})
}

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

// messageLabel returns the label of a message, "" for none, and its priority.
func (cv *canvas) messageLabel(m *cluster.MessageView) (text string, priority uint8) {
	t := &cv.texts
	switch q := m.Payload.(type) {
	case *raft.RequestVote:
		return t.begin().str("vote? term ").num(uint64(q.Term)).end(), 0
	case *raft.RequestVoteReply:
		if q.Granted {
			return "yes", 1
		}
		return "no", 1
	case *raft.PreVote:
		return t.begin().str("pre-vote? term ").num(uint64(q.Term + 1)).end(), 0
	case *raft.PreVoteReply:
		if q.Granted {
			return "would vote", 1
		}
		return "would not vote", 1
	case *raft.TimeoutNow:
		return "take over", 0
	case *raft.AppendEntries:
		if len(q.Entries) > 0 {
			return cv.entriesLabel(q), 1
		}
	case *raft.AppendEntriesReply:
		if !q.Success {
			return "refused", 0
		}
	case *raft.InstallSnapshot:
		return chunkLabel(t, q), 0
	case *kv.Request:
		t.begin().shortOp(&q.Op)
		if q.Try > 1 {
			return t.str(" · try ").num(uint64(q.Try)).end(), 0
		}
		return t.end(), 2
	case *kv.Reply:
		switch {
		case q.Status == cluster.Uninterpreted:
			return "reply", 2
		case q.Duplicate:
			return "saved ok", 0
		case q.Status == kv.OK:
			return "ok", 2
		case q.Status == kv.NotLeader && q.Leader != raft.None:
			return t.begin().str("ask ").server(q.Leader).end(), 1
		case q.Status == kv.NotLeader:
			return "no leader", 1
		case q.Status == kv.Expired:
			return "expired", 0
		case q.Status == kv.Busy:
			return "busy", 0
		default:
			return "overwritten", 0
		}
	}
	return "", 0
}

// placeLabels draws labels beside their messages, in order of priority. A label that would cover
// something is omitted.
func (st *stage) placeLabels(g *Geometry) {
	placed := 0
	for _, band := range st.mem.bands {
		st.keep(band...)
	}
	area := g.Area.Inset(3)
	for priority := range uint8(4) {
		for i := range st.mem.labels {
			l := &st.mem.labels[i]
			if l.priority != priority {
				continue
			}
			if placed == labelsMost {
				return
			}
			if st.placeLabel(g, l, area) {
				placed++
			}
		}
	}
}

func (st *stage) placeLabel(g *Geometry, l *label, area draw.Rect) bool {
	u := st.unit(g)
	size := st.messageSize(g)
	w := st.width(l.text, draw.Sans, size)
	beside, above := 11*u, 8*u+st.pt(size*0.72)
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
		if inside(r, area) && st.free(draw.Rect{X: r.X - 5, Y: r.Y - 1, W: r.W + 10, H: r.H + 2}) {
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

func messageType(payload any) string {
	switch q := payload.(type) {
	case *raft.RequestVote:
		return "Vote request"
	case *raft.RequestVoteReply:
		return "Vote"
	case *raft.PreVote:
		return "Pre-vote request"
	case *raft.PreVoteReply:
		return "Pre-vote"
	case *raft.TimeoutNow:
		return "Handover"
	case *raft.AppendEntries:
		if len(q.Entries) == 0 {
			return "Heartbeat"
		}
		return "Append"
	case *raft.AppendEntriesReply:
		return "Append reply"
	case *raft.InstallSnapshot:
		return "Snapshot"
	case *raft.InstallSnapshotReply:
		return "Snapshot reply"
	case *kv.Request:
		return "Request"
	case *kv.Reply:
		return "Answer"
	}
	return "Message"
}

func messageWords(t *texts, m *cluster.MessageView) string {
	t.begin()
	switch q := m.Payload.(type) {
	case *raft.RequestVote:
		t.str("term ").num(uint64(q.Term)).str(", asks for a vote, last entry ").num(uint64(q.LastIndex)).str(" of term ").num(uint64(q.LastTerm))
	case *raft.RequestVoteReply:
		t.str("term ").num(uint64(q.Term))
		if q.Granted {
			t.str(", grants its vote")
		} else {
			t.str(", refuses its vote")
		}
	case *raft.PreVote:
		t.str("term ").num(uint64(q.Term)).str(", asks whether it could win term ").num(uint64(q.Term + 1))
		t.str(", last entry ").num(uint64(q.LastIndex)).str(" of term ").num(uint64(q.LastTerm))
	case *raft.PreVoteReply:
		t.str("term ").num(uint64(q.Term))
		if q.Granted {
			t.str(", would vote for it in term ")
		} else {
			t.str(", would not vote for it in term ")
		}
		t.num(uint64(q.Asked + 1))
	case *raft.TimeoutNow:
		t.str("term ").num(uint64(q.Term)).str(", start an election and take over")
	case *raft.AppendEntries:
		t.str("term ").num(uint64(q.Term))
		if len(q.Entries) > 0 {
			t.str(", entries ").span(q.PrevIndex+1, q.PrevIndex+raft.Index(len(q.Entries)))
		} else {
			t.str(", no entries")
		}
		t.str(", commit ").num(uint64(q.Commit))
	case *raft.AppendEntriesReply:
		t.str("term ").num(uint64(q.Term))
		if q.Success {
			t.str(", has all up to ").num(uint64(q.Index))
		} else {
			t.str(", refuses at ").num(uint64(q.Index)).str(", suggests index ").num(uint64(q.ConflictIndex))
		}
	case *raft.InstallSnapshot:
		chunkWords(t, q)
	case *raft.InstallSnapshotReply:
		t.str("term ").num(uint64(q.Term)).str(", has ").num(q.Have).str(" bytes of the snapshot up to ").num(uint64(q.LastIndex))
	case *kv.Request:
		t.op(&q.Op).str(", number ").num(q.Seq).str(", try ").num(uint64(q.Try))
	case *kv.Reply:
		t.str("number ").num(q.Seq)
		switch {
		case q.Status == cluster.Uninterpreted:
			t.str(", ").str(string(q.Value))
		case q.Duplicate:
			t.str(", done before, not repeated")
		case q.Status == kv.OK && q.By != kv.ReadsByLog:
			readWords(t.str(", read "), q)
		case q.Status == kv.OK:
			t.str(", done")
		case q.Status == kv.NotLeader && q.Leader != raft.None:
			t.str(", not leader, ask ").server(q.Leader)
		case q.Status == kv.NotLeader:
			t.str(", not leader, leader unknown")
		case q.Status == kv.Expired:
			t.str(", its session has expired: it may or may not have happened")
		case q.Status == kv.Busy:
			t.str(", the leader is busy")
		default:
			t.str(", its entry was overwritten")
		}
	default:
		t.str("unknown")
	}
	if m.Copy {
		t.str(", a copy made by the network")
	}
	if m.Lost {
		t.str(", lost: ").str(lostWords(m))
	}
	return t.end()
}

// lostWords returns the reason for the loss of a message.
func lostWords(m *cluster.MessageView) string {
	switch m.Why {
	case "loss":
		return "by the network"
	case "cut":
		return "the link is cut"
	case "dropped":
		return "dropped by an action"
	case "down":
		return "the receiver is down"
	}
	return m.Why
}
