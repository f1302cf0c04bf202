package shell

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/format/link"
	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/dialog/library"
	"raftarium/viz/internal/frame/navigation"
	"raftarium/viz/internal/frame/welcome"
	"raftarium/viz/ui"
)

// introAt opens the introduction at a stop, counted from 1.
func introAt(t *testing.T, size draw.Point, step int) *rig {
	t.Helper()
	r := open(t, size)
	r.OpenAddress(link.Start{Open: scenarios.Intro, Step: step}.Encode(), true)
	r.restsAt(step - 1)
	return r
}

// givesAway has the words and the IDs of nodes that belong to each part.
var givesAway = map[script.Parts]*regexp.Regexp{
	script.PartRoles: regexp.MustCompile(`(?i)leader|follower|candidate|vote|heartbeat|majority|minority|quorum|violat`),
	script.PartTerms: regexp.MustCompile(`(?i)term|\bt\d`),
	script.PartLogs:  regexp.MustCompile(`(?i)\blogs?\b|index|entry|^cell/`),
	script.PartTools: regexp.MustCompile(`^(tab/|verdict|rules/|restart/|timeline|track|transport$|button/(details|play))|^commit$|Restart|Violat`),
}

// checkHidden checks that neither the picture nor the screen reader has a hidden part, outside the note.
func (r *rig) checkHidden(when string) {
	r.t.Helper()
	var texts []string
	for _, c := range r.List().Cmds {
		if c.Op == draw.OpText && !r.areas.Headline.Contains(c.Center) {
			texts = append(texts, c.Text)
		}
	}
	for _, n := range r.tree.Nodes {
		if !strings.HasPrefix(n.ID, "caption") && !(r.presenting && n.ID == "transport") {
			texts = append(texts, n.ID, n.Label, n.Value)
		}
	}
	if r.guide.PlaysToStop() {
		texts = append(texts, r.status())
	}
	for part, words := range givesAway {
		if i := slices.IndexFunc(texts, words.MatchString); i >= 0 && r.hiddenParts().Has(part) {
			r.t.Fatalf("%s: %v are hidden, but the screen gives them away with %q", when, part, texts[i])
		}
	}
}

// checkCue checks that the button of a "press" has room for a finger, and covers no server or client.
func (r *rig) checkCue(when string) {
	r.t.Helper()
	cue := r.node(cueID).Rect
	if cue.H < ui.TouchLeast {
		r.t.Errorf("%s: the cue button is %v points high, want at least %v for a finger", when, cue.H, ui.TouchLeast)
	}
	if inside := cue.Intersect(r.areas.Stage); inside.W*inside.H < 0.99*cue.W*cue.H {
		r.t.Errorf("%s: the cue button is at %+v, want it inside the stage at %+v", when, cue, r.areas.Stage)
	}
	for _, n := range r.tree.Nodes {
		isThing := strings.HasPrefix(n.ID, "server/") || strings.HasPrefix(n.ID, "client/")
		if isThing && !n.Rect.Inset(n.Rect.H*0.15).Intersect(cue).Empty() {
			r.t.Errorf("%s: the cue button at %+v covers %s at %+v, want no overlap", when, cue, n.ID, n.Rect)
		}
	}
}

