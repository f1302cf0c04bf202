package widget

import (
	"cmp"
	"strings"

	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// CommandInfo describes a command of the shell. A press on the node of its button performs it, without
// a binding.
type CommandInfo struct {
	ID    string
	Label string
	Key   string // the key's name; "" for none
	Group string // heading in the list of keys
	Node  string // the ID of its button
}

// TimeGroup is the group of the commands that move the playhead.
const TimeGroup = "Time"

// Commands are the commands that are useful on this platform and for this code.
type Commands struct {
	All      []CommandInfo // in the order of the list of keys
	HideKeys bool          // buttons have no key, as on a phone
}

// Find returns the command with an ID, or nil.
func (l *Commands) Find(id string) *CommandInfo {
	for i := range l.All {
		if l.All[i].ID == id {
			return &l.All[i]
		}
	}
	return nil
}

// ByKey returns the command of a key, or nil.
func (l *Commands) ByKey(key string) *CommandInfo {
	for i := range l.All {
		if l.All[i].Key == key {
			return &l.All[i]
		}
	}
	return nil
}

// Button returns the button of a command. If label is "", the button has the command's label.
func (l *Commands) Button(id, label string) ui.Button {
	command := l.Find(id)
	b := ui.Button{ID: command.Node, Label: cmp.Or(label, command.Label)}
	if !l.HideKeys {
		b.Key = KeyCap(command.Key)
	}
	return b
}

// IconButton returns the button of a command with an icon in place of the label.
func (l *Commands) IconButton(id string, icon draw.Icon) ui.Button {
	b := l.Button(id, "")
	b.Icon = icon
	b.IconOnly = true
	b.Kind = ui.Quiet
	return b
}

// KeyName returns the name of a key in the table of commands.
func KeyName(k ui.Key) string {
	if k.Shift && (strings.HasPrefix(k.Name, "Arrow") || k.Name == "Home") {
		return "Shift+" + k.Name
	}
	return k.Name
}

// keyCaps has the texts of the keys whose names are too long for a button.
var keyCaps = map[string]string{
	"ArrowLeft": "←", "ArrowUp": "↑", "ArrowRight": "→", "ArrowDown": "↓",
	"Shift+ArrowLeft": "Shift ←", "Shift+ArrowRight": "Shift →", "Shift+Home": "Shift Home", "Escape": "Esc",
}

// KeyCap returns the text for a key on a button.
func KeyCap(key string) string { return cmp.Or(keyCaps[key], key) }
