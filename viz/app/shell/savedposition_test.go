package shell

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"raftarium/internal/format/link"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
)

// dropFile opens a window and drops a file on it.
func dropFile(t *testing.T, text string) *rig {
	t.Helper()
	r := new(desktopHost).launchWithFile(t, "/home/me/saved.txt", text)
	r.settle()
	return r
}

// launchWithText opens a window as `raftarium FILE` does, without pausing it.
func launchWithText(t *testing.T, text string, o Options) *rig {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(text), "saved.txt")
	if err != nil {
		t.Fatalf("parsing the saved file: %v", err)
	}
	o.Scenario = sc
	o.Text = text
	o.Code = code
	o.Host = new(memory)
	s, err := New(o)
	if err != nil {
		t.Fatalf("creating the shell: %v", err)
	}
	return &rig{Shell: s, model: &s.model, t: t, size: laptop}
}

func TestASavedFileOpensWhereItWasSaved(t *testing.T) {
	ways := map[string]func(*testing.T, string) *rig{
		"dropped":                   dropFile,
		"dropped with CRLF":         func(t *testing.T, text string) *rig { return dropFile(t, strings.ReplaceAll(text, "\n", "\r\n")) },
		"named on the command line": func(t *testing.T, text string) *rig { return launchWithText(t, text, Options{}) },
		"served by raftarium web": func(t *testing.T, text string) *rig {
			r := open(t, laptop)
			r.OpenAddress(link.Start{Scenario: text}.Encode(), true)
			return r
		},
	}
	place := func(r *rig) string {
		sc := r.travel.Scenario()
		return fmt.Sprintf("future %d at %v, event %d, digest %x", sc.Current+1, r.view.Now, r.view.Events, r.view.Digest)
	}
	for _, seed := range slow.OneIn(5, seedsUpTo(20)) {
		r := open(t, laptop).lead()
		r.playAtRandom(rand.New(rand.NewPCG(seed, 3)), 25)
		r.shortcut("S")
		for way, reopen := range ways {
			again := reopen(t, r.host.saved)
			again.settle()
			when := fmt.Sprintf("seed %d, the saved file %s", seed, way)
			expect.Equal(t, when+": the position", place(again), place(r))
			expect.Equal(t, when+": playing", again.player.Playing, false)
			expect.Equal(t, when+": a dialog is open", again.screen.Modal(), false)
		}
	}
}

const savedAtTwoSeconds = "servers 3\nat 1s crash s1\n\n# position: at=2s event=50\n"

func TestAnEditedFileOpensAtItsSavedTime(t *testing.T) {
	for _, event := range []string{"event=50", "event=5000"} {
		r := dropFile(t, strings.Replace(savedAtTwoSeconds, "event=50", event, 1))
		expect.Equal(t, "the time with the wrong "+event, r.view.Now, netsim.Time(2*time.Second))
		expect.Equal(t, "a dialog is open with the wrong "+event, r.screen.Modal(), false)
	}
}

func TestAPositionIsUsedOrReportedInAnySpelling(t *testing.T) {
	const run = "servers 3\nat 1s crash s1\n"
	for _, comment := range []string{"#Position: at=1.5s event=100", "#position:at = 1.5 s", "##  POSITION ：\u00a0AT=1500ms"} {
		r := dropFile(t, run+comment)
		r.tick(TicksPerSecond)
		expect.Equal(t, "the time with "+comment, r.view.Now, netsim.Time(1500*time.Millisecond))
	}
	for comment, isReported := range map[string]bool{"# position: at=soon": true, "# position: at=1s event=x": true, "# position: left of S2": false} {
		r := dropFile(t, run+comment)
		expect.Equal(t, "a warning about "+comment, strings.Contains(r.screen.Toast().Text, "line 3: found the position"), isReported)
	}
}

func TestASavedPositionYieldsToAnyOtherStart(t *testing.T) {
	const saved = netsim.Time(2 * time.Second)
	edited := new(desktopHost)
	restarted := edited.launchWithFile(t, "/home/me/a.txt", savedAtTwoSeconds)
	edited.files["/home/me/a.txt"] = "seed 7\n" + savedAtTwoSeconds
	restarted.key("Shift+Home")

	for name, r := range map[string]*rig{
		"a stop":                    dropFile(t, savedAtTwoSeconds+"at 1500ms note Look.\n"),
		"a damaged comment":         dropFile(t, strings.Replace(savedAtTwoSeconds, "at=2s", "at=soon", 1)),
		"--at":                      launchWithText(t, savedAtTwoSeconds, Options{HasPosition: true}),
		"Start again after an edit": restarted,
	} {
		if r.settle(); r.view.Now >= saved {
			t.Errorf("with %s, the run is at %v, want it before the saved position", name, r.view.Now)
		}
	}
}

func TestUndoReturnsToTheUsersRunAfterSeveralChangesOfSliders(t *testing.T) {
	for seed := range uint64(8) {
		random := rand.New(rand.NewPCG(seed, 4))
		r := open(t, wide).lead()
		r.playAtRandom(random, 5)
		r.mustDo("crash s2")
		own := r.travel
		r.player.Playing = seed%2 == 0

		r.more("slider/servers")
		for _, part := range []float32{0.2, 0.6, 0.1, 0.7}[:2+random.IntN(3)] {
			r.hold("slider/servers", part).release(part)
			r.tick(random.IntN(TicksPerSecond))
		}
		r.click(undoID)
		expect.Equal(t, fmt.Sprintf("seed %d: Undo restores the user's run", seed), r.travel == own, true)
	}
}

func TestUndoStopsAtARunInWhichTheUserActed(t *testing.T) {
	r := open(t, wide).lead().unfold()
	r.hold("slider/servers", 0.2).release(0.2)
	r.mustDo("crash s2")
	r.hold("slider/servers", 0.6).release(0.6)
	r.click(undoID)
	r.wantActions("crash s2")
}

func TestALinkToTimeZeroOverridesTheFilesPosition(t *testing.T) {
	for name, start := range map[string]link.Start{
		"a saved file": {Scenario: savedAtTwoSeconds},
		"a lesson":     {Open: "figure-8"},
	} {
		start.AtZero = true
		r := open(t, laptop)
		r.OpenAddress(start.Encode(), true)
		r.settle()
		if r.view.Now > netsim.Time(10*time.Millisecond) { // a link with only a time plays on from there
			t.Errorf("%s opens at %v, want its start", name, r.view.Now)
		}
	}
}

// playAtRandom presses keys that act, play, go back and change the view, and ends with nothing open.
func (r *rig) playAtRandom(random *rand.Rand, presses int) {
	keys := strings.Fields("A A G F T R H | V V Escape Backspace Home ArrowLeft ArrowRight Shift+ArrowRight Space")
	for range presses {
		r.key(keys[random.IntN(len(keys))])
		r.tick(random.IntN(20))
	}
	r.player.Halt()
	for r.screen.Modal() || r.card != nil {
		r.key("Escape")
	}
	r.settle()
}

func seedsUpTo(n uint64) (seeds []uint64) {
	for seed := range n {
		seeds = append(seeds, seed)
	}
	return seeds
}
