package models

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/cmd/internal/site/models/internal/sim"
)

// In the models of chapters 2 and 10, a picture depends on the order of the reader's moves. So these tests follow each
// path through the controls. They note the order in which the requests arrive, and compute the votes from that order
// by the rules of the paper.

// arrivals lists, for each column, the candidates whose requests have arrived there, in their order.
type arrivals [sim.RivalColumns + 1][]int

// after returns the arrivals once the bands of two candidates end where a position says.
func (a arrivals) after(at sim.RivalsPosition, left, right int) arrivals {
	for column := 2; column < sim.RivalColumns; column++ {
		if column <= at.Left && !slices.Contains(a[column], left) {
			a[column] = slices.Concat(a[column], []int{left})
		}
		if column >= at.Right && !slices.Contains(a[column], right) {
			a[column] = slices.Concat(a[column], []int{right})
		}
	}
	return a
}

// eachPath calls check at the end of every path from the opening, with the requests that have arrived on that path.
// It stops at a position that it has already seen with the same arrivals. wantStates is the number of such pairs.
func eachPath(t *testing.T, m model, left, right, wantStates int, check func(c claims, arrived arrivals, isRaft bool)) {
	t.Helper()
	visited := map[string]bool{}
	var walk func(at sim.Position, before arrivals)
	walk = func(at sim.Position, before arrivals) {
		arrived := before.after(at.(sim.RivalsPosition), left, right)
		state := fmt.Sprint(at, arrived)
		if visited[state] {
			return
		}
		visited[state] = true

		t.Run(fmt.Sprint("candidates in order of arrival at columns 2 to 4: ", arrived[2:sim.RivalColumns]), func(t *testing.T) {
			check(claimsOf(t, m, at), arrived, followsRaft(at))
		})
		for _, next := range m.successors(at) {
			walk(next, arrived)
		}
	}
	walk(m.tour[0], arrivals{})

	if len(visited) != wantStates {
		t.Errorf("the paths lead to %d distinct pairs of a position and an arrival order, want %d", len(visited), wantStates)
	}
}

// §5.2: a server votes for at most one candidate in a term, first come, first served. A majority wins.
func TestVotesFollowThePaper(t *testing.T) {
	eachPath(t, votes, 1, 5, 2*13, func(c claims, arrived arrivals, isRaft bool) {
		tally := map[int]int{1: 1, 5: 1}
		for voter := 2; voter <= 4; voter++ {
			requests := arrived[voter]
			for i, candidate := range requests {
				tally[candidate] += count(i == 0 || !isRaft)
			}
			hasBoth := len(requests) == 2
			c.shows(key("vote", voter), "refuses", isRaft && hasBoth)
			c.shows(key("vote", voter), "both", !isRaft && hasBoth)
			if isRaft && len(requests) > 0 {
				c.shows(key("vote", voter), fmt.Sprint("for S", requests[0]), true)
			}
		}
		for id, n := range tally {
			c.shows(key("tally", id), fmt.Sprintf(" %d vote", n), true)
			c.shows(key("server", id), "leader", n >= 3)
		}

		atS3 := arrived[3]
		c.says("Neither", len(atS3) == 0)
		c.says("Both candidates have reached a majority", isRaft && len(atS3) == 2)
		if isRaft && len(atS3) == 2 {
			c.says(fmt.Sprintf("S%d, whose request came first", atS3[0]), true)
		}
		c.wins(tally[1] >= 3 && tally[5] >= 3)
	})
}

// §6: in joint consensus, an election needs separate majorities of the old and the new configuration.
func TestJointConsensusModelFollowsThePaper(t *testing.T) {
	eachPath(t, lists, 2, 5, 2*13, func(c claims, arrived arrivals, isRaft bool) {
		atS3 := arrived[2]
		atS1 := arrived[3]
		atS4 := arrived[4]
		s3ForS2 := slices.Index(atS3, 2) == 0
		s3ForS5 := slices.Index(atS3, 5) == 0
		s1ForS5 := slices.Contains(atS1, 5) // S1 refuses S2, whose log is shorter
		oldForS5 := count(s3ForS5, s1ForS5)
		newForS5 := oldForS5 + count(true, slices.Contains(atS4, 5))
		s5Wins := newForS5 >= 3 && (!isRaft || oldForS5 >= 2)

		c.shows(key("vote", 3), "for S2", s3ForS2)
		c.shows(key("vote", 3), "for S5", s3ForS5)
		c.shows(key("vote", 1), "refuses", slices.Contains(atS1, 2))
		for id, requests := range map[int][]int{3: atS3, 1: atS1, 4: atS4} {
			c.shows(key("vote", id), "reached", len(requests) == 0) // "not reached"
		}
		c.shows(key("server", 2), "leader", s3ForS2)
		c.shows(key("server", 5), "leader", s5Wins)
		c.shows(key("tally", 5), fmt.Sprintf("%d of 5", newForS5), true)
		c.says("also got S3's vote", !isRaft && s3ForS5)
		c.wins(s3ForS2 && s5Wins)
	})
}

func TestNoMoveTakesBackAVote(t *testing.T) {
	for name, m := range map[string]model{"votes": votes, "lists": lists} {
		t.Run(name, func(t *testing.T) {
			showsVotes := false
			for _, at := range m.reachable() {
				if !followsRaft(at) {
					continue
				}
				before := m.view(at, laptop)
				for _, next := range before.moves() {
					after := m.view(next, laptop)
					for id := 1; id <= sim.RivalColumns; id++ {
						got := shownVote(after, id)
						showsVotes = showsVotes || got != ""
						if want := shownVote(before, id); want != "" && got != want {
							t.Errorf("after the move from %+v to %+v, S%d votes for %q, want it to keep its vote for %q", at, next, id, got, want)
						}
					}
				}
			}
			if !showsVotes {
				t.Error("shownVote finds no vote in any picture, want some to compare")
			}
		})
	}
}

// shownVote returns the name of the candidate that a view shows as a server's vote, or "".
func shownVote(v view, id int) string {
	_, rest, _ := strings.Cut(shown(v.picture, key("vote", id)), ">for ")
	name, _, _ := strings.Cut(rest, "<")
	return name
}
