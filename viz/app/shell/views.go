package shell

import (
	"strings"

	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// tab selects the contents of the stage: it is an index in views.
type tab uint8

// The tabs.
const (
	tabCluster tab = iota
	tabKeys
)

// views is the table of the views of the stage. Tabs, keys and links are made from it.
var views = [...]struct {
	name  string // in links
	tab   ui.Tab
	panel func(*model) panel // its layout and input
}{
	tabCluster: {"cluster", ui.Tab{ID: "tab/cluster", Label: "Cluster", Key: "V"}, func(m *model) panel { return &m.stage }},
	tabKeys:    {"keys", ui.Tab{ID: "tab/keys", Label: "Keys", Key: "V"}, func(m *model) panel { return &m.values }},
}

// nextTab returns the intent that shows the next view, in rotation.
func nextTab(m *model) intent { return showTab{(m.tab + 1) % tab(len(views))} }

// drawView draws the selected view and the row of tabs above it.
func (s *Shell) drawView(f frame) {
	a, c := &s.areas, &s.ctx
	view := views[s.tab].panel(&s.model)
	s.placed = append(s.placed, placed{view, a.tabs}) // a gesture may start beside the tabs
	s.place(view, f, a.stage)
	c.Add(ui.Node{ID: "views", Role: ui.RoleGroup, Label: "Views", Rect: a.tabs})
	var tabs [len(views)]ui.Tab
	for i := range views {
		tabs[i] = views[i].tab
		s.onFor(tabs[i].ID, showTab{tab(i)}, command("tab"))
	}
	row := draw.Rect{X: a.tabs.X + 14, Y: a.tabs.Y + 10, W: a.tabs.W - 28, H: a.tabs.H - 14}
	cutLeft(&row, c.Tabs(row, tabs[s.tab].ID, tabs[:]...)+10)
	if off := s.view.Without; a.narrow && len(off) > 0 && a.strip.Empty() && s.toast == nil && !s.longJump() { // a wide window has it in the controls
		b := ui.Button{ID: s.on("rules/off", showDialog{dialogRules}), Label: rulesOff(off), Value: "without " + strings.Join(off, ", "), Kind: ui.Link}
		c.Button(cutRight(&row, c.ButtonWidth(b)), b)
		s.reach(b.ID, a.tabs)
	}
	s.drawNotice(row)
}

// showTab selects the contents of the stage.
type showTab struct{ Tab tab }

func (i showTab) apply(m *model) { m.tab = i.Tab }
