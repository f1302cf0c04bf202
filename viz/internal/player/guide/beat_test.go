package guide_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/widget/widgettest"
)

// claim is what a beat's caption says about the run. Each field lists facts, separated by commas; see holds.
type claim struct {
	states  string // true whenever the caption is shown
	passing string // each becomes true at some time while the caption is shown
	event   string // false when the caption appears, and true from just before the beat's end
}

// claims maps each lesson and 1-based stop to the claims of the beats that follow that stop.
var claims = map[string][]claim{
	"intro 15": {
		{passing: "s2 candidate", event: "s2 leads"},
		{states: "s2 leads", passing: "s3 refuses", event: "s3 log 1"},
	},
	"lesson-1 4": {{passing: "s4 down, c1 waits", event: "value x ab"}},
	"lesson-1 6": {{passing: "s3 down, c1 waits", event: "copies c 2"}},
	"lesson-1 7": {{passing: "s3 up, s4 up, s3 stores 4 1, s4 stores 4 1", event: "s1 commits 4"}},
	"lesson-1 8": {{passing: "s1 cut s3, c1 waits", event: "copies d 2"}},
	"lesson-1 9": {
		{passing: "s1 reaches s3, s3 stores 5 1, s4 stores 5 1", event: "s1 commits 5"},
		{states: "committed 5 1", passing: "s5 up", event: "s5 stores 6 1"},
		// A leader uses a configuration as soon as it's in its own log (section 6).
		{states: "s5 stores 6 1", event: "s1 stores 7 1, s5 votes, not s5 stores 7 1"},
	},
	"lesson-2 3": {{event: "s2 elected s1 2"}},
	"lesson-3 2": {
		{passing: "s1 cut s5, s1 stores 3 1", event: "copies b 2"},
		{passing: "s5 candidate", event: "s5 leads"},
		{states: "s5 leads, s5 term 2, not s5 term 3", passing: "c2 waits", event: "s5 stores 4 2"},
	},
	"lesson-3 6": {{passing: "s1 reaches s5", event: "s1 stores 3 2, s2 stores 3 2"}},
	"lesson-4 7": {
		{passing: "c1 waits", event: "copies y 7, not s5 stores 12 7"},
		{event: "s1 commits 11"},
	},
	"lesson-4 8": {
		{passing: "s1 cut s2, s1 cut s7", event: "copies z 1"},
		{states: "s1 stores 12 8, copies z 1", event: "s1 down"},
	},
	"lesson-5 5": {
		{states: "s1 stores 9 6, s2 stores 9 6, s4 stores 9 6, s5 stores 9 6, not s3 stores 9 6, not s6 stores 9 6, not s7 stores 9 6"},
		{states: "s2 leads, s3 elected s2 10, s6 elected s2 10, s7 elected s2 10, s2 stores 9 6, not s3 stores 9 6, not s6 stores 9 6, not s7 stores 9 6"},
		{passing: "s3 stores 9 6", event: "s6 stores 9 6, s7 stores 9 6"},
	},
	"lesson-6 1": {
		{passing: "s1 down", event: "s5 leads"},
		{states: "s5 leads", passing: "s5 cut s4", event: "copies b 1, s5 stores 2 3"},
	},
	"lesson-6 2": {
		{passing: "s5 down, s1 up, s1 term 3", event: "s1 leads, s1 term 4"},
		{states: "s1 leads, s1 term 4, not s1 term 5", event: "s3 stores 2 2, copies a 3"},
		{passing: "s1 cut s2", event: "s1 stores 3 4"},
	},
	"lesson-6 4": {
		{passing: "s1 down, s5 up, s5 candidate", event: "s5 answered"},
		{states: "s2 elected s1 4, s3 elected s1 4", passing: "s5 term 5", event: "s5 leads"},
		{states: "s5 leads", event: "s2 stores 2 3, s3 stores 2 3, copies a 1"},
	},
	"lesson-6 7": {
		{states: "not s2 stores 3 4, not s3 stores 3 4", event: "s2 refuses, s3 refuses"},
		{passing: "s2 stores 3 4, s3 stores 3 4", event: "s1 commits 3"},
		{passing: "s1 down, s5 up, s5 candidate", event: "s5 answered"},
		{states: "s2 elected s1 4, s3 elected s1 4", passing: "s5 candidate", event: "s5 term 5, s5 answered"},
	},
	"lesson-7 7": {
		{passing: "s3 down", event: "s3 up, s3 commits 0"},
		{states: "s3 up", event: "s3 declines s5"},
	},
	"lesson-8 5": {
		{passing: "s1 up, s2 up, s3 up", event: "s2 leads"},
		{states: "s2 leads", passing: "twice b", event: "s2 commits 3"},
	},
	"lesson-8 6": {{passing: "twice b", event: "value x abb"}},
	"lesson-9 5": {
		{passing: "s1 reaches s3", event: "not s1 leads"},
		{states: "not s1 leads", event: "c1 got new"},
	},
	"lesson-10 3": {{passing: "s2 candidate, s4 candidate", event: "s2 leads, s4 leads"}},
	"lesson-10 6": {{passing: "s2 candidate, s4 candidate", event: "s2 leads"}},
	"lesson-10 7": {
		{passing: "s2 stores 3 1, s3 stores 3 1, s4 stores 3 1, s5 stores 3 1", event: "s1 commits 3"},
		{states: "committed 3 1", passing: "s5 stores 4 1", event: "s1 commits 4, s5 votes"},
	},
	"lesson-11 3": {{passing: "s3 refuses", event: "s3 stores 4 3"}},
	"lesson-12 1": {
		{passing: "value month February", event: "value month Dec"},
		{event: "not s1 leads, s1 up, not s2 commits 13"},
	},
	"lesson-12 6": {
		{passing: "s1 down, s2 down, s3 down", event: "s2 leads"},
		{states: "s2 leads", passing: "c1 waits", event: "c1 done"},
	},
	"lesson-13 6": {{passing: "s1 reaches s3", event: "not s1 leads"}},
	"lesson-14 1": {
		{passing: "s2 log empty", event: "s1 down"},
		{event: "s3 up"},
	},
	"lesson-14 3": {
		{passing: "s2 up, s3 candidate", event: "s3 leads"},
		{states: "s3 leads", passing: "s1 up", event: "s1 stores 2 2"},
	},
	"lesson-14 6": {
		{passing: "s1 up, s1 term 2", event: "s1 leads, s1 term 3"},
		{states: "s1 leads", event: "s2 gone"},
		{states: "s2 gone", passing: "s4 up", event: "s1 commits 6, s4 votes"},
	},
}

