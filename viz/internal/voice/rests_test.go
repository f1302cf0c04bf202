package voice_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/slow"
	"raftarium/viz/internal/voice"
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

// A change that waits has a sentence about it, and the proposals lead to its end.
func TestAWaitingChangeHasItsReasonAndItsRemedy(t *testing.T) {
	for seed := range slow.Count(24, 100) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			r, p := rand.New(rand.NewPCG(uint64(seed), 11)), start(t, seed)
			target := fmt.Sprint("s", 1+r.IntN(5))
			change, servers := []string{"remove " + target, "demote " + target, "add s6", "promote s6"}[r.IntN(4)], 5
			if change == "promote s6" {
				p.playSteps("add s6; 200ms; " + []string{"", "crash s6; ", "pause s6; ", "isolate s6; "}[r.IntN(4)] + "append c1 x K; 50ms")
				servers++
			}
			for range 1 + r.IntN(3) {
				p.playSteps(fault(r, servers))
			}
			p.playSteps([]string{"1ms; ", "900ms; "}[r.IntN(2)] + change)
			for steps := 0; ; steps++ {
				p.play(1500*time.Millisecond, 5*time.Millisecond)
				p.jump()
				if len(p.view.Changes) == 0 {
					return
				}
				if !p.claim.obstacle || steps == 4 || !p.follow() {
					p.fail("the change waits without a reason, or without a step that helps")
				}
			}
		})
	}
}

// If one step can bring back a majority, the sentence proposes such a step.
func TestTheProposalBringsBackAMajority(t *testing.T) {
	for seed := range slow.Count(24, 100) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(uint64(seed), 12))
			steps := []string{"pause s1", "partition s1 s2 c1 | s3 s4 s5; pause s1", "partition s1 s2 c1 | s3 s4 s5"}[r.IntN(3)]
			for range 2 + r.IntN(3) {
				steps += "; " + fault(r, 5)
			}
			hasMajorityAfter := func(step string) bool {
				p := start(t, seed)
				p.playSteps(steps + "; " + step)
				return p.count(p.hasQuorum) > 0
			}
			p := start(t, seed)
			p.playSteps(steps)
			p.rest()
			if p.count(p.hasQuorum) > 0 {
				return
			}
			oneStepHelps := slices.ContainsFunc([]string{"restart all", "resume all", "heal"}, hasMajorityAfter)
			if proposed := remedies[p.sentence.Next]; proposed == "" || oneStepHelps && !hasMajorityAfter(proposed) {
				p.fail("the proposal does not help")
			}
		})
	}
}

// Under Figure 2, each isolated or paused leader stays one, and a retried operation gets a second entry.
func TestSentencesOfSeveralLeadersAndCopies(t *testing.T) {
	used := map[string]int{}
	for seed := range slow.Count(12, 50) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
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
	for _, name := range []string{"moved clients", "win beside an old leader", "two leaders", "commit"} {
		if used[name] == 0 {
			t.Errorf("no sentence has the claim %q", name)
		}
	}
}

