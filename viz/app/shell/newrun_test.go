package shell

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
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

func TestEachSliderChangesOnlyItsOwnSetting(t *testing.T) {
	for seed := range uint64(slow.Count(2, 20)) {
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
			if got := r.shownSettings(); !maps.Equal(got, want) {
				t.Fatalf("seed %d: moving %s to %d gives\n%v, want\n%v", seed, s.ID, value, got, want)
			}
		}

		want := r.shownSettings()
		want["seed"] = "7"
		r.Apply(newSeed{7})
		if got := r.shownSettings(); !maps.Equal(got, want) {
			t.Errorf("seed %d: a new seed gives\n%v, want\n%v", seed, got, want)
		}
	}
}

func TestFreePlayAfterALessonElectsALeader(t *testing.T) {
	r := open(t, laptop)
	r.OpenAddress("open=figure-8", false)
	r.settle()
	r.slide("servers", 3)
	if got := r.screen.Toast().Text; !strings.Contains(got, "normal timeouts") {
		t.Errorf("got the toast %q, want it to mention the timeouts", got)
	}
	r.lead()
}

func TestOnlyAnEntryWithAKeyOffersAGet(t *testing.T) {
	r := open(t, laptop)
	r.slide("sessions", 1)
	r.lead()
	r.mustDo("put c1 x a")
	r.Pass(time.Second)

	// The log holds the no-op, C1's registration and the Put.
	cell := scene.Thing{Kind: scene.Cell, Server: 1}
	for _, want := range []string{"Crash S1", "Crash S1", "Get x "} {
		cell.Index++
		if got := r.choices().Menu(cell, nil)[0].Label; !strings.HasPrefix(got, want) {
			t.Errorf("entry %d: the menu begins with %q, want %q", cell.Index, got, want)
		}
	}
}
