//go:build slow

package browser

import (
	"encoding/json"
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp/kb"

	"raftarium/internal/testutil/expect"
)

// saying waits for a node with a prefix of its ID and a text in its label, and returns the ID.
func (r *rig) saying(prefix, text string) (id string) {
	r.t.Helper()
	r.until(fmt.Sprintf("a node %s… with %q in its label", prefix, text), func() bool {
		list, err := r.Nodes()
		r.ok(err)
		for _, n := range list {
			if strings.HasPrefix(n.ID, prefix) && strings.Contains(n.Label, text) && n.H > 10 {
				id = n.ID
				return true
			}
		}
		return false
	})
	return id
}

// js evaluates an expression and returns its value as text.
func (r *rig) js(expression string) string {
	r.t.Helper()
	text, err := Eval[string](r.Page, "String("+expression+")")
	r.ok(err)
	return text
}

// at waits until the run is paused in the state of want.
func (r *rig) at(what string, want State) {
	r.t.Helper()
	r.state(fmt.Sprintf("%s (paused at %v s, digest %s)", what, want.Time, want.Digest), func(s State) bool { return !s.Playing && s.Digest == want.Digest && s.Time == want.Time })
}

func (r *rig) paused() State {
	r.t.Helper()
	return r.state("a paused run", func(s State) bool { return !s.Playing })
}

func (r *rig) futures() (list []struct{ Name string }) {
	r.t.Helper()
	r.ok(json.Unmarshal([]byte(r.js("raftarium.futures()")), &list))
	return list
}

func TestMouseAndKeysMoveThroughTimeAndFutures(t *testing.T) {
	t.Parallel()
	r := open(t, View{Width: 1280, Height: 800, Scale: small, Settings: Visited}, "")
	r.search("partition")
	r.saying("button/library", "A partition")
	r.click("stops/leave")
	r.ok(r.Call("seek", "1.8s"))
	cut := r.paused()

	r.part("keys and the timeline move the playhead", func(t *testing.T, r *rig) {
		r.ok(r.Key(kb.ArrowLeft))
		r.state(fmt.Sprintf("Left goes one event back, to event %d", cut.Events-1), func(s State) bool { return s.Events == cut.Events-1 })
		r.ok(r.Key(kb.Home))
		r.state("Home goes to time 0", func(s State) bool { return s.Time == 0 })
		r.ok(r.Key(kb.End))
		end := r.state("End pauses the run after 3 s", func(s State) bool { return !s.Playing && s.Time > 3 })
		n := r.node("timeline")
		x, y := n.center()
		r.ok(r.Drag(x, y, n.X+n.W/4, y))
		r.state("a drag on the timeline goes to the run's first half", func(s State) bool { return s.Time > 0 && s.Time < end.Time/2 })
		expect.Equal(t, "the timeline's role", n.Role, "slider")
		expect.Contains(t, "the timeline's value for screen readers", r.value("timeline"), "seconds")
		expect.Equal(t, "the error of raftarium.seek with an event count", r.js(fmt.Sprintf("raftarium.seek(%d)", cut.Events)), "")
		expect.Equal(t, "the digest after seeking to 1.8 s by event count, which must equal that of a seek by time", r.paused().Digest, cut.Digest)
		r.ok(r.Call("seek", "1.8s"))
	})
	r.part("a cell tells its story, and Back and Forward follow the clicks", func(_ *testing.T, r *rig) {
		r.click("cell/2/2")
		r.click("card/explanation")
		line := r.saying("story/0", "")
		r.at("opening the explanation keeps the time", cut)
		r.click(line)
		stored := r.state("a click on the explanation's first line pauses before 1 s", func(s State) bool { return !s.Playing && s.Time < 1 })
		r.click(r.saying("story/", "from now"))
		later := r.state("a click on a later line moves forward", func(s State) bool { return s.Events > stored.Events })
		for _, step := range []struct {
			by   int
			want State
		}{{-1, stored}, {1, later}, {-2, cut}} {
			r.js(fmt.Sprintf("history.go(%d)", step.by))
			r.at(fmt.Sprintf("history.go(%d) returns to a visited moment", step.by), step.want)
		}
	})
	r.part("the feed folds retries", func(_ *testing.T, r *rig) {
		if r.has("story/close") { // it has the place of the event log
			r.click("story/close")
		}
		r.drawer("button/details", "narration")
		// The newest line is first, and a fold has the place of its first event.
		for _, text := range []string{"C1 tried", "C1 tries again"} {
			r.until("scrolling the event log reveals a line with `"+text+"`", func() bool {
				list, err := r.Nodes()
				r.ok(err)
				eventLog := r.node("narration")
				for _, n := range list {
					if strings.HasPrefix(n.ID, "note/") && strings.Contains(n.Label, text) && n.H > 10 && n.Y > eventLog.Y+40 {
						r.press(n.ID)
						return true
					}
				}
				x, y := eventLog.center()
				r.wheel(x, y, 100)
				return false
			})
		}
		r.state("a click on C1's retry goes back before 1.8 s", func(s State) bool { return s.Time < cut.Time })
		r.ok(r.Call("seek", "1.8s"))
	})
	r.part("Heal in the past starts a future, and a link restores it", func(t *testing.T, r *rig) {
		r.click("button/heal")
		healed := r.state("Heal removes all cuts", func(s State) bool { return len(s.Cuts) == 0 })
		r.js(`addEventListener('copy', (e) => { window.copied = e.clipboardData.getData('text/plain'); })`)
		r.click("button/link")
		r.until("Share copies a link that starts with "+r.base, func() bool { return strings.HasPrefix(r.js("window.copied"), r.base) })
		r.ok(r.Go(strings.Replace(r.js("window.copied"), "#", "?other#", 1)))
		r.at("the copied link opens the healed run", healed)
		expect.Contains(t, "the difference between the futures", r.js("raftarium.compare(1, 2)"), "heal")
		if got := r.futures(); len(got) != 2 {
			t.Errorf("the link restores the futures %+v, want two: the original and the healed one", got)
		}
		r.drawer("button/details", "future/1")
		r.click("future/1")
		r.at("a click on future 1 returns to the partition", cut)
	})
	r.part("a damaged link keeps the run", func(_ *testing.T, r *rig) {
		r.js("location.hash = location.hash.slice(0, -40)")
		r.saying("dialog/text", "cut off")
		r.at("the run is unchanged by the damaged link", cut)
		r.ok(r.Key(kb.Escape))
	})
	r.part("a violation shows its causes", func(_ *testing.T, r *rig) {
		r.search("election-restriction")
		r.click("stops/leave")
		r.saying("rules/off", "3 rules off")
		r.ok(r.Call("advance", "2s"))
		r.click("violation/why")
		r.click(r.saying("story/", "vote"))
		r.state("a click on the explanation's vote goes back to before the violation", func(s State) bool { return len(s.Verdict.Violations) == 0 })
	})
}

