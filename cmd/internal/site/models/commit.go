package models

import (
	"fmt"

	"raftarium/cmd/internal/site/models/internal/sim"
	"raftarium/raft"
)

// commit is the model for chapter 6. The reader drags the ends of three followers' logs.
var commit = model{
	view:       simulateAndDraw(sim.Commit, drawCommit),
	height:     392,
	wrongLabel: "Commit any term",
	raftLabel:  "Commit own term",
	tour: []sim.Position{
		sim.CommitPosition{Rule: sim.WrongRule, S2: 2, S3: 1, S4: 1},
		sim.CommitPosition{Rule: sim.WrongRule, S2: 2, S3: 2, S4: 1},
		sim.CommitPosition{Rule: sim.RaftRule, S2: 2, S3: 2, S4: 1},
		sim.CommitPosition{Rule: sim.RaftRule, S2: 3, S3: 2, S4: 2},
		sim.CommitPosition{Rule: sim.RaftRule, S2: 3, S3: 3, S4: 1},
	},
}

func drawCommit(o sim.CommitOutcome, s screen) view {
	const headingY, notesShare = 49, 0.33
	const lastFollower = 4
	p := &picture{screen: s}
	logs := newLogTable(p, sim.OwnEntry, notesShare)
	rows := grid{left: 72, step: 64} // a grid turned on its side

	logs.drawCommitted(o.Committed, rows.column(lastFollower).to)
	logs.drawNote(logRow{y: headingY}, label{"small dim", "if S5 asks\nfor votes"})

	var sliders []slider
	for i, server := range o.Now {
		row := logRow{id: server.ID, y: rows.column(server.ID).middle()}
		for _, e := range server.Log {
			logs.drawCell(row, e, commitStyle(o, server, e))
		}
		if isFollower := !server.Leads() && !server.Crashed; isFollower {
			withLength := func(length int) sim.Position { return o.At.WithLog(server.ID, length) }
			logs.drawEmptySlots(row, server.Log)
			sliders = append(sliders, logs.endSlider(row, server.Log, 1, withLength))
		}
		logs.drawServer(row, server)
		logs.drawNote(row, nextElectionNote(o, o.Future[i]))
	}

	for index := 1; index <= sim.OwnEntry; index++ {
		heading := indexLabel(index, o.Committed)
		heading.text = fmt.Sprintf("entry %s\non %d of 5", heading.text, o.Copies(index))
		logs.drawHeading(index, headingY, heading)
	}
	return view{picture: p, caption: commitCaption(o), won: o.Won(), sliders: sliders}
}

func commitStyle(o sim.CommitOutcome, s sim.Server, e raft.Entry) string {
	switch {
	case o.Committed >= sim.OldEntry && !o.Leader().Log.Has(e):
		return conflictStyle(o.Won())
	case int(e.Index) <= s.Commit:
		return "solid"
	}
	return "dashed"
}

// nextElectionNote describes what a server would do in S5's next election, given its state s after that election.
func nextElectionNote(o sim.CommitOutcome, s sim.Server) label {
	rival := o.Rival()
	if s.ID == rival.ID {
		return rivalNote(o)
	}

	ownTerm := s.Log.LastTerm()
	rivalTerm := rival.Log.LastTerm()
	terms := fmt.Sprintf("\nterm %d %s %d", ownTerm, comparisonSign(ownTerm, rivalTerm), rivalTerm)
	if s.VotesFor(rival.ID) {
		return label{"small dim", "would vote" + terms}
	}
	return label{"", "refuses" + terms}
}

func rivalNote(o sim.CommitOutcome) label {
	switch {
	case o.Won():
		return label{"bad", "could win"}
	case o.Rival().Leads():
		return label{"warning", "could win"}
	}
	return label{"good", "cannot win"}
}

func commitCaption(o sim.CommitOutcome) string {
	copies := o.Copies(sim.OldEntry)
	switch {
	case o.Won():
		return "S1 has committed `v=a`, and told its followers. But S5 could still win, and overwrite this confirmed write with `v=b`."
	case o.Committed == sim.OwnEntry:
		return "A majority has entry 3, from term 4. So S1 has committed it together with `v=a`, and told its followers. " +
			"That same majority refuses S5."
	case copies >= raft.Quorum(len(o.Now)):
		return fmt.Sprintf("`v=a` is on %d of 5, but it is from an earlier term, so S1 doesn't commit it. "+
			"That's wise, because S5 could still win.", copies)
	}
	return fmt.Sprintf("`v=a` is on %d of 5, which isn't a majority, so S1 doesn't commit it. "+
		"If S5 wins and overwrites it, no promise is broken.", copies)
}