// holds reports whether fact is true at the playhead. It accepts the facts of scenario files, and those in the switch.
func holds(t *testing.T, p *playback.Player, fact string) bool {
	t.Helper()
	var id, otherID raft.ID
	var verb string
	var term raft.Term
	_, _ = fmt.Sscanf(fact, "s%d %s s%d %d", &id, &verb, &otherID, &term) // most facts lack the later parts
	v := &p.View
	s := v.Server(id)
	isCut := func() bool { return v.IsCut(script.Endpoint{Server: id}, script.Endpoint{Server: otherID}) }
	switch verb {
	case "up":
		return s != nil && s.Up
	case "down":
		return !s.Up
	case "gone":
		return s == nil
	case "votes":
		return slices.Contains(v.Config.Voters, id)
	case "candidate":
		return s.Raft.Role == raft.Candidate
	case "refuses":
		return s.Refusal.PrevIndex > 0
	case "cut":
		return isCut()
	case "reaches":
		return !isCut()
	case "answered": // a candidate has all the replies that it will get
		return s.Raft.Role == raft.Candidate && s.Writing == 0 && !electionIsBusy(v)
	case "declines":
		return hasRefusedVote(v, id, otherID)
	case "elected":
		return hasGrantedVote(v, id, otherID, term)
	}

	action, err := script.ParseAction("expect " + fact)
	if err != nil {
		t.Fatalf("parsing the fact %q: %v", fact, err)
	}
	ok, _ := p.World.Holds(action.(script.Expect).Fact)
	return ok
}

// electionIsBusy reports whether a vote or a request for one is in flight, or may be waiting for a disk.
func electionIsBusy(v *cluster.View) bool {
	isWriting := slices.ContainsFunc(v.Servers, func(s cluster.ServerView) bool { return s.Writing > 0 })
	return isWriting || slices.ContainsFunc(v.InFlight, func(m cluster.MessageView) bool {
		switch m.Payload.(type) {
		case *raft.RequestVote, *raft.RequestVoteReply:
			return true
		}
		return false
	})
}

func hasRefusedVote(v *cluster.View, voter, candidate raft.ID) bool {
	for d := range v.Decisions() {
		if d.Kind == raft.KindRequestVote && d.Server == voter && d.From == candidate && d.Replied && !d.Yes {
			return true
		}
	}
	return false
}

