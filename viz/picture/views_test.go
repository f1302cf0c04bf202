package picture_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/tests/builtin"
	"raftarium/viz/picture"
)

// drawn returns the SVG of a view of a whole scenario. The time limit ends a view that never finishes.
func drawn(t *testing.T, v picture.View, sc *script.Scenario) (string, error) {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	code := builtin.Code()
	run, err := travel.Open(code, sc, travel.Options{})
	if err != nil {
		return "", fmt.Errorf("opening the run: %w", err)
	}
	run.SeekTime(netsim.Time(sc.Config.For))
	if err := picture.Finish(ctx, run); err != nil {
		return "", fmt.Errorf("playing the run: %w", err)
	}
	s, err := v.Open(ctx, code, sc, run.Now(), false)
	if err != nil {
		return "", fmt.Errorf("opening the view: %w", err)
	}
	p, err := v.Draw(ctx, s)
	if err != nil {
		return "", fmt.Errorf("drawing the view: %w", err)
	}
	var svg strings.Builder
	err = p.WriteSVG(&svg)
	return svg.String(), err
}

func TestEveryViewOfEveryScenarioIsDrawn(t *testing.T) {
	slow.Test(t, "plays each scenario of the library several times")
	words := map[string]string{"cluster": ">S1<", "logs": ">S1<", "space-time": "colour: term", "histories": "<text", "futures": "Differences at"}
	for _, file := range scenarios.Library() {
		sc, err := script.Parse(strings.NewReader(file.Text), file.Name)
		if err != nil {
			t.Fatalf("parsing %s: %v", file.Name, err)
		}
		if sc.Config.For == 0 {
			t.Fatalf("%s has no duration, want a 'for' line", file.Name)
		}
		for _, v := range picture.Views() {
			t.Run(file.Name+"/"+v.Name, func(t *testing.T) {
				switch svg, err := drawn(t, v, sc); {
				case v.Name == "futures" && len(sc.Futures) == 0:
					expect.Contains(t, "the error with one future", fmt.Sprint(err), "needs two futures")
				case err != nil:
					t.Errorf("%v, want a picture", err)
				case !strings.Contains(svg, words[v.Name]):
					t.Errorf("the SVG (%d bytes) lacks %q, want it in every picture of this view", len(svg), words[v.Name])
				}
			})
		}
	}
}

func TestAPictureHasTheDrawingsOfItsScenariosTopic(t *testing.T) {
	const run = "servers 3\nclients 2\nworkload none\nfor 1s\nat 0s timeout s1\nat 200ms get c1 x\nat 400ms add s4\n"
	for setting, want := range map[string]string{
		"reads lease":         "promise to S1",
		"sessions registered": "session table",
		"reads log":           "+S4",
	} {
		sc, err := script.Parse(strings.NewReader(setting+"\n"+run), "topic.txt")
		if err != nil {
			t.Fatalf("parsing the scenario with %q: %v", setting, err)
		}
		svg, err := drawn(t, picture.Views()[0], sc)
		if err != nil {
			t.Fatalf("with %q: %v", setting, err)
		}
		expect.Equal(t, fmt.Sprintf("the picture with %q says %q", setting, want), strings.Contains(svg, want), true)
	}
}
