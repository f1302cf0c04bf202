package logs

import (
	"cmp"
	"math/bits"
	"slices"
	"strings"

	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/ui"
)

// An overwritten entry leaves the logs, so that equal logs look equal. It stands in a row below the last server, in its
// own column, after a label such as "S4 and S5 had". The place that it has left gets a red corner. overwrites.go finds
// the groups of entries that share a row, and motion.go times their way down.

// overwriteRows is the layout of the rows below the logs.
type overwriteRows struct {
	// groups has the position in overwrites.list for each row. The oldest is at the top, so a new row moves no other.
	groups [maxGroups]uint8
	count  int
	top    float32 // the upper edge of the first row
	pitch  float32 // the distance from one row to the next
	height float32 // the room that the rows take from the legend now; it grows smoothly
}

// dividerRoom is the height that the line above the rows adds, at scale 1.
const dividerRoom = 4

// countOverwriteRows returns the number of rows that get room in a table with a height and a number of servers.
func countOverwriteRows(o *overwrites, in *In, style *canvas.Style, height float32, servers int) int {
	const leastServers = 4
	comfortableRow := float32(22)
	if in.inPuzzle() {
		comfortableRow = puzzleRow
	}

	// A phone, a table with many servers, or a puzzle in a low window can't afford an empty row.
	spareRows := int((height-style.Pt(minHeading+legendLine))/style.Pt(comfortableRow)) - servers
	if style.Narrow {
		spareRows = 0
	}

	// The servers come first. But if their rows must scroll anyway, they give up one.
	fitting := int((height - style.Pt(minHeading+dividerRoom)) / style.Pt(minRow))
	most := max(fitting-servers, 0)
	if fitting < servers && fitting > leastServers {
		most = 1
	}
	return min(o.rowsWanted(in, spareRows), most)
}

// placeOverwriteRows gives the rows that have room to the most important groups in view.
func placeOverwriteRows(cv *canvas.Canvas, l *layout, o *overwrites, in *In) overwriteRows {
	rows := overwriteRows{top: l.Cells.Y + l.Cells.H + cv.Pt(dividerRoom), pitch: l.rowPitch - l.progressHeight}
	for k := range o.groups() {
		if from, to := l.ownColumns(o.list[k].from(), o.list[k].to()); from <= to && rows.count < l.maxOverwriteRows {
			rows.groups[rows.count] = uint8(k)
			rows.count++
		}
	}
	slices.SortFunc(rows.groups[:rows.count], func(a, b uint8) int {
		g, h := &o.list[a], &o.list[b]
		return cmp.Or(cmp.Compare(g.event, h.event), cmp.Compare(g.servers, h.servers), cmp.Compare(g.from(), h.from()))
	})

	used := min(in.Motion.usedRows(rows.count), l.overwriteRoom)
	if in.Series != nil { // its legend keeps its place
		used = l.overwriteRoom
	}
	rows.height = used*rows.pitch + min(used, 1)*cv.Pt(dividerRoom)
	return rows
}

// y returns the upper edge of a row.
func (r *overwriteRows) y(row int) float32 { return r.top + r.pitch*float32(row) }

// framedRows returns the number of rows through which the frame of the subject's column runs. It includes an overwrite
// that begins in this column, because the caption is then about that. A badge must hang below all rows.
func (r *overwriteRows) framedRows(o *overwrites, subject *thing.Subject) int {
	if subject.Voters != 0 {
		return r.count
	}
	for row, k := range slices.Backward(r.groups[:r.count]) {
		if g := &o.list[k]; g.from() == subject.Index && g.hasSubject(subject) {
			return row + 1
		}
	}
	return 0
}

// hasRow reports whether the group at a position of overwrites.list has a row.
func (r *overwriteRows) hasRow(k int) bool { return slices.Contains(r.groups[:r.count], uint8(k)) }

// overwritePainter draws the overwritten entries of one frame.
type overwritePainter struct {
	*canvas.Canvas
	layout     *layout
	overwrites *overwrites
	rows       *overwriteRows
	motion     *Motion
}

// cellWriter draws the texts of an entry, and its blue frame if it has one, as for any other cell. The group is a
// copy, because a pointer would move the whole table to the heap.
type cellWriter func(r draw.Rect, g group, e *raft.Entry)

