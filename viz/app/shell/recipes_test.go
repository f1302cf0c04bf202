package shell

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/rulelesson"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/caption/voice"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/ui"
)

// These tests play a student who switches off a rule, and then does only what the screen says.

var rulesWithRecipes = strings.Fields(`election-restriction one-vote-per-term persistent-vote step-down-on-higher-term
	session-table majority-to-win majority-to-commit truncate-on-conflict append-consistency-check reads-through-log`)

// buttonRequest finds the buttons that a caption tells the user to press. A second one follows ", then ".
var buttonRequest = regexp.MustCompile(`[Pp]ress ([^.]+)\.$|((?:Restart|Resume) S\d)\.$`)

// obedientUser acts in real time at Auto speed.
type obedientUser struct {
	*rig
	dice    *rand.Rand
	ticks   int      // since the rule was switched off
	delay   float64  // extra seconds before each press
	pressed []string // the captions that were obeyed

	watchesSlowly bool // plays the first few messages after each press in slow motion

	obeyed   string   // the caption at the last press
	proposed []string // the captions that have proposed a step since then
	repeated []string // the captions that were the next proposal after being obeyed
}

func newObedientUser(t *testing.T, seed uint64) *obedientUser {
	r := openWith(t, []draw.Point{laptop, handset}[seed%2], Options{Lesson: rulelesson.For})
	r.Apply(newSeed{seed})
	r.withoutOffer().lead()
	r.player.Playing = true
	return &obedientUser{rig: r, dice: rand.New(rand.NewPCG(seed, 4))}
}

// wait lets a random number of seconds pass, unless the run stops.
func (u *obedientUser) wait(least, most float64) {
	for range int((least + (most-least)*u.dice.Float64()) * TicksPerSecond) {
		if u.player.Alarm {
			break
		}
		u.Update(Tick{Size: u.size})
		u.ticks++
		u.noteProposal()
	}
	u.Layout()
}

func (u *obedientUser) noteProposal() {
	c := u.currentCaption()
	if c.Next == voice.NoStep || u.captionCover() != noCover || slices.Contains(u.proposed, c.Text) {
		return
	}
	if c.Text == u.obeyed && len(u.proposed) == 0 {
		u.repeated = append(u.repeated, c.Text)
	}
	u.proposed = append(u.proposed, c.Text)
}

func (u *obedientUser) switchOff(name string) {
	u.mustDo("without " + name)
	u.ticks = 0
}

// request returns the text that asks for a press, and the labels of its buttons.
func (u *obedientUser) request() (text string, labels []string) {
	if next := u.tree.Find("tip/next"); next != nil && u.currentTip().Exists() {
		return next.Label, []string{next.Label}
	}
	text = strings.TrimSpace(u.wordsOf("sentence/text"))
	if m := buttonRequest.FindStringSubmatch(text); m != nil {
		return text, strings.Split(m[1]+m[2], ", then ")
	}
	return "", nil
}

// pressButton clicks the button with the given label.
func (u *obedientUser) pressButton(label string) {
	u.t.Helper()
	i := slices.IndexFunc(u.tree.Nodes, func(n ui.Node) bool {
		return n.Role == ui.RoleButton && !n.Disabled && strings.HasPrefix(n.Label, label)
	})
	if i < 0 {
		u.t.Fatalf("%s: no button is labelled %q, want the one that the caption names", u.where(), label)
	}
	u.click(u.tree.Nodes[i].ID)
	u.move(draw.Point{})
}

// obey follows the screen until the run stops at a violation, and fails if that takes longer than the given seconds.
func (u *obedientUser) obey(seconds int) {
	u.t.Helper()
	for !u.player.Alarm {
		if u.ticks > seconds*TicksPerSecond {
			u.t.Fatalf("%s: nothing broke in %d s, want a violation; the actions were %q, on these requests:\n%s\nand the caption is %q",
				u.where(), seconds, u.lines(), strings.Join(u.pressed, "\n"), u.currentCaption().Text)
		}
		u.wait(0.5, 0.5)
		text, labels := u.request()
		if text == "" {
			continue
		}

		u.wait(2+u.delay, 5+u.delay) // reading, and finding the button
		if u.player.Alarm {
			break
		}
		if now, _ := u.request(); now != text {
			u.t.Logf("the request %q gave way to %q", text, u.currentCaption().Text)
			continue
		}
		u.pressed = append(u.pressed, fmt.Sprintf("%d s: %s", u.ticks/TicksPerSecond, text))
		u.obeyed = u.currentCaption().Text
		u.proposed = nil
		for _, label := range labels {
			u.pressButton(label)
		}
		if u.watchesSlowly {
			u.Apply(setSpeed{playback.Slowest})
			u.wait(40, 40)
			u.Apply(setSpeed{playback.Auto})
		}
	}
	u.t.Logf("%s after %d s and %d presses", u.player.Violation().Property, u.ticks/TicksPerSecond, len(u.pressed))
}

func TestObeyingTheCaptionBreaksTheRule(t *testing.T) {
	for _, name := range rulesWithRecipes {
		for seed := range uint64(slow.Count(1, 2)) {
			t.Run(fmt.Sprint(name, "/seed ", seed), func(t *testing.T) {
				u := newObedientUser(t, seed)
				if seed%3 != 2 {
					u.pressButton("Fire")
					u.wait(4, 12)
				}
				u.switchOff(name)
				u.obey(60)
			})
		}
	}
}

