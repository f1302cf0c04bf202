//go:build slow

package browser

import (
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"

	"raftarium/internal/testutil/expect"
)

// These tests cover gestures that end outside the canvas, and the wheel.
func TestTheWheelScrollsAndInterruptedGesturesEndCleanly(t *testing.T) {
	t.Parallel()
	// Use the full scale, because a browser scrolls further in a page that is zoomed out.
	r := open(t, View{Width: 1100, Height: 700, Settings: Visited}, start(quiet))
	r.leader()
	r.part("the wheel stops at the end of the feed", wheelOnEventLog)
	r.part("a notch of the wheel moves the logs by two entries", wheelOnLogs)
	r.part("releasing the mouse outside the page ends a drag", releasedOutside)
	r.part("losing the focus cancels a press", interruptedPress)
	r.part("Ctrl+click on macOS opens a card", controlClick)
	r.part("a cancelled touch opens no card", cancelledTouch)
}

// wheel turns the wheel at a place. delta is in pixels. Browsers send about 100 for a notch.
func (r *rig) wheel(x, y, delta float64) {
	r.t.Helper()
	r.ok(r.do(chromedp.MouseEvent(input.DispatchMouseEventTypeMouseMoved, x, y)))
	ctx, stop := r.stepContext()
	defer stop()
	// A field with the value 0 would be omitted, but it is required.
	_, err := chromedp.Call(ctx, input.DispatchMouseEvent, input.DispatchMouseEventParams{
		Type: input.DispatchMouseEventTypeMouseWheel, X: x, Y: y, DeltaX: 1e-9, DeltaY: delta,
	})
	r.ok(err)
	r.ok(r.Frames(settleFrames))
}

// firstEntry returns the index of a server's first visible log entry.
func (r *rig) firstEntry() int {
	r.t.Helper()
	list, err := r.Nodes()
	r.ok(err)
	for _, n := range list {
		if index, ok := strings.CutPrefix(n.ID, "cell/1/"); ok {
			i, err := strconv.Atoi(index)
			r.ok(err)
			return i
		}
	}
	r.t.Fatal("no log entry of S1 is in view, want at least one")
	return 0
}

func wheelOnLogs(t *testing.T, r *rig) {
	r.ok(r.Call("do", "load append 3"))
	r.ok(r.Call("advance", "10s"))
	r.ok(r.Call("do", "load none"))
	r.ok(r.Call("advance", "1s"))
	r.ok(r.Frames(settleFrames))
	end := r.firstEntry()
	x, y := r.node("logs").center()
	for n := 1; n <= 3; n++ {
		r.wheel(x, y, -100)
		if got := r.firstEntry(); got < end-3*n || got > end-2*n {
			t.Errorf("after %d notches up from entry %d, the first visible entry is %d, want %d to %d", n, end, got, end-3*n, end-2*n)
		}
	}
	r.wheel(x, y, 100)
	if got := r.firstEntry(); got < end-7 || got > end-3 {
		t.Errorf("after 3 notches up from entry %d and 1 down, the first visible entry is %d, want %d to %d", end, got, end-7, end-3)
	}
}

func wheelOnEventLog(t *testing.T, r *rig) {
	notes := func() (n int) {
		list, err := r.Nodes()
		r.ok(err)
		for _, x := range list {
			if strings.HasPrefix(x.ID, "note/") {
				n++
			}
		}
		return n
	}
	r.drawer("button/details", "narration")
	r.until("the event log has a line", func() bool { return notes() > 0 })
	full := notes()
	x, y := r.node("narration").center()
	for range 5 {
		r.wheel(x, y, 100)
	}
	if got := notes(); got < full-1 {
		t.Errorf("scrolled to its end, the event log shows %d lines, want at least %d (it showed %d before)", got, full-1, full)
	}
}

// value returns the value of a control.
func (r *rig) value(id string) string {
	r.t.Helper()
	v, err := Eval[string](r.Page, `raftarium.mirror(), document.querySelector('[data-id="`+id+`"]').getAttribute('aria-valuetext')`)
	r.ok(err)
	return v
}

