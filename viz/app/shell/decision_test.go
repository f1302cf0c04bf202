package shell

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/travel"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/damage"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/player/playback"
)

// These tests break a rule in free play, and press "Replay with the rule on".

// breakage is a way to break the cluster without a rule. In its lines, L is the first leader, F and G are followers, and
// X and Y are the others. A duration is lengthened at random.
type breakage struct {
	rule  string
	lines string
	harm  string // a pattern for the last words on the side without the rule
}

const leaderInMinority = "partition L F c1 | G X Y c2 c3 c4 c5"

var breakages = []breakage{
	{"election-restriction", "isolate F; fire 5 x; 400ms; heal; timeout F", "lost confirmed writes"},
	{"one-vote-per-term", "timeout F; timeout G", "two leaders"},
	{"persistent-vote", "crash L", "could vote again after a crash"},
	{"append-consistency-check", leaderInMinority + "; append c1 x Q via L; 1s; fire 5 x; 500ms; crash leader; heal", ""},
	{"majority-to-commit", leaderInMinority + "; append c1 x Q via L", "servers diverged|lost a confirmed write"},
	{"majority-to-win", leaderInMinority + "; timeout F", "two leaders"},
	{"session-table", "lose reply; fire 5 x", "applied twice"},
	{"step-down-on-higher-term", "timeout F", "two leaders"},
	{"reads-through-log", leaderInMinority + "; 1s; append c2 x Q; 1s; get c1 x via L", "read was stale"},
	{"truncate-on-conflict", leaderInMinority + "; append c1 x Q via L; 1s; fire 5 x; 500ms; heal", "servers diverged|lost a confirmed write"},
}

func breakageOf(rule string) breakage {
	return breakages[slices.IndexFunc(breakages, func(b breakage) bool { return b.rule == rule })]
}

// play runs b up to its violation, and reports whether there is one.
func (b breakage) play(r *rig, seed uint64) bool {
	r.t.Helper()
	dice := rand.New(rand.NewPCG(seed, 0))
	wait := func(d time.Duration) {
		if !r.player.Alarm {
			r.must(r.Pass(d + time.Duration(dice.Int64N(int64(d)))))
		}
	}
	r.Apply(newSeed{seed})
	r.lead().perform("fire 5 x")
	wait(200 * time.Millisecond)
	r.perform("without " + b.rule)
	wait(50 * time.Millisecond)

	var names []string
	for i, letter := range []string{" L", " F", " G", " X", " Y"} {
		names = append(names, letter, fmt.Sprint(" s", (int(r.leader())+i-1)%5+1))
	}
	for line := range strings.SplitSeq(strings.NewReplacer(names...).Replace(b.lines), "; ") {
		if d, err := time.ParseDuration(line); err == nil {
			wait(d)
		} else if !r.player.Alarm {
			r.mustDo(line)
		}
	}
	wait(2 * time.Second)
	r.settle()
	return r.player.Alarm
}

// brokenRun returns a run that is paused at the violation of the named rule.
func brokenRun(t *testing.T, size draw.Point, rule string) *rig {
	t.Helper()
	r := open(t, size)
	if !breakageOf(rule).play(r, 1) {
		t.Fatalf("no violation after %q, want one", r.lines())
	}
	return r
}

// compare presses the violation's button, and waits for the result.
func (r *rig) compare() {
	r.t.Helper()
	r.pressNodes("violation/compare")
	r.settle()
}

// serverBeforeAndAfter describes a server's state and output just before and just after the given time in a future.
func serverBeforeAndAfter(run *travel.Run, f *travel.Future, id raft.ID, at netsim.Time) (states [2]string) {
	s := run.Replay(nil, f, func(s *cluster.Session) bool { return s.Now() < at }).Session
	for i, until := range []netsim.Time{at - 1, at} {
		for !s.AdvanceTo(until) { // it stops at each violation
		}
		var v cluster.View
		s.View(&v)
		server := v.Server(id)
		st := server.Raft
		states[i] = fmt.Sprint(st.Role, st.Term, st.Vote, st.Votes, st.Commit, st.Log, server.Saved, server.KV.Keys)
		for _, m := range v.InFlight {
			if m.From.Server == id && m.Sent == at {
				states[i] += fmt.Sprintf(" sends %+v", m.Payload)
			}
		}
		states[i] += fmt.Sprint(" writes ", server.Writing)
	}
	return states
}

