package stage

import (
	"strings"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/thing"
)

// A card is the box of a client. A tall card has two lines: the name and the operation, and below them the state,
// such as "waits for S2". A flat card has one line, and a narrow card only the name. If the operation is an Append
// of a letter, a token (a small circle with that letter) stands at the left in place of the operation's text.

// The sizes of a card, at scale 1.
const (
	tallCardHeight = 39  // the height from which it has two lines
	wideCardWidth  = 100 // the width from which it has more than a name
	cardTitleSize  = 14  // the font size of the name in a tall card
)

// drawCard draws the card of a client, and adds its node. The first case of the switch that applies chooses its border.
func (st *stage) drawCard(c *cluster.ClientView, p *clientPlace) {
	th := st.Theme
	me := thing.OfClient(c.ID)
	op, _ := facts.OperationOf(c)
	stroke, width := th.Line, float32(1.25)
	switch {
	case st.Selected == me:
		stroke, width = th.Text, 2
	case st.IsMarked(me):
		stroke, width = th.Accent, 2.5
	case c.Busy && c.TimedOut:
		stroke = th.Warning
	case st.Hover == me:
		stroke = th.Dim
	case st.isSubject(op): // the caption is about its operation
		stroke, width = th.Accent, 2
	}

	radius := min(st.Pt(10), p.rect.H/4)
	st.List.Box(p.rect, radius, th.Panel, stroke, width)
	st.drawCardContents(c, p)
	st.DrawHighlight(op, p.rect, radius)
	st.DrawCauseBox(me, p.rect, radius)
	st.AddClient(c, p.rect)
	st.AddSymbol(canvas.Symbol{Kind: canvas.ClientCard, Rect: p.rect})
}

// drawCardContents draws the letter of a client's Append, its name, its operation and its state, as far as they
// have room.
func (st *stage) drawCardContents(c *cluster.ClientView, p *clientPlace) {
	r := p.rect
	tall := r.H >= st.Pt(tallCardHeight)
	wide := r.W >= st.Pt(wideCardWidth)
	pad := st.Pt(4)
	if tall && wide {
		pad = r.W * 0.07 // valueRead assumes this share
	}
	r.X += pad
	r.W = r.W - pad - st.Pt(4)

	_, op := facts.OperationOf(c)
	if radius := st.drawCardLetter(c, r); radius > 0 {
		plane.CutLeft(&r, 2*radius+pad*0.8)
		op = nil // the letter replaces the text of the operation
	} else if wide {
		plane.CutLeft(&r, st.Pt(3))
	}

	state := st.clientState(c, p)
	// In a task that the user solves move by move, and in a figure, a client that is a cause of a violation has its
	// state in red.
	coloursCause := st.in.InTurns || st.in.isFigure()
	if coloursCause && st.IsCause(thing.OfClient(c.ID)) {
		state.color = st.Theme.Danger
	}
	switch {
	case !wide:
		st.drawNarrowCard(c, r, state.color)
	case tall:
		st.drawTallCard(c, op, r, state)
	default:
		st.drawFlatCard(c, op, r, state)
	}
}

// drawCardLetter draws the letter of a client's Append at the left of r. It returns the radius of its token, or 0 if
// there is no letter or no room.
func (st *stage) drawCardLetter(c *cluster.ClientView, r draw.Rect) (radius float32) {
	const minRadius, maxRadius = 8, 14
	th := st.Theme
	_, op := facts.OperationOf(c)
	radius = min(r.H*0.4, st.Pt(maxRadius), r.W*0.2)
	if letterOf(op) == "" || radius < st.Pt(minRadius) {
		return 0
	}

	tok := token{at: draw.Point{X: r.X + radius, Y: r.Center().Y}, letter: letterOf(op), fill: th.Text, ink: th.Background}
	if !c.Busy {
		tok.fill, tok.ink = th.Raised, th.Dim
	}
	st.drawToken(&tok, radius)
	return radius
}

