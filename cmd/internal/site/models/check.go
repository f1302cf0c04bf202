package models

import (
	"fmt"

	"raftarium/cmd/internal/site/models/internal/sim"
)

// check is the model for chapter 4. The reader chooses the previous entry in the leader's request, and where the logs
// diverge.
var check = model{
	view:       simulateAndDraw(sim.Check, drawCheck),
	height:     396,
	wrongLabel: "No check",
	raftLabel:  "Check the entry before",
	tour: []sim.Position{
		sim.CheckPosition{Rule: sim.WrongRule, PrevIndex: 3, Shared: 4},
		sim.CheckPosition{Rule: sim.WrongRule, PrevIndex: 6, Shared: 4},
		sim.CheckPosition{Rule: sim.RaftRule, PrevIndex: 6, Shared: 4},
		sim.CheckPosition{Rule: sim.RaftRule, PrevIndex: 5, Shared: 4},
		sim.CheckPosition{Rule: sim.RaftRule, PrevIndex: 4, Shared: 4},
	},
}

// Vertical positions, from top to bottom.
const (
	checkIndexY      = 12
	checkGripY       = 46
	checkLeaderY     = 102
	checkSignY       = 157
	checkFollowerY   = 212
	checkDivergenceY = 266
	checkReplyY      = 314
	checkResultY     = 363
)

func drawCheck(o sim.CheckOutcome, s screen) view {
	p := &picture{screen: s}
	logs := newLogTable(p, sim.CheckEntries, 0)

	sent := logs.columns(o.At.PrevIndex+1, sim.CheckEntries).grown(-1)
	sentY := span{checkGripY, checkLeaderY - cellHeight/2}.middle()
	p.box("message", "band accent", sent, span{checkGripY, checkLeaderY + frameHeight/2}, "")
	p.text("sent", "small accent", point{sent.middle(), sentY}, "sent")

	drawCheckedLogs(p, logs, o)
	named := drawNamedEntry(p, logs, o.At)
	divergence := drawDivergence(p, logs, o.At)

	reply := checkReply(o)
	p.text("reply", "start "+reply.style, point{logs.left + p.em/4, checkReplyY}, reply.text)
	return view{picture: p, caption: checkCaption(o), won: o.Won(), sliders: []slider{named, divergence}}
}

// drawCheckedLogs draws the leader's log, and the follower's log before and after the request.
func drawCheckedLogs(p *picture, logs logTable, o sim.CheckOutcome) {
	leaderRow := logRow{id: 1, y: checkLeaderY}
	beforeRow := logRow{id: 2, y: checkFollowerY}
	afterRow := logRow{id: 3, y: checkResultY}
	p.text("index", "small dim", logs.rowStart(checkIndexY), "index")
	logs.drawServer(leaderRow, o.Leader)
	logs.drawServer(beforeRow, o.Follower)
	p.text("after", "small dim", logs.rowStart(afterRow.y), "S2\nafter")

	for _, old := range o.Before {
		index := int(old.Index)
		var beforeStyle, afterStyle string
		if !o.Follower.Log.Has(old) {
			beforeStyle = deletedStyle
		}
		if o.WronglyKept(old) {
			afterStyle = "harmed"
		}
		logs.drawHeading(index, checkIndexY, label{"small dim", fmt.Sprint(index)})
		logs.drawCell(leaderRow, o.Leader.Log.At(index), "")
		logs.drawCell(beforeRow, old, beforeStyle)
		logs.drawCell(afterRow, o.Follower.Log.At(index), afterStyle)

		// By accepting, the follower claims that the logs match up to the named entry. The signs show whether they
		// really do.
		isClaimed := o.Accepted && index < o.At.PrevIndex
		if isClaimed || index == o.At.PrevIndex {
			sign := label{"sign bad", "≠"}
			if o.Leader.Log.Has(old) {
				sign = label{"sign good", "="}
			}
			p.text(key("sign", index), sign.style, point{logs.column(index).middle(), checkSignY}, sign.text)
		}
	}
}

// drawNamedEntry outlines the entry that the leader names, and returns the slider that moves the outline.
func drawNamedEntry(p *picture, logs logTable, at sim.CheckPosition) slider {
	x := logs.column(at.PrevIndex)
	frame := span{checkLeaderY, checkFollowerY}.grown(frameHeight / 2)
	grip := point{x.middle(), checkGripY}
	p.box("check", "frame accent", x, frame, "")
	p.line("stem", "accent", grip, point{grip.x, frame.from})

	return slider{
		id:       1,
		value:    at.PrevIndex,
		minValue: 1,
		maxValue: sim.CheckEntries - 1,
		to: func(index int) sim.Position {
			return sim.CheckPosition{Rule: at.Rule, PrevIndex: index, Shared: at.Shared}
		},
		grid:      logs.grid,
		lane:      span{0, frame.to},
		grip:      grip,
		name:      "Entry that the leader names",
		valueText: entriesText(at.PrevIndex, at.PrevIndex),
	}
}

// drawDivergence marks where the logs diverge, and returns the slider that moves that point.
func drawDivergence(p *picture, logs logTable, at sim.CheckPosition) slider {
	grip := point{logs.column(at.Shared).to, checkDivergenceY}
	p.line("parting", "dotted dim", grip, point{grip.x, checkFollowerY - cellHeight/2})

	// Put the label on the side with more space.
	align := "start"
	offset := 1.5 * p.gripRadius()
	if at.Shared >= sim.CheckEntries/2 {
		align = "end"
		offset = -offset
	}
	p.text("parted", "small dim "+align, point{grip.x + offset, grip.y}, "the logs diverge here")

	return slider{
		id:       2,
		value:    at.Shared,
		minValue: 1,
		maxValue: sim.CheckEntries - 1,
		to: func(index int) sim.Position {
			return sim.CheckPosition{Rule: at.Rule, PrevIndex: at.PrevIndex, Shared: index}
		},
		grid:      logs.grid,
		lane:      around(grip.y, minTouchSize),
		grip:      grip,
		name:      "Last entry that the logs share",
		valueText: entriesText(at.Shared, at.Shared),
	}
}

func checkReply(o sim.CheckOutcome) label {
	switch {
	case o.Won():
		return label{"bad", "S2 accepts, but the logs still differ"}
	case o.Accepted:
		return label{"good", "S2 accepts, and the logs are equal"}
	}
	return label{"", "S2 refuses, and changes nothing"}
}

func checkCaption(o sim.CheckOutcome) string {
	named := o.At.PrevIndex
	shared := o.At.Shared
	term := o.Leader.Log.At(named).Term

	switch {
	case o.Won():
		return fmt.Sprintf("S2 accepts without checking, and keeps the wrong %s. S1 believes that the logs are equal.",
			entriesText(shared+1, named))
	case !o.Accepted:
		return fmt.Sprintf("S1 names entry %d, from term %d. S2's entry there is from term %d, so S2 refuses, and S1 must try an earlier entry.",
			named, term, o.Before.At(named).Term)
	case o.At.Rule == sim.WrongRule:
		return fmt.Sprintf("S2 accepts without checking, but is lucky: the logs agreed up to entry %d, and the message replaces everything after that.",
			shared)
	}
	return fmt.Sprintf("Entry %d is from term %d in both logs, so all entries up to it agree. S2 accepts, and replaces its %s.",
		named, term, entriesText(shared+1, sim.CheckEntries))
}
