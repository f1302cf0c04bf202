package shell

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftarium/internal/failure"
	"raftarium/internal/format/link"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/widget"
)

// copied copies the link to the present moment, and returns its fragment.
func (r *rig) copied() string {
	r.key("=")
	_, fragment, _ := strings.Cut(r.host.copied, "#")
	return fragment
}

func TestALinkRestoresTheMoment(t *testing.T) {
	r := eventfulRun(t, wide)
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
	got, want := other.currentLink(), r.currentLink()
	expect.Equal(t, "the restored position", got, want)
	expect.Equal(t, "the restored futures", other.Futures(), r.Futures())
	if want.About == "" {
		t.Error("the link's About is empty, want it to name the open explanation")
	}
}

func TestABadLinkShowsAnErrorAndKeepsTheRun(t *testing.T) {
	good := eventfulRun(t, wide).copied()
	for cause, fragment := range map[string]string{
		"cut": good[:len(good)*3/4], "fly": "s=at%201s%20fly",
	} {
		t.Run(cause, func(t *testing.T) {
			r := open(t, wide).lead()
			before := r.travel
			r.OpenAddress(fragment, false)
			r.settle()
			expect.Equal(t, "the previous run is still open after the bad link", r.travel == before, true)
			expect.Equal(t, "the run's time after the bad link", r.view.Now, 1e9)
			expect.Contains(t, "the error dialog for #"+fragment, r.message.Text, cause)
		})
	}
}

func TestLinkOfAnotherVersionOpensAtItsTime(t *testing.T) {
	old := eventfulRun(t, wide)
	old.key("2")
	old.key("#")
	want, err := link.Parse(old.copied())
	if err != nil {
		t.Fatalf("parsing the copied link: %v", err)
	}
	for _, events := range []uint64{want.Events / 2, want.Events * 2} {
		for _, first := range []bool{true, false} {
			foreign, r := want, open(t, wide).lead()
			foreign.Events, foreign.Digest = events, "00000000"
			before := r.travel
			r.OpenAddress(foreign.Encode(), first)
			r.settle()
			got := r.currentLink()
			when := fmt.Sprintf("a link to event %v, opened at startup %v", events, first)
			expect.Equal(t, when+": the time", got.At, want.At)
			expect.Equal(t, when+": the view", got.View, want.View)
			expect.Equal(t, when+": the selection", got.Select, want.Select)
			if got.View == "" {
				t.Errorf("%s: the link opens no view, want the sender's", when)
			}
			if got.Select == "" {
				t.Errorf("%s: the link selects nothing, want the sender's selection", when)
			}
			expect.Contains(t, when+": the dialog's text", r.message.Text, "different version")
			if r.click("dialog/ok"); (r.travel == before) == first {
				t.Errorf("%s: OK returns to the previous run: got %v, want %v", when, r.travel == before, !first)
			}
		}
	}
}

func TestALongJumpToALinksTimeCanBeCancelled(t *testing.T) {
	r := openWith(t, wide, Options{Budget: 200}).lead()
	before := r.view.Digest
	r.OpenAddress(link.Start{Scenario: "servers 3\n", At: time.Hour, Events: 1e7}.Encode(), false)
	r.tick(TicksPerSecond / 6)
	r.click("seek/cancel")
	expect.Equal(t, "after Cancel: a jump is under way", r.Arriving(), false)
	expect.Equal(t, "after Cancel: the digest, which must be the previous run's", r.view.Digest, before)
}

func TestBackKeepsNewerFutures(t *testing.T) {
	r := eventfulRun(t, wide)
	end := r.view.Digest
	r.clickAt(r.onTimeline(time.Second))
	r.key("ArrowLeft") // keys add no entry
	r.key("A")
	r.tick(addressInterval)
	forked, history := r.view.Digest, slices.Clone(r.host.history)
	if len(history) != 2 {
		t.Fatalf("the browser's history is %+v, want 2 entries", history)
	}
	for i, want := range []uint64{end, forked} {
		r.OpenAddress(history[i].Encode(), false)
		r.settle()
		expect.Equal(t, fmt.Sprintf("history entry %v: the digest, which must be the %s future's", i, []string{"original", "forked"}[i]), r.view.Digest, want)
		r.wantFutures(fmt.Sprintf("history entry %v: the futures", i), 2)
	}
}

func TestARunTooLongForALinkIsOfferedAsAFile(t *testing.T) {
	r := open(t, wide)
	for i := range uint64(400) {
		r.mustDo(fmt.Sprintf("note %x", netsim.Mix(i, 1)))
	}
	if r.copied() != "" {
		t.Fatalf("a link of %d characters was copied, want none", len(r.host.copied))
	}
	r.click("dialog/ok")
	expect.Equal(t, "the notes in the saved file", strings.Count(r.host.saved, "note "), 400)
}

func TestAHundredActionsFitALink(t *testing.T) {
	slow.Test(t, "plays a hundred actions")
	for seed := range uint64(3) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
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
			if r.copied() == "" {
				t.Errorf("no link was copied: %s", r.message.Text)
			}
			if len(r.travel.Futures()) < 3 {
				t.Errorf("the number of futures: got %v, want at least 3", len(r.travel.Futures()))
			}
			t.Logf("%d futures, %d characters", len(r.travel.Futures()), len(r.host.copied))
		})
	}
}

func TestALinkShowsAViolationThatOnlyTheEndReveals(t *testing.T) {
	sc, err := script.Parse(strings.NewReader("latency 200ms..400ms\nfor 10s\n"), "slow")
	if err != nil {
		t.Fatalf("parsing the scenario: %v", err)
	}
	start, number := failure.First(code, sc, check.Progress)
	if number == 0 {
		t.Fatal("the slow network doesn't violate progress, want a violation to link to")
	}
	r := open(t, wide)
	r.OpenAddress(start.Encode(), true)
	if r.settle(); r.player.Violations != 0 {
		t.Fatalf("the link opens with the violations %v, want it one event before the first", r.view.Verdict.Violations)
	}
	if len(r.explanation.Job().Lines) == 0 {
		t.Fatal("the link opens no explanation, want one of the coming violation")
	}
	r.key("ArrowRight")
	expect.Equal(t, "one event later: the alarm is on", r.player.Alarm, true)
	expect.Equal(t, "one event later: the verdict on progress", r.State().Verdict.Progress, check.No)
}
