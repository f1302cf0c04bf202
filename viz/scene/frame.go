// Package scene turns a view of a cluster (cluster.View) into a drawing (draw.List) and a tree of
// roles (ui.Tree): the stage with servers, links, messages and clients, the log grid, the keys, the
// inspector, the narration, the timeline and the verdict.
//
// All output is a function of a view, an area, options and a theme. There is no input, no state, no
// clock and no window, so that all of it is tested without a display. A [Scratch] keeps memory and
// texts for reuse. It changes the cost of a frame and never its contents.
package scene

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// Options configure all parts of the scene.
type Options struct {
	// Theme is the palette; nil is ui.Dark.
	Theme *ui.Theme
	// Type is the scale of all text and of the shapes that depend on it. 0 is 1.
	Type float32
	// Narrow selects the layout of a phone. Touch enlarges hit areas from 24 to 44 points.
	Narrow, Touch bool
	// Selected is the thing in the inspector, which has a ring. Hover is the thing under the
	// pointer, which is highlighted.
	Selected, Hover Thing
	// HoverID is the ID of the node under the pointer. It highlights a button.
	HoverID string
	// Event is the last event of the selected thing: the event of a server or client, the loss of a
	// message, or the event that added a log entry. It is zero if there is none.
	Event netsim.Record
	// Labels writes the contents of messages beside them, where there is room. Switch it off if
	// time passes too fast for reading.
	Labels bool
	// Fade is the virtual time for which a lost message stays visible; 0 is 300 ms.
	Fade time.Duration
	// Ring contains the places of servers that move along the ring. The other servers, usually all
	// of them, are evenly distributed.
	Ring []Turn
	// Hint is a line at the foot of the stage with the possible actions, or "".
	Hint string
	// Won is the note of an election that the stage announces, or the zero Note.
	Won cluster.Note
	// Causes are the servers, clients, messages and cells that led to a violation. Each has a mark.
	Causes []Thing
	// Asking omits the remarks on quorums and logs, which would answer an open question.
	Asking bool
	// Whole narrows the cells so that short logs show from index 1, and omits the match and next indices.
	Whole bool
}

// Frame draws one picture. Set the exported fields and call the method of each part with its area.
// The methods append to List and Tree. A Frame is used once.
type Frame struct {
	View    *cluster.View
	Options Options
	List    *draw.List
	Tree    *ui.Tree
	// Scratch is memory that the caller reuses from frame to frame. nil allocates new memory.
	Scratch *Scratch
}

// Scratch is memory that successive frames share. The zero Scratch is ready for use. It must not be
// copied.
type Scratch struct {
	texts      texts
	kept       texts // the texts of sayings, kept separately so that they do not keep other texts in memory
	sayings    map[uint64]*said
	fresh      []said // not in use yet
	geometry   Geometry
	taken      []draw.Rect
	ways       []way
	points     []draw.Point
	more       []draw.Point
	sides      []side
	cuts       cutTable
	bands      [][]draw.Point // the middle lines of the bands, cut from bandPoints
	bandPoints []draw.Point
	labels     []label
	spots      []spot
	cells      map[*byte]string
	lines      []string
	rows       []row
	clients    []*cluster.ClientView
	slideView  cluster.View
	links      *linkNames
	things     []thingNode
	instants   []instantNode
}

//go:noinline
func (f *Frame) scratch() *Scratch {
	if f.Scratch == nil {
		f.Scratch = new(Scratch)
	}
	return f.Scratch
}

func (f *Frame) theme() *ui.Theme {
	if f.Options.Theme == nil {
		return &ui.Dark
	}
	return f.Options.Theme
}

// ink returns the colour of a term for thin shapes. On a light background it darkens bright
// colours, so that a yellow ring is visible. Filled shapes use the original colour.
func (f *Frame) ink(c draw.Color) draw.Color {
	th := f.theme()
	if luma(th.Background) < 0.5 {
		return c
	}
	return c.Mix(th.Text&^0xff|c&0xff, max(luma(c)-0.48, 0)*0.75)
}

// luma returns the brightness of a colour, from 0 to 1.
func luma(c draw.Color) float32 {
	return (0.2126*float32(c>>24) + 0.7152*float32(c>>16&0xff) + 0.0722*float32(c>>8&0xff)) / 255
}

// pt scales a length by Options.Type.
//
//go:noinline
func (f *Frame) pt(x float32) float32 { return f.Options.pt(x) }

