package models

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/cmd/internal/site/models/internal/sim"
)

// These tests compare each position with the rule of the paper. They use neither a server nor the checker, and read
// the verdicts from the picture, as a reader does.

// shown returns the piece with a key, or "".
func shown(p *picture, key string) string {
	for _, piece := range p.elements {
		if strings.HasPrefix(piece, `<g data-key="`+key+`"`) {
			return piece
		}
	}
	return ""
}

// claims checks one picture.
type claims struct {
	*testing.T
	view
	at sim.Position
}

func claimsOf(t *testing.T, m model, at sim.Position) claims {
	return claims{T: t, view: m.view(at, laptop), at: at}
}

func (c claims) shows(key, text string, want bool) {
	c.Helper()
	if got := strings.Contains(shown(c.picture, key), text); got != want {
		c.Errorf("in position %+v, the picture's piece %s shows %q: got %t, want %t\n%s", c.at, key, text, got, want, shown(c.picture, key))
	}
}

func (c claims) says(text string, want bool) {
	c.Helper()
	if got := strings.Contains(c.caption, text); got != want {
		c.Errorf("in position %+v, the caption %q contains %q: got %t, want %t", c.at, c.caption, text, got, want)
	}
}

func (c claims) wins(want bool) {
	c.Helper()
	if c.won != want {
		c.Errorf("in position %+v, the reader wins the model's challenge: got %t, want %t; the caption is %q", c.at, c.won, want, c.caption)
	}
}

func eachPosition[P sim.Position](t *testing.T, m model, want int, check func(c claims, at P, isRaft bool)) {
	t.Helper()
	all := m.reachable()
	if len(all) != want {
		t.Errorf("the model has %d reachable positions, want %d", len(all), want)
	}
	for _, at := range all {
		check(claimsOf(t, m, at), at.(P), followsRaft(at))
	}
}

func count(conditions ...bool) int {
	n := 0
	for _, holds := range conditions {
		if holds {
			n++
		}
	}
	return n
}

// Figure 2: refuse if the previous entry has another term. Otherwise delete from the first conflict on, and append.
func TestConsistencyCheckModelFollowsThePaper(t *testing.T) {
	leader := []int{1, 1, 1, 3, 3, 5, 5, 7}
	eachPosition(t, check, 2*7*7, func(c claims, at sim.CheckPosition, isRaft bool) {
		named, shared := at.PrevIndex, at.Shared
		before := slices.Concat(leader[:shared], slices.Repeat([]int{leader[shared-1] + 1}, 8-shared))
		accepts := !isRaft || before[named-1] == leader[named-1]
		after := before
		if accepts {
			after = slices.Concat(before[:named], leader[named:])
		}
		for i := range leader {
			for row, log := range [][]int{leader, before, after} {
				c.shows(key("cell", row+1, i+1), fmt.Sprint("term ", log[i]), true)
			}
			c.shows(key("cell", 2, i+1), "deleted", before[i] != after[i])
		}
		c.shows(key("sign", named), "≠", named > shared)
		c.says("accepts", accepts)
		c.says(fmt.Sprint("agreed up to entry ", shared), !isRaft && named <= shared)
		c.wins(accepts && !slices.Equal(after, leader))
	})
}

// §5.4.1: the later last term is more up to date, and with equal terms the longer log.
func TestElectionRestrictionModelFollowsThePaper(t *testing.T) {
	eachPosition(t, restriction, 2*5*5, func(c claims, at sim.RestrictionPosition, isRaft bool) {
		voter, candidate := at.VoterLog, at.CandidateLog
		voterTerm := []int{1, 1, 3, 3, 3, 3}[voter-1]
		candidateTerm := []int{1, 1, 2, 2, 2, 2}[candidate-1]
		grants := candidate >= voter
		byTerm := isRaft && candidateTerm != voterTerm
		if byTerm {
			grants = candidateTerm > voterTerm
		}
		for index := 1; index <= 6; index++ {
			c.shows(key("index", index), "✓", index <= voter) // S1 and S2 are a majority
			c.shows(key("cell", 2, index), "term", index <= voter)
			c.shows(key("cell", 3, index), "term", index <= candidate)
		}
		c.shows("comparison", "term", byTerm)
		c.shows(key("server", 3), "leader", grants)
		c.says("refuses", !grants)
		c.wins(grants && voter > 2)
	})
}

