//go:build slow || platforms

package desktop

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/tests/internal/xvfb"
)

// patience is the time limit for effects that are immediate on an idle machine. It also has to cover the build that an
// exercise needs for its window.
const patience = 3 * time.Minute

// pollEvery is the interval between two reads of the state file. The program writes it at most ten
// times a second.
const pollEvery = 10 * time.Millisecond

// need skips the test, or fails it if RAFTARIUM_REQUIRE_DISPLAY=1.
func need(t *testing.T, what string) {
	t.Helper()
	if os.Getenv("RAFTARIUM_REQUIRE_DISPLAY") == "1" {
		t.Fatal("RAFTARIUM_REQUIRE_DISPLAY=1, but ", what)
	}
	t.Skip(what + " (RAFTARIUM_REQUIRE_DISPLAY=1 makes that an error)")
}

// canShow skips the test if no window can be opened and operated.
func canShow(t *testing.T) {
	t.Helper()
	if os.Getenv("RAFTARIUM_REQUIRE_DISPLAY") != "1" {
		slow.Test(t, "builds the program and operates its window")
	}
	if _, err := exec.LookPath("xdotool"); err != nil {
		need(t, "there is no xdotool to press the controls of a window with")
	}
	if _, err := exec.LookPath("Xvfb"); err != nil {
		need(t, "there is no Xvfb to show a window on")
	}
}

// display returns a display that only this test uses.
func display(t *testing.T) string {
	t.Helper()
	canShow(t)
	return xvfb.Start(t, 1000, 760)
}

// lingering is the time for which child processes may keep the output of an ended program open. The
// window of an exercise is such a child process.
const lingering = 5 * time.Second

// stop ends a process that the test started.
func stop(cmd *exec.Cmd) {
	defer release(cmd)
	_ = cmd.Process.Signal(syscall.SIGTERM)
	done := make(chan error, 1)
	go func() { done <- cmd.Wait() }()
	select {
	case <-done:
	case <-time.After(patience):
		_ = cmd.Process.Kill()
		<-done
	}
}

// ended waits until the program has ended by itself, and returns its error. That is nil for status
// 0, and [exec.ErrWaitDelay] if a child process still runs.
func (w *window) ended() error {
	w.t.Helper()
	done := make(chan error, 1)
	go func() { done <- w.command.Wait() }()
	select {
	case err := <-done:
		return err
	case <-time.After(patience):
		_ = w.command.Process.Kill()
		<-done
		w.t.Fatalf("after %s the window is still open, want the program to end", patience)
		return nil
	}
}

// state is the state that the program writes.
type state struct {
	Tick    uint64 // number of times that the input devices were read
	Time    float64
	Seed    uint64
	Events  uint64
	Digest  string
	Playing bool
	Servers []machine
	Clients []struct {
		Busy      bool
		Op        string
		Completed int
	}
	Cuts   []struct{ From, To string }
	Screen struct {
		Nodes []node
		Focus string
	}
}

// machine is the state of a server.
type machine struct {
	Role       string
	Commit     uint64
	Up, Paused bool
}

func leads(m machine) bool { return m.Up && m.Role == "leader" }

// node is a node of the interface.
type node struct {
	ID, Role, Label, Value string
	Rect                   [4]float64 // x, y, width and height in pixels
	Disabled               bool
}

func (n node) center() (x, y float64) { return n.Rect[0] + n.Rect[2]/2, n.Rect[1] + n.Rect[3]/2 }

// window is the program under test.
type window struct {
	t       *testing.T
	env     []string
	file    string
	home    string
	id      string // the ID of the X window
	command *exec.Cmd
	// The place of the last press on a node.
	lastX, lastY float64
}

// launch starts the program with the given arguments in its own directory.
func launch(t *testing.T, program string, args ...string) *window {
	t.Helper()
	home := t.TempDir()
	return launchIn(t, home, home, nil, program, args...)
}

