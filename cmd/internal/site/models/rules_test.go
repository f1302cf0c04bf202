package models

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// These tests compare each position with the rule of the paper. They use neither a server nor the checker, and read
// the verdicts from the picture, as a reader does.

// shown returns the piece with a key, or "".
func (p *picture) shown(key string) string {
	for _, piece := range p.pieces {
		if strings.HasPrefix(piece, `<g data-key="`+key+`"`) {
			return piece
		}
	}
	return ""
}

// claims checks one picture.
type claims struct {
	*testing.T
	*picture
}

func (c claims) shows(key, text string, want bool) {
	c.Helper()
	if got := strings.Contains(c.shown(key), text); got != want {
		c.Errorf("%v: %s has %q: %t, want %t", c.at, key, text, got, want)
	}
}

func (c claims) says(text string, want bool) {
	c.Helper()
	if got := strings.Contains(c.sentence, text); got != want {
		c.Errorf("%v: %q has %q: %t, want %t", c.at, c.sentence, text, got, want)
	}
}

func (c claims) wins(want bool) {
	c.Helper()
	if c.won != want {
		c.Errorf("%v: the reader wins: %t, want %t", c.at, c.won, want)
	}
}

func eachPosition(t *testing.T, m model, want int, check func(c claims, isRaft bool)) {
	t.Helper()
	all := m.reachable()
	if len(all) != want {
		t.Errorf("the model has %d positions, want %d", len(all), want)
	}
	for _, p := range all {
		check(claims{t, p}, p.at[ruleKnob] == raftRule)
	}
}

func count(conditions ...bool) int {
	return len(slices.DeleteFunc(conditions, func(holds bool) bool { return !holds }))
}

// §5.2: a server votes for at most one candidate in a term, first come, first served. A majority wins.
func TestVotesFollowThePaper(t *testing.T) {
	eachPosition(t, votes, 2*4*4, func(c claims, isRaft bool) {
		tally := map[int]int{1: 1, 5: 1}
		for voter, arrivals := range map[int][]int{2: {1, 5}, 3: {1, 5}, 4: {5, 1}} {
			reached := map[int]bool{1: voter <= c.at[1], 5: voter >= c.at[2]}
			arrivals = slices.DeleteFunc(arrivals, func(id int) bool { return !reached[id] })
			for i, candidate := range arrivals {
				tally[candidate] += count(i == 0 || !isRaft)
			}
			c.shows(key("vote", voter), "refuses", isRaft && len(arrivals) == 2)
			c.shows(key("vote", voter), "both", !isRaft && len(arrivals) == 2)
		}
		for id, n := range tally {
			c.shows(key("tally", id), fmt.Sprintf(" %d vote", n), true)
			c.shows(key("server", id), "leader", n >= 3)
		}
		c.says("Both candidates have reached a majority", isRaft && c.at[1] >= 3 && c.at[2] <= 3)
		c.says("Neither", c.at[1] < 3 && c.at[2] > 3)
		c.wins(tally[1] >= 3 && tally[5] >= 3)
	})
}

// Figure 2: refuse if the previous entry has another term. Otherwise delete from the first conflict on, and append.
func TestTheCheckFollowsThePaper(t *testing.T) {
	leader := []int{1, 1, 1, 3, 3, 5, 5, 7}
	eachPosition(t, check, 2*7*7, func(c claims, isRaft bool) {
		named, shared := c.at[1], c.at[2]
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
func TestTheRestrictionFollowsThePaper(t *testing.T) {
	eachPosition(t, restriction, 2*5*5, func(c claims, isRaft bool) {
		voter, candidate := c.at[1], c.at[2]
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
	eachPosition(t, commit, 2*3*3*3, func(c claims, isRaft bool) {
		copies := func(index int) int { return count(true, c.at[1] >= index, c.at[2] >= index, c.at[3] >= index) }
		ownCommitted := copies(3) >= 3
		oldCommitted := ownCommitted || (!isRaft && copies(2) >= 3)
		rivalWins := 5-copies(3) >= 3
		for index, committed := range map[int]bool{2: oldCommitted, 3: ownCommitted} {
			c.shows(key("index", index), "✓", committed)
			c.shows(key("index", index), fmt.Sprintf("on %d of 5", copies(index)), true)
			c.shows(key("cell", 1, index), "solid", committed)
		}
		for id := 2; id <= 4; id++ {
			c.shows(key("note", id), "refuses", c.at[id-1] == 3)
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
	eachPosition(t, reads, 21*21, func(c claims, _ bool) {
		newEnd, oldStart := float64(c.at[0])+readLength, float64(c.at[1])
		fits := false
		for instant := writeStart; instant <= writeEnd; instant += 0.125 {
			fits = fits || (oldStart < instant && instant < newEnd)
		}
		c.says("One server could", fits)
		c.says("stale", !fits && newEnd > writeStart)
		c.shows("impossible", "no correct service", !fits)
		c.wins(fits && oldStart > newEnd)
	})
}

// §6: in joint consensus, an election needs separate majorities of the old and the new configuration.
func TestListsFollowThePaper(t *testing.T) {
	eachPosition(t, lists, 2*3*4, func(c claims, isRaft bool) {
		s3ForS2 := c.at[1] >= 2 // and S1 refuses S2, whose log is shorter
		oldForS5 := count(c.at[2] <= 3, c.at[2] <= 2 && !s3ForS2)
		newForS5 := oldForS5 + count(true, c.at[2] <= 4)
		s5Wins := newForS5 >= 3 && (!isRaft || oldForS5 >= 2)
		c.shows(key("server", 2), "leader", s3ForS2)
		c.shows(key("server", 5), "leader", s5Wins)
		c.shows(key("tally", 5), fmt.Sprintf("%d of 5", newForS5), true)
		c.shows(key("vote", 1), "refuses", c.at[1] == 3)
		for column, id := range map[int]int{2: 3, 3: 1, 4: 4} {
			c.shows(key("vote", id), "reached", c.at[1] < column && column < c.at[2]) // "not reached"
		}
		c.wins(s3ForS2 && s5Wins)
	})
}

// §2 and §5.4.1: the service answers whenever a majority runs, and only a server with all committed entries wins.
func TestCrashesFollowThePaper(t *testing.T) {
	for _, p := range crashes.reachable() {
		c := claims{t, p}
		runs, stored := p.at[:3], p.at[3:6]
		hasMajority := runs[0]+runs[1]+runs[2] >= 2
		latest := slices.Sorted(slices.Values(stored))[1] // the last word on a majority
		if slices.Max(stored) != latest {
			t.Errorf("%v has a word that is not confirmed", p.at)
		}
		if candidate := p.at[candidateKnob]; candidate != 0 {
			c.says("gets a majority", hasMajority && stored[candidate-1] == latest)
		}
		if leader := p.at[leaderKnob]; leader != 0 {
			c.shows(key("server", leader), "leader", true)
		}
		c.wins(false)

		for steps := 0; c.then != nil; steps++ {
			if steps == 4 {
				t.Fatalf("%v does not come to rest", p.at)
			}
			c.picture = crashes.pictureOf(c.then, laptop)
		}
		c.shows("answer", "reads "+savedWords[latest-1], hasMajority)
		c.shows("answer", "waits", !hasMajority)
	}
}
