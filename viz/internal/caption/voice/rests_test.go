package voice_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/subtests"
	"raftarium/netsim/cluster"
	"raftarium/viz/internal/caption/voice"
)

// This file plays the actions of the cards and the stage, and follows the proposals where the story rests.

// figure2Only is the header line that leaves Figure 2 without the no-op.
const figure2Only = "without pre-vote leader-stickiness check-quorum leader-noop\n"

var presets = []string{figure2, "", figure2, figure2Only}

// start plays until S1 leads, and has committed some Appends.
func start(t *testing.T, seed int) *player {
	p := newPlayer(t, fmt.Sprintf("seed %d\nclients 3\n%s", seed, presets[seed%len(presets)]))
	p.do("timeout s1; 200ms; fire 3 x from A; 200ms")
	return p
}

// rest plays until the user has read all news. That is before the judge reports a lack of progress.
func (p *player) rest() { p.play(1500*time.Millisecond, 5*time.Millisecond) }

// playSteps is do for generated steps, which need not fit. It plays at the pace of a reader.
func (p *player) playSteps(steps string) {
	for line := range strings.SplitSeq(steps, "; ") {
		if d, err := time.ParseDuration(line); err == nil {
			p.play(d, 4*time.Millisecond)
		} else {
			p.try(line)
		}
	}
}

// fault returns a step that keeps one of some servers from replying.
func fault(r *rand.Rand, servers int) string {
	return fmt.Sprintf("%s s%d", []string{"crash", "crash", "pause", "isolate"}[r.IntN(4)], 1+r.IntN(servers))
}

// follow carries out the proposal, if it is a remedy or Fire.
func (p *player) follow() bool {
	action := remedies[p.sentence.Next]
	if p.sentence.Next == voice.Fire {
		action = "fire 3 x from P"
	}
	return action != "" && p.try(action)
}

// Each proposal removes one cause of a missing majority, so three of them bring it back.
func TestTheProposalBringsBackAMajority(t *testing.T) {
	for seed := range slow.Count(3, 100) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(uint64(seed), 12))
			steps := []string{"pause s1", "partition s1 s2 c1 | s3 s4 s5; pause s1", "partition s1 s2 c1 | s3 s4 s5"}[r.IntN(3)]
			for range 2 + r.IntN(3) {
				steps += "; " + fault(r, 5)
			}
			p := start(t, seed)
			p.playSteps(steps)
			for followed := 0; p.count(p.hasQuorum) == 0; followed++ {
				p.rest()
				if followed == 3 {
					p.fail("no server reaches a majority after following 3 proposals, want each to remove one cause")
				}
				if !p.follow() {
					p.fail("after %d proposals, no server reaches a majority and the caption proposes no possible step, want a remedy", followed)
				}
			}
		})
	}
}

// Under Figure 2, each isolated or paused leader stays one, and a retried operation gets a second entry.
func TestCaptionsAreTrueWithSeveralLeadersAndRetriedEntries(t *testing.T) {
	slow.Test(t, "plays a long run")
	used := map[string]int{}
	for seed := range 50 {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r, p := rand.New(rand.NewPCG(uint64(seed), 13)), start(t, seed)
			p.used = used
			for range 3 {
				p.playSteps([]string{
					"isolate leader; 600ms; pause leader; 600ms; isolate leader; 600ms",
					"pause leader; 600ms; fire 3 x from F; isolate leader; 600ms",
					"crash s2 s3 s4; fire 3 x from K; 100ms; pause leader; restart s2; 700ms; resume all; 900ms",
					"partition s1 s2 c1 | s3 s4 s5 c2 c3; partition s1 s2 c1 c3 | s3 s4 s5 c2; 60ms; partition s1 s2 c3 | s3 s4 s5 c1 c2; 60ms",
					"isolate leader; 20ms; partition s1 c2; 600ms",
					fmt.Sprintf("%s; %s; 20ms; transfer s%d; 500ms", fault(r, 5), fault(r, 5), 1+r.IntN(5)),
				}[r.IntN(6)])
				p.jump()
				p.playSteps("resume all; restart all; heal; 700ms")
			}
		})
	}
	if subtests.Filtered() {
		return
	}
	for _, name := range []string{"moved clients", "win beside an old leader", "two leaders", "commit"} {
		if used[name] == 0 {
			t.Errorf("no run shows a caption of the kind %q, want at least one to check", name)
		}
	}
}

