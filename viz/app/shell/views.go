package shell

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// tab selects the contents of the stage: it is an index in views.
type tab uint8

// The tabs. Those from tabSpace on show a whole run.
const (
	tabCluster tab = iota
	tabKeys
	tabSpace
	tabHistories
	tabFutures
)

// views is the table of the views of the stage. Tabs and links are made from it.
var views = [...]struct {
	name    string // in links, and in the ID of its tab
	label   string
	command string             // the command with its key
	panel   func(*model) panel // its layout and input
}{
	tabCluster:   {"cluster", "Cluster", "tab", func(m *model) panel { return &m.stage }},
	tabKeys:      {"keys", "Service", "tab", func(m *model) panel { return &m.values }},
	tabSpace:     {"space-time", "Space-time", "spacetime", func(m *model) panel { return &m.charts.space }},
	tabHistories: {"histories", "Histories", "histories", func(m *model) panel { return &m.charts.histories }},
	tabFutures:   {"futures", "Two futures", "compare", func(m *model) panel { return &m.charts.pair }},
}

// nextTab returns the intent that shows the next view, in rotation.
func nextTab(m *model) intent { return showTab{(m.tab + 1) % tab(len(views))} }

// toggleTab returns a function that makes the intent for a view or, if it is open, for the cluster.
func toggleTab(t tab) func(*model) intent {
	return func(m *model) intent {
		if m.tab == t {
			return showTab{tabCluster}
		}
		return showTab{t}
	}
}

// allTabsFit reports whether the row has room for all tabs beside its notice. Otherwise it has two, and
// the menu has the others.
func (s *Shell) allTabsFit() bool {
	const tabs, notice, undo = 460, 160, 64 // widths
	room := s.areas.tabs.W - tabs
	switch {
	case s.toast != nil && s.areas.narrow:
		return room >= s.ctx.ToastWidth(ui.Toast{Text: s.toast.Text})+undo
	case s.longJump() || s.travel.Past() || len(s.view.Verdict.Violations) > 0:
		return room >= notice
	}
	return room >= 0
}

// viewsMenu is the button of the menu after the tabs.
const viewsMenu = "views/more"

// drawView draws the selected view and the row of tabs above it.
func (s *Shell) drawView(f frame) {
	a, c := &s.areas, &s.ctx
	view := views[s.tab].panel(&s.model)
	s.placed = append(s.placed, placed{view, a.tabs}) // a gesture may start beside the tabs
	s.place(view, f, a.stage)

	c.Add(ui.Node{ID: "views", Role: ui.RoleGroup, Label: "Views", Rect: a.tabs})
	tabs, all := make([]ui.Tab, 0, len(views)), s.allTabsFit()
	for i, v := range views {
		if t, cmd := tab(i), command(v.command); all || t == tabCluster || t == max(s.tab, tabKeys) {
			tabs = append(tabs, ui.Tab{ID: s.onFor("tab/"+v.name, showTab{t}, cmd), Label: v.label, Key: cmd.Key})
		}
	}
	row := draw.Rect{X: a.tabs.X + 14, Y: a.tabs.Y + 10, W: a.tabs.W - 28, H: a.tabs.H - 14}
	cutLeft(&row, c.Tabs(row, "tab/"+views[s.tab].name, tabs...)-4)
	more := ui.Button{ID: s.onFor(viewsMenu, listViews(nil), command("views")), Label: command("views").Label, Icon: draw.IconChevronDown, IconOnly: true, Kind: ui.Quiet}
	if !a.narrow || s.toast == nil || all { // a toast on a phone needs its room
		c.Button(cutLeft(&row, c.ControlHeight()), more)
		s.reach(viewsMenu, a.tabs)
	}
	if off := s.view.Without; (a.narrow || a.panel.Empty()) && len(off) > 0 && a.strip.Empty() && s.toast == nil && !s.longJump() { // else the controls have it
		b := ui.Button{ID: s.on("rules/off", showDialog{dialogRules}), Label: rulesOff(off), Value: "without " + strings.Join(off, ", "), Kind: ui.Link}
		c.Button(cutRight(&row, c.ButtonWidth(b)), b)
		s.reach(b.ID, a.tabs)
	}
	s.drawNotice(row)
}

