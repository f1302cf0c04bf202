package shell

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/about"
	"raftarium/viz/internal/guide"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// titleLeast is the room that the title of the run keeps, in points.
const titleLeast = 100

// drawTop draws the bar at the top: the title, the views, the verdict and the program's menu.
func (s *Shell) drawTop(f frame) {
	c, top := &s.ctx, s.areas.Top
	c.Panel(top, "top", "Run, views and verdict")
	r := widget.MiddleRow(top, c.ControlHeight(), 4)
	if !s.areas.Narrow {
		r = widget.MiddleRow(top, c.ControlHeight(), 24)
		c.Type = widget.BarType
		r.W += 8
	}
	menu := ui.Button{ID: s.on("menu/program", buttonMenu("menu/program", "raftarium", (*Shell).programItems)), Label: "Menu", Icon: draw.IconMore, IconOnly: true, Kind: ui.Quiet}
	widget.Highlight(&menu, s.highlightedID())
	c.Button(widget.CutRight(&r, r.H), menu)
	if s.hidesTools() {
		skip := ui.Button{ID: s.on("stops/free", leaveForFreePlay{}), Label: "Skip to free play", Kind: ui.Link, Strong: true}
		if s.guide.HasTurns() || s.guide.Following() == guide.NoStop {
			skip.Label = freePlay
		}
		c.Button(widget.CutRight(&r, c.ButtonWidth(skip)), skip)
		if s.puzzleNumber() > 0 && !s.areas.Narrow {
			dots := widget.CutRight(&r, s.library.DotsWidth()+24)
			s.library.DrawDots(s.surface(), dots, &s.course, s.origin.file.Name)
		}
		s.drawTitle(r)
		c.Type = 0
		return
	}
	if !s.areas.Narrow {
		share, lessons := s.commands.Button("link", "Share"), s.commands.Button("tour", "Lessons")
		share.Kind = ui.Quiet
		lessons.Kind = ui.Link
		widget.Highlight(&lessons, s.highlightedID())
		for _, b := range [...]ui.Button{share, lessons} {
			b.Key = ""
			b.Strong = true
			c.Button(widget.CutRight(&r, c.ButtonWidth(b)), b)
		}
	}
	if s.settings.Large && !s.areas.Narrow { // the way back to normal type
		b := s.commands.Button("large", "Aa")
		b.Key = ""
		b.Value = "large type"
		b.Selected = true
		c.Button(widget.CutRight(&r, c.ButtonWidth(b)), b)
	}
	// The verdict changes its width. The views must not move with it.
	f.Options.Type = c.Type
	s.on("verdict", showVerdict{})
	pill := f.Pill
	if s.showsWritten() { // the verdict of the run would seem to be about the history
		pill = func(draw.Rect) {}
	}
	if tabs, w := s.viewTabs(); !s.areas.Narrow && r.W-w-150 >= titleLeast {
		s.drawTitle(widget.CutLeft(&r, min((top.W-w)/2+50-r.X, r.W-w-150)))
		c.Tabs(widget.CutLeft(&r, w), "tab/"+views[s.tab].name, tabs...)
		pill(r)
	} else {
		b := ui.Button{ID: s.surface().OnFor(viewsMenu, listViews(nil), "views"), Label: views[s.tab].label, Value: "view", Kind: ui.Quiet, Icon: draw.IconChevronDown, IconAfter: true}
		pill(widget.CutRight(&r, min(max(r.W-2*titleLeast-20, ui.TouchLeast), 150)))
		at := widget.CutRight(&r, min(c.ButtonWidth(b), r.W-ui.TouchLeast))
		s.drawTitle(r)
		c.Button(at, b)
	}
	f.Options.Type = 0
	c.Type = 0
}

// drawTitle draws the name of the program and the title of the run, as far as they have room. The
// title opens the library.
func (s *Shell) drawTitle(r draw.Rect) {
	c := &s.ctx
	titleNeedsRoom := r.W <= 2.4*titleLeast || (s.areas.Narrow && s.guide.HasTurns())
	if s.whose != "" || !titleNeedsRoom {
		widget.CutLeft(&r, s.drawName(r.X, r.X+max(r.W-c.ControlHeight()-12, ui.TouchLeast), r.Y+r.H/2)-r.X)
	}
	title := ui.Button{ID: command("library").node, Label: s.title(), Value: "opens the library", Icon: draw.IconChevronDown, IconAfter: true, Kind: ui.Quiet, Strong: true}
	title.IconOnly = r.W < titleLeast*0.7
	if r.W >= c.ControlHeight() {
		c.Button(widget.CutLeft(&r, c.ButtonWidth(title)+1), title)
	}
}

// programItems lists the commands that do not change the run. A phone has no buttons for Lessons and Share.
func (s *Shell) programItems() (items []menuItem) {
	if about.HasManual(s.host) {
		items = append(items, menuItem{Label: "Manual", Intent: openManual{"index.html"}})
	}
	if s.areas.Narrow || s.hidesTools() {
		items = append(items, s.item("tour", "Lessons"), s.item("link", "Share"))
	}
	if s.tree.Find("speed") == nil && !s.inTurns() {
		items = append(items, menuItem{Label: "Speed: " + s.settings.Speed.String(), Intent: speedMenu()})
	}
	large := s.item("large", "Large type")
	large.Chosen = s.settings.Large
	items = append(items, s.item("present", ""), s.item("theme", "Theme: "+string(s.settings.Theme)), large, s.item("motion", "Motion: "+string(s.settings.Motion)))
	if s.tree.Find(viewsMenu) == nil {
		items = append(items, saveItems...)
	}
	items = append(items, s.item("frame", ""), s.item("keys", "All actions and keys"), menuItem{Label: about.PaperItem.Label, Intent: openPaper{}}, menuItem{Label: "About", Intent: showMessage(about.Program)})
	return items
}
