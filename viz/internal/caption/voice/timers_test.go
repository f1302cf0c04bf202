package voice_test

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/viz/internal/caption/voice"
)

// This file checks the sentences of a scenario whose timers take an hour.

const byHand = `Here, servers time out only when you tell them to`

func timersTakeAnHour(p *player) bool {
	runsOutSoon := func(s *cluster.ServerView) bool { return s.Election.Running && s.Election.Left < 10*time.Minute }
	return p.view.Timing.ElectionMin >= time.Hour && p.count(runsOutSoon) == 0
}

var timerClaims = []claim{
	{name: "no leader, without a reason", pattern: `No server leads`,
		holds: func(p *player, _ match) bool { return p.hasNoLeader() }},
	{name: "no leader, and timers by hand", pattern: `No server leads. ` + byHand, obstacle: true,
		holds: func(p *player, _ match) bool { return p.hasNoLeader() && timersTakeAnHour(p) }},
	{name: "no heartbeats, and timers by hand", pattern: `S# gets no heartbeats from S#. ` + byHand, obstacle: true,
		holds: func(p *player, m match) bool {
			l := p.server(m.server(2))
			return leading(l) && (l.Paused || !p.sends(l.ID, m.server(1))) && timersTakeAnHour(p)
		}},
}

// However the majority loses its leader, the sentence offers a timeout, and that brings a new one.
func TestTheProposedTimeoutElectsALeader(t *testing.T) {
	faults := []string{
		"crash s1", "pause s1", "isolate s1", "partition s1 s2 c1 | s3 s4 s5; fire 3 x from F", "crash all; restart all",
		"crash s1; timeout s2 s3 s4 s5",                                     // a split vote
		"isolate s2; fire 3 x from F; 100ms; crash s1; heal; timeout s2",    // its log is behind
		"isolate s2 s3; fire 3 x from F; 100ms; crash s1; 20ms; heal; 20ms", // only S4 and S5 can win
	}
	for _, steps := range faults {
		for seed := range slow.Count(1, 8) {
			t.Run(fmt.Sprint(steps, ", seed ", seed), func(t *testing.T) {
				p := newPlayer(t, fmt.Sprintf("seed %d\nclients 3\nelection 1h..2h\n%s", seed, []string{figure2, figure2Only}[seed%2]))
				p.invite = rand.New(rand.NewPCG(uint64(seed), 15)).IntN(2) == 0
				p.live = true
				p.do("timeout s1; 200ms; fire 3 x from A; 200ms; " + steps)
				p.rest()
				if p.sentence.Next != voice.TimeOut {
					p.fail("the proposed step is %q, want a manual timeout, because the election timers take an hour", proposals[p.sentence.Next].words)
				}

				candidate := p.sentence.Target
				p.do(fmt.Sprint("timeout ", candidate))
				p.rest()
				if p.view.Leader() != p.server(candidate) {
					p.fail("after its proposed timeout, %v is a %v in term %d, want it to be the newest leader", candidate, p.server(candidate).Raft.Role, p.server(candidate).Raft.Term)
				}
				if p.sentence.Next == voice.TimeOut {
					p.fail("%v leads, and the caption proposes another timeout, want none", candidate)
				}
			})
		}
	}
}

// With leader stickiness, the others would ignore the candidate for an hour.
func TestNoTimeoutIsProposedWithLeaderStickiness(t *testing.T) {
	p := newPlayer(t, "election 1h..2h\n")
	p.live = true
	p.do("timeout s1; 200ms; crash s1")
	p.rest()
	expect.Equal(t, fmt.Sprintf("after the leader's crash, the kind of the caption %q", p.sentence.Text), p.claim.name, "no leader, and timers by hand")
	if p.sentence.Next != voice.NoStep {
		t.Errorf("the caption %q proposes %q, want no step, because the others would ignore a candidate for an hour", p.sentence.Text, proposals[p.sentence.Next].words)
	}
}

// A later step of the scenario may start the election.
func TestAScenarioWithLaterStepsPromisesNoElection(t *testing.T) {
	p := newPlayer(t, "election 1h..2h\n"+figure2)
	p.do("timeout s1; 200ms; crash s1")
	p.rest()
	expect.Equal(t, "the caption after the leader's crash", p.sentence.Text, "No server leads.")
}
