package models

import (
	"fmt"

	"raftarium/cmd/internal/site/models/internal/sim"
	"raftarium/internal/words"
)

// votes is the model for chapter 2. The reader delivers vote requests from two candidates in the same term.
var votes = model{
	view:       simulateAndDraw(sim.Votes, drawVotes),
	height:     rivalsHeight,
	wrongLabel: "Several votes",
	raftLabel:  "One vote per term",
	tour: []sim.Position{
		sim.RivalsPosition{Rule: sim.WrongRule, Left: 2, Right: 4},
		sim.RivalsPosition{Rule: sim.WrongRule, Left: 3, Right: 4},
		sim.RivalsPosition{Rule: sim.WrongRule, Left: 3, Right: 3},
		sim.RivalsPosition{Rule: sim.RaftRule, Left: 3, Right: 3},
	},
}

func drawVotes(o sim.RivalsOutcome, s screen) view {
	p := &picture{screen: s}
	drawBand(p, o, leftBand, o.At.Left, votesText(o, o.Left())+" of 5")
	drawBand(p, o, rightBand, o.At.Right, votesText(o, o.Right())+" of 5")
	drawVoters(p, o)
	return view{picture: p, caption: votesCaption(o), won: o.Won(), sliders: reachSliders(o, s, sim.RivalColumns-1)}
}

// votesText formats a candidate's vote count, such as "2 votes".
func votesText(o sim.RivalsOutcome, candidate sim.Server) string {
	return words.Count(sim.CountVotes(candidate.ID, o.Row), "vote")
}

func votesCaption(o sim.RivalsOutcome) string {
	s3 := o.Column(3)
	winner, loser := o.Left(), o.Right()
	if loser.Leads() {
		winner, loser = loser, winner
	}

	switch {
	case o.Won():
		return "S3 is in both majorities, and has voted for both candidates. Term 1 has two leaders, which could write different entries."
	case !winner.Leads():
		return "Neither request has reached enough servers. A winner needs three votes, so term 1 has no leader yet."
	case len(s3.Refused) > 0:
		return fmt.Sprintf("Both candidates have reached a majority, so both have reached S3. "+
			"It votes for S%d, whose request came first, and refuses S%d.", winner.ID, loser.ID)
	}
	return fmt.Sprintf("S%d has a majority, and leads term 1. S%d has only %s, and needs three as well.",
		winner.ID, loser.ID, votesText(o, loser))
}
