package figures

import (
	"fmt"
	"slices"

	"raftarium/cmd/internal/article"
	"raftarium/cmd/internal/site/figures/rows"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
)

// This file connects a storyboard to package rows. It chooses the messages that get arrows, and the instants at which
// the film shows them.

// hasOnlyRows reports whether the figure has rows and no ring, so that the rows show the messages.
func (b *storyboard) hasOnlyRows() bool { return b.history != nil && !b.view.Cluster }

func (b *storyboard) rowOptions() rows.Options {
	o := rows.Options{View: b.view, RowParts: b.direction.RowParts, FirstBeat: b.earlierEvents}
	for _, n := range b.direction.Nodes {
		o.Nodes = append(o.Nodes, rows.Endpoint(n))
	}
	if o.Nodes == nil {
		for _, id := range b.direction.Servers {
			o.Nodes = append(o.Nodes, rows.Endpoint(article.Node{ID: id}))
		}
	}
	return o
}

// arrangeRows chooses the layouts that suit the tables of all frames.
func (b *storyboard) arrangeRows(tables []*rows.Table) {
	tables = slices.CompactFunc(tables, (*rows.Table).Equal)
	wide := float32(wideRows)
	if b.view.Cluster {
		wide -= b.clusterWidth() + wideMargin
	}
	b.wide.rows = rows.Arrange(b.rowOptions(), tables, wide, false)
	b.narrow.rows = rows.Arrange(b.rowOptions(), tables, narrowRows, true)
}

// excessOfRows returns the width that the rows need beyond that of a usual picture.
func (f *figure) excessOfRows(narrow bool) float32 {
	switch {
	case f.wide.rows == nil:
		return 0
	case narrow:
		return f.narrow.rows.Width - narrowRows
	}
	return max(f.wide.rows.Width-wideRows, 0)
}

func (f *figure) rowsPart(contents *frame, narrow bool) part {
	layout := f.logLayout(narrow).rows
	return part{maxWidth: wideFigure + f.excessOfRows(narrow), height: layout.Height, paint: func(frame scene.Frame, area draw.Rect) {
		corner := draw.Point{X: area.X, Y: area.Y}
		layout.Draw(frame.List, frame.Options.Theme, contents.table, corner)
		if contents.targets != nil {
			contents.targets.addRows(layout.ServerRects(contents.table), corner)
		}
	}}
}

// tableOfBeat returns the rows of a beat whose marks are true, or nil for a figure without rows.
func (b *storyboard) tableOfBeat(v *cluster.View, beat int) *rows.Table {
	if b.history == nil {
		return nil
	}
	return b.history.Describe(rows.Moment{View: v, Messages: b.markedArrows(beat), Marks: b.direction.Beats[beat].Marks})
}

// unmarkedTable returns the rows without marks and messages, or nil for a figure without rows.
func (b *storyboard) unmarkedTable(v *cluster.View) *rows.Table {
	if b.history == nil {
		return nil
	}
	return b.history.Describe(rows.Moment{View: v, Moving: true})
}

// tableOnTheWay returns the rows of an instant before a beat, or nil for a figure without rows. A message that the beat
// marks keeps its arrow after it has arrived.
func (b *storyboard) tableOnTheWay(v *cluster.View, beat int) *rows.Table {
	if !b.hasOnlyRows() {
		return b.unmarkedTable(v)
	}
	marked := b.markedArrows(beat)
	shown := slices.DeleteFunc(b.arrowsBefore(beat), func(m *rows.Message) bool {
		return v.Now < m.Sent || (m.End <= v.Now && !slices.Contains(marked, m))
	})
	return b.history.Describe(rows.Moment{View: v, Messages: shown, Moving: true, Since: b.instantBefore(beat)})
}

// instantBefore returns the time of the last beat that comes earlier than a beat, or 0.
func (b *storyboard) instantBefore(beat int) netsim.Time {
	beats := b.direction.Beats
	for _, earlier := range slices.Backward(beats[:beat]) {
		if instantOf(earlier) < instantOf(beats[beat]) {
			return instantOf(earlier)
		}
	}
	return 0
}

