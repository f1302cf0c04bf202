//go:build slow

package browser

import (
	"context"
	_ "embed"
	"fmt"
	"log"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
)

// The tests share two kinds of browser: one with normal settings, and a faster one for tests that need only a page.
var (
	plain = &pool{start: func() (*Browser, error) { return Start(context.Background(), Options{}) }}
	quick = &pool{start: startWithKeeper}
)

// pool lends browsers to tests. Tests that run at the same time each get their own, because the pages of one browser
// would compete for the focus and the clipboard.
type pool struct {
	start func() (*Browser, error)

	mu   sync.Mutex
	idle []*Browser
}

// borrow returns a browser that only this test uses until it ends.
func (p *pool) borrow(t testing.TB) *Browser {
	t.Helper()
	needBrowser(t)
	b, err := p.take()
	if err != nil {
		t.Fatalf("starting Chromium: %v", err)
	}
	t.Cleanup(func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.idle = append(p.idle, b)
	})
	return b
}

// take returns an idle browser, or starts a new one.
func (p *pool) take() (*Browser, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.idle) == 0 {
		return p.start()
	}
	b := p.idle[0]
	p.idle = p.idle[1:]
	return b, nil
}

// close shuts the browsers down, once all tests have returned theirs.
func (p *pool) close() {
	for _, b := range p.idle {
		b.Close()
	}
}

func TestMain(m *testing.M) {
	var err error
	commandFolder, err = os.MkdirTemp("", "raftarium-browser-command")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(commandFolder)
	defer ourManual.stop()
	defer plain.close()
	defer quick.close()
	m.Run()
}

// rig is a page under test.
type rig struct {
	*Page
	t    *testing.T
	base string
}

// Without a GPU, painting takes most of the time. At half the scale, as in a page that is zoomed
// out, there are a quarter of the pixels, and all positions stay the same.
const small = 0.5

var (
	desk  = View{Width: 640, Height: 480, Scale: small, Settings: Visited}
	wide  = View{Width: 900, Height: 640, Scale: small, Settings: Visited}
	phone = View{Width: 390, Height: 700, Scale: small, Touch: true, Settings: Visited}
)

// skipWebGL leaves the canvas blank.
//
//go:embed testdata/nowebgl.js
var skipWebGL string

// skipOfflineCopy hides the service worker from the page, which would store its whole program at each start.
const skipOfflineCopy = `delete Navigator.prototype.serviceWorker;`

// open opens the page with a canvas that stays blank, because most tests read only the state and the nodes. fragment is
// appended to the address.
func open(t *testing.T, v View, fragment string) *rig {
	t.Helper()
	v.Script += frameGate
	r := openTab(t, v)
	r.ok(r.Go(r.base + fragment))
	return r
}

// openTab is like open, but leaves it to the test to load a page.
func openTab(t *testing.T, v View) *rig {
	t.Helper()
	v.Script += skipWebGL + skipOfflineCopy
	return openRealTab(t, v)
}

// openRealTab is like openTab, for a test that needs the canvas's pixels or the offline copy.
func openRealTab(t *testing.T, v View) *rig {
	t.Helper()
	b := quick.borrow(t)
	origin, err := sharedOrigin()
	if err != nil {
		t.Fatalf("serving the site: %v", err)
	}
	v.Script += takeCompiledProgram(origin)
	p, err := b.emptyPage(v)
	if err != nil {
		t.Fatalf("opening an empty page: %v", err)
	}
	t.Cleanup(p.Close)
	r := &rig{p, t, origin + "/"}
	r.parkMouse()
	return r
}

// parkMouse moves the mouse to a corner. It stays where it is when a page loads, and would hover over whatever is there.
func (r *rig) parkMouse() {
	r.t.Helper()
	r.send(chromedp.MouseEvent(input.DispatchMouseEventTypeMouseMoved, 0, 0))
}

// needBrowser skips the test on a machine without Chromium.
func needBrowser(t testing.TB) {
	t.Helper()
	required := os.Getenv("RAFTARIUM_REQUIRE_BROWSER") == "1"
	if err := Find(); err != nil {
		if required {
			t.Fatalf("RAFTARIUM_REQUIRE_BROWSER=1, but %v", err)
		}
		t.Skipf("%v (RAFTARIUM_REQUIRE_BROWSER=1 makes that an error)", err)
	}
}

// openPlain opens the page as a user does, with no shortcut in the browser, the server or the page.
func openPlain(t *testing.T, v View, fragment string) *rig {
	t.Helper()
	needBrowser(t)
	base, err := Serve(t.Context())
	if err != nil {
		t.Fatalf("serving the site: %v", err)
	}
	p, err := plain.borrow(t).Open(base+fragment, v)
	if err != nil {
		t.Fatalf("opening %s: %v", base+fragment, err)
	}
	t.Cleanup(p.Close)
	return &rig{p, t, base}
}

// of returns the rig for a part of the test.
func (r *rig) of(t *testing.T) *rig { return &rig{r.Page, t, r.base} }

// part runs a part of the test.
func (r *rig) part(name string, f func(*testing.T, *rig)) {
	r.t.Helper()
	r.t.Run(name, func(t *testing.T) { f(t, r.of(t)) })
}

func (r *rig) ok(err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatalf("driving the browser: %v", err)
	}
}

// patience is the time limit for effects that are immediate on an idle machine.
const patience = 30 * time.Second

// looks is the minimum number of checks before a condition counts as failed. A machine that was
// suspended has not given the page enough time.
const looks = 300

