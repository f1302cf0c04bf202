package voice_test

import (
	"strings"
	"testing"
	"time"

	"raftarium/netsim/cluster"
)

// longestTimeout returns the true length of the longest election timeout of a server.
func (p *player) longestTimeout(s *cluster.ServerView) time.Duration {
	return s.Clock.True(p.view.Timing.ElectionMax)
}

func TestSlowVotesAreBlamedOnlyIfTheyOutlastTheDriftingTimeouts(t *testing.T) {
	for steps, obstacle := range map[string]string{
		"clock all -90%; latency 400ms": "",
		"clock all -50%; latency 160ms": "",
		"clock all -50%; latency 400ms": "600 ms.",
		"clock all +900%; latency 30ms": " 30 ms.",
	} {
		t.Run(steps, func(t *testing.T) {
			p := newPlayer(t, "")
			p.do("1s; crash leader; " + steps)
			p.do("3s")
			switch {
			case obstacle == "" && (p.said("a vote takes") || p.said("A vote needs")):
				p.fail("a caption blames slow votes, want none to, because the slow clocks stretch the election timeout beyond a round trip")
			case !p.said(obstacle):
				p.fail("no caption contains %q, want one that blames slow votes and gives this as the longest election timeout", obstacle)
			}
		})
	}
}

func TestAStallWithoutAKnownObstacleSaysWhoWaits(t *testing.T) {
	for _, c := range []struct{ header, steps, want string }{
		{figure2, "crash s1; without retry-election; timeout s2 s3 s4 s5", "No server leads, and C1 has waited over 1 s for A."},
		{"without retry-elsewhere\n", "put c1 y 1; 1s; transfer s2; 1s; crash s1", "S2 leads term 2, but C1 has waited over 1 s for A."},
		{figure2, "disk 1m", "S1 leads term 1, but C1 has waited over 1 s for A."},
		{figure2, "disk 400ms; crash s1", "No server leads, and C1 has waited over 1 s for A."},
		{figure2, "crash s4 s5; wipe s3; restart s3", "S1 leads term 1, but C1 has waited over 1 s for A."},
	} {
		t.Run(c.steps, func(t *testing.T) {
			p := newPlayerOf(t, c.header, checksStalls)
			p.do("timeout s1; 1s; " + c.steps + "; append c1 x A")
			s, stalled := p.watchStall()
			if !stalled {
				p.fail("the run makes progress, want C1's Append to stay uncommitted")
			}
			if s.unrelated != "" {
				p.fail("a caption says %q while nothing commits, want only captions about the wait", s.unrelated)
			}
			p.expectSaid(c.want)
		})
	}
}

// S1 leads in each case, before the steps.
func TestAStallNamesItsOwnObstacle(t *testing.T) {
	for _, c := range []struct{ header, steps, want string }{
		{figure2, "pause s1; latency 400ms", "No running server leads: a vote takes about 800 ms, and a timeout at most 300 ms. Press More."},
		{figure2, "pause s1; loss 100%", "No running server leads, and the network loses every message. Press More"},
		{"", "pause s1; loss 100%", "No running server leads, and the network loses every message. Press More"},
		{figure2, "pause s1; partition s4 s5 | s1 s2 s3", "a majority: 1 of 5 servers is paused and links are cut. Press Heal."},
		{figure2, "pause s1; crash s4 s5", "a majority: 2 of 5 servers are down and 1 is paused. Resume S1."},
		{"election 150ms\n" + figure2, "crash s1; timeout s2 s3 s4 s5", "all election timeouts are equal, so ties are likely."},
		{"", "latency 10ms; demote s2 joint; 15ms; crash s1 s2 s3", " has a majority of both the old and the new voters. Restart a server."},
		// Only the old voters lack a majority, and the cut makes no difference.
		{"", "latency 10ms; cut c1 s2; demote s4 s5 joint; 15ms; crash s1 s4 s5", "the new voters. Restart a server."},
		{figure2, "remove s4 s5 joint; crash s2 s3", "it reaches only 1 of the 3 new voters"},
		{figure2, "remove s4 s5 joint; crash s3 s4 s5", "it reaches only 2 of the 5 old voters"},
	} {
		t.Run(c.steps, func(t *testing.T) {
			p := newPlayer(t, c.header)
			p.do("timeout s1; 1s; " + c.steps + "; fire 3 x; 3s")
			if !strings.Contains(p.sentence.Text, c.want) {
				p.fail("the caption doesn't name the obstacle, want %q in it", c.want)
			}
		})
	}
}