// checkComparison checks the decision on the screen against the two futures, and then follows it to the harm.
func checkComparison(t *testing.T, r *rig, rule string, violation check.Violation) {
	t.Helper()
	d := r.shownDecision()
	if d == nil {
		t.Fatalf("%s: no decision for %q, want one", r.where(), violation.Text)
	}
	expect.Equal(t, "the view", nameOf(r.screen.Tab()), nameOf(onscreen.TabFutures))
	expect.Equal(t, "the run is playing", r.player.Playing, false)
	expect.Equal(t, "the playhead's time", r.view.Now, d.At)
	expect.Equal(t, "the first side's name", r.node("pair/A/name").Label, "Without the rule")
	expect.Equal(t, "the second side's name", r.node("pair/B/name").Label, "With the rule")
	expect.Equal(t, "the table of differences is shown", r.hasNode("pair/first"), false)
	checkLayout(t, r)
	r.checkCardTextFits("tip")

	without, with := r.node("pair/decision/A").Label, r.node("pair/decision/B").Label
	t.Logf("%s\n\t%s\n\t%s", d.Shared, without, with)
	expect.Contains(t, "the shared facts", r.wordsOf("pair/shared")+r.wordsOf("tip/text"), d.Shared)
	for sentence := range strings.SplitSeq(without, ". ") {
		if strings.Contains(with+d.Shared, strings.TrimSuffix(sentence, ".")+".") {
			t.Errorf("the screen repeats %q, want it once", sentence)
		}
	}
	expect.Contains(t, "the cards", without+with, words.Name(d.Server))
	if onlyReplies := words.Name(d.Server) + " replies"; strings.HasPrefix(with, onlyReplies) {
		t.Errorf("the side with the rule says %q, want its decision", with)
	}

	replay := r.travel.Current()
	a := serverBeforeAndAfter(r.travel, replay.Parent(), d.Server, d.At)
	b := serverBeforeAndAfter(r.travel, replay, d.Server, d.At)
	expect.Equal(t, "the server's state before the decision, in the replay", b[0], a[0])
	if a[1] == b[1] {
		t.Errorf("after the decision, both futures have the state %s, want a difference", a[1])
	}

	if delay := d.HarmAt.Sub(violation.At); delay < 0 || delay > time.Second {
		t.Errorf("the harm comes %v after the violation, want at most a second", delay)
	}
	if r.view.Now < d.HarmAt {
		r.click("tip/next")
		r.tick(9 * TicksPerSecond)
		r.settle()
	}
	expect.Equal(t, "the time after Play both", r.view.Now, d.HarmAt)
	expect.Equal(t, "the run plays on after the harm", r.player.Playing, false)
	expect.Len(t, "the second side's violations", r.view.Verdict.Violations, 0)
	r.find("pair/decision/A", d.Harm.Headline)
	checkSoundOutcome(t, r, d)
	expect.Contains(t, "the last tip", r.wordsOf("tip/text"), rule, quoteRule(r.ruleNamed(rule)))
	checkLayout(t, r)
	r.checkCardTextFits("tip")
	checkColumnsLineUp(t, r)
	if violation.Property != check.ElectionSafety { // otherwise the clusters matter more
		checkDifferingEntryIsVisible(t, r, d.Server)
	}
}

// checkDifferingEntryIsVisible checks that the first entry in which a server's two logs differ is on the screen.
func checkDifferingEntryIsVisible(t *testing.T, r *rig, id raft.ID) {
	t.Helper()
	var logs [2]raft.Status
	for side, f := range []*travel.Future{r.travel.Current().Parent(), r.travel.Current()} {
		s := r.travel.Replay(nil, f, func(s *cluster.Session) bool { return s.Now() < r.view.Now }).Session
		for !s.AdvanceTo(r.view.Now) { // it stops at each violation
		}
		var v cluster.View
		s.View(&v)
		logs[side] = v.Server(id).Raft
	}

	for i := raft.Index(1); i <= max(logs[0].Last(), logs[1].Last()); i++ {
		a, b := logs[0].Entry(i), logs[1].Entry(i)
		if a != nil && b != nil && a.Term == b.Term {
			continue
		}
		side := "A"
		if a == nil {
			side = "B"
		}
		const minHeight = 12
		cell := r.tree.Find(fmt.Sprintf("pair/%s/cell/%d/%d", side, id, i))
		if cell == nil || cell.Rect.H < minHeight {
			t.Errorf("%s: future %s shows %v's entry %d as %+v, want a visible cell", r.where(), side, id, i, cell)
		}
		return
	}
}

