package widget

import (
	"cmp"
	"strings"

	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// CommandInfo describes a shell command. Clicking the command's button runs it, so the button needs no binding.
type CommandInfo struct {
	ID      string
	Label   string
	Key     string // name of the shortcut key, or ""
	Group   string // the command's subject, such as [TimeGroup]
	Node    string // node ID of the command's button
	Heading string // its heading in the shortcut list
}

// TimeGroup is the group of commands that move the playhead.
const TimeGroup = "Time"

// Commands lists the commands that apply to the current platform and Raft implementation.
type Commands struct {
	All      []CommandInfo // in shortcut list order
	HideKeys bool          // don't show shortcuts on buttons, as on a phone
}

// Find returns the command with the given ID, or nil.
func (l *Commands) Find(id string) *CommandInfo {
	for i := range l.All {
		if l.All[i].ID == id {
			return &l.All[i]
		}
	}
	return nil
}

// ByKey returns the command bound to key, or nil.
func (l *Commands) ByKey(key string) *CommandInfo {
	for i := range l.All {
		if l.All[i].Key == key {
			return &l.All[i]
		}
	}
	return nil
}

// Button returns the button for command id, which must exist. label defaults to the command's own label.
func (l *Commands) Button(id, label string) ui.Button {
	command := l.Find(id)
	b := ui.Button{ID: command.Node, Label: cmp.Or(label, command.Label)}
	if !l.HideKeys {
		b.Key = KeyCap(command.Key)
	}
	return b
}

// IconButton is like Button, but shows an icon instead of a label.
func (l *Commands) IconButton(id string, icon draw.Icon) ui.Button {
	b := l.Button(id, "")
	b.Icon = icon
	b.IconOnly = true
	b.Kind = ui.Quiet
	return b
}

// KeyName returns k's name as it appears in [CommandInfo.Key].
func KeyName(k ui.Key) string {
	if k.Shift && (strings.HasPrefix(k.Name, "Arrow") || k.Name == "Home") {
		return "Shift+" + k.Name
	}
	return k.Name
}

// keyCaps abbreviates key names that are too long for a button.
var keyCaps = map[string]string{
	"ArrowLeft": "←", "ArrowUp": "↑", "ArrowRight": "→", "ArrowDown": "↓",
	"Shift+ArrowLeft": "Shift ←", "Shift+ArrowRight": "Shift →", "Shift+ArrowDown": "Shift ↓",
	"Shift+Home": "Shift Home", "Escape": "Esc",
}

// KeyCap returns the label that a button shows for key.
func KeyCap(key string) string { return cmp.Or(keyCaps[key], key) }
