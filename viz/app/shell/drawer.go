package shell

import (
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
		m.alarm, m.clue = false, false // their cards may cover the logs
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
	spare := r.W - 8 // shared equally, so that no label is cut
	for d := range drawers {
		spare -= c.Width(draw.Sans, ui.SizeBody, drawers[d].label)
	}
	x := r.X + 4
	for d := range drawers {
		high := min(ui.TouchLeast, r.H-2)
		w := c.Width(draw.Sans, ui.SizeBody, drawers[d].label) + spare/float32(len(drawers))
		at := draw.Rect{X: x + 1, Y: r.Y + (r.H-high)/2, W: w - 2, H: high}
		x += w
		// The label is drawn here because six buttons leave no room for padding on a phone.
		label, value := drawers[d].label, ""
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
