//go:build slow

package browser

import (
	"context"
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/accessibility"
	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

func TestThePageWorksWithAScreenReaderAndTheKeyboard(t *testing.T) {
	t.Parallel()
	r := open(t, View{Width: 1300, Height: 800, Scale: small, Settings: Visited}, start(quiet))
	r.leader()
	r.ok(r.Call("do", "append c1 x 1"))
	r.ok(r.Call("advance", "1s"))
	r.ok(r.Frames(settleFrames))
	r.part("the accessibility tree", accessibilityTree)
	r.part("Tab visits the panels", tabVisitsThePanels)
	r.part("the rules of axe-core", accessibilityRules)
}

// axeLoader returns a function that loads axe-core into a page.
func axeLoader(t *testing.T) func(*rig) {
	t.Helper()
	file := os.Getenv("RAFTARIUM_AXE")
	if file == "" {
		if os.Getenv("RAFTARIUM_REQUIRE_AXE") == "1" {
			t.Fatal("RAFTARIUM_REQUIRE_AXE=1, but RAFTARIUM_AXE does not name the file axe.min.js of the npm package axe-core")
		}
		t.Skip("RAFTARIUM_AXE does not name the file axe.min.js of the npm package axe-core (RAFTARIUM_REQUIRE_AXE=1 makes that an error)")
	}
	script, err := os.ReadFile(file)
	if err != nil {
		t.Fatalf("reading axe-core from RAFTARIUM_AXE: %v", err)
	}
	return func(r *rig) {
		_, err := Eval[bool](r.Page, string(script)+"; true")
		r.ok(err)
	}
}

// accessibilityRules checks the page with axe-core.
func accessibilityRules(t *testing.T, r *rig) {
	load := axeLoader(t)
	load(r)
	r.axe("a wide window")
	x, y := r.node("server/1").center()
	r.ok(r.RightClick(x, y))
	r.node("card/other")
	r.axe("the card of a server")
	r.click("card/other")
	r.labelled("menu", "")
	r.axe("a menu")
	r.ok(r.Key(kb.Escape))
	r.click("client/1")
	r.node("card/value")
	r.axe("the card of a client")
	r.ok(r.Key("\x1b", "m"))
	r.labelled("dialog", "")
	r.axe("a dialog")
	r.ok(r.Key("\x1b", "v"))
	r.labelled("group", "Values and sessions")
	r.axe("the service")
	r.click("tab/cluster")
	r.ok(r.Key(kb.ArrowLeft, "i"))
	r.ok(r.Frames(settleFrames))
	for _, id := range []string{"button/futures", "button/library", "feed/filter"} {
		r.click(id)
		r.labelled("dialog", "")
		r.axe("the dialog of " + id)
		r.ok(r.Key(kb.Escape))
	}
	r.click("cell/2/2") // Details is open, so the click opens the explanation and not a card
	r.saying("story/0", "")
	r.axe("a story and two futures")
	r.js(`location.hash = 'open=lesson-4&step=3'`)
	r.node("choice/1")
	r.axe("a question")
	r.ok(r.Key(kb.F2))
	r.labelled("group", "Presentation")
	r.axe("a presentation")

	r = open(t, phone, start(quiet))
	load(r)
	r.axe("a phone")
	r.leader()
	r.ok(r.Call("advance", "200ms"))
	r.tap("cell/2/1")
	r.node("card/text")
	r.axe("the card of an entry")
	r.tap("card/close")
	r.tap("button/details")
	r.axe("the inspector of a phone")
}

// violation is a rule of axe-core that the page violates.
type violation struct {
	ID, Help string
	Nodes    []struct{ HTML, FailureSummary string }
}

// axe fails the test for each rule that the page violates.
func (r *rig) axe(where string) {
	r.t.Helper()
	text, err := Eval[string](r.Page, `window.raftarium?.mirror(), axe.run(document, {resultTypes: ['violations']}).then((found) => JSON.stringify(found.violations))`)
	r.ok(err)
	var found []violation
	r.ok(json.Unmarshal([]byte(text), &found))
	for _, v := range found {
		r.t.Errorf("%s violates axe-core's rule %s (%s) %d times, want never; the first: %s\n%s", where, v.ID, v.Help, len(v.Nodes), v.Nodes[0].HTML, v.Nodes[0].FailureSummary)
	}
}

// accessibilityTree checks the information that the browser gives to a screen reader.
func accessibilityTree(t *testing.T, r *rig) {
	r.drawer("button/details", "narration")
	_, err := Eval[bool](r.Page, `raftarium.mirror(), true`)
	r.ok(err)
	nodes, err := run(r.Page, func(ctx context.Context, tab *chromedp.Target) ([]*accessibility.Node, error) {
		tree, err := cdp.Call(ctx, tab, accessibility.GetFullAXTree, accessibility.GetFullAXTreeParams{})
		return tree.Nodes, err
	})
	r.ok(err)
	path := map[accessibility.NodeID]string{}
	var all strings.Builder
	first := ""
	for _, n := range nodes { // parents are first
		path[n.NodeID] = path[n.ParentID]
		if n.Ignored || n.Role == nil || n.Name == nil {
			continue
		}
		own := axText(n.Role) + " " + axText(n.Name)
		path[n.NodeID] += "/" + own
		all.WriteString(path[n.NodeID] + "\n")
		if first == "" && strings.HasPrefix(own, "button ") {
			first = own
		}
	}
	if !strings.HasPrefix(first, "button Free play") {
		t.Errorf("the first control is %q, want the title's button, Free play", first)
	}
	for _, want := range []string{
		"/tablist Views/tab Cluster",
		"/group Actions/button Crash",
		"/group Time/slider Time",
		"/group Timeline/slider Time",
		"/group Logs/table Log entries/row Indexes/columnheader 1",
		"/row S1/rowheader S1, ",
		"/row S1/cell Entry 1 of S1, no-op, term 1, committed",
		"/group What just happened/",
	} {
		if !strings.Contains(all.String(), want) {
			t.Errorf("the accessibility tree lacks the path %q", want)
		}
	}
	if t.Failed() {
		t.Logf("the accessibility tree, as paths of roles and names:\n%s", &all)
	}
	r.drawer("button/more", "fold/network")
	expanded, err := Eval[string](r.Page, `document.querySelector('[data-id="fold/network"]').getAttribute('aria-expanded')`)
	if err != nil || expanded != "true" {
		t.Errorf("the open section fold/network has aria-expanded=%q (error %v), want true", expanded, err)
	}
}

func axText(v *accessibility.Value) string {
	var s string
	_ = json.Unmarshal(v.Value, &s) // a name that is not a text counts as none
	return s
}

// tabVisitsThePanels checks the stops of Tab, and that Shift+Tab visits them in reverse order.
func tabVisitsThePanels(t *testing.T, r *rig) {
	focus := func() string {
		t.Helper()
		list, err := r.Nodes()
		r.ok(err)
		for _, n := range list {
			if n.Focused {
				return n.ID
			}
		}
		return ""
	}
	r.drawer("button/details", "narration")
	r.until("the link Undo is gone, so that the stops stay the same", func() bool { return !r.has("toast/undo") })
	r.ok(r.Key(kb.Tab))
	const first, last = "button/library", "button/details"
	if got := focus(); got != first {
		t.Errorf("Tab leads to %q first, want %q", got, first)
	}
	r.ok(r.Key(kb.Tab, kb.ArrowRight, kb.ArrowRight))
	left := focus()
	stops := []string{left}
	for range 12 {
		r.ok(r.Key(kb.Tab))
		stops = append(stops, focus())
		if strings.HasPrefix(stops[len(stops)-1], "note/") {
			break
		}
	}
	if !slices.Contains(stops, "inspector") {
		t.Fatalf(`Tab visits %q, want "inspector" among them`, stops)
	}
	if !strings.HasPrefix(stops[len(stops)-1], "note/") {
		t.Fatalf("Tab visits %q, want it to reach a line of the event log (note/…) within 12 presses", stops)
	}
	shift := func(typ input.DispatchKeyEventType) {
		ctx, stop := r.stepContext()
		defer stop()
		_, err := chromedp.Call(ctx, input.DispatchKeyEvent, input.DispatchKeyEventParams{
			Type: typ, Key: "Shift", Code: "ShiftLeft", WindowsVirtualKeyCode: 16,
		})
		r.ok(err)
		r.ok(r.Frames(settleFrames))
	}
	shift(input.DispatchKeyEventTypeRawKeyDown)
	defer shift(input.DispatchKeyEventTypeKeyUp)
	for i := len(stops) - 2; i >= 0; i-- {
		r.ok(r.do(chromedp.KeyEvent(kb.Tab, chromedp.KeyModifiers(chromedp.ModifierShift))))
		if got := focus(); got != stops[i] {
			t.Errorf("Shift+Tab leads from %q to %q, want %q", stops[i+1], got, stops[i])
		}
	}

	// The canvas is between two links, as in a teacher's page.
	r.js(`document.querySelector('canvas').insertAdjacentHTML('beforebegin', '<a href="#" id="before">link</a>')`)
	r.js(`document.querySelector('canvas').insertAdjacentHTML('afterend', '<a href="#" id="after">link</a>')`)
	defer r.js(`document.querySelector('canvas').focus(), document.querySelectorAll('#before, #after').forEach((a) => a.remove())`)
	r.js(`document.getElementById('after').focus()`)
	r.ok(r.do(chromedp.KeyEvent(kb.Tab, chromedp.KeyModifiers(chromedp.ModifierShift))))
	if got := focus(); got != last {
		t.Errorf("Shift+Tab enters the canvas at %q, want %q", got, last)
	}
	r.js(`document.getElementById('before').focus()`)
	r.ok(r.Key(kb.Tab))
	if got := focus(); got != first {
		t.Errorf("Tab enters the canvas at %q, want %q", got, first)
	}
}
