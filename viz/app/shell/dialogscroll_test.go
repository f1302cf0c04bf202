package shell

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftarium/internal/teach/rulelesson"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/dialog/rulelist"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

const votesTopic = "rules/topic/Figure 2: votes"

func TestEveryRuleIsTwoClicksAwayOnALaptop(t *testing.T) {
	r := openWith(t, laptop, Options{Lesson: rulelesson.For})
	for _, topic := range rulelist.ByTopic(r.rules) {
		r.key("M")
		r.click("rules/topic/" + topic.Name)
		for _, rule := range topic.Rules {
			if got := r.node("rule/" + rule.Name).Rect.H; got < 30 {
				t.Errorf("%v points of the switch for %s are visible, want at least 30", got, rule.Name)
			}
		}
		r.key("Escape")
	}
}

func TestAClosedTopicSaysThatARuleIsOff(t *testing.T) {
	r := open(t, laptop)
	r.mustDo("without session-table")
	r.key("M")
	expect.Equal(t, "the topic Exactly once, with session-table off", r.node("rules/topic/Exactly once").Value, "1 of 6 off")
	expect.Equal(t, "the votes topic, with all its rules on", r.node(votesTopic).Value, "6 rules")
}

func TestTheDownArrowReachesEveryRuleOfATopic(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		t.Run(fmt.Sprintf("%vx%v", size.X, size.Y), func(t *testing.T) {
			r := openWith(t, size, Options{Lesson: rulelesson.For})
			for _, topic := range rulelist.ByTopic(r.rules) {
				r.Apply(showRule{topic.Rules[0].Name})
				r.tick(1)
				r.focus = "rules/topic/" + topic.Name
				seen := map[string]bool{}
				for range 2 * len(topic.Rules) {
					r.key("ArrowDown")
					seen[r.focus] = true
				}
				for _, rule := range topic.Rules {
					expect.Equal(t, "ArrowDown focuses "+rule.Name+" in the topic "+topic.Name, seen["rule/"+rule.Name], true)
				}
			}
		})
	}
}

// forEachLongDialog runs a subtest for each dialog that scrolls in a low window. end is its last scroll position.
func forEachLongDialog(t *testing.T, test func(t *testing.T, r *rig, end float32)) {
	before := code
	defer func() { code = before }()
	code.Bugs = nil
	for i := range 20 {
		code.Bugs = append(code.Bugs, cluster.Bug{Name: fmt.Sprint("bug", i), Rule: "majority-to-win"})
	}

	for name, opens := range map[string]intent{
		"rules":        showRule{"session-table"},
		"keys":         showDialog{onscreen.DialogKeys},
		"library":      showDialog{onscreen.DialogLibrary},
		"puzzle rules": showDialog{onscreen.DialogPuzzleRules},
		"bugs":         showDialog{onscreen.DialogBugs},
		"filter":       showDialog{onscreen.DialogFilter},
		"message":      widget.Message{Title: "Long", Text: strings.Repeat("a line\n", 60)},
	} {
		t.Run(name, func(t *testing.T) {
			r := openWith(t, draw.Point{X: 390, Y: 340}, Options{Lesson: rulelesson.For})
			r.Apply(opens)
			r.Layout()
			r.dialogFrame.ScrollY = widget.ScrollEnd
			r.Layout()
			if r.dialogFrame.ScrollY == 0 {
				t.Fatal("the dialog doesn't scroll, want it taller than this window")
			}
			test(t, r, r.dialogFrame.ScrollY)
		})
	}
}

// strokeKey presses a key without letting time pass.
func (r *rig) strokeKey(name string) {
	r.Stroke([]ui.Key{{Name: name}}, nil)
	r.Layout()
}

func TestKeysScrollADialogFromEndToEnd(t *testing.T) {
	forEachLongDialog(t, func(t *testing.T, r *rig, end float32) {
		for _, c := range []struct {
			key  string
			want float32
		}{{"PageUp", 0}, {"PageDown", end}, {"ArrowUp", 0}, {"ArrowDown", end}} {
			for presses := 0; presses < 300 && r.dialogFrame.ScrollY != c.want; presses++ {
				r.strokeKey(c.key)
			}
			expect.Equal(t, "the scroll position in points after holding "+c.key, r.dialogFrame.ScrollY, c.want)
		}
	})
}

func TestNoKeyScrollsADialogTheWrongWay(t *testing.T) {
	keys := []string{"PageDown", "ArrowDown", "PageUp", "ArrowUp"}
	forEachLongDialog(t, func(t *testing.T, r *rig, end float32) {
		random := rand.New(rand.NewPCG(1, 2))
		for press := range 60 {
			if press%6 == 0 { // as with the wheel
				r.dialogFrame.ScrollY = end * random.Float32()
				r.Layout()
			}
			key, before := keys[random.IntN(len(keys))], r.dialogFrame.ScrollY
			r.strokeKey(key)
			if moved := r.dialogFrame.ScrollY - before; moved != 0 && (moved > 0) != strings.HasSuffix(key, "Down") {
				t.Fatalf("press %d: %s scrolls from y=%v to y=%v, want it to scroll in the key's direction", press, key, before, r.dialogFrame.ScrollY)
			}
		}
	})
}
