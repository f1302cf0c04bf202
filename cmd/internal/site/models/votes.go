package models

// votes is the model of chapter 2. S1 and S5 are [rivals] in term 1, and the reader wins if both lead.
var votes = model{
	draw: drawVotes, height: rivalsHeight, wrongLabel: "Several votes", raftLabel: "One vote in a term",
	tour: []position{{wrongRule, 2, 4}, {wrongRule, 3, 4}, {wrongRule, 3, 3}, {raftRule, 3, 3}},
}

func drawVotes(p *picture, at position) {
	r := rivals{newCluster(5, at.rulesOff("one-vote-per-term")), []int{1, 2, 3, 4, 5}}
	r.elect(at)
	p.won = r.leads(1) && r.leads(5)

	r.drawBand(p, leftBand, 1, 4, votesText(r.votes(1, r.order...))+" of 5")
	r.drawBand(p, rightBand, 2, 5, votesText(r.votes(5, r.order...))+" of 5")
	r.drawVoters(p)

	winner, loser := 1, 5
	if r.leads(5) {
		winner, loser = 5, 1
	}
	switch {
	case p.won:
		p.say("S3 is in both majorities, and has voted for both candidates. Term 1 has two leaders, which could write different entries.")
	case !r.leads(winner):
		p.say("Neither request has reached enough servers. A winner needs three votes, so term 1 has no leader yet.")
	case len(r.servers[3].refused) > 0:
		p.say("Both candidates have reached a majority, so both have reached S3. It votes for S%d, whose request came first, and refuses S%d.", winner, loser)
	default:
		p.say("S%d has a majority, and leads term 1. S%d has only %s, and needs three as well.", winner, loser, votesText(r.votes(loser, r.order...)))
	}
}
