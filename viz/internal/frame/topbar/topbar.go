// Package topbar draws the top bar: the title, the view tabs, the checkers' verdict and the main menu. It's stateless,
// and [Draw] is the entry point.
package topbar

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// Node IDs of the menu buttons.
const (
	MenuID  = "menu/program"
	ViewsID = "views/more" // replaces the tabs in a narrow window
)

// LessonsID is the node ID of the Lessons button. Like the title, it opens the library.
const LessonsID = "top/lessons"

// View describes the tab for one of the main views.
type View struct {
	Node, Label string // the tab's node ID and label
	Command     string // the command that supplies its shortcut
}

// In holds the inputs to [Draw].
type In struct {
	Commands    *widget.Commands
	Code        Code
	Title       string // the run's title
	Highlighted string // node ID of the primary button, or ""
	Narrow      bool   // use the phone layout
	HasTurns    bool   // the run has a turn-based task, such as a puzzle
	LargeType   bool   // large type is on, so show a button to turn it off
	HidesRun    bool   // the screen isn't showing the run, so leave out its views and verdict
	TestFailed  bool   // show a test failure instead of the verdict

	Views   []View
	Offered int // only Views[:Offered] currently have tabs
	Current int // the index of the open view

	// HidesTools leaves only the title, the menu, any puzzle progress and the link to free play.
	HidesTools bool
	SkipsStops bool // the link to free play skips stops that the user has not seen

	// DrawDots draws the user's progress in the puzzles, and needs DotsWidth. It's nil outside a puzzle.
	DrawDots  func(r draw.Rect)
	DotsWidth float32
}

// Bar dimensions, in points.
const (
	phoneMargin = 4
	margin      = 24
	menuShift   = 8 // extends the menu button so that its icon aligns with the margin
	dotsMargin  = 24

	minTitleWidth = 100                 // reserved for the run's title
	titleAndName  = 2.4 * minTitleWidth // above this width, the program name precedes the title
	titleAsIcon   = 0.7 * minTitleWidth // below this width, the title is just an icon

	tabPadding   = 28
	tabsShift    = 50  // offset to the right of the window's centre
	verdictWidth = 150 // maximum
	verdictYield = 20  // when narrow, the title and views get this plus 2*minTitleWidth
)

// painter draws the bar from right to left. Each button cuts its space from rest, so call order determines screen
// order. The title, views and verdict share what's left.
type painter struct {
	*In
	c    widget.Surface
	f    *scene.Frame
	rest draw.Rect // unused space
}

// Draw draws the bar in r.
func Draw(c widget.Surface, f *scene.Frame, r draw.Rect, in *In) {
	c.Panel(r, "top", "Run, views and verdict")
	p := painter{In: in, c: c, f: f, rest: widget.MiddleRow(r, c.ControlHeight(), phoneMargin)}
	if !in.Narrow {
		p.rest = widget.MiddleRow(r, c.ControlHeight(), margin)
		p.rest.W += menuShift
		c.Type = widget.BarTextScale // the text scale is shared state, so it's reset below
	}

	p.drawMenuButton()
	switch {
	case in.HidesRun:
		p.drawButtons()
		p.drawTitle(p.rest)
	case in.HidesTools:
		p.drawMinimal()
	default:
		p.drawButtons()
		p.drawViews(r.W)
	}
	c.Type = 0
}

// drawAtRight draws b at the right end of the unused space.
func (p *painter) drawAtRight(b ui.Button) {
	b.Key = "" // leave out the keyboard shortcut
	p.c.Button(widget.CutRight(&p.rest, p.c.ButtonWidth(b)), b)
}

func (p *painter) drawMenuButton() {
	b := ui.Button{ID: p.c.On(MenuID, OpenMenu{}), Label: "Menu", Icon: draw.IconMore, IconOnly: true, Kind: ui.Quiet}
	widget.Highlight(&b, p.Highlighted)
	p.c.Button(widget.CutRight(&p.rest, p.rest.H), b)
}

// drawMinimal draws the bar for a lesson that hides the tools: just the free play link, puzzle progress and title.
func (p *painter) drawMinimal() {
	leave := ui.Button{ID: p.c.On("stops/free", FreePlay{}), Label: "Free play", Kind: ui.Link, Strong: true}
	if p.SkipsStops {
		leave.Label = "Skip to free play"
	}
	p.drawAtRight(leave)
	if p.DrawDots != nil && !p.Narrow {
		p.DrawDots(widget.CutRight(&p.rest, p.DotsWidth+dotsMargin))
	}
	p.drawTitle(p.rest)
}