func (o *Options) pt(x float32) float32 {
	if o.Type > 0 {
		return x * o.Type
	}
	return x
}

// hit returns the minimum side of a hit area, in points.
func (o *Options) hit() float32 {
	if o.Touch {
		return 44
	}
	return 24
}

// The font sizes at scale 1.
const (
	sizeBody  = 13
	sizeLabel = 11
	sizeNote  = 12
	sizeSmall = 10
)

// text draws one line at p. size is at scale 1.
func (f *Frame) text(p draw.Point, s string, font draw.Font, size float32, align draw.Align, c draw.Color) {
	if s != "" {
		f.List.Text(p, s, font, f.pt(size), align, c)
	}
}

// width returns the width of s in points. size is at scale 1.
func (f *Frame) width(s string, font draw.Font, size float32) float32 {
	return text.Width(font, f.pt(size), s)
}

// textRect returns the rectangle of a line of text, anchored as in List.Text.
func (f *Frame) textRect(p draw.Point, w, size float32, align draw.Align) draw.Rect {
	h := f.pt(size) * 1.25
	switch align {
	case draw.Center:
		p.X -= w / 2
	case draw.Right:
		p.X -= w
	}
	return draw.Rect{X: p.X, Y: p.Y - h/2, W: w, H: h}
}

// fit shortens s to the width w. It cuts after a word if possible and adds an ellipsis.
func (f *Frame) fit(s string, font draw.Font, size, w float32) string {
	size = f.pt(size)
	if n, _ := text.Fit(font, size, s, w); n == len(s) {
		return s
	}
	n, _ := text.Fit(font, size, s, w-text.Advance(font, size, '…'))
	if n == 0 {
		return ""
	}
	return f.scratch().texts.begin().str(s[:text.WordEnd(s, n)]).str(text.Ellipsis).end()
}

// fitEnds shortens s to the width w by cutting its middle, because similar names usually differ at
// the end.
func (f *Frame) fitEnds(s string, font draw.Font, size, w float32) string {
	if f.width(s, font, size) <= w {
		return s
	}
	end := tail(s, 4)
	begin, _ := text.Fit(font, f.pt(size), s, w-f.width(end, font, size)-text.Advance(font, f.pt(size), '…'))
	if begin == 0 || begin+len(end) >= len(s) {
		return f.fit(s, font, size, w)
	}
	return f.scratch().texts.begin().str(s[:begin]).str(text.Ellipsis).str(end).end()
}

// head draws the heading of a panel.
func (f *Frame) head(p draw.Point, s string) {
	f.text(p, s, draw.SansBold, sizeLabel, draw.Left, f.theme().Dim)
}

// take marks a rectangle as occupied for texts that are placed later.
func (s *Scratch) take(r draw.Rect) { s.taken = append(s.taken, r) }

// way is a line on the stage that texts avoid.
type way struct{ a, b draw.Point }

// keep marks a line that texts placed later must avoid.
func (s *Scratch) keep(line ...draw.Point) {
	for i := 1; i < len(line); i++ {
		s.ways = append(s.ways, way{line[i-1], line[i]})
	}
}

// freeAround reports whether r and a margin of d around it are free.
func (s *Scratch) freeAround(r draw.Rect, d float32) bool {
	return s.free(inset(r, -d))
}

// free reports whether r overlaps no occupied rectangle and no marked line.
func (s *Scratch) free(r draw.Rect) bool {
	for _, t := range s.taken {
		if r.X < t.X+t.W && t.X < r.X+r.W && r.Y < t.Y+t.H && t.Y < r.Y+r.H {
			return false
		}
	}
	for _, w := range s.ways {
		if touches(r, w.a, w.b) {
			return false
		}
	}
	return true
}

// inside reports whether r is inside area.
func inside(r, area draw.Rect) bool {
	return r.X >= area.X && r.Y >= area.Y && r.X+r.W <= area.X+area.W && r.Y+r.H <= area.Y+area.H
}

// around returns a square with its middle at p. It moves the square into area.
func around(p draw.Point, side float32, area draw.Rect) draw.Rect {
	return centred(draw.Rect{W: side, H: side}, p, area)
}

// centred moves the middle of r to p, and then r into area.
func centred(r draw.Rect, p draw.Point, area draw.Rect) draw.Rect {
	r.X = max(min(p.X-r.W/2, area.X+area.W-r.W), area.X)
	r.Y = max(min(p.Y-r.H/2, area.Y+area.H-r.H), area.Y)
	return r
}