// launchIn starts the program in a directory, with its own settings and additional environment
// variables.
func launchIn(t *testing.T, dir, home string, env []string, program string, args ...string) *window {
	t.Helper()
	w := &window{t: t, file: filepath.Join(home, "state.json"), home: home}
	settings, err := json.Marshal(map[string]string{"settings": `{"tourDone":true,"width":900,"height":640}`})
	w.ok("encoding the settings", err)
	w.ok("creating the settings folder", os.MkdirAll(filepath.Join(home, "raftarium"), 0o700))
	w.ok("writing the settings", os.WriteFile(filepath.Join(home, "raftarium", "settings.json"), settings, 0o600))
	w.env = append(os.Environ(), "DISPLAY="+display(t), "WAYLAND_DISPLAY=", "HOME="+home, "XDG_CONFIG_HOME="+home, "RAFTARIUM_STATE="+w.file)
	w.env = append(w.env, xvfb.NoDrawing)
	w.env = append(w.env, env...)

	w.command = exec.Command(program, args...)
	w.command.Env, w.command.Dir = w.env, dir
	var said bytes.Buffer
	w.command.Stdout, w.command.Stderr, w.command.WaitDelay = &said, &said, lingering
	confine(w.command)
	w.ok("starting the program", w.command.Start())
	t.Cleanup(func() {
		stop(w.command)
		if t.Failed() {
			t.Logf("the program's output:\n%s", said.String())
		}
	})
	w.until("the window's first screen", func(s state) bool { return len(s.Screen.Nodes) > 0 })
	w.id = strings.Fields(w.xdotool("search", "--sync", "--onlyvisible", "--class", "^raftarium$"))[0]
	w.xdotool("windowfocus", w.id)
	return w
}

func (w *window) ok(step string, err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatalf("%s: %v", step, err)
	}
}

// xdotool runs one command of xdotool.
func (w *window) xdotool(args ...string) string {
	w.t.Helper()
	cmd := exec.CommandContext(w.t.Context(), "xdotool", args...)
	cmd.Env = w.env
	out, err := cmd.CombinedOutput()
	if err != nil {
		w.t.Fatalf("xdotool %s: %v: %s", strings.Join(args, " "), err, out)
	}
	return string(out)
}

// read reads the state file.
func (w *window) read() (s state, err error) {
	text, err := os.ReadFile(w.file)
	if err == nil {
		err = json.Unmarshal(text, &s)
	}
	return s, err
}

// until polls until the state meets a condition.
func (w *window) until(what string, holds func(state) bool) state {
	w.t.Helper()
	end := time.Now().Add(patience)
	for {
		s, err := w.read()
		if err == nil && holds(s) {
			return s
		}
		if err != nil && !errors.Is(err, os.ErrNotExist) {
			w.t.Fatalf("reading the state file while waiting for %q: %v", what, err)
		}
		if time.Now().After(end) {
			var screen strings.Builder
			for _, n := range s.Screen.Nodes {
				fmt.Fprintf(&screen, "\n  %s: label %q, value %q, disabled %t", n.ID, n.Label, n.Value, n.Disabled)
			}
			s.Screen.Nodes = nil
			w.t.Fatalf("after %s, still waiting for: %s\nstate: %+v\nnodes on the screen:%s", patience, what, s, &screen)
		}
		time.Sleep(pollEvery)
	}
}

// node waits for an enabled node and returns it.
func (w *window) node(what string, is func(node) bool) (n node) {
	w.t.Helper()
	w.until(what+" on the screen", func(s state) bool {
		for _, x := range s.Screen.Nodes {
			if !x.Disabled && is(x) {
				n = x
				return true
			}
		}
		return false
	})
	return n
}

func (w *window) byID(id string) node {
	w.t.Helper()
	return w.node("the enabled node "+id, func(n node) bool { return n.ID == id })
}

func place(x, y float64) []string {
	return []string{strconv.Itoa(int(x)), strconv.Itoa(int(y))}
}

