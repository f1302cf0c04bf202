//go:build slow

package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"raftarium/internal/testutil/expect"
)

// step waits until the address names a step. The run then rests at its stop.
func (r *rig) step(address string) {
	r.t.Helper()
	r.untilIs("location.hash", address)
}

// search opens the first scenario of the library that matches a text.
func (r *rig) search(text string) {
	r.t.Helper()
	r.click("button/library")
	r.node("library/search")
	r.ok(r.Key(text))
	r.ok(r.Frames(3))
	if got := r.js("document.getElementById('typed').value"); got != text {
		r.t.Fatalf("the library's search field has %q, want the typed %q", got, text)
	}
	r.ok(r.Key(kb.Enter))
}

func TestAFirstVisitLeadsToALesson(t *testing.T) {
	t.Parallel()
	first := phone
	first.Settings = ""
	r := open(t, first, "")
	r.tap("menu/program")
	r.tap(r.saying("menu/", "Lessons"))
	r.tap("library/continue")
	r.step("#open=intro&step=1")
	r.js(`location.hash = 'open=lesson-4&step=3'`)
	r.node("choice/1")
	r.tap("choice/1")
	r.saying("caption/lead", "Not correct")

	r.ok(r.Go(r.base + "?later"))
	r.tap("button/library")
	r.saying("library/continue", "lesson 4 at step 4")
	r.tap("library/continue")
	r.step("#open=lesson-4&step=4")
}

func TestBackClosesTheLibrary(t *testing.T) {
	t.Parallel()
	r := open(t, phone, "")
	r.js(`location.hash = 'lesson-4&step=2'`)
	r.step("#open=lesson-4&step=2")
	r.tap("button/library")
	r.untilEqual("history.state after opening the library", "history.state", "library")

	r.js("history.back()")
	r.node("caption/text")
	r.step("#open=lesson-4&step=2")
	r.js("history.forward()")
	r.tap("library/continue")
	r.untilEqual("history.state after leaving the library with Continue", "history.state", "null")
}

// The shell's tests follow all stops of the introduction.
func TestTheIntroductionWorksByKeyboardAndScreenReader(t *testing.T) {
	t.Parallel()
	first := wide
	first.Settings = ""
	r := open(t, first, "")
	atStop := func(stop int, announcement string, wantRoles bool) {
		t.Helper()
		r.step(fmt.Sprintf("#open=intro&step=%d", stop))
		r.until(fmt.Sprintf("stop %d announces %q", stop, announcement), func() bool {
			return strings.Contains(r.js(`(raftarium.mirror(), document.getElementById('status').textContent)`), announcement)
		})
		mirror := r.js(`[...document.querySelectorAll('[data-id]')].map((e) => e.getAttribute('aria-label') + e.textContent).join(' ')`)
		namesRoles := strings.Contains(mirror, "follower") || strings.Contains(mirror, "leader")
		if namesRoles != wantRoles {
			t.Errorf(`at stop %d, the screen reader's text mentions "follower" or "leader": got %t, want %t; the text is %q`, stop, namesRoles, wantRoles, mirror)
		}
	}

	r.press("sentence/intro")
	atStop(1, `ask a single server to save a word. Press Save “hello”.`, false)
	r.ok(r.Key(kb.Enter))
	atStop(2, "every machine fails one day. Press Crash S1.", false)

	r.js(`location.hash = 'open=intro&step=19'`)
	atStop(19, "Now try to break it.", true)
	r.ok(r.Key(kb.Enter))
	r.saying("button/library", "Puzzle 1")
}

func TestARemoteControlStepsThroughALecture(t *testing.T) {
	t.Parallel()
	r := open(t, View{Width: 1280, Height: 720, Scale: small, Settings: Visited}, "#open=lesson-4&step=2")
	r.click("menu/program")
	r.click(r.saying("menu/", "Present"))
	r.labelled("group", "Presentation")
	r.js("window.loaded = 'once'")
	r.ok(r.Key(kb.PageDown))
	r.saying("caption/lead", "Predict")
	asked := r.paused()
	for _, key := range []string{kb.Escape, "b", kb.F5, ".", ".", kb.End, kb.PageDown} {
		r.ok(r.Key(key))
		r.ok(r.Frames(3))
	}
	r.node("choice/3")
	r.at("the run stays at the question after the remote's other keys", asked)
	r.ok(r.Key(kb.PageDown))
	r.saying("caption/lead", "Answer")
	expect.Equal(t, "window.loaded, which a reload would clear", r.js("window.loaded"), "once")
	if got := r.futures(); len(got) != 1 {
		t.Errorf("after the remote's keys, got the futures %+v, want only the lesson's own", got)
	}
}
