package models

import (
	"fmt"

	"raftarium/raft"
)

// commit is the model of chapter 6. The knobs 1 to 3 are the lengths of the logs of S2 to S4. The reader wins if S1
// commits entry 2 while S5 could still be elected.
var commit = model{
	draw: drawCommit, height: 392, wrongLabel: "Commit any term", raftLabel: "Commit own term",
	tour: []position{{wrongRule, 2, 1, 1}, {wrongRule, 2, 2, 1}, {raftRule, 2, 2, 1}, {raftRule, 3, 2, 2}, {raftRule, 3, 3, 1}},
}

const oldEntry, ownEntry = 2, 3 // the indexes of the entries of S1 from the terms 2 and 4

// playFigure8 plays Figure 8 of the paper, until S1 leads term 4 and has copied its log as far as the position says.
func playFigure8(at position) *cluster {
	c := newCluster(5, at.rulesOff("current-term-commit"))
	limits := upTo{2: at[1], 3: at[2], 4: at[3]}
	c.campaign(3, 1, 1, 2, 4, 5)
	c.propose(3, "v=0")
	c.replicate(3, upTo{1: 1, 2: 1, 4: 1, 5: 1})
	c.campaign(1, 2, 2, 3, 4, 5)
	c.propose(1, "v=a")
	c.replicate(1, upTo{2: limits[2]})
	c.campaign(5, 3, 3, 4)
	c.propose(5, "v=b")
	c.start(5) // its crash makes it forget its commit index
	c.campaign(1, 4, 2, 3, 4)
	c.replicate(1, limits)
	c.propose(1, "get v")
	c.replicate(1, limits)
	return c
}

func drawCommit(p *picture, at position) {
	const headingY = 49
	rows := grid{left: 72, step: 64}
	now, future := playFigure8(at), playFigure8(at)
	future.campaign(5, 5, 1, 2, 3, 4)
	p.won = now.committed >= oldEntry && future.leads(5)

	g := p.logGrid(ownEntry, 0.33)
	p.committedGround(g.columns(1, now.committed), rows.column(4).to)
	p.note(0, "small dim", g, ownEntry, headingY, "if S5 asks\nfor votes")
	copies := map[int]int{}
	for id := 1; id <= 5; id++ {
		y := rows.column(id).middle()
		for _, e := range now.log(id) {
			style := "dashed"
			if e.Index <= now.status(id).Commit {
				style = "solid"
			}
			if now.stores(1, e) {
				copies[int(e.Index)]++
			} else if now.committed >= oldEntry {
				style = p.conflictStyle()
			}
			p.cell(id, style, g, y, e)
		}
		role := now.role(id)
		if id == 5 {
			role = crashed
		} else if id != 1 {
			p.logEnd(id, id-1, g, y, 1, ownEntry)
		}
		p.rowServer(id, role, now.status(id).Term, y)
		style, text := outlook(future, id, p.won)
		p.note(id, style, g, ownEntry, y, text)
	}
	for index := 1; index <= ownEntry; index++ {
		style, label := indexLabel(index, now.committed)
		p.text(key("index", index), style, point{g.column(index).middle(), headingY}, fmt.Sprintf("entry %s\non %d of 5", label, copies[index]))
	}

	switch {
	case p.won:
		p.say("S1 has committed `v=a`, and told its followers. But S5 could still win, and overwrite this confirmed write with `v=b`.")
	case now.committed == ownEntry:
		p.say("A majority has entry 3, from term 4. So S1 has committed it together with `v=a`, and told its followers. That same majority refuses S5.")
	case copies[oldEntry] >= raft.Quorum(5):
		p.say("`v=a` is on %d of 5, but it is from an earlier term, so S1 does not commit it. That is wise, because S5 could still win.", copies[oldEntry])
	default:
		p.say("`v=a` is on %d of 5, which is no majority, so S1 does not commit it. If S5 wins and overwrites it, no promise is broken.", copies[oldEntry])
	}
}

// outlook describes the part of a server in the next election of S5.
func outlook(future *cluster, id int, isHarmful bool) (style, text string) {
	own, rival := future.lastTerm(id), future.lastTerm(5)
	terms := fmt.Sprintf("\nterm %d %s %d", own, sign(own, rival), rival)
	switch {
	case id != 5 && future.votes(5, id) == 0:
		return "", "refuses" + terms
	case id != 5:
		return "small dim", "would vote" + terms
	case isHarmful:
		return "bad", "could win"
	case future.leads(5):
		return "warning", "could win"
	}
	return "good", "cannot win"
}
