package shell

import (
	"strconv"

	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// controlsPanel has the buttons and sliders of a wide window, or those of the open drawer.
type controlsPanel struct {
	top          float32 // the scroll position
	height       float32 // of the contents
	uses         uses    // controls in the last layout
	tight, short bool    // the panel of a wide window is low or very low
	unfolded     string  // the section that was just unfolded
	held         *heldSlider
}

func (p *controlsPanel) draw(s *Shell, _ frame, r draw.Rect) {
	label := "Controls"
	if s.areas.narrow {
		label = drawers[s.drawer].label
	}
	s.ctx.Panel(r, "panel", label)
	p.drawSections(s, r)
}

func (p *controlsPanel) scroll(_ *Shell, by draw.Point) { p.top += by.Y }

// section is a part of the controls. In a wide window it can be folded. In a narrow window it is a
// drawer or a part of one.
type section struct {
	id, title string
	drawer    Drawer
	node      string // the ID of its heading's node
	draw      func(*Shell, *column)
}

// sections are in the order of the panel.
var sections = [...]section{
	{"faults", "Faults", drawerFaults, "fold/faults", (*Shell).faults},
	{"network", "Network", drawerNetwork, "fold/network", (*Shell).network},
	{"clients", "Cluster and clients", drawerClients, "fold/clients", (*Shell).clients},
	{"run", "Run", drawerMore, "fold/run", (*Shell).more},
	{"settings", "More settings", drawerMore, "fold/settings", (*Shell).moreSettings},
}

// fold folds a section of the controls away, or unfolds it.
type fold struct{ Section string }

func (i fold) apply(m *model) {
	folded := !m.settings.folded(i.Section, m.sidebar.short)
	m.settings.fold(i.Section, folded)
	m.remember()
	if !folded {
		m.sidebar.unfolded = i.Section // the next layout scrolls to it if it is below the window's edge
	}
}

// In the panel of a wide window that is lower than tightBelow, there are three buttons in a row.
// Below shortBelow, the sliders of the network are folded too.
const (
	tightBelow = 646
	shortBelow = 590
)

func (s *Shell) faults(col *column) {
	switch id := s.subject(); {
	case id != raft.None:
		col.note("acts on " + serverName(id))
	case s.ctx.Touch:
		col.note("tap a server")
	default:
		col.note("click a server")
	}
	slice, lasso, oneway := s.button("slice", ""), s.button("lasso", "Lasso"), s.button("oneway", "One way")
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
	drop, timeout := s.button("drop", "Drop"), s.button("timeout", "Time out")
	heal, restart := s.button("heal", "Heal"), s.button("restart", "Restart all")
	heal.Disabled = len(s.view.Network.Cuts) == 0
	restart.Disabled = s.allUp()
	transfer, add := s.button("transfer", "Transfer"), s.button("add", addLabel(&s.model))
	transfer.Disabled = !s.mayLead(s.subject())
	if !s.sidebar.tight && !s.areas.narrow { // a phone would have to scroll
		slice.Icon = draw.IconSlice
		col.buttons(slice)
		col.buttons(lasso, oneway)
		col.buttons(crash, pause)
		col.buttons(isolate, bridge)
		col.buttons(drop, timeout)
		col.buttons(heal, restart)
		col.buttons(transfer, add)
		return
	}
	slice.Label = "Slice"
	for _, b := range []*ui.Button{&slice, &lasso, &oneway, &crash, &pause, &isolate, &bridge, &drop, &heal} {
		b.Key = "" // there is no room for it
	}
	three := col.choices
	if s.areas.narrow { // there is room for columns
		three = col.buttons
	}
	three(slice, lasso, oneway)
	three(crash, pause, isolate)
	three(bridge, drop, heal)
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
	if s.areas.narrow {
		col.sliders("latency", "jitter", "loss", "duplicate", "reorder", "disk")
		return
	}
	col.sliders("latency", "jitter", "loss", "duplicate")
}

func (s *Shell) clients(col *column) {
	none := s.view.Active == 0
	fire := s.button("fire", fireLabel(&s.model))
	fire.Kind, fire.Disabled = ui.Primary, none
	if none {
		fire.Value, fire.Key = noClients, ""
	}
	col.sliders("servers", "clients", "fire")
	col.buttons(fire)
	app, put, get := s.button("append", "Append"), s.button("put", "Put"), s.button("get", "Get")
	app.Disabled, put.Disabled, get.Disabled = none, none, none
	app.Key, put.Key, get.Key = "", "", "" // there is no room for them
	col.choices(app, put, get)
	key := s.button("key", "Key "+s.keyName())
	reads := s.button("reads", readsLabel(s.view.Reads))
	reads.Selected = s.view.Reads != kv.ReadsByLog
	reads.Key, reads.Value = "", "how Gets are answered"
	col.choices(key, reads)
	row := make([]ui.Button, 0, 3)
	for _, w := range [...]script.Workload{script.NoWorkload, script.Appends, script.Mixed} {
		b := ui.Button{ID: "load/" + string(w), Label: loadName(w), Selected: s.view.Load.Workload == w, Disabled: none, Centered: true}
		s.onFor(b.ID, loadIntent(w), command("load"))
		row = append(row, b)
	}
	col.choices(row...)
}

// fireLabel returns the label of the button that sends Appends.
func fireLabel(m *model) string {
	if m.view.Active == 0 {
		return "Fire Appends: no clients"
	}
	return "Fire " + plural(m.firing(), "Append", "Appends")
}

func readsLabel(by kv.Reads) string {
	switch by {
	case kv.ReadsByIndex:
		return "Gets by index"
	case kv.ReadsByLease:
		return "Gets by lease"
	}
	return "Gets by log"
}

func loadName(w script.Workload) string {
	switch w {
	case script.Appends:
		return "Appends"
	case script.Mixed:
		return "Mixed"
	}
	return "No load"
}

func (s *Shell) more(col *column) {
	rules := s.button("rules", "Rules")
	rules.Selected = s.modified()
	save, load := s.button("save", "Save"), s.button("open", "Open")
	rules.Key, save.Key, load.Key = "", "", "" // there is no room for them
	col.choices(rules, save, load)
	col.buttons(s.button("command", "Action"), s.button("dice", "New seed"))
	if len(s.code.Bugs) > 0 {
		bugs := s.button("bugs", "")
		bugs.Selected = s.view.Bug != ""
		col.buttons(bugs)
	}
	if !s.areas.narrow {
		return
	}
	col.buttons(s.button("seed", "Seed "+strconv.FormatUint(s.view.Seed, 10)), s.button("tour", "Guided tour"))
	col.sliders("speed")
	col.buttons(s.button("theme", "Theme: "+string(s.settings.Theme)), s.button("motion", "Motion: "+string(s.settings.Motion)))
	large := s.button("large", "Large type")
	large.Selected = s.settings.Large
	col.buttons(large)
}

// moreSettings draws the settings that are seldom needed: the network settings that a wide window
// omits from the section Network, and the settings that restart the run.
func (s *Shell) moreSettings(col *column) {
	if !s.areas.narrow {
		col.sliders("reorder", "disk", "snapshot", "sessions", "window", "uncommitted")
		return
	}
	col.sliders("snapshot", "sessions", "window", "uncommitted")
}

// drawSections draws the controls of a wide window, or those of the open drawer.
func (p *controlsPanel) drawSections(s *Shell, r draw.Rect) {
	p.tight, p.short = !s.areas.narrow && r.H < tightBelow, !s.areas.narrow && r.H < shortBelow
	var end uses
	before := p.height
	most := s.ctx.ScrollContent(r, p.height, p.top, func(top float32) {
		col := s.column(r, top+4)
		start := col.y
		for i := range sections {
			sec := &sections[i]
			if s.areas.narrow && s.drawer != sec.drawer {
				continue
			}
			from := col.y
			if col.heading(sec) {
				sec.draw(s, col)
			}
			if p.unfolded == sec.id {
				// Scroll as much as possible of the newly unfolded section into view.
				p.top = max(p.top, min(col.y-top-r.H+12, from-top))
				p.unfolded, s.dirty = "", true
			}
		}
		p.height = col.y - start + 12
		end = col.uses
	})
	if end != p.uses || p.height != before { // the new contents may need another density
		p.uses, s.dirty = end, true
	}
	if p.unfolded == "" && !s.dirty {
		p.top = min(max(p.top, 0), most)
	}
}