// drawCorners marks the places that a server's overwritten entries have left, in its row at y. It reports whether there
// is one. If such an entry has no row, its corner is its node.
func (p overwritePainter) drawCorners(id raft.ID, y float32) (drawn bool) {
	for k := range p.overwrites.groups() {
		g := &p.overwrites.list[k]
		if !g.has(id) {
			continue
		}
		for i, to := p.layout.ownColumns(g.from(), g.to()); i <= to; i++ {
			cell := p.layout.cellsRect(i, i, y)
			if p.slid(id, g) > 0 {
				drawRedCorner(p.Canvas, cell, plane.Clamp(min(cell.W, cell.H)*0.38, p.Pt(7), p.Pt(13)))
			}
			if !p.rows.hasRow(k) {
				p.addNode(id, g.entry(i), cornerOf(cell))
			}
			drawn = true
		}
	}
	return drawn
}

// cornerOf returns the lower right part of a cell. It leaves out the middle, where a press by ID aims at the cell itself.
func cornerOf(cell draw.Rect) draw.Rect {
	const share = 0.4
	return draw.Rect{X: cell.X + cell.W*(1-share), Y: cell.Y + cell.H*(1-share), W: cell.W * share, H: cell.H * share}
}

// drawRedCorner fills the lower right corner of a cell. A gap sets it apart from the colour of any term.
func drawRedCorner(cv *canvas.Canvas, cell draw.Rect, side float32) {
	tip := draw.Point{X: cell.X + cell.W, Y: cell.Y + cell.H}
	left := draw.Point{X: tip.X - side, Y: tip.Y}
	top := draw.Point{X: tip.X, Y: tip.Y - side}
	cv.List.Line(cv.Theme.Background, cv.Pt(2), left, top)
	cv.List.Polygon(cv.Theme.Danger, left, top, tip)
}

// drawRows draws the rows with their labels, which keep clear of the rectangle frame. serverY has the upper edge of
// each server's row by ID, or 0 if that is out of view.
func (p overwritePainter) drawRows(serverY *[raft.MaxServers + 1]float32, frame draw.Rect, write cellWriter) {
	l := p.layout
	if p.rows.count == 0 {
		return
	}
	rowGap := p.rows.pitch - l.cellHeight
	divider := draw.Rect{X: l.left, Y: plane.Truncate(p.rows.top - (rowGap+p.Pt(dividerRoom))/2), H: 1}
	divider.W = l.Cells.X + l.Cells.W - l.left
	p.List.Rect(divider, 0, p.Theme.Dim.Fade(0.3))

	for row, k := range p.rows.groups[:p.rows.count] {
		g := &p.overwrites.list[k]
		y := p.rows.y(row)

		// The entries are in their row as soon as those of one server have arrived. Those of others may be on their way.
		var moving uint32
		for id := range raft.ID(raft.MaxServers + 1) {
			if g.has(id) && serverY[id] > 0 && p.slid(id, g) < 1 {
				moving |= 1 << id
			}
		}
		if moving != g.servers {
			p.drawLabel(g, y, frame)
			p.drawEntries(g, y, atRest.struck, write)
		}
		for ; moving != 0; moving &= moving - 1 {
			id := lowestServer(moving)
			p.drawEntries(g, serverY[id]+(y-serverY[id])*p.slid(id, g), p.motion.steps(id).struck, write)
		}
		p.addNodes(g, y)
	}
}

// slid returns the part of the way to their row that a server's entries of a group have covered.
func (p overwritePainter) slid(id raft.ID, g *group) float32 {
	if steps := p.motion.steps(id); steps.from == g.from() {
		return steps.slid
	}
	return 1
}

func lowestServer(servers uint32) raft.ID { return raft.ID(bits.TrailingZeros32(servers)) }

