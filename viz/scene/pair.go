package scene

import (
	"strconv"
	"unicode"
	"unicode/utf8"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/chart"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// Futures is the input of the view of two futures. Reuse it for the next frame; do not copy it.
type Futures struct {
	chart.Pair
	// Top is the scroll position of the differences. On a phone, the whole view scrolls.
	Top float32

	scratch Scratch // for one side: its nodes get other IDs before they enter the tree
	tree    ui.Tree
}

// pairPlot draws one frame of the view of two futures.
type pairPlot struct {
	*plotter
	in   *Futures
	p    *Plot
	clip draw.Rect
}

// pairLetters names the two sides.
var pairLetters = [2]string{"A", "B"}

// NoFutures draws the reason why the view of two futures is empty.
func (f *Frame) NoFutures(area draw.Rect, title, detail string) {
	pl := f.plotter()
	pl.Tree.Add(ui.Node{ID: "stage", Role: ui.RoleGroup, Label: "Two futures", Rect: area})
	pl.plotHeading(&area, "pair/none", title, detail, pl.theme.Accent)
}

// Futures draws two futures at one time, the first event that differs, and their differences.
func (f *Frame) Futures(area draw.Rect, in *Futures, p *Plot) {
	pl := f.plotter()
	d := pairPlot{pl, in, p, area}
	in.Top = min(max(in.Top, 0), p.Hidden)
	*p = Plot{Area: draw.Rect{X: area.X, Y: area.Y, W: area.W - 11, H: area.H}, Targets: p.Targets[:0]}
	pl.Tree.Add(ui.Node{ID: "stage", Role: ui.RoleGroup, Label: "Two futures", Rect: area, Focusable: true})
	sides, table := area, area
	if area.W >= 960 || area.W >= 700 && area.H < 520 {
		table.W = min(pl.pt(316), area.W*0.36)
		sides.W -= table.W
		table.X += sides.W
	} else {
		sides.Y, sides.H = sides.Y-in.Top, pl.pt(190+19*float32(len(f.View.Servers)))
		sides.H = max(sides.H, min(area.H*0.56, area.W*0.55))
		table.Y += sides.H
	}
	sides.W /= 2
	for i := range in.Views {
		d.side(i, sides)
		sides.X += sides.W
	}
	table.Y -= in.Top
	pl.List.Clip(area)
	pl.List.Box(draw.Rect{X: table.X, Y: table.Y, W: table.W + 1, H: max(area.Y+area.H-table.Y, 0) + 1}, 0, d.theme.Panel, d.theme.Line, 1)
	table.X, table.Y, table.W = table.X+14, table.Y+12, table.W-28
	first := table
	if table.W >= pl.pt(640) { // the two parts have room side by side
		first.W = table.W * 0.3
		table.X, table.W = table.X+first.W+24, table.W-first.W-24
	}
	if d.parting(&first); first.X == table.X {
		table.Y = first.Y
	}
	d.differences(&table)
	p.Hidden = max(max(table.Y, first.Y)+in.Top+8-area.Y-area.H, 0)
	pl.plotScrollbar(p, in.Top)
	pl.List.Clip(draw.Rect{})
}

// node adds an element of one side to the tree. A press enters its future, and opens its story.
func (d *pairPlot) node(side int, about story.Subject, n ui.Node) {
	if n.Rect = n.Rect.Intersect(d.clip); !n.Rect.Empty() {
		n.ID, n.Role, n.Focusable = "pair/"+pairLetters[side]+"/"+n.ID, ui.RoleImage, true
		d.p.Targets = append(d.p.Targets, Target{About: about, ID: n.ID, Side: side})
		d.Tree.Add(n)
	}
}

// badge draws the letter of a side after a point. That of the current future is filled.
func (d *pairPlot) badge(side int, at draw.Point) {
	fill, ink, r := draw.Color(0), d.theme.Accent, d.pt(8.5)
	if side == d.in.Current {
		fill, ink = d.theme.Accent, d.theme.OnAccent
	}
	at.X += r
	d.List.Circle(at, r, fill, d.theme.Accent, 1.25)
	d.text(at, pairLetters[side], draw.SansBold, sizeNote, draw.Center, ink)
}

// side draws the name, the cluster and the logs of one future.
func (d *pairPlot) side(i int, r draw.Rect) {
	v, clip := d.in.Views[i], r.Intersect(d.clip)
	if clip.Empty() {
		return
	}
	d.List.Clip(clip)
	d.List.Rect(draw.Rect{X: r.X, Y: r.Y, W: r.W, H: 1}, 0, d.theme.Line)
	d.List.Rect(draw.Rect{X: r.X, Y: r.Y, W: float32(i), H: r.H}, 0, d.theme.Line)
	first, n := utf8.DecodeRuneInString(d.in.Names[i])
	name, size, head := string(unicode.ToUpper(first))+d.in.Names[i][n:], float32(15), d.pt(36)+10
	if r.W < d.pt(330) {
		size = sizeNote
	}
	d.badge(i, draw.Point{X: r.X + 12, Y: r.Y + 10 + d.pt(size*0.66)})
	d.wrapped(draw.Rect{X: r.X + 12 + d.pt(24), Y: r.Y + 10, W: r.W - 18 - d.pt(24)}, name, draw.SansBold, size, 2, d.theme.Text)
	d.Tree.Add(ui.Node{ID: "pair/" + pairLetters[i], Role: ui.RoleGroup, Label: "Future " + pairLetters[i], Rect: clip})
	d.node(i, story.Subject{}, ui.Node{ID: "name", Label: name, Selected: i == d.in.Current, Rect: draw.Rect{X: r.X, Y: r.Y, W: r.W, H: head}})
	r.Y += head
	r.H = r.H - head - 6
	if v == nil || len(v.Servers) == 0 {
		return
	}
	d.in.tree.Reset()
	d.in.scratch.Begin()
	view := *v
	view.Clients = nil // the table has their operations
	f := Frame{View: &view, List: d.List, Tree: &d.in.tree, Scratch: &d.in.scratch,
		Options: Options{Theme: d.theme, Type: d.Options.Type, Narrow: r.W < 300, Whole: true, Touch: d.Options.Touch, Selected: d.Options.Selected, Fade: d.Options.Fade}}
	logs := r
	logs.H = min(max(r.H*0.42, f.Options.pt(17*float32(len(v.Servers))+20)), f.Options.pt(50*float32(len(v.Servers))+60), r.H)
	start := len(d.List.Cmds)
	if r.H -= logs.H; r.H >= d.pt(110) {
		f.Stage(r)
		logs.Y += r.H
	} else {
		logs.H += r.H
	}
	lt := f.logTable()
	lt.Last, lt.paired = d.longest(), true
	lt.shared = min(d.in.Shared, max(lt.Last, 1)-1)
	lt.draw(logs, LogScroll{})
	for i := start; i < len(d.List.Cmds); i++ { // the view scrolls, so the parts must not clip to their own areas
		if c := &d.List.Cmds[i]; c.Op == draw.OpClip {
			c.Rect = clip
		}
	}
	for _, n := range d.in.tree.Nodes {
		if about := storyIn(v, d.in.scratch.Thing(n.ID)); about != (story.Subject{}) {
			d.node(i, about, n)
		}
	}
}

// storyIn returns the story of a server's term, of a log cell, or of the event that sent a message.
func storyIn(v *cluster.View, t Thing) story.Subject {
	switch s := v.Server(t.Server); t.Kind {
	case Server:
		return story.Subject{Elected: s.Raft.Term}
	case Cell:
		if e := s.Raft.Entry(t.Index); e != nil {
			return story.Subject{Index: t.Index, Term: e.Term}
		}
	case Message:
		if m := v.Message(t.Message); m != nil && !m.Lost {
			return story.Subject{Event: m.Cause}
		}
	}
	return story.Subject{}
}

// longest returns the last index in any log of the two futures.
func (d *pairPlot) longest() (last raft.Index) {
	for _, v := range d.in.Views {
		for i := 0; v != nil && i < len(v.Servers); i++ {
			last = max(last, rowEnd(&v.Servers[i]))
		}
	}
	return last
}

// sentence writes a text at the top of r, and moves r below it.
func (d *pairPlot) sentence(r *draw.Rect, id, s string, font draw.Font, c draw.Color) {
	r.H = d.wrapped(*r, s, font, sizeBody, 3, c) + 6
	d.Tree.Add(ui.Node{ID: id, Role: ui.RoleText, Label: s, Rect: r.Intersect(d.clip)})
	r.Y += r.H
}

// parting describes the event with which each future continues after the last common one.
func (d *pairPlot) parting(r *draw.Rect) {
	d.sentence(r, "pair/first", "First event that differs", draw.SansBold, d.theme.Text)
	if d.in.First == [2]chart.Happening{} {
		words := "There is none so far."
		if d.in.Searching {
			words = "Searching…"
		}
		d.sentence(r, "pair/same", words, draw.Sans, d.theme.Dim)
	}
	// The later event may also happen in the other future, so it is not presented as the difference.
	later := func(i int) bool {
		h, o := d.in.First[i], d.in.First[1-i]
		return o.Event != 0 && (o.At < h.At || o.At == h.At && o.Action && !h.Action)
	}
	order := [2]int{0, 1}
	if later(0) {
		order = [2]int{1, 0}
	}
	for _, i := range order {
		h, t, c := d.in.First[i], d.texts.begin(), d.theme.Text
		if h.Event == 0 {
			continue
		}
		if later(i) {
			t, c = t.str("Not here. Next: "), d.theme.Dim
		}
		words := t.clock(h.At).str(" · ").str(h.Text).end()
		d.badge(i, draw.Point{X: r.X, Y: r.Y + d.pt(8)})
		r.H = d.wrapped(draw.Rect{X: r.X + d.pt(24), Y: r.Y, W: r.W - d.pt(24)}, words, draw.Sans, sizeNote, max(int(4/d.pt(1)), 2), c) + 8
		d.node(i, story.Subject{Event: h.Event}, ui.Node{ID: "first", Label: "Future " + pairLetters[i], Value: words, Rect: *r})
		r.Y += r.H
	}
	r.Y += 10
}

// differences draws the table of the facts that differ now.
func (d *pairPlot) differences(r *draw.Rect) {
	if d.in.Compared.Events == 0 {
		d.sentence(r, "pair/now", "Comparing…", draw.SansBold, d.theme.Dim)
		return
	}
	title := d.texts.begin().str("Differences at ").clock(d.in.Compared.At).str(" s").end()
	if d.sentence(r, "pair/now", title, draw.SansBold, d.theme.Text); len(d.in.Differences) == 0 {
		d.sentence(r, "pair/equal", "None in leader, terms, commits, values or operations.", draw.Sans, d.theme.Dim)
		return
	}
	names := d.pt(70)
	cell := func(side int) draw.Rect {
		return draw.Rect{X: r.X + names + (r.W-names)/2*float32(side), Y: r.Y, W: (r.W-names)/2 - 6, H: r.H}
	}
	add := func(id string, role ui.Role, label string, at draw.Rect) {
		if at = at.Intersect(d.clip); !at.Empty() {
			d.Tree.Add(ui.Node{ID: id, Role: role, Label: label, Rect: at})
		}
	}
	add("pair/table", ui.RoleTable, title, draw.Rect{X: r.X, Y: r.Y, W: r.W, H: d.clip.H + d.in.Top})
	r.H = d.pt(22)
	add("pair/head", ui.RoleRow, "Futures", *r)
	add("pair/head/fact", ui.RoleColumnHeader, "Fact", draw.Rect{X: r.X, Y: r.Y, W: names, H: r.H})
	for side, letter := range pairLetters {
		d.badge(side, draw.Point{X: cell(side).X, Y: r.Y + d.pt(9)})
		add("pair/head/"+letter, ui.RoleColumnHeader, d.in.Names[side], cell(side))
	}
	for i, diff := range d.in.Differences {
		const pad = 6
		r.Y += r.H
		d.List.Rect(draw.Rect{X: r.X, Y: r.Y, W: r.W, H: 1}, 0, d.theme.Line)
		r.H = d.wrapped(draw.Rect{X: r.X, Y: r.Y + pad, W: names - 4}, diff.What, draw.Sans, sizeNote, 2, d.theme.Dim) + 2*pad
		for side, v := range diff.Values {
			at, c := cell(side), d.theme.Text
			at.Y += pad
			if v.About.Violation != 0 {
				c = d.theme.Danger
			} else if v.Term != 0 {
				c = d.theme.Readable(d.theme.Term(v.Term), d.theme.Panel)
			}
			r.H = max(r.H, d.wrapped(at, v.Text, draw.Sans, sizeNote, 4, c)+2*pad)
		}
		id := "fact/" + strconv.Itoa(i+1)
		if r.Intersect(d.clip).Empty() { // a screen reader needs no scrolling
			d.Tree.Add(ui.Node{ID: "pair/" + id, Role: ui.RoleText, Label: diff.What, Value: "A: " + diff.Values[0].Text + ", B: " + diff.Values[1].Text,
				Rect: draw.Rect{X: d.clip.X, Y: d.clip.Y + d.clip.H - 1, W: 1, H: 1}})
		}
		add("pair/row/"+id, ui.RoleRow, diff.What, *r)
		add("pair/"+id, ui.RoleRowHeader, diff.What, draw.Rect{X: r.X, Y: r.Y, W: names, H: r.H})
		for side, v := range diff.Values {
			d.node(side, v.About, ui.Node{ID: id, Label: diff.What, Value: v.Text, Rect: cell(side)})
		}
	}
	r.Y += r.H
}
