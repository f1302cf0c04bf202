package voice_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/slow"
	"raftarium/viz/internal/caption/voice"
)

// A retry can reach the new leader before that has repaired the log of the old one.
func TestNoOverwriteFollowsTheSuccessOfItsOperation(t *testing.T) {
	step := time.Duration(slow.Count(50, 10)) * time.Millisecond
	for seed := range slow.Count(1, 2) {
		for wait := 600 * time.Millisecond; wait < 700*time.Millisecond; wait += step {
			p := newPlayer(t, fmt.Sprintf("seed %d\n%s", seed, figure2))
			p.do(fmt.Sprintf("timeout s1; 100ms; fire 3 x from A; 100ms; partition s1 s2 c1 | s3 s4 s5; fire 3 x from F; %v; heal", wait))
			p.play(time.Second, 0)
			success := slices.IndexFunc(p.protocol, func(line string) bool { return strings.Contains(line, "F takes effect once") })
			if success < 0 || !p.said("overwrites F") {
				p.fail("a part of the story of F is missing")
			}
			if strings.Contains(strings.Join(p.protocol[success:], "\n"), "overwrites F") {
				p.fail("the story ends with the loss of F")
			}
		}
	}
}

func TestAResultOvertakesTheStepsOfItsOperation(t *testing.T) {
	for _, tick := range []time.Duration{0, time.Millisecond, 5 * time.Millisecond} {
		p := newPlayer(t, figure2)
		p.do("timeout s4; 1s; get c3 x")
		for p.view.Client(3).Busy {
			p.play(max(tick, time.Millisecond), tick)
		}
		present := p.claim
		for p.claim == present && present.name != "result of a Get" {
			p.play(max(tick, time.Millisecond), tick)
		}
		if p.claim.name != "result of a Get" {
			p.fail("with ticks of %v, another sentence delays the result", tick)
		}
	}
}

func TestACutOffServerInALaterTermLeadsToHeal(t *testing.T) {
	for name, setting := range settings {
		p := newPlayer(t, setting)
		p.do("timeout s1; 1s; put c1 x 1; 1s; isolate s2; 3s")
		says, heals := p.claim.name == "cut-off server in a later term", p.sentence.Next == voice.Heal
		if termRises := setting == figure2; says != termRises || heals != termRises {
			p.fail("%s: S2 has term %d", name, p.server(2).Raft.Term)
		}
	}
}

func TestACutOffServerThatWasRemovedDoesNotLeadToHeal(t *testing.T) {
	p := newPlayer(t, figure2)
	p.do("timeout s1; 1s; isolate s2; 1s; remove s2; 3s")
	if p.claim.name == "cut-off server in a later term" || p.sentence.Next == voice.Heal {
		p.fail("S2 is no member")
	}
}
