package shell

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/onscreen"
)

// folder is a host with a folder of scenario files.
type folder struct {
	*memory
	names []string
	files map[string]File
	err   error
}

func (h *folder) Scenarios() (string, []string, error) { return "/home/me", h.names, h.err }
func (h *folder) ReadScenario(name string) File        { return h.files[name] }

// page is a host with its own file dialog.
type page struct {
	*memory
	asked  int
	chosen []File
}

func (h *page) Choose() { h.asked++ }
func (h *page) Chosen() (f File, ok bool) {
	if len(h.chosen) == 0 {
		return f, false
	}
	f, h.chosen = h.chosen[0], h.chosen[1:]
	return f, true
}

// on returns a shell on another host, with the controls visible.
func on(t *testing.T, size draw.Point, h Host) *rig {
	t.Helper()
	r := open(t, size).lead()
	r.model.host = h
	if r.areas.Narrow {
		r.Apply(toggleDrawer{onscreen.DrawerMore})
	}
	r.tick(2)
	return r
}

func TestOpenListsTheFilesOfAFolder(t *testing.T) {
	for _, size := range []draw.Point{wide, phone} {
		h := &folder{memory: new(memory)}
		r := on(t, size, h)
		press := r.click
		if size == phone {
			press = r.tapOn
		}
		press(r.more("button/open"))
		if r.screen.Dialog() != onscreen.DialogOpen || !strings.Contains(r.node("files/help").Label, "no scenario file in /home/me") {
			t.Errorf("%v: an empty folder shows dialog %d", size, r.screen.Dialog())
		}
		checkLayout(t, r)
		press("dialog/close")
		h.names = []string{"new.txt", "gone.txt"}
		for range 200 { // more than the dialog has room for
			h.names = append(h.names, "old.txt")
		}
		h.files = map[string]File{"new.txt": {Name: "new.txt", Text: "servers 3\nseed 7\n"}, "gone.txt": {Name: "gone.txt", Err: errors.New("no such file")}}
		r.tick(1)
		press(r.more("button/open"))
		r.tick(1)
		checkLayout(t, r)
		press("file/1")
		if r.screen.Dialog() != onscreen.DialogMessage || !strings.Contains(r.message.Title, "gone.txt") || !strings.Contains(r.message.Text, "no such file") {
			t.Errorf("%v: a missing file shows %q: %q", size, r.message.Title, r.message.Text)
		}
		press("dialog/close")
		r.tick(1)
		press(r.more("button/open"))
		r.tick(1)
		press("file/0")
		if r.screen.Dialog() != onscreen.NoDialog || r.name != "new.txt" || len(r.view.Servers) != 3 || r.view.Seed != 7 {
			t.Errorf("%v: the run is %q with seed %d, dialog %d: %s", size, r.name, r.view.Seed, r.screen.Dialog(), r.message.Text)
		}
	}
}

func TestAFolderThatCannotBeReadSaysSo(t *testing.T) {
	r := on(t, wide, &folder{memory: new(memory), err: errors.New("permission denied")})
	r.click(r.more("button/open"))
	if r.screen.Dialog() != onscreen.NoDialog || !r.screen.Toast().Bad || !strings.Contains(r.screen.Toast().Text, "permission denied") {
		t.Errorf("dialog %d, toast %+v", r.screen.Dialog(), r.screen.Toast())
	}
}

func TestOpenAsksTheBrowser(t *testing.T) {
	h := &page{memory: new(memory)}
	r := on(t, wide, h)
	r.click(r.more("button/open"))
	world := r.player.World
	r.tick(5)
	if h.asked != 1 || r.screen.Dialog() != onscreen.NoDialog || r.player.World != world {
		t.Errorf("asked %d times, dialog %d", h.asked, r.screen.Dialog())
	}
	h.chosen = []File{{Name: "mine.txt", Text: "servers 4\n"}}
	r.tick(1)
	if r.name != "mine.txt" || len(r.view.Servers) != 4 {
		t.Errorf("the run is %q with %d servers", r.name, len(r.view.Servers))
	}
	h.chosen = []File{{Name: "bad.txt", Text: "servers 4\nat 1s fly s1\n"}}
	r.tick(1)
	if r.name != "mine.txt" || r.screen.Dialog() != onscreen.DialogMessage || !strings.Contains(r.message.Title, "bad.txt") {
		t.Errorf("a bad file shows dialog %d %q", r.screen.Dialog(), r.message.Title)
	}
}

// The button Open is beside Save.
func TestOpenIsBesideSave(t *testing.T) {
	for _, size := range []draw.Point{wide, {X: 960, Y: 640}, phone} {
		r := on(t, size, new(memory))
		save, load := r.node(r.more("button/save")).Rect, r.node("button/open").Rect
		if save.Y != load.Y || load.X < save.X+save.W || load.X > save.X+save.W+10 {
			t.Errorf("%v: Save is at %v, Open at %v", size, save, load)
		}
		if i := slices.IndexFunc(commands, func(c Command) bool { return c.ID == "open" }); commands[i-1].ID != "save" {
			t.Error("the list of keys has something between them")
		}
	}
}
