package steptext

import (
	"strings"

	"raftarium/internal/words"
)

// Clause is one fact on a card: a statement, or a predicate about the card's subject, such as "votes for itself".
type Clause struct {
	Text        string // without a full stop
	IsPredicate bool
	Role        Role

	joint joint // how the clause follows the one before it
}

// Role says what a clause contributes to its card.
type Role uint8

const (
	Finding   Role = iota // the event, a reason or a result
	Objection             // what Raft requires instead of a forbidden step
	Routine               // bookkeeping: the election timer, a matchIndex, or the reply to a request
	Aside                 // how our Raft differs from Figure 2
)

// joint holds the words between two clauses of one sentence, or one of the first two constants.
type joint string

const (
	opens  joint = "."    // the clause begins a sentence
	listed joint = "list" // a further predicate in a list; see joinPredicates
	and    joint = ", and "
	andIt  joint = ", and it "
	soIt   joint = ", so it "
	yetIt  joint = ", yet it "
)

// Select returns the clauses for which keep is true. It divides a sentence wherever a gap would make it false or
// ungrammatical. For example, a result whose reason is gone begins a sentence of its own.
func Select(clauses []Clause, keep func(Clause) bool) (kept []Clause) {
	followsGap := false
	listIsOpen := false // the last kept clause is a predicate in the current sentence
	for _, c := range clauses {
		if c.joint == opens {
			listIsOpen = false
		}
		if !keep(c) {
			followsGap = true
			continue
		}

		continuesList := c.joint == listed && listIsOpen
		if followsGap && !continuesList {
			c.joint = opens
		}
		kept = append(kept, c)
		followsGap = false
		listIsOpen = c.IsPredicate
	}
	return kept
}

// Write turns clauses about the named subject into sentences. A sentence says "It" instead of the subject's name if the
// previous one began with the subject too.
func Write(subject string, clauses []Clause) string {
	var text strings.Builder
	followsSubject := false
	for len(clauses) > 0 {
		first := clauses[0]
		phrase := []string{first.Text}
		for clauses = clauses[1:]; len(clauses) > 0 && clauses[0].joint == listed; clauses = clauses[1:] {
			phrase = append(phrase, clauses[0].Text)
		}

		switch {
		case first.joint != opens:
			text.WriteString(string(first.joint) + joinPredicates(phrase))
		case first.IsPredicate:
			text.WriteString(words.Either(followsSubject, "It", subject) + " " + joinPredicates(phrase))
			followsSubject = true
		default:
			text.WriteString(words.Capitalize(first.Text))
			followsSubject = false
		}
		if len(clauses) == 0 || clauses[0].joint == opens {
			text.WriteString(". ")
		}
	}
	return strings.TrimSuffix(text.String(), " ")
}

// joinPredicates joins predicates with "and". Only a very short first one goes without a comma, since predicates can
// contain lists: "deletes entries 4 and 5, and appends D".
func joinPredicates(predicates []string) string {
	const shortPredicate = 2 // words
	if len(predicates) < 2 {
		return strings.Join(predicates, "")
	}

	last := len(predicates) - 1
	if last == 1 && len(strings.Fields(predicates[0])) <= shortPredicate {
		return predicates[0] + " and " + predicates[1]
	}
	return strings.Join(predicates[:last], ", ") + ", and " + predicates[last]
}
