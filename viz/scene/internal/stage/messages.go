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

// A message travels along a path from its sender to its receiver, in step with virtual time. One that carries
// operations or entries is a line of tokens, which are small circles with the letters of Appends. Any other message
// has a glyph, a shape that shows its type. Heartbeats and their replies are only faint dots, so that they do not
// distract from the messages that change something.
//
// An Append is a client's operation on the key-value service, not an AppendEntries. A message is marked if a figure of
// the book or an open info card is about it. It is emphasized if it is marked, selected, under the pointer, or a cause
// of a violation. An operation is highlighted while the user points at it, or at a thing that shows it.

// Above maxWithLabels messages in flight, only a message that is emphasized has a label, for example a selected one.
// Above maxWithLetters, no message has letters or a trail.
const (
	maxWithLabels  = 30
	maxWithLetters = 90
)

type messagePlace struct {
	message         *cluster.MessageView
	point           draw.Point
	dir             draw.Point // the direction of flight, with length 1
	toNearestServer float32    // the distance to the nearest server's middle
	head, tail      float32    // the distances of its first and last token along the path
	hasLetters      bool       // its tokens have letters
}

// drawMessages draws the lost messages, the messages in flight, and above them all tokens with letters. It refills
// three lists of st.mem: messages, from which addMessageNodes later makes the nodes; labels, which drawLabels later
// places; and tokens, which it draws itself at the end.
func (st *stage) drawMessages(g *Geometry) {
	v := st.View
	st.mem.messages = st.mem.messages[:0]
	st.mem.tokens = st.mem.tokens[:0]
	st.mem.labels = st.mem.labels[:0]

	for i := range slices.Backward(v.Lost) { // the newest first, because its cross hides older ones at the same place
		if m := &v.Lost[i]; st.remainingFade(m) > 0 && st.showsMessage(m) {
			st.drawLostMessage(g, m)
		}
	}
	for i := range v.InFlight {
		if m := &v.InFlight[i]; st.showsMessage(m) {
			st.drawMessageInFlight(g, m)
		}
	}

	for _, isSubject := range [...]bool{false, true} { // the token that the caption is about comes last, above the others
		for i := range st.mem.tokens {
			if tok := &st.mem.tokens[i]; tok.isSubject == isSubject {
				st.drawToken(tok, st.tokenRadius(g))
				st.Reserve(plane.SquareWithin(tok.at, 2*st.tokenRadius(g), g.Area))
			}
		}
	}
}

// showsMessage reports whether a message is visible. Before a lesson has introduced the roles, only the requests of
// clients, their replies and AppendEntries with entries are.
func (st *stage) showsMessage(m *cluster.MessageView) bool {
	if !st.in.Hidden.Roles() {
		return true
	}
	switch payload := m.Payload.(type) {
	case *kv.Request, *kv.Reply:
		return true
	case *raft.AppendEntries:
		return len(payload.Entries) > 0
	}
	return false
}

func isHeartbeat(m *cluster.MessageView) bool {
	payload, ok := m.Payload.(*raft.AppendEntries)
	return ok && len(payload.Entries) == 0
}

// isMentionedHeartbeat reports whether a message is a heartbeat, and the present note of a lesson is about
// heartbeats.
func (st *stage) isMentionedHeartbeat(m *cluster.MessageView) bool {
	return st.in.Focus.Heartbeats && isHeartbeat(m)
}

// showsRoundTrips reports whether the replies to heartbeats look like other replies. They do while a lesson is
// about heartbeats, unless it is for beginners, who need only the heartbeats themselves.
func (st *stage) showsRoundTrips() bool { return st.in.Focus.Heartbeats && !st.in.isSimplified() }

// isRoutine reports whether a message is a heartbeat, or a reply that tells the leader nothing new.
func (st *stage) isRoutine(m *cluster.MessageView) bool {
	switch payload := m.Payload.(type) {
	case *raft.AppendEntries:
		return len(payload.Entries) == 0
	case *raft.AppendEntriesReply:
		leader := st.View.Server(m.To.Server)
		if leader != nil && payload.Success && payload.Term == leader.Raft.Term {
			raisesMatchIndex := func(p raft.PeerStatus) bool { return p.ID == m.From.Server && p.Match < payload.Index }
			return !slices.ContainsFunc(leader.Raft.Peers, raisesMatchIndex)
		}
	}
	return false
}

// messageScale returns the unit in which the shapes of messages are measured, in points. It grows with the servers, and
// is 1.25 on a laptop.
func (st *stage) messageScale(g *Geometry) float32 { return max(g.Radius/44, st.Pt(0.6)) }

// messageColor returns the colour of a message's term.
func (st *stage) messageColor(m *cluster.MessageView) draw.Color {
	if p, ok := m.Payload.(raft.Message); ok {
		return st.StrokeColor(st.Theme.Term(p.MessageTerm()))
	}
	return st.Theme.Text // requests of clients have no term
}

// drawTrail draws a short line behind a message, which shows its direction in a still picture. end is the distance
// along the path at which the line ends.
func (st *stage) drawTrail(g *Geometry, route *path, end float32, c draw.Color) {
	length := min(end, g.Radius*1.3)
	if length > 2 && len(st.View.InFlight) <= maxWithLetters {
		var line [7]draw.Point // enough for a bend to look round
		for i := range line {
			line[i] = route.at(end - length + length*float32(i)/float32(len(line)-1))
		}
		st.List.Line(c.Fade(0.35), 1.6*st.messageScale(g), line[:]...)
	}
}