func TestANewVisitorFollowsTheHighlightThroughTheIntroduction(t *testing.T) {
	slow.Test(t, "plays whole lessons frame by frame")
	cues := map[int]string{
		1: "Save “hello”", 2: "Crash S1", 4: "Cut the network", 5: "Save “cat” and “dog”", 7: "Time out S1", 9: "Cut off S3",
		10: "Save “hello”", 12: "Save “dog” at S3", 13: "Crash S1", 14: "Repair", 17: "Read your word",
	}
	for _, size := range []draw.Point{laptop, handset} {
		r := open(t, size)
		r.click(introID)
		stops := r.guide.Stops()
		for i, stop := range stops {
			when := fmt.Sprintf("size %v, stop %d", size, i+1)
			for r.guide.PlaysToStop() || r.Arriving() {
				r.checkHidden(when)
				if r.node("caption/text").Label == "" {
					t.Fatalf("%s: on the way there, the caption is empty, want some text", when)
				}
				if !r.hidesTools() {
					t.Fatalf("%s: on the way there, the hidden parts are %v, want the tools among them", when, r.hiddenParts())
				}
				r.tick(1)
			}
			r.restsAt(i)
			r.endGlide()
			r.checkHidden(when)
			r.checkText(when)
			r.find("caption/text", stop.Text)
			want := "stops/next"
			if label := cues[i+1]; label != "" {
				want = r.find(cueID, label).ID
				r.checkCue(when)
				if !strings.HasSuffix(r.status(), "Press "+label+".") {
					t.Errorf("%s: the screen reader says %q, want it to end with \"Press %s.\"", when, r.status(), label)
				}
			}
			r.move(draw.Point{})
			if got := r.highlighted(); !slices.Equal(got, []string{want}) {
				t.Fatalf("%s: %q are highlighted, want %s", when, got, want)
			}
			if i == len(stops)-1 {
				r.find(want, "Break Raft")
				r.node("stops/free")
			}
			r.click(want)
		}
		when := fmt.Sprintf("size %v, after the last stop", size)
		expect.Equal(t, when+": the number of stops", len(stops), 19)
		expect.Equal(t, when+": the open puzzle", r.puzzleNumber(), 1)
		expect.Equal(t, when+": there is a toast", r.screen.HasToast(), false)
		expect.Equal(t, when+": the introduction is offered", r.tree.Find(introID) != nil, false)
		expect.Equal(t, when+": the introduction is done", r.progress.Lessons[scenarios.Intro].Done, true)
	}
}

func TestThePresentationOfTheIntroductionHidesTheSameParts(t *testing.T) {
	r := open(t, projector)
	r.OpenAddress("open=intro&present", true)
	for i := range r.guide.Stops() {
		r.Apply(navigation.GoToStop(i))
		r.restsAt(i)
		r.endGlide()
		r.checkHidden(fmt.Sprint("stop ", i+1))
		if r.guide.Staging.Cue() != nil {
			r.checkCue(fmt.Sprint("stop ", i+1))
		}
	}
}

func TestEveryWayToDoTheCuedActionCountsAsNext(t *testing.T) {
	for name, c := range map[string]struct {
		step int
		do   func(*rig)
	}{
		"Space":          {2, func(r *rig) { r.key("Space") }},
		"Enter":          {2, func(r *rig) { r.key("Enter") }},
		"the arrow":      {2, func(r *rig) { r.key("ArrowRight") }},
		"Page Down":      {2, func(r *rig) { r.key("PageDown") }},
		"the focus":      {2, func(r *rig) { r.focus = cueID; r.key("Enter") }},
		"the key C":      {2, func(r *rig) { r.key("C") }},
		"the keys 1, T":  {7, func(r *rig) { r.key("1"); r.key("T") }},
		"the card":       {13, func(r *rig) { r.click("server/1"); r.click(r.find("card/", "Crash").ID) }},
		"crash leader":   {13, func(r *rig) { r.mustDo("crash leader") }},
		"a Get, any way": {17, func(r *rig) { r.mustDo("get c1 x") }},
	} {
		t.Run(name, func(t *testing.T) {
			r := introAt(t, laptop, c.step)
			futures := len(r.travel.Futures())
			c.do(r)
			expect.Equal(t, "after the cued action: playing to the next stop", r.guide.PlaysToStop(), true)
			r.wantFutures("after the cued action: the futures", futures)
			expect.Equal(t, "after the cued action: the count of the user's own changes", r.userChanges, 0)
		})
	}
}

