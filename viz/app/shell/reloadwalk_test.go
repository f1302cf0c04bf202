package shell

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/viz/internal/frame/onscreen"
)

var reloadWalks = flag.Int("reload-walks", slow.Count(9, 90), "the number of random walks that end with a reload")

// walkCommands repeats the commands that should be likelier. The last one leaves the run, so it only ends a walk.
var walkCommands = strings.Fields("next next back act act act act pass pass earlier whatif undo undo again seed leave slider rule other")

// The rule: after a reload, the same next command has the same result.
func TestAReloadChangesNothing(t *testing.T) {
	const variants = 120
	for seed := range *reloadWalks {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(uint64(seed), 9))
			r := beginWalk(t, seed, random)
			for left := 1 + random.IntN(5); left > 0; {
				if r.walkStep(walkCommands[random.IntN(len(walkCommands)-1)], random.IntN(variants)) {
					left--
				}
			}

			t.Log("reloading the page")
			reloaded := r.afterReload()
			r.shelf = nil // other runs last only as long as the page
			expectSameWork(t, "after the reload", reloaded, r)

			for performed := false; !performed; {
				command := walkCommands[random.IntN(len(walkCommands))]
				variant := random.IntN(variants)
				performed = r.walkStep(command, variant)
				expect.Equal(t, fmt.Sprintf("the command %q is available after the reload, compared with the original page", command), reloaded.walkStep(command, variant), performed)
			}
			expectSameWork(t, "after the next command", reloaded, r)
		})
	}
}

// beginWalk opens free play, a lesson or any library file.
func beginWalk(t *testing.T, seed int, random *rand.Rand) *rig {
	r := open(t, wide)
	if seed%3 == 0 {
		return r.lead()
	}
	name := fmt.Sprint("lesson-", 1+random.IntN(9))
	if all := scenarios.All(); seed%3 == 2 {
		name = all[random.IntN(len(all))].Name
	}
	fragment := fmt.Sprintf("open=%s&step=%d", name, 1+random.IntN(8))
	t.Log("opening #" + fragment)
	r.OpenAddress(fragment, true)
	r.settle()
	r.player.Halt()
	return r
}

// walkStep performs a command and lets the run come to rest. It reports whether the command was available.
func (r *rig) walkStep(command string, variant int) bool {
	performed := r.walkCommand(command, variant)
	if performed {
		r.t.Logf("performed the command %q, variant %d", command, variant)
	}
	if r.guide.PlaysToStop() {
		r.guide.Next()
	}
	r.settle()
	r.player.Halt()
	if r.screen.Dialog() != onscreen.NoDialog {
		r.key("Escape")
	}
	r.screen.DismissToast()
	return performed
}

func (r *rig) walkCommand(command string, variant int) bool {
	switch command {
	case "next", "back", "leave":
		if !r.guide.Active() {
			return false
		}
	case "pass", "earlier", "whatif", "seed", "slider", "rule":
		if !r.mayExperiment() {
			return false
		}
	}

	switch command {
	case "next":
		if r.player.AtQuestion() {
			r.guide.Answer(0)
		} else {
			r.key("PageDown")
		}
	case "back":
		r.key("PageUp")
	case "leave":
		r.guide.Leave()
	case "act":
		return r.walkAction(variant)
	case "pass":
		r.Pass(300 * time.Millisecond)
	case "earlier", "whatif":
		_ = r.Seek((r.view.Now.Duration() / 2).String()) // a question may stop it
		r.settle()
		if command == "whatif" {
			r.walkAction(variant)
		}
	case "undo":
		r.key("Backspace")
	case "again":
		r.key("Shift+Home")
	case "seed":
		r.Apply(newSeed{7})
	case "slider":
		return r.Do("loss 10%") == nil
	case "rule":
		return r.Do("without election-restriction") == nil
	case "other":
		r.OpenAddress("open=figure-8&step=2", false)
	}
	return true
}

func (r *rig) mayExperiment() bool { return !r.actionsLocked() && !r.player.AtQuestion() }

// walkAction makes a puzzle's move or performs an action, and reports whether it could.
func (r *rig) walkAction(variant int) bool {
	if a := r.guide.Turns.Attempt(); a != nil && len(a.Offered) > 0 {
		r.guide.TurnPlayer.Move(a.Offered[variant%len(a.Offered)])
		r.guide.TurnPlayer.FinishTurn()
		return true
	}
	formats := []string{"crash s%d", "isolate s%d", "timeout s%d", "put c1 x v%d"}
	line := fmt.Sprintf(formats[variant%len(formats)], 1+variant/len(formats)%3)
	if !r.mayExperiment() || r.Do(line) != nil {
		return false
	}
	r.Pass(100 * time.Millisecond)
	return true
}

func expectSameWork(t *testing.T, when string, reloaded, original *rig) {
	t.Helper()
	got := reloaded.workFacts()
	for name, want := range original.workFacts() {
		expect.Equal(t, when+", compared with the original page: "+name, got[name], want)
	}
}

// workFacts returns the facts that a reload must keep, by name.
func (r *rig) workFacts() map[string]any {
	for r.guide.FindingStops() {
		r.tick(1)
	}
	facts := map[string]any{
		"name":                r.name,
		"position":            fmt.Sprintf("time %v, event %d, digest %x", r.view.Now, r.view.Events, r.view.Digest),
		"number of futures":   len(r.travel.Futures()),
		"each future's steps": r.stepsOfFutures(),
		"settings":            fmt.Sprintf("loss %v, rules off %v", r.view.Network.Loss, r.view.Without),
		"shelved runs":        len(r.shelf),
		"number of stops":     len(r.guide.Stops()),
		"in the tour":         r.guide.Active(),
		"at a question":       r.player.AtQuestion(),
		"scripted":            r.isScripted(),
		"lesson's style":      r.guide.InLesson() && owner{r.model}.Setting().BuiltIn,
	}
	if r.guide.Active() {
		praise, inTask := r.guide.Task()
		facts["in a task"] = inTask
		facts["task solved"] = praise != ""
		facts["in an experiment"] = r.guide.InUnscriptedFuture()
		facts["current stop"] = r.guide.Current()
	}
	return facts
}

// stepsOfFutures lists each future's steps on a line.
func (r *rig) stepsOfFutures() string {
	var b strings.Builder
	for _, f := range r.travel.Scenario().Branches() {
		for _, st := range f.Steps {
			fmt.Fprintf(&b, "%v %.30s; ", st.At, st.Action)
		}
		b.WriteString("\n")
	}
	return b.String()
}
