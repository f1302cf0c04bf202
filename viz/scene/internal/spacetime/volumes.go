package spacetime

import (
	"raftarium/netsim"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/outline"
)

// A window with too many events for single arrows shows bar charts instead: the rate of messages and losses above
// the lanes, and the rate of answered operations on each client's lane. The rates come from the samples of the
// run's outline. A sample has the totals since the start of the run, so a column shows the difference between two
// samples.

// counter selects one of the counters of a sample.
type counter func(*outline.Sample) uint64

func countMessages(s *outline.Sample) uint64 { return s.Messages }
func countLost(s *outline.Sample) uint64     { return s.Lost }

// volumeColumns has the samples at the edges of the columns: every stride-th one, and the last.
type volumeColumns struct {
	samples []outline.Sample
	stride  int
}

// each calls visit for each column in which a counter rises, with its rate.
func (c volumeColumns) each(count counter, visit func(from, to netsim.Time, rate float32)) {
	last := len(c.samples) - 1
	for i := 0; i < last; i += c.stride {
		a := &c.samples[i]
		b := &c.samples[min(i+c.stride, last)]
		if count(b) > count(a) {
			visit(a.At, b.At, float32(count(b)-count(a))/float32(max(b.At-a.At, 1)))
		}
	}
}

// volumeColumns divides the window into columns.
func (d *diagram) volumeColumns() volumeColumns {
	const (
		minWidth      = 6    // of a column, in points
		maxRectangles = 1500 // in all rows together, which limits the cost of a frame
	)
	// first and last are positions in all: the samples just before and just after the window, where those exist.
	all := outline.SamplesUntil(d.Outline, d.Events.End.At)
	first := max(len(outline.SamplesUntil(d.Outline, d.Window.From))-1, 0)
	last := min(len(outline.SamplesUntil(d.Outline, d.end)), len(all)-1)

	// A column covers stride intervals between samples. Double it until the columns are few enough.
	rows := outline.Clients(d.Outline) + 2 // with the messages and the losses
	maxColumns := min(d.plot.Area.W/minWidth, maxRectangles/float32(rows))
	stride := 1
	for float32((last-first)/stride) > maxColumns {
		stride *= 2
	}
	first -= first % stride // the columns stay the same while the window moves
	if first >= last {
		return volumeColumns{}
	}
	return volumeColumns{samples: all[first : last+1], stride: stride}
}

// drawVolumes draws the numbers of messages, losses and answered operations as columns.
func (d *diagram) drawVolumes() {
	columns := d.volumeColumns()
	grey := d.Theme.Down.Fade(0.6)
	caption := func(y float32, s string) {
		d.DrawLabel(d.plot, draw.Point{X: d.plot.Area.X, Y: y}, s, draw.Sans, d.Theme.Text)
	}

	if len(d.Events.Pages) == 0 { // otherwise the actions have this row
		height := d.Pt(actionsRowHeight - 6)
		d.drawVolumeRow(columns, d.y(0), height, grey, countMessages, countMessages)
		d.drawVolumeRow(columns, d.y(0), height, d.Theme.Danger, countLost, countMessages)
		caption(d.y(0), "messages")
	}

	named := false // only the first client's row gets a caption
	for _, n := range d.Rows.Nodes {
		id := int(facts.EndpointOf(n).Client)
		if id == 0 {
			continue
		}
		countDone := func(s *outline.Sample) uint64 {
			if id > len(s.Done) {
				return 0
			}
			return uint64(s.Done[id-1])
		}
		d.drawVolumeRow(columns, d.y(n), d.barHeight(), grey, countDone, countDone)
		if !named {
			caption(d.y(n), "answered operations")
			named = true
		}
	}
}

// drawVolumeRow draws the rates of the counter count as columns, in a row whose middle is at y. The highest rate
// of the counter scale has the full height. For example, losses are drawn on the scale of all messages.
func (d *diagram) drawVolumeRow(columns volumeColumns, y, height float32, c draw.Color, count, scale counter) {
	var highest float32
	columns.each(scale, func(_, _ netsim.Time, rate float32) { highest = max(highest, rate) })
	columns.each(count, func(from, to netsim.Time, rate float32) {
		x := d.plot.Edge(from)
		h := max(height*min(rate/highest, 1), 1)
		d.List.Rect(draw.Rect{X: x, Y: y + height/2 - h, W: max(d.plot.Edge(to)-x-1, 1), H: h}, 0, c)
	})
}