func hasGrantedVote(v *cluster.View, voter, candidate raft.ID, term raft.Term) bool {
	for d := range v.Decisions() {
		if d.Kind == raft.KindRequestVote && d.Server == voter && d.From == candidate && d.Term == term && d.Yes {
			return true
		}
	}
	return false
}

func factsOf(list string) []string {
	if list == "" {
		return nil
	}
	return strings.Split(list, ", ")
}

func allHold(t *testing.T, p *playback.Player, list string) bool {
	t.Helper()
	return !slices.ContainsFunc(factsOf(list), func(fact string) bool { return !holds(t, p, fact) })
}

// openLesson returns a guide for a built-in lesson, with all its stops.
func openLesson(t *testing.T, code cluster.Code, file scenarios.Scenario) guided {
	t.Helper()
	run, err := playback.Open(code, widgettest.Parse(t, file.Text), travel.Options{})
	if err != nil {
		t.Fatalf("opening %s: %v", file.Name, err)
	}
	owner := &quietOwner{file: file, builtIn: true}
	p := playback.NewPlayer(owner, 1000)
	owner.guide = guide.New(p, owner)
	p.Load(run)
	owner.guide.Begin(code)
	owner.guide.FindStops(playback.MaxEvents)
	return guided{owner.guide, p}
}

func builtInLessons() []scenarios.Scenario {
	return slices.DeleteFunc(slices.Clone(scenarios.All()), func(file scenarios.Scenario) bool {
		return file.Name != scenarios.Intro && !strings.HasPrefix(file.Name, "lesson-")
	})
}

func lessonNamed(name string) scenarios.Scenario {
	file, _ := scenarios.Find(name)
	return file
}

// pressNext leaves a stop with Next, or by answering its question.
func pressNext(g guided) {
	if g.player.AtQuestion() {
		g.Answer(0)
	} else {
		g.Next()
	}
}

// playStretch plays at Auto speed from stop to the next one, and calls onTick after each tick but the last.
func playStretch(t *testing.T, g guided, stop int, leave func(guided), onTick func()) {
	t.Helper()
	g.JumpTo(stop)
	for g.player.ContinueSeek() {
	}
	leave(g)
	for g.player.ContinueSeek() {
	}
	for ticks := 0; g.player.Playing; ticks++ {
		if ticks > 60*playback.TicksPerSecond {
			t.Fatalf("the run still plays a minute after stop %d, want it to pause at the next stop", stop+1)
		}
		g.Advance(time.Millisecond, playback.Auto)
		if g.player.Playing {
			onTick()
		}
	}
}

// showing records the ticks for which one caption was shown.
type showing struct {
	text    string
	ticks   int
	passed  map[string]bool // the claim's passing facts that have been true
	eventAt netsim.Time     // when the claim's event happened, or 0
	// The ticks before the event, and those for which the run stood still at the beat's end.
	leadTicks, pauseTicks int
}

// watchBeats plays a stretch, checks what the captions state, and returns their showings.
func watchBeats(t *testing.T, g guided, stop int, leave func(guided), beats []guide.Beat, claims []claim) (all []showing) {
	t.Helper()
	playStretch(t, g, stop, leave, func() {
		text, now := g.Caption().Text, g.player.View.Now
		if all == nil || all[len(all)-1].text != text {
			all = append(all, showing{text: text, passed: map[string]bool{}})
		}
		i := len(all) - 1
		if i >= len(beats) || text != beats[i].Text {
			t.Fatalf("at %v, caption %d is %q, want only the beats %v in turn", now, i+1, text, beats)
		}
		if !allHold(t, g.player, claims[i].states) {
			t.Fatalf("at %v, the caption says %q, but %q is false", now, text, claims[i].states)
		}

		s := &all[i]
		s.ticks++
		for _, fact := range factsOf(claims[i].passing) {
			s.passed[fact] = s.passed[fact] || holds(t, g.player, fact)
		}
		if s.eventAt == 0 && allHold(t, g.player, claims[i].event) {
			s.eventAt = now
			s.leadTicks = s.ticks
		}
		if now == beats[i].Until {
			s.pauseTicks++
		}
	})
	return all
}