// checkColumnsLineUp checks that a cell which both futures show has the same place on each side.
func checkColumnsLineUp(t *testing.T, r *rig) {
	t.Helper()
	shift := r.node("pair/B").Rect.X - r.node("pair/A").Rect.X
	for _, a := range r.tree.Nodes {
		cell, isCell := strings.CutPrefix(a.ID, "pair/A/cell/")
		b := r.tree.Find("pair/B/cell/" + cell)
		if !isCell || b == nil {
			continue
		}
		if offset := b.Rect.X - shift - a.Rect.X; offset < -1 || offset > 1 {
			t.Fatalf("cell %s is %v points further right in future B, want the same place", cell, offset)
		}
	}
}

func TestOnePressShowsTheEventThatARuleDecides(t *testing.T) {
	for i, b := range breakages {
		t.Run(b.rule, func(t *testing.T) {
			broken := 0
			for seed := range uint64(slow.Count(2, 4)) {
				r := open(t, laptopAndPhone[(i+int(seed))%2])
				r.Apply(setSpeed{playback.Auto})
				if !b.play(r, seed+1) {
					continue
				}
				broken++
				violation := r.view.Verdict.Violations[0]
				r.click("violation/compare")
				r.settle()
				r.wantFutures("the futures", 2)
				checkComparison(t, r, b.rule, violation)
				if got := r.wordsOf("pair/decision/A"); !regexp.MustCompile(b.harm).MatchString(got) {
					t.Errorf("the harm is %q, want it to match %q", got, b.harm)
				}
			}
			t.Logf("%d timings broke the rule", broken)
			if broken == 0 {
				t.Error("no timing has a violation, want some to check")
			}
		})
	}
}

func TestTheSessionTableIsComparedWhereTheRetryIsApplied(t *testing.T) {
	r := brokenRun(t, laptop, "session-table")
	violation := r.view.Verdict.Violations[0]
	r.compare()
	expect.Equal(t, "the events that the futures share", r.travel.Current().Fork().Events, violation.Event-1)
	r.find("pair/decision/A", "again")
	r.find("pair/decision/B", "duplicate")
	value, _ := facts.ValueAt(r.view.Server(violation.Server), "x")
	repeated := violation.Evidence().(check.Repeat).Op.Value
	r.find("pair/decision/A", damage.Quote(string(value)+repeated))
	r.find("pair/decision/B", damage.Quote(string(value)))

	r.perform("3s")
	expect.Len(t, "the replay's violations", r.view.Verdict.Violations, 0)
}

func TestALoggedReadIsSaidToMakeTheClientWait(t *testing.T) {
	r := brokenRun(t, handset, "reads-through-log")
	r.compare()
	r.find("pair/decision/B", "can't commit the entry, so C1 waits")
}

func TestALeaderThatDidNotStepDownIsBlamedInsteadOfTheWinner(t *testing.T) {
	for seed := range uint64(slow.Count(3, 12)) {
		r := open(t, laptop)
		if !breakageOf("step-down-on-higher-term").play(r, seed+1) {
			t.Fatalf("no violation after %q, want one", r.lines())
		}
		i := slices.IndexFunc(r.view.Servers, func(s cluster.ServerView) bool { return s.Leads() && s.Raft.Vote != s.ID })
		unelected := r.view.Servers[i].ID
		expect.Equal(t, "the ringed server", damage.In(r.view).Violator(), unelected)
		expect.Equal(t, "the card's subject", r.markedSubject().Server, unelected)
		r.find("violation/text", words.Name(unelected)+" didn't step down")
	}
}

func TestARepeatedWriteOffersTheReplayAlsoInASecondFuture(t *testing.T) {
	r := open(t, laptop)
	r.perform("2s")
	r.must(r.Seek("1s"))
	r.perform("without session-table", "lose reply", "fire 5 x", "2s")
	r.compare()
	r.find("pair/decision/B", "duplicate")
}

func TestALinkKeepsTheDecision(t *testing.T) {
	for _, rule := range []string{"election-restriction", "session-table"} {
		r := brokenRun(t, laptop, rule)
		r.compare()
		for _, moment := range []string{"the decision", "the harm"} {
			again := r.afterReload()
			again.settle()
			again.wantFutures(rule+": the futures after a reload at "+moment, 2)
			expect.Equal(t, rule+": the position after a reload at "+moment, again.travel.Now(), r.travel.Now())
			for _, id := range []string{"pair/shared", "pair/decision/A", "pair/decision/B", "tip/text"} {
				expect.Equal(t, rule+": "+id+" after a reload at "+moment, again.wordsOf(id), r.wordsOf(id))
			}

			if r.view.Now < r.shownDecision().HarmAt {
				r.pressNodes("tip/next")
				r.passUntilPaused()
			}
		}
	}
}