// until polls until the condition holds.
func (r *rig) until(what string, holds func() bool) {
	r.t.Helper()
	end := time.Now().Add(patience)
	for n := 0; !holds(); n++ {
		if n >= looks && time.Now().After(end) {
			r.t.Fatalf("after %s, still waiting for: %s\n%s", patience, what, r.describe())
		}
		r.ok(r.Frames(1))
	}
}

// describe returns the page's address, and the visualizer's run and nodes if the page has them.
func (r *rig) describe() string {
	address, _ := Eval[string](r.Page, `location.href`)
	s, err := r.State()
	if err != nil { // a page of the manual has no run
		return "address: " + address
	}
	nodes, _ := r.Nodes()
	return fmt.Sprintf("address: %s\nrun: %+v\n%s", address, s, describeNodes(nodes))
}

func describeNodes(nodes []Node) string {
	var b strings.Builder
	b.WriteString("nodes on the screen (ID, role, label):")
	for _, n := range nodes {
		fmt.Fprintf(&b, "\n  %s %s %q", n.ID, n.Role, n.Label)
		if n.Disabled {
			b.WriteString(" (disabled)")
		}
	}
	return b.String()
}

// state waits until the state meets a condition.
func (r *rig) state(what string, holds func(State) bool) (s State) {
	r.t.Helper()
	r.until(what, func() bool {
		var err error
		s, err = r.State()
		r.ok(err)
		return holds(s)
	})
	return s
}

// node waits until a node is on the screen, enabled and not moving.
func (r *rig) node(id string) (n Node) {
	r.t.Helper()
	var before Node
	r.until("the node "+id+" is shown, enabled and not moving", func() bool {
		before = n
		list, err := r.Nodes()
		r.ok(err)
		n = Node{}
		for _, x := range list {
			if x.ID == id && !x.Disabled {
				n = x
			}
		}
		return n.ID != "" && n == before
	})
	return n
}

// labelled waits for a node with the given role whose label starts with the given text.
func (r *rig) labelled(role, label string) (n Node) {
	r.t.Helper()
	r.until("a "+role+" whose label starts with `"+label+"`", func() bool {
		list, err := r.Nodes()
		r.ok(err)
		for _, x := range list {
			if x.Role == role && strings.HasPrefix(x.Label, label) {
				n = x
				return true
			}
		}
		return false
	})
	return n
}

func (n Node) center() (x, y float64) { return n.X + n.W/2, n.Y + n.H/2 }

// click clicks the node.
func (r *rig) click(id string) {
	r.t.Helper()
	r.readNote(id)
	x, y := r.node(id).center()
	r.ok(r.avoidDoubleClick(x, y))
	r.ok(r.Click(x, y))
}

// readNote waits if the node would leave a lesson's note, because the program ignores clicks while the note is new.
func (r *rig) readNote(id string) {
	r.t.Helper()
	const frames = 40
	if id == "stops/next" || id == "stops/cue" || strings.HasPrefix(id, "choice/") {
		r.node(id)
		r.ok(r.Frames(frames))
	}
}

// tap taps the node.
func (r *rig) tap(id string) {
	r.t.Helper()
	r.readNote(id)
	x, y := r.node(id).center()
	r.ok(r.avoidDoubleClick(x, y))

	// On a busy machine, the page could otherwise run so many frames before the finger lifts that it sees a long press.
	r.inOneFrame(func() {
		r.ok(r.touch(input.DispatchTouchEventTypeTouchStart, x, y))
		r.isTrue(fmt.Sprintf(`passFrames(%d)`, settleFrames))
		r.ok(r.touch(input.DispatchTouchEventTypeTouchEnd))
	})
}

// press presses a node through the mirror, as assistive technology does.
func (r *rig) press(id string) {
	r.t.Helper()
	r.node(id)
	_, err := Eval[bool](r.Page, `document.querySelector('[data-id="`+id+`"]').click(), true`)
	r.ok(err)
}

// leader waits for a leader, pauses the run and returns the leader.
func (r *rig) leader() (id int) {
	r.t.Helper()
	s, err := r.State()
	r.ok(err)
	if s.Playing {
		r.ok(r.Key(" "))
		r.state("Space pauses the run", func(s State) bool { return !s.Playing })
	}
	for range 50 {
		s, err := r.State()
		r.ok(err)
		for _, x := range s.Servers {
			if x.Up && x.Role == "leader" {
				return x.ID
			}
		}
		r.ok(r.Call("advance", "100ms"))
	}
	r.t.Fatalf("no server leads after 5 virtual seconds, want a leader\n%s", r.describe())
	return 0
}

// has reports whether a node is on the screen now.
func (r *rig) has(id string) bool {
	r.t.Helper()
	list, err := r.Nodes()
	r.ok(err)
	return slices.ContainsFunc(list, func(n Node) bool { return n.ID == id })
}

// drawer opens More or Details by its button, unless one of its nodes is visible.
func (r *rig) drawer(button, node string) {
	r.t.Helper()
	if !r.has(node) {
		r.press(button)
	}
	r.node(node)
}

// more opens More with only one section unfolded.
func (r *rig) more(section string) {
	r.t.Helper()
	r.drawer("button/more", "panel")
	for _, name := range []string{"network", "faults", "clients", "run"} {
		r.node("fold/" + name)
		open := r.js(`document.querySelector('[data-id="fold/`+name+`"]').getAttribute('aria-expanded')`) == "true"
		if open != (name == section) {
			r.press("fold/" + name)
			r.ok(r.Frames(settleFrames))
		}
		if name == section {
			return
		}
	}
}