func releasedOutside(t *testing.T, r *rig) {
	r.more("network")
	n := r.node("slider/latency")
	y := n.Y + n.H/2
	r.ok(r.do(chromedp.MouseEvent(input.DispatchMouseEventTypeMouseMoved, n.X+n.W/2, y)))
	r.ok(r.do(chromedp.MouseEvent(input.DispatchMouseEventTypeMousePressed, n.X+n.W/2, y, chromedp.ButtonLeft, chromedp.ClickCount(1))))
	r.ok(r.do(chromedp.MouseEvent(input.DispatchMouseEventTypeMouseMoved, -40, y, chromedp.ButtonLeft)))
	r.ok(r.do(chromedp.MouseEvent(input.DispatchMouseEventTypeMouseReleased, -40, y, chromedp.ButtonLeft, chromedp.ClickCount(1))))
	left := r.value("slider/latency")
	expect.Equal(t, "the latency after a drag out of the page to the left", left, "0.1 ms")
	r.ok(r.do(chromedp.MouseEvent(input.DispatchMouseEventTypeMouseMoved, n.X+n.W*0.8, y)))
	expect.Equal(t, "the latency after a move without a pressed button", r.value("slider/latency"), left)
}

func interruptedPress(t *testing.T, r *rig) {
	r.ok(r.Call("do", "isolate s1"))
	x, y := r.node("button/heal").center()
	r.ok(r.do(chromedp.MouseEvent(input.DispatchMouseEventTypeMouseMoved, x, y)))
	r.ok(r.do(chromedp.MouseEvent(input.DispatchMouseEventTypeMousePressed, x, y, chromedp.ButtonLeft, chromedp.ClickCount(1))))
	_, err := Eval[bool](r.Page, `dispatchEvent(new Event('blur'))`)
	r.ok(err)
	r.ok(r.Frames(settleFrames))
	r.ok(r.do(chromedp.MouseEvent(input.DispatchMouseEventTypeMouseReleased, x, y, chromedp.ButtonLeft, chromedp.ClickCount(1))))
	if s, err := r.State(); err != nil || len(s.Cuts) == 0 {
		t.Errorf("after an interrupted press on Heal, the cuts are %v (error %v), want S1 still isolated", s.Cuts, err)
	}
	r.ok(r.Click(x, y))
	r.state("the next click on Heal removes all cuts", func(s State) bool { return len(s.Cuts) == 0 })
}

func controlClick(t *testing.T, r *rig) {
	x, y := r.node("server/2").center()
	r.ok(r.do(chromedp.MouseEvent(input.DispatchMouseEventTypeMouseMoved, x, y)))
	r.ok(r.do(chromedp.MouseEvent(input.DispatchMouseEventTypeMousePressed, x, y, chromedp.ButtonLeft, chromedp.ClickCount(1))))
	_, err := Eval[bool](r.Page, `document.querySelector('canvas').dispatchEvent(new MouseEvent('contextmenu', {ctrlKey: true, cancelable: true})), true`)
	r.ok(err)
	r.labelled("dialog", "S2, ")
	r.ok(r.do(chromedp.MouseEvent(input.DispatchMouseEventTypeMouseReleased, x, y, chromedp.ButtonLeft, chromedp.ClickCount(1))))
	r.labelled("dialog", "S2, ") // releasing the button is no click, which would close the card
	r.ok(r.Key("\x1b"))
}

func cancelledTouch(t *testing.T, r *rig) {
	x, y := r.node("server/1").center()
	r.ok(r.Touch(input.DispatchTouchEventTypeTouchStart, x, y))
	r.ok(r.Touch(input.DispatchTouchEventTypeTouchCancel))
	r.ok(r.Frames(60)) // a long press of half a second opens the card
	if r.has("card") {
		t.Error("a cancelled touch has opened S1's card, want it closed")
	}
	r.ok(r.Tap(x, y))
	r.labelled("dialog", "S1, ") // the next touch counts
	r.tap("card/close")
}