func checkShowing(t *testing.T, s showing, b guide.Beat) {
	t.Helper()
	const second = playback.TicksPerSecond
	readingTicks := len(strings.Fields(s.text)) * second / 5
	if b.Still {
		if want := readingTicks + 5*second; s.ticks < want {
			t.Errorf("%q is shown for %d ticks, want at least %d to read it and check it against the picture", s.text, s.ticks, want)
		}
		return
	}

	for fact, passed := range s.passed {
		if !passed {
			t.Errorf("%q: %q is never true, want it to happen under this caption", s.text, fact)
		}
	}
	if earliest := b.Until - netsim.Time(3*time.Millisecond); s.eventAt < earliest || s.eventAt > b.Until {
		t.Errorf("%q: the event happens at %v (0 is never), want it from %v to %v", s.text, s.eventAt, earliest, b.Until)
	}
	if want := second * 3 / 4; s.leadTicks < want {
		t.Errorf("%q: the event happens after %d ticks, want at least %d", s.text, s.leadTicks, want)
	}
	if s.ticks < readingTicks {
		t.Errorf("%q is shown for %d ticks, want at least %d to read it", s.text, s.ticks, readingTicks)
	}
	if b.Decisive && s.pauseTicks < second {
		t.Errorf("%q: the run pauses for %d ticks at the decisive event, want at least %d", s.text, s.pauseTicks, second)
	}
}

func TestEachBeatShowsItsEventUnderATrueCaption(t *testing.T) {
	ways := map[string]func(guided){
		"Next": pressNext,
		"Play": func(g guided) {
			g.Questions.SkipBefore(g.Current() + 1)
			g.player.Toggle()
		},
	}
	for _, file := range builtInLessons() {
		g := openLesson(t, builtin.Code(), file)
		for stop := range g.Stops() {
			name := fmt.Sprint(file.Name, " ", stop+1)
			beats := guide.BeatsAfter(file.Name, stop)
			if len(claims[name]) != len(beats) {
				t.Fatalf("%s has %d beats and %d claims, want a claim for each beat", name, len(beats), len(claims[name]))
			}

			for way, leave := range ways {
				if beats == nil || (way == "Play" && g.Future(stop) != g.Future(stop+1)) { // Play stays in its future
					continue
				}
				t.Run(name+" "+way, func(t *testing.T) {
					shown := watchBeats(t, g, stop, leave, beats, claims[name])
					expect.Len(t, "the captions", shown, len(beats))
					for i, s := range shown {
						checkShowing(t, s, beats[i])
					}
				})
			}
		}
	}
}

// The words by which a caption tells the user to watch a kind of message.
var (
	announcesVotes   = regexp.MustCompile(`(?i)watch.* (win|elect|votes?|try)\b`)
	announcesRequest = regexp.MustCompile(`(?i)watch.* C\d (send|append)`)
	announcesEntries = regexp.MustCompile(`(?i)watch (S\d|it) (copy|send)`)
	announcesLog     = regexp.MustCompile(`the (whole )?log\.`)
)

// ticksToFollow returns the least time for which m must move under the caption, or 0 if the caption doesn't announce it.
func ticksToFollow(caption string, m *cluster.MessageView) int {
	const glance = playback.TicksPerSecond * 2 / 5
	switch q := m.Payload.(type) {
	case *raft.RequestVote, *raft.RequestVoteReply:
		if announcesVotes.MatchString(caption) {
			return glance
		}
	case *kv.Request:
		if announcesRequest.MatchString(caption) {
			return glance
		}
	case *raft.AppendEntries:
		isWholeLog := q.PrevIndex == 0 && len(q.Entries) > 1
		if isWholeLog && announcesLog.MatchString(caption) {
			return playback.TicksPerSecond
		}
		if len(q.Entries) > 0 && announcesEntries.MatchString(caption) {
			return glance
		}
	}
	return 0
}

// trip is a message that a caption announces.
type trip struct {
	caption, message string
	wantTicks        int
}

// announcedTrips returns the messages in flight that b announces, and that arrive before it ends.
func announcedTrips(v *cluster.View, b guide.Beat) (all []trip) {
	for _, m := range v.InFlight {
		to := v.Server(m.To.Server)
		arrives := to != nil && to.Up && !v.IsCut(m.From, m.To) && m.Due <= b.Until
		if want := ticksToFollow(b.Text, &m); want > 0 && arrives {
			all = append(all, trip{b.Text, fmt.Sprintf("%T from %v to %v, sent at %v", m.Payload, m.From, m.To, m.Sent), want})
		}
	}
	return all
}

