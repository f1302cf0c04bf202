package shell

import (
	"slices"
	"strconv"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/more"
	"raftarium/viz/internal/stage"
	"raftarium/viz/ui"
)

// controlsPanel is the panel More, with the slider that the user holds.
type controlsPanel struct {
	more.Panel
	held *heldSlider
}

func (p *controlsPanel) draw(s *Shell, r draw.Rect) {
	if p.Draw(s.surface(), r, s.moreIn()) {
		s.dirty = true
	}
}

// moreIn returns the controls under More. Those that most visitors want come first.
func (s *Shell) moreIn() more.In {
	if s.player.Recording != nil { // it has no actions
		return more.In{Sections: []more.Section{s.section("file", "This recording", "", s.fileRows())}}
	}
	return more.In{
		First: slices.Concat(s.proposedRows(), s.sliderRows("servers", "clients"), s.algorithmRows()),
		Sections: []more.Section{
			s.section("network", "Network and disks", "", s.sliderRows("latency", "jitter", "loss", "duplicate", "reorder", "disk")),
			s.section("faults", "Faults", "cut links, undo", s.faultRows()),
			s.section("clients", "Clients", "load, key, reads", s.clientRows()),
			s.section("run", "This run", "reset, seed, save", s.runRows()),
			s.section("settings", "Settings of a new run", "", s.sliderRows("election", "spread", "snapshot", "sessions", "window", "uncommitted")),
		},
	}
}

func (s *Shell) section(id, title, note string, rows []more.Row) more.Section {
	return more.Section{ID: s.on(foldNode(id), fold{id}), Title: title, Note: note, Folded: s.settings.Folded(id), Rows: rows}
}

func foldNode(section string) string { return "fold/" + section }

// fold folds a section of the controls away, or unfolds it.
type fold struct{ Section string }

func (i fold) apply(m *model) {
	m.settings.ToggleFold(i.Section)
	m.settings.Save(m.host)
	if !m.settings.Folded(i.Section) {
		m.sidebar.Reveal(foldNode(i.Section))
	}
}

func buttonRow(label string, buttons ...ui.Button) more.Row {
	return more.Row{Label: label, Buttons: buttons}
}

func (s *Shell) sliderRows(ids ...string) []more.Row {
	rows := make([]more.Row, len(ids))
	for i, id := range ids {
		sl := slider(id)
		v := sl.now(&s.model)
		if h := s.sidebar.held; h != nil && h.id == id {
			v = h.value
		}
		rows[i].Slider = ui.Slider{ID: sl.node, Label: sl.Label, Value: sl.text(v), Max: float64(len(sl.stops) - 1), Now: sl.place(v)}
	}
	return rows
}

// loseButtons returns the button that loses a reply, unless the bar has it.
func (s *Shell) loseButtons() []ui.Button {
	if s.areas.Bar.W >= fullBar {
		return nil
	}
	return []ui.Button{s.loseButton()}
}

// proposedRows returns the button that the caption proposes, so that the user finds it at the top.
func (s *Shell) proposedRows() []more.Row {
	for _, b := range append(s.loseButtons(), s.commands.Button("command", "")) {
		if b.ID == s.proposed {
			s.highlight(&b)
			return []more.Row{buttonRow("", b)}
		}
	}
	return nil
}

// unproposedRow returns a row without the button that proposedRows has.
func (s *Shell) unproposedRow(buttons ...ui.Button) more.Row {
	return more.Row{Buttons: slices.DeleteFunc(buttons, func(b ui.Button) bool { return b.ID == s.proposed })}
}

func (s *Shell) algorithmRows() []more.Row {
	rules := s.commands.Button("rules", "Rules")
	rules.Selected = s.switches().Modified()
	if s.commands.Find("bugs") == nil {
		return []more.Row{buttonRow("", rules)}
	}
	return []more.Row{buttonRow("", rules, s.commands.Button("bugs", ""))}
}

func (s *Shell) faultRows() []more.Row {
	tool := func(id, label string, t stage.Tool) ui.Button {
		b := s.commands.Button(id, label)
		b.Armed = s.stage.Tool() == t
		return b
	}
	restart := s.commands.Button("restart", "Restart all")
	restart.Disabled = !slices.ContainsFunc(s.view.Servers, func(v cluster.ServerView) bool { return !v.Up })
	actions := s.unproposedRow(s.commands.Button("command", ""))
	actions.Buttons = append(actions.Buttons, s.commands.Button("undo", ""))
	return []more.Row{
		s.unproposedRow(s.loseButtons()...),
		buttonRow("", tool("slice", "Cut links", stage.Slice), tool("oneway", "Cut one way", stage.OneWay)),
		buttonRow("", tool("lasso", "Isolate a group", stage.Lasso), s.commands.Button("drop", "Drop a message")),
		buttonRow("", restart, s.commands.Button("add", s.choices().AddLabel())),
		actions,
	}
}

var workloads = [...]script.Workload{script.NoWorkload, script.Appends, script.Mixed}

func loadNode(w script.Workload) string { return "load/" + string(w) }

func loadName(w script.Workload) string {
	switch w {
	case script.Appends:
		return "Appends"
	case script.Mixed:
		return "Mixed"
	}
	return "None"
}

func readsLabel(by kv.Reads) string {
	switch by {
	case kv.ReadsByIndex:
		return "By read index"
	case kv.ReadsByLease:
		return "Under a lease"
	}
	return "Through the log"
}

func (s *Shell) clientRows() []more.Row {
	load := more.Row{Label: "Load"}
	for _, w := range workloads {
		load.Buttons = append(load.Buttons, ui.Button{
			ID: s.surface().OnFor(loadNode(w), loadIntent(w), "load"), Label: loadName(w), Value: "continuous load",
			Selected: s.view.Load.Workload == w, Disabled: s.view.Active == 0,
		})
	}
	rows := []more.Row{
		load,
		s.settingRow("Key", "key", s.keyName()),
		s.settingRow("Reads", "reads", readsLabel(s.view.Reads)),
	}
	return append(rows, s.sliderRows("fire")...)
}

// settingRow returns a label and a button with the value of a setting, which a command changes.
func (s *Shell) settingRow(label, id, value string) more.Row {
	b := s.commands.Button(id, value)
	b.Value = command(id).Label
	b.Icon = draw.IconChevronRight
	b.IconAfter = true
	return buttonRow(label, b)
}

func (s *Shell) runRows() []more.Row {
	seed := s.settingRow("Seed", "seed", strconv.FormatUint(s.view.Seed, 10))
	seed.Buttons = append(seed.Buttons, s.commands.Button("dice", "New seed"))
	return append([]more.Row{buttonRow("Start", s.commands.Button("rewind", "Reset"), s.commands.Button("logs", "Edit logs")), seed}, s.fileRows()...)
}

func (s *Shell) fileRows() []more.Row {
	return []more.Row{
		buttonRow("File", s.commands.Button("save", "Save"), s.commands.Button("open", "Open")),
		buttonRow("Time", s.commands.Button("time", "Go to"), s.commands.Button("futures", "Futures")),
	}
}