// S1 leads in each case, before the steps.
func TestTheSentenceAtRest(t *testing.T) {
	for _, c := range []struct{ header, steps, want string }{
		{figure2, "isolate s1; 1s; isolate leader", "still lead too. Press Fire 3 Appends."},
		{figure2, "crash s4 s5; remove s3", "S1 waits with the removal of S3: only 2 of the 4 remaining voters reply. Restart a server."},
		{figure2, "partition s4 s5; 1s; demote s3", "S1 waits with the demotion of S3: only 2 of the 4 remaining voters reply. Press Heal."},
		{figure2, "fill s4 s5; append c1 x B; 3s; remove s3", "S1 waits with the removal of S3: too many disks are full. Press / and enter free all."},
		{figure2, "crash s3 s4 s5; add s6", "The addition of S6 waits. S1 still leads term 1, but it reaches only 2 of 5 voters. Restart a server."},
		{figure2, "add s6; 1s; crash s6; 1s; promote s6", "S6 is not promoted yet: it is down. Restart a server."},
		{figure2, "isolate s2; transfer s2", "S1 has aborted the transfer, and stays leader: S2 is cut off from it. Press Heal."},
		{figure2, "transfer s2; crash s2", "S1 has aborted the transfer, and stays leader: S2 is down. Restart a server."},
		{figure2, "disk s3 1s; fire 3 x from F; 100ms; transfer s3; 1s", "S3 did not catch up in time. Press Partition."},
		{figure2, "disk s3 1m; fire 3 x from F; 100ms; transfer s3", "S3 did not catch up in time. Press Partition."},
		{figure2, "crash s3 s4 s5; pause s1", "No server reaches a majority: 3 of 5 servers are down and 1 is paused. Restart a server."},
		{figure2, "partition s1 s2; pause s1; crash s4 s5", ": 2 of 5 servers are down and 1 is paused. Restart a server."},
		{figure2, "pause s1 s4; crash s2 s3", ": 2 of 5 servers are down and 2 are paused. Resume a server."},
		{figure2, "isolate s1; crash s2 s3 s4; fire 3 x from F", "No server reaches a majority: 3 of 5 servers are down. Restart a server."},
		{figure2, "pause s1; 1s", "and the paused S1 still leads term 1. Press Fire 3 Appends."},
		{figure2, "crash s4 s5; disk s2 1m; append c1 x B", "S1's commit of B waits for S2's slow disk: a majority must write it first. Press / and enter disk 1ms."},
		{figure2, "fill s2; timeout s2", "S2 tries to become leader, but its disk is full. Press / and enter free all."},
		{figure2, "add s6; 1s; crash s3 s4 s5; append c1 x B; 1s; promote s6", "The promotion of S6 waits. S1 cannot commit B: it reaches only 2 of 5 voters. Restart a server."},
		{figure2, "fill s3; append c1 x B; 100ms; transfer s3", "S1 has aborted the transfer, and stays leader: S3 has a full disk. Press / and enter free all."},
		{figure2Only, "crash all; restart all", "commits an entry of its own term 2 (section 5.4.2). Press Fire 3 Appends."},
		{figure2Only, "crash all; restart all; 2s", "without a no-op, the old entries wait for a client."},
		{figure2Only, "crash s1; 1s; remove s1", "it must first commit an entry of its term. Press Fire 3 Appends."},
	} {
		t.Run(c.steps, func(t *testing.T) {
			p := newPlayer(t, c.header)
			p.do("timeout s1; 1s; append c1 x A; 1s; " + c.steps)
			p.rest()
			if !strings.HasSuffix(p.sentence.Text, c.want) {
				p.fail("want %q", c.want)
			}
		})
	}
}

// Without the no-op, a leader's old entries wait for a client. The proposal must end that wait.
func TestOldEntriesLeadToFire(t *testing.T) {
	for seed := range slow.Count(6, 30) {
		r, p := rand.New(rand.NewPCG(uint64(seed), 14)), start(t, 3+seed*len(presets))
		p.playSteps([]string{"crash all; restart all", "crash s1 s2 s3; 1s; crash all; restart s1 s2 s3", "fire 3 x from F; 25ms; crash s1"}[r.IntN(3)])
		p.rest()
		lags := func(s *cluster.ServerView) bool { return leading(s) && s.Raft.Commit < s.Raft.Last() }
		if p.count(lags) == 0 {
			continue
		}
		if p.claim.name != "old entries" || !p.follow() {
			p.fail("the sentence does not explain the commit index")
		}
		p.do("500ms")
		if p.count(lags) > 0 {
			p.fail("the proposal has not helped")
		}
	}
}

func TestAPromotionThatIsGivenUpNamesOnlyItsLearner(t *testing.T) {
	p := newPlayer(t, figure2)
	p.do("timeout s1; 1s; add s6; 1s; isolate s6; 1s; promote s6; 11s")
	if !p.said("Promoting S6 is given up after 10s: S6 does not reply.") {
		p.fail("no sentence has the reason")
	}
}

