//go:build slow

package browser

import (
	"math"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// virtualClock replaces the clock of the page, from which Go reads its time. The clock then moves
// only between frames. play runs n frames of a duration each, and returns the virtual seconds that
// the run has advanced.
const virtualClock = `(() => {
	let now = performance.now();
	performance.now = () => now;
	const frame = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
	const time = () => JSON.parse(raftarium.state()).time;
	window.play = async (n, milliseconds) => {
		await frame();
		const before = time();
		for (let i = 0; i < n; i++) {
			now += milliseconds;
			await frame();
		}
		await frame();
		return time() - before;
	};
	window.hide = (hidden) => {
		Object.defineProperty(document, 'hidden', { value: hidden, configurable: true });
		document.dispatchEvent(new Event('visibilitychange'));
	};
	return true;
})()`

func TestSlowFramesKeepThePaceAndAHiddenPagePauses(t *testing.T) {
	t.Parallel()
	const speed = 1.0 / 20
	view := desk
	view.Settings = `{"tourDone":true,"speed":5,"fixedSpeed":true}`
	r := open(t, view, "")
	_, err := Eval[bool](r.Page, virtualClock)
	r.ok(err)
	for _, c := range []struct {
		name, script string
		seconds      float64 // of real time that the run shows
	}{
		{"2 frames a second", `play(2, 100).then(() => play(8, 500))`, 4},
		{"10 frames a second", `play(10, 100)`, 1},
		{"a suspended laptop", `play(1, 3600e3)`, 0},
		{"a background tab that gets frames", `hide(true), play(4, 1000)`, 0},
		{"the return from the background", `hide(false), play(1, 1000)`, 0},
		{"a tab that was hidden between two frames", `hide(true), hide(false), play(1, 1000)`, 0},
		{"2 frames a second again", `play(4, 500)`, 2},
	} {
		virtual, err := Eval[float64](r.Page, c.script)
		if err != nil {
			t.Fatalf("simulating %s: %v", c.name, err)
		}
		const tolerance = 0.15 // Ebitengine runs five ticks after any long frame
		if got := virtual / speed; math.Abs(got-c.seconds) > tolerance {
			t.Errorf("%s: the run advanced by %.2f s of playback, want %v ± %v s; the script, with play(frames, ms each): %s", c.name, got, c.seconds, tolerance, c.script)
		}
	}
	r.part("the mirror keeps up with a playing run", mirrorKeepsUp)
}

// mirrorKeepsUp checks that announcements, the focus and an action's result reach screen readers within a quarter of a
// second. It never calls raftarium.mirror, which would hide a delay.
func mirrorKeepsUp(t *testing.T, r *rig) {
	const (
		status     = `document.getElementById('status').textContent`
		focus      = `document.querySelector('canvas').getAttribute('aria-activedescendant')`
		hasDetails = `!!document.querySelector('[data-id="narration"]')`
	)
	pressDetails := func() { r.js(`document.querySelector('[data-id="button/details"]').click()`) }
	for _, c := range []struct {
		name, read string
		act        func()
	}{
		{"the announcement after a crash", status, func() { r.ok(r.Call("do", "crash s1")) }},
		// A playing run may skip every other update, so try an action without an announcement twice.
		{"the event log's presence after opening Details", hasDetails, pressDetails},
		{"the event log's presence after closing Details", hasDetails, pressDetails},
		{"the focus after Tab", focus, func() { r.ok(r.Key(kb.Tab)) }},
	} {
		before := r.js(c.read)
		c.act()
		_, err := Eval[float64](r.Page, `play(4, 67)`) // 16 ticks
		r.ok(err)
		if r.js(c.read) == before {
			t.Errorf("%s is still %q after 268 ms, want it updated", c.name, before)
		}
	}
	r.state("the run is still playing", func(s State) bool { return s.Playing })
}