// passUntilPaused plays until the run pauses by itself.
func (r *rig) passUntilPaused() {
	r.t.Helper()
	for ticks := 0; r.player.Playing; ticks++ {
		if ticks > 60*TicksPerSecond {
			r.t.Fatalf("%s: the run is still playing after a minute, want it to pause", r.where())
		}
		r.Update(Tick{Size: r.size})
	}
	r.settle()
}

func TestTheTableReturnsWhenTheUserMovesOn(t *testing.T) {
	for _, id := range []string{"tip/close", "button/play", "button/fire"} {
		r := brokenRun(t, laptop, "persistent-vote")
		r.compare()
		r.pressNodes(id)
		r.tick(10)
		expect.Equal(t, "after "+id+", the decision is shown", r.hasNode("pair/decision/A"), false)
		r.find("pair/A/first", "persistent-vote")
	}
}

func TestTheSearchForADecisionSpreadsOverTicksAndCanBeAbandoned(t *testing.T) {
	searching := func() *rig {
		r := brokenRun(t, laptop, "truncate-on-conflict")
		r.player.Budget = 20
		r.pressNodes("violation/compare")
		r.tick(TicksPerSecond / 4)
		r.find("seek/progress", "Looking for the event")
		return r
	}

	r := searching()
	violation := r.view.Verdict.Violations[0]
	r.settle()
	checkComparison(t, r, "truncate-on-conflict", violation)

	for _, key := range []string{"Escape", "ArrowLeft"} {
		r := searching()
		r.key(key)
		r.settle()
		r.wantFutures("the futures after "+key+" during the search", 1)
	}
}

func TestAReplayKeepsItsResultIfTheUserActs(t *testing.T) {
	for _, button := range []string{"violation/replay", "violation/compare"} {
		for _, line := range []string{"fire 5 x", "lose reply", "isolate s1"} {
			t.Run(button+", "+line, func(t *testing.T) {
				r := brokenRun(t, laptop, "election-restriction")
				r.pressNodes(button)
				r.settle()
				r.perform(line, "4s")
				r.Dismiss()
				r.tick(1)
				r.find("tip/text", "With election-restriction on, there is no violation so far")
				r.find("tip/text", "you acted during the replay")
			})
		}
	}
}

func TestAReplayDropsItsResultIfTheUserSwitchesTheRuleOffAgain(t *testing.T) {
	r := brokenRun(t, laptop, "election-restriction")
	r.pressNodes("violation/replay")
	r.settle()
	r.perform("without election-restriction")
	expect.Equal(t, "the replay's tip is open", r.tips.IsOpen(), false)
}

func TestAnActionInThePastSaysThatItDropsLaterActions(t *testing.T) {
	for at, want := range map[string]string{"1500ms": "without your 2 later actions", "2500ms": "without your later action.", "3500ms": ""} {
		r := open(t, handset)
		r.perform("2s", "isolate s1", "1s", "heal", "1s")
		r.must(r.Seek(at))
		r.perform("fire 5 x")
		r.tick(1)
		expect.Equal(t, "at "+at+", a toast is shown", r.screen.ShowsToastText(), want != "")
		expect.Contains(t, "the toast at "+at, r.screen.Toast().Text, want)

		r.perform("crash s2")
		expect.Equal(t, "at "+at+", the next action has a toast too", r.screen.ShowsToastText(), false)
	}
}

func TestTwoFuturesListsTheActionsBeforeTheTable(t *testing.T) {
	r := open(t, laptop)
	r.perform("2s", "crash s1", "1s", "crash s2", "1s")
	r.must(r.Seek("1500ms"))
	r.perform("fire 5 x", "1s")
	r.shows("%")
	if action, table := r.node("pair/action/3").Rect, r.node("pair/now").Rect; action.Y >= table.Y {
		t.Errorf("the last action is at %+v and the table at %+v, want the action above it", action, table)
	}
}

func TestALongListOfActionsLeavesTheTableInView(t *testing.T) {
	const crashes = 8
	r := open(t, laptop)
	r.perform("2s")
	for range crashes {
		r.perform("crash s1", "10ms", "restart s1", "10ms")
	}
	r.must(r.Seek("1500ms"))
	r.perform("fire 5 x", "1s")
	r.shows("%")

	if row := r.node("pair/A/fact/1").Rect; row.H < 12 {
		t.Errorf("the table's first row has the visible area %+v, want a whole line", row)
	}
	expect.Equal(t, "the note after the first actions", r.node("pair/actions/count").Label, "14 more are listed below the table.")
	r.node(fmt.Sprint("pair/action/", 2*crashes+1))
}
