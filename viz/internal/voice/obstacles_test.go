package voice_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/voice"
)

// longestTimeout returns the true length of the longest election timeout of a server.
func (p *player) longestTimeout(s *cluster.ServerView) time.Duration {
	return s.Clock.True(p.view.Timing.ElectionMax)
}

func (p *player) shortestTimeout(s *cluster.ServerView) time.Duration {
	return s.Clock.True(p.view.Timing.ElectionMin)
}

// slowsDown reports whether a time is a notable part of a client's timeout, or of a server's.
func (p *player) slowsDown(d time.Duration) bool {
	return 4*d > kv.DefaultClientTiming.Timeout || p.count(func(s *cluster.ServerView) bool { return 4*d > p.shortestTimeout(s) }) > 0
}

// lacksIdleDisks reports whether a server is connected to no majority of disks without a pending write.
func (p *player) lacksIdleDisks(id raft.ID) bool {
	return !p.isMajority(p.count(func(s *cluster.ServerView) bool { return p.connected(id, s) && s.Writing == 0 && !s.DiskFull }))
}

func TestObstaclesOfElectionsFollowTheClocks(t *testing.T) {
	for steps, obstacle := range map[string]string{
		"clock all -90%; latency 400ms": "",
		"clock all -50%; latency 160ms": "",
		"clock all -90%; disk 400ms":    "",
		"clock all -50%; latency 400ms": "600 ms.",
		"clock all +900%; latency 30ms": " 30 ms.",
		"clock all +900%; disk 100ms":   "slow disks delay",
	} {
		t.Run(steps, func(t *testing.T) {
			p := newPlayer(t, "")
			p.do("1s; crash leader; " + steps)
			p.do("3s")
			switch {
			case obstacle == "" && (p.said("a vote takes") || p.said("A vote needs") || p.said("too many disks") || p.said("slow disk")):
				p.fail("a sentence names an obstacle, although the timeouts are long enough")
			case !p.said(obstacle):
				p.fail("no sentence has %q", obstacle)
			}
		})
	}
}

// The slow writes are entries or votes, and the disks become quicker by a different degree.
func TestEarlierWritesAreTheObstacleOfElections(t *testing.T) {
	for seed := range 12 {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			p := newPlayer(t, fmt.Sprintf("seed %d\n%s", seed, []string{"", figure2}[seed%2]))
			writes, quicker := []string{"fire 3 x; 100ms; ", ""}[seed/2%2], []string{"200us", "10ms", "50ms"}[seed/4]
			if writes == "" && seed%2 == 0 { // with pre-vote, a candidate's vote requests wait for its write
				writes = "put c1 x 1; 100ms; "
			}
			p.do("1s; disk 20s; " + writes + "crash leader; 1s; disk " + quicker + "; 4s")
			for range 200 {
				p.do("10ms")
				if p.claim.name != "earlier writes" || p.sentence.Next != voice.NoStep {
					p.fail("the sentence must name the earlier writes, and propose nothing")
				}
			}
		})
	}
}

// S1 leads in each case, before the steps. The sentence must stay with the obstacle.
func TestDelaysAreNamedAsObstacles(t *testing.T) {
	const slowLinks = "latency s2 s3 400ms; latency s2 s4 400ms; latency s2 s5 400ms; latency s3 s4 400ms; latency s3 s5 400ms"
	for _, c := range []struct{ header, steps, want string }{
		{figure2, "crash s1; clock s2 -90%; latency 400ms", "a vote for S3 needs about 800 ms for its round trip. Press More"},
		{figure2, "crash s1; latency 400ms; latency s2 s3 5ms", "needs about 800 ms for its round trip. Press More"},
		{"", "crash s1; " + slowLinks, "needs about 800 ms for its round trip. Press / and enter latency 5ms."},
		{figure2, "disk 250ms; crash s1", "with two disk writes, a vote takes about 511 ms. Press More to speed up the disks."},
		{"", "disk 250ms; crash s1", "with two disk writes, a vote takes about 511 ms. Press More to speed up the disks."},
		{figure2, "disk 70ms; latency 100ms; crash s1", "with two disk writes, a vote takes about 340 ms. Press More to repair the network."},
		{figure2, "put c2 y 1; 1ms; crash s1; latency 30ms; clock s2 +900%", "S2's clock is fast: its timer runs out after only 15 to 30 ms."},
		{"bandwidth 1kbit\n" + figure2, "put c2 y " + strings.Repeat("v", 2000) + "; 100ms; crash s4 s5", "the bandwidth of 1kbit delays"},
		{"bandwidth 1kbit\nelection 30ms..60ms\n", "put c2 y 1", "the bandwidth of 1kbit delays"},
		{"election 150ms\n" + figure2, "crash s1; timeout s2 s3 s4 s5", "all election timeouts are equal, so ties are likely."},
		{figure2, "cut s1 -> c1; cut c1 s2; cut c1 s3; cut c1 s4; cut c1 s5", "C1 still waits. S1 leads term 1, but its link to C1 is cut. Press Heal."},
		{figure2, "disk 1m; get c1 x via s1; 200ms; disk 1ms; latency c1 s1 1m", "S1's commit of C1's Get waits for writes that began while the disks were slow."},
		{figure2, "disk 1m; latency c1 s1 10s", "S1 leads term 1, but a commit takes about 60011 ms with the disk write. Press More to"},
		{"", "latency 10ms; demote s2 joint; 15ms; crash s1 s2 s3", " has a majority of both the old and the new voters. Restart a server."},
		{"", "latency c1 s1 1m", "S1 leads term 1, but a round trip to C1 takes about 120000 ms. Press / and enter latency 5ms."},
	} {
		t.Run(fmt.Sprintf("%.60s", c.steps), func(t *testing.T) {
			p := newPlayer(t, c.header)
			p.do("timeout s1; 1s; " + c.steps + "; append c1 x A")
			if s, stalled := p.watchStall(); !stalled || !s.hasObstacle() || !p.said(c.want) {
				p.fail("want a stall with %q; it has %+v, %v", c.want, s, stalled)
			}
		})
	}
}

