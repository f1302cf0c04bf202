package pair

import (
	"unicode"
	"unicode/utf8"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/fate"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/logs"
	"raftarium/viz/scene/internal/stage"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/ui"
)

// Each side of the view shows one future: its name, the picture of its cluster (the stage) and its logs. The
// packages stage and logs would give their nodes the same IDs on both sides. So they add their nodes to a separate
// tree, d.in.tree, from which drawSide copies them with a prefix.

// drawSide draws the name, the cluster and the logs of one future. side is 0 for future A, and 1 for future B.
func (d *pairPlot) drawSide(side int, r draw.Rect) {
	clip := r.Intersect(d.clip)
	if clip.Empty() {
		return
	}
	d.List.Clip(clip)
	d.List.Rect(draw.Rect{X: r.X, Y: r.Y, W: r.W, H: 1}, 0, d.Theme.Line)
	dividerWidth := float32(side) // only the second side has a line at its left
	d.List.Rect(draw.Rect{X: r.X, Y: r.Y, W: dividerWidth, H: r.H}, 0, d.Theme.Line)
	letter := pairLetters[side]
	d.Tree.Add(ui.Node{ID: "pair/" + letter, Role: ui.RoleGroup, Label: "Future " + letter, Rect: clip})

	head := d.drawName(side, r)
	r.Y += head
	r.H = r.H - head - 6

	v := d.in.Views[side]
	if v == nil || len(v.Servers) == 0 { // the view of the other future is nil until it is computed
		return
	}

	// The stage and the logs clip to their own areas, which may be scrolled out of the view. Replace those clips.
	first := len(d.List.Cmds)
	d.drawStageAndLogs(*v, r)
	for k := first; k < len(d.List.Cmds); k++ {
		if c := &d.List.Cmds[k]; c.Op == draw.OpClip {
			c.Rect = clip
		}
	}

	// Copy only the nodes that open an explanation. This must happen now, because the other side reuses the tree.
	for _, n := range d.in.tree.Nodes {
		if about := explanationOf(v, d.in.canvas.ThingOf(n.ID), logs.IsOverwrittenID(n.ID)); about != (story.Subject{}) {
			d.addNode(side, about, n)
		}
	}
}

// drawName writes the letter and the name of a future at the top of r, and returns their height.
func (d *pairPlot) drawName(side int, r draw.Rect) (height float32) {
	name := d.nameOf(side)
	size, width := d.nameLayout(r.W)
	d.drawBadge(side, draw.Point{X: r.X + 12, Y: r.Y + 10 + d.Pt(size*0.66)})
	afterBadge := draw.Rect{X: r.X + 12 + d.Pt(badgeRoom), Y: r.Y + 10, W: width}
	d.DrawWrapped(afterBadge, name, draw.SansBold, size, titleLines, d.Theme.Text)

	r.H = d.Pt(nameRoom) + d.nameOverflow(r.W) + 10
	d.addNode(side, story.Subject{}, ui.Node{ID: "name", Label: name, Selected: side == d.in.Current, Rect: r})
	return r.H
}

// A name lists the actions that differ, so it may have up to titleLines lines. It always gets nameRoom, at scale 1.
const titleLines, nameRoom = 12, 36

// nameOf returns the name of a future, with a capital letter.
func (d *pairPlot) nameOf(side int) string {
	first, n := utf8.DecodeRuneInString(d.in.Names[side])
	return string(unicode.ToUpper(first)) + d.in.Names[side][n:]
}

// nameLayout returns the font size and the width of the name in a side.
func (d *pairPlot) nameLayout(sideWidth float32) (size, width float32) {
	const wideSide, large = 330, 15 // a narrower side has a small name
	size = large
	if sideWidth < d.Pt(wideSide) {
		size = canvas.Small
	}
	return size, sideWidth - 18 - d.Pt(badgeRoom)
}

// nameOverflow returns the height by which the longer name exceeds nameRoom. Both sides get it, so that their logs align.
func (d *pairPlot) nameOverflow(sideWidth float32) (overflow float32) {
	size, width := d.nameLayout(sideWidth)
	for side := range d.in.Names {
		height := d.DrawWrapped(draw.Rect{W: width}, d.nameOf(side), draw.SansBold, size, titleLines, canvas.MeasureOnly)
		overflow = max(overflow, height-d.Pt(nameRoom))
	}
	return overflow
}

