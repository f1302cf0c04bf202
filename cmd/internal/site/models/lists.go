package models

import (
	"fmt"

	"raftarium/raft"
)

// lists is the model of chapter 10. S2 and S5 are [rivals] during a change from three voters to five, and the reader
// wins if both lead.
var lists = model{
	draw: drawLists, height: rivalsHeight, wrongLabel: "New list at once", raftLabel: "Joint list",
	tour: []position{{wrongRule, 1, 4}, {wrongRule, 2, 3}, {raftRule, 2, 3}, {raftRule, 1, 2}, {raftRule, 2, 2}},
}

// playChange adds S4 and S5 as learners. Entry 3 makes them voters, but S2 and S3 do not get it. Then S1 restarts.
func playChange(at position) *cluster {
	c := newCluster(3, at.rulesOff("joint-consensus"))
	c.start(4)
	c.start(5)
	limits := upTo{2: 2, 3: 2, 4: 3, 5: 3}
	c.campaign(1, 1, 2, 3)
	c.propose(1, blanks(1)...)
	c.replicate(1, limits)
	c.step(1, &raft.ChangeMembership{Voters: []raft.ID{1, 2, 3}, Learners: []raft.ID{4, 5}})
	c.replicate(1, limits)
	c.step(1, &raft.ChangeMembership{Voters: []raft.ID{1, 2, 3, 4, 5}})
	c.replicate(1, limits)
	c.start(1)
	return c
}

func drawLists(p *picture, at position) {
	r := rivals{playChange(at), []int{2, 3, 1, 4, 5}}
	r.elect(at)
	p.won = r.leads(2) && r.leads(5)

	oldList, newList := r.order[:3], r.order
	tally := fmt.Sprintf("%d of 5 new voters", r.votes(5, newList...))
	if at[ruleKnob] == raftRule {
		tally = fmt.Sprintf("%d of 5 new, and %d of 3 old", r.votes(5, newList...), r.votes(5, oldList...))
	}
	const margin, hook = 11, 10
	drawBracket(p, "old list: 2 are a majority", len(oldList), margin, hook)
	drawBracket(p, "new list: 3 are a majority", len(newList), rivalsHeight-margin, -hook)
	border := rivalsGrid(p.screen).column(len(oldList)).to
	p.line("border", "dotted dim", point{border, leftBand.y.from}, point{border, leftBand.y.to})
	r.drawBand(p, leftBand, 1, len(oldList), fmt.Sprintf("%d of 3 old voters", r.votes(2, oldList...)))
	r.drawBand(p, rightBand, 2, len(newList), tally)
	r.drawVoters(p)

	switch {
	case p.won:
		p.say("S2 has a majority of the old list, and S5 a majority of the new. Nobody has voted twice, yet both lead.")
	case r.leads(5) && at[ruleKnob] == raftRule:
		p.say("S5 leads with a majority of each list. That takes two of the three old voters, so too few are left for S2.")
	case r.leads(5):
		p.say("S5 leads with a majority of the new list. S2 knows only the old list, in which two votes are enough.")
	case len(r.servers[3].refused) > 0:
		p.say("S1 will not vote for S2, whose log lacks entry 3. So both candidates need S3 as their second old voter, and S3 votes only once.")
	case r.votes(5, newList...) >= raft.Quorum(len(newList)):
		p.say("S5 has a majority of the new list. But the joint list also demands two of the old voters, and S5 has only S1.")
	case len(r.servers[1].refused) > 0:
		p.say("S1 refuses S2, whose log lacks entry 3. But two old voters are enough, so S2 leads.")
	case r.leads(2):
		p.say("S2 knows only the old list, and leads with two of its three voters. S5 has no majority yet.")
	default:
		p.say("Nobody leads yet. S2 needs two voters of the old list, and S5 has fewer than three of the new list.")
	}
}

// drawBracket marks the first columns as a list. Its ends point down by the length of the hook.
func drawBracket(p *picture, label string, columns int, y, hook float64) {
	x := rivalsGrid(p.screen).columns(1, columns)
	p.add(key("bracket", columns), "thin dim", point{x.from, y}, fmt.Sprintf(`<path d="M0 %gV0H%.0fV%[1]g"/>`, hook, x.length()))
	p.box(key("list", columns), "small tag", around(x.middle(), 12*p.em), around(y, p.em), label)
}
