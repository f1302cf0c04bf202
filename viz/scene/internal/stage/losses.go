package stage

import (
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/scene/internal/words"
)

// lost draws a cross at the place of a loss, unless a later loss is there. It fades with time. The
// cross is red if a cut link or an action is the reason.
func (st *stage) lost(g *Geometry, m *cluster.MessageView) {
	const clearOfDisc, minDistance = 8, 14 // in units
	w, ok := g.path(m.From, m.To)
	if !ok {
		return
	}
	me := thing.OfMessage(m.ID)
	unit := st.unit(g)
	along := w.length * w.travelled(m, st.View.Now)
	if !w.blocked {
		along = max(min(along, w.length-clearOfDisc*unit), min(clearOfDisc*unit, w.length/2))
	}
	if !w.blocked || st.underResting(plane.Square(w.at(along), crossSize*unit)) {
		along = st.freePlaceOn(g, &w, along)
	}
	at := spot{m: m, p: w.at(along), d: w.dir}
	covers := func(o spot) bool { return plane.Distance(o.p, at.p) < minDistance*unit }
	standsOut := st.IsCause(me) || st.IsMarked(me)
	if !st.Picked(me) && !standsOut && slices.ContainsFunc(st.mem.spots, covers) {
		return
	}
	at.near = g.nearest(at.p)
	st.mem.spots = append(st.mem.spots, at)

	opacity := min(st.lostLeft(m)*1.6, 1)
	size := crossSize * unit
	if st.routine(m) && !standsOut && !st.isMentionedHeartbeat(m) {
		size = 4 * unit
		opacity *= 0.7
	}
	if st.tracesMessages() && st.IsMarked(me) {
		st.markedLine(&w, along) // an arrow that went on past the cross would say that the message arrives
	} else if st.tracesMessages() {
		opacity *= faint
	}
	color := st.messageColor(m)
	st.trail(g, &w, along, color.Fade(opacity))
	if m.Why == "cut" || m.Why == "dropped" {
		color = st.Theme.Danger
	}
	if !st.underResting(plane.Around(at.p, 2*size, g.Area)) {
		st.Cross(at.p, size, color.Fade(opacity))
	}

	st.CauseRing(me, at.p, 12*unit)
	st.messageRing(me, at.p, 11*unit+2, st.Selected == me || st.carriesHighlighted(m))
	st.Take(plane.Around(at.p, 12*unit, g.Area))
	if st.labelsMessages() || st.IsMarked(me) {
		st.addLossLabel(&at, opacity)
	}
}

// addLossLabel asks for a label with the reason of a loss. If a link is cut or a server has crashed, the
// stage already shows the reason.
func (st *stage) addLossLabel(at *spot, opacity float32) {
	const maxNamedLosses = 4
	m := at.m
	l := label{at: at.p, dir: at.d, m: m}
	switch {
	case st.IsMarked(thing.OfMessage(m.ID)):
		l.text = "lost"
		l.color = st.Theme.Danger
		l.priority = words.Urgent
	case m.Why == "dropped":
		l.text = "dropped"
		if _, isReply := m.Payload.(*kv.Reply); isReply {
			l.text = st.withOperation(m, "reply dropped")
		}
		l.color = st.Theme.Danger.Fade(opacity)
		l.priority = words.Urgent
	case m.Why == "loss" && len(st.mem.spots) <= maxNamedLosses:
		l.text = "lost"
		l.color = st.Theme.Dim.Fade(opacity)
		l.priority = words.Minor
	default:
		return
	}
	st.mem.labels = append(st.mem.labels, l)
}

// usualFade is the virtual time for which a lost message stays visible, unless In.Fade is set.
const usualFade = 300 * time.Millisecond

// lostLeft returns the remaining fraction of the time for which a lost message is shown, from 1 to
// 0. A cause of a violation and a marked message do not fade.
func (st *stage) lostLeft(m *cluster.MessageView) float32 {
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