func TestTheMessagesThatABeatAnnouncesAreSlowEnoughToFollow(t *testing.T) {
	for _, file := range builtInLessons() {
		g := openLesson(t, builtin.Code(), file)
		for stop := range g.Stops() {
			beats := guide.BeatsAfter(file.Name, stop)
			if beats == nil {
				continue
			}

			ticks := map[trip]int{}
			playStretch(t, g, stop, pressNext, func() {
				text := g.Caption().Text
				shown := slices.IndexFunc(beats, func(b guide.Beat) bool { return b.Text == text })
				for _, tr := range announcedTrips(&g.player.View, beats[shown]) {
					ticks[tr]++
				}
			})
			for tr, got := range ticks {
				if got < tr.wantTicks {
					t.Errorf("%s, %q: the %s is shown for %d ticks, want at least %d", file.Name, tr.caption, tr.message, got, tr.wantTicks)
				}
			}
		}
	}
}

// result is what a lesson shows of the arrival that ends a beat.
type result struct {
	flightTicks int // for which the message moved
	holdTicks   int // from its arrival to the end of the beat's pause
}

// watchLastArrivals plays a stretch, and returns the last arrival of each beat that ends with one.
func watchLastArrivals(t *testing.T, g guided, stop int, beats []guide.Beat) map[string]result {
	t.Helper()
	const justBefore = netsim.Time(3 * time.Millisecond)
	results := map[string]result{}
	due := map[string]netsim.Time{}
	playStretch(t, g, stop, pressNext, func() {
		v, text := &g.player.View, g.Caption().Text
		b := beats[slices.IndexFunc(beats, func(b guide.Beat) bool { return b.Text == text })]
		endsBeat := func(m cluster.MessageView) bool { return m.Due <= b.Until && m.Due >= b.Until-justBefore }
		r := results[text]
		if i := slices.IndexFunc(v.InFlight, endsBeat); i >= 0 {
			due[text] = v.InFlight[i].Due
			r.flightTicks++
		} else if due[text] > 0 && v.Now <= b.Until {
			r.holdTicks++
		}
		results[text] = r
	})
	return results
}

func TestEachLessonHasADecisiveMessageThatIsSlowAndHeld(t *testing.T) {
	const second = playback.TicksPerSecond
	for _, file := range builtInLessons() {
		g := openLesson(t, builtin.Code(), file)
		decisive := 0
		for stop := range g.Stops() {
			beats := guide.BeatsAfter(file.Name, stop)
			if beats == nil {
				continue
			}
			results := watchLastArrivals(t, g, stop, beats)
			for _, b := range beats {
				r := results[b.Text]
				if !b.SlowsMessage || r.flightTicks == 0 { // its event may be a fault
					continue
				}
				decisive++
				if want := second * 7 / 5; r.flightTicks < want {
					t.Errorf("%s, %q: the last message moves for %d ticks, want at least %d", file.Name, b.Text, r.flightTicks, want)
				}
				if r.holdTicks < second {
					t.Errorf("%s, %q: the result is held for %d ticks, want at least %d", file.Name, b.Text, r.holdTicks, second)
				}
			}
		}
		if decisive == 0 {
			t.Errorf("%s has no beat that ends with a decisive message, want at least one", file.Name)
		}
	}
}

func TestAWipedDiskIsShownBeforeTheCrashAtTheSameInstant(t *testing.T) {
	g := openLesson(t, builtin.Code(), lessonNamed("lesson-14"))
	ticks := 0
	playStretch(t, g, 0, pressNext, func() {
		if allHold(t, g.player, "s2 log empty, s1 up") {
			ticks++
		}
	})
	if want := playback.TicksPerSecond * 3 / 2; ticks < want {
		t.Errorf("S1 crashes %d ticks after S2's disk fails, want at least %d", ticks, want)
	}
}

// giveaways maps each question that follows a beat, by lesson and 1-based stop, to words that would hint at its answer.
var giveaways = map[string]string{
	"lesson-1 6":  `majority|need|three|half`,
	"lesson-1 8":  `majority|need|three|side`,
	"lesson-2 4":  `win|majority|split|nobody`,
	"lesson-2 6":  `win|majority|split|nobody|forever`,
	"lesson-3 5":  `step|refus|later term|follower`,
	"lesson-5 7":  `S6|vote`,
	"lesson-6 4":  `overwr|lost|lose|safe|commit|disk`,
	"lesson-6 7":  `refus|up to date|safe|two votes|can't win`,
	"lesson-10 6": `win|old|both|major`,
	"lesson-11 7": `harm|waste|resend|guess`,
	"lesson-12 4": `snapshot`,
	"lesson-12 6": `session|recogni`,
	"lesson-14 3": `win|vote|payment|forg`,
	"lesson-14 5": `alone|majority|nobody`,
}

