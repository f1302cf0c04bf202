package shell

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"testing"

	"raftarium/internal/teach/cases"
	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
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

// openOnHost returns a shell on another host, with the controls visible.
func openOnHost(t *testing.T, size draw.Point, h Host) *rig {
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
		t.Run(fmt.Sprint("size ", size), func(t *testing.T) {
			h := &folder{memory: new(memory)}
			r := openOnHost(t, size, h)
			press := r.click
			if size == phone {
				press = r.tapOn
			}
			press(r.more("button/open"))
			expect.Equal(t, "an empty folder: the open dialog", nameOf(r.screen.Dialog()), nameOf(onscreen.DialogOpen))
			expect.Contains(t, "an empty folder: the help text", r.node("files/help").Label, "no scenario file in /home/me")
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
			expect.Equal(t, "a missing file: the open dialog", nameOf(r.screen.Dialog()), nameOf(onscreen.DialogMessage))
			expect.Contains(t, "a missing file: the dialog's title", r.message.Title, "gone.txt")
			expect.Contains(t, "a missing file: the dialog's text", r.message.Text, "no such file")
			press("dialog/close")
			r.tick(1)
			press(r.more("button/open"))
			r.tick(1)
			press("file/0")
			when := "after opening new.txt"
			expect.Equal(t, when+": the open dialog", nameOf(r.screen.Dialog()), nameOf(onscreen.NoDialog))
			expect.Equal(t, when+": the run's name", r.name, "new.txt")
			expect.Equal(t, when+": the number of servers", len(r.view.Servers), 3)
			expect.Equal(t, when+": the seed", r.view.Seed, 7)
		})
	}
}

func TestAListedFileFromAnotherFolderShowsItsNameFirst(t *testing.T) {
	r := openOnHost(t, wide, &folder{memory: new(memory), names: []string{"a.txt", "/home/me/week/b.txt", "/srv/c.txt"}})
	r.click(r.more("button/open"))
	expect.Equal(t, "a file in the working folder", r.node("file/0").Label, "a.txt")
	expect.Equal(t, "a file in a subfolder", r.node("file/1").Label, "b.txt  ·  week")
	expect.Equal(t, "a file elsewhere", r.node("file/2").Label, "c.txt  ·  "+filepath.FromSlash("/srv"))
}

func TestAFolderThatCannotBeReadSaysSo(t *testing.T) {
	r := openOnHost(t, wide, &folder{memory: new(memory), err: errors.New("permission denied")})
	r.click(r.more("button/open"))
	expect.Equal(t, "the open dialog", nameOf(r.screen.Dialog()), nameOf(onscreen.NoDialog))
	expect.Equal(t, "the toast is an error", r.screen.Toast().Bad, true)
	expect.Contains(t, "the toast", r.screen.Toast().Text, "permission denied")
}

func TestOpenAsksTheBrowser(t *testing.T) {
	h := &page{memory: new(memory)}
	r := openOnHost(t, wide, h)
	r.click(r.more("button/open"))
	world := r.player.World
	r.tick(5)
	expect.Equal(t, "before a file is chosen: the number of requests for the browser's file dialog", h.asked, 1)
	expect.Equal(t, "before a file is chosen: the open dialog", nameOf(r.screen.Dialog()), nameOf(onscreen.NoDialog))
	expect.Equal(t, "before a file is chosen: the run is kept", r.player.World == world, true)
	h.chosen = []File{{Name: "mine.txt", Text: "servers 4\n"}}
	r.tick(1)
	expect.Equal(t, "after choosing mine.txt: the run's name", r.name, "mine.txt")
	expect.Equal(t, "after choosing mine.txt: the number of servers", len(r.view.Servers), 4)
	h.chosen = []File{{Name: "bad.txt", Text: "servers 4\nat 1s fly s1\n"}}
	r.tick(1)
	expect.Equal(t, "after an invalid file: the run's name", r.name, "mine.txt")
	expect.Equal(t, "after an invalid file: the open dialog", nameOf(r.screen.Dialog()), nameOf(onscreen.DialogMessage))
	expect.Contains(t, "after an invalid file: the dialog's title", r.message.Title, "bad.txt")
}

// The button Open is beside Save.
func TestOpenIsBesideSave(t *testing.T) {
	for _, size := range []draw.Point{wide, {X: 960, Y: 640}, phone} {
		r := openOnHost(t, size, new(memory))
		save, load := r.node(r.more("button/save")).Rect, r.node("button/open").Rect
		expect.Equal(t, fmt.Sprintf("size %v: the top of Save, compared with Open", size), save.Y, load.Y)
		if load.X < save.X+save.W || load.X > save.X+save.W+10 {
			t.Errorf("size %v: the gap from Save's right edge to Open is %v points, want 0 to 10", size, load.X-save.X-save.W)
		}
		if i := slices.IndexFunc(commands, func(c Command) bool { return c.ID == "open" }); commands[i-1].ID != "save" {
			t.Errorf("in the list of commands, \"open\" follows %q, want \"save\"", commands[i-1].ID)
		}
	}
}

func TestADropOfSeveralFilesNamesTheOneThatOpened(t *testing.T) {
	lesson, _ := scenarios.Find("lesson-3")
	for _, text := range []string{"servers 3\n", lesson.Text, cases.All()[0].Text, "http://example.org/#open=lesson-2"} {
		r := open(t, laptop)
		r.do(Tick{Files: []File{{Name: "first.txt", Text: text, HasCompanions: true}}})
		r.settle()
		r.find("", "Opened only first.txt. Drop one file at a time.")
	}
}
