package steptext

import (
	"fmt"
	"strings"
)

// line collects the clauses for one of a card's lines. They're about one server or client, its subject. The zero value
// needs a subject.
//
// A predicate is a sentence without its subject, such as "votes for itself".
type line struct {
	subject string
	clauses []Clause
}

// comfortableWords is the length beyond which a line omits minor details.
const comfortableWords = 22

func (l *line) isEmpty() bool { return len(l.clauses) == 0 }

func (l *line) String() string { return Write(l.subject, l.clauses) }

// state adds a sentence that doesn't begin with the subject. The format has no full stop.
func (l *line) state(format string, args ...any) { l.stateAs(Finding, format, args...) }

// stateAs is like state, for a sentence with the given role.
func (l *line) stateAs(role Role, format string, args ...any) {
	l.clauses = append(l.clauses, Clause{Text: fmt.Sprintf(format, args...), Role: role, joint: opens})
}

// add adds a list of predicates, which may be empty. The first one follows the previous clause as j says.
func (l *line) add(role Role, j joint, predicates ...string) {
	for _, predicate := range predicates {
		l.clauses = append(l.clauses, Clause{Text: predicate, IsPredicate: true, Role: role, joint: j})
		j = listed
	}
}

// does adds a sentence that lists the predicates, if there are any.
func (l *line) does(predicates ...string) { l.add(Finding, opens, predicates...) }

// because adds a reason and its results: "Entry 4 conflicts, so S2 deletes entry 4."
func (l *line) because(reason string, results ...string) {
	l.state("%s", reason)
	l.add(Finding, joint(", so "+l.subject+" "), results...)
}

// becauseIt is like because, but the reason is a predicate: "S3 isn't the leader, so it tells C3 to ask S4."
func (l *line) becauseIt(reason string, results ...string) {
	l.does(reason)
	l.add(Finding, soIt, results...)
}

// despite is like because, but for results that don't follow from the fact.
func (l *line) despite(fact string, results ...string) {
	l.state("%s", fact)
	l.add(Finding, joint(", yet "+l.subject+" "), results...)
}

// hasRoomFor reports whether the line would still be short with a sentence that lists the predicates.
func (l *line) hasRoomFor(predicates []string) bool {
	return len(strings.Fields(l.String()+" It "+joinPredicates(predicates))) <= comfortableWords
}