// listViews returns the intent that opens the menu of views and pictures.
func listViews(*model) intent {
	return showMenu{menu{Centered: true, title: "Views", button: viewsMenu, list: func(s *Shell) (items []menuItem) {
		for i, v := range views {
			items = append(items, menuItem{Label: v.label, Key: command(v.command).Key, Intent: showTab{tab(i)}, Chosen: s.tab == tab(i)})
		}
		return append(items, menuItem{Label: "Save this view as PNG", Intent: saveView(".png")}, menuItem{Label: "Save this view as SVG", Intent: saveView(".svg")})
	}}}
}

// widen gives a view of a whole run the room of the logs. Two futures also get that of the feed.
func (s *Shell) widen(a *areas) {
	if s.tab < tabSpace || a.aside || a.stage.Empty() {
		return
	}
	h := a.logs.H
	a.stage.H += h
	switch {
	case a.narrow:
		a.transport.Y, a.card.Y = a.transport.Y+h, a.card.Y+h
	case a.logs.W > a.stage.W && a.narration.Empty():
		a.inspector.H += h
	case a.logs.W > a.stage.W:
		a.narration.H += h
	}
	a.logs = draw.Rect{}
	if s.tab == tabFutures && !a.narrow && a.card.Empty() && !s.story.open() {
		a.stage.W, a.tabs.W, a.inspector, a.narration = a.stage.W+a.side, a.tabs.W+a.side, draw.Rect{}, draw.Rect{}
	}
}

// showTab selects the contents of the stage.
type showTab struct{ Tab tab }

func (i showTab) apply(m *model) {
	if m.tab, m.menu = i.Tab, nil; i.Tab >= tabSpace {
		m.drawer = noDrawer
	}
}

// viewLink returns the view for a link: "" for the first view, "futures:3" with the number of the other
// future, or "histories:1.5s:2s:x" with the window and the key. It omits the parts that the user has
// not chosen.
func (m *model) viewLink() string {
	c, parts := &m.charts, []string{views[m.tab].name}
	switch other := slices.Index(m.travel.Futures(), c.pair.other); {
	case m.tab == m.firstTab():
		return ""
	case m.tab == tabFutures && other >= 0:
		parts = append(parts, strconv.Itoa(other+1))
	case m.timed() && c.chosen:
		for _, at := range [...]netsim.Time{c.window.From, c.window.To} {
			parts = append(parts, strings.Replace(at.Duration().Round(time.Microsecond).String(), "µ", "u", 1))
		}
	}
	if m.tab == tabHistories && c.histories.key != "" {
		parts = append(append(parts, "", "")[:3], c.histories.key)
	}
	return strings.Join(parts, ":")
}

// openView shows the result of viewLink. It ignores parts that it cannot read.
func (m *model) openView(text string) {
	c, parts := &m.charts, append(strings.SplitN(text, ":", 4), "", "", "")
	m.tab, c.window, c.chosen, c.histories.key = m.firstTab(), scene.Window{}, false, parts[3]
	for i := range views {
		if views[i].name == parts[0] {
			m.tab = tab(i)
		}
	}
	if n, err := strconv.Atoi(parts[1]); err == nil && n >= 1 && n <= len(m.travel.Futures()) {
		c.pair.other = m.travel.Futures()[n-1]
	}
	from, errFrom := time.ParseDuration(parts[1])
	to, errTo := time.ParseDuration(parts[2])
	if errFrom == nil && errTo == nil && from >= 0 && from < to && to <= script.MaxDuration {
		c.window, c.chosen, c.linked, c.followed = scene.Window{From: netsim.Time(from), To: netsim.Time(to)}, true, true, m.view.Now
	}
}