// drawMessageInFlight draws a message on its way, and asks for its label.
func (st *stage) drawMessageInFlight(g *Geometry, m *cluster.MessageView) {
	// The radii of the shapes, in multiples of messageScale.
	const (
		smallToken      = 5.5
		simpleHeartbeat = 4
		unmarkedDot     = 3.5
		routineDot      = 3
	)
	route, ok := g.path(m.From, m.To)
	if !ok {
		return
	}

	var memory [maxTokens]token
	tokens := st.appendTokens(memory[:0], m)
	unit := st.messageScale(g)
	place := messagePlace{message: m}
	hasLetter := func(tok token) bool { return tok.letter != "" }
	place.hasLetters = len(st.View.InFlight) <= maxWithLetters && slices.ContainsFunc(tokens, hasLetter)
	r := st.tokenRadius(g)
	if !place.hasLetters { // without letters, one small token stands for all
		r = smallToken * unit
		tokens = tokens[:min(len(tokens), 1)]
	}
	// This also records the message in st.mem.messages, so it can be clicked even if it is only a dot below.
	st.placeOnPath(g, &route, &place, len(tokens), r)

	me := thing.OfMessage(m.ID)
	emphasized := st.IsSelectedOrHovered(me) || st.IsCause(me) || st.IsMarked(me)
	color := st.messageColor(m)
	if st.tracesMessages() { // a figure shows the whole path of a marked message, and only dots for the others
		if !st.IsMarked(me) {
			st.List.Circle(place.point, unmarkedDot*unit, color.Fade(unmarkedOpacity), 0, 0)
			return
		}
		st.drawMarkedArrow(&route)
	}

	if m.Copy { // a duplicate has a faint second shape behind it
		st.List.Circle(route.at(place.tail-r), r, color.Fade(0.35), 0, 0)
	}
	switch {
	case len(tokens) > 0:
		st.drawTrail(g, &route, place.tail, color)
		st.drawMessageTokens(g, &route, &place, tokens, r)
	case st.isMentionedHeartbeat(m):
		st.drawTrail(g, &route, place.head, color)
		st.List.Circle(place.point, r, color, 0, 0)
		st.Reserve(plane.SquareWithin(place.point, 2*r, g.Area))
	case st.in.isSimplified() && isHeartbeat(m): // it is larger than a routine dot, so that a beginner notices it
		st.drawTrail(g, &route, place.head, color)
		st.List.Circle(place.point, simpleHeartbeat*unit, color, 0, 0)
	case st.isRoutine(m) && !emphasized && !st.showsRoundTrips():
		st.List.Circle(place.point, routineDot*unit, color.Fade(0.5), 0, 0)
		return // a faint dot has neither a ring nor a label
	default:
		st.drawTrail(g, &route, place.head, color)
		st.drawGlyph(m, place.point, place.dir, unit, color)
		st.Reserve(plane.SquareWithin(place.point, 12*unit, g.Area))
	}

	ring := max(r, 8*unit) + 5
	highlighted := !place.hasLetters && st.carriesHighlighted(m) // a letter has its own ring
	st.drawMessageRing(me, place.point, ring, highlighted || st.IsSelectedOrHovered(me))
	st.DrawCauseRing(me, place.point, ring)
	if emphasized || st.wantsLabel(g, &place) {
		st.addLabel(&place, emphasized)
	}
}

// placeOnPath computes the place of a message with n tokens of radius r, and adds it to Memory.messages. The caller has
// set place.message and place.hasLetters, and placeOnPath sets the other fields.
func (st *stage) placeOnPath(g *Geometry, route *path, place *messagePlace, n int, r float32) {
	m := place.message
	margin := min(r, route.length/3)
	pitch := r * tokenPitch
	place.head = margin + (route.length-2*margin)*route.travelled(m, st.View.Now)
	if place.hasLetters {
		st.queueUp(place, pitch)
	}
	place.tail = place.head - pitch*float32(max(n-1, 0))

	// head is negative if queueUp has pushed the message back into its sender.
	place.point = route.at(max(place.head, 0))
	place.dir = plane.Direction(place.point, route.at(max(place.head, 0)+1))
	place.toNearestServer = g.distanceToNearestServer(place.point)
	ofClient := m.From.Client != 0 || m.To.Client != 0
	if place.hasLetters && ofClient {
		place.point = g.moveOutOfCards(place.point, r)
	}
	st.mem.messages = append(st.mem.messages, *place)
}

// queueUp moves a message with letters behind the earlier messages on its path whose tokens it would cover.
func (st *stage) queueUp(place *messagePlace, pitch float32) {
	for i := range st.mem.messages {
		other := &st.mem.messages[i]
		samePath := other.message.From == place.message.From && other.message.To == place.message.To
		if other.hasLetters && samePath && place.head > other.tail-pitch && place.head < other.head+pitch {
			place.head = other.tail - pitch
		}
	}
}

// carriesHighlighted reports whether a message carries a highlighted operation.
func (st *stage) carriesHighlighted(m *cluster.MessageView) bool {
	if !st.HasHighlighted() {
		return false
	}
	st.mem.carried = st.Entries.AppendCarried(st.mem.carried[:0], m)
	return slices.ContainsFunc(st.mem.carried, st.Highlighted)
}
