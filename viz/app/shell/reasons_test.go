package shell

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/words"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/player/setup"
	"raftarium/viz/scene"
)

// The menu of a server without a running election timer offers no timeout.
func TestOnlyAFollowersMenuOffersATimeout(t *testing.T) {
	r := open(t, wide).lead()
	for i := range r.view.Servers {
		v := &r.view.Servers[i]
		offered := false
		for _, item := range r.menuOfThing(scene.ThingServer(v.ID)) {
			if strings.HasPrefix(item.Line, "timeout ") {
				offered = true
				if err := r.Do(item.Line); err != nil {
					t.Errorf("the menu's action %q fails: %v", item.Line, err)
				}
			}
		}
		expect.Equal(t, fmt.Sprintf("%s's menu offers a timeout while %s leads", words.Name(v.ID), words.Name(r.leader())), offered, v.ID != r.leader())
	}
}

// The card of a violation shows its meaning and the logs at every window size.
func TestTheCardOfAViolationExplainsAndCloses(t *testing.T) {
	for _, size := range append([]draw.Point{wide}, phones...) {
		t.Run(fmt.Sprint("size ", size), func(t *testing.T) {
			r := open(t, size).lead()
			violated(r)
			r.tick(2)
			r.find("violation/text", scene.Defence(r.player.Violation().Property))
			r.node("logs")
			r.click("violation/close")
			expect.Equal(t, "after Close: the violation's card is on screen", r.tree.Find("violation") != nil, false)
		})
	}
}

// One click turns a rule on again. Several rules are counted.
func TestRulesThatAreOffHaveALink(t *testing.T) {
	r := openWith(t, handset, Options{Scenario: setup.Initial()})
	r.perform("without session-table")
	r.click("rules/on")
	r.wantActions("without session-table", "with session-table")
	r.perform("without election-restriction leader-stickiness pre-vote")
	if r.click(r.find("rules/off", "3 rules off").ID); r.screen.Dialog() != onscreen.DialogRules {
		t.Errorf("a click on \"3 rules off\" opens %s, want DialogRules", nameOf(r.screen.Dialog()))
	}
}

// While the run is paused, a message under the pointer does not change the speed.
func TestPointingAtAMessageKeepsTheSpeedWhilePaused(t *testing.T) {
	r := open(t, wide).lead()
	r.hover = thingOf(r, scene.Message)
	r.settings.Speed = playback.Fastest
	expect.Equal(t, "the speed with the pointer on a message", r.speed(), playback.Fastest)
}

// A disabled control shows the reason.
func TestDisabledControlsGiveAReason(t *testing.T) {
	for _, size := range []draw.Point{wide, phone} {
		t.Run(fmt.Sprint("size ", size), func(t *testing.T) {
			r := open(t, size).lead()
			r.mustDo("clients 0")
			r.tick(1)
			n := r.node("button/fire")
			expect.Equal(t, "without clients: Fire is disabled", n.Disabled, true)
			if n.Value == "" {
				t.Error("without clients: Fire gives no reason for being disabled, want one")
			}
			expect.Equal(t, "without clients: \"No clients\" is drawn", r.drawn("No clients"), true)
		})
	}
}

// drawn reports whether a text is drawn exactly as given.
func (r *rig) drawn(text string) bool {
	return slices.ContainsFunc(r.list.Cmds, func(c draw.Cmd) bool { return c.Text == text })
}