// §5.4.2: only an entry of the leader's term is committed by counting its copies.
func TestCommitsFollowThePaper(t *testing.T) {
	eachPosition(t, commit, 2*3*3*3, func(c claims, at sim.CommitPosition, isRaft bool) {
		copies := func(index int) int { return count(true, at.S2 >= index, at.S3 >= index, at.S4 >= index) }
		ownCommitted := copies(3) >= 3
		oldCommitted := ownCommitted || (!isRaft && copies(2) >= 3)
		rivalWins := 5-copies(3) >= 3
		for index, committed := range map[int]bool{2: oldCommitted, 3: ownCommitted} {
			c.shows(key("index", index), "✓", committed)
			c.shows(key("index", index), fmt.Sprintf("on %d of 5", copies(index)), true)
			c.shows(key("cell", 1, index), "solid", committed)
		}
		for id, length := range map[int]int{2: at.S2, 3: at.S3, 4: at.S4} {
			c.shows(key("note", id), "refuses", length == 3)
		}
		if isRaft { // the restarted S1 knows of no commit before its own
			c.shows(key("cell", 1, 1), "solid", ownCommitted)
		}
		c.shows(key("note", 5), "could win", rivalWins)
		c.says("told its followers", oldCommitted)
		c.wins(oldCommitted && rivalWins)
	})
}

// §8: each operation seems to happen at one instant between its request and its reply.
func TestReadsFollowThePaper(t *testing.T) {
	eachPosition(t, reads, 21*21, func(c claims, at sim.ReadsPosition, _ bool) {
		newEnd, oldStart := float64(at.NewRead)+sim.ReadLength, float64(at.OldRead)
		fits := false
		for instant := sim.WriteStart; instant <= sim.WriteEnd; instant += 0.125 {
			fits = fits || (oldStart < instant && instant < newEnd)
		}
		c.says("One server could", fits)
		c.says("stale", !fits && newEnd > sim.WriteStart)

		// C1 is also wrong if it contradicts C3, unless the read of C3 is itself impossible.
		newIsWrong := newEnd < sim.WriteStart
		oldIsWrong := oldStart > sim.WriteEnd || (!newIsWrong && oldStart > newEnd)
		c.shows("barC3", "bad", newIsWrong)
		c.shows("barC1", "bad", oldIsWrong)
		c.shows("factC3", "still old", newIsWrong)
		c.shows("factC1", "new by now", oldIsWrong)
		c.says("Both reads", newIsWrong && oldIsWrong)
		c.shows("impossible", "no correct service", !fits)
		c.wins(fits && oldStart > newEnd)
	})
}

// §2 and §5.4.1: the service answers whenever a majority runs, and only a server with all committed entries wins.
func TestCrashesFollowThePaper(t *testing.T) {
	for _, position := range crashes.reachable() {
		at := position.(sim.CrashesPosition)
		c := claimsOf(t, crashes, at)
		hasMajority := count(at.Down[:]...) <= 1
		latest := slices.Sorted(slices.Values(at.Words[:]))[1] // the last word on a majority
		if slices.Max(at.Words[:]) != latest {
			t.Errorf("in position %+v, the newest write on any server is number %v, want %v, the last write on a majority", at, slices.Max(at.Words[:]), latest)
		}
		if at.Candidate != 0 {
			c.says("gets a majority", hasMajority && at.Words[at.Candidate-1] == latest)
		}
		if at.Leader != 0 {
			c.shows(key("server", at.Leader), "leader", true)
		}
		c.wins(false)

		for steps := 0; c.then != nil; steps++ {
			if steps == 4 {
				t.Fatalf("position %+v still advances by itself after %v steps, want it to wait for the reader", at, steps)
			}
			c = claimsOf(t, crashes, c.then)
		}
		c.shows("answer", "reads "+sim.SavedWords[latest-1], hasMajority)
		c.shows("answer", "waits", !hasMajority)
	}
}
