//go:build slow

package browser

import (
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"

	"raftarium/internal/testutil/expect"
)

// changes performs a gesture, and waits until the range of time in the view differs.
func (r *rig) changes(what string, gesture func() error) {
	r.t.Helper()
	before := r.node("plot").Label
	r.ok(gesture())
	r.until(what+" changes the plot's time range, now labelled `"+before+"`", func() bool { return r.node("plot").Label != before })
}

func TestMouseAndKeysSwitchPanAndSaveViews(t *testing.T) {
	t.Parallel()
	r := open(t, View{Width: 1280, Height: 800, Scale: small, Settings: Visited}, "#open=figure-8")
	r.click("stops/leave")
	r.ok(r.Call("seek", "1.3s"))
	before := r.paused()

	r.click("tab/space-time")
	r.click(r.saying("space/event/", "from S1 to S4 (cut): vote for me in term 4"))
	r.saying("story/", "This event: lost")
	x, y := r.node("plot").center()
	r.changes("a drag", func() error { return r.Drag(x, y, x-120, y) })
	r.changes("the key 0", func() error { return r.Key("0") })
	r.ok(r.Key("$"))
	r.click(r.saying("history/operation/", "C1: x=a"))
	r.until("a click on C1's operation puts about=operation:c1:1 in the address", func() bool { return strings.Contains(r.js("location.hash"), "about=operation:c1:1") })
	r.at("using the views keeps the time", before)

	r.js(`URL.createObjectURL = (blob) => { createImageBitmap(blob).then((b) => { window.saved = blob.type + b.width; }); return 'data:,'; }`)
	r.js(`HTMLAnchorElement.prototype.click = () => {}`)
	r.click("menu/program")
	r.click(r.saying("menu/", "Save"))
	r.click(r.saying("menu/", "as PNG"))
	r.untilEqual("the saved picture's type, followed by its width in pixels", "window.saved", "image/png2560")

	r.click("story/close")
	r.ok(r.Call("seek", "2s"))
	r.ok(r.Key("%"))
	r.until("the key % puts view=futures in the address", func() bool { return strings.Contains(r.js("location.hash"), "view=futures") })
	r.ok(r.Reload())
	expect.Equal(t, "the ARIA role of future B's fact `x=a, term 2` after a reload", r.node(r.saying("pair/B/fact/", "x=a, term 2")).Role, "cell")
}

func TestFingersZoomAndPanTheSpaceTimeView(t *testing.T) {
	t.Parallel()
	r := open(t, phone, start("servers 3\nworkload none\nfor 4s\nat 1s append c1 x a\n"))
	r.ok(r.Call("seek", "1s"))
	r.tap("views/more")
	r.tap(r.saying("menu/", "Space-time"))
	x, y := r.node("plot").center()
	r.changes("a pinch", func() error {
		r.ok(r.Touch(input.DispatchTouchEventTypeTouchStart, x-100, y, x+100, y))
		r.ok(r.Touch(input.DispatchTouchEventTypeTouchMove, x-60, y, x+60, y))
		return r.Touch(input.DispatchTouchEventTypeTouchEnd)
	})
	r.changes("a swipe", func() error {
		r.ok(r.Touch(input.DispatchTouchEventTypeTouchStart, x, y))
		r.ok(r.Touch(input.DispatchTouchEventTypeTouchMove, x-50, y))
		return r.Touch(input.DispatchTouchEventTypeTouchEnd)
	})
	r.tap(r.saying("space/event/", "AppendEntries with entry 2"))
	r.node("story/close")
}
