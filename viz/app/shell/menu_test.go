package shell

import (
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// chooseInMenu opens the program's menu, and clicks on the entries with some labels.
func (r *rig) chooseInMenu(labels ...string) {
	r.t.Helper()
	r.click("menu/program")
	for _, label := range labels {
		if menu := r.node("menu").Rect; menu.Y+menu.H > r.size.Y {
			r.t.Errorf("size %v: the menu with %q ends at y=%v, want at most the window's height, %v", r.size, label, menu.Y+menu.H, r.size.Y)
		}
		r.click(r.find("menu/", label).ID)
	}
}

// menuLabels returns the entries of the open menu, separated by commas.
func (r *rig) menuLabels() string {
	var labels []string
	for _, n := range r.tree.Nodes {
		if n.Role == ui.RoleMenuItem {
			labels = append(labels, n.Label)
		}
	}
	return strings.Join(labels, ", ")
}

func TestTheMenuHasSevenItemsAndThreeMoreOnAPhone(t *testing.T) {
	const (
		seven = "Read the book, Manual, Present, Appearance, Save, All actions and keys, About"
		ten   = "Read the book, Manual, Lessons, Share, Speed, Present, Appearance, Save, All actions and keys, About"
	)
	for _, c := range []struct {
		name    string
		size    draw.Point
		address string
		path    []string
		want    string
	}{
		{"free play", laptop, "", nil, seven},
		{"a lesson", laptop, "lesson-3", nil, seven},
		{"a puzzle", laptop, "puzzle-1&step=99", nil, seven},
		{"a phone", handset, "", nil, ten},
		{"the Appearance submenu", laptop, "", []string{"Appearance"}, "Theme: system, Large type, Motion: system"},
		{"a phone's Save submenu", handset, "", []string{"Save"}, "Save this run, Save this view as PNG, Save this view as SVG, Copy for a web page"},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := open(t, c.size)
			r.model.host = &manualHost{browsingHost{Host: r.host}}
			r.OpenAddress(c.address, false)
			r.settle()
			r.chooseInMenu(c.path...)
			expect.Equal(t, "the menu's items", r.menuLabels(), c.want)
			checkLayout(t, r)
		})
	}
}

func TestTheKeyboardReachesASubmenu(t *testing.T) {
	r := open(t, laptop)
	r.chooseInMenu()
	for _, key := range []string{"ArrowDown", "ArrowDown", "Enter", "ArrowDown"} {
		r.key(key)
	}
	if got, want := r.node(r.focus).Label, "Theme: system"; got != want {
		t.Fatalf("after Down, Down, Enter and Down in the menu, the focus is on %q, want %q", got, want)
	}
	r.key("W")
	expect.Equal(t, "after W: large type", r.settings.Large, true)
	expect.Equal(t, "after W: a menu is open", r.screen.Menu() != nil, false)
}

func TestTheListOfActionsExplainsTheWordsOnTheScreen(t *testing.T) {
	r := open(t, laptop).lead()
	r.chooseInMenu("All actions and keys")
	r.pressNodes("do/words")
	r.tick(2)
	definesLeader := func(n ui.Node) bool { return strings.HasPrefix(n.ID, "dialog/") && strings.Contains(n.Label, "leader") }
	if !slices.ContainsFunc(r.tree.Nodes, definesLeader) {
		t.Errorf("pressing do/words opens %s with the text %q, want it to explain the word \"leader\"", nameOf(r.screen.Dialog()), r.message.Text)
	}
}
