package models

import (
	"fmt"

	"raftarium/cmd/internal/site/models/internal/sim"
	"raftarium/raft"
)

// lists is the model for chapter 10. The reader delivers vote requests from two candidates that have different voter
// lists.
var lists = model{
	view:       simulateAndDraw(sim.Lists, drawLists),
	height:     rivalsHeight,
	wrongLabel: "New list at once",
	raftLabel:  "Joint list",
	tour: []sim.Position{
		sim.RivalsPosition{Rule: sim.WrongRule, Left: 1, Right: 4},
		sim.RivalsPosition{Rule: sim.WrongRule, Left: 2, Right: 3},
		sim.RivalsPosition{Rule: sim.RaftRule, Left: 2, Right: 3},
		sim.RivalsPosition{Rule: sim.RaftRule, Left: 1, Right: 2},
		sim.RivalsPosition{Rule: sim.RaftRule, Left: 2, Right: 2},
	},
}

func drawLists(o sim.RivalsOutcome, s screen) view {
	const margin, hook = 11, 10
	p := &picture{screen: s}
	drawBracket(p, "old list: 2 are a majority", sim.OldVoters, margin, hook)
	drawBracket(p, "new list: 3 are a majority", sim.RivalColumns, rivalsHeight-margin, -hook)
	border := rivalsGrid(s).column(sim.OldVoters).to
	p.line("border", "dotted dim", point{border, leftBand.y.from}, point{border, leftBand.y.to})

	oldList := o.Row[:sim.OldVoters]
	newVotes := sim.CountVotes(o.Right().ID, o.Row)
	leftTally := fmt.Sprintf("%d of 3 old voters", sim.CountVotes(o.Left().ID, oldList))
	rightTally := fmt.Sprintf("%d of 5 new voters", newVotes)
	if o.At.Rule == sim.RaftRule {
		rightTally = fmt.Sprintf("%d of 5 new, and %d of 3 old", newVotes, sim.CountVotes(o.Right().ID, oldList))
	}
	drawBand(p, o, leftBand, o.At.Left, leftTally)
	drawBand(p, o, rightBand, o.At.Right, rightTally)
	drawVoters(p, o)

	return view{picture: p, caption: listsCaption(o), won: o.Won(), sliders: reachSliders(o, s, sim.OldVoters)}
}

// drawBracket draws a titled bracket spanning the first columns. Its ends extend down by hook, or up if hook is
// negative.
func drawBracket(p *picture, title string, columns int, y, hook float64) {
	x := rivalsGrid(p.screen).columns(1, columns)
	bracket := fmt.Sprintf(`<path d="M0 %gV0H%.0fV%g"/>`, hook, x.length(), hook)
	p.add(key("bracket", columns), "thin dim", point{x.from, y}, bracket)
	p.box(key("list", columns), "small tag", around(x.middle(), 12*p.em), around(y, p.em), title)
}

func listsCaption(o sim.RivalsOutcome) string {
	s2 := o.Left()
	s3 := o.Column(2)
	s1 := o.Column(3)
	s5 := o.Right()

	switch {
	case o.Won():
		return "S2 has a majority of the old list, and S5 has a majority of the new list. Nobody has voted twice, yet both lead."
	case s5.Leads() && o.At.Rule == sim.RaftRule:
		return "S5 leads with a majority of each list. That takes two of the three old voters, so too few are left for S2."
	case s5.Leads() && s3.VotesFor(s5.ID):
		return "S5 leads, and also got S3's vote, which S2 needed. Start again, and let S5 reach fewer voters."
	case s5.Leads():
		return "S5 leads with a majority of the new list. S2 knows only the old list, in which two votes are enough."
	case len(s3.Refused) > 0:
		return "S1 will not vote for S2, whose log lacks entry 3. So both candidates need S3 as their second old voter, " +
			"and S3 votes only once."
	case sim.CountVotes(s5.ID, o.Row) >= raft.Quorum(len(o.Row)):
		return "S5 has a majority of the new list. But the joint list also requires two of the old voters, and S5 has only S1."
	case len(s1.Refused) > 0:
		return "S1 refuses S2, whose log lacks entry 3. But two old voters are enough, so S2 leads."
	case s2.Leads():
		return "S2 knows only the old list, and leads with two of its three voters. S5 has no majority yet."
	}
	return "Nobody leads yet. S2 needs two votes from the old list, and S5 has fewer than three from the new list."
}
