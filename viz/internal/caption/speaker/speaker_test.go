package speaker_test

import (
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/caption/speaker"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/widget/widgettest"
)

// quietOwner owns a player, and shows nothing.
type quietOwner struct{}

func (*quietOwner) Halted()                  {}
func (*quietOwner) Jumped()                  {}
func (*quietOwner) Settled()                 {}
func (*quietOwner) Say(string, bool)         {}
func (*quietOwner) ShowError(_, _ string)    {}
func (*quietOwner) ShowsStory() bool         { return false }
func (*quietOwner) NeedsAnswer()             {}
func (*quietOwner) ExplainsViolations() bool { return false }

// playerWithLeader returns a paused player whose cluster has a leader.
func playerWithLeader(t *testing.T) *playback.Player {
	t.Helper()
	run, err := playback.Open(builtin.Code(), widgettest.Parse(t, widgettest.LeaderScenario), travel.Options{})
	if err != nil {
		t.Fatalf("opening LeaderScenario: %v", err)
	}
	p := playback.NewPlayer(new(quietOwner), 1000)
	p.Load(run)
	p.AdvanceTo(netsim.Time(500*time.Millisecond), playback.MaxEvents)
	return p
}

func TestTheCaptionChangesWithAJumpInTime(t *testing.T) {
	var s speaker.Speaker
	in := speaker.In{Player: playerWithLeader(t)}
	first, end := s.Caption(in), in.Player.View.Now
	in.Player.JumpToEvent(1, playback.Arrival{})
	switch s.Caption(in).Text {
	case first.Text:
		t.Errorf("after a jump from 500 ms to the start, the caption is still %q, want a new one", first.Text)
	case "":
		t.Error("after a jump from 500 ms to the start, the caption is empty, want a sentence")
	}
	in.Player.JumpToTime(end, playback.Arrival{})
	expect.Equal(t, "the caption after the jump back to 500 ms", s.Caption(in).Text, first.Text)
}

func TestAutoSpeedPausesAfterAPartitionButNotACrash(t *testing.T) {
	for line, want := range map[string]bool{"partition s1 s2 | s3 s4 s5": true, "isolate s1": true, "crash s2": false} {
		t.Run(line, func(t *testing.T) {
			var s speaker.Speaker
			p := playerWithLeader(t)
			p.Toggle()
			action, err := script.ParseAction(line)
			if err == nil {
				_, err = p.Travel.Act(action)
			}
			if err != nil {
				t.Fatalf("performing %q: %v", line, err)
			}
			p.Refresh()
			s.WaitAfter(p, action)
			expect.Equal(t, "Speaker.Waits after "+line, s.Waits(p), want)
			expect.Equal(t, "Player.Playing after "+line, p.Playing, !want)
			s.Resume(p)
			expect.Equal(t, "Speaker.Waits after "+line+" and Resume", s.Waits(p), false)
			expect.Equal(t, "Player.Playing after "+line+" and Resume", p.Playing, true)
		})
	}
}
