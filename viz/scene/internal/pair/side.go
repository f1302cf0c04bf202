package pair

import (
	"unicode"
	"unicode/utf8"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/logs"
	"raftarium/viz/scene/internal/stage"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/ui"
)

// side draws the name, the cluster and the logs of one future.
func (d *pairPlot) side(i int, r draw.Rect) {
	clip := r.Intersect(d.clip)
	if clip.Empty() {
		return
	}
	d.List.Clip(clip)
	d.List.Rect(draw.Rect{X: r.X, Y: r.Y, W: r.W, H: 1}, 0, d.Theme.Line)
	d.List.Rect(draw.Rect{X: r.X, Y: r.Y, W: float32(i), H: r.H}, 0, d.Theme.Line) // only the second has a left edge
	d.Tree.Add(ui.Node{ID: "pair/" + pairLetters[i], Role: ui.RoleGroup, Label: "Future " + pairLetters[i], Rect: clip})
	head := d.name(i, r)
	r.Y += head
	r.H = r.H - head - 6

	v := d.in.Views[i]
	if v == nil || len(v.Servers) == 0 {
		return
	}
	first := len(d.List.Cmds)
	d.stageAndLogs(*v, r)
	for k := first; k < len(d.List.Cmds); k++ { // the view scrolls, so the parts must not clip to their own areas
		if c := &d.List.Cmds[k]; c.Op == draw.OpClip {
			c.Rect = clip
		}
	}
	for _, n := range d.in.tree.Nodes {
		if about := storyIn(v, d.in.canvas.ThingOf(n.ID)); about != (story.Subject{}) {
			d.node(i, about, n)
		}
	}
}

// name writes the letter and the name of a future at the top of r, and returns their height.
func (d *pairPlot) name(i int, r draw.Rect) (height float32) {
	const wideSide, large = 330, 15
	first, n := utf8.DecodeRuneInString(d.in.Names[i])
	name := string(unicode.ToUpper(first)) + d.in.Names[i][n:]
	size := float32(large)
	if r.W < d.Pt(wideSide) {
		size = canvas.Small
	}
	d.badge(i, draw.Point{X: r.X + 12, Y: r.Y + 10 + d.Pt(size*0.66)})
	d.Wrapped(draw.Rect{X: r.X + 12 + d.Pt(badgeRoom), Y: r.Y + 10, W: r.W - 18 - d.Pt(badgeRoom)}, name, draw.SansBold, size, 2, d.Theme.Text)

	r.H = d.Pt(36) + 10
	d.node(i, story.Subject{}, ui.Node{ID: "name", Label: name, Selected: i == d.in.Current, Rect: r})
	return r.H
}

// badgeRoom is the indent of a text after a badge, at scale 1.
const badgeRoom = 24

// stageAndLogs draws the logs of a view into r, below its stage if that has room. Their nodes go to d.in.tree.
func (d *pairPlot) stageAndLogs(v cluster.View, r draw.Rect) {
	const narrowSide, minStage, logsShare = 300, 110, 0.55
	v.Clients = nil // the table has their operations
	d.in.tree.Reset()
	cv := &d.in.canvas
	cv.ForgetNodes()
	cv.Style = canvas.Style{Type: d.Type, Narrow: r.W < narrowSide, Touch: d.Touch}
	cv.Marks = canvas.Marks{Selected: d.Selected}
	cv.Theme = d.Theme
	cv.List = d.List
	cv.Tree = &d.in.tree

	servers := float32(len(v.Servers))
	least := d.Pt(17*servers + 20)
	most := d.Pt(50*servers + 60)
	logsArea := r
	preferred := min(r.H*logsShare, r.H-d.Pt(minStage+1))
	logsArea.H = min(max(preferred, least), most, r.H)
	r.H -= logsArea.H
	if r.H >= d.Pt(minStage) {
		stage.Draw(cv, &v, r, stage.In{Fade: d.fade}, &d.in.stage)
		logsArea.Y += r.H
	} else {
		logsArea.H += r.H
	}
	logs.Draw(cv, &v, logsArea, logs.In{Whole: true, Pair: logs.Pair{Paired: true, Last: d.longest(), Shared: d.in.Shared}})
}

// longest returns the last index in any log of the two futures.
func (d *pairPlot) longest() (last raft.Index) {
	for _, v := range d.in.Views {
		for i := 0; v != nil && i < len(v.Servers); i++ {
			last = max(last, facts.LastShownIndex(&v.Servers[i]))
		}
	}
	return last
}

// storyIn returns the story of a server's term, of a log cell, or of the event that sent a message.
func storyIn(v *cluster.View, t thing.Thing) story.Subject {
	switch s := v.Server(t.Server); t.Kind {
	case thing.Server:
		return story.Subject{Elected: s.Raft.Term}
	case thing.Cell:
		if e := s.Raft.Entry(t.Index); e != nil {
			return story.Subject{Index: t.Index, Term: e.Term}
		}
	case thing.Message:
		if m := v.Message(t.Message); m != nil && !m.Lost {
			return story.Subject{Event: m.Cause}
		}
	}
	return story.Subject{}
}
