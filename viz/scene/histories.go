package scene

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"strconv"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/chart"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// History is the input of the histories view. Reuse it for the next frame.
type History struct {
	Window Window
	// Key is the history up to the time End. It is nil while it is computed.
	Key *check.KeyHistory
	End netsim.Time
	// Top is the scroll position, if not all clients have room.
	Top float32
	// Hover is the operation under the pointer, and Open that of the open story.
	Hover, Open story.Subject
	// Client, if not 0, makes the operations of other clients faint.
	Client kv.ClientID

	laid    *check.KeyHistory // that calls and owners belong to
	calls   []callRow
	owners  []kv.ClientID // of each row
	visible []int         // the calls in the window
}

// callRow is the interval and the row of an operation.
type callRow struct {
	from, to netsim.Time
	row      int
}

// tallestRow limits the distance between two rows, at scale 1.
const tallestRow = 150

// mostTracks is the largest number of rows for one client.
const mostTracks = 8

// Fitted returns a window with the proof or, without one, with a few operations around a time. width
// is that of the view, in points at scale 1.
func (h *History) Fitted(now netsim.Time, width float32) Window {
	const pointsPerCall = 90
	calls, chosen := h.Key.Calls, h.Key.Proof
	if chosen == nil {
		n := max(int(width/pointsPerCall), 3)
		at := sort.Search(len(calls), func(i int) bool { from, _ := calls[i].Interval(); return from > now })
		for i := max(min(at-n*2/3, len(calls)-n), 0); i < len(calls) && len(chosen) < n; i++ {
			chosen = append(chosen, i)
		}
		if len(calls) > 2*n {
			chosen = h.nearest(chosen, now, width)
		}
	}
	first, last := h.End, netsim.Time(0)
	for _, i := range chosen {
		from, to := calls[i].Interval()
		first, last = min(first, from), max(last, min(to, h.known()))
	}
	return Around(min(first, last), max(first, last))
}

// nearest drops the operations farthest from a time, until half of the bars are more than a stroke.
func (h *History) nearest(chosen []int, now netsim.Time, width float32) []int {
	const fewest, leastWidth = 4, 20
	var lengths []netsim.Time
	for _, i := range chosen {
		from, to := h.Key.Calls[i].Interval()
		lengths = append(lengths, min(to, h.known())-from)
	}
	slices.Sort(lengths)
	for len(chosen) > fewest {
		first, _ := h.Key.Calls[chosen[0]].Interval()
		last, _ := h.Key.Calls[chosen[len(chosen)-1]].Interval()
		switch {
		case float32(lengths[len(lengths)/2])*width >= float32(last-first)*leastWidth:
			return chosen
		case now-first > last-now:
			chosen = chosen[1:]
		default:
			chosen = chosen[:len(chosen)-1]
		}
	}
	return chosen
}

// known returns the time up to which the checker has kept the operations.
func (h *History) known() netsim.Time {
	if !h.Key.Truncated {
		return h.End
	}
	last, _ := h.Key.Calls[len(h.Key.Calls)-1].Interval()
	return last
}

// lay gives each client as many rows as it has operations at once.
func (h *History) lay() {
	if h.laid == h.Key {
		return
	}
	h.laid, h.calls, h.owners = h.Key, h.calls[:0], h.owners[:0]
	var of [cluster.GivenClient + 1]tracks
	var first [cluster.GivenClient + 1]int
	for i := range h.Key.Calls {
		c := &h.Key.Calls[i]
		from, to := c.Interval()
		t := &of[c.Client()]
		h.calls = append(h.calls, callRow{from, to, min(t.add(from, to), mostTracks-1)})
		*t = (*t)[:min(len(*t), mostTracks)]
	}
	for id := range of {
		first[id] = len(h.owners)
		h.owners = append(h.owners, slices.Repeat([]kv.ClientID{kv.ClientID(id)}, len(of[id]))...)
	}
	for i := range h.calls {
		h.calls[i].row += first[h.Key.Calls[i].Client()]
	}
}