// arrowsOf returns the messages that a mark of a beat names.
func (b *storyboard) arrowsOf(m article.Mark, beat int) (arrows []*rows.Message, err error) {
	from := rows.Endpoint(m.Nodes[0])
	for _, receiver := range m.Nodes[1:] {
		to := rows.Endpoint(receiver)
		latest := b.history.Traffic.Latest(from, to, b.instantBefore(beat), instantOf(b.direction.Beats[beat]))
		if latest == nil {
			return nil, fmt.Errorf("no message from %v to %v has been in flight since the beat before", from, to)
		}
		arrows = append(arrows, latest)
	}
	return arrows, nil
}

func (b *storyboard) markedArrows(beat int) (arrows []*rows.Message) {
	for _, m := range b.direction.Beats[beat].Marks {
		if m.Kind == article.MarkMessages && b.hasOnlyRows() {
			named, _ := b.arrowsOf(m, beat) // mark reports the error
			arrows = append(arrows, named...)
		}
	}
	return arrows
}

// arrowsBefore returns the messages of the passage to a beat: those that bring news on the way, and those that it marks.
func (b *storyboard) arrowsBefore(beat int) []*rows.Message {
	arrows := b.history.Traffic.News(b.instantBefore(beat), instantOf(b.direction.Beats[beat]))
	for _, m := range b.markedArrows(beat) {
		if !slices.Contains(arrows, m) {
			arrows = append(arrows, m)
		}
	}
	return arrows
}

// followArrows plays a session up to a beat, and returns the instants of its frames: even steps while an arrow's message
// is in flight, and otherwise one after each group of events.
func (b *storyboard) followArrows(s *cluster.Session, beat int) (instants []netsim.Time) {
	const framesOfFlight = 18
	now := s.Now()
	end := instantOf(b.direction.Beats[beat])
	events := eventInstants(s, end)
	arrows := b.arrowsBefore(beat)

	for now < end {
		next := end
		inFlight := false
		for _, m := range arrows {
			if m.Sent <= now && now < m.End {
				step := max(m.End.Sub(m.Sent)/framesOfFlight, shortestStep)
				next = min(next, now.Add(step))
				inFlight = true
			} else if now < m.Sent {
				next = min(next, m.Sent)
			}
		}
		if later, _ := slices.BinarySearch(events, now+1); !inFlight && later < len(events) {
			next = min(next, events[later])
		}
		if group, _ := slices.BinarySearch(events, next); group < len(events) && events[group].Sub(next) <= settleTime {
			next = events[group] // a frame in the middle of a group would show an overwrite before its first step
		}
		now = next
		instants = append(instants, now)
	}
	return thinnedOut(instants, int(longestPassage/frameTime))
}

// drawRingNotes draws the words of the marks on servers of the ring: above each server, or else below it.
func drawRingNotes(frame scene.Frame, g *scene.Geometry, area draw.Rect, notes []article.Mark) {
	const height, distance = 18, 9
	theme := frame.Options.Theme
	for _, m := range notes {
		colour := theme.Accent
		if m.Wrong {
			colour = theme.Danger
		}
		for _, n := range m.Nodes {
			at, isServer := g.ServerPos(rows.Endpoint(n).Server)
			if !isServer {
				continue
			}
			box := draw.Rect{Y: at.Y - g.Radius - distance - height, W: rows.NoteWidth(m.Words), H: height}
			tip := draw.Point{X: at.X, Y: at.Y - g.Radius - distance/2}
			if box.Y < area.Y {
				box.Y = at.Y + g.Radius + distance
				tip.Y = at.Y + g.Radius + distance/2
			}
			box.X = max(min(at.X-box.W/2, area.X+area.W-box.W), area.X)
			rows.DrawNote(frame.List, theme, m.Words, box, tip, colour)
		}
	}
}
