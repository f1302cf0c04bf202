package shell

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftarium/cmd/raftarium/failure"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/widget"
	"raftarium/web/link"
)

// copied copies the link to the present moment, and returns its fragment.
func (r *rig) copied() string {
	r.key("=")
	_, fragment, _ := strings.Cut(r.host.copied, "#")
	return fragment
}

func TestALinkRestoresTheMoment(t *testing.T) {
	r := eventful(t, wide)
	threeFutures(r)
	r.key("ArrowDown")
	r.key("ArrowLeft")
	r.key("2")
	r.key("V")
	r.click("inspector/story")
	other := openWith(t, phone, Options{})
	other.player.Playing = true
	other.OpenAddress(r.copied(), true)
	other.settle()
	if got, want := other.currentLink(), r.currentLink(); got != want || other.Futures() != r.Futures() || want.About == "" {
		t.Errorf("got %+v %s\nwant %+v %s\n%s", got, other.Futures(), want, r.Futures(), other.message.Text)
	}
}

func TestABadLinkKeepsTheRun(t *testing.T) {
	good := eventful(t, wide).copied()
	for cause, fragment := range map[string]string{
		"cut": good[:len(good)*3/4], "fly": "s=at%201s%20fly",
	} {
		r := open(t, wide).lead()
		before := r.travel
		r.OpenAddress(fragment, false)
		if r.settle(); r.travel != before || r.view.Now != 1e9 || !strings.Contains(r.message.Text, cause) {
			t.Errorf("%s: at %v, the message is %q", cause, r.view.Now, r.message.Text)
		}
	}
}

func TestLinkOfAnotherVersionOpensAtItsTime(t *testing.T) {
	old := eventful(t, wide)
	old.key("2")
	old.key("#")
	want, err := link.Parse(old.copied())
	old.must(err)
	for _, events := range []uint64{want.Events / 2, want.Events * 2} {
		for _, first := range []bool{true, false} {
			foreign, r := want, open(t, wide).lead()
			foreign.Events, foreign.Digest = events, "00000000"
			before := r.travel
			r.OpenAddress(foreign.Encode(), first)
			r.settle()
			if got := r.currentLink(); got.At != want.At || got.View != want.View || got.Select != want.Select || got.View == "" || got.Select == "" {
				t.Errorf("got %+v\nwant %+v", got, want)
			}
			if !strings.Contains(r.message.Text, "different version") {
				t.Errorf("the message is %q", r.message.Text)
			}
			if r.click("dialog/ok"); (r.travel == before) == first {
				t.Errorf("first address: %v, back at the run before: %[1]v", first)
			}
		}
	}
}

func TestALongWayToALinkCanBeCancelled(t *testing.T) {
	r := openWith(t, wide, Options{Budget: 200}).lead()
	before := r.view.Digest
	r.OpenAddress(link.Start{Scenario: "servers 3\n", At: time.Hour, Events: 1e7}.Encode(), false)
	r.tick(TicksPerSecond / 6)
	if r.click("seek/cancel"); r.Arriving() || r.view.Digest != before {
		t.Errorf("at %v with %d servers", r.view.Now, len(r.view.Servers))
	}
}

func TestBackKeepsNewerFutures(t *testing.T) {
	r := eventful(t, wide)
	end := r.view.Digest
	r.clickAt(r.onTimeline(time.Second))
	r.key("ArrowLeft") // keys add no entry
	r.key("A")
	r.tick(addressInterval)
	forked, history := r.view.Digest, slices.Clone(r.host.history)
	if len(history) != 2 {
		t.Fatalf("%d entries in the history", len(history))
	}
	for i, want := range []uint64{end, forked} {
		r.OpenAddress(history[i].Encode(), false)
		if r.settle(); r.view.Digest != want || len(r.travel.Futures()) != 2 {
			t.Errorf("entry %d leads to %v, with %d futures", i, r.view.Now, len(r.travel.Futures()))
		}
	}
}

func TestAFileReplacesALongLink(t *testing.T) {
	r := open(t, wide)
	for i := range uint64(400) {
		r.must(r.Do(fmt.Sprintf("note %x", netsim.Mix(i, 1))))
	}
	if r.copied() != "" {
		t.Fatalf("a link of %d characters was copied", len(r.host.copied))
	}
	if r.click("dialog/ok"); strings.Count(r.host.saved, "note ") != 400 {
		t.Errorf("saved %q", r.host.saved)
	}
}

func TestAHundredActionsFitALink(t *testing.T) {
	slow.Test(t, "plays a hundred actions")
	for seed := range uint64(3) {
		r, rng := open(t, wide).lead(), rand.New(rand.NewPCG(seed, 2))
		for r.userChanges < 100 {
			r.must(r.Pass(time.Duration(rng.Int64N(2e9))))
			if rng.IntN(20) == 0 {
				r.Apply(widget.Scrub(netsim.Time(rng.Int64N(int64(r.view.Now)))))
				r.settle()
			}
			r.key(strconv.Itoa(1 + rng.IntN(5)))
			r.key(string("CCIIBZHHRALUYTD"[rng.IntN(15)]))
		}
		if r.copied() == "" || len(r.travel.Futures()) < 3 {
			t.Errorf("seed %d, %d futures: %s", seed, len(r.travel.Futures()), r.message.Text)
		}
		t.Logf("%d futures, %d characters", len(r.travel.Futures()), len(r.host.copied))
	}
}

func TestALinkShowsAViolationThatOnlyTheEndReveals(t *testing.T) {
	sc, err := script.Parse(strings.NewReader("latency 200ms..400ms\nfor 10s\n"), "slow")
	if err != nil {
		t.Fatal(err)
	}
	start, _ := failure.First(code, sc, check.Progress)
	r := open(t, wide)
	r.OpenAddress(start.Encode(), true)
	if r.settle(); r.player.Violations != 0 || len(r.explanation.Job().Lines) == 0 {
		t.Fatalf("before the violation: %v, with the story %v", r.view.Verdict, r.explanation.Job().Lines)
	}
	if r.key("ArrowRight"); !r.player.Alarm || r.State().Verdict.Progress != check.No {
		t.Errorf("one event later: %v", r.view.Verdict)
	}
}
