package more

import (
	"slices"
	"strconv"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/player/choices"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// This file decides which controls appear in which section. Most buttons refer to a shell command by ID, such as
// "undo", and sliders refer to an ID in sliders.go. If the caption suggests a button, it moves to the top of the panel.
//
// A few IDs aren't obvious: "command" opens the dialog for typing an action, "slice" is the tool that cuts links, and
// the "fire" slider sets the Appends per click.

// controls builds the rows for one layout pass.
type controls struct {
	*In
	c    widget.Surface
	held *heldSlider
}

// rows returns the top rows and the sections below them, with the most commonly used controls first.
func (k *controls) rows() (first []row, sections []section) {
	if k.Recorded {
		return nil, []section{{name: "file", title: "This recording", rows: k.fileRows()}}
	}
	first = slices.Concat(k.suggestedRows(), k.sliderRows("servers", "clients"), k.algorithmRows())
	return first, []section{
		{name: "network", title: "Network and disks", rows: k.sliderRows("latency", "jitter", "loss", "duplicate", "reorder", "disk")},
		{name: "faults", title: "Faults", note: "cut links, undo", rows: k.faultRows()},
		{name: "clients", title: "Clients", note: "load, key, reads", rows: k.clientRows()},
		{name: "run", title: "This run", note: "reset, seed, save", rows: k.runRows()},
		{name: "settings", title: "Settings of a new run", rows: k.sliderRows("election", "spread", "snapshot", "sessions", "window", "uncommitted")},
	}
}

// button returns a command's button. label defaults to the command's own label.
func (k *controls) button(command, label string) ui.Button {
	b := k.Commands.Button(command, label)
	b.Armed = command == k.Armed
	return b
}

func buttonRow(label string, buttons ...ui.Button) row { return row{label: label, buttons: buttons} }

// sliderRows returns a row for each slider ID, all of which must exist. A slider being dragged shows its pending value.
func (k *controls) sliderRows(ids ...string) []row {
	rows := make([]row, len(ids))
	for i, id := range ids {
		s := FindSlider(id)
		value := s.Value(k.Run)
		if k.held != nil && k.held.slider == s {
			value = k.held.value
		}

		// Value is the display text. Now and Max are stop indexes, not slider values.
		rows[i].slider = ui.Slider{ID: s.node, Label: s.Label, Value: s.format(value), Max: float64(len(s.stops) - 1), Now: s.position(value)}
	}
	return rows
}

// loseButtons returns the "Lose a reply" button, unless it's already in the bar.
func (k *controls) loseButtons() []ui.Button {
	if !k.OffersLoseReply {
		return nil
	}
	return []ui.Button{choices.LoseButton(k.Commands, k.View)}
}

// suggestedRows returns the button that the caption suggests, for the top of the panel. Only "Lose a reply" and the
// typed action button can move there, and faultRows must pass the same two to rowWithoutSuggested.
func (k *controls) suggestedRows() []row {
	for _, b := range append(k.loseButtons(), k.button("command", "")) {
		if b.ID == k.Proposed {
			widget.Highlight(&b, k.Highlighted)
			return []row{buttonRow("", b)}
		}
	}
	return nil
}

// rowWithoutSuggested returns a row of buttons, omitting the one that moved to the top of the panel.
func (k *controls) rowWithoutSuggested(buttons ...ui.Button) row {
	return row{buttons: slices.DeleteFunc(buttons, func(b ui.Button) bool { return b.ID == k.Proposed })}
}

// algorithmRows returns the Rules button and, if there are seeded bugs, the button that lists them.
func (k *controls) algorithmRows() []row {
	rules := k.button("rules", "Rules")
	rules.Selected = k.ModifiedRules
	if k.Commands.Find("bugs") == nil {
		return []row{buttonRow("", rules)}
	}
	return []row{buttonRow("", rules, k.button("bugs", ""))}
}

func (k *controls) faultRows() []row {
	restart := k.button("restart", "Restart all")
	restart.Disabled = !slices.ContainsFunc(k.View.Servers, func(s cluster.ServerView) bool { return !s.Up })
	actions := k.rowWithoutSuggested(k.button("command", ""))
	actions.buttons = append(actions.buttons, k.button("undo", ""))
	return []row{
		k.rowWithoutSuggested(k.loseButtons()...),
		buttonRow("", k.button("slice", "Cut links"), k.button("oneway", "Cut one way")),
		buttonRow("", k.button("lasso", "Isolate a group"), k.button("drop", "Drop a message")),
		buttonRow("", restart, k.button("add", k.AddLabel)),
		actions,
	}
}

// loads defines the buttons that choose the clients' continuous workload.
var loads = [...]struct {
	workload    script.Workload
	node, label string
}{
	{script.NoWorkload, "load/" + string(script.NoWorkload), "None"},
	{script.Appends, "load/" + string(script.Appends), "Appends"},
	{script.Mixed, "load/" + string(script.Mixed), "Mixed"},
}

// LoadOf returns the action for a workload button, or nil if node isn't one.
func LoadOf(node string) script.Action {
	for _, load := range loads {
		if load.node == node {
			return choices.Load(load.workload)
		}
	}
	return nil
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

func (k *controls) clientRows() []row {
	loadRow := row{label: "Load"}
	for _, load := range loads {
		loadRow.buttons = append(loadRow.buttons, ui.Button{
			ID:       k.c.OnFor(load.node, choices.Load(load.workload), "load"),
			Label:    load.label,
			Value:    "continuous load",
			Selected: k.View.Load.Workload == load.workload,
			Disabled: k.View.Active == 0,
		})
	}
	rows := []row{
		loadRow,
		k.settingRow("Key", "key", k.Key),
		k.settingRow("Reads", "reads", readsLabel(k.View.Reads)),
	}
	return append(rows, k.sliderRows("fire")...)
}

// settingRow returns a labelled button that shows a setting's value and runs command to change it.
func (k *controls) settingRow(label, command, value string) row {
	b := k.button(command, value)
	b.Value = k.Commands.Find(command).Label // b.Label shows the setting, so this says what the button does
	b.Icon = draw.IconChevronRight
	b.IconAfter = true
	return buttonRow(label, b)
}

func (k *controls) runRows() []row {
	start := buttonRow("Start", k.button("rewind", "Reset"), k.button("logs", "Edit logs"))
	seed := k.settingRow("Seed", "seed", strconv.FormatUint(k.View.Seed, 10))
	seed.buttons = append(seed.buttons, k.button("dice", "New seed"))
	return append([]row{start, seed}, k.fileRows()...)
}

func (k *controls) fileRows() []row {
	return []row{
		buttonRow("File", k.button("save", "Save"), k.button("open", "Open")),
		buttonRow("Time", k.button("time", "Go to"), k.button("futures", "Futures")),
	}
}
