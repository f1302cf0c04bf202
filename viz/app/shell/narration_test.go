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
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/player/setup"
	"raftarium/viz/scene"
)

// This file checks how well the caption and the Auto speed follow a run in motion. Times are real time.

// boldLine returns the bold words above the cluster: the tip's verdict, or else the caption without its proposal.
func (r *rig) boldLine() string {
	if tip := r.currentTip(); tip.Exists() {
		return tip.Verdict
	}
	return proposalAtEnd.ReplaceAllString(r.currentCaption().Text, "")
}

var proposalAtEnd = regexp.MustCompile(` (Press|Restart|Resume) [^.]*\.$`)

// narration holds the measurements of some random visits.
type narration struct {
	ticks, crawlingTicks int
	suddenChanges        int // of the speed, by a factor of 3 in one tick, without an action
	shown, unread        int // captions
	wins, untoldWins     int
	challengeLags        []time.Duration // from a candidacy against a leader until the headline names the candidate
	repairs              []time.Duration // from the last repair until all clients are done
}

// awaitedNews is an event that the headline has yet to report.
type awaitedNews struct {
	at      time.Duration
	isWin   bool // otherwise it's a challenge to the leader
	mention *regexp.Regexp
}

// visitor plays free play at random, and adds its measurements to a narration.
type visitor struct {
	*listener
	*narration
	dice *rand.Rand

	actedAt, nextAction time.Duration
	repairedAt          time.Duration // 0 unless the visitor is waiting for the clients after a repair
	awaited             []awaitedNews

	// The state after the previous tick.
	servers []cluster.Glance
	step    time.Duration // the virtual time that it covered
	text    string
	shownAt time.Duration
	wasTip  bool
}

func (v *visitor) isWhole() bool { return len(v.rig.view.Network.Cuts) == 0 && v.rig.allUp() }

// act takes a plausible action, and decides how long to watch its effects.
func (v *visitor) act() {
	r := v.rig
	choices := []string{"fire", "fire", "fire"}
	if len(r.view.Network.Cuts) > 0 {
		choices = append(choices, "heal", "heal", "heal")
	} else if r.leader() != raft.None {
		follower := serverWord(r.follower(v.dice.IntN(4)))
		choices = append(choices, "partition", "partition", "isolate "+follower, "cut "+serverWord(r.leader())+" "+follower)
	}
	if !r.allUp() {
		choices = append(choices, "restart all", "restart all")
	}
	if r.leader() != raft.None {
		choices = append(choices, "crash", "lose")
	}

	wasWhole := v.isWhole()
	if choice := choices[v.dice.IntN(len(choices))]; strings.Contains(choice, " ") {
		r.mustDo(choice)
	} else {
		r.Apply(command(choice).intent(r.model))
	}

	const fairChance = 4 * time.Second
	for _, news := range v.awaited {
		if news.isWin && v.now-news.at > fairChance {
			v.untoldWins++
		}
	}
	v.awaited = nil
	v.actedAt = v.now
	v.nextAction = v.now + 2*time.Second + time.Duration(v.dice.Int64N(int64(16*time.Second)))
	if !wasWhole && v.isWhole() && !v.idle() {
		v.repairedAt = v.now
	}
}

func (v *visitor) measureSpeed(step time.Duration) {
	const crawl = 3 * time.Millisecond / TicksPerSecond // a message seems to stand still
	v.ticks++
	if step < crawl {
		v.crawlingTicks++
	}
	followsAction := v.now-v.actedAt <= tickTime
	if v.step > 0 && !followsAction && max(step, v.step) >= 3*min(step, v.step) {
		v.suddenChanges++
	}
	v.step = step
}

func (v *visitor) awaitElections() {
	r := v.rig
	isolatesNobody := len(r.view.Network.Cuts) <= 2
	for i, was := range v.servers {
		id := raft.ID(i + 1)
		now := r.player.World.Glance(id)
		v.servers[i] = now
		switch {
		case now.Up && now.Role == raft.Leader && was.Role != raft.Leader:
			v.wins++
			v.awaited = append(v.awaited, awaitedNews{v.now, true, regexp.MustCompile(fmt.Sprintf(`S%d wins term %d\b`, id, now.Term))})
		case now.Role == raft.Candidate && now.Term > was.Term && isolatesNobody && r.leader() != raft.None:
			v.awaited = append(v.awaited, awaitedNews{v.now, false, regexp.MustCompile(fmt.Sprintf(`S%d[^.]*(asks|behind|wins)`, id))})
		}
	}
}

