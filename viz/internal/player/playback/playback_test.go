package playback

import (
	"strings"
	"testing"
	"time"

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
		t.Fatal(err)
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
	if !p.Alarm || p.Playing || p.Violation().Event != p.View.Events {
		t.Fatalf("at %v: alarm %v, playing %v", p.View.Now, p.Alarm, p.Playing)
	}
	violation := p.View.Events
	p.JumpToEvent(1, Arrival{})
	finishSeek(p)
	p.JumpToTime(2*second, Arrival{})
	finishSeek(p)
	if p.Alarm || p.View.Now != 2*second || p.Violations == 0 {
		t.Errorf("a jump ends at %v with the alarm %v and %d violations", p.View.Now, p.Alarm, p.Violations)
	}
	p.JumpToEvent(violation, Arrival{Plays: true})
	finishSeek(p)
	if !p.Alarm || p.Playing {
		t.Error("a jump to the violation itself raises no alarm")
	}
}

func TestAnExplainedViolationRaisesNoAlarm(t *testing.T) {
	p, owner := load(t, twoLeaders, 100)
	owner.explains = true
	p.Toggle()
	p.AdvanceTo(2*second, MaxEvents)
	if p.Violations == 0 || p.Alarm || !p.Playing {
		t.Errorf("%d violations, alarm %v, playing %v", p.Violations, p.Alarm, p.Playing)
	}
}

func TestALongJumpEitherArrivesOrIsCancelled(t *testing.T) {
	for _, want := range []string{"arrived", "cancelled"} {
		p, _ := load(t, widgettest.LeaderScenario, 20)
		got := ""
		p.JumpToTime(2*second, Arrival{Arrived: func() { got += "arrived" }, Cancelled: func() { got += "cancelled" }})
		if !p.Jumping() {
			t.Fatal("the jump ignores the budget")
		}
		if want == "cancelled" {
			p.Cancel()
		}
		finishSeek(p)
		if got != want || p.Arrived() != (want == "arrived") {
			t.Errorf("got %q at %v, want %q", got, p.View.Now, want)
		}
	}
}

func TestAFastForwardStopsAtTheEventLimit(t *testing.T) {
	p, owner := load(t, widgettest.LeaderScenario, 100)
	p.FastForward(netsim.Time(24*time.Hour), false)
	p.seek.lastEvent = 2000
	finishSeek(p)
	if p.Playing || len(owner.said) != 1 || !strings.Contains(owner.said[0], p.World.Now().Duration().String()) {
		t.Errorf("at %v, playing %v, and the owner was told %q", p.World.Now(), p.Playing, owner.said)
	}
}
