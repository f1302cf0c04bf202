package shell

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/caption/decision"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// These tests play through an experiment's violation, as a user does. A script's Pass would stop at it.

// rewindAndPlay goes back to just before the violation that r is paused at, and plays until that has happened.
func (r *rig) rewindAndPlay() {
	r.t.Helper()
	r.Apply(setSpeed{playback.Auto})
	r.must(r.SeekEvent(float64(r.view.Verdict.Violations[0].Event - 1)))
	r.Apply((*model).playPause)
	r.playUntil("a violation", func() bool { return r.player.Violations > 0 })
}

// playUntil lets ticks pass until done returns true, and lays out the result.
func (r *rig) playUntil(what string, done func() bool) {
	r.t.Helper()
	for ticks := 0; !done(); ticks++ {
		if ticks > 60*TicksPerSecond {
			r.t.Fatalf("%s: a minute has passed, want %s", r.where(), what)
		}
		r.Update(Tick{Size: r.size})
	}
	r.Layout()
}

// atHarm returns free play without the named rule, where Play has stopped.
func atHarm(t *testing.T, size draw.Point, rule string) *rig {
	t.Helper()
	r := brokenRun(t, size, rule)
	r.rewindAndPlay()
	r.passUntilPaused()
	return r
}

// cardButtons returns the IDs of the buttons that are drawn on the card over the caption.
func (r *rig) cardButtons() (ids []string) {
	card := r.node(r.head.cover.ID).Rect
	for _, n := range r.tree.Nodes {
		isOwn := strings.HasPrefix(n.ID, r.head.cover.ID) || strings.HasPrefix(n.ID, alarmID) || strings.HasPrefix(n.ID, "rules/") || n.ID == undoID
		if isOwn && n.Role == ui.RoleButton && card.Contains(n.Rect.Center()) {
			ids = append(ids, n.ID)
		}
	}
	return ids
}

func TestPlayStopsOnceAtTheWorstHarmOfTheNextSecond(t *testing.T) {
	for i, b := range breakages {
		for seed := range uint64(slow.Count(1, 3)) {
			t.Run(fmt.Sprint(b.rule, ", seed ", seed+1), func(t *testing.T) {
				r := open(t, laptopAndPhone[(i+int(seed))%2])
				if !b.play(r, seed+1) {
					t.Log("this timing has no violation")
					return
				}
				ahead := r.player.World.Checkpoint()
				end := ahead.Now().Add(time.Second)
				var view cluster.View
				worst := 0
				for done := false; !done; done = ahead.AdvanceWithin(end, 1) {
					ahead.View(&view)
					worst = max(worst, harmIn(&view))
				}

				r.rewindAndPlay()
				if r.player.Playing {
					expect.Equal(t, "the caption's tone on the way to the harm", r.head.in.Tone, widget.Violated)
					expect.Equal(t, "a card on the way to the harm", r.head.cover.ID, "")
				}
				r.passUntilPaused()
				expect.Equal(t, "the harm at the stop", harmIn(r.view), worst)
				expect.Equal(t, "the alarm at the stop", r.player.Alarm, true)
				expect.Len(t, "the card's controls", r.cardButtons(), 3)
				r.checkCardTextFits(r.head.cover.ID)
				checkLayout(t, r)

				r.Apply((*model).playPause)
				for range 5 * TicksPerSecond {
					r.Update(Tick{Size: r.size})
				}
				expect.Equal(t, "the run plays on after the stop", r.player.Playing, true)
			})
		}
	}
}

func TestACardTellsTheHarmAndThenItsCause(t *testing.T) {
	for rule, want := range map[string]string{
		"election-restriction":     `^5 clients lost confirmed writes\. With election-restriction off, S\d became leader without committed entry \d+\. The run violates Leader Completeness\.`,
		"one-vote-per-term":        `^Term 2 got two leaders, S\d and S\d, who could commit conflicting writes\. With one-vote-per-term off, S\d voted twice in term 2\. The run violates Election Safety\.`,
		"append-consistency-check": `^C1 lost a confirmed write\. At index \d+, S\d applied Q, but S\d applied a no-op\. With append-consistency-check off`,
		"truncate-on-conflict":     `^The servers diverged\. At index .* With truncate-on-conflict off, a follower kept an entry that conflicted`,
		"persistent-vote":          `^S\d voted without saving its vote\. With persistent-vote off, it could vote again after a crash, and the term could get two leaders\.( An action.*)?$`,
	} {
		if got := atHarm(t, laptop, rule).node("violation/text").Label; !regexp.MustCompile(want).MatchString(got) {
			t.Errorf("without %s, the card says %q, want it to match %q", rule, got, want)
		}
	}
}