func TestNoBeatAnswersALaterQuestion(t *testing.T) {
	for _, file := range builtInLessons() {
		var earlier []guide.Beat
		for stop, s := range openLesson(t, builtin.Code(), file).Stops() {
			name := fmt.Sprint(file.Name, " ", stop+1)
			if s.Ask != nil && earlier != nil {
				words := regexp.MustCompile("(?i)" + giveaways[name]) // a question without an entry matches everything
				for _, b := range earlier {
					if words.MatchString(b.Text) {
						t.Errorf("%s asks %q after the caption %q, want none of the words %q before it", name, s.Text, b.Text, giveaways[name])
					}
				}
			}
			earlier = append(earlier, guide.BeatsAfter(file.Name, stop)...)
		}
	}
}

func TestNoNoteAppearsWhileAnOverwriteIsMoving(t *testing.T) {
	const animationTicks = playback.TicksPerSecond * 11 / 10
	for _, file := range builtInLessons() {
		g := openLesson(t, builtin.Code(), file)
		for stop := range len(g.Stops()) - 1 {
			var seen netsim.EventID
			ticksLeft := 0
			playStretch(t, g, stop, pressNext, func() {
				v := &g.player.View
				ticksLeft--
				for _, s := range v.Servers {
					if seen > 0 && s.LastOverwrite.Event > seen {
						ticksLeft = animationTicks
					}
				}
				seen = v.Events
			})
			if ticksLeft > 0 {
				t.Errorf("%s: stop %d appears %d ticks before an overwrite has ended, want it afterwards", file.Name, stop+2, ticksLeft)
			}
		}
	}
}

func TestABeatAfterAQuestionKeepsTheUsersAnswer(t *testing.T) {
	g := openLesson(t, builtin.Code(), lessonNamed("lesson-6"))
	playStretch(t, g, 3, pressNext, func() {
		if got, want := g.Caption().More, []string{"Your answer: No disk has to fail"}; !slices.Equal(got, want) {
			t.Fatalf("at %v, the lines below the caption are %q, want %q", g.player.View.Now, got, want)
		}
	})
}

func TestAStillBeatStaysWhileTheUserPauses(t *testing.T) {
	g := openLesson(t, builtin.Code(), lessonNamed("lesson-5"))
	want := guide.BeatsAfter("lesson-5", 4)[1].Text
	playStretch(t, g, 4, pressNext, func() {
		if g.Caption().Text == want {
			g.player.Toggle()
			g.Interrupt()
		}
	})
	expect.Equal(t, "the caption", g.Caption().Text, want)
	expect.Len(t, "the circled servers", g.Picture.Focus().Servers, 4)

	g.JumpTo(4)
	for g.player.ContinueSeek() {
	}
	expect.Equal(t, "the caption at the stop before it", g.Caption().Text, g.Stops()[4].Text)
}

func TestAStudentsRaftGetsNoBeats(t *testing.T) {
	code := builtin.Code()
	code.Raft.Name = "mine"
	g := openLesson(t, code, lessonNamed("lesson-6"))
	playStretch(t, g, 1, pressNext, func() {
		if got, want := g.Caption().Text, "Watch S5 crash, and S1 return with its entry 2."; got != want {
			t.Fatalf("at %v, the caption is %q, want %q", g.player.View.Now, got, want)
		}
	})
}

// The timetables of one stretch would never reach the end of a later one.
func TestPlayReachesTheNextStopAfterAJumpAndAChangeOfSpeed(t *testing.T) {
	const ticks = 20 * playback.TicksPerSecond
	g := openLesson(t, builtin.Code(), lessonNamed("lesson-1"))
	g.Questions.SkipBefore(len(g.Stops()))
	playFrom := func(at time.Duration) {
		g.player.JumpToTime(netsim.Time(at), playback.Arrival{})
		for g.player.ContinueSeek() {
		}
		g.player.Playing = true
	}

	playFrom(200 * time.Millisecond)
	g.Advance(time.Millisecond, playback.Auto)
	playFrom(700 * time.Millisecond)
	g.Advance(time.Millisecond, playback.Fastest)
	for tick := 0; tick < ticks && g.player.Playing; tick++ {
		g.Advance(time.Millisecond, playback.Auto)
	}
	expect.Equal(t, "the guide is at stop 10 after twenty seconds", g.At(9), true)
}
