package shell

import (
	"strconv"

	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// Drawer is the panel that a narrow window shows over the logs.
type Drawer uint8

// The drawers.
const (
	noDrawer Drawer = iota
	drawerFaults
	drawerNetwork
	drawerClients
	drawerInspect
	drawerMore
)

// drawers names the drawers of the narrow layout, by Drawer.
var drawers = [...]struct{ id, label string }{
	noDrawer:      {"logs", "Logs"},
	drawerFaults:  {"faults", "Faults"},
	drawerNetwork: {"network", "Network"},
	drawerClients: {"clients", "Clients"},
	drawerInspect: {"inspect", "Inspect"},
	drawerMore:    {"more", "More"},
}

// showDrawer opens a drawer of the narrow layout, or closes it if it is open.
type showDrawer struct{ Drawer Drawer }

func (i showDrawer) apply(m *model) {
	if i.Drawer == noDrawer && m.drawer == noDrawer {
		if m.tab >= tabSpace { // these views have no logs
			m.tab = tabCluster
		}
		m.alarm, m.clue, m.tips = false, false, tips{} // their cards may cover the logs
	}
	if m.drawer == i.Drawer {
		m.drawer = noDrawer
		return
	}
	m.drawer = i.Drawer
}

// drawBar draws the buttons that open the drawers of a narrow window.
func (s *Shell) drawBar(r draw.Rect) {
	c := &s.ctx
	c.List.Rect(r, 0, c.Theme.Panel)
	c.Add(ui.Node{ID: "bar", Role: ui.RoleGroup, Label: "Drawers", Rect: r})
	shown, count := drawers, len(drawers)
	if s.recording != nil { // its panel replaces those of the actions
		shown[drawerFaults].label, shown[drawerNetwork].label, shown[drawerClients].label, count = "Recording", "", "", count-2
	}
	spare := r.W - 8 // shared equally, so that no label is cut
	for d := range shown {
		spare -= c.Width(draw.Sans, ui.SizeBody, shown[d].label)
	}
	x := r.X + 4
	for d := range shown {
		if shown[d].label == "" {
			continue
		}
		high := min(ui.TouchLeast, r.H-2)
		w := c.Width(draw.Sans, ui.SizeBody, shown[d].label) + spare/float32(count)
		at := draw.Rect{X: x + 1, Y: r.Y + (r.H-high)/2, W: w - 2, H: high}
		x += w
		// The label is drawn here because six buttons leave no room for padding on a phone.
		label, value := shown[d].label, ""
		if Drawer(d) == drawerInspect && s.selected.Kind == scene.Server { // a tap on the stage selects it
			label, value = s.thingName(s.selected), label
		}
		c.Button(at, ui.Button{
			ID: s.on("drawer/"+drawers[d].id, showDrawer{Drawer(d)}), Label: label, Value: value, IconOnly: true, Kind: ui.Quiet,
			Selected: s.drawer == Drawer(d) && (Drawer(d) != noDrawer || !s.areas.logs.Empty()),
		})
		c.Text(at.Center(), label, draw.Sans, ui.SizeBody, draw.Center, at.W-4, c.Theme.Text)
	}
}

func (s *Shell) faults(col *column) {
	s.noteSubject(col)
	slice, lasso, oneway := s.button("slice", "Cut"), s.button("lasso", "Lasso"), s.button("oneway", "One way")
	slice.Armed, lasso.Armed, oneway.Armed = s.stage.tool == toolSlice, s.stage.tool == toolLasso, s.stage.tool == toolOneWay
	crash, pause := s.button("crash", "Crash"), s.button("pause", "Pause")
	if v := s.server(s.subject()); v != nil {
		if !v.Up {
			crash.Label, pause.Disabled = "Restart", true
		} else if v.Paused {
			pause.Label = "Resume"
		}
		crash.Value, pause.Value = serverName(v.ID), serverName(v.ID)
	} else {
		crash.Disabled, pause.Disabled = true, true
	}
	isolate, bridge := s.button("isolate", "Isolate"), s.button("bridge", "Bridge")
	isolate.Disabled = len(s.view.Servers) < 2 || s.subject() == raft.None
	bridge.Disabled = len(s.view.Servers) < 3 || s.subject() == raft.None
	drop, timeout := s.button("drop", "Drop"), s.button("timeout", timeoutLabel(&s.model))
	heal, restart := s.button("heal", "Heal"), s.button("restart", "Restart all")
	heal.Disabled = len(s.view.Network.Cuts) == 0
	restart.Disabled = s.allUp()
	transfer, add := s.button("transfer", "Transfer"), s.button("add", addLabel(&s.model))
	transfer.Disabled = !s.mayLead(s.subject())
	col.buttons(slice, lasso, oneway)
	col.buttons(crash, pause, isolate)
	col.buttons(bridge, drop, heal)
	col.buttons(timeout, restart)
	col.buttons(transfer, add)
}

func (s *Shell) allUp() bool {
	for i := range s.view.Servers {
		if !s.view.Servers[i].Up {
			return false
		}
	}
	return true
}

func (s *Shell) network(col *column) {
	col.sliders("latency", "jitter", "loss", "duplicate", "reorder", "disk")
}

// clients draws the operations in one row, so that the logs stay visible.
func (s *Shell) clients(col *column) {
	row := []ui.Button{s.fireButton(), s.button("lose", "Lose reply"), s.button("append", "Append"), s.button("get", "Get")}
	for i := range row {
		row[i].Icon, row[i].Centered = draw.NoIcon, true
	}
	if s.view.Active == 0 {
		row = row[:1] // its label has the reason
	} else if col.spare(row) < 0 {
		row[0].Label = "Fire " + strconv.Itoa(s.firing())
	}
	col.choices(row...)
}

func (s *Shell) more(col *column) {
	rules := s.button("rules", "Rules")
	rules.Selected = s.modified()
	save, load := s.button("save", "Save"), s.button("open", "Open")
	col.choices(rules, save, load)
	col.choices(s.button("link", "Copy link"), s.button("futures", "Futures"), s.button("logs", "Edit logs"))
	col.choices(s.button("command", "Action"), s.button("put", "Put"), s.button("dice", "New seed"))
	if len(s.code.Bugs) > 0 {
		bugs := s.button("bugs", "")
		bugs.Selected = s.view.Bug != ""
		col.buttons(bugs)
	}
	col.buttons(s.button("seed", "Seed "+strconv.FormatUint(s.view.Seed, 10)), s.button("tour", "The course"))
	col.buttons(s.button("undo", ""), s.button("rewind", "Start again"))
	col.buttons(s.button("theme", "Theme: "+string(s.settings.Theme)), s.button("motion", "Motion: "+string(s.settings.Motion)))
	large := s.button("large", "Large type")
	large.Selected = s.settings.Large
	col.buttons(large, s.button("present", ""))
}