// badgeRoom is the indent of a text after a badge, at scale 1.
const badgeRoom = 24

// drawStageAndLogs draws the logs of a view into r, below its stage if that has room. v is a copy, so that the method
// can remove the clients. It draws through a second canvas, which shares the frame's list of shapes, but has its own
// style and sends its nodes to d.in.tree.
func (d *pairPlot) drawStageAndLogs(v cluster.View, r draw.Rect) {
	const (
		narrowSide = 300  // a narrower side has the layout of a phone
		minStage   = 110  // the least height of the stage, at scale 1
		logsShare  = 0.55 // of the height of r
	)
	v.Clients = nil // the table of differences has their operations
	d.in.tree.Reset()
	cv := &d.in.canvas
	cv.ForgetNodes()
	cv.Style = canvas.Style{Type: d.Type, Narrow: r.W < narrowSide, Touch: d.Touch}
	cv.Marks = canvas.Marks{Selected: d.Selected}
	cv.Theme = d.Theme
	cv.List = d.List
	cv.Tree = &d.in.tree

	servers := float32(len(v.Servers))
	least := d.Pt(17*servers + 20) // the logs have a row for each server, and a heading
	most := d.Pt(50*servers + 60)
	logsArea := r
	preferred := min(r.H*logsShare, r.H-d.Pt(minStage+1))
	logsArea.H = min(max(preferred, least), most, r.H)
	r.H -= logsArea.H // from here on, r is the room of the stage
	if r.H >= d.Pt(minStage) {
		stage.Draw(cv, &v, r, stage.In{Fade: d.fade}, &d.in.stage)
		logsArea.Y += r.H
	} else {
		logsArea.H += r.H
	}
	logs.Draw(cv, &v, logsArea, logs.In{ShowWholeLogs: true, Pair: d.logsPair(cv.Narrow)})
}

// logsPair returns the facts on which the logs of both futures must agree.
func (d *pairPlot) logsPair(narrow bool) logs.Pair {
	// The shared cell ends before an entry that will be overwritten, or that only one future has overwritten. An entry
	// much further back stays folded, because it would push the differences out of view.
	maxUnfolded := raft.Index(8)
	if narrow {
		maxUnfolded = 1
	}
	pair := logs.Pair{Paired: true, Shared: d.in.Shared}
	unfold := func(i raft.Index) {
		if i > 0 && i+maxUnfolded > d.in.Shared {
			pair.Shared = min(pair.Shared, i-1)
		}
	}

	for side, v := range d.in.Views {
		if v == nil {
			continue
		}
		pair.Overwrites = max(pair.Overwrites, logs.CountOverwrites(v, logs.In{}))
		for i := range v.Servers {
			s := &v.Servers[i]
			pair.Last = max(pair.Last, facts.LastShownIndex(s))
			unfold(fate.FirstConflict(v, s))
			if lost, _ := facts.LatestOverwrite(v, s); lost != nil && !hasOverwritten(d.in.Views[1-side], s.ID, &lost[0]) {
				unfold(lost[0].Index)
			}
		}
	}
	return pair
}

// hasOverwritten reports whether a server has overwritten an entry in a view, which may be nil.
func hasOverwritten(v *cluster.View, id raft.ID, e *raft.Entry) bool {
	if v == nil || v.Server(id) == nil {
		return false
	}
	old := facts.Overwritten(v.Server(id), e.Index)
	return old != nil && old.Term == e.Term
}

// explanationOf names the explanation that a press on a thing opens: the election of a server's term, the entry in
// a log cell or the one that was overwritten there, or the event that sent a message. It returns the zero Subject for
// other things.
func explanationOf(v *cluster.View, t thing.Thing, overwritten bool) story.Subject {
	s := v.Server(t.Server) // nil for a message
	switch t.Kind {
	case thing.Server:
		return story.Subject{Elected: s.Raft.Term}
	case thing.Cell:
		e := s.Raft.Entry(t.Index)
		if overwritten {
			e = facts.Overwritten(s, t.Index)
		}
		if e != nil {
			return story.Subject{Index: t.Index, Term: e.Term}
		}
	case thing.Message:
		if m := v.Message(t.Message); m != nil && !m.Lost {
			return story.Subject{Event: m.Cause}
		}
	}
	return story.Subject{}
}
