//go:build slow

package desktop

import (
	"fmt"
	"image/png"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
)

// quiet is a run without any activity except that of the test.
const quiet = "servers 5\nclients 3\nseed 7\nlatency 4ms..8ms\nworkload none\nfor 0\n"

func TestTheWindowRespondsToMouseAndKeys(t *testing.T) {
	t.Parallel()
	canShow(t) // skip before building anything
	scenario := filepath.Join(t.TempDir(), "quiet.txt")
	if err := os.WriteFile(scenario, []byte(quiet), 0o600); err != nil {
		t.Fatalf("writing the scenario: %v", err)
	}
	home := t.TempDir()
	reallyDraw := []string{"GALLIUM_NOOP=0"} // the other tests use xvfb.NoDrawing
	w := launchIn(t, home, home, reallyDraw, build(t, command), scenario, "--at", "400ms")
	leader := w.leader()
	part := func(name string, f func(w *window)) {
		t.Helper()
		t.Run(name, func(t *testing.T) {
			on := *w
			on.t = t
			f(&on)
		})
	}

	part("a line dragged across links cuts them", func(w *window) {
		n := w.byID(server(1))
		x, _ := n.center()
		y := n.Rect[1] + n.Rect[3] + 4
		w.drag(x-n.Rect[2], y, x+n.Rect[2], y)
		s := w.until("links are cut", func(s state) bool { return len(s.Cuts) > 0 })
		for _, c := range s.Cuts {
			if c.From != "s1" && c.To != "s1" {
				w.t.Errorf("the line cut %s to %s, want only links of s1 cut", c.From, c.To)
			}
		}
	})
	part("H heals the network", func(w *window) {
		w.key("h")
		w.until("no link is cut", func(s state) bool { return len(s.Cuts) == 0 })
	})
	part("a server dragged out of the ring is isolated", func(w *window) {
		w.endGlide()
		n := w.byID(server(1))
		x, y := n.center()
		w.drag(x, y, x+1.5*n.Rect[2], y)
		w.until("S1 is cut from four servers in both directions (8 cuts)", func(s state) bool { return len(s.Cuts) == 8 })
		w.key("h")
		w.until("no link is cut", func(s state) bool { return len(s.Cuts) == 0 })
		w.endGlide()
	})
	part("a button crashes the leader, and its own button restarts it", func(w *window) {
		w.press("button/crash")
		w.until("the leader is down", func(s state) bool { return !s.Servers[leader-1].Up })
		w.press(fmt.Sprintf("restart/%d", leader))
		w.until("the crashed leader is up again", func(s state) bool { return s.Servers[leader-1].Up })
	})

	part("a slider follows the mouse", func(w *window) {
		w.press("button/more")
		defer w.press("button/more")
		n := w.byID("slider/clients").Rect
		w.drag(n[0]+n[2]*0.5, n[1]+n[3]/2, n[0]+n[2]*0.99, n[1]+n[3]/2)
		w.until("the slider sets nine clients", func(s state) bool { return len(s.Clients) == 9 })
	})
	part("a button fires Appends", func(w *window) {
		x, y := w.byID("button/fire").center()
		w.click(x, y, "1", 1)
		w.until("C1 and C2 are busy", func(s state) bool { return s.Clients[0].Busy && s.Clients[1].Busy })
	})
	part("the button of a card pauses its server", func(w *window) {
		x, y := w.byID(server(2)).center()
		w.click(x, y, "3", 1)
		w.press("card/pause")
		w.until("server 2 is paused", func(s state) bool { return s.Servers[1].Paused })
	})
	part("the card of a client takes text, Ctrl+A selects it, and Ctrl+Z undoes", func(w *window) {
		w.press("client/9")
		w.byID("card/value")
		for _, key := range []string{"n", "o", "ctrl+a", "h", "i", "Return"} {
			w.key(key)
		}
		w.until("C9 sends append x hi", func(s state) bool { return s.Clients[8].Op == "append x hi" })
		w.key("ctrl+z")
		w.until("Ctrl+Z makes C9 idle again", func(s state) bool { return !s.Clients[8].Busy })
	})
	part("a digit selects a server, and C crashes it", func(w *window) {
		w.key("3")
		w.key("c")
		w.until("server 3 is down", func(s state) bool { return !s.Servers[2].Up })
	})
	part("question mark lists the keys, and Escape closes the list", func(w *window) {
		w.key("question")
		w.node("the dialog that lists the keys", func(n node) bool { return n.Role == "dialog" })
		w.key("Escape")
		w.until("Escape closes the dialog", func(s state) bool {
			for _, n := range s.Screen.Nodes {
				if n.Role == "dialog" {
					return false
				}
			}
			return true
		})
	})
	part("Tab focuses a control", func(w *window) {
		w.key("Tab")
		w.until("a control has the focus", func(s state) bool { return s.Screen.Focus != "" })
		w.key("Escape")
	})
	part("a letter does nothing while Caps Lock is held, because that key may be a Ctrl", func(w *window) {
		w.key("4")
		w.xdotool("keydown", "Caps_Lock")
		w.seen()
		w.key("c")
		w.xdotool("keyup", "Caps_Lock")
		w.seen()
		w.key("Caps_Lock") // switches it off again
		w.key("5")
		w.key("c")
		if s := w.until("C crashes server 5 once Caps Lock is released", func(s state) bool { return !s.Servers[4].Up }); !s.Servers[3].Up {
			w.t.Error("C has crashed server 4 while Caps Lock was held, want the key ignored")
		}
		w.key("Escape")
	})
	part("S saves a file that replays the same run", func(w *window) {
		before, err := w.read()
		w.ok("reading the state file", err)
		w.key("s")
		name := filepath.Join(w.home, "quiet-saved.txt")
		var sc *script.Scenario
		w.until("a valid scenario in "+name, func(state) bool {
			f, err := os.Open(name)
			if err != nil {
				return false
			}
			defer f.Close()
			sc, err = script.Parse(f, name)
			return err == nil
		})
		s, err := cluster.Open(builtin.Code(), sc, cluster.Options{})
		if err != nil {
			w.t.Fatalf("opening the saved run: %v", err)
		}
		for uint64(s.Events()) < before.Events && s.Step() {
		}
		if got := fmt.Sprintf("%016x", s.Digest()); got != before.Digest {
			w.t.Errorf("the saved run replays to digest %s after %d events, want the window's %s after %d", got, s.Events(), before.Digest, before.Events)
		}
	})
	part("F12 saves a screenshot, even while nothing moves", func(w *window) {
		w.key("F12")
		w.until("raftarium.png with 900 by 640 pixels", func(state) bool {
			f, err := os.Open(filepath.Join(w.home, "raftarium.png"))
			if err != nil {
				return false
			}
			defer f.Close()
			c, err := png.DecodeConfig(f)
			return err == nil && c.Width == 900 && c.Height == 640
		})
	})
	part("Space lets time pass", func(w *window) {
		before, err := w.read()
		w.ok("reading the state file", err)
		w.key("space")
		w.until("time passes", func(s state) bool { return s.Playing && s.Time > before.Time })
	})
}

