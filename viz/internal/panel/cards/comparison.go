package cards

import (
	"raftarium/internal/words"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/caption/entrytext"
	"raftarium/viz/internal/widget"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// This file draws the evidence that accompanies a card's text: either a comparison or a session table row. Both are
// drawn as a strip of columns, each with a heading and a body:
//
//	S7's last entry       S3's last entry  |  S3 votes for S7?
//	[    term 3    ]  <  [    term 4    ]  |      No

// StopHeight is the height that a lesson reserves for its comparisons, at scale 1.
const StopHeight = 65

// Strip and heading heights, at scale 1.
const (
	stripHeight   = 50
	headingHeight = 17
)

// density says how tightly a strip is packed. Each level builds on the previous one.
type density uint8

const (
	roomy   density = iota
	tight           // narrow bodies
	terse           // short headings
	stacked         // each group's slots in two rows
)

// strip is a row of columns that has been measured but not positioned. The zero value draws nothing.
type strip struct {
	c       widget.Surface
	scale   float32
	density density
	columns []column
	width   float32
}

type column struct {
	heading  string
	width    float32
	drawBody func(draw.Rect) // may be nil
}

// fitStrip returns the least dense strip for t that fits in maxWidth. The strip is empty if nothing fits or t has no
// evidence.
func fitStrip(c widget.Surface, t *entrytext.Text, scale, maxWidth float32) *strip {
	for density := roomy; density <= stacked; density++ {
		s := &strip{c: c, scale: scale, density: density}
		if t.Comparison != nil {
			s.addComparison(t.Comparison)
		} else if t.Session != nil {
			s.addSession(t.Session)
		}
		if s.width <= maxWidth {
			return s
		}
	}
	return &strip{}
}

// length picks a length according to the strip's density, and scales it.
func (s *strip) length(ifRoomy, otherwise float32) float32 {
	if s.density == roomy {
		return ifRoomy * s.scale
	}
	return otherwise * s.scale
}

// add appends a column wide enough for both its heading and a body of the given width.
func (s *strip) add(h entrytext.Heading, width float32, drawBody func(draw.Rect)) {
	heading := h.Full
	if s.density >= terse {
		heading = h.Short
	}
	width = max(width, text.Width(draw.Sans, minFontSize*s.scale, heading)+s.length(10, 3))
	s.columns = append(s.columns, column{heading, width, drawBody})
	s.width += width
}

// boxWidth returns the width of a box around line.
func (s *strip) boxWidth(line string) float32 {
	return text.Width(draw.SansBold, s.length(14, 12), line) + s.length(28, 6)
}

func (s *strip) write(r draw.Rect, line string, font draw.Font, ink draw.Color) {
	s.c.List.Text(r.Center(), line, font, s.length(14, 12), draw.Center, ink)
}

// draw draws the strip in the middle of r.
func (s *strip) draw(r draw.Rect) {
	r = widget.MiddleRow(r, stripHeight*s.scale, 0)
	widget.CutLeft(&r, (r.W-s.width)/2)
	for _, col := range s.columns {
		body := widget.CutLeft(&r, col.width)
		above := widget.CutTop(&body, headingHeight*s.scale)
		if col.heading != "" {
			s.c.List.Text(above.Center(), col.heading, draw.Sans, minFontSize*s.scale, draw.Center, s.c.Theme.Dim)
		}
		if col.drawBody != nil {
			col.drawBody(body)
		}
	}
}

func (s *strip) addComparison(c *entrytext.Comparison) {
	var none entrytext.Heading
	th := s.c.Theme
	for _, g := range c.Groups {
		s.add(g.Heading, s.slotPitch()*float32(s.slotsPerRow(g)), func(r draw.Rect) { s.drawSlots(r, g) })
		s.add(none, s.length(12, 3), nil)
	}
	for i, side := range c.Sides {
		if i > 0 {
			s.add(none, s.length(38, 18), func(r draw.Rect) { s.drawSigns(r, c.Signs) })
		}
		s.add(side.Heading, s.boxWidth(side.Lines[len(side.Lines)-1]), func(r draw.Rect) { s.drawSide(r, side, len(c.Signs)) })
	}
	s.add(none, s.length(28, 7), func(r draw.Rect) {
		s.c.List.Rect(draw.Rect{X: r.Center().X, Y: r.Y - minFontSize*s.scale, W: 1, H: r.H + minFontSize*s.scale}, 0, th.Line)
	})
	width := s.length(64, 46)
	if c.Forbidden {
		width = text.Width(draw.SansBold, minFontSize*s.scale, forbiddenLabel) + s.length(10, 2)
	}
	s.add(c.Question, width, func(r draw.Rect) { s.drawAnswer(r, c) })
}

// forbiddenLabel stands below an answer that Raft doesn't allow.
const forbiddenLabel = "forbidden"

func (s *strip) drawAnswer(r draw.Rect, c *entrytext.Comparison) {
	th := s.c.Theme
	switch {
	case c.Answer == "":
		s.write(r, "in flight", draw.Sans, th.Dim)
	case c.Forbidden:
		label := widget.CutBottom(&r, (minFontSize+2)*s.scale)
		s.c.List.Text(r.Center(), c.Answer, draw.SansBold, 18*s.scale, draw.Center, th.Danger)
		s.c.List.Text(label.Center(), forbiddenLabel, draw.SansBold, minFontSize*s.scale, draw.Center, th.Danger)
	default:
		s.c.List.Text(r.Center(), c.Answer, draw.SansBold, 21*s.scale, draw.Center, s.inkFor(c.Answer == entrytext.Yes))
	}
}

// inkFor returns the colour for a comparison sign or an answer. A refusal isn't a fault, so it isn't red.
func (s *strip) inkFor(favourable bool) draw.Color {
	if favourable {
		return s.c.Theme.OK
	}
	return s.c.Theme.Warning
}

// drawSide draws one side of a comparison. If the side has a term, lines with a comparison sign are bold.
func (s *strip) drawSide(r draw.Rect, side entrytext.Side, signs int) {
	th := s.c.Theme
	if color := th.Term(side.Term); side.Term != 0 {
		s.c.List.Box(r, 6*s.scale, th.Panel.Mix(color, 0.25), color, 1.5)
	} else {
		s.c.List.Box(r, 6*s.scale, th.Raised, th.Line, 1)
	}
	r = r.Inset(2)
	height := r.H / float32(len(side.Lines))
	for i, line := range side.Lines {
		font := draw.Sans
		if i < signs && side.Term != 0 {
			font = draw.SansBold
		}
		s.write(widget.CutTop(&r, height), line, font, th.Text)
	}
}

// drawSigns stacks the comparison signs vertically. A lone sign is drawn larger.
func (s *strip) drawSigns(r draw.Rect, signs []string) {
	for i, sign := range signs {
		height := r.H / float32(len(signs))
		at := draw.Point{X: r.Center().X, Y: r.Y + height*(float32(i)+0.5)}
		s.c.List.Text(at, sign, draw.SansBold, min(s.length(30, 22), height), draw.Center, s.inkFor(sign == "=" || sign == ">"))
	}
}

func (s *strip) slotPitch() float32 { return s.length(50, 25) }

func (s *strip) slotsPerRow(g entrytext.Group) int {
	if s.density == stacked {
		return (len(g.Slots) + 1) / 2
	}
	return len(g.Slots)
}

// drawSlots draws the servers that have acknowledged an entry. As in the cluster view, the leader is filled and
// followers are outlined.
func (s *strip) drawSlots(r draw.Rect, g entrytext.Group) {
	th := s.c.Theme
	perRow := s.slotsPerRow(g)
	widget.CutLeft(&r, (r.W-s.slotPitch()*float32(perRow))/2)
	if perRow < len(g.Slots) {
		r.H = r.H/2 + 1 // the slots' margins can overhang
	} else {
		r = widget.MiddleRow(r, s.length(30, 25), 0)
	}

	for i, id := range g.Slots {
		x := r.X + s.slotPitch()*float32(i%perRow)
		y := r.Y + r.H*float32(i/perRow)
		slot := draw.Rect{X: x, Y: y, W: s.slotPitch(), H: r.H}.Inset(s.length(2, 1))
		switch id {
		case raft.None:
			s.c.List.DashedBox(slot, slot.H/2, 0, th.Dim, 1.25, 4, 3)
		case g.Leader:
			s.c.List.Rect(slot, slot.H/2, th.Term(g.Term))
			s.write(slot, words.Name(id), draw.SansBold, th.OnTerm)
		default:
			s.c.List.Box(slot, slot.H/2, th.Panel, th.Term(g.Term), 2)
			s.write(slot, words.Name(id), draw.SansBold, th.Text)
		}
	}
}

func (s *strip) addSession(row *entrytext.SessionRow) {
	th := s.c.Theme
	cell := func(full, short, value string, fill, ink draw.Color) {
		s.add(entrytext.Heading{Full: full, Short: short}, s.boxWidth(value), func(r draw.Rect) {
			s.c.List.Rect(r.Inset(1), 4*s.scale, fill)
			s.write(r, value, draw.SansBold, ink)
		})
		s.add(entrytext.Heading{}, 0, nil)
	}
	cell(row.Server+"'s session table", row.Server+"'s table", row.Client, th.Raised, th.Text)
	cell("request", "request", row.Request, th.OK, th.Background)
	cell("saved reply", "reply", row.Reply, th.OK, th.Background)
}

// addEvidenceNode describes t's evidence to screen readers, even if there was no space to draw it.
func addEvidenceNode(c widget.Surface, prefix string, t *entrytext.Text, r draw.Rect) {
	if t.Comparison != nil {
		c.Add(ui.Node{ID: prefix + "/comparison", Role: ui.RoleText, Label: t.Comparison.Name, Value: t.Comparison.String(), Rect: r})
	} else if row := t.Session; row != nil {
		value := "client " + row.Client + ", request " + row.Request + ", saved reply " + row.Reply
		c.Add(ui.Node{ID: prefix + "/session", Role: ui.RoleText, Label: row.Server + "'s session table", Value: value, Rect: r})
	}
}

// DrawAtStop draws a lesson's comparison under a divider, with its name on the left.
func DrawAtStop(c widget.Surface, r draw.Rect, scale float32, comparison *entrytext.Comparison) {
	t := &entrytext.Text{Comparison: comparison}
	r = widget.MiddleRow(r, r.H, cardPadding*scale)
	addEvidenceNode(c, "lesson", t, r)
	line := widget.CutTop(&r, 1)
	name := widget.CutLeft(&r, 52*scale)
	s := fitStrip(c, t, scale, r.W)
	if s.width == 0 {
		return
	}

	c.List.Rect(line, 0, c.Theme.Line)
	at := draw.Point{X: name.X, Y: name.Center().Y + headingHeight*scale/2}
	c.List.Text(at, comparison.Name, draw.SansBold, 14*scale, draw.Left, c.Theme.Dim)
	s.draw(widget.CutLeft(&r, s.width))
}
