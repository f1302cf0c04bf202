package shell

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/frame/topbar"
	"raftarium/viz/internal/panel/charts"
	"raftarium/viz/scene"
)

// The tabs of the top bar choose the view. Cluster and Service show the instant of the playhead, and the others
// are charts of the whole run. This file also writes the view into a link and reads it back. The form of that text
// must stay, because old links use it.
//
// In this file, a view is the content of a tab, whereas m.view is the state of the cluster at the playhead. The view
// that the user knows as Service is TabKeys in the code, "keys" in links, and "service" in a scenario file.

// views is the table of the views of the stage. Tabs and links are made from it. The order of the tabs matters: Two
// futures must be the last one (see offeredViews), and the charts must follow the first two (see viewsMenu).
var views = [...]struct {
	name    string // in links, and in the ID of its tab
	label   string
	command string // the command with its key
	chart   charts.View
}{
	onscreen.TabCluster:   {name: "cluster", label: "Cluster", command: "tab", chart: charts.None},
	onscreen.TabKeys:      {name: "keys", label: "Service", command: "tab", chart: charts.None},
	onscreen.TabSpace:     {name: "space-time", label: "Space-time", command: "spacetime", chart: charts.SpaceTime},
	onscreen.TabHistories: {name: "histories", label: "Histories", command: "histories", chart: charts.Histories},
	onscreen.TabFutures:   {name: "futures", label: "Two futures", command: "compare", chart: charts.Futures},
}

// viewTabs has the tab of each view.
var viewTabs = func() (tabs []topbar.View) {
	for _, v := range views {
		tabs = append(tabs, topbar.View{Node: "tab/" + v.name, Label: v.label, Command: v.command})
	}
	return tabs
}()

// formatView writes a view for a link: "futures:3" with the number of the other future, or "histories:1.5s:2s:x" with
// the window and the key. It omits the parts that the user has not chosen.
func formatView(tab onscreen.Tab, panel *charts.Panel, futures []*travel.Future) string {
	chosen, parts := panel.Choices(), []string{views[tab].name}
	other := slices.Index(futures, chosen.Other)
	switch {
	case tab == onscreen.TabFutures && other >= 0:
		parts = append(parts, strconv.Itoa(other+1))
	case panel.HasTimeAxis(views[tab].chart) && chosen.Window != nil:
		for _, at := range [...]netsim.Time{chosen.Window.From, chosen.Window.To} {
			parts = append(parts, strings.Replace(at.Duration().Round(time.Microsecond).String(), "µ", "u", 1))
		}
	}
	if tab == onscreen.TabHistories && chosen.Key != "" {
		parts = append(append(parts, "", "")[:3], chosen.Key) // the key is always the fourth part
	}
	return strings.Join(parts, ":")
}

// parseView reads the result of formatView. It ignores parts that it cannot read, and first is the default tab.
func parseView(text string, first onscreen.Tab, futures []*travel.Future) (onscreen.Tab, charts.Choices) {
	parts := append(strings.SplitN(text, ":", 4), "", "", "") // missing parts are empty
	tab := first
	for i := range views {
		if views[i].name == parts[0] {
			tab = onscreen.Tab(i)
		}
	}

	// parts[1] is either the number of a future, counted from 1, or the start of a window. A duration has a unit unless
	// it is 0, so at most one of the two readings applies.
	chosen := charts.Choices{Key: parts[3]}
	if n, err := strconv.Atoi(parts[1]); err == nil && n >= 1 && n <= len(futures) {
		chosen.Other = futures[n-1]
	}
	from, errFrom := time.ParseDuration(parts[1])
	to, errTo := time.ParseDuration(parts[2])
	isRange := from >= 0 && from < to && to <= script.MaxDuration
	if errFrom == nil && errTo == nil && isRange {
		chosen.Window = &scene.Window{From: netsim.Time(from), To: netsim.Time(to)}
	}
	return tab, chosen
}