func TestTheWindowClosesOnASignal(t *testing.T) {
	t.Parallel()
	canShow(t) // skip before building anything
	closes := func(t *testing.T, w *window, sig syscall.Signal) {
		t.Helper()
		w.ok("sending the signal", w.command.Process.Signal(sig))
		if err := w.ended(); err != nil {
			t.Errorf("after the signal %q, the program ends with %q, want exit status 0", sig, err)
		}
	}
	t.Run("SIGINT", func(t *testing.T) { closes(t, launch(t, build(t, command)), syscall.SIGINT) })
	t.Run("SIGTERM", func(t *testing.T) { closes(t, launch(t, build(t, command)), syscall.SIGTERM) })
	// The program of an exercise also has a window, and builds it on request.
	t.Run("SIGTERM to an exercise's program", func(t *testing.T) {
		// HOME is different there, so set the caches explicitly.
		out, err := exec.CommandContext(t.Context(), "go", "env", "GOCACHE", "GOMODCACHE").Output()
		if err != nil {
			t.Fatalf("go env: %v", err)
		}
		caches := strings.Split(strings.TrimSpace(string(out)), "\n")
		env := []string{"GOCACHE=" + caches[0], "GOMODCACHE=" + caches[1]}
		closes(t, launchIn(t, ".", t.TempDir(), env, build(t, exercise)), syscall.SIGTERM)
	})
}