func TestTheIntroductionIgnoresActionsWhileRolesAreHidden(t *testing.T) {
	r := introAt(t, laptop, 6)
	stays := func(input string) {
		t.Helper()
		if !r.guide.At(5) {
			t.Fatalf("after %s: the run moved to %v, want it to stay at stop 6", input, r.view.Now)
		}
		if r.guide.InUnscriptedFuture() {
			t.Fatalf("after %s: an experiment began with %q, want the input ignored", input, r.lastActionLine())
		}
		if r.screen.Modal() {
			t.Fatalf("after %s: a menu or dialog is open, want the input ignored", input)
		}
		if r.card != nil {
			t.Fatalf("after %s: a card is open, want the input ignored", input)
		}
		if r.toolArmed() {
			t.Fatalf("after %s: a tool is active, want the input ignored", input)
		}
		r.checkHidden("after " + input)
	}
	for _, c := range commands {
		movesOn := slices.Contains([]string{"play", "step", "stepback", "actions"}, c.ID)
		if !movesOn && !slices.Contains(commandsWhileLocked, c.ID) {
			r.key(c.Key)
			stays("the key " + c.Key)
		}
	}
	r.click("server/1")
	r.click("client/2")
	r.rightClick(r.position(2))
	r.drag(false, r.position(1), r.areas.Stage.Center(), r.position(2))
	stays("the pointer")
	if r.Do("heal") == nil {
		t.Error("heal is accepted while the roles are hidden, want an error")
	}
}

func TestAnExperimentShowsHiddenPartsUntilTheUserReturnsToTheIntroduction(t *testing.T) {
	r := introAt(t, laptop, 9)
	r.mustDo("crash s2")
	r.tick(1)
	r.node("logs")
	r.node("tab/cluster")
	r.find("server/1", "currentTerm 1")
	r.click("stops/next")
	r.restsAt(8)
	r.checkHidden("back at the stop")
	expect.Equal(t, "the hidden parts back at the stop", r.hiddenParts(), script.PartTerms|script.PartLogs|script.PartTools)
}

func TestACueIsTheOnlyHighlightInAnyFileAndInAnEmbed(t *testing.T) {
	own := open(t, laptop)
	own.Apply(Open{"own.txt", "workload none\nat 1s note One\nat 1.1s press Stop it\nat 1.1s crash s2\nat 1.2s note Two\n"})
	own.Apply(navigation.GoToStop(0))
	own.restsAt(0)
	embed := open(t, laptop)
	embed.OpenAddress("open=intro&embed", true)
	embed.restsAt(1)
	for _, r := range []*rig{own, embed} {
		expect.DeepEqual(t, r.name+": the highlighted controls", r.highlighted(), []string{cueID})
	}
}

func TestALinkKeepsAScenariosHideAndPressSteps(t *testing.T) {
	const file = "servers 3\nworkload none\nat 0s hide logs tools\nat 1s note One\nat 1.1s press Stop it\nat 1.1s crash s2\nat 1.2s note Two\n"
	r := open(t, laptop)
	r.Apply(Open{"own.txt", file})
	r.Apply(navigation.GoToStop(0))
	r.restsAt(0)
	again := open(t, handset)
	again.OpenAddress(r.copied(), true)
	again.restsAt(0)
	again.checkHidden("the link")
	again.tapOn(again.find(cueID, "Stop it").ID)
	again.restsAt(1)
	expect.Equal(t, "after the cue: S2 is up", again.server(2).Up, false)
	expect.Equal(t, "after the cue: the logs are on screen", again.tree.Find("logs") != nil, false)
}

func TestOnlyClosingTheWelcomeOfferOrFinishingTheIntroductionHidesItForGood(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		for end, stays := range map[string]bool{"closing it": false, "step 3": true, "the last step": false} {
			r := open(t, size).lead()
			r.find("welcome/text", "Raft keeps")

			if end == "closing it" {
				r.click(closeWelcomeID)
			} else {
				r.click(introID)
				stop := len(r.guide.Stops()) - 1
				if stays {
					stop = 2
				}
				r.Apply(navigation.GoToStop(stop))
			}
			r.settle()
			r.Apply(library.FreePlay{})
			r.settle()
			nextVisit := openWith(t, size, Options{Host: r.host})
			expect.Equal(t, fmt.Sprintf("size %v, after %s: the welcome offer is shown", size, end), r.tree.Find(introID) != nil, stays)
			expect.Equal(t, fmt.Sprintf("size %v, after %s: the next visit has the welcome offer", size, end), nextVisit.tree.Find(introID) != nil, stays)
		}
	}
}