func TestAStaleReadNamesTheReplacedLeaderAndTheMissedWrite(t *testing.T) {
	r := brokenRun(t, laptop, "reads-through-log")
	leader := r.view.Leader()
	old := r.view.Servers[slices.IndexFunc(r.view.Servers, func(s cluster.ServerView) bool { return s.Leads() && s.ID != leader.ID })]
	oldName, newName := words.Name(old.ID), words.Name(leader.ID)
	const missed = "missed C2's confirmed Append of “Q”"
	expect.Contains(t, "the card", r.node("violation/text").Label, missed, oldName+" answered on its own, although "+newName+" had replaced it as leader")

	r.compare()
	r.pressNodes("tip/next")
	r.passUntilPaused()
	expect.Contains(t, "the side without the rule", r.wordsOf("pair/decision/A"), missed, newName+" has already replaced "+oldName)
	r.find("pair/decision/B", "C1 waits")
}

func TestAReplacedLeaderOnlyBelievesThatItLeads(t *testing.T) {
	r := brokenRun(t, laptop, "reads-through-log")
	r.compare()
	r.find("pair/decision/B", "still believes that it leads, so it appends")
}

func TestAStaleReadFromAFollowerBlamesNoLeader(t *testing.T) {
	r := open(t, laptop).lead()
	follower := serverWord(r.follower(1))
	r.perform("without reads-through-log", "partition "+follower+" c1", "append c2 x A", "100ms", "get c1 x via "+follower, "100ms")
	r.find("violation/text", "a server answered from its own store")
}

func TestACardsTooltipQuotesTheRuleAndExplainsTheProperty(t *testing.T) {
	r := atHarm(t, laptop, "one-vote-per-term")
	card := r.node("violation/text").Rect
	r.restAt(draw.Point{X: card.X + 30, Y: card.Center().Y})
	if r.tooltip.Area.Empty() {
		t.Fatal("the card has no tooltip, want one")
	}
	tooltip := strings.Join(r.textsIn(r.tooltip.Area), " ")
	expect.Contains(t, "the tooltip", tooltip, "A server votes for at most one candidate in a term.", "a term has at most one leader")
}

func TestAScriptCanPressTheButtonsThatACardOmits(t *testing.T) {
	for _, c := range []struct{ rule, id string }{
		{"election-restriction", "violation/replay"},
		{"election-restriction", "violation/space-time"},
		{"election-restriction", "rules/on"},
		{"reads-through-log", "violation/histories"},
	} {
		r := brokenRun(t, laptop, c.rule)
		expect.Equal(t, c.id+" is drawn", r.hasNode(c.id), false)
		r.pressNodes(c.id)

		r = brokenRun(t, laptop, c.rule)
		r.rewindAndPlay()
		r.pressNodes(c.id)
	}
}

func TestTheCaptionKeepsTheHarmAndSuggestsNothing(t *testing.T) {
	for _, rule := range []string{"election-restriction", "one-vote-per-term"} {
		r := atHarm(t, laptop, rule)
		harm := r.head.cover.Verdict
		r.mustDo("fire 5 x") // the clients no longer show their lost writes
		r.mustDo("crash leader")
		r.Apply((*model).playPause)
		for range 25 * TicksPerSecond {
			r.Update(Tick{Size: r.size})
			if caption := r.currentCaption().Text; strings.Contains(caption, "Press ") {
				t.Fatalf("without %s, the caption says %q, want no suggestion", rule, caption)
			}
		}
		r.playUntil("the caption "+harm, func() bool { return r.currentCaption().Text == harm })
	}
}

func TestAHarmThatNeedsALaterActionStaysLongEnoughToBeRead(t *testing.T) {
	const harm = "C1 lost a confirmed write."
	r := open(t, laptop).lead()
	r.Apply(setSpeed{playback.Auto})
	old := serverWord(r.leader())
	r.perform("fire 5 x", "200ms", "without answer-after-commit", "partition "+old+" c1", "append c1 x A via "+old, "1s", "1s")
	r.hideAlarm()
	r.player.Playing = true
	r.mustDo("heal") // the old leader then steps down, which is news too
	r.playUntil("the lost write", func() bool { return r.currentCaption().Text == harm })

	ticks := 0
	for ; ticks < 4*TicksPerSecond && r.currentCaption().Text == harm; ticks++ {
		r.Update(Tick{Size: r.size})
	}
	expect.Equal(t, "the ticks for which the caption stays", ticks, 4*TicksPerSecond)
	expect.Equal(t, "the run is playing", r.player.Playing, true)
}

func TestAnActionOnTheWayToTheHarmStillEndsAtACard(t *testing.T) {
	for _, line := range []string{"crash all", "fire 5 x", "with election-restriction"} {
		r := brokenRun(t, laptop, "election-restriction")
		r.rewindAndPlay()
		r.mustDo(line)
		r.passUntilPaused()
		r.Dismiss()
		expect.Equal(t, "the alarm after "+line, r.player.Alarm, true)
	}
}

func TestARunWithAnotherPossibleCauseStopsAtItsViolation(t *testing.T) {
	for name, b := range map[string]breakage{
		"a second rule": {rule: "election-restriction persistent-vote", lines: breakageOf("election-restriction").lines},
		"wiped disks":   {rule: "truncate-on-conflict", lines: "wipe s1 s2 s3 s4 s5; restart all"},
	} {
		r := open(t, laptop)
		b.play(r, 1)
		r.rewindAndPlay()
		r.settle()
		expect.Equal(t, "with "+name+", the position of the stop", r.view.Events, r.view.Verdict.Violations[0].Event)
		expect.Equal(t, "with "+name+", the card blames one rule alone", strings.Contains(r.wordsOf(alarmID), " off, "), false)
	}
}