func TestAFingerScrubsTheTimelineAndSwitchesFutures(t *testing.T) {
	t.Parallel()
	r := open(t, phone, start("servers 3\nworkload none\nfor 4s\nat 1s append c1 x a\n"))
	r.ok(r.Call("seek", "4s"))
	x, y := r.node("timeline").center()
	var times []float64
	r.ok(r.Touch(input.DispatchTouchEventTypeTouchStart, x, y))
	for _, p := range [][2]float64{{x + 10, y}, {x + 30, y}, {x + 30, y - 200}, {x + 10, y - 200}} {
		r.ok(r.Touch(input.DispatchTouchEventTypeTouchMove, p[0], p[1]))
		r.ok(r.Frames(4))
		times = append(times, r.paused().Time)
	}
	r.ok(r.Touch(input.DispatchTouchEventTypeTouchEnd))
	coarse, fine := times[1]-times[0], times[2]-times[3]
	if math.Abs(coarse-0.7) > 0.2 {
		t.Errorf("20 pixels of dragging on the timeline move the time by %v s, want 0.5 to 0.9 s", coarse)
	}
	if fine <= 0 || fine > coarse/10 {
		t.Errorf("20 pixels of dragging far above the timeline move the time by %v s, want more than 0 and at most %v s (a tenth of the same drag on the timeline)", fine, coarse/10)
	}
	r.ok(r.Call("do", "crash s3"))
	r.tap("button/details")
	r.tap("button/futures")
	r.tap("switch/1")
	r.tap("button/details")
	r.state("S3 is up after a switch to future 1", func(s State) bool { return s.Servers[2].Up })
	r.tap("cell/1/2")
	r.tap("card/explanation")
	r.node("story/close")
	r.tap(r.saying("story/0", ""))
	r.state("a tap on the explanation's first line goes back before 1.2 s", func(s State) bool { return s.Time < 1.2 })
}
