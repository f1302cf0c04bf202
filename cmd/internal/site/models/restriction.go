package models

import "fmt"

// restriction is the model of chapter 5. S3 asks S2 for its vote, and the reader wins if S3 then leads without a
// committed entry.
var restriction = model{
	draw: drawRestriction, height: 350, wrongLabel: "Length only", raftLabel: "Term, then length",
	tour: []position{{wrongRule, 2, 5}, {wrongRule, 4, 5}, {raftRule, 4, 5}, {raftRule, 2, 6}, {raftRule, 3, 6}},
}

const (
	voterLogKnob, candidateLogKnob = 1, 2 // the lengths of the logs of S2 and S3

	commonEntries = 2 // from term 1, in all logs
	longestLog    = 6
)

// playRestriction lets S3 fill its own log in term 2. S1 leads term 3, copies its entries only to S2, and crashes.
func playRestriction(at position) *cluster {
	c := newCluster(3, at.rulesOff("compare-last-terms"))
	c.campaign(1, 1, 2, 3)
	c.propose(1, blanks(commonEntries)...)
	c.replicate(1, upTo{2: commonEntries, 3: commonEntries})
	c.campaign(3, 2, 2)
	c.propose(3, blanks(at[candidateLogKnob]-commonEntries)...)
	c.campaign(1, 3, 2)
	c.replicate(1, upTo{2: commonEntries})
	c.propose(1, blanks(longestLog-commonEntries)...)
	c.replicate(1, upTo{2: at[voterLogKnob]})
	c.campaign(3, 4, 2)
	return c
}

func drawRestriction(p *picture, at position) {
	const indexY, crashedY, voterY, candidateY = 44, 88, 164, 308
	c := playRestriction(at)
	p.won = c.leads(3) && !c.stores(3, c.log(1)[c.committed-1])

	g := p.logGrid(longestLog, 0.29)
	p.committedGround(g.columns(1, c.committed), voterY+frameHeight/2+6)
	p.text("index", "small dim", p.rowStart(indexY), "index")
	for index := 1; index <= longestLog; index++ {
		style, label := indexLabel(index, c.committed)
		p.text(key("index", index), style, point{g.column(index).middle(), indexY}, label)
	}
	roles := []string{crashed, c.role(2), c.role(3)}
	for i, y := range []float64{crashedY, voterY, candidateY} {
		id := i + 1
		p.rowServer(id, roles[i], c.status(id).Term, y)
		for _, e := range c.log(id) {
			style := ""
			if int(e.Index) <= c.committed && !c.stores(1, e) {
				style = p.conflictStyle()
			}
			p.cell(id, style, g, y, e)
		}
	}
	p.logEnd(2, voterLogKnob, g, voterY, commonEntries, longestLog)
	p.logEnd(3, candidateLogKnob, g, candidateY, commonEntries, longestLog)

	comparison, reason := compareLogs(c, at)
	upper, lower := g.column(len(c.log(2))), g.column(len(c.log(3)))
	p.box("voter", "frame accent", upper, around(voterY, frameHeight), "")
	p.box("candidate", "frame accent", lower, around(candidateY, frameHeight), "")
	tag := point{(upper.middle() + lower.middle()) / 2, (voterY + candidateY) / 2}
	const elbow = `<path d="M0 0v%dh%.0fv%[1]d"/>`
	p.add("tie", "accent", point{upper.middle(), voterY + frameHeight/2}, fmt.Sprintf(elbow, (candidateY-voterY-frameHeight)/2, lower.from-upper.from))
	p.add("comparison", "tag outlined accent", tag, rectangle(12*p.em, 1.9*p.em)+words(comparison))

	vote, result := "votes\nfor S3", "wins"
	style := ""
	switch missing := entries(commonEntries+1, c.committed); {
	case p.won:
		style = "bad"
		p.say("%s, so S2 votes for it. S3 leads, and can overwrite the committed %s.", reason, missing)
	case c.leads(3):
		p.say("%s, so S2 votes for it. That does no harm, because S3 has both committed entries.", reason)
	default:
		vote, result = "refuses\nS3", "loses"
		p.say("%s, so S2 refuses. That protects the committed %s, which S3 lacks.", reason, missing)
	}
	p.note(1, "dim", g, longestLog, crashedY, "crashed\nled term 3")
	p.note(2, "", g, longestLog, voterY, vote)
	p.note(3, style, g, longestLog, candidateY, result+"\nhas "+votesText(c.votes(3, 2, 3)))
}

// compareLogs returns what the voter compares, as a formula and as the beginning of a sentence. The formula names the
// shorter log first, because the end of that log is on its left.
func compareLogs(c *cluster, at position) (formula, reason string) {
	left, right := 2, 3
	if len(c.log(3)) < len(c.log(2)) {
		left, right = 3, 2
	}
	if a, b := c.lastTerm(left), c.lastTerm(right); at[ruleKnob] == raftRule && a != b {
		age := byOrder(c.lastTerm(3), c.lastTerm(2), "an earlier", "the same", "a later")
		return fmt.Sprintf("term %d %s term %d", a, sign(a, b), b), "The log of S3 ends in " + age + " term"
	}
	reason = "The log of S3 is " + byOrder(len(c.log(3)), len(c.log(2)), "shorter", "just as long", "longer")
	if at[ruleKnob] == raftRule {
		reason += " and ends in the same term"
	}
	a, b := len(c.log(left)), len(c.log(right))
	return fmt.Sprintf("length %d %s length %d", a, sign(a, b), b), reason
}
