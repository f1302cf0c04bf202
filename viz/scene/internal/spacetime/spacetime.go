// Package spacetime draws servers and clients as lanes along the time, and messages as arrows between them.
package spacetime

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/chart"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/outline"
	"raftarium/viz/scene/internal/plot"
	"raftarium/viz/ui"
)

// SpaceTime is the input of the space-time view.
type SpaceTime struct {
	Window plot.Window
	// Outline shows the parts that Events does not cover.
	Outline *outline.Timeline
	// Events has the events of the window. Without pages, only its End is used.
	Events chart.Range
	Rows   outline.Rows
	// Top is the scroll position, if not all lanes have room.
	Top float32
	// Cone highlights the causal past and future of an event.
	Cone chart.Cone
	// Chain is the story of a violation. All other events are faint, unless there is a cone.
	Chain []story.Line
	// Hover is the element under the pointer, and Open that of the open story.
	Hover, Open story.Subject
	// Passes selects the messages that are not faint. nil selects all.
	Passes func(*chart.Event) bool
	// Title, if not "", adds a heading and a legend, for a picture that stands alone.
	Title string
}

// diagram draws one frame of the space-time view.
type diagram struct {
	plot.Plotter
	View *cluster.View
	*SpaceTime
	p          *plot.Plot
	top, pitch float32
	end        netsim.Time // the last time that is drawn
	exact      bool        // Events covers the window
	crowd      float32     // events for each point of the width
	splits     []chart.Split
	drawn      []*chart.Event // the messages that may get a label
}

// Above these values of diagram.crowd, arrows have no heads, and routine messages are left out.
const (
	crowdHeads  = 0.6
	crowdArrows = 1.8
)

// Draw draws the view, and describes its layout in p. The cost of a frame does not grow with the window: a long
// one has less detail.
func Draw(cv *canvas.Canvas, v *cluster.View, area draw.Rect, in *SpaceTime, p *plot.Plot) {
	const names, phoneNames = 72, 42
	d := diagram{Plotter: plot.Plotter{Canvas: cv, Now: v.Now}, View: v, SpaceTime: in, p: p}
	d.end = min(in.Window.To, in.Events.End.At)
	d.Tree.Add(ui.Node{ID: "stage", Role: ui.RoleGroup, Label: "Space-time", Rect: area})
	d.List.Clip(area)

	area.Y += 4
	area.H -= 4
	d.heading(&area)
	if in.Title != "" {
		d.legend(&area)
	}
	if d.Narrow {
		d.Begin(p, area, in.Window, d.Pt(phoneNames))
	} else {
		d.Begin(p, area, in.Window, d.Pt(names))
	}
	d.chooseDetail()
	d.arrangeLanes()
	d.names(area.X)
	d.bandLabels(area.X)
	d.Scrollbar(p, in.Top)

	d.List.Clip(p.Area)
	d.drawLayers()
	d.List.Clip(draw.Rect{})
	d.list()
}

// drawLayers draws the plot from back to front. Labels take their room in this order too.
func (d *diagram) drawLayers() {
	d.cuts()
	d.cone()
	d.serverLanes()
	if d.p.Coarse && len(d.Chain) == 0 {
		d.volumes()
	}
	d.arrows()
	d.Playhead(d.p, !d.focused())
	d.operations()
	d.marks()
	d.cutLinks(d.cutLabel)
	d.terms()
	d.arrowLabels()
	d.focus()
}

// heading names the violation of a chain, or else writes the title.
func (d *diagram) heading(area *draw.Rect) {
	switch {
	case len(d.Chain) > 0:
		d.Heading(area, "space/violation", "Causes of the "+d.Chain[len(d.Chain)-1].Text, d.chainDetail(), d.Theme.Danger)
	case d.Title != "":
		t := d.Texts.Begin().Str(d.Title).Str(" · ").Clock(d.Window.From).Str(" s to ").Clock(max(d.end, d.Window.From)).Str(" s")
		d.Heading(area, "space/title", t.End(), "", d.Theme.Text)
	}
}

// chainDetail describes the violation, and the last effect of a missing rule.
func (d *diagram) chainDetail() string {
	t := d.Texts.Begin().Str(d.Chain[len(d.Chain)-1].Detail)
	for _, l := range slices.Backward(d.Chain) {
		if l.Kind == story.Departed {
			return t.Str(".\nAt ").Clock(l.At).Str(" s, ").Str(l.Text).Str(". ").Str(l.Detail).End()
		}
	}
	return t.End()
}