func (v *visitor) readHeadline() {
	text := v.rig.boldLine()
	firstSentence := func(s string) string { return strings.Split(s+" ", ". ")[0] } // later ones may follow the picture
	if firstSentence(text) != firstSentence(v.text) {
		if v.text != "" && v.actedAt <= v.shownAt && !v.wasTip {
			v.shown++
			if v.now-v.shownAt+200*time.Millisecond < timeToRead(v.text) {
				v.unread++
			}
		}
		v.shownAt = v.now
	}
	v.text = text
	v.wasTip = v.rig.currentTip().Exists()

	v.awaited = slices.DeleteFunc(v.awaited, func(news awaitedNews) bool {
		isTold := news.mention.MatchString(text)
		if isTold && !news.isWin {
			v.challengeLags = append(v.challengeLags, v.now-news.at)
		}
		return isTold
	})
}

// visit plays for two minutes. After a repair, the visitor waits for the clients.
func (v *visitor) visit() {
	for v.now < 2*time.Minute {
		if v.now >= v.nextAction && v.repairedAt == 0 {
			v.act()
		}
		before := v.rig.view.Now
		v.rig.model.tick()
		v.now += tickTime

		v.measureSpeed(v.rig.view.Now.Sub(before))
		v.awaitElections()
		if v.ticks%6 == 0 {
			v.readHeadline()
		}
		if v.repairedAt != 0 && v.idle() {
			v.repairs = append(v.repairs, v.now-v.repairedAt)
			v.repairedAt = 0
			v.nextAction = max(v.nextAction, v.now+3*time.Second)
		}
	}
}

// percentile returns 0 for an empty list.
func percentile(list []time.Duration, percent int) time.Duration {
	if len(list) == 0 {
		return 0
	}
	return slices.Sorted(slices.Values(list))[(len(list)-1)*percent/100].Round(time.Second / 10)
}

// With -v, the test prints its measurements.
func TestTheCaptionAndAutoFollowRandomVisits(t *testing.T) {
	visits := slow.Count(2, 8)
	var n narration
	for seed := range uint64(visits) {
		v := visitor{listener: listenToFreePlay(t, seed+1), narration: &n, dice: rand.New(rand.NewPCG(seed, 182))}
		v.servers = make([]cluster.Glance, len(v.rig.view.Servers))
		v.nextAction = 10 * time.Second
		v.visit()
	}

	for _, m := range []struct {
		name       string
		got, limit float64
	}{
		{"sudden changes of speed in a visit", float64(n.suddenChanges) / float64(visits), 2},
		{"ticks at a crawl, in percent", 100 * float64(n.crawlingTicks) / float64(n.ticks), 14},
		{"captions gone before they are read, in percent", 100 * float64(n.unread) / float64(n.shown), 8},
		{"wins that are never told, in percent", 100 * float64(n.untoldWins) / float64(n.wins), 3},
		{"seconds until a challenge to the leader is told, 95th percentile", percentile(n.challengeLags, 95).Seconds(), 1.5},
		{"seconds from a repair until the clients are done, median", percentile(n.repairs, 50).Seconds(), 15},
		{"seconds from a repair until the clients are done, 95th percentile", percentile(n.repairs, 95).Seconds(), 30},
	} {
		t.Logf("%s: %.1f", m.name, m.got)
		if m.got > m.limit {
			t.Errorf("%s: got %.1f in %d visits, want at most %v", m.name, m.got, visits, m.limit)
		}
	}
}

// untilHeadline plays until the headline matches a pattern.
func (l *listener) untilHeadline(pattern string) {
	l.rig.t.Helper()
	re := regexp.MustCompile(pattern)
	l.until("a headline that matches "+pattern, func() bool { return re.MatchString(l.rig.boldLine()) })
}

