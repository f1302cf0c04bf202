package shell

import (
	"slices"
	"strconv"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/stage"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// controlsPanel has the buttons and sliders under More.
type controlsPanel struct {
	top      float32 // the scroll position
	height   float32 // of the contents
	unfolded string  // the section that was just unfolded
	held     *heldSlider
}

func (p *controlsPanel) draw(s *Shell, r draw.Rect) {
	s.ctx.Panel(r, "panel", "More")
	before, shown := p.height, sections[:]
	if s.player.Recording != nil { // it has no actions
		shown = []section{{"file", "This recording", "fold/file", (*Shell).fileControls}}
	}
	most := s.ctx.ScrollContent(r, p.height, p.top, func(top float32) {
		col := column{s: s, x: r.X + 14, y: top + 4, w: r.W - 28}
		s.addLoseButton(&col, true)
		s.addProposedActionLine(&col)
		for i := range shown {
			sec, from := &shown[i], col.y
			if col.heading(sec) {
				sec.controls(s, &col)
			}
			if p.unfolded == sec.id {
				// Scroll as much as possible of the newly unfolded section into view.
				p.top = max(p.top, min(col.y-top-r.H+12, from-top))
				p.unfolded = ""
				s.dirty = true
			}
		}
		p.height = col.y - top + 8
	})
	s.dirty = s.dirty || p.height != before
	if !s.dirty {
		p.top = min(max(p.top, 0), most)
	}
}

func (p *controlsPanel) Scroll(by draw.Point) { p.top += by.Y }

// section is a part of the controls that can be folded.
type section struct {
	id, title string
	node      string // the ID of its heading's node
	controls  func(*Shell, *column)
}

// sections are in the order of the panel.
var sections = [...]section{
	{"run", "This run", "fold/run", (*Shell).runControls},
	{"faults", "Faults", "fold/faults", (*Shell).faultControls},
	{"clients", "Clients", "fold/clients", (*Shell).clientControls},
	{"network", "Network", "fold/network", func(_ *Shell, c *column) { c.sliders("latency", "jitter", "loss", "duplicate", "reorder", "disk") }},
	{"settings", "Settings of a new run", "fold/settings", func(_ *Shell, c *column) {
		c.sliders("election", "spread", "snapshot", "sessions", "window", "uncommitted")
	}},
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
		return "Append load"
	case script.Mixed:
		return "Mixed load"
	}
	return "No load"
}

var workloads = [...]script.Workload{script.NoWorkload, script.Appends, script.Mixed}

func loadNode(w script.Workload) string { return "load/" + string(w) }

func (s *Shell) runControls(col *column) {
	col.choices(s.button("rewind", "Reset"), s.button("dice", "New seed"), s.button("seed", "Seed "+strconv.FormatUint(s.view.Seed, 10)))
	col.sliders("servers", "clients")
	row := make([]ui.Button, 0, len(workloads))
	for _, w := range workloads {
		id := s.onFor(loadNode(w), loadIntent(w), command("load"))
		row = append(row, ui.Button{ID: id, Label: loadName(w), Selected: s.view.Load.Workload == w, Disabled: s.view.Active == 0})
	}
	col.choices(row...)
	rules := s.button("rules", "Rules")
	rules.Selected = s.modified()
	row = append(row[:0], rules, s.button("logs", "Edit logs"))
	if s.offers(command("bugs")) {
		row = append(row, s.button("bugs", ""))
	}
	col.choices(row...)
	s.fileControls(col)
}

func (s *Shell) fileControls(col *column) {
	col.choices(s.button("save", "Save"), s.button("open", "Open"), s.button("time", "Go to"), s.button("futures", "Futures"))
}

// addProposedActionLine adds the button for the action line while the sentence proposes it, so that the
// user finds it without scrolling.
func (s *Shell) addProposedActionLine(col *column) {
	line := s.button("command", "")
	if s.proposed != line.ID {
		return
	}
	col.y += widget.Gap
	s.highlight(&line)
	col.choices(line)
}

func (s *Shell) faultControls(col *column) {
	col.note("select a server for more")
	slice, lasso, oneway := s.button("slice", "Cut"), s.button("lasso", "Lasso"), s.button("oneway", "One way")
	slice.Armed = s.stage.Tool() == stage.Slice
	lasso.Armed = s.stage.Tool() == stage.Lasso
	oneway.Armed = s.stage.Tool() == stage.OneWay
	restart := s.button("restart", "Restart all")
	restart.Disabled = !slices.ContainsFunc(s.view.Servers, func(v cluster.ServerView) bool { return !v.Up })
	if line := s.button("command", ""); s.proposed == line.ID {
		col.choices(s.button("undo", ""))
	} else {
		col.choices(line, s.button("undo", ""))
	}
	col.choices(slice, lasso, oneway)
	col.choices(restart, s.button("drop", "Drop"), s.button("add", s.choices().AddLabel()))
}

func (s *Shell) clientControls(col *column) {
	col.note("select a client for more")
	s.addLoseButton(col, false)
	reads := s.button("reads", readsLabel(s.view.Reads))
	reads.Selected = s.view.Reads != kv.ReadsByLog
	reads.Value = "the way of a Get"
	col.choices(s.button("key", "Key "+s.keyName()), reads)
	col.sliders("fire")
}
