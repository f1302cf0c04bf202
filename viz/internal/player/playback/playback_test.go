package playback

import (
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster/travel"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/widget/widgettest"
)

// recorder is an owner that records its texts.
type recorder struct {
	said     []string
	explains bool
}

func (*recorder) Halted()                     {}
func (*recorder) Jumped()                     {}
func (*recorder) Settled()                    {}
func (*recorder) ShowsStory() bool            { return false }
func (*recorder) NeedsAnswer()                {}
func (r *recorder) Say(text string, _ bool)   { r.said = append(r.said, text) }
func (r *recorder) ShowError(title, _ string) { r.said = append(r.said, title) }
func (r *recorder) ExplainsViolations() bool  { return r.explains }

// twoLeaders violates election safety at 1.1 s.
const twoLeaders = `servers 3
without majority-to-win pre-vote
workload none
election 5s..6s
at 1s partition s1 | s2 s3
at 1.1s timeout s1 s2
`

const second = netsim.Time(time.Second)

func load(t *testing.T, text string, budget int) (*Player, *recorder) {
	t.Helper()
	run, err := Open(builtin.Code(), widgettest.Parse(t, text), travel.Options{})
	if err != nil {
		t.Fatalf("opening the scenario %q: %v", text, err)
	}
	owner := new(recorder)
	p := NewPlayer(owner, budget)
	p.Load(run)
	return p, owner
}

// finishSeek returns the number of ticks that the seek takes.
func finishSeek(p *Player) (ticks int) {
	for p.ContinueSeek() {
		ticks++
	}
	return ticks
}

func TestAFastForwardStopsAtAViolationAndAJumpPassesIt(t *testing.T) {
	p, _ := load(t, twoLeaders, 100)
	p.FastForward(2*second, false)
	finishSeek(p)
	if !p.Alarm {
		t.Fatalf("the fast-forward ends at %v without an alarm, want one at 1.1s, when two servers lead one term", p.View.Now)
	}
	expect.Equal(t, "playing after the fast-forward", p.Playing, false)
	expect.Equal(t, "the fast-forward's last event, which should be the violation", p.View.Events, p.Violation().Event)
	violation := p.View.Events
	p.JumpToEvent(1, Arrival{})
	finishSeek(p)
	p.JumpToTime(2*second, Arrival{})
	finishSeek(p)
	expect.Equal(t, "the alarm is raised after a jump past the violation", p.Alarm, false)
	expect.Equal(t, "the time after a jump past the violation", p.View.Now, 2*second)
	if p.Violations == 0 {
		t.Error("Violations = 0 after a jump past the violation, want it counted")
	}
	p.JumpToEvent(violation, Arrival{Plays: true})
	finishSeek(p)
	expect.Equal(t, "the alarm is raised after a jump to the violation", p.Alarm, true)
	expect.Equal(t, "playing after a jump to the violation", p.Playing, false)
}

func TestAnExplainedViolationRaisesNoAlarm(t *testing.T) {
	p, owner := load(t, twoLeaders, 100)
	owner.explains = true
	p.Toggle()
	p.AdvanceTo(2*second, MaxEvents)
	if p.Violations == 0 {
		t.Error("Violations = 0 after two servers led one term, want it counted")
	}
	expect.Equal(t, "Alarm after the explained violation", p.Alarm, false)
	expect.Equal(t, "Playing after the explained violation", p.Playing, true)
}

func TestALongJumpEitherArrivesOrIsCancelled(t *testing.T) {
	for _, want := range []string{"arrived", "cancelled"} {
		t.Run(want, func(t *testing.T) {
			p, _ := load(t, widgettest.LeaderScenario, 20)
			got := ""
			p.JumpToTime(2*second, Arrival{Arrived: func() { got += "arrived" }, Cancelled: func() { got += "cancelled" }})
			if !p.Jumping() {
				t.Fatal("a jump of 2 s has ended at once, want a budget of 20 to spread it over several ticks")
			}
			if want == "cancelled" {
				p.Cancel()
			}
			finishSeek(p)
			expect.Equal(t, "the callbacks that the jump called", got, want)
			expect.Equal(t, "Arrived() of the "+want+" jump", p.Arrived(), want == "arrived")
		})
	}
}

func TestAFastForwardStopsAtTheEventLimit(t *testing.T) {
	p, owner := load(t, widgettest.LeaderScenario, 100)
	p.FastForward(netsim.Time(24*time.Hour), false)
	p.seek.lastEvent = 2000
	finishSeek(p)
	expect.Equal(t, "playing at the event limit", p.Playing, false)
	if expect.Len(t, "the player's messages at the event limit", owner.said, 1) {
		expect.Contains(t, "the message about the time reached", owner.said[0], p.World.Now().Duration().String())
	}
}
