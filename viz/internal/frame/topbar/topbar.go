// Package topbar is the bar at the top of the window: the title, the views, the verdict and the
// program's menu.
// The verdict is the result of the checkers, such as a violated property.
package topbar

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// The nodes of the buttons that open a menu.
const (
	MenuID  = "menu/program"
	ViewsID = "views/more" // it replaces the tabs in a narrow window
)

// LessonsID is the node of the button Lessons, which opens the library as the title does.
const LessonsID = "top/lessons"

// View is a view of the stage.
type View struct {
	Node, Label string // of its tab
	Command     string // the command with its key
}

// Dots draws the user's progress in the puzzles.
type Dots interface {
	Width() float32
	Draw(c widget.Surface, r draw.Rect)
}

// In has the contents of the bar.
type In struct {
	Commands    *widget.Commands
	Code        Code
	Title       string // of the run
	Highlighted string // the node of the primary button, or ""
	Narrow      bool   // the layout of a phone
	HasTurns    bool   // the run has a task that the user plays move by move, such as a puzzle
	LargeType   bool   // large type is on, so the bar has the button that ends it
	HideVerdict bool   // the screen shows something else than the run
	TestFailed  bool   // the failure of a test replaces the verdict

	Views   []View
	Offered int // only Views[:Offered] have a tab now
	Current int // the index of the open view

	// HidesTools leaves only the title, the menu and the way to free play.
	HidesTools bool
	SkipsStops bool // the link to free play skips stops that the user has not seen
	Dots       Dots // nil outside a puzzle
}

// The measures of the bar, in points.
const (
	phoneMargin = 4
	margin      = 24
	menuShift   = 8 // the icon of the menu stands at the margin, so its button extends beyond
	dotsMargin  = 24

	titleLeast   = 100              // the room that the title of the run keeps
	titleAndName = 2.4 * titleLeast // with more room, the program's name stands before the title
	titleAsIcon  = 0.7 * titleLeast // with less room, the title has no text

	tabPadding   = 28
	tabsShift    = 50  // from the middle of the window to the right
	verdictWidth = 150 // at most
	verdictYield = 20  // in a narrow window, the verdict leaves this and 2*titleLeast to the title and the views
)

// painter draws the bar from the right to the left. Each button cuts its room from rest, so the order of the calls is
// the order on the screen. The title, the views and the verdict share what remains.
type painter struct {
	*In
	c    widget.Surface
	f    *scene.Frame
	rest draw.Rect // the room that is still free
}

// Draw draws the bar in r.
func Draw(c widget.Surface, f *scene.Frame, r draw.Rect, in *In) {
	c.Panel(r, "top", "Run, views and verdict")
	p := painter{In: in, c: c, f: f, rest: widget.MiddleRow(r, c.ControlHeight(), phoneMargin)}
	if !in.Narrow {
		p.rest = widget.MiddleRow(r, c.ControlHeight(), margin)
		p.rest.W += menuShift
		c.Type = widget.BarType // the scale of the text; all later drawing shares it, so it is reset below
	}

	p.drawMenuButton()
	if in.HidesTools {
		p.drawMinimal()
	} else {
		p.drawButtons()
		p.drawViews(r.W)
	}
	c.Type = 0
}

// drawAtRight draws a button at the right of the free room.
func (p *painter) drawAtRight(b ui.Button) {
	b.Key = "" // leave out the keyboard shortcut
	p.c.Button(widget.CutRight(&p.rest, p.c.ButtonWidth(b)), b)
}

func (p *painter) drawMenuButton() {
	b := ui.Button{ID: p.c.On(MenuID, OpenMenu{}), Label: "Menu", Icon: draw.IconMore, IconOnly: true, Kind: ui.Quiet}
	widget.Highlight(&b, p.Highlighted)
	p.c.Button(widget.CutRight(&p.rest, p.rest.H), b)
}

// drawMinimal draws the bar of a lesson that hides the tools: the link to free play, the progress in the puzzles,
// and the title.
func (p *painter) drawMinimal() {
	leave := ui.Button{ID: p.c.On("stops/free", FreePlay{}), Label: "Free play", Kind: ui.Link, Strong: true}
	if p.SkipsStops {
		leave.Label = "Skip to free play"
	}
	p.drawAtRight(leave)
	if p.Dots != nil && !p.Narrow {
		p.Dots.Draw(p.c, widget.CutRight(&p.rest, p.Dots.Width()+dotsMargin))
	}
	p.drawTitle(p.rest)
}

// drawButtons draws Share and Lessons. A phone has them in the menu instead.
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

	if p.LargeType { // the way back to normal type
		large := p.Commands.Button("large", "Aa")
		large.Value = "large type"
		large.Selected = true
		p.drawAtRight(large)
	}
}

// drawViews fills the free room with the title, the views and the verdict. The verdict changes its width,
// and the views must not move with it.
func (p *painter) drawViews(barWidth float32) {
	r, tabsWidth := p.rest, p.tabsWidth()
	titleRoom := r.W - tabsWidth - verdictWidth
	if p.Narrow || titleRoom < titleLeast {
		p.drawViewsAsMenu()
		return
	}

	// The tabs are centred tabsShift right of the bar's middle, unless the verdict would then lack its full width.
	beforeTabs := (barWidth-tabsWidth)/2 + tabsShift - r.X
	p.drawTitle(widget.CutLeft(&r, min(beforeTabs, titleRoom)))
	p.drawTabs(widget.CutLeft(&r, tabsWidth))
	p.drawVerdict(r)
}

// tabsWidth returns a width that has room for all views, even for those that have no tab now. So the tabs stay in
// place when another one is offered.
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

// drawViewsAsMenu is drawViews for a bar without room for tabs. One button names the open view, and opens a menu
// of the others.
func (p *painter) drawViewsAsMenu() {
	c, r := p.c, p.rest

	// The verdict gets the room that the title and the button leave, but always enough for a finger.
	spare := r.W - 2*titleLeast - verdictYield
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
	if p.HideVerdict {
		return
	}
	// The scene draws the verdict as a pill, with the node "verdict". It has a text scale of its own, which the other
	// panels share, so that scale is reset afterwards.
	p.c.On("verdict", ShowVerdict{})
	p.f.Options.Type = p.c.Type
	if p.TestFailed {
		p.f.FailedTestPill(r)
	} else {
		p.f.Pill(r)
	}
	p.f.Options.Type = 0
}

// drawTitle draws the name of the program and the title of the run, as far as they have room. The
// title opens the library.
func (p *painter) drawTitle(r draw.Rect) {
	c := p.c

	// The program's name gives way to the title, but the badge of custom code always shows.
	titleNeedsRoom := r.W <= titleAndName || (p.Narrow && p.HasTurns)
	if p.Code.IsCustom() || !titleNeedsRoom {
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