func TestEveryViolationsCardShowsAllItsText(t *testing.T) {
	for _, size := range append([]draw.Point{laptop}, phones...) {
		r := open(t, size).lead()
		r.perform("fire 5 x", "1s", "wipe s1 s2 s3 s4 s5", "restart all", "2s")
		r.find("violation/text", "Violated: leader completeness.")
		r.checkCardTextFits(alarmID)
		r.node("violation/why")
	}
}

func TestASeededBugsCardKeepsItsSecretAndOffersTheAnswer(t *testing.T) {
	for i, bug := range slow.OneIn(8, code.Bugs) {
		r := open(t, laptopAndPhone[i/8%2])
		r.Apply(Open{Name: "bug.txt", Text: bug.Scenario})
		r.pressNodes("clue/violation")
		r.settle()
		r.find("violation/text", "Violated: a property.")
		r.checkCardTextFits(alarmID)
		expect.Equal(t, bug.Name+": the card's tooltip", r.alarmHelp(), "")
		r.click("answer/banner")
	}
}

func TestAToastTakesTheCardsPlaceOnlyIfItIsNewer(t *testing.T) {
	r := brokenRun(t, laptop, "election-restriction")
	r.Apply((*model).copyLink)
	r.Layout()
	r.node("toast")
	r.playUntil("the card's return", func() bool { return !r.screen.ShowsToastText() })
	r.node("violation/text")
}

// soundClaims maps the patterns of the outcomes with the rule on to their checks, which get the pattern's numbers. The
// caller checks that there is no violation.
var soundClaims = map[string]func(v *cluster.View, n []int) bool{
	`^C(\d)'s write takes effect only once`: func(v *cluster.View, _ []int) bool { return v.Verdict.ExactlyOnce },
	`^C(\d) waits`:                          func(v *cluster.View, n []int) bool { return v.Client(kv.ClientID(n[0])).Busy },
	`^No client gets a wrong result`:        func(v *cluster.View, _ []int) bool { return v.Verdict.Linearizable != check.No },
	`^A write is confirmed only once`:       func(v *cluster.View, _ []int) bool { return !slices.Contains(v.Without, "answer-after-commit") },
	`^S(\d) (?:gets|has) no majority`: func(v *cluster.View, n []int) bool {
		return 2*len(v.Server(raft.ID(n[0])).Raft.Votes) <= len(v.Servers)
	},
	`^S(\d).* and S(\d) have no majority yet`: func(v *cluster.View, n []int) bool {
		return 2*max(len(v.Server(raft.ID(n[0])).Raft.Votes), len(v.Server(raft.ID(n[1])).Raft.Votes)) <= len(v.Servers)
	},
	`^S(\d) doesn't lead`: func(v *cluster.View, n []int) bool { return !v.Server(raft.ID(n[0])).Leads() },
	`^Term (\d+) has only one leader, S(\d)`: func(v *cluster.View, n []int) bool {
		s := v.Server(raft.ID(n[1]))
		return s.Leads() && s.Raft.Term == raft.Term(n[0])
	},
	`^S(\d) saves before it replies`: func(v *cluster.View, n []int) bool {
		s := v.Server(raft.ID(n[0]))
		return s.Writing > 0 || (s.Saved.Term == s.Raft.Term && s.Saved.Vote == s.Raft.Vote)
	},
	`^Entry (\d+) commits only once`: func(v *cluster.View, n []int) bool { return facts.CommittedTerm(v, raft.Index(n[0])) == 0 },
	`^S(\d) hasn't applied entry (\d+)`: func(v *cluster.View, n []int) bool {
		return v.Server(raft.ID(n[0])).KV.Applied < raft.Index(n[1])
	},
	`^S(\d) applies the right entry at index (\d+)`: func(v *cluster.View, n []int) bool {
		s, index := v.Server(raft.ID(n[0])), raft.Index(n[1])
		return s.KV.Applied >= index && s.Raft.Entry(index).Term == facts.CommittedTerm(v, index)
	},
}

// checkSoundOutcome checks that the side with the rule ends with a true statement of what it did.
func checkSoundOutcome(t *testing.T, r *rig, d *decision.Decision) {
	t.Helper()
	outcome := d.Shown(r.view).Sides[1].Outcome
	r.find("pair/decision/B", outcome)
	for pattern, holds := range soundClaims {
		match := regexp.MustCompile(pattern).FindStringSubmatch(outcome)
		if match == nil {
			continue
		}
		var numbers []int
		for _, digits := range match[1:] {
			n, _ := strconv.Atoi(digits)
			numbers = append(numbers, n)
		}
		if !holds(r.view, numbers) {
			t.Errorf("%s: the side with the rule says %q, want a true outcome", r.where(), outcome)
		}
		return
	}
	t.Errorf("%s: the side with the rule ends with %q, want it to say what it did", r.where(), outcome)
}
