//go:build slow

package browser

import (
	"context"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
)

// frameCounter counts the frames of the program, which asks for the ratio in each of them. Its function
// sleeps resolves to whether the program has missed 20 frames of the browser.
const frameCounter = `(() => {
	const ratio = raftariumHost.ratio;
	window.programFrames = 0;
	raftariumHost.ratio = () => { programFrames++; return ratio(); };
	window.sleeps = async () => {
		const before = programFrames;
		for (let i = 0; i < 20; i++) await new Promise(requestAnimationFrame);
		return programFrames === before;
	};
	return true;
})()`

// fallAsleep waits until the program gets no frames.
func (r *rig) fallAsleep() {
	r.t.Helper()
	r.until("the page sleeps (the program draws nothing for 20 browser frames)", func() bool { return r.isTrue(`sleeps()`) })
}

func (r *rig) isTrue(condition string) bool {
	r.t.Helper()
	result, err := Eval[bool](r.Page, condition)
	r.ok(err)
	return result
}

func preferLight(ctx context.Context, tab *chromedp.Target) (v chromedp.Void, err error) {
	features := []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: "light"}}
	_, err = cdp.Call(ctx, tab, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: features})
	return v, err
}

func TestAWaitingLessonSleepsUntilSomethingHappens(t *testing.T) {
	t.Parallel()
	r := open(t, wide, "#lesson-3")
	r.isTrue(frameCounter)
	for _, cause := range []struct {
		name   string
		happen func()
	}{
		{"a mouse move", func() { r.send(chromedp.MouseEvent("mouseMoved", 20, 300)) }},
		{"a key", func() { r.ok(r.Key("?")) }},
		{"a click", func() { r.ok(r.Click(2, 2)) }},
		{"a theme change", func() { r.send(preferLight) }},
		{"a resize", func() { r.send(chromedp.EmulateViewport(800, 600, chromedp.EmulateScale(small))) }},
		{"a new address", func() { r.isTrue(`location.hash = 'lesson-6', true`) }},
		{"a script's call", func() { r.isTrue(`raftarium.press('button/details')`) }},
	} {
		t.Logf("next, %s should wake the page", cause.name)
		r.fallAsleep()
		r.isTrue(`programFrames = 0, true`)
		cause.happen()
		r.until(cause.name+" wakes the page", func() bool { return r.isTrue(`programFrames > 0`) })
	}
}

func TestTheTimeAsleepDoesNotPassInTheRun(t *testing.T) {
	t.Parallel()
	const speed, ticksPerSecond = 1.0 / 20, 60
	view := desk
	view.Settings = `{"tourDone":true,"speed":5,"fixedSpeed":true}`
	r := open(t, view, "")
	r.leader()
	r.isTrue(frameCounter)
	r.fallAsleep()
	before, err := r.State()
	r.ok(err)
	r.fallAsleep()

	r.isTrue(`(() => { const later = performance.now() + 1000; performance.now = () => later; return true; })()`)
	if !r.isTrue(`raftarium.press('button/play')`) {
		t.Fatal("a script can't press Play on the sleeping page, want the run resumed")
	}
	r.ok(r.Frames(5))
	after, err := r.State()
	r.ok(err)
	// The first frame has one tick. Ebitengine adds another to the first frame of a program that has none.
	if ticks := (after.Time - before.Time) / speed * ticksPerSecond; ticks < 0.5 || ticks > 2.5 {
		t.Errorf("after 1 s asleep and a press on Play, the run has advanced by %.1f ticks, want 1 or 2 (the second asleep would add 60)", ticks)
	}
}
