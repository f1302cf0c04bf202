package models

import (
	"fmt"

	"raftarium/cmd/internal/site/models/internal/sim"
	"raftarium/internal/words"
)

// restriction is the model for chapter 5. The reader drags the ends of the voter's log and the candidate's log.
var restriction = model{
	view:       simulateAndDraw(sim.Restriction, drawRestriction),
	height:     350,
	wrongLabel: "Length only",
	raftLabel:  "Term, then length",
	tour: []sim.Position{
		sim.RestrictionPosition{Rule: sim.WrongRule, VoterLog: 2, CandidateLog: 5},
		sim.RestrictionPosition{Rule: sim.WrongRule, VoterLog: 4, CandidateLog: 5},
		sim.RestrictionPosition{Rule: sim.RaftRule, VoterLog: 4, CandidateLog: 5},
		sim.RestrictionPosition{Rule: sim.RaftRule, VoterLog: 2, CandidateLog: 6},
		sim.RestrictionPosition{Rule: sim.RaftRule, VoterLog: 3, CandidateLog: 6},
	},
}

var (
	oldLeaderRow = logRow{id: 1, y: 88}
	voterRow     = logRow{id: 2, y: 164}
	candidateRow = logRow{id: 3, y: 308}
)

func drawRestriction(o sim.RestrictionOutcome, s screen) view {
	const indexY, notesShare = 44, 0.29
	p := &picture{screen: s}
	logs := newLogTable(p, sim.LongestLog, notesShare)

	logs.drawCommitted(o.Committed, voterRow.y+frameHeight/2+6)
	p.text("index", "small dim", logs.rowStart(indexY), "index")
	for index := 1; index <= sim.LongestLog; index++ {
		logs.drawHeading(index, indexY, indexLabel(index, o.Committed))
	}

	drawRestrictionLog(logs, oldLeaderRow, o.OldLeader, o)
	drawRestrictionLog(logs, voterRow, o.Voter, o)
	drawRestrictionLog(logs, candidateRow, o.Candidate, o)
	logs.drawEmptySlots(voterRow, o.Voter.Log)
	logs.drawEmptySlots(candidateRow, o.Candidate.Log)
	drawLogComparison(p, logs, o)
	drawRestrictionNotes(logs, o)

	voterEnd := logs.endSlider(voterRow, o.Voter.Log, sim.CommonEntries, func(length int) sim.Position {
		next := o.At
		next.VoterLog = length
		return next
	})
	candidateEnd := logs.endSlider(candidateRow, o.Candidate.Log, sim.CommonEntries, func(length int) sim.Position {
		next := o.At
		next.CandidateLog = length
		return next
	})
	return view{picture: p, caption: restrictionCaption(o), won: o.Won(), sliders: []slider{voterEnd, candidateEnd}}
}

func drawRestrictionLog(logs logTable, row logRow, s sim.Server, o sim.RestrictionOutcome) {
	logs.drawServer(row, s)
	for _, e := range s.Log {
		style := ""
		if int(e.Index) <= o.Committed && !o.OldLeader.Log.Has(e) {
			style = conflictStyle(o.Won())
		}
		logs.drawCell(row, e, style)
	}
}

// drawLogComparison outlines the voter's and candidate's last entries, and joins them with a line that shows the
// comparison.
func drawLogComparison(p *picture, logs logTable, o sim.RestrictionOutcome) {
	upper := logs.column(len(o.Voter.Log))
	lower := logs.column(len(o.Candidate.Log))
	p.box("voter", "frame accent", upper, around(voterRow.y, frameHeight), "")
	p.box("candidate", "frame accent", lower, around(candidateRow.y, frameHeight), "")

	from := point{upper.middle(), voterRow.y + frameHeight/2}
	to := point{lower.middle(), candidateRow.y - frameHeight/2}
	halfHeight := (to.y - from.y) / 2
	elbow := fmt.Sprintf(`<path d="M0 0v%gh%.0fv%g"/>`, halfHeight, lower.from-upper.from, halfHeight)
	p.add("tie", "accent", from, elbow)

	tag := rectangle(12*p.em, 1.9*p.em) + textShape(comparisonFormula(o))
	p.add("comparison", "tag outlined accent", midpoint(from, to), tag)
}

func drawRestrictionNotes(logs logTable, o sim.RestrictionOutcome) {
	votes := sim.CountVotes(o.Candidate.ID, []sim.Server{o.Voter, o.Candidate})
	tally := "\nhas " + words.Count(votes, "vote")
	vote := label{text: "refuses\nS3"}
	result := label{text: "loses" + tally}
	if o.Candidate.Leads() {
		vote.text = "votes\nfor S3"
		result.text = "wins" + tally
	}
	if o.Won() {
		result.style = "bad"
	}

	logs.drawNote(oldLeaderRow, label{"dim", "crashed\nled term 3"})
	logs.drawNote(voterRow, vote)
	logs.drawNote(candidateRow, result)
}

// lastTermsDecide reports whether the vote depends on the logs' last terms rather than their lengths.
func lastTermsDecide(o sim.RestrictionOutcome) bool {
	return o.At.Rule == sim.RaftRule && o.Voter.Log.LastTerm() != o.Candidate.Log.LastTerm()
}

// comparisonFormula formats the comparison with the shorter log first, since that log ends to the left of the label.
func comparisonFormula(o sim.RestrictionOutcome) string {
	left, right := o.Voter.Log, o.Candidate.Log
	if len(right) < len(left) {
		left, right = right, left
	}

	if lastTermsDecide(o) {
		return fmt.Sprintf("term %d %s term %d", left.LastTerm(), comparisonSign(left.LastTerm(), right.LastTerm()), right.LastTerm())
	}
	return fmt.Sprintf("length %d %s length %d", len(left), comparisonSign(len(left), len(right)), len(right))
}

// comparisonClause returns the start of a sentence comparing the candidate's log with the voter's.
func comparisonClause(o sim.RestrictionOutcome) string {
	candidate, voter := o.Candidate.Log, o.Voter.Log
	if lastTermsDecide(o) {
		age := byOrder(candidate.LastTerm(), voter.LastTerm(), "an earlier", "the same", "a later")
		return "S3's log ends in " + age + " term"
	}

	clause := "S3's log is " + byOrder(len(candidate), len(voter), "shorter", "just as long", "longer")
	if o.At.Rule == sim.RaftRule {
		clause += " and ends in the same term"
	}
	return clause
}

func restrictionCaption(o sim.RestrictionOutcome) string {
	reason := comparisonClause(o)
	missing := entriesText(sim.CommonEntries+1, o.Committed)

	switch {
	case o.Won():
		return fmt.Sprintf("%s, so S2 votes for it. S3 leads, and can overwrite the committed %s.", reason, missing)
	case o.Candidate.Leads():
		return fmt.Sprintf("%s, so S2 votes for it. That does no harm, because S3 has both committed entries.", reason)
	}
	return fmt.Sprintf("%s, so S2 refuses. That protects the committed %s, which S3 lacks.", reason, missing)
}
