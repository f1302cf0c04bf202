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
	tabHistories: {"histories", "Histories", "histories", historiesView},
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

// viewsMenu is the button that replaces the tabs in a narrow window.
const viewsMenu = "views/more"

// offered reports whether a view has a tab. Two futures appears with the second future.
func (m *model) offered(t tab) bool {
	return t != tabFutures || m.tab == t || len(m.travel.Futures()) > 1 && !m.secret()
}

// viewTabs returns the tabs, and a width that has room for all views.
func (s *Shell) viewTabs() (tabs []ui.Tab, width float32) {
	for i, v := range views {
		if t, cmd := tab(i), command(v.command); s.offered(t) {
			tabs = append(tabs, ui.Tab{ID: s.onFor("tab/"+v.name, showTab{t}, cmd), Label: v.label, Key: cmd.Key})
		}
		width += s.ctx.Width(draw.SansBold, ui.SizeBody, v.label) + 28
	}
	return tabs, width
}

// listViews returns the intent that opens the menu of views and pictures.
func listViews(*model) intent {
	return showMenu{menu{Centered: true, title: "Views", button: viewsMenu, list: func(s *Shell) (items []menuItem) {
		for i, v := range views {
			if item := (menuItem{Label: v.label, Intent: showTab{tab(i)}, Chosen: s.tab == tab(i)}); s.offered(tab(i)) {
				if tab(i) >= tabSpace { // the first two share a key
					item.Key = command(v.command).Key
				}
				items = append(items, item)
			}
		}
		return append(items, saveItems...)
	}}}
}

// showTab selects the contents of the stage.
type showTab struct{ Tab tab }

func (i showTab) apply(m *model) {
	m.tab, m.menu = i.Tab, nil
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