// finding returns the heading of the view. It names its time, because the verdict in the top bar is that
// of the playhead, now.
func (h *History) finding(th *ui.Theme, now netsim.Time) (title, detail string, c draw.Color) {
	k := h.Key
	switch {
	case k == nil:
		return "Searching for an order…", "", th.Dim
	case len(k.Calls) == 0:
		return "No operations yet", "Each Put, Append and Get of a key appears here as a bar, from its invocation to its return.", th.Dim
	}
	key, count := "Key "+script.Visible(end(k.Key, 24)), fmt.Sprintf("its %d operations", len(k.Calls))
	if len(k.Calls) == 1 {
		count = "its operation"
	}
	var t texts
	switch t.begin().str(key); {
	case k.Linearizable == check.No:
		if t.str(" is not linearizable from ").clock(h.refuted()).str(" s on"); now < h.refuted() {
			t.str(", after the playhead")
		}
		return t.end(), k.Reason, th.Danger
	case k.Linearizable == check.Unknown && k.Reason != "":
		return key + ": " + count + ", without an order", k.Reason, th.Text
	case k.Linearizable == check.Unknown:
		return key + ": the checker gave up", "Too many of " + count + " overlap. The search found neither an order nor a proof that there is none.", th.Warning
	case k.Truncated:
		detail = fmt.Sprintf("The checker keeps only its first %d operations. Each takes effect at its point.", len(k.Calls))
	case len(k.Order) < len(k.Calls):
		detail = fmt.Sprintf("The numbered order has %d of %d operations, and explains all results. A dashed bar has no result: it may take effect later or never, even if its client gave up.", len(k.Order), len(k.Calls))
	default:
		detail = "The numbered order explains " + count + ". Each point lies between an invocation and its return."
	}
	return t.str(" is linearizable up to ").clock(h.known()).str(" s").end(), detail, th.OK
}

// refuted returns the time at which the last result of the proof returned.
func (h *History) refuted() (at netsim.Time) {
	for _, i := range h.Key.Proof {
		if o := h.Key.Operation(i); (o.Op.Kind == kv.Get || o.Op.Kind == kv.CompareAndSwap || h.Key.Adopted) && !o.Pending {
			at = max(at, o.Return)
		}
	}
	return at
}

// historyPlot draws one frame of the histories view.
type historyPlot struct {
	*plotter
	*History
	playback         *cluster.Playback
	p                *Plot
	top, pitch, high float32
	values           draw.Rect // the row with the value of the key
	room             float32   // points of the width for each operation, at scale 1
}

// Below these values of historyPlot.room, the points have no numbers, there are no points, and bars
// merge.
const (
	roomNumbers = 22
	roomPoints  = 4
	roomBars    = 1
)

// Histories draws the operations on a key as bars, with their linearization or with the operations
// that contradict each other.
func (f *Frame) Histories(area draw.Rect, in *History, p *Plot) {
	pl := f.plotter()
	h := historyPlot{plotter: pl, History: in, playback: f.View.Playback, p: p}
	pl.Tree.Add(ui.Node{ID: "stage", Role: ui.RoleGroup, Label: "Histories", Rect: area})
	pl.List.Clip(area)
	defer pl.List.Clip(draw.Rect{})
	title, detail, c := in.finding(h.theme, pl.now)
	if in.Key != nil && len(in.Key.Calls) == 0 && f.View.Active == 0 {
		title = "This run has no clients"
	}
	pl.plotHeading(&area, "history/finding", title, detail, c)
	if in.Key == nil || len(in.Key.Calls) == 0 {
		*p = Plot{Targets: p.Targets[:0]}
		return
	}
	in.lay()
	area.H = min(area.H, pl.pt(tallestRow*float32(len(in.owners))+64))
	pl.beginPlot(p, area, in.Window, pl.pt(50))
	h.arrange()
	for row, id := range in.owners {
		if row == 0 || id != in.owners[row-1] {
			pl.plotName(p, area.X, h.y(row), h.pitch, ThingClient(id), pl.texts.begin().client(id).end(), "")
		}
	}
	pl.plotScrollbar(p, in.Top)
	if !h.values.Empty() {
		pl.text(draw.Point{X: area.X + 12, Y: h.values.Center().Y}, "value", draw.Sans, sizeNote, draw.Left, h.theme.Dim)
		pl.List.Clip(h.values)
		h.valueRow()
	}
	pl.List.Clip(p.Area)
	for row := range in.owners {
		pl.List.Rect(draw.Rect{X: p.Area.X, Y: h.y(row) - 0.5, W: p.Area.W, H: 1}, 0, h.theme.Line)
	}
	pl.plotPlayhead(p, false)
	h.thread()
	h.bars()
	h.points()
	h.list()
}