// In the second case, another action replaces the sentence of the promotion at once.
func TestABlockedPromotionIsExplainedOnceUnderLoad(t *testing.T) {
	for _, header := range []string{figure2, ""} {
		for _, next := range []string{"900ms", "disk s6 3s; 900ms"} {
			p := newPlayer(t, header)
			p.invite = false // the routine of a workload has no proposals
			p.do("1s; add s6; disk s6 2s; load append 1; 1s; promote s6")
			isShown := next == "900ms" && p.claim.name == "lagging learner"
			clear(p.used)
			p.do(next)
			told := p.used["lagging learner"]
			if isShown {
				told++
			}
			if told != 1 {
				p.fail("%d sentences explain the wait, want 1", told)
			}
		}
	}
}

// While a leader hands over, its clients wait. So the reason must not come only with the abort.
func TestASlowTransferIsNamedWhileItLasts(t *testing.T) {
	for seed := range slow.Count(12, 60) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			r, p := rand.New(rand.NewPCG(uint64(seed), 15)), start(t, seed)
			p.live = r.IntN(2) == 0
			target := fmt.Sprint("s", 2+r.IntN(4))
			hindrance := []string{"disk %s 1s", "latency s1 %s 140ms", "fill %s", "crash %s", "pause %s", "isolate %s"}[seed%6]
			p.playSteps(fmt.Sprintf(hindrance, target) + fmt.Sprintf("; fire 3 x from F; %dms; transfer %s", 25+r.IntN(20), target))
			p.play(250*time.Millisecond, 0)
			isOver := p.view.Leader() == nil || p.view.Leader().Raft.Transferee == raft.None
			if !p.said("S1 tries to hand over, but") && !isOver {
				p.fail("no sentence explains the wait")
			}
		})
	}
}

// S1 leads in each case, before the steps.
func TestASentenceOnTheWay(t *testing.T) {
	for _, c := range []struct{ header, steps, want, never string }{
		{figure2, "fill s2; transfer s2", "S2 tries to become leader, but its disk is full", "asks the other"},
		{figure2, "disk s2 400ms; transfer s2", "its disk is slow. Press / and enter disk 1ms.", "S2 asks the other"},
		{figure2, "disk s2 400ms; load append 1; 300ms; transfer s2", "S1 has aborted the transfer", "S2 asks the other"},
		{figure2, "add s6; disk s6 800ms; load append 1; 300ms; promote s6", "it must first catch up, and its disk is slow", "with the log of"},
		{figure2, "pause s4 s5; timeout s2 s3; crash s1; restart s1", "split the available votes", "none can win"},
		{"", "latency 120ms; 600ms; transfer s2", "so it starts a pre-vote for term 3", "got no majority"},
		{"", "latency s2 s3 200ms; latency s2 s4 200ms; latency s3 s4 200ms; crash s1 s5", "a vote needs about 400 ms for its round trip", "ties rare"},
		{figure2, "disk s2 s3 s4 2s; append c1 x B; 100ms; disk 1ms", "waits for writes that began while the disks were slow", "Press More"},
		{"", "disk s2 s3 400ms; crash s1", "too many slow disks delay the elections", "too slow for"},
		{"", "disk 200ms; crash s1", "S2's timer ran out", "a vote takes"},
		{figure2, "crash s3 s4 s5; add s6; 9900ms", "Adding S6 has timed out, but its entry may still commit.", "timed out."},
		{figure2, "add s6; 100ms; fill s6; append c1 x B; 1s; promote s6; 9900ms", "given up after 10s: S6 has a full disk.", "does not reply"},
	} {
		t.Run(c.steps, func(t *testing.T) {
			p := newPlayer(t, c.header)
			p.live = true
			p.invite = !strings.Contains(c.steps, "load") // the routine of a workload has no proposals
			p.do("timeout s1; 1s; append c1 x A; 1s")
			p.protocol = nil
			p.do(c.steps)
			p.play(900*time.Millisecond, 0)
			if !p.said(c.want) || p.said(c.never) {
				p.fail("want %q, and never %q", c.want, c.never)
			}
		})
	}
}
