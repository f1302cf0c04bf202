package models

import (
	"fmt"

	"raftarium/raft"
)

// check is the model of chapter 4. The leader S1 names one entry, and sends S2 all that follow it. The reader wins if
// S2 accepts, and still has an entry that S1 lacks.
var check = model{
	draw: drawCheck, height: 396, wrongLabel: "No check", raftLabel: "Check the entry before",
	tour: []position{{wrongRule, 3, 4}, {wrongRule, 6, 4}, {raftRule, 6, 4}, {raftRule, 5, 4}, {raftRule, 4, 4}},
}

const (
	namedKnob  = 1 // the index that the leader names
	sharedKnob = 2 // the last index at which the logs agree

	checkEntries = 8 // in each log
	checkTerm    = 7
)

// playPartedLogs gives S1 the terms 1 1 1 3 3 5 5 7. S2 copies the shared entries, then leads the next even term, and
// fills its own log. With four shared entries, it has 1 1 1 3 4 4 4 4. S3 stays empty, so it votes for both.
func playPartedLogs(at position) *cluster {
	c := newCluster(3, nil)
	shared := at[sharedKnob]
	for i, count := range []int{3, 2, 2, 1} {
		term := raft.Term(2*i + 1)
		c.campaign(1, term, 3)
		c.propose(1, blanks(count)...)
		if len(c.log(2)) < shared {
			c.replicate(1, upTo{2: shared})
		}
		if len(c.log(2)) == shared {
			c.campaign(2, term+1, 3)
			c.propose(2, blanks(checkEntries-shared)...)
		}
	}
	return c
}

// sendEntries gives S2 the AppendEntries that the reader has chosen, and returns its answer.
func sendEntries(c *cluster, at position) (accepted bool) {
	c.rulesOff = append(c.rulesOff, at.rulesOff("append-consistency-check")...)
	c.start(2)
	named := c.log(1)[at[namedKnob]-1]
	request := &raft.AppendEntries{Term: checkTerm, PrevIndex: named.Index, PrevTerm: named.Term, Entries: c.log(1)[named.Index:]}
	c.step(2, &raft.Deliver{From: 1, Msg: request})
	return c.inFlight[len(c.inFlight)-1].body.(*raft.AppendEntriesReply).Success
}

func drawCheck(p *picture, at position) {
	const indexY, gripY, leaderY, signY, followerY, partingY, replyY, resultY = 12, 46, 102, 157, 212, 266, 314, 363
	const resultRow = 3
	named, shared := at[namedKnob], at[sharedKnob]
	c := playPartedLogs(at)
	before := c.log(2)
	accepted := sendEntries(c, at)

	g := p.logGrid(checkEntries, 0)
	sent := g.columns(named+1, checkEntries).grown(-1)
	p.box("message", "band accent", sent, span{gripY, leaderY + frameHeight/2}, "")
	p.text("sent", "small accent", point{sent.middle(), (gripY + leaderY - cellHeight/2) / 2}, "sent")
	p.text("index", "small dim", p.rowStart(indexY), "index")
	p.rowServer(1, c.role(1), checkTerm, leaderY)
	p.rowServer(2, c.role(2), checkTerm, followerY)
	p.text("after", "small dim", p.rowStart(resultY), "S2\nafter")
	for i, old := range before {
		index, x := i+1, g.column(i+1).middle()
		oldStyle, newStyle := "", ""
		if !c.stores(2, old) {
			oldStyle = "deleted"
		} else if accepted && !c.stores(1, old) {
			newStyle = "harmed"
			p.won = true
		}
		p.text(key("index", index), "small dim", point{x, indexY}, fmt.Sprint(index))
		p.cell(1, "", g, leaderY, c.log(1)[i])
		p.cell(2, oldStyle, g, followerY, old)
		p.cell(resultRow, newStyle, g, resultY, c.log(2)[i])

		// To accept is to claim that the logs agree up to the named entry. The signs show whether they do.
		if hasSign := index == named || (accepted && index < named); hasSign && c.stores(1, old) {
			p.text(key("sign", index), "sign good", point{x, signY}, "=")
		} else if hasSign {
			p.text(key("sign", index), "sign bad", point{x, signY}, "≠")
		}
	}

	frame := span{leaderY, followerY}.grown(frameHeight / 2)
	grip := point{g.column(named).middle(), gripY}
	p.box("check", "frame accent", g.column(named), frame, "")
	p.line("stem", "accent", grip, point{grip.x, frame.from})
	p.slider(slider{
		knob: namedKnob, least: 1, most: checkEntries - 1, grid: g, lane: span{0, frame.to}, grip: grip,
		name: "Entry that the leader names", value: entries(named, named),
	})
	drawParting(p, g, followerY-cellHeight/2, partingY)

	style, reply := "good", "S2 accepts, and the logs are equal"
	switch term := c.log(1)[named-1].Term; {
	case p.won:
		style, reply = "bad", "S2 accepts, but the logs still differ"
		p.say("S2 accepts without looking, and keeps the wrong %s. S1 believes that the logs are equal.", entries(shared+1, named))
	case !accepted:
		style, reply = "", "S2 refuses, and changes nothing"
		p.say("S1 names entry %d, from term %d. That of S2 is from term %d, so S2 refuses, and S1 must try further back.", named, term, before[named-1].Term)
	case at[ruleKnob] == wrongRule:
		p.say("S2 accepts without looking, and is lucky: the logs agreed up to entry %d, and the message replaces everything after that.", shared)
	default:
		p.say("Entry %d is from term %d in both logs, so all entries up to it agree. S2 accepts, and replaces its %s.", named, term, entries(shared+1, checkEntries))
	}
	p.text("reply", "start "+style, point{g.left + p.em/4, replyY}, reply)
}

// drawParting draws the grip at the end of the shared entries. Its label is on the side with more room.
func drawParting(p *picture, g grid, top, y float64) {
	shared := p.at[sharedKnob]
	grip := point{g.column(shared).to, y}
	align, offset := "start", 1.5*p.gripRadius()
	if shared >= checkEntries/2 {
		align, offset = "end", -offset
	}
	p.line("parting", "dotted dim", grip, point{grip.x, top})
	p.text("parted", "small dim "+align, point{grip.x + offset, y}, "the logs part here")
	p.slider(slider{
		knob: sharedKnob, least: 1, most: checkEntries - 1, grid: g, lane: around(y, fingerSize), grip: grip,
		name: "Last entry that the logs share", value: entries(shared, shared),
	})
}