// drawNarrowCard writes only the name of a client, in the colour of its state. A client whose state is green has its
// result, and gets a tick. The tick is after the name, or at the corner of r if it has no room there.
func (st *stage) drawNarrowCard(c *cluster.ClientView, r draw.Rect, color draw.Color) {
	const tickRadius, tickGap = 5, 2
	if c.Busy && color == st.Theme.Dim { // the name of a waiting client stands out from that of an idle one
		color = st.Theme.Text
	}
	name := st.FirstFitting(r.W+st.Pt(6), draw.SansBold, canvas.Small, st.Texts.Begin().Client(c.ID).End())
	at := r.Center()

	if color == st.Theme.OK {
		radius := st.Pt(tickRadius)
		tickRoom := 2*radius + st.Pt(tickGap)
		width := st.Width(name, draw.SansBold, canvas.Small)
		tick := draw.Point{X: r.X + r.W, Y: r.Y + radius/2}
		if width+tickRoom <= r.W {
			at.X -= tickRoom / 2
			tick = draw.Point{X: at.X + width/2 + tickRoom - radius, Y: at.Y}
		} else {
			st.List.Circle(tick, radius, st.Theme.Panel, 0, 0)
		}
		draw.Check(st.List, tick, radius, color)
	}
	st.Text(at, name, draw.SansBold, canvas.Small, draw.Center, color)
}

// drawTallCard writes the name and the operation, which may be nil, above the state.
func (st *stage) drawTallCard(c *cluster.ClientView, op *kv.Op, r draw.Rect, state clientState) {
	middle := r.Center().Y
	shown := st.FirstFitting(r.W, draw.Sans, canvas.Body, state.long, state.short)
	st.Text(draw.Point{X: r.X, Y: middle + st.Pt(9)}, shown, draw.Sans, canvas.Body, draw.Left, state.color)

	y := middle - st.Pt(8.5)
	st.drawCardName(c, &r, y, cardTitleSize)
	operation := st.cardOperation(op, furtherOperations(c), r.W)
	st.Text(draw.Point{X: r.X, Y: y}, operation, draw.Sans, canvas.Small, draw.Left, st.Theme.Text)
}

// drawFlatCard writes the name, and after it an outstanding operation or else the state.
func (st *stage) drawFlatCard(c *cluster.ClientView, op *kv.Op, r draw.Rect, state clientState) {
	y := r.Center().Y
	st.drawCardName(c, &r, y, canvas.Small)
	line := st.cardOperation(op, 0, r.W)
	color := st.Theme.Text
	// A client is Busy while it has an outstanding operation. After a timeout, the state "retries" replaces the
	// operation.
	if line == "" || !c.Busy || c.TimedOut {
		line = st.FirstFitting(r.W, draw.Sans, canvas.Small, state.long, state.short)
		color = state.color
	}
	st.Text(draw.Point{X: r.X, Y: y}, line, draw.Sans, canvas.Small, draw.Left, color)
}

// drawCardName writes the name of a client at the height y, and takes its room from r.
func (st *stage) drawCardName(c *cluster.ClientView, r *draw.Rect, y, size float32) {
	name := st.Texts.Begin().Client(c.ID).End()
	st.Text(draw.Point{X: r.X, Y: y}, name, draw.SansBold, size, draw.Left, st.Theme.Text)
	plane.CutLeft(r, st.Width(name, draw.SansBold, size)+st.Pt(6))
}

// cardOperation returns the text of an operation, which may be nil, and the number of further ones: "x=1 +2". It
// returns "" if that is wider than w.
func (st *stage) cardOperation(op *kv.Op, more int, w float32) string {
	t := st.Texts.Begin()
	if op != nil {
		t.ShortOp(op).Str(" ")
	}
	if more > 0 {
		t.Str("+").Num(uint64(more))
	}
	return st.FirstFitting(w, draw.Sans, canvas.Small, strings.TrimSpace(t.End()))
}

// furtherOperations returns the number of operations that are outstanding or queued in addition to the
// displayed one.
func furtherOperations(c *cluster.ClientView) int { return c.Queued + max(len(c.Outstanding)-1, 0) }
