package stage

import (
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/scene/internal/viewtext"
)

// A lost message leaves a cross at the place of its loss, which fades within a moment of virtual time. The field
// Why of the message has the reason: "cut" for a cut link, "dropped" for an action of the user or the scenario,
// "down" for a crashed receiver, and "loss" for a random loss.
//
// A message is marked if a figure or an info card is about it. The cross of a marked message, or of one that caused a
// violation (IsCause), does not fade.
//
// drawMessages draws the lost messages first, from the newest to the oldest. So st.mem.messages has only the crosses
// of newer losses while the functions of this file run.

// drawLostMessage draws the cross of a lost message, unless the cross of a later loss is already there. The cross is
// red if a cut link or an action is the reason.
func (st *stage) drawLostMessage(g *Geometry, m *cluster.MessageView) {
	const clearOfDisc, minDistance = 8, 14 // in multiples of messageScale
	route, ok := g.path(m.From, m.To)
	if !ok {
		return
	}
	me := thing.OfMessage(m.ID)
	unit := st.messageScale(g)

	// Find the place. A blocked path ends at the line of a partition, and its cross stays on that line unless a card,
	// a tag or a heading is there. Any other cross keeps clear of the discs at both ends.
	along := route.length * route.travelled(m, st.View.Now)
	if !route.blocked {
		along = max(min(along, route.length-clearOfDisc*unit), min(clearOfDisc*unit, route.length/2))
	}
	if !route.blocked || st.overlapsStationary(plane.Square(route.at(along), crossSize*unit)) {
		along = st.freePlaceOn(g, &route, along)
	}

	place := messagePlace{message: m, point: route.at(along), dir: route.dir}
	isTooClose := func(o messagePlace) bool { return plane.Distance(o.point, place.point) < minDistance*unit }
	standsOut := st.IsCause(me) || st.IsMarked(me)
	if !st.IsSelectedOrHovered(me) && !standsOut && slices.ContainsFunc(st.mem.messages, isTooClose) {
		return
	}
	place.toNearestServer = g.distanceToNearestServer(place.point)
	st.mem.messages = append(st.mem.messages, place)

	const fadeSpeed = 1.6 // above 1, so that a cross keeps its full opacity at first
	opacity := min(st.remainingFade(m)*fadeSpeed, 1)
	size := crossSize * unit
	if st.isRoutine(m) && !standsOut && !st.isMentionedHeartbeat(m) { // a lost heartbeat is minor news
		size = 4 * unit
		opacity *= 0.7
	}
	// A figure that marks a message draws the path of that message, and fades all others.
	if st.tracesMessages() && st.IsMarked(me) {
		st.drawMarkedLine(&route, along) // an arrow that went on past the cross would say that the message arrives
	} else if st.tracesMessages() {
		opacity *= unmarkedOpacity
	}

	color := st.messageColor(m)
	st.drawTrail(g, &route, along, color.Fade(opacity))
	if m.Why == "cut" || m.Why == "dropped" {
		color = st.Theme.Danger
	}
	if !st.overlapsStationary(plane.SquareWithin(place.point, 2*size, g.Area)) {
		st.DrawCross(place.point, size, color.Fade(opacity))
	}

	st.DrawCauseRing(me, place.point, 12*unit)
	st.drawMessageRing(me, place.point, 11*unit+2, st.Selected == me || st.carriesHighlighted(m))
	st.Reserve(plane.SquareWithin(place.point, 12*unit, g.Area))
	if st.labelsMessages() || st.IsMarked(me) {
		st.addLossLabel(&place, opacity)
	}
}

// addLossLabel asks for a label with the reason of a loss. If a link is cut or a server has crashed, the
// stage already shows the reason.
func (st *stage) addLossLabel(place *messagePlace, opacity float32) {
	const maxNamedLosses = 4 // of random losses, only the newest few have a label
	m := place.message
	l := label{at: place.point, dir: place.dir, message: m}
	switch {
	case st.IsMarked(thing.OfMessage(m.ID)):
		l.text = "lost"
		l.color = st.Theme.Danger
		l.priority = viewtext.Urgent
	case m.Why == "dropped":
		l.text = "dropped"
		if _, isReply := m.Payload.(*kv.Reply); isReply {
			l.text = st.withOperation(m, "reply dropped")
		}
		l.color = st.Theme.Danger.Fade(opacity)
		l.priority = viewtext.Urgent
	case m.Why == "loss" && len(st.mem.messages) <= maxNamedLosses:
		l.text = "lost"
		l.color = st.Theme.Dim.Fade(opacity)
		l.priority = viewtext.Minor
	default:
		return
	}
	st.mem.labels = append(st.mem.labels, l)
}

// usualFade is the virtual time for which a lost message stays visible, unless In.Fade is set.
const usualFade = 300 * time.Millisecond

// remainingFade returns the remaining fraction of the time for which a lost message is shown, from 1 to 0. The cross
// disappears at once when its reason is gone, because the receiver has restarted or the network has healed.
func (st *stage) remainingFade(m *cluster.MessageView) float32 {
	if me := thing.OfMessage(m.ID); st.IsCause(me) || st.IsMarked(me) {
		return 1
	}

	to := st.View.Server(m.To.Server)
	restarted := m.Why == "down" && to != nil && to.Up
	healed := m.Why == "cut" && len(st.View.Network.Cuts) == 0
	if restarted || healed {
		return 0
	}

	fade := st.in.Fade
	if fade <= 0 {
		fade = usualFade
	}
	if st.isMentionedHeartbeat(m) { // its cross stays clear until the next heartbeat is lost
		fade = max(fade, 2*st.View.Timing.Heartbeat)
	}
	age := st.View.Now.Sub(m.LostAt)
	if age < 0 || age >= fade {
		return 0
	}
	return 1 - float32(age)/float32(fade)
}
