// Package pieces draws a value as the pieces that its Puts and Appends wrote. The view of the service has them in
// its table.
package pieces

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/facts"
	"raftarium/viz/scene/internal/plane"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/ui"
)

// Painter draws values.
type Painter struct {
	*canvas.Canvas
	*Memory
	View *cluster.View
	// Clip is the visible part of the values. Nodes end there.
	Clip draw.Rect
}

// Memory is reused by successive frames. The zero Memory is ready for use.
type Memory struct {
	writes []*cluster.Execution // to the key that is being drawn
	pieces []piece
}

// piece is the part of a value that one Put or Append wrote.
type piece struct {
	*cluster.Execution
	token, client string
	width         float32
	missing       bool // the server has not applied it yet
}

// The sizes of a piece, at scale 1.
const (
	flatHeight    = 22 // with its client beside the token
	stackedHeight = 32 // with its client below the token
	maxHeight     = 38
	gap           = 3
)

// SetKey selects the key of the next values, and returns its known writes. The list is valid until the next call.
func (pp *Painter) SetKey(key string) []*cluster.Execution {
	pp.writes = pp.writes[:0]
	for _, x := range pp.View.Service.Executions {
		if x.Wrote() && x.Op.Key == key {
			pp.writes = append(pp.writes, x)
		}
	}
	return pp.writes
}

// Value draws a server's value as pieces, and after them the pieces up to index latest that the server lacks. If
// not all have room, it draws the last ones. It returns the number of pieces.
func (pp *Painter) Value(s *cluster.ServerView, value []byte, latest raft.Index, r draw.Rect) int {
	space := pp.Pt(gap)
	l := layout{value: value, applied: s.KV.Applied, stacked: r.H >= pp.Pt(stackedHeight)}
	height := min(r.H, pp.Pt(flatHeight))
	if l.stacked {
		height = min(r.H, pp.Pt(maxHeight))
	}
	l.maxLines = max(int((r.H+space)/(height+space)), 1)
	l.writes = facts.UpTo(pp.writes, max(latest, l.applied))
	pp.countMissing(&l, &r)

	start := pp.splitBesideText(&l, r.W)
	if start != "" || len(l.rest) > 0 {
		y := r.Center().Y - float32(l.lines-1)*(height+space)/2
		pp.Text(draw.Point{X: r.X, Y: y}, start, draw.Sans, canvas.Body, draw.Left, pp.Theme.Text)
		plane.CutLeft(&r, pp.Width(start, draw.Sans, canvas.Body)+space)
	}

	at := draw.Rect{X: r.X, Y: r.Center().Y - (float32(l.lines)*(height+space)-space)/2, H: height}
	for _, p := range slices.Backward(pp.pieces) {
		at.W = p.width
		if at.X+at.W > r.X+r.W+0.5 {
			at.X = r.X
			at.Y = at.Y + height + space
		}
		pp.piece(s, &p, at, l.stacked)
		at.X += at.W + space
	}
	return len(pp.pieces)
}

// countMissing replaces the missing pieces with their number at the right of r, if they are so many that they
// would hide the value.
func (pp *Painter) countMissing(l *layout, r *draw.Rect) {
	const usualWidth = 56
	own := facts.UpTo(l.writes, l.applied)
	missing := len(l.writes) - len(own)
	if float32(missing)*pp.Pt(usualWidth) <= r.W*float32(l.maxLines) {
		return
	}
	t := pp.Texts.Begin().Str("lacks ").Num(uint64(missing))
	if len(facts.UpTo(pp.View.Service.Executions, l.applied+1)) == 0 { // older writes may be forgotten
		t.Str("+")
	}
	lacks := t.End()
	pp.Text(draw.Point{X: r.X + r.W, Y: r.Center().Y}, lacks, draw.Sans, canvas.Small, draw.Right, pp.Theme.Warning)
	l.writes = own
	r.W = r.W - pp.Width(lacks, draw.Sans, canvas.Small) - 2*pp.Pt(gap)
}

func (pp *Painter) piece(s *cluster.ServerView, p *piece, r draw.Rect, stacked bool) {
	th := pp.Theme
	t := &pp.Texts
	radius := pp.Pt(4)
	ink, faint := th.Dim, th.Dim
	t.Begin().ShortOp(&p.Op).Str(" of ").Client(p.Client).Str(" #").Num(p.Seq).Str(", entry ").Num(uint64(p.Index))
	switch {
	case p.missing:
		pp.List.DashedBox(r, radius, 0, th.Warning, 1, 3, 3)
		t.Str(", not applied yet")
	case p.Doubled():
		ink, faint = th.OnAccent, th.OnAccent
		pp.List.Rect(r, radius, th.Danger)
		t.Str(", ").Repeat(p.Execution)
	default: // like its log cell
		ink, faint = th.OnTerm, th.OnTerm
		pp.List.Rect(r, radius, th.Term(p.Term))
	}
	description := t.End()
	c := r.Center()
	if stacked {
		pp.Text(draw.Point{X: c.X, Y: r.Y + r.H*0.29}, p.token, draw.SansBold, canvas.Body, draw.Center, ink)
		pp.Text(draw.Point{X: c.X, Y: r.Y + r.H*0.74}, p.client, draw.Sans, canvas.Small, draw.Center, faint)
	} else {
		pp.Text(draw.Point{X: r.X + pp.Pt(5), Y: c.Y}, p.token, draw.SansBold, canvas.Body, draw.Left, ink)
		pp.Text(draw.Point{X: r.X + r.W - pp.Pt(4), Y: c.Y}, p.client, draw.Sans, canvas.Small, draw.Right, faint)
	}
	pp.Highlight(facts.OpID{Client: p.Client, Seq: p.Seq}, r, radius)
	pp.AddNode(thing.OfOperation(p.Client, p.Seq), ui.Node{
		ID:    t.Begin().Str("piece/").Num(uint64(s.ID)).Str("/").Num(uint64(p.Index)).End(),
		Label: t.Begin().Str("Piece on ").Server(s.ID).End(), Value: description, Rect: r,
	})
}

// AddNode adds the visible part of a thing, or of a text, to the tree.
func (pp *Painter) AddNode(t thing.Thing, n ui.Node) {
	n.Rect = n.Rect.Intersect(pp.Clip)
	switch {
	case n.Rect.Empty():
	case t.Kind == thing.Nothing:
		n.Role = ui.RoleText
		pp.Tree.Add(n)
	default:
		n.Role = ui.RoleImage
		n.Focusable = true
		n.Selected = pp.Selected == t
		pp.AddThing(t, n)
	}
}