// At a slow speed, there's time between the news for a caption about every passing state.
func TestARecipeProposesNothingWhileAStepPlaysOut(t *testing.T) {
	for _, name := range rulesWithRecipes {
		for seed := range uint64(slow.Count(1, 2)) {
			t.Run(fmt.Sprint(name, "/seed ", seed), func(t *testing.T) {
				u := newObedientUser(t, seed)
				u.switchOff(name)
				u.watchesSlowly = seed/2%2 == 0
				u.obey(300)
				if len(u.proposed) > 0 {
					t.Errorf("between the last step and the violation, the caption proposed %q, want nothing", u.proposed)
				}
				if len(u.repeated) > 0 {
					t.Errorf("the caption repeated %q just after the user had obeyed it, want the next step", u.repeated)
				}
			})
		}
	}
}

// The run goes on while the user reads, so clients stall and terms rise.
func TestARecipeWaitsForASlowUser(t *testing.T) {
	for i, name := range slow.OneIn(5, rulesWithRecipes) {
		t.Run(name, func(t *testing.T) {
			u := newObedientUser(t, uint64(i))
			u.delay = 60
			u.switchOff(name)
			u.obey(240)
		})
	}
}

// The user may switch off the rule in the middle of another experiment.
func TestARecipeStartsFromAnyFault(t *testing.T) {
	faults := []string{
		"partition s1 s2 c1 | s3 s4 s5 c2 c3 c4 c5; fire 5", "crash leader", "isolate leader; fire 5", "pause s2", "isolate s3",
		"cut s1 s2", "bridge s3", "partition s1 c1 c2 c3 c4 c5 | s2 s3 s4 s5",
	}
	for i, name := range rulesWithRecipes {
		for k := range slow.Count(1, 2) {
			fault := faults[(i+k)%len(faults)]
			t.Run(name+"/"+fault, func(t *testing.T) {
				u := newObedientUser(t, uint64(i+k))
				for line := range strings.SplitSeq(fault, "; ") {
					u.mustDo(line)
					u.wait(2, 8)
				}
				u.switchOff(name)
				u.obey(100)
			})
		}
	}
}

func TestARuleWithoutARecipeLinksToItsDemonstration(t *testing.T) {
	isOther := func(r raft.Rule) bool { return r.Kind == raft.Safety && !slices.Contains(rulesWithRecipes, r.Name) }
	others := slices.DeleteFunc(code.Rules(), func(r raft.Rule) bool { return !isOther(r) })
	for i, r := range slow.OneIn(20, others) {
		t.Run(r.Name, func(t *testing.T) {
			u := newObedientUser(t, uint64(i))
			u.switchOff(r.Name)
			u.wait(8, 8)
			_, labels := u.request()
			expect.Equal(t, "the proposed button", strings.Join(labels, ", "), "Watch it break")
			u.pressButton("Watch it break")
			expect.Equal(t, "the title after that press", u.name, "Without "+r.Name)
		})
	}
}

func TestARecipeNeedsOneSafetyRuleOffInTheUsualCluster(t *testing.T) {
	for actions, want := range map[string]string{
		"without one-vote-per-term":                         "Press Time out",
		"without one-vote-per-term; with leader-stickiness": "ress Watch it break",
		"without one-vote-per-term; clients 0":              "ress Watch it break",
		"without one-vote-per-term; with one-vote-per-term": "Press Fire",
		"without one-vote-per-term election-restriction":    "Press Fire",
		"without retry-election":                            "Press Fire",
	} {
		t.Run(actions, func(t *testing.T) {
			u := newObedientUser(t, 0)
			for line := range strings.SplitSeq(actions, "; ") {
				u.mustDo(line)
			}
			u.wait(8, 8)
			expect.Contains(t, "the caption", u.currentCaption().Text, want)
		})
	}
}

func TestARecipeAlsoWorksInAViewWithoutTheCluster(t *testing.T) {
	u := newObedientUser(t, 0)
	u.Apply(showTab{onscreen.TabHistories})
	u.switchOff("reads-through-log")
	u.obey(60)
}

func TestOnAPhoneARecipesButtonCoversNoServer(t *testing.T) {
	for seed := uint64(1); seed < 8; seed += 2 { // the odd seeds use a phone
		u := newObedientUser(t, seed)
		u.switchOff("election-restriction")
		for _, label := range []string{"Isolate", "Fire"} {
			u.wait(8, 8)
			u.pressButton(label)
		}
		u.wait(20, 20)

		button := u.node(recipeButtonID)
		expect.Contains(t, "the button", button.Label, "Heal and time out")
		for id := 1; id <= 5; id++ {
			server := u.node(fmt.Sprint("server/", id)).Rect
			if middle := server.Inset(server.W / 5); !button.Rect.Intersect(middle).Empty() {
				t.Errorf("%s: the button at %+v covers S%d at %+v, want it beside the servers", u.where(), button.Rect, id, server)
			}
		}
	}
}

func TestAutoLeavesTimeToReadThatALeaderDidNotStepDown(t *testing.T) {
	u := newObedientUser(t, 0)
	u.switchOff("step-down-on-higher-term")
	u.wait(8, 8)
	u.pressButton("Time out")

	shown := 0
	for range 30 * TicksPerSecond {
		u.Update(Tick{Size: u.size})
		if !u.player.Alarm && strings.Contains(u.currentCaption().Text, "stays leader") {
			shown++
		}
	}
	if shown < 3*TicksPerSecond {
		t.Errorf("the caption says for %d ticks that the leader stays, want at least 3 s", shown)
	}
}