func TestAStallWithoutAKnownObstacleHasItsFacts(t *testing.T) {
	for _, c := range []struct{ header, steps, want string }{
		{figure2, "crash s1; without retry-election; timeout s2 s3 s4 s5", "No server leads, and C1 has waited over 1 s for A."},
		{"without retry-elsewhere\n", "put c1 y 1; 1s; transfer s2; 1s; crash s1", "S2 leads term 2, but C1 has waited over 1 s for A."},
	} {
		p := newPlayerOf(t, c.header, checksStalls)
		p.do("timeout s1; 1s; " + c.steps + "; append c1 x A")
		if s, stalled := p.watchStall(); !stalled || s.unrelated != "" || !p.said(c.want) {
			p.fail("want a stall with %q; it has %+v, %v", c.want, s, stalled)
		}
	}
}

func TestEarlierWritesDelayACommit(t *testing.T) {
	p := newPlayer(t, figure2)
	p.do("1s; disk 20s; fire 3 x; 100ms; disk 200us; 100ms")
	p.jump()
	if !strings.Contains(p.sentence.Text, "while the disks were slow") || p.sentence.Next == voice.SpeedUpDisks {
		p.fail("the sentence must name the disks, and not propose quicker ones")
	}
}

// S1 leads in each case, before the steps.
func TestAStallNamesItsOwnObstacle(t *testing.T) {
	for _, c := range []struct{ header, steps, want string }{
		{"", "pause s1; disk all 1s", "No running server leads, and too many slow disks delay the elections. Press / and enter disk 1ms."},
		{figure2, "pause s1; disk all 1s", "No running server leads, and too many slow disks delay the elections. Press / and enter disk 1ms."},
		{figure2, "pause s1; latency 400ms", "No running server leads: a vote takes about 800 ms, and a timeout at most 300 ms. Press More."},
		{figure2, "pause s1; loss 100%", "No running server leads, and the network loses every message. Press More"},
		{"", "pause s1; loss 100%", "No running server leads, and the network loses every message. Press More"},
		{figure2, "pause s1; partition s4 s5 | s1 s2 s3", "a majority: 1 of 5 servers is paused and links are cut. Press Heal."},
		{figure2, "pause s1; isolate s1; disk all 1s", "too many slow disks delay the elections. Press / and enter disk 1ms."},
		{figure2, "pause s1; crash s4 s5", "a majority: 2 of 5 servers are down and 1 is paused. Resume a server."},
		{figure2, "remove s4 s5 joint; crash s2 s3", "it reaches only 1 of the 3 new voters"},
		{figure2, "remove s4 s5 joint; crash s3 s4 s5", "it reaches only 2 of the 5 old voters"},
		{figure2, "crash s1 s5; disk s2 1s", "No server leads, and S2's slow disk delays the elections. Press / and enter disk 1ms."},
	} {
		t.Run(c.steps, func(t *testing.T) {
			p := newPlayer(t, c.header)
			p.do("timeout s1; 1s; " + c.steps + "; fire 3 x; 3s")
			if !strings.Contains(p.sentence.Text, c.want) {
				p.fail("want %q", c.want)
			}
		})
	}
}