// drawEntries draws the visible entries of a group at y. struck is the completed part of the stroke behind each text.
func (p overwritePainter) drawEntries(g *group, y, struck float32, write cellWriter) {
	th := p.Theme
	radius := p.layout.cornerRadius()
	stroke := min(max(p.layout.cellHeight/16, p.Pt(1.25)), p.Pt(2))
	for i, to := p.layout.ownColumns(g.from(), g.to()); i <= to; i++ {
		e := g.entry(i)
		r := p.layout.cellsRect(i, i, y)
		p.List.Rect(r, radius, th.Panel.Mix(th.Term(e.Term), 0.25))

		inner := r.Inset(max(radius/2, stroke))
		start := draw.Point{X: inner.X, Y: inner.Y + inner.H}
		end := draw.Point{X: inner.X + inner.W, Y: inner.Y}
		p.List.Line(th.Danger.Fade(0.5), min(stroke, p.Pt(1.5)), start, plane.Mix(start, end, struck))
		write(r, *g, e)
		p.List.Box(r.Inset(stroke/2), radius, 0, th.Danger, stroke) // last, or the tab of a term would cover it
	}
}

// drawLabel names the servers of a group in its row at y. It prefers the long text, and then the left side.
func (p overwritePainter) drawLabel(g *group, y float32, frame draw.Rect) {
	l := p.layout
	size := float32(canvas.Small)
	if l.cellHeight >= p.Pt(tallCellHeight) {
		size = largeHeading
	}
	from, to := l.ownColumns(g.from(), g.to())
	cells := l.cellsRect(from, to, y)
	left, right := cells.X, cells.X+cells.W
	gap := p.Pt(7)

	for _, text := range p.labels(g.servers) {
		w := p.Width(text, draw.Sans, size)
		// Where the subject's frame is in the way, the label may stand beyond it.
		for _, x := range [...]float32{left - gap - w, min(left, frame.X) - gap - w, right + gap, max(right, frame.X+frame.W) + gap} {
			place := draw.Rect{X: x, Y: y, W: w, H: cells.H}
			if x >= l.left && x+w <= l.right && !plane.Overlap(place, frame) {
				p.Text(draw.Point{X: x, Y: cells.Center().Y}, text, draw.Sans, size, draw.Left, p.Theme.Danger)
				return
			}
		}
	}
}

// labels returns the long and the short label for some servers, such as "S4 and S5 had" and "S4, S5".
func (p overwritePainter) labels(servers uint32) [2]string {
	t := &p.Texts
	count := bits.OnesCount32(servers)
	list := func(lastSeparator string) {
		t.Begin().Server(lowestServer(servers))
		for rest := servers & (servers - 1); rest != 0; rest &= rest - 1 {
			separator := ", "
			if bits.OnesCount32(rest) == 1 {
				separator = lastSeparator
			}
			t.Str(separator).Server(lowestServer(rest))
		}
	}

	list(" and ")
	long := t.Str(" had").End()
	if count > 2 {
		return [2]string{long, t.Begin().Num(uint64(count)).Str(" servers").End()}
	}
	list(", ")
	return [2]string{long, t.End()}
}

// addNodes adds a node for each server and entry of a group in its row at y. A click finds the one that was added
// last, which is that of the first server.
func (p overwritePainter) addNodes(g *group, y float32) {
	for i, to := p.layout.ownColumns(g.from(), g.to()); i <= to; i++ {
		for id := raft.ID(raft.MaxServers); id > 0; id-- {
			if g.has(id) {
				p.addNode(id, g.entry(i), p.layout.cellsRect(i, i, y))
			}
		}
	}
}

const overwrittenPrefix = "overwritten/"

// IsOverwrittenID reports whether a node is that of an overwritten entry. Only the ID tells, because the node has
// the same thing.Thing as the cell that the entry has left.
func IsOverwrittenID(node string) bool { return strings.HasPrefix(node, overwrittenPrefix) }

// addNode adds the node of an overwritten entry, so that a click can ask about it.
func (p overwritePainter) addNode(id raft.ID, e *raft.Entry, r draw.Rect) {
	t := &p.Texts
	p.AddThing(thing.OfCell(id, e.Index), ui.Node{
		ID:    t.Begin().Str(overwrittenPrefix).Num(uint64(id)).Str("/").Num(uint64(e.Index)).End(),
		Label: t.Begin().Str("Overwritten entry ").Num(uint64(e.Index)).Str(" of ").Server(id).End(),
		Role:  ui.RoleImage,
		Rect:  r,
	})
}