func TestAnOfferShrinksToALinkForTheElectionAndTheCatchUp(t *testing.T) {
	for _, size := range slow.OneIn(2, []draw.Point{laptop, handset}) {
		t.Run(fmt.Sprint("size ", size), func(t *testing.T) {
			r := open(t, size).lead()
			l := &listener{rig: r}
			r.perform("isolate s1 s2", "fire 5 x", "1s", "heal")
			r.player.Playing = true
			l.untilHeadline("^A returning server made")
			r.Layout()
			r.checkCardTextFits("tip")
			for _, pattern := range []string{"log is behind", "timer runs out", "wins term", `S\d lacked .* S\d lacked`, "Both have them now"} {
				l.untilHeadline(pattern)
				r.Layout()
				expect.Equal(t, "at "+pattern+": a tip covers the caption", r.showsTip(), false)
				r.find("tip/next", "the extensions")
			}

			r.pressNodes("tip/close")
			r.Layout()
			expect.Equal(t, "after tip/close: the link is gone", r.tree.Find("tip/next") == nil, true)
		})
	}
}

func TestALostReplysTipRelaysAnElection(t *testing.T) {
	l := listenToFreePlay(t, setup.FreePlaySeed)
	l.rig.perform("1s", "crash leader", "lose reply")
	l.rig.player.Playing = true
	for _, pattern := range []string{"timer runs out", "wins term 2", "The next reply will be lost"} {
		l.untilHeadline(pattern)
		expect.Equal(t, "at "+pattern+": the tip's button", l.rig.currentTip().Next.Label, "Fire 5 Appends")
	}
}

// After an action, Auto hurries through timeouts, and must still slow down in time for the retry.
func TestALostReplysTipShowsTheRetryInFlight(t *testing.T) {
	l := listenToFreePlay(t, setup.FreePlaySeed)
	l.rig.perform("1s", "lose reply", "append c1 x A")
	l.rig.player.Playing = true
	l.untilHeadline("C1 retries A")
	start := l.now
	l.untilHeadline("only once")
	if got, want := l.now-start, 2*time.Second/3; got < want {
		t.Errorf("the tip shows the retry for %v, want at least %v", got, want)
	}
}

func TestALostReplysTipReleasesItsFramesOnceRead(t *testing.T) {
	l := listenToFreePlay(t, setup.FreePlaySeed)
	l.rig.perform("1s", "lose reply", "append c1 x A")
	l.rig.player.Playing = true
	l.untilHeadline("only once")
	tip := l.rig.currentTip()
	isReleased := func() bool { return len(l.rig.currentTip().Marks) == 0 }
	if got, want := l.until("the end of the frames", isReleased), timeToRead(tip.Verdict+tip.Reason); got < want {
		t.Errorf("the frames stay for %v, want at least %v, the time to read the tip", got, want)
	}
	expect.Equal(t, "the tip without its frames", l.rig.currentTip().Verdict, tip.Verdict)
}

func TestAPointerThatRestsOnALinkDoesNotSlowTime(t *testing.T) {
	for _, action := range []string{"loss 0%", "cut s4 s1"} {
		t.Run(action, func(t *testing.T) {
			r := open(t, laptop).lead()
			r.perform("1s", action)
			r.Layout()
			from, to := r.position(int(r.leader())), r.position(1)
			resting := mouse(draw.Point{X: (from.X + to.X) / 2, Y: (from.Y + to.Y) / 2}, false, false, false)
			r.do(resting)
			r.player.Playing = true
			for end := r.view.Now.Add(r.view.Timing.Heartbeat); r.view.Now < end; {
				r.do(resting)
				r.Layout()
				if r.speed() == hoverSpeed {
					t.Fatalf("at %v, the resting pointer slows time down for %q, want the speed unchanged", r.view.Now, r.hover.ID())
				}
			}
		})
	}
}

func TestPointingAtALostMessageDoesNotSlowTime(t *testing.T) {
	r := open(t, laptop).lead()
	r.perform("isolate leader", "100ms")
	r.player.Playing = true
	r.hover = scene.ThingMessage(r.view.Lost[0].ID)
	expect.Equal(t, "the speed", r.speed(), r.settings.Speed)
}