func (h *historyPlot) arrange() {
	h.visible = h.visible[:0]
	for i := 0; i < len(h.calls) && h.calls[i].from <= h.Window.To; i++ {
		if h.calls[i].to >= h.Window.From {
			h.visible = append(h.visible, i)
		}
	}
	a, rows, foot := &h.p.Area, float32(len(h.owners)), float32(0)
	h.room = a.W / h.pt(float32(max(len(h.visible), 1)))
	if h.Key.Linearizable == check.Yes && a.H > h.pt(100) {
		foot = h.pt(40)
	}
	h.pitch = min(max((a.H-foot)/rows, h.pt(24)), h.pt(tallestRow))
	h.high = min(max(h.pitch*0.38, h.pt(17)), h.pt(32))
	if foot > 0 {
		a.H = min(a.H-foot, h.pitch*rows)
		h.values = draw.Rect{X: a.X, Y: a.Y + a.H, W: a.W, H: foot - h.pt(10)}
	}
	h.p.Hidden = max(h.pitch*rows-a.H-0.5, 0)
	h.Top = min(max(h.Top, 0), h.p.Hidden)
	h.top = a.Y - h.Top
}

func (h *historyPlot) y(row int) float32 { return h.top + h.pitch*(float32(row)+0.52) }

func (h *historyPlot) rect(i int) draw.Rect {
	c := &h.calls[i]
	x := h.p.edge(c.from)
	return draw.Rect{X: x, Y: h.y(c.row) - h.high/2, W: h.p.edge(min(c.to, h.known())) - x, H: h.high}
}

func (h *historyPlot) about(i int) story.Subject {
	return story.Subject{Client: h.Key.Calls[i].Client(), Seq: max(h.Key.Seq(i), 1)}
}

// label returns an operation with its result.
func (h *historyPlot) label(i int) string {
	t, o, outcome := h.texts.begin(), h.Key.Operation(i), ""
	if h.playback != nil {
		outcome = h.playback.Outcome(o.Client, h.Key.Seq(i))
	}
	if o.Op.Kind == kv.Get && !o.Pending {
		return t.str("get → ").str(chart.Quote([]byte(o.ResultTail))).str(outcome).end()
	} else if o.Op.Kind == kv.CompareAndSwap && !o.Pending {
		outcome = " " + cluster.SwapResult(o.Swapped)
	}
	return t.shortOp(&o.Op).str(outcome).end()
}

// bars draws the operations, and those of the proof above the others.
func (h *historyPlot) bars() {
	if h.room < roomBars {
		h.mergedBars()
	}
	for _, i := range h.visible {
		if h.room >= roomBars && !slices.Contains(h.Key.Proof, i) {
			h.bar(i, false)
		}
	}
	h.precedence()
	for _, i := range h.Key.Proof {
		if _, shown := slices.BinarySearch(h.visible, i); shown {
			h.bar(i, true)
		}
	}
}

// mergedBars draws the number of operations that begin in each column of a row.
func (h *historyPlot) mergedBars() {
	columns := max(min(int(h.p.Area.W/6), 1500/len(h.owners)), 1)
	width := h.Window.Length()/netsim.Time(columns) + 1
	first, counts, most := h.Window.From/width, make([]int, (columns+1)*len(h.owners)), 0
	for _, i := range h.visible {
		n := &counts[h.calls[i].row*(columns+1)+int(max(h.calls[i].from/width-first, 0))]
		*n++
		most = max(most, *n)
	}
	for k, n := range counts {
		if at, high := (first+netsim.Time(k%(columns+1)))*width, h.high*float32(n)/float32(most); n > 0 {
			x := h.p.X(at)
			h.List.Rect(draw.Rect{X: x, Y: h.y(k/(columns+1)) - high/2, W: h.p.X(at+width) - x - 1, H: high}, 0, h.theme.Down)
		}
	}
}