// drawButtons draws Share and Lessons, except on a phone, where they're in the menu.
func (p *painter) drawButtons() {
	if p.Narrow {
		return
	}
	share := p.Commands.Button("link", "Share")
	share.Kind = ui.Quiet
	share.Strong = true
	p.drawAtRight(share)

	lessons := ui.Button{ID: p.c.OnFor(LessonsID, widget.Command("library"), "library"), Label: "Lessons", Kind: ui.Link, Strong: true}
	widget.Highlight(&lessons, p.Highlighted)
	p.drawAtRight(lessons)

	if p.LargeType { // let the user switch it off again
		large := p.Commands.Button("large", "Aa")
		large.Value = "large type"
		large.Selected = true
		p.drawAtRight(large)
	}
}

// drawViews fills the unused space with the title, tabs and verdict. The tabs must not move when the verdict's width
// changes.
func (p *painter) drawViews(barWidth float32) {
	r, tabsWidth := p.rest, p.tabsWidth()
	titleWidth := r.W - tabsWidth - verdictWidth
	if p.Narrow || titleWidth < minTitleWidth {
		p.drawViewsAsMenu()
		return
	}

	// Centre the tabs, offset by tabsShift, unless that would squeeze the verdict.
	beforeTabs := (barWidth-tabsWidth)/2 + tabsShift - r.X
	p.drawTitle(widget.CutLeft(&r, min(beforeTabs, titleWidth)))
	p.drawTabs(widget.CutLeft(&r, tabsWidth))
	p.drawVerdict(r)
}

// tabsWidth returns the width needed for every view's tab, including hidden ones, so that tabs don't shift when a new
// one appears.
func (p *painter) tabsWidth() (width float32) {
	for _, v := range p.Views {
		width += p.c.Width(draw.SansBold, ui.SizeBody, v.Label) + tabPadding
	}
	return width
}

func (p *painter) drawTabs(r draw.Rect) {
	tabs := make([]ui.Tab, p.Offered)
	for i, v := range p.Views[:p.Offered] {
		tabs[i] = ui.Tab{ID: p.c.OnFor(v.Node, ShowView(i), v.Command), Label: v.Label, Key: p.Commands.Find(v.Command).Key}
	}
	p.c.Tabs(r, p.Views[p.Current].Node, tabs...)
}

// drawViewsAsMenu is the fallback when the tabs don't fit. A single button names the current view and opens a menu of
// the others.
func (p *painter) drawViewsAsMenu() {
	c, r := p.c, p.rest

	// The verdict gets whatever the title and button leave, but never less than a touch target.
	spare := r.W - 2*minTitleWidth - verdictYield
	p.drawVerdict(widget.CutRight(&r, min(max(spare, ui.TouchLeast), verdictWidth)))

	b := ui.Button{
		ID:    c.OnFor(ViewsID, widget.Command("views"), "views"),
		Label: p.Views[p.Current].Label, Value: "view",
		Kind: ui.Quiet, Icon: draw.IconChevronDown, IconAfter: true,
	}
	at := widget.CutRight(&r, min(c.ButtonWidth(b), r.W-ui.TouchLeast))
	p.drawTitle(r)
	c.Button(at, b)
}

func (p *painter) drawVerdict(r draw.Rect) {
	// Package scene draws the verdict as a pill with node ID "verdict". The frame has its own text scale, shared with
	// other panels, so reset it afterwards.
	p.c.On("verdict", ShowVerdict{})
	p.f.Options.Type = p.c.Type
	if p.TestFailed {
		p.f.FailedTestPill(r)
	} else {
		p.f.Pill(r)
	}
	p.f.Options.Type = 0
}

// drawTitle draws the program name and the run's title, space permitting. Clicking the title opens the library.
func (p *painter) drawTitle(r draw.Rect) {
	c := p.c

	// The program's name gives way to the title, but the custom code badge always shows.
	titleNeedsSpace := r.W <= titleAndName || (p.Narrow && p.HasTurns)
	if p.Code.IsCustom() || !titleNeedsSpace {
		widget.CutLeft(&r, p.Code.draw(c, r))
	}
	if r.W < c.ControlHeight() {
		return
	}
	title := ui.Button{
		ID:    p.Commands.Find("library").Node,
		Label: p.Title, Value: "opens the library",
		Kind: ui.Quiet, Strong: true,
		Icon: draw.IconChevronDown, IconAfter: true, IconOnly: r.W < titleAsIcon,
	}
	c.Button(widget.CutLeft(&r, c.ButtonWidth(title)+1), title)
}
