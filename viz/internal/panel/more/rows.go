package more

import (
	"slices"
	"strconv"
	"strings"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/player/choices"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// This file decides which controls appear in which section. Most buttons refer to a shell command by ID, such as
// "undo", and sliders refer to an ID in sliders.go. Some buttons move to the top of the panel when the caption suggests
// them.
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
func (ctl *controls) rows() (first []row, sections []section) {
	if ctl.Recorded {
		return nil, []section{{name: "file", title: "This recording", rows: ctl.fileRows()}}
	}
	startAgain := []row{buttonRow("", ctl.button("rewind", ""))}
	first = slices.Concat(startAgain, ctl.suggestedRows(), ctl.sliderRows("servers", "clients"), ctl.algorithmRows())
	return first, []section{
		{name: "network", title: "Network and disks", rows: ctl.sliderRows("latency", "jitter", "loss", "duplicate", "reorder", "disk")},
		{name: "faults", title: "Faults", note: "cut links, undo", rows: ctl.faultRows()},
		{name: "clients", title: "Clients", note: "load, key, reads", rows: ctl.clientRows()},
		{name: "run", title: "This run", note: "logs, seed, save", rows: ctl.runRows()},
		{name: "settings", title: "Settings for a new run", rows: ctl.sliderRows("election", "spread", "snapshot", "sessions", "window", "uncommitted")},
	}
}

// button returns a command's button. label defaults to the command's own label.
func (ctl *controls) button(command, label string) ui.Button {
	b := ctl.Commands.Button(command, label)
	b.Armed = command == ctl.Armed
	return b
}

func buttonRow(label string, buttons ...ui.Button) row { return row{label: label, buttons: buttons} }

// sliderRows returns a row for each slider ID, all of which must exist. A slider being dragged shows its pending value.
func (ctl *controls) sliderRows(ids ...string) []row {
	rows := make([]row, len(ids))
	for i, id := range ids {
		s := FindSlider(id)
		value := s.Value(ctl.Run)
		if ctl.held != nil && ctl.held.slider == s {
			value = ctl.held.value
		}

		// Value is the display text. Now and Max are stop indexes, not slider values.
		rows[i].slider = ui.Slider{ID: s.node, Label: s.Label, Value: s.format(value), Max: float64(len(s.stops) - 1), Now: s.position(value)}
	}
	return rows
}

// loseButtons returns the "Lose a reply" button, unless it's already in the bar.
func (ctl *controls) loseButtons() []ui.Button {
	if !ctl.OffersLoseReply {
		return nil
	}
	return []ui.Button{choices.LoseButton(ctl.Commands, ctl.View)}
}

// suggestedRows returns the button that the caption suggests, for the top of the panel. Only "Lose a reply" and the
// typed action button can move there, and faultRows must pass the same two to rowWithoutSuggested.
func (ctl *controls) suggestedRows() []row {
	for _, b := range append(ctl.loseButtons(), ctl.button("command", "")) {
		if b.ID == ctl.Suggested {
			widget.Highlight(&b, ctl.Highlighted)
			return []row{buttonRow("", b)}
		}
	}
	return nil
}

// rowWithoutSuggested returns a row of buttons, omitting the one that moved to the top of the panel.
func (ctl *controls) rowWithoutSuggested(buttons ...ui.Button) row {
	return row{buttons: slices.DeleteFunc(buttons, func(b ui.Button) bool { return b.ID == ctl.Suggested })}
}

// algorithmRows returns the Rules button and, if there are seeded bugs, the button that lists them.
func (ctl *controls) algorithmRows() []row {
	rules := ctl.button("rules", "Rules")
	rules.Selected = ctl.ModifiedRules
	if ctl.Commands.Find("bugs") == nil {
		return []row{buttonRow("", rules)}
	}
	return []row{buttonRow("", rules, ctl.button("bugs", ""))}
}

func (ctl *controls) faultRows() []row {
	restart := ctl.button("restart", "Restart all")
	restart.Disabled = !slices.ContainsFunc(ctl.View.Servers, func(s cluster.ServerView) bool { return !s.Up })
	actions := ctl.rowWithoutSuggested(ctl.button("command", ""))
	actions.buttons = append(actions.buttons, ctl.button("undo", ""))
	return []row{
		ctl.rowWithoutSuggested(ctl.loseButtons()...),
		buttonRow("", ctl.button("slice", "Cut links"), ctl.button("oneway", "Cut one way")),
		buttonRow("", ctl.button("lasso", "Isolate a group"), ctl.button("drop", "")),
		buttonRow("", restart, ctl.button("add", ctl.AddLabel)),
		actions,
	}
}

// IsChoice reports whether the user is done with the panel after pressing its node n. They aren't after a slider, a
// section's heading, or a button that steps through a setting's values.
func IsChoice(n *ui.Node) bool {
	stepsThroughValues := n.ID == "button/key" || n.ID == "button/reads"
	return n.Role == ui.RoleButton && !strings.HasPrefix(n.ID, foldPrefix) && !stepsThroughValues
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

func (ctl *controls) clientRows() []row {
	loadRow := row{label: "Load"}
	for _, load := range loads {
		loadRow.buttons = append(loadRow.buttons, ui.Button{
			ID:       ctl.c.OnFor(load.node, choices.Load(load.workload), "load"),
			Label:    load.label,
			Value:    "continuous load",
			Selected: ctl.View.Load.Workload == load.workload,
			Disabled: ctl.View.Active == 0,
		})
	}
	rows := []row{
		loadRow,
		ctl.settingRow("Key", "key", ctl.Key),
		ctl.settingRow("Reads", "reads", readsLabel(ctl.View.Reads)),
	}
	return append(rows, ctl.sliderRows("fire")...)
}

// settingRow returns a labelled button that shows a setting's value and runs command to change it.
func (ctl *controls) settingRow(label, command, value string) row {
	b := ctl.button(command, value)
	b.Value = ctl.Commands.Find(command).Label // b.Label shows the setting, so this says what the button does
	b.Icon = draw.IconChevronRight
	b.IconAfter = true
	return buttonRow(label, b)
}

func (ctl *controls) runRows() []row {
	start := buttonRow("Start", ctl.button("logs", ""))
	seed := ctl.settingRow("Seed", "seed", strconv.FormatUint(ctl.View.Seed, 10))
	seed.buttons = append(seed.buttons, ctl.button("dice", "New seed"))
	return append([]row{start, seed}, ctl.fileRows()...)
}

func (ctl *controls) fileRows() []row {
	return []row{
		buttonRow("File", ctl.button("save", "Save"), ctl.button("open", "Open")),
		buttonRow("Time", ctl.button("time", "Go to"), ctl.button("futures", "Futures")),
	}
}