func TestAnActionHidesTheWelcomeOfferUntilTheNextVisit(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		r := open(t, size).lead()
		r.node(introID)
		r.tapOn("button/fire")
		if r.tree.Find(introID) != nil {
			t.Errorf("size %v: the offer of the introduction stays after an action, want it gone", size)
		}
		r.key("N") // a new run
		if r.tree.Find(introID) != nil {
			t.Errorf("size %v: the offer returns in a new run, want it gone for this visit", size)
		}
		if nextVisit := openWith(t, size, Options{Host: r.host}); nextVisit.tree.Find(introID) == nil {
			t.Errorf("size %v: the next visit has no offer, want the introduction offered again", size)
		}
	}
}

func TestTheLogsGrowSmoothlyWhenTheWelcomeOfferCloses(t *testing.T) {
	const longestStep = 3 // in points per tick
	for _, id := range []string{"button/fire", "button/partition", closeWelcomeID} {
		r := open(t, laptop).lead()
		wantHeight := r.areas.Logs.H + welcome.Height
		top := r.areas.Logs.Y
		r.laysOutEachTick = true
		r.afterTick = func() {
			if step := top - r.areas.Logs.Y; step < 0 || step > longestStep {
				t.Fatalf("after a click on %s: the logs rise by %v points in one tick, want 0 to %v", id, step, longestStep)
			}
			top = r.areas.Logs.Y
		}
		r.click(id)
		for range TicksPerSecond / 2 {
			r.tick(1)
		}
		expect.Equal(t, "0.5s after a click on "+id+": the logs' height, in points", r.areas.Logs.H, wantHeight)
		expect.Equal(t, "0.5s after a click on "+id+": the welcome offer is gone", r.areas.Welcome.Empty(), true)
	}
}

func TestTheKeyJOpensTheIntroductionUntilTheCourseHasBegun(t *testing.T) {
	host := new(memory)
	lessons := func(want string, stop int) *rig {
		t.Helper()
		r := openWith(t, laptop, Options{Host: host})
		r.key("J")
		if r.restsAt(stop); r.origin.file.Name != want {
			t.Fatalf("J opens %q, want %s", r.origin.file.Name, want)
		}
		return r
	}
	r := lessons(scenarios.Intro, 0)
	r.Apply(navigation.GoToStop(3))
	r.restsAt(3)
	r.click("stops/free")
	expect.Equal(t, "after skipping to free play: the run's name", r.name, freePlay)
	expect.Equal(t, "after skipping to free play: the hidden parts", r.hiddenParts(), 0)
	r = lessons(scenarios.Intro, 3)
	r.OpenAddress("open=lesson-5", false)
	r.moveToStep(2)
	r.OpenAddress("open=intro", false)
	r.restsAt(0)
	r = lessons("lesson-5", 1)
	r.find("caption", "Lesson 5 of 14")
	r.key(">")
	first := r.find("course/", "")
	expect.Equal(t, "the library's first tile", first.Label, "Introduction")
	expect.Equal(t, "the start of lesson 1's tile label", r.node(r.scrollToTile("course/lesson-1")).Label[:2], "1.")
}

func TestALecturersFileNamedIntroKeepsItsNumber(t *testing.T) {
	own := []scenarios.Scenario{scenarios.New("intro", quiz), scenarios.New("more", quiz+"\n")}
	r := openWith(t, laptop, Options{Library: own})
	r.click("library/free")
	if r.tree.Find(introID) != nil {
		t.Error("free play offers the introduction, want no offer in a lecturer's course")
	}
	r.key("J")
	r.find("caption", "Lesson 1 of 2")
}

func TestTheCourseContinuesWithOnePressAfterWatchItBreak(t *testing.T) {
	for when, closes := range map[string]bool{"continuing from an open demonstration": false, "continuing from a closed demonstration": true} {
		r := watch(t, wide, "election-restriction")
		if closes {
			r.click("stops/leave")
		}
		r.pressNodes("button/tour")
		r.tick(1)
		expect.Equal(t, when+": the guide is active", r.guide.Active(), true)
		expect.Equal(t, when+": a demonstration is open", r.demonstratedRule() != nil, false)
		expect.Equal(t, when+": the headline card's ID", r.head.in.ID, "caption")
	}
}
