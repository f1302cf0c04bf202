package steptext

import (
	"fmt"
	"strings"
)

// line builds a card's second line about one server or client, its subject. The zero value needs a subject.
//
// A predicate is a sentence without its subject, such as "votes for itself". The line says "It" instead of the
// subject's name if the previous sentence began with the subject too.
type line struct {
	subject        string
	sentences      []string
	followsSubject bool // the previous sentence began with the subject
}

// comfortableWords is the length beyond which a line omits minor details.
const comfortableWords = 22

func (l *line) isEmpty() bool { return len(l.sentences) == 0 }

func (l *line) String() string { return strings.Join(l.sentences, " ") }

// state adds a sentence that doesn't begin with the subject. The format has no full stop.
func (l *line) state(format string, args ...any) {
	l.sentences = append(l.sentences, capitalize(fmt.Sprintf(format, args...))+".")
	l.followsSubject = false
}

// does adds a sentence that lists the predicates, if there are any.
func (l *line) does(predicates ...string) {
	if len(predicates) == 0 {
		return
	}
	subject := either(l.followsSubject, "It", l.subject)
	l.sentences = append(l.sentences, subject+" "+joinPredicates(predicates)+".")
	l.followsSubject = true
}

// because adds a reason and its results: "Entry 4 conflicts, so S2 deletes entry 4."
func (l *line) because(reason string, results ...string) {
	if len(results) > 0 {
		reason += ", so " + l.subject + " " + joinPredicates(results)
	}
	l.state("%s", reason)
}

// becauseIt is like because, but the reason is a predicate: "S3 isn't the leader, so it tells C3 to ask S4."
func (l *line) becauseIt(reason string, results ...string) {
	if len(results) > 0 {
		reason += ", so it " + joinPredicates(results)
	}
	l.does(reason)
}

// hasRoomFor reports whether the line would still be short with a sentence that lists the predicates.
func (l *line) hasRoomFor(predicates []string) bool {
	return len(strings.Fields(l.String()+" It "+joinPredicates(predicates))) <= comfortableWords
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

// capitalize upper-cases a sentence's first letter. An operation such as “x=1” begins with a quote, so its key stays as
// it is.
func capitalize(sentence string) string {
	if sentence == "" || sentence[0] < 'a' || sentence[0] > 'z' {
		return sentence
	}
	return strings.ToUpper(sentence[:1]) + sentence[1:]
}

func either(condition bool, then, otherwise string) string {
	if condition {
		return then
	}
	return otherwise
}
