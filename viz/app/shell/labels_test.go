package shell

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/player/setup"
	"raftarium/viz/internal/widget"
)

// voteLabels returns the positions of the vote requests' labels, by their text.
func (r *rig) voteLabels() map[string][]draw.Point {
	labels := map[string][]draw.Point{}
	for _, c := range r.list.Cmds {
		if c.Op == draw.OpText && strings.HasPrefix(c.Text, "vote? ") {
			labels[c.Text] = append(labels[c.Text], c.Center)
		}
	}
	return labels
}

// labelMotion counts how the labels of vote requests behave while a run plays.
type labelMotion struct {
	asking   int // frames with a request for a vote in flight
	labelled int // frames with a label
	repeats  int // frames with more labels than candidates
	jumps    int // frames in which the only candidate's label is far from its previous position
}

// watchFirstElection plays until there's a leader.
func (r *rig) watchFirstElection() (motion labelMotion) {
	const jump = 15 // in points; a message moves much less in one frame
	var previous map[string][]draw.Point
	r.player.Playing = true
	for r.leader() == 0 {
		r.do(Tick{})
		labels := r.voteLabels()
		if slices.ContainsFunc(r.view.InFlight, isVoteRequest) {
			motion.asking++
		}
		if len(labels) > 0 {
			motion.labelled++
		}

		for text, places := range labels {
			if len(places) > r.candidates() {
				motion.repeats++
			}
			// Rivals' labels have the same text, so they can't be told apart.
			isSameLabel := r.candidates() == 1 && len(previous[text]) > 0
			if isSameLabel && widget.Distance(places[0], previous[text][0]) > jump {
				motion.jumps++
			}
		}
		previous = labels
	}
	return motion
}

func isVoteRequest(m cluster.MessageView) bool {
	_, ok := m.Payload.(*raft.RequestVote)
	return ok
}

// candidates counts the servers that have voted for themselves.
func (r *rig) candidates() (n int) {
	for i := range r.view.Servers {
		if s := &r.view.Servers[i]; s.Raft.Vote == s.ID {
			n++
		}
	}
	return n
}

func TestACandidatesRequestsShareOneLabelThatDoesNotJump(t *testing.T) {
	for seed := range uint64(slow.Count(4, 12)) {
		size := []draw.Point{laptop, handset}[seed%2]
		sc := setup.Initial()
		sc.Config.Seed = seed + 1
		sc.Config.Servers = []int{5, 3, 5, 7}[seed/2%4]
		name := fmt.Sprintf("seed %d, %d servers, width %v", sc.Config.Seed, sc.Config.Servers, size.X)

		motion := openWith(t, size, Options{Scenario: sc}).watchFirstElection()

		if motion.repeats > 0 {
			t.Errorf("%s: %d frames have more labels than candidates, want none", name, motion.repeats)
		}
		if motion.jumps > 0 {
			t.Errorf("%s: a label jumps %d times, want it to keep its side", name, motion.jumps)
		}
		if size == laptop && 3*motion.labelled < motion.asking {
			t.Errorf("%s: a label is visible in %d of %d frames with requests, want at least a third", name, motion.labelled, motion.asking)
		}
	}
}
