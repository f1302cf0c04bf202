//go:build slow

package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"raftarium/internal/testutil/expect"
)

// holdFrames keeps all frames back until releaseFrames(), as in one long frame of a slow browser.
const holdFrames = `(() => {
	if (!window.releaseFrames) throw new Error('the page has no gate for its frames');
	window.heldFrames = [];
	return true;
})()`

// frameGate must run before the program, which keeps its own reference to requestAnimationFrame. While frames are held,
// passFrames(n) lets exactly n of them through.
const frameGate = `(() => {
	const request = requestAnimationFrame.bind(window);
	window.requestAnimationFrame = (run) => request((now) => window.heldFrames ? window.heldFrames.push(run) : run(now));
	window.passFrames = async (n) => {
		for (let i = 0; i < n; i++) {
			const now = await new Promise(request);
			window.heldFrames.splice(0).forEach((run) => run(now));
		}
		return true;
	};
	window.releaseFrames = () => {
		window.heldFrames.forEach(request);
		window.heldFrames = null;
		return true;
	};
})();`

// openGated opens a paused run whose frames the test can keep back.
func openGated(t *testing.T, v View) *rig {
	r := open(t, v, start(quiet))
	r.leader()
	return r
}

// inOneFrame performs real input events without a frame between them.
func (r *rig) inOneFrame(events func()) {
	r.t.Helper()
	_, err := Eval[bool](r.Page, holdFrames)
	r.ok(err)
	events()
	_, err = Eval[bool](r.Page, `releaseFrames()`)
	r.ok(err)
	r.ok(r.Frames(settleFrames))
}

// send performs input without waiting for a frame.
func (r *rig) send(events ...chromedp.Action[chromedp.Void]) {
	r.t.Helper()
	for _, e := range events {
		_, err := run(r.Page, e)
		r.ok(err)
	}
}

func (r *rig) clickOn(id string) chromedp.Action[chromedp.Void] {
	r.t.Helper()
	x, y := r.node(id).center()
	return chromedp.MouseClickXY(x, y)
}

// outsideRing returns a place in the lower right corner of the stage.
func (r *rig) outsideRing() (x, y float64) {
	stage := r.node("stage")
	return stage.X + stage.W - 8, stage.Y + stage.H - 8
}

// awaitIsolation waits until the last action has isolated S1, and heals the network.
func (r *rig) awaitIsolation() {
	r.t.Helper()
	r.state("the drag cuts the links of S1", func(s State) bool { return len(s.Cuts) > 0 })
	expect.Contains(r.t, "the label of S1's side of the partition", r.node("stage/side/1").Label, "1 of 5")
	r.ok(r.Call("do", "heal"))
}

func TestInputOfOneFrameActsInItsOrder(t *testing.T) {
	t.Parallel()
	r := openGated(t, wide)
	r.part("key, Tab, value and Enter", func(t *testing.T, r *rig) {
		r.click("client/1")
		key := r.clickOn("card/key")
		r.ok(r.Key(kb.Escape))
		client := r.clickOn("client/1")
		r.until("Escape closes C1's card", func() bool { return !r.has("card") })
		r.inOneFrame(func() { r.send(client, key, chromedp.KeyEvent("city"+kb.Tab+"Romx"+kb.Backspace+"e"+kb.Enter)) })
		r.state("C1 sends append city Rome", func(s State) bool { return s.Clients[0].Op == "append city Rome" })
	})
	r.part("Tab in a card that no frame has shown", func(t *testing.T, r *rig) {
		client := r.clickOn("client/2")
		back := chromedp.KeyEvent(kb.Tab, chromedp.KeyModifiers(chromedp.ModifierShift))
		r.inOneFrame(func() { r.send(client, back, chromedp.KeyEvent("k"+kb.Tab+"v"+kb.Enter)) })
		r.state("C2 sends append k v", func(s State) bool { return s.Clients[1].Op == "append k v" })
	})
	r.part("two clicks on one button", func(t *testing.T, r *rig) {
		r.ok(r.Call("advance", "1s"))
		play := r.clickOn("button/play")
		r.inOneFrame(func() { r.send(play, play) })
		if s, err := r.State(); err != nil || s.Playing {
			t.Errorf("after clicks on Play and Pause in one frame, Playing is %t (error %v), want false", s.Playing, err)
		}
	})
	r.part("a drag takes the server under its press", func(t *testing.T, r *rig) {
		x, y := r.node("server/1").center()
		left := []chromedp.MouseOption{chromedp.ButtonLeft, chromedp.ClickCount(1)}
		toX, toY := r.outsideRing()
		r.inOneFrame(func() {
			r.send(chromedp.MouseEvent(input.DispatchMouseEventTypeMousePressed, x, y, left...),
				chromedp.MouseEvent(input.DispatchMouseEventTypeMouseMoved, toX, toY, chromedp.ButtonLeft))
		})
		r.send(chromedp.MouseEvent(input.DispatchMouseEventTypeMouseReleased, toX, toY, left...))
		r.awaitIsolation()
	})
	r.part("clicks on two buttons", func(t *testing.T, r *rig) {
		partition, crash := r.clickOn("button/partition"), r.clickOn("button/crash")
		leader := r.leader()
		r.inOneFrame(func() { r.send(partition, crash) })
		r.state(fmt.Sprintf("clicks on Partition and Crash cut links and crash the leader, S%d", leader), func(s State) bool { return len(s.Cuts) > 0 && !s.Servers[leader-1].Up })
	})
}

func TestTapsOfOneFrameActInTheirOrder(t *testing.T) {
	t.Parallel()
	r := openGated(t, phone)
	leader := r.leader()
	x, y := r.node("server/1").center()
	toX, toY := r.outsideRing()
	r.inOneFrame(func() { // a drag takes the server under its first touch
		r.ok(r.touch(input.DispatchTouchEventTypeTouchStart, x, y))
		r.ok(r.touch(input.DispatchTouchEventTypeTouchMove, toX, toY))
		r.ok(r.touch(input.DispatchTouchEventTypeTouchEnd))
	})
	r.awaitIsolation()
	buttons := []Node{r.node("button/partition"), r.node("button/crash")}
	r.inOneFrame(func() {
		for _, b := range buttons {
			x, y := b.center()
			r.ok(r.touch(input.DispatchTouchEventTypeTouchStart, x, y))
			r.ok(r.touch(input.DispatchTouchEventTypeTouchEnd))
		}
	})
	r.state(fmt.Sprintf("taps on Partition and Crash cut links and crash the leader, S%d", leader), func(s State) bool { return len(s.Cuts) > 0 && !s.Servers[leader-1].Up })
}
