package shell

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/viz/draw"
	"raftarium/viz/internal/caption/voice"
	"raftarium/viz/internal/frame/navigation"
	"raftarium/viz/internal/frame/window"
	"raftarium/viz/ui"
)

// namedControl finds the first word of the control, or the key, that a text tells the user to press.
var namedControl = regexp.MustCompile(`(?:[Pp]ress|, or|Under) ([A-Z]\w+|/)|(Page) (?:Up|Down)`)

// checkProposal checks that the user can do what the texts above the stage propose.
func (r *rig) checkProposal(when string) {
	r.t.Helper()
	r.Layout()
	card := r.head.in.Card
	text := strings.Join(append([]string{card.Lead, card.Text}, card.More...), " ")
	for _, m := range namedControl.FindAllStringSubmatch(text, -1) {
		name := m[1] + m[2]
		exists := slices.ContainsFunc(r.tree.Nodes, func(n ui.Node) bool {
			return n.Role == ui.RoleButton && !n.Disabled && strings.HasPrefix(n.Label, name)
		})
		if isKey := name == "/" || name == "Page"; isKey {
			exists = !r.usesTouch
		}
		if !exists {
			r.t.Errorf("%s: want a usable control or key %q, because the caption says %q", when, name, text)
		}
	}
	if r.head.proposedID != "" && !r.presenting && r.tree.Find(r.head.proposedID) == nil {
		r.t.Errorf("%s: the control %s is missing, want it on screen because the caption %q highlights it", when, r.head.proposedID, text)
	}
}

// inEachModeAndSize runs a test for each mode and size. enter switches a shell to the mode.
func inEachModeAndSize(t *testing.T, test func(t *testing.T, size draw.Point, enter func(*rig))) {
	modes := map[string]presentation{"stage": {}, "presentation": {presenting: true}, "embed": {presenting: true, embedded: true}}
	for name, mode := range modes {
		for _, size := range slow.OneIn(5, []draw.Point{laptop, {X: 1000, Y: 700}, handset, {X: 320, Y: 568}, {X: 844, Y: 390}}) {
			t.Run(fmt.Sprint(name, " at size ", size), func(t *testing.T) {
				test(t, size, func(r *rig) {
					r.presentation = mode
					r.usesTouch = window.Narrow(size)
				})
			})
		}
	}
}

func TestEachProposedControlExists(t *testing.T) {
	const extensions = "with pre-vote leader-stickiness check-quorum; "
	stories := []string{
		"fire 5; isolate leader; fire 5; heal; crash leader; lose reply",
		extensions + "isolate leader",
		extensions + "clients 0; isolate leader",
		"crash s1 s2 s3",
		"pause s1 s2 s3",
		"loss 100%",
		"disk 2s; fire 5",
		"fill all; fire 5",
	}
	inEachModeAndSize(t, func(t *testing.T, size draw.Point, enter func(*rig)) {
		proposed := map[voice.Step]bool{}
		for _, story := range stories {
			r := open(t, size).lead()
			enter(r)
			for line := range strings.SplitSeq(story, "; ") {
				r.player.Playing = true
				r.must(r.actLine(line))
				for range 3 {
					r.checkProposal(fmt.Sprintf("at %v, after %q in %q", r.view.Now, line, story))
					proposed[r.currentCaption().Next] = true
					r.must(r.Pass(time.Second))
				}
			}
		}
		for _, step := range []voice.Step{voice.Heal, voice.Restart, voice.RepairNetwork, voice.FreeDisks} {
			if !proposed[step] {
				t.Errorf("no caption proposes %s, want at least one in the runs %q", nameOf(step), stories)
			}
		}
	})
}

func TestTheControlProposedForReturningToALessonExists(t *testing.T) {
	inEachModeAndSize(t, func(t *testing.T, size draw.Point, enter func(*rig)) {
		r := openTask(t, size, "open=timed-4")
		enter(r)
		r.mustDo("timeout s2")
		r.checkProposal("after a timeout in the task")
		r.Apply(navigation.Previous{})
		r.checkProposal("after leaving the task with Previous")
		r.Apply(navigation.GoToStop(0))
		r.mustDo("isolate s2")
		r.checkProposal("after isolating S2 at the first stop")
	})
}