// S1 leads in each case, before the steps.
func TestTheSettledCaptionExplainsTheRemainingFault(t *testing.T) {
	for _, c := range []struct{ header, steps, want string }{
		{figure2, "isolate s1; 1s; isolate leader", "still lead too. Press Fire 3 Appends."},
		{figure2, "crash s4 s5; remove s3", "S1 delays the removal of S3."},
		{figure2, "crash s3 s4 s5; add s6", "S1 still leads term 1, but it reaches only 2 of 5 voters. Restart a server."},
		{figure2, "crash s3 s4 s5; pause s1", "No server reaches a majority: 3 of 5 servers are down and 1 is paused. Restart a server."},
		{figure2, "pause s1 s4; crash s2 s3", ": 2 of 5 servers are down and 2 are paused. Resume a server."},
		{figure2, "pause s1; 1s", "and the paused S1 still leads term 1. Resume S1."},
		{figure2, "add s6; 1s; isolate s6; 1s; promote s6", "S6 is not promoted yet: it is cut off from the leader, S1. Press Heal."},
		{figure2Only, "crash all; restart all", "commits an entry from its own term 2 (§5.4.2). Press Fire 3 Appends."},
		{figure2Only, "crash all; restart all; 2s", "without a no-op, only a new entry can commit the old entries."},
	} {
		t.Run(c.steps, func(t *testing.T) {
			p := newPlayer(t, c.header)
			p.do("timeout s1; 1s; append c1 x A; 1s; " + c.steps)
			p.rest()
			if !strings.HasSuffix(p.sentence.Text, c.want) {
				p.fail("the settled caption has the wrong ending, want %q", c.want)
			}
		})
	}
}

// Without the no-op, a leader's old entries wait for a client. The proposal must end that wait.
func TestTheProposedStepCommitsOldEntriesWithoutANoOp(t *testing.T) {
	lagging := 0
	for seed := range slow.Count(3, 30) {
		r, p := rand.New(rand.NewPCG(uint64(seed), 14)), start(t, 3+seed*len(presets))
		p.playSteps([]string{"crash all; restart all", "crash s1 s2 s3; 1s; crash all; restart s1 s2 s3", "fire 3 x from F; 25ms; crash s1"}[r.IntN(3)])
		p.rest()
		lags := func(s *cluster.ServerView) bool { return leading(s) && s.Raft.Commit < s.Raft.Last() }
		if p.count(lags) == 0 {
			continue
		}
		lagging++
		if p.claim.name != "old entries" {
			p.fail("the leader's commit index lags, and the caption is of the kind %q, want it to say that the old entries wait", p.claim.name)
		}
		if !p.follow() {
			p.fail("the caption proposes no possible step, want one that commits the old entries")
		}
		p.do("500ms")
		if p.count(lags) > 0 {
			p.fail("the leader's commit index still lags 500 ms after the proposed step, want all entries committed")
		}
	}
	if lagging == 0 && slow.On() {
		t.Error("no run has a leader whose commit index lags, want at least one to check")
	}
}

func TestAnAbandonedPromotionsCaptionNamesOnlyItsLearner(t *testing.T) {
	p := newPlayer(t, figure2)
	p.do("timeout s1; 1s; add s6; 1s; isolate s6; 1s; promote s6; 11s")
	p.expectSaid("Promoting S6 was abandoned after 10s: S6 does not reply.")
}

// S1 leads in each case, before the steps.
func TestTransientCaptionsGiveTheRightReason(t *testing.T) {
	for _, c := range []struct{ header, steps, want, never string }{
		{figure2, "fill s2; transfer s2", "is asked to transfer", "votes in term"},
		{figure2, "disk s2 400ms; transfer s2", "is asked to transfer", "S2 asks the other"},
		{figure2, "pause s4 s5; timeout s2 s3; crash s1; restart s1", "split the available votes", "none can win"},
		{"", "latency 120ms; 600ms; transfer s2", "so it starts a pre-vote for term 3", "did not win a majority"},
		{"", "disk 200ms; crash s1", "S2's timer ran out", "a vote takes"},
		{figure2, "crash s3 s4 s5; add s6; 9900ms", "Adding S6 has timed out, but its entry may still commit.", "timed out."},
		{figure2, "add s6; 100ms; fill s6; append c1 x B; 1s; promote s6; 9900ms", "abandoned after 10s: S6 has a full disk.", "does not reply"},
	} {
		t.Run(c.steps, func(t *testing.T) {
			p := newPlayer(t, c.header)
			p.live = true
			p.do("timeout s1; 1s; append c1 x A; 1s")
			p.protocol = nil
			p.do(c.steps)
			p.play(900*time.Millisecond, 0)
			p.expectSaid(c.want)
			if p.said(c.never) {
				p.fail("a caption contains %q, want none, because that misstates what happened", c.never)
			}
		})
	}
}
