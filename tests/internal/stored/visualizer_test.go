//go:build slow

package stored

import (
	"encoding/json"
	"path"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/format/link"
	"raftarium/internal/teach/lecture"
	"raftarium/internal/teach/rulelesson"
	"raftarium/internal/teach/scenarios"
	"raftarium/viz/app/shell"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// host is a page or a desktop that keeps everything in memory.
type host struct {
	settings  map[string]string
	runs      string // the file of the last runs
	address   string // the fragment in the address bar
	clipboard string
}

func newHost() *host { return &host{settings: map[string]string{}} }

// hostWith returns a host with a sample's settings.
func hostWith(t *testing.T, sample string) *host {
	t.Helper()
	h := newHost()
	must(t, json.Unmarshal([]byte(readSample(t, sample)), &h.settings))
	return h
}

func (h *host) Load(key string) string              { return h.settings[key] }
func (h *host) Store(key, value string)             { h.settings[key] = value }
func (h *host) Save(name, _ string) (string, error) { return name, nil }
func (h *host) Dark() bool                          { return true }
func (h *host) ReducedMotion() bool                 { return true }
func (h *host) SetAddress(start link.Start, _ bool) { h.address = start.Encode() }
func (h *host) Address(start link.Start) string     { return "#" + start.Encode() }

func (h *host) Copy(text string) error {
	h.clipboard = text
	return nil
}

// desktopHost is a host that also keeps the user's last runs.
type desktopHost struct{ *host }

func (h desktopHost) LoadRun() string      { return h.runs }
func (h desktopHost) StoreRun(text string) { h.runs = text }

// node is a control or another part of the screen, as a screen reader gets it.
type node struct {
	ID, Role, Label, Value string
	Selected               bool
}

// visualizer drives the visualizer without a window.
type visualizer struct {
	*shell.Shell
	t    *testing.T
	host *host
	size draw.Point
}

func newVisualizer(t *testing.T, h *host, options shell.Options) *visualizer {
	t.Helper()
	options.Code = ourCode()
	options.Lesson = rulelesson.For
	options.Host = h
	if options.Desktop {
		options.Host = desktopHost{h}
	}
	s, err := shell.New(options)
	must(t, err)
	return &visualizer{Shell: s, t: t, host: h, size: draw.Point{X: 1920, Y: 1200}}
}

// open opens a link's fragment on a page without settings. library is a teacher's course.
func open(t *testing.T, fragment string, library ...scenarios.Scenario) *visualizer {
	t.Helper()
	return newVisualizer(t, newHost(), shell.Options{Library: library}).load(fragment)
}

// launch starts the desktop program without arguments.
func launch(t *testing.T, h *host) *visualizer {
	t.Helper()
	v := newVisualizer(t, h, shell.Options{Desktop: true, PlainLaunch: true})
	v.settle()
	return v
}

// load opens fragment as the page's first address, and returns v.
func (v *visualizer) load(fragment string) *visualizer {
	v.OpenAddress(fragment, true)
	v.settle()
	return v
}

// input passes one tick's input, and then lets ten ticks and any jump finish.
func (v *visualizer) input(devices ui.Devices) {
	for tick := 0; tick < 10 || (v.Arriving() && tick < 10_000); tick++ {
		v.Update(shell.Tick{Devices: devices, Size: v.size})
		v.Layout()
		devices = ui.Devices{}
	}
}

func (v *visualizer) settle() { v.input(ui.Devices{}) }

// await lets time pass until holds returns true, and fails the test if it never does.
func (v *visualizer) await(what string, holds func() bool) {
	v.t.Helper()
	for range 1000 {
		if holds() {
			return
		}
		v.settle()
	}
	v.t.Fatalf("waited in vain for %s", what)
}

func (v *visualizer) awaitText(text string) {
	v.t.Helper()
	v.await("the text "+text, func() bool { return v.says(text) })
}

func (v *visualizer) press(ids ...string) {
	v.t.Helper()
	for _, id := range ids {
		if !v.Press(id) {
			v.t.Fatalf("there is no %s to press", id)
		}
		v.settle()
	}
}

// pressLabel waits for a button whose label contains all the parts, and presses it.
func (v *visualizer) pressLabel(parts ...string) {
	v.t.Helper()
	v.await("the button "+strings.Join(parts, " "), func() bool {
		n, ok := v.find(func(n node) bool {
			isMissing := func(part string) bool { return !strings.Contains(n.Label, part) }
			return n.Role == "button" && !slices.ContainsFunc(parts, isMissing)
		})
		return ok && v.Press(n.ID)
	})
}

// playMoves plays moves of a task in turns.
func (v *visualizer) playMoves(moves ...string) {
	v.t.Helper()
	for _, move := range moves {
		v.pressLabel(move)
		v.await("the end of the turn", func() bool { return !v.State().Playing })
		v.settle()
	}
}

func (v *visualizer) do(lines ...string) {
	v.t.Helper()
	for _, line := range lines {
		must(v.t, v.Do(line))
	}
	v.settle()
}

func (v *visualizer) seek(time string) {
	v.t.Helper()
	must(v.t, v.Seek(time))
	v.settle()
}

// share presses Share, and returns the link's fragment.
func (v *visualizer) share() string {
	v.t.Helper()
	v.press("button/link")
	return strings.TrimPrefix(v.host.clipboard, "#")
}

func (v *visualizer) nodes() []node {
	var screen struct{ Nodes []node }
	must(v.t, json.Unmarshal([]byte(v.Mirror(1)), &screen))
	return screen.Nodes
}

func (v *visualizer) find(matches func(node) bool) (n node, ok bool) {
	nodes := v.nodes()
	if i := slices.IndexFunc(nodes, matches); i >= 0 {
		return nodes[i], true
	}
	return node{}, false
}

func (v *visualizer) has(id string) bool {
	_, ok := v.find(func(n node) bool { return n.ID == id })
	return ok
}

func (v *visualizer) isSelected(id string) bool {
	_, ok := v.find(func(n node) bool { return n.ID == id && n.Selected })
	return ok
}

func (v *visualizer) says(text string) bool {
	_, ok := v.find(func(n node) bool { return strings.Contains(n.Label, text) })
	return ok
}

// explains reports whether the open explanation mentions text.
func (v *visualizer) explains(text string) bool {
	_, ok := v.find(func(n node) bool { return strings.HasPrefix(n.ID, "story/") && strings.Contains(n.Label+n.Value, text) })
	return ok
}

// hasDialog reports whether a dialog is open, such as an error message.
func (v *visualizer) hasDialog() bool {
	_, ok := v.find(func(n node) bool { return n.Role == "dialog" && n.ID != "card" }) // a card leaves the run usable
	return ok
}

// showsScenario reports whether the screen names a scenario of the built-in library.
func (v *visualizer) showsScenario(name string) bool {
	scenario := builtIn(v.t, name)
	return v.says(scenario.Heading())
}

func (v *visualizer) isOff(rule string) bool { return slices.Contains(v.State().Without, rule) }

// down returns the numbers of the servers that are down.
func (v *visualizer) down() (ids []int) {
	for _, server := range v.State().Servers {
		if !server.Up {
			ids = append(ids, server.ID)
		}
	}
	return ids
}

func builtIn(t *testing.T, name string) scenarios.Scenario {
	t.Helper()
	scenario, ok := scenarios.Find(name)
	if !ok {
		t.Fatalf("the library has no %s", name)
	}
	return scenario
}

// course returns samples as a teacher's library.
func course(t *testing.T, samples ...string) (library []scenarios.Scenario) {
	t.Helper()
	for _, sample := range samples {
		name := strings.TrimSuffix(path.Base(sample), path.Ext(sample))
		library = append(library, scenarios.New(name, readSample(t, sample)))
	}
	return library
}

func ownCourse(t *testing.T) []scenarios.Scenario {
	return course(t, "courses/own-course/2-logs.txt", "courses/own-course/10-votes.raft")
}

func stopsOf(t *testing.T, text string) []lecture.Stop {
	t.Helper()
	stops, err := lecture.Stops(ourCode(), parseScenario(t, "lesson", text))
	must(t, err)
	return stops
}

// lastTask returns the stop number and the solution of a scenario's last task in turns.
func lastTask(t *testing.T, text string) (step int, solution []string) {
	t.Helper()
	for i, stop := range slices.Backward(stopsOf(t, text)) {
		if stop.Turns != nil {
			return i + 1, stop.Turns.Solution
		}
	}
	t.Fatal("the scenario has no task in turns")
	return 0, nil
}
