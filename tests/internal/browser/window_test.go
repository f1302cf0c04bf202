//go:build slow && linux

package browser

import (
	"context"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"raftarium/tests/internal/xvfb"
)

// The size of the display, in pixels. At a pixel ratio of 2, the page is wider than 2,048 pixels.
const (
	displayWidth  = 1100
	displayHeight = 560
)

// windowPatience is the time limit for each step. Without a GPU, a busy machine needs more than a
// minute to start a browser and the program.
const windowPatience = 5 * time.Minute

// window is a browser on its own display. It gets the mouse and keyboard events of xdotool, and a
// probe observes its page.
type window struct {
	*probe
	t     *testing.T
	home  string
	env   []string
	bars  float64       // the height of the browser's bars above the page, in pixels
	ended chan struct{} // closed when the browser has ended
}

// require returns the path of the first program that exists. Without one, it skips the test, or
// fails it if RAFTARIUM_REQUIRE_BROWSER=1.
func require(t *testing.T, debianPackage string, programs ...string) string {
	t.Helper()
	for _, name := range programs {
		path, err := exec.LookPath(name)
		if err == nil {
			return path
		}
	}
	if os.Getenv("RAFTARIUM_REQUIRE_BROWSER") == "1" {
		t.Fatalf("RAFTARIUM_REQUIRE_BROWSER=1, but Debian's package %s is missing", debianPackage)
	}
	t.Skipf("Debian's package %s is missing (RAFTARIUM_REQUIRE_BROWSER=1 makes that an error)", debianPackage)
	return ""
}

// newWindow prepares the server, the display and the home folder of a browser.
func newWindow(t *testing.T) *window {
	t.Helper()
	require(t, "xvfb", "Xvfb")
	require(t, "xdotool", "xdotool")
	require(t, "xclip", "xclip")
	w := &window{probe: startProbe(t), t: t, home: t.TempDir(), ended: make(chan struct{})}
	// The browser gets none of the user's settings, and no way to the user's desktop.
	w.env = []string{
		"PATH=" + os.Getenv("PATH"),
		"HOME=" + w.home,
		"XDG_RUNTIME_DIR=" + w.home,
		"DISPLAY=" + xvfb.Start(t, displayWidth, displayHeight),
		"LANG=C.UTF-8",
		"DBUS_SESSION_BUS_ADDRESS=disabled:",
		"DBUS_SYSTEM_BUS_ADDRESS=disabled:",
		"GSETTINGS_BACKEND=memory",
		"NO_AT_BRIDGE=1",
		"LP_NO_RAST=1", // Mesa fills no pixels, because no test looks at them
		"http_proxy=" + w.url,
		"https_proxy=" + w.url,
	}
	return w
}

func (w *window) ok(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatalf("driving the browser's window: %v", err)
	}
}

// launch starts the browser. It ends with the test, together with its child processes.
func (w *window) launch(program string, args ...string) {
	w.t.Helper()
	log, err := os.Create(filepath.Join(w.home, "output"))
	w.ok(err)
	defer log.Close()
	cmd := exec.Command(program, args...)
	cmd.Env = w.env
	cmd.Dir = w.home
	cmd.Stdout = log
	cmd.Stderr = log
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	w.ok(cmd.Start())
	go func() {
		_ = cmd.Wait() // the test kills it
		close(w.ended)
	}()
	w.t.Cleanup(func() {
		_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) // it fails if the browser has crashed
		<-w.ended
		if w.t.Failed() {
			output, _ := os.ReadFile(log.Name())
			w.t.Logf("the browser's output:\n%s", output)
		}
	})
}

// run runs a program on the display and returns its output.
func (w *window) run(program string, args ...string) (string, error) {
	ctx, stop := context.WithTimeout(w.t.Context(), windowPatience)
	defer stop()
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Env = w.env
	output, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s %q: %w", program, args, err)
	}
	return string(output), nil
}

func (w *window) xdotool(args ...string) {
	w.t.Helper()
	_, err := w.run("xdotool", args...)
	w.ok(err)
}

// until waits for a report that meets a condition, and returns it.
func (w *window) until(what string, holds func(report) bool) report {
	w.t.Helper()
	limit := time.After(windowPatience)
	for {
		r := w.latest()
		if r.Failure != "" {
			w.t.Fatalf("the page stopped with the error %q while waiting for: %s", r.Failure, what)
		}
		if holds(r) {
			return r
		}
		select {
		case <-w.ended:
			w.t.Fatalf("the browser exited while waiting for: %s", what)
		case <-limit:
			w.t.Fatalf("after %s, still waiting for: %s\naddress: %s%s\nready: %t, width: %d pixels, mouse: %+v\nannounced: %q\nrun: %+v\n%s",
				windowPatience, what, r.Page, r.Hash, r.Ready, r.Width, r.Pointer, r.Announced, r.State, describeNodes(r.Nodes))
		case <-time.After(200 * time.Millisecond):
		}
	}
}

// search returns the ID of a visible window whose title matches a pattern, or "".
func (w *window) search(title string) string {
	id, _ := w.run("xdotool", "search", "--onlyvisible", "--limit", "1", "--name", title) // it fails without a match
	return strings.TrimSpace(id)
}

// fit waits for the page, and makes the browser fill the display. Without a window manager, it also
// has to give the window the focus.
func (w *window) fit() {
	w.t.Helper()
	var id string
	w.until("a browser window with raftarium in its title", func(report) bool {
		id = w.search("raftarium")
		return id != ""
	})
	w.xdotool("windowmove", id, "0", "0", "windowsize", id, fmt.Sprint(displayWidth), fmt.Sprint(displayHeight), "windowfocus", id)
}

// measure finds the height of the browser's bars. A browser may hide it from the page, so measure
// compares the mouse's position on the display and in the page.
func (w *window) measure() {
	w.t.Helper()
	const y = displayHeight / 2
	x := displayWidth / 2
	r := w.until("the page is ready, fills the display's width and sees the mouse", func(r report) bool {
		x ^= 1 // only a movement causes an event
		w.xdotool("mousemove", fmt.Sprint(x), fmt.Sprint(y))
		return r.Ready && r.Width == displayWidth && r.Pointer != nil
	})
	w.bars = y - r.Pointer.Y
}

func (w *window) click(id string) {
	w.t.Helper()
	w.pointAt(id)
	w.xdotool("click", "1")
}

// pointAt moves the mouse to a node, and waits until the page has the mouse there.
func (w *window) pointAt(id string) {
	w.t.Helper()
	w.until("the node "+id+" is shown, with the mouse at its centre", func(r report) bool {
		n := r.node(id)
		if n.ID == "" {
			return false
		}
		x, y := n.center()
		w.xdotool("mousemove", fmt.Sprint(int(x)), fmt.Sprint(int(y+w.bars)))
		return r.Pointer != nil && math.Hypot(r.Pointer.X-x, r.Pointer.Y-y) < 3
	})
}

// clipboard returns the text on the display's clipboard, or "".
func (w *window) clipboard() string {
	text, _ := w.run("xclip", "-out", "-selection", "clipboard") // it fails if the clipboard is empty
	return text
}
