package shell

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
)

// playingRun returns a run with a leader and one action, in which time runs.
func playingRun(t *testing.T) *rig {
	t.Helper()
	r := open(t, laptop).lead()
	r.key("A")
	r.must(r.Pass(time.Second))
	r.key("Space")
	return r
}

// highlighted returns the buttons that are filled with the accent colour.
func (r *rig) highlighted() (ids []string) {
	for _, c := range r.List().Cmds {
		if c.Fill != r.Theme().Accent || c.Op == draw.OpText {
			continue
		}
		n := r.tree.At(c.Rect.Center())
		if c.Rect.Empty() {
			n = r.tree.At(c.Center)
		}
		fills := n != nil && max(c.Rect.W, 2*c.Radius) > 0.8*n.Rect.W
		if fills && n.Role == "button" {
			ids = append(ids, n.ID)
		}
	}
	return ids
}

// rewinds are the ways in which a user goes back in time.
var rewinds = map[string]func(*rig){
	"Undo":      func(r *rig) { r.key("Backspace") },
	"Home":      func(r *rig) { r.key("Home") },
	"one event": func(r *rig) { r.key("ArrowLeft") },
	"the track": func(r *rig) { r.Apply(widget.Scrub(r.view.Now / 2)) },
	"Undo of a new run": func(r *rig) {
		r.key("N")
		r.key("Backspace")
	},
}

func TestFireResumesTimeAfterARewind(t *testing.T) {
	for name, goBack := range rewinds {
		t.Run(name, func(t *testing.T) {
			r := playingRun(t)
			goBack(r)
			r.settle()
			r.mustDo("fire 2")
			r.key("R")
			if r.player.Playing {
				t.Fatal("time runs after Do(\"fire 2\") and the key R (Restart all), want it paused until a click on Fire")
			}
			r.click("button/fire")
			if !r.player.Playing {
				t.Error("time stands still after Fire, want the run to play")
			}
		})
	}
}

func TestAChosenPauseOutlastsRewindsAndActions(t *testing.T) {
	for name, goBack := range rewinds {
		for _, stop := range []string{"Space", "ArrowRight"} {
			t.Run(name+" after "+stop, func(t *testing.T) {
				r := playingRun(t)
				r.key(stop)
				goBack(r)
				r.settle()
				r.click("button/fire")
				if r.player.Playing {
					t.Error("the run plays after Fire, want the user's pause kept")
				}
			})
		}
	}
}

func TestOnlyPlayIsHighlightedAfterAnActionInAPause(t *testing.T) {
	r := playingRun(t)
	r.key("Space")
	if got := r.highlighted(); slices.Contains(got, "button/play") {
		t.Errorf("before an action, the highlighted controls are %q, want no button/play", got)
	}
	for _, key := range []string{"T", "A", "|", "H"} {
		r.key(key)
		if got := r.highlighted(); !slices.Equal(got, []string{"button/play"}) {
			t.Errorf("after the key %q in a pause, the highlighted controls are %q, want only button/play", key, got)
		}
	}
	r.key("Space")
	r.key("Space")
	if got := r.highlighted(); slices.Contains(got, "button/play") {
		t.Errorf("after time has passed, the highlighted controls are %q, want no button/play", got)
	}
}

func TestAnActionWithoutAnEffectDoesNotProposePlay(t *testing.T) {
	for _, lines := range [][]string{{"restart all"}, {"heal"}, {"resume all"}, {"crash all", "crash all"}, {"pause all", "pause all"}} {
		t.Run(strings.Join(lines, ", "), func(t *testing.T) {
			r := open(t, laptop).lead()
			for i, line := range lines {
				r.mustDo(line)
				r.tick(1)
				expect.Equal(t, fmt.Sprintf("Play is proposed after %q", lines[:i+1]), r.awaitsPlay(), i < len(lines)-1)
			}
		})
	}
}