// move moves the pointer to a place in the window.
func (w *window) move(x, y float64) {
	w.t.Helper()
	w.xdotool(append([]string{"mousemove", "--window", w.id}, place(x, y)...)...)
}

// seen waits until the program has read the input devices again. It does so in every tick, and
// reports it every six ticks. That is shorter than the maximum interval of a double-click.
func (w *window) seen() {
	w.t.Helper()
	now, err := w.read()
	w.ok("reading the state file", err)
	w.until("the program's next poll of the mouse and keyboard", func(s state) bool { return s.Tick > now.Tick+1 })
}

// endGlide waits until the servers have reached their places after a change of the partition.
func (w *window) endGlide() {
	w.t.Helper()
	const glideTicks = 30
	now, err := w.read()
	w.ok("reading the state file", err)
	w.until("the end of the servers' animation", func(s state) bool { return s.Tick > now.Tick+glideTicks })
}

// click clicks n times with a button of the mouse.
func (w *window) click(x, y float64, button string, n int) {
	w.t.Helper()
	w.move(x, y)
	w.seen()
	for range n {
		w.xdotool("click", button)
		w.seen()
	}
}

// drag drags with the main button.
func (w *window) drag(x1, y1, x2, y2 float64) {
	w.t.Helper()
	w.move(x1, y1)
	w.seen()
	w.xdotool("mousedown", "1")
	w.seen()
	const parts = 3
	for i := 1; i <= parts; i++ {
		f := float64(i) / parts
		w.move(x1+(x2-x1)*f, y1+(y2-y1)*f)
		w.seen()
	}
	w.xdotool("mouseup", "1")
	w.seen()
}

// key presses the key with the given X name, which may have one modifier, as in "ctrl+a". It releases the key at once,
// because the X server would repeat it while a busy machine keeps the program waiting.
func (w *window) key(name string) {
	w.t.Helper()
	modifier, key, hasModifier := strings.Cut(name, "+")
	if !hasModifier {
		w.xdotool("key", "--delay", "0", name)
		// A slow frame reads the devices once for several ticks, so the first report may not include the key. A modifier
		// that changed after that report would then apply to it.
		w.seen()
		w.seen()
		return
	}

	// The program reads a modifier's state once per tick, so the modifier has to stay down.
	w.xdotool("keydown", modifier)
	w.key(key)
	w.xdotool("keyup", modifier)
	w.seen()
}

// leader returns the leader of a paused run that opened at a later time.
func (w *window) leader() (id int) {
	w.t.Helper()
	s := w.until("a leader in a paused run", func(s state) bool {
		return !s.Playing && slices.ContainsFunc(s.Servers, leads)
	})
	return 1 + slices.IndexFunc(s.Servers, leads)
}

func server(id int) string { return fmt.Sprintf("server/%d", id) }

// press clicks a node.
func (w *window) press(id string) {
	w.t.Helper()
	x, y := w.byID(id).center()
	const samePlace, doubleClickTicks = 16, 30
	leavesNote := id == "stops/next" // a click is ignored while the note is new
	if leavesNote || math.Hypot(x-w.lastX, y-w.lastY) <= samePlace {
		now, err := w.read()
		w.ok("reading the state file", err)
		w.until("the end of the double-click interval", func(s state) bool { return s.Tick > now.Tick+doubleClickTicks })
	}
	w.lastX, w.lastY = x, y
	w.click(x, y, "1", 1)
}

// saying waits for a node with a prefix of its ID and a text, and returns the ID.
func (w *window) saying(prefix, text string) string {
	w.t.Helper()
	return w.node(fmt.Sprintf("the text %q in a node whose ID starts with %q", text, prefix), func(n node) bool {
		return strings.HasPrefix(n.ID, prefix) && strings.Contains(n.Label+" "+n.Value, text) && n.Rect[3] > 10
	}).ID
}
