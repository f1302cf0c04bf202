package shell

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/panel/more"
	"raftarium/viz/scene"
)

// shownSettings returns every setting that More shows, by slider ID or name.
func (r *rig) shownSettings() map[string]string {
	all := map[string]string{
		"rules": fmt.Sprint(r.view.Without),
		"load":  fmt.Sprint(r.view.Load.Workload),
		"reads": fmt.Sprint(r.view.Reads),
		"seed":  fmt.Sprint(r.view.Seed),
	}
	for _, s := range more.Sliders {
		all[s.ID] = fmt.Sprint(s.Value(r.sliderRun()))
	}
	return all
}

// wantSettings names each setting that differs from want, and stops the test if there is one.
func (r *rig) wantSettings(when string, want map[string]string) {
	r.t.Helper()
	for name, got := range r.shownSettings() {
		expect.Equal(r.t, when+": the setting "+name, got, want[name])
	}
	if r.t.Failed() {
		r.t.FailNow()
	}
}

func TestEachSliderChangesOnlyItsOwnSetting(t *testing.T) {
	for seed := range uint64(slow.Count(2, 20)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			r := open(t, laptop)
			for _, line := range []string{"loss 20%", "clients 2", "without election-restriction", "reads index"} {
				r.mustDo(line)
			}

			for _, i := range append(random.Perm(len(more.Sliders)), random.Perm(len(more.Sliders))...) {
				s := more.Sliders[i]
				value := s.Stops()[random.IntN(len(s.Stops()))]
				want := r.shownSettings()
				want[s.ID] = fmt.Sprint(value)

				// A delay can't be negative, so the jitter never exceeds the latency.
				if s.ID == "latency" && value < more.FindSlider("jitter").Value(r.sliderRun()) {
					want["jitter"] = want["latency"]
				}
				if s.ID == "jitter" && value > more.FindSlider("latency").Value(r.sliderRun()) {
					want["latency"] = want["jitter"]
				}

				r.slide(s.ID, value)
				r.wantSettings(fmt.Sprintf("after moving the slider %s to %d", s.ID, value), want)
			}

			want := r.shownSettings()
			want["seed"] = "7"
			r.Apply(newSeed{7})
			r.wantSettings("after choosing the seed 7", want)
		})
	}
}

func TestFreePlayAfterALessonElectsALeader(t *testing.T) {
	r := open(t, laptop)
	r.OpenAddress("open=figure-8", false)
	r.settle()
	r.slide("servers", 3)
	if got := r.screen.Toast().Text; !strings.Contains(got, "normal timeouts") {
		t.Errorf("after moving the servers slider in figure-8, the toast is %q, want \"normal timeouts\" in it", got)
	}
	r.lead()
}

func TestOnlyAnEntryWithAKeyOffersAGet(t *testing.T) {
	r := open(t, laptop)
	r.slide("sessions", 1)
	r.lead()
	r.mustDo("put c1 x a")
	r.Pass(time.Second)

	cell := scene.Thing{Kind: scene.Cell, Server: 1}
	for _, c := range []struct{ entry, want string }{{"the no-op", "Crash S1"}, {"C1's registration", "Crash S1"}, {"the Put", "Get x "}} {
		cell.Index++
		if got := r.choices().Menu(cell, nil)[0].Label; !strings.HasPrefix(got, c.want) {
			t.Errorf("entry %d (%s): the first menu item is %q, want the prefix %q", cell.Index, c.entry, got, c.want)
		}
	}
}

// waysToStartAgain lists the inputs that replace an experiment with a new run.
var waysToStartAgain = []struct {
	name  string
	input func(*rig)
}{
	{"Start again", func(r *rig) { r.click(r.more("button/rewind")) }},
	{"its key", func(r *rig) { r.key("Shift+Home") }},
	{"Free play", func(r *rig) { r.key(">"); r.click("library/free") }},
	{"a new seed", func(r *rig) { r.key("N") }},
}

func TestANewRunOpensOnTheClusterAndUndoReturnsToTwoFutures(t *testing.T) {
	for _, way := range waysToStartAgain {
		t.Run(way.name, func(t *testing.T) {
			r := brokenRun(t, laptop, "election-restriction")
			r.click("violation/compare")
			r.settle()
			expect.Equal(t, "the view of the replay", nameOf(r.screen.Tab()), nameOf(onscreen.TabFutures))

			way.input(r)
			r.settle()
			expect.Equal(t, "the view of the new run", nameOf(r.screen.Tab()), nameOf(onscreen.TabCluster))
			r.node("server/1")

			r.click(undoID)
			r.settle()
			expect.Equal(t, "the view after Undo", nameOf(r.screen.Tab()), nameOf(onscreen.TabFutures))
			r.wantFutures("the futures after Undo", 2)
		})
	}
}

func TestANewRunOpensOnTheClusterAfterRandomPlay(t *testing.T) {
	for seed := range uint64(slow.Count(2, 20)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			dice := rand.New(rand.NewPCG(seed, 0))
			r := brokenRun(t, laptop, breakages[dice.IntN(len(breakages))].rule)
			r.compare()
			for range 4 {
				for range dice.IntN(6) {
					keys := []string{"V", "#", "$", "%", "Escape", "A", "Y", "ArrowUp", "ArrowLeft", "Shift+ArrowRight"}
					r.key(keys[dice.IntN(len(keys))])
					r.settle()
				}
				way := waysToStartAgain[dice.IntN(len(waysToStartAgain))]
				way.input(r)
				r.settle()
				expect.Equal(t, "the view after "+way.name, nameOf(r.screen.Tab()), nameOf(onscreen.TabCluster))
				r.node("server/1")
			}
		})
	}
}

func TestAScenarioStartsAgainInItsOwnView(t *testing.T) {
	r := open(t, laptop)
	r.do(Tick{Files: []File{{Name: "a.txt", Text: "# view: service\n# hint: Look at x.\nservers 3\n"}}})
	expect.Equal(t, "the file's view", nameOf(r.screen.Tab()), nameOf(onscreen.TabService))
	r.key("#")
	r.key("Shift+Home")
	expect.Equal(t, "the view after Start again", nameOf(r.screen.Tab()), nameOf(onscreen.TabService))
}
