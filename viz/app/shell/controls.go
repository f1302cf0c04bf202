package shell

import (
	"strconv"
	"strings"

	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/script/plain"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// controlsPanel has the buttons and sliders of a wide window, or those of the open drawer.
type controlsPanel struct {
	top      float32 // the scroll position
	height   float32 // of the contents
	uses     uses    // controls in the last layout
	unfolded string  // the section that was just unfolded
	held     *heldSlider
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
	// wide draws the primary controls of a wide window, and narrow all controls in a drawer.
	wide, narrow func(*Shell, *column)
}

// sections are in the order of the panel.
var sections = [...]section{
	{"faults", "Break it", drawerFaults, "fold/faults", (*Shell).breakIt, (*Shell).faults},
	{"clients", "Ask the service", drawerClients, "fold/clients", (*Shell).ask, (*Shell).clients},
	{"network", "Network", drawerNetwork, "fold/network", func(_ *Shell, c *column) { c.sliders("latency", "loss") }, (*Shell).network},
	{"run", "This run", drawerMore, "fold/run", (*Shell).thisRun, (*Shell).more},
	{"settings", "More settings", drawerMore, "fold/settings", (*Shell).moreSettings, (*Shell).moreSettings},
}

// fold folds a section of the controls away, or unfolds it.
type fold struct{ Section string }

func (i fold) apply(m *model) {
	folded := !m.settings.folded(i.Section)
	m.settings.fold(i.Section, folded)
	m.remember()
	if !folded {
		m.sidebar.unfolded = i.Section // the next layout scrolls to it if it is below the window's edge
	}
}

// fireLabel returns the label of the button that sends Appends.
func fireLabel(m *model) string {
	if m.view.Active == 0 {
		return "Fire Appends: no clients"
	}
	return "Fire " + plain.Plural(m.firing(), "Append", "Appends")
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

// line returns a primary control: a command with its icon, label and key.
func (s *Shell) line(id, label string, icon draw.Icon) ui.Button {
	b := s.button(id, label)
	b.Icon, b.Kind = icon, ui.Quiet
	return b
}

func (s *Shell) breakIt(col *column) {
	slice, crash, heal := s.line("slice", "", draw.IconSlice), s.line("crash", "Crash a server", draw.IconPower), s.line("heal", "", draw.IconHeal)
	slice.Armed, heal.Disabled = s.stage.tool == toolSlice, len(s.view.Network.Cuts) == 0
	if v := s.server(s.subject()); v != nil {
		if crash.Label = "Crash " + serverName(v.ID); !v.Up {
			crash.Label = "Restart " + serverName(v.ID)
		}
	} else {
		crash.Disabled = true
	}
	s.noteSubject(col)
	for _, b := range [...]ui.Button{slice, crash, s.line("timeout", timeoutLabel(&s.model), draw.IconClock), heal} {
		col.buttons(b)
	}
}

func (s *Shell) ask(col *column) {
	col.buttons(s.fireButton())
	for _, b := range [...]ui.Button{s.line("lose", "", draw.IconDrop), s.line("append", "One client appends", draw.IconSend), s.line("get", "One client reads", draw.IconRead)} {
		b.Disabled = s.view.Active == 0
		col.buttons(b)
	}
}

// fireButton returns the button that sends concurrent Appends.
func (s *Shell) fireButton() ui.Button {
	b := s.line("fire", fireLabel(&s.model), draw.IconSendAll)
	if !s.guided() && s.cardNow() != tipCard { // a card has its own next step
		b.Kind = ui.Primary
	}
	if s.view.Active == 0 {
		b.Value, b.Key, b.Disabled = noClients, "", true
	}
	return b
}

func (s *Shell) thisRun(col *column) {
	rules := s.line("rules", "Rules of Raft", draw.IconSliders)
	if off := s.view.Without; len(off) > 0 {
		rules.Label, rules.Value = rules.Label+" · "+rulesOff(off), "without "+strings.Join(off, ", ")
	}
	col.buttons(rules)
	col.buttons(s.line("save", "Save", draw.IconSave), s.line("open", "Open", draw.NoIcon))
	col.buttons(ui.Button{ID: s.on("more", buttonMenu("more", "More actions", (*Shell).moreItems)), Label: "More actions", Icon: draw.IconMore, Kind: ui.Quiet})
}

// rulesOff counts the rules that are off: "1 off".
func rulesOff(off []string) string { return strconv.Itoa(len(off)) + " off" }

// moreItems lists the commands that have no button in a wide window.
func (s *Shell) moreItems() (items []menuItem) {
	for _, id := range [...]string{
		"lasso", "oneway", "isolate", "bridge", "drop", "pause", "transfer", "add", "restart", "put",
		"logs", "command", "undo", "rewind", "seed", "dice", "bugs", "tour", "frame",
	} {
		if s.offers(command(id)) {
			items = append(items, s.item(id, ""))
		}
	}
	return items
}

// moreSettings draws the settings that are seldom needed.
func (s *Shell) moreSettings(col *column) {
	col.sliders("servers", "clients", "fire")
	s.workload(col)
	col.sliders("election", "spread")
	if !s.areas.narrow { // another drawer has these
		col.sliders("jitter", "duplicate", "reorder", "disk")
	}
	col.sliders("snapshot", "sessions", "window", "uncommitted")
}

var workloads = [...]script.Workload{script.NoWorkload, script.Appends, script.Mixed}

func loadNode(w script.Workload) string { return "load/" + string(w) }

// drawSections draws the controls of a wide window, or those of the open drawer.
func (p *controlsPanel) drawSections(s *Shell, r draw.Rect) {
	var end uses
	before := p.height
	most := s.ctx.ScrollContent(r, p.height, p.top, func(top float32) {
		col := s.column(r, top+4)
		start := col.y
		shown := s.shownSections()
		for i := range shown {
			sec := &shown[i]
			if s.areas.narrow && s.drawer != sec.drawer {
				continue
			}
			from := col.y
			if s.drawer == drawerClients { // one row, above the logs
				sec.narrow(s, col)
				col.y -= col.gap + 6
			} else if open := col.heading(sec); s.areas.narrow {
				sec.narrow(s, col)
			} else if open {
				sec.wide(s, col)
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

// workload draws the choices of key, read mode and continuous load.
func (s *Shell) workload(col *column) {
	none := s.view.Active == 0
	key := s.button("key", "Key "+s.keyName())
	reads := s.button("reads", readsLabel(s.view.Reads))
	reads.Selected = s.view.Reads != kv.ReadsByLog
	reads.Key, reads.Value = "", "how Gets are answered"
	col.choices(key, reads)
	row := make([]ui.Button, 0, 3)
	for _, w := range workloads {
		b := ui.Button{ID: loadNode(w), Label: loadName(w), Selected: s.view.Load.Workload == w, Disabled: none, Centered: true}
		s.onFor(b.ID, loadIntent(w), command("load"))
		row = append(row, b)
	}
	col.choices(row...)
}

// noteSubject names the server on which the faults act, beside their heading.
func (s *Shell) noteSubject(col *column) {
	switch id := s.subject(); {
	case id != raft.None:
		col.note("acts on " + serverName(id))
	case s.ctx.Touch:
		col.note("tap a server")
	default:
		col.note("click a server")
	}
}
