package bugreport

import (
	"cmp"
	"slices"

	"raftarium/internal/teach/bug"
	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// eventList lets the user pick one of the events up to a bug's violation. It lists the bug's own run, which is the one
// that is graded, even if the user has since changed the run on the screen.
type eventList struct {
	all, causes []event
	problem     string // why there are no events, or ""
	onlyCauses  bool
	needsScroll bool // the next layout pass scrolls to the chosen event, or else to the playhead

	// heights holds the shown rows' heights at measuredWidth. It's cached because a run can have 10,000 events.
	heights       []float32
	measuredWidth float32
}

type event struct {
	id   netsim.EventID
	at   netsim.Time
	text string
}

// eventListIn holds the inputs to eventList.draw.
type eventListIn struct {
	chosen, playhead netsim.EventID
	pick             func(netsim.EventID)
}

// Dimensions of an event's row, in points.
const (
	numberWidth  = 46
	timeWidth    = 60
	eventPadding = 6
)

func newEventList(code *cluster.Code, b *cluster.Bug) *eventList {
	solved, err := bug.Solve(*code, b)
	if err != nil {
		return &eventList{problem: names.Sentence(err.Error())}
	}

	l := new(eventList)
	for _, record := range solved.Trace() {
		e := event{id: record.ID, at: record.At, text: cluster.Describe(&record)}
		if record.Cause != 0 {
			e.text += " (caused by " + names.Event(record.Cause) + ")"
		}
		if e.id == solved.Violation.Event {
			e.text += ". The violation happens here."
		}
		l.all = append(l.all, e)
		if solved.InChain(e.id) {
			l.causes = append(l.causes, e)
		}
	}
	return l
}

// description returns the text of an event, or "" if the run has no such event.
func (l *eventList) description(id netsim.EventID) string {
	if id == 0 || id > netsim.EventID(len(l.all)) {
		return ""
	}
	return l.all[id-1].text
}

// reveal makes the next layout pass show the chosen event, which is 0 if there is none.
func (l *eventList) reveal(chosen netsim.EventID) {
	l.needsScroll = true
	isCause := slices.ContainsFunc(l.causes, func(e event) bool { return e.id == chosen })
	if l.onlyCauses && chosen != 0 && !isCause {
		l.filter(false)
	}
}

func (l *eventList) filter(onlyCauses bool) {
	l.onlyCauses = onlyCauses
	l.heights = nil
	l.needsScroll = true
}

func (l *eventList) shown() []event {
	if l.onlyCauses {
		return l.causes
	}
	return l.all
}

func (l *eventList) draw(c widget.Surface, d *widget.Dialog, r draw.Rect, in eventListIn) {
	const minRowsWithHelp = 7
	if l.problem != "" || r.H > minRowsWithHelp*c.ControlHeight() {
		help := l.help(c.Touch)
		height := c.Paragraph(r, help, draw.Sans, ui.SizeBody, c.Theme.Dim)
		c.Add(ui.Node{ID: "told/0", Role: ui.RoleStatus, Label: help, Rect: widget.CutTop(&r, height+paragraphGap)})
	}
	if len(l.causes) > 0 {
		l.drawFilters(c, widget.CutTop(&r, c.ControlHeight()))
		widget.CutTop(&r, paragraphGap)
	}

	l.measure(c, r.W-scrollbarGutter-numberWidth-timeWidth)
	if l.needsScroll {
		l.needsScroll = false
		d.ScrollY = l.offsetOf(cmp.Or(in.chosen, in.playhead)) - r.H/2
	}
	d.List(c, r, "answers", "Events", l.heights, func(i int, r draw.Rect) {
		e := l.shown()[i]
		id := c.On("answer/event/"+names.Event(e.id), thenScrollToTop(d, func() { in.pick(e.id) }))
		c.Button(r, ui.Button{ID: id, Name: "Event " + names.Event(e.id), Value: e.text, Kind: ui.Quiet, Selected: e.id == in.chosen})
		l.drawEvent(c, r, e)
	})
}

func (l *eventList) help(touch bool) string {
	switch {
	case l.problem != "":
		return l.problem
	case l.onlyCauses:
		return "These events led to the violation. If none is wrong, look at all events."
	case touch:
		return "Tap the first event that a server or client handles wrongly. The list ends at the violation."
	}
	return "Click the first event that a server or client handles wrongly, or type its number. The list ends at the violation."
}

func (l *eventList) drawFilters(c widget.Surface, row draw.Rect) {
	all := "All " + words.Count(len(l.all), "event")
	c.ButtonInRow(&row, ui.Button{ID: c.On("answer/events/all", func() { l.filter(false) }), Label: all, Selected: !l.onlyCauses})
	c.ButtonInRow(&row, ui.Button{ID: c.On("answer/events/causes", func() { l.filter(true) }), Label: "Only the causes", Selected: l.onlyCauses})
}

// measure updates l.heights for texts of the given width.
func (l *eventList) measure(c widget.Surface, width float32) {
	if l.heights == nil || l.measuredWidth != width || c.Translations != nil { // a translation can arrive at any time
		l.measuredWidth = width
		l.heights = nil
		for _, e := range l.shown() {
			l.heights = append(l.heights, c.ParagraphHeight(width, e.text, draw.Sans, ui.SizeBody)+2*eventPadding)
		}
	}
	least := c.ControlHeight() // it grows at the first touch
	for i, height := range l.heights {
		l.heights[i] = max(height, least)
	}
}

// offsetOf returns the height of the shown rows before event id.
func (l *eventList) offsetOf(id netsim.EventID) (offset float32) {
	for i, e := range l.shown() {
		if e.id < id {
			offset += l.heights[i]
		}
	}
	return offset
}

func (l *eventList) drawEvent(c widget.Surface, r draw.Rect, e event) {
	y := r.Center().Y
	c.Text(draw.Point{X: r.X + numberWidth - 8, Y: y}, names.Event(e.id), draw.SansBold, ui.SizeBody, draw.Right, 0, c.Theme.Accent)
	c.Text(draw.Point{X: r.X + numberWidth, Y: y}, words.InSeconds(e.at.Duration()), draw.Sans, ui.SizeSmall, draw.Left, 0, c.Theme.Dim)

	height := c.ParagraphHeight(l.measuredWidth, e.text, draw.Sans, ui.SizeBody)
	text := draw.Rect{X: r.X + numberWidth + timeWidth, Y: y - height/2, W: l.measuredWidth}
	c.Paragraph(text, e.text, draw.Sans, ui.SizeBody, c.Theme.Text)
}
