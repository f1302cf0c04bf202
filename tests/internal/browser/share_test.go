//go:build slow

package browser

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/format/link"
	"raftarium/internal/testutil/expect"
)

func TestTheAddressKeepsTheRunAndCopyingALinkIsConfirmed(t *testing.T) {
	t.Parallel()
	r := open(t, desk, start("servers 3\nclients 2\nworkload mixed\nfor 0\n"))
	r.part("time alone does not change the address, and a reload keeps it", addressOfAPlayingRun)
	r.part("a copy is reported after its result", lateCopy)
}

// address returns the run and the moment in the address.
func (r *rig) address() link.Start {
	r.t.Helper()
	l, err := link.Parse(r.js("location.hash"))
	if err != nil {
		r.t.Fatalf("parsing the page's address: %v", err)
	}
	return l
}

// playOn waits until the program has given the page several later positions of the run. It returns
// the time of the last one, in seconds.
func (r *rig) playOn() float64 {
	r.t.Helper()
	seen := map[string]bool{}
	var last string
	r.until("four different positions of the playing run", func() bool {
		last = r.js("raftariumHost.hash()")
		seen[last] = true
		return len(seen) > 3
	})
	l, err := link.Parse(last)
	r.ok(err)
	return l.At.Seconds()
}

func addressOfAPlayingRun(t *testing.T, r *rig) {
	// The text of a run with two futures contains their ends, so it changes as time passes.
	r.ok(r.Call("seek", "1s"))
	r.ok(r.Call("seek", "500ms"))
	r.ok(r.Call("do", "crash s3"))
	r.press("button/play")
	r.until("the address holds a playing run with crash s3", func() bool {
		l := r.address()
		return l.Play && strings.Contains(l.Scenario, "crash s3")
	})
	before := r.address()
	reached := r.playOn()
	if now := r.address(); now != before {
		t.Errorf("while the run played, the address changed from %+v to %+v, want no change", before, now)
	}

	r.ok(r.Reload())
	s, err := r.State()
	r.ok(err)
	if s.Time < reached {
		t.Errorf("after the reload, the run is at %v s, want at least the %v s that it had reached", s.Time, reached)
	}
	expect.Equal(t, "the crashed S3 is up after the reload", s.Servers[2].Up, false)
	expect.Equal(t, "the run is playing after the reload", s.Playing, true)
	expect.Len(t, "futures after the reload", r.futures(), 2)

	reached = r.playOn()
	r.js(`dispatchEvent(new Event('blur'))`)
	if at := r.address().At.Seconds(); at < reached {
		t.Errorf("after the page loses the focus, its address has the time %v s, want at least the run's %v s", at, reached)
	}

	r.press("button/play")
	paused := r.paused()
	r.until(fmt.Sprintf("the address holds a run paused at event %d", paused.Events), func() bool {
		l := r.address()
		return !l.Play && l.Events == paused.Events
	})
}

func lateCopy(t *testing.T, r *rig) {
	saysCopied := func() bool {
		return strings.HasPrefix(r.js(`(raftarium.mirror(), document.getElementById('status').textContent)`), "Copied")
	}
	ask := func() {
		r.js(`window.asked = null, raftarium.press('button/link')`)
		r.until("a request to the clipboard", func() bool { return r.js("window.asked") != "null" })
		r.ok(r.Frames(settleFrames))
		if saysCopied() {
			t.Error("the page reports a copy before the clipboard has answered, want it to wait")
		}
	}
	r.js(`document.execCommand = () => false`)
	r.js(`navigator.clipboard.writeText = () => new Promise((allow, refuse) => { window.asked = { allow, refuse }; })`)
	ask()
	r.js(`asked.refuse(new Error('not allowed'))`)
	r.labelled("dialog", "The link was not copied")
	r.press("dialog/close")
	ask()
	r.js(`asked.allow()`)
	r.until("the page says Copied after the clipboard allows it", saysCopied)
}