func (h *historyPlot) bar(i int, proves bool) {
	o, th := h.Key.Operation(i), h.theme
	b := opBar{Rect: h.rect(i), about: h.about(i), open: o.Pending, fill: th.Raised.Mix(th.Dim, 0.18), line: th.Dim, ink: th.Text}
	faint := h.Key.Proof != nil || h.Client != 0 && h.Client != o.Client
	switch {
	case proves:
		b.fill, b.line = th.Background.Mix(th.Danger, 0.2), th.Danger
	case faint:
		b.fill, b.line, b.ink = th.Raised, th.Down, th.Dim
	case !h.Key.Calls[i].Writes():
		b.fill = th.Background
	}
	if b.about == h.Hover || b.about == h.Open {
		b.line = th.Text
	}
	if b.W < h.pt(leastBar) && h.room < roomNumbers && !proves {
		h.opBar(h.p, &b)
		return
	}
	b.label = h.label(i)
	above := draw.Point{X: b.Intersect(h.p.Area).Center().X, Y: b.Y - h.pt(9)}
	if h.width(b.label, draw.Sans, sizeNote)+10 > b.Intersect(h.p.Area).W && (proves || !faint && h.room >= roomNumbers && h.pitch >= h.high+h.pt(30)) &&
		h.plotLabel(h.p, above, b.label, draw.Sans, b.ink) {
		b.label = ""
	}
	h.opBar(h.p, &b)
}

// precedence joins each operation of the proof with the next, if it returned before that one began.
func (h *historyPlot) precedence() {
	for k := 1; k < len(h.Key.Proof); k++ {
		if first, second := h.Key.Proof[k-1], h.Key.Proof[k]; h.Key.Calls[first].Precedes(&h.Key.Calls[second]) {
			a, b := h.calls[first], h.calls[second]
			x, to := h.p.edge(a.to), draw.Point{X: h.p.edge(b.from), Y: h.y(b.row)}
			h.List.DashedLine(h.theme.Danger, 1.5, 4, 4, draw.Point{X: x, Y: h.y(a.row)}, draw.Point{X: x, Y: to.Y}, to)
			if b.from.Sub(a.to) >= 100*time.Microsecond && b.from >= h.Window.From && a.to <= h.Window.To {
				gap := (b.from - a.to).Duration()
				if gap >= 10*time.Millisecond { // it agrees with the times in the reason
					gap = b.from.Duration().Truncate(time.Millisecond) - a.to.Duration().Truncate(time.Millisecond)
				}
				label := h.texts.begin().str("begins ").lasts(gap).str(" later").end()
				h.plotLabel(h.p, draw.Point{X: (x + to.X) / 2, Y: to.Y + h.high/2 + h.pt(9)}, label, draw.Sans, h.theme.Danger)
			}
		}
	}
}

// ordered returns the part of the linearization in the window, with one more operation on each side.
func (h *historyPlot) ordered() []int {
	if h.room < roomPoints {
		return nil
	}
	order := h.Key.Order
	count := func(at netsim.Time) int {
		return sort.Search(len(order), func(k int) bool { return h.Key.Calls[order[k]].Point > at })
	}
	return order[max(count(h.Window.From)-1, 0):min(count(h.Window.To)+1, len(order))]
}

// point returns the place at which an operation takes effect, on the lower edge of its bar.
func (h *historyPlot) point(i int) draw.Point {
	return draw.Point{X: h.p.edge(h.Key.Calls[i].Point), Y: h.y(h.calls[i].row) + h.high/2 + h.pt(2)}
}

// thread draws a line from each point down to the value of the key.
func (h *historyPlot) thread() {
	for _, i := range h.ordered() {
		at := h.point(i)
		h.List.Rect(draw.Rect{X: at.X - 0.6, Y: at.Y, W: 1.2, H: max(h.p.Area.Y+h.p.Area.H-at.Y, 0)}, 0, h.theme.Accent.Fade(min(0.15+h.room/100, 0.6)))
	}
}

