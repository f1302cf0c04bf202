package service

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/ui"
)

// This file draws a value as a row of boxes, called pieces, one for each Put or Append that wrote a part of it.
// For example, after C1 appends "A" and C2 appends "B", the value has the pieces "A C1" and "B C2". A piece has
// the colour of its entry's term. It is dashed if the server has not applied it yet, and red if it is a duplicate
// that took effect again. split.go decides which pieces have room.

// piece is the part of a value that one Put or Append wrote.
type piece struct {
	*cluster.Execution
	token   string // the written text, shortened to fit
	client  string // the label that names the writer
	width   float32
	missing bool // the server has not applied it yet
}

// The sizes of a piece, at scale 1.
const (
	flatHeight    = 22 // with its client beside the token
	stackedHeight = 32 // with its client below the token
	highestPiece  = 38 // the limit for a stacked piece
	pieceGap      = 3
)

// collectWrites stores the known writes to a key in sv.mem.writes, where drawValue reads them, and returns them.
// The list is valid until the next call.
func (sv *service) collectWrites(key string) []*cluster.Execution {
	sv.mem.writes = sv.mem.writes[:0]
	for _, x := range sv.View.Service.Executions {
		if x.Wrote() && x.Op.Key == key {
			sv.mem.writes = append(sv.mem.writes, x)
		}
	}
	return sv.mem.writes
}

// drawValue draws a server's value as pieces, and after them the pieces that the server lacks, up to the index
// latestApplied. If not all have room, it draws the last ones. It returns the number of pieces.
//
// Call collectWrites for the value's key first.
func (sv *service) drawValue(s *cluster.ServerView, value []byte, latestApplied raft.Index, r draw.Rect) int {
	space := sv.Pt(pieceGap)
	vs := valueSplit{value: value, applied: s.KV.Applied, stacked: r.H >= sv.Pt(stackedHeight)}
	height := min(r.H, sv.Pt(flatHeight))
	if vs.stacked {
		height = min(r.H, sv.Pt(highestPiece))
	}
	vs.maxLines = max(int((r.H+space)/(height+space)), 1)
	vs.writes = facts.UpTo(sv.mem.writes, max(latestApplied, vs.applied))
	sv.summarizeMissing(&vs, &r) // it may shorten vs.writes and narrow r

	// splitBesideText fills sv.mem.pieces, newest first, and sets vs.rest and vs.lines. The start of the value has no
	// pieces if its writes are unknown or have no room. It is plain text.
	start := sv.splitBesideText(&vs, r.W)
	if start != "" || len(vs.rest) > 0 {
		y := r.Center().Y - float32(vs.lines-1)*(height+space)/2
		sv.Text(draw.Point{X: r.X, Y: y}, start, draw.Sans, canvas.Body, draw.Left, sv.Theme.Text)
		plane.CutLeft(&r, sv.Width(start, draw.Sans, canvas.Body)+space)
	}

	// Draw the pieces from the oldest to the newest, and wrap them like words.
	at := draw.Rect{X: r.X, Y: r.Center().Y - (float32(vs.lines)*(height+space)-space)/2, H: height}
	for _, p := range slices.Backward(sv.mem.pieces) {
		at.W = p.width
		if at.X+at.W > r.X+r.W+0.5 {
			at.X = r.X
			at.Y = at.Y + height + space
		}
		sv.drawPiece(s, &p, at, vs.stacked)
		at.X += at.W + space
	}
	return len(sv.mem.pieces)
}

// summarizeMissing replaces the missing pieces with their number at the right of r, if they are so many that they
// would hide the value.
func (sv *service) summarizeMissing(vs *valueSplit, r *draw.Rect) {
	const usualWidth = 56 // of a piece, at scale 1
	own := facts.UpTo(vs.writes, vs.applied)
	missing := len(vs.writes) - len(own)
	if float32(missing)*sv.Pt(usualWidth) <= r.W*float32(vs.maxLines) {
		return
	}
	t := sv.Texts.Begin().Str("lacks ").Num(uint64(missing))
	// The view keeps only recent executions. If they all follow the next entry that this server must apply, it may lack
	// more writes than the view knows.
	if len(facts.UpTo(sv.View.Service.Executions, vs.applied+1)) == 0 {
		t.Str("+")
	}
	lacks := t.End()
	sv.Text(draw.Point{X: r.X + r.W, Y: r.Center().Y}, lacks, draw.Sans, canvas.Small, draw.Right, sv.Theme.Warning)
	vs.writes = own
	r.W = r.W - sv.Width(lacks, draw.Sans, canvas.Small) - 2*sv.Pt(pieceGap)
}

// drawPiece draws a piece of the value on the server s into r. stacked puts the client below the token.
func (sv *service) drawPiece(s *cluster.ServerView, p *piece, r draw.Rect, stacked bool) {
	th := sv.Theme
	t := &sv.Texts
	radius := sv.Pt(4)
	ink, faint := th.Dim, th.Dim
	// Begin the description for a screen reader. The cases below continue it.
	t.Begin().ShortOp(&p.Op).Str(" of ").Client(p.Client).Str(" #").Num(p.Seq).Str(", entry ").Num(uint64(p.Index))
	switch {
	case p.missing:
		sv.List.DashedBox(r, radius, 0, th.Warning, 1, 3, 3)
		t.Str(", not applied yet")
	case p.Doubled(): // a duplicate that took effect again
		ink, faint = th.OnAccent, th.OnAccent
		sv.List.Rect(r, radius, th.Danger)
		t.Str(", ").Repeat(p.Execution)
	default: // like its log cell
		ink, faint = th.OnTerm, th.OnTerm
		sv.List.Rect(r, radius, th.Term(p.Term))
	}
	description := t.End()

	c := r.Center()
	if stacked {
		sv.Text(draw.Point{X: c.X, Y: r.Y + r.H*0.29}, p.token, draw.SansBold, canvas.Body, draw.Center, ink)
		sv.Text(draw.Point{X: c.X, Y: r.Y + r.H*0.74}, p.client, draw.Sans, canvas.Small, draw.Center, faint)
	} else {
		sv.Text(draw.Point{X: r.X + sv.Pt(5), Y: c.Y}, p.token, draw.SansBold, canvas.Body, draw.Left, ink)
		sv.Text(draw.Point{X: r.X + r.W - sv.Pt(4), Y: c.Y}, p.client, draw.Sans, canvas.Small, draw.Right, faint)
	}

	sv.DrawHighlight(facts.OpID{Client: p.Client, Seq: p.Seq}, r, radius)
	sv.addNode(thing.OfOperation(p.Client, p.Seq), ui.Node{
		ID:    t.Begin().Str("piece/").Num(uint64(s.ID)).Str("/").Num(uint64(p.Index)).End(),
		Label: t.Begin().Str("Piece on ").Server(s.ID).End(), Value: description, Rect: r,
	})
}

// addNode adds the visible part of a thing, or of a text, to the tree.
func (sv *service) addNode(t thing.Thing, n ui.Node) {
	n.Rect = n.Rect.Intersect(sv.clip)
	if n.Rect.Empty() {
		return
	}
	if t.Kind == thing.Nothing {
		n.Role = ui.RoleText
		sv.Tree.Add(n)
		return
	}
	n.Role = ui.RoleImage
	n.Focusable = true
	n.Selected = sv.Selected == t
	sv.AddThing(t, n)
}
