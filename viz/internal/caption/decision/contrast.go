package decision

import (
	"slices"

	"raftarium/internal/words"
	"raftarium/raft"
	"raftarium/viz/internal/caption/steptext"
	"raftarium/viz/scene"
)

// This file divides the facts of two step cards into those that they share, and those that each has alone:
//
//	without the rule  S5 accepts S3's AppendEntries, yet it keeps a conflicting entry.
//	with the rule     S5 accepts S3's AppendEntries, and deletes entry 7.
//
//	shared            S5 accepts S3's AppendEntries.
//	decisions         S5 keeps a conflicting entry.  |  S5 deletes entry 7.

// contrast returns the text for a server's two accounts, without its time. It reports whether each side has something
// of its own to say.
func contrast(server raft.ID, without, with *steptext.Account) (d scene.Decision, differs bool) {
	name := words.Name(server)
	a, b := side{without, with}, side{with, without}
	wrong, right := a.decision(), b.decision()
	if len(wrong) == 0 || len(right) == 0 {
		return d, false
	}

	d.Server = server
	d.Shared = a.situation(name)
	d.Sides[0] = scene.DecisionSide{Text: steptext.Write(name, wrong), Detail: steptext.Write(name, a.detail()), Marks: without.Marks}
	d.Sides[1] = scene.DecisionSide{Text: steptext.Write(name, right), Marks: with.Marks}
	return d, true
}

// side is one future's account of an event, beside the other future's.
type side struct {
	*steptext.Account
	other *steptext.Account
}

// isShared reports whether the other side has c's fact too.
func (s side) isShared(c steptext.Clause) bool {
	isSame := func(other steptext.Clause) bool { return other.Text == c.Text }
	return slices.ContainsFunc(s.other.Outcome, isSame) || slices.ContainsFunc(s.other.Details, isSame)
}

// own returns the clauses in the given role that only this side has.
func (s side) own(clauses []steptext.Clause, role steptext.Role) []steptext.Clause {
	return steptext.Select(clauses, func(c steptext.Clause) bool { return c.Role == role && !s.isShared(c) })
}

// maxSituation is the length, in bytes, beyond which the shared facts no longer fit in one line of a laptop's tip.
const maxSituation = 125

// situation writes the shared facts that lead up to the difference. It omits later ones, such as the restart of a timer,
// and then as many of the earliest as it takes to be brief.
func (s side) situation(name string) string {
	leadUp := s.Details
	if i := slices.IndexFunc(leadUp, func(c steptext.Clause) bool { return !s.isShared(c) }); i >= 0 {
		leadUp = leadUp[:i]
	}
	for {
		isKept := func(c steptext.Clause) bool { return c.Role == steptext.Finding && slices.Contains(leadUp, c) }
		findings := steptext.Select(s.Details, isKept)
		text := steptext.Write(name, append(steptext.Select(s.Outcome, s.isShared), findings...))
		if len(text) <= maxSituation || len(findings) <= 1 {
			return text
		}
		leadUp = leadUp[1:]
	}
}

// decision returns the facts that tell this side from the other, or nil if it has none.
func (s side) decision() []steptext.Clause {
	for _, clauses := range [][]steptext.Clause{
		s.own(s.Outcome, steptext.Finding),
		s.own(s.Details, steptext.Finding),
		s.Omission(s.other),
		s.own(s.Details, steptext.Routine),
	} {
		if len(clauses) > 0 {
			return clauses
		}
	}
	return nil
}

// detail returns what Raft requires instead of this side's decision. If that decision is an outcome, such as a commit,
// the finding that makes it wrong comes first.
func (s side) detail() []steptext.Clause {
	isObjection := func(c steptext.Clause) bool { return c.Role == steptext.Objection }
	first := slices.IndexFunc(s.Details, isObjection)
	hasOwnOutcome := len(s.own(s.Outcome, steptext.Finding)) > 0
	return steptext.Select(s.Details, func(c steptext.Clause) bool {
		isGround := hasOwnOutcome && first > 0 && c == s.Details[first-1]
		return (isGround || isObjection(c)) && !s.isShared(c)
	})
}