func (h *historyPlot) points() {
	taken := make([][2]float32, len(h.owners)) // the right edge of the last number in the two lines of each row
	for _, i := range h.ordered() {
		at := h.point(i)
		switch c := &h.Key.Calls[i]; {
		case !h.Window.Contains(c.Point):
		case h.room < roomNumbers || h.pitch < h.pt(30):
			h.List.Circle(at, h.pt(3), h.theme.Accent, 0, 0)
		default:
			rank := strconv.Itoa(c.Rank)
			at.Y += h.pt(3)
			r := h.textRect(at, h.width(rank, draw.SansBold, sizeNote)+h.pt(9), sizeNote+1, draw.Center)
			edge := &taken[h.calls[i].row][0]
			if r.X < *edge && h.pitch >= h.high+h.pt(68) {
				edge, r.Y, at.Y = &taken[h.calls[i].row][1], r.Y+r.H+1, at.Y+r.H+1
			}
			if r.X < *edge {
				h.List.Circle(h.point(i), h.pt(3), h.theme.Accent, h.theme.Background, 1)
				continue
			}
			*edge = r.X + r.W
			h.List.Rect(r, r.H/2, h.theme.Accent)
			h.text(at, rank, draw.SansBold, sizeNote, draw.Center, h.theme.OnAccent)
			h.p.target(h.about(i), at, at, r.H/2)
		}
	}
}

// valueRow draws the value that the key has between the points of the writes.
func (h *historyPlot) valueRow() {
	order, r := h.ordered(), h.values
	if h.room < roomPoints {
		h.text(r.Center(), "Zoom in to see the order.", draw.Sans, sizeNote, draw.Center, h.theme.Dim)
		return
	}
	from, rank := netsim.Time(0), 0
	if len(order) > 0 {
		rank = h.Key.Calls[order[0]].Rank - 1
	}
	until := func(to netsim.Time) {
		x := h.p.edge(from)
		box := draw.Rect{X: x + 1, Y: r.Y, W: h.p.edge(to) - x - 2, H: r.H}.Intersect(r)
		if !box.Empty() {
			h.List.Rect(box, min(4, box.W/2), h.theme.Background.Mix(h.theme.Accent, 0.18))
		}
		if box.W >= h.pt(22) {
			value := chart.Quote([]byte(h.Key.ValueAfter(rank)))
			for whole, n := value, len(value)-4; n > 0 && h.width(value, draw.Sans, sizeNote) > box.W-4; n-- {
				value = end(whole, n)
			}
			h.text(box.Center(), value, draw.Sans, sizeNote, draw.Center, h.theme.Text)
		}
	}
	for _, i := range order {
		if c := &h.Key.Calls[i]; c.Writes() {
			until(c.Point)
			from, rank = c.Point, c.Rank
		}
	}
	until(h.known())
}

// words describes an operation for its tip and for screen readers.
func (h *historyPlot) words(i int) (label, value string) {
	o, t := h.Key.Operation(i), &h.texts
	label = h.label(i)
	label = t.begin().client(o.Client).str(": ").str(label).end()
	if t.begin().str("invoked at ").clock(o.Call); o.Pending {
		t.str(", no result")
	} else {
		t.str(", returned at ").clock(o.Return)
	}
	if rank := h.Key.Calls[i].Rank; rank > 0 {
		t.str(", number ").num(uint64(rank)).str(" in the order, then the value is ").str(chart.Quote([]byte(h.Key.ValueAfter(rank))))
	}
	if slices.Contains(h.Key.Proof, i) {
		t.str(", part of the contradiction")
	}
	return label, t.end()
}

// list adds the proof to the tree, or else the first operations of the window in their order. It also
// explains the operation under the pointer.
func (h *historyPlot) list() {
	h.Tree.Add(ui.Node{ID: "history/operations", Role: ui.RoleGroup, Label: "Operations", Rect: h.p.Area})
	list := h.Key.Proof
	if list == nil {
		list = slices.Clone(h.visible[:min(len(h.visible), mostListed)])
		rank := func(i int) int { return cmp.Or(h.Key.Calls[i].Rank, len(h.calls)+1) }
		slices.SortStableFunc(list, func(a, b int) int { return rank(a) - rank(b) })
	}
	for _, i := range list {
		label, value := h.words(i)
		h.listed(h.p, h.about(i), "history/operation/"+strconv.Itoa(i+1), label, value, h.rect(i).Center())
	}
	for _, i := range h.visible {
		if h.room >= roomBars && h.Key.Calls[i].Client() == h.Hover.Client && h.about(i) == h.Hover {
			label, value := h.words(i)
			h.plotTip(h.p, draw.Point{X: h.rect(i).Center().X, Y: h.point(i).Y}, label, value)
		}
	}
}
