// Package exam parses, words and answers exam questions about logs and histories.
//
// A [Question] is a value of --about, such as "electable:s3". A [File] holds a teacher's own questions. A
// [SheetQuestion] is one question with its figure and its answer, ready for a sheet and its key.
package exam

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// The kinds of exam questions that --about asks.
const (
	aboutElectable   = string(script.FactElectable)
	aboutSafe        = string(script.FactSafe)
	aboutCommittable = "committable"
	AboutPossible    = "possible"
)

// aboutCommitted isn't a question, but many exams ask it. [ParseQuestion] returns errCommitted for it.
const aboutCommitted = "committed"

var errCommitted = errors.New("logs alone don't show which entries are committed, because that depends on the replies that a leader got. " +
	"Ask `safe` for the entries that can no longer be lost, or `committable` for those that can still be committed")

// Question is an exam question.
type Question struct {
	Kind string
	// fact identifies the server or entry in question. It's unused if all is set or kind is AboutPossible.
	fact script.Fact
	All  bool
}

// IsPossible reports whether an --about value asks if Raft can produce the logs.
func IsPossible(value string) bool { return strings.EqualFold(value, AboutPossible) }

// IsQuestion reports whether an --about value looks like an exam question rather than a subject to explain.
func IsQuestion(value string) bool {
	value = strings.ToLower(value)
	begins := func(kind string) bool { return strings.HasPrefix(value, kind) }
	aboutEntry := begins(aboutSafe) || begins(aboutCommittable) || begins(aboutCommitted)
	return aboutEntry || strings.Contains(value, aboutElectable) || IsPossible(value)
}

// ParseQuestion parses a value that IsQuestion accepts, such as "electable", "electable:s3", "safe:4:2" or "safe:4". It
// also accepts a fact in scenario syntax.
func ParseQuestion(value string) (Question, error) {
	parts := strings.Fields(strings.ToLower(strings.ReplaceAll(value, ":", " ")))
	q := Question{Kind: parts[0]}
	if IsPossible(value) {
		return q, nil
	}
	if q.Kind == aboutCommitted {
		return q, errCommitted
	}
	// Don't take "safe:" to mean all entries, because a script may have dropped the index by mistake.
	if slices.Contains([]string{aboutElectable, aboutSafe, aboutCommittable}, strings.ToLower(value)) {
		q.All = true
		return q, nil
	}

	if parts[0] == aboutCommittable {
		parts[0] = aboutSafe // both use the same syntax for an entry
	}
	anyTerm := len(parts) == 2 && parts[0] == aboutSafe
	if anyTerm {
		parts = append(parts, "1")
	} else if len(parts) == 2 && parts[0] == aboutElectable {
		slices.Reverse(parts)
	}
	action, err := script.ParseAction("expect " + strings.Join(parts, " "))
	expect, _ := action.(script.Expect)
	q.fact = expect.Fact
	knownKind := q.fact.Kind == script.FactSafe || q.fact.Kind == script.FactElectable
	if err != nil || q.fact.Not || !knownKind {
		return q, fmt.Errorf("found %q, but expected a question like electable:s3, possible, safe:4:2 or committable:4:2 (index 4, term 2)", value)
	}

	if q.Kind != aboutCommittable {
		q.Kind = string(q.fact.Kind)
	}
	if anyTerm {
		q.fact.Term = 0
	}
	return q, nil
}

// Expand returns one question per server or entry in v if q.all is set, and otherwise just q.
func (q Question) Expand(v *cluster.View) (list []Question) {
	switch {
	case !q.All:
		list = append(list, q)
	case q.Kind == aboutElectable:
		for i := range v.Servers {
			list = append(list, Question{Kind: q.Kind, fact: script.Fact{Kind: script.FactElectable, Server: v.Servers[i].ID}})
		}
	default:
		for _, entry := range entriesOf(v) {
			list = append(list, Question{Kind: q.Kind, fact: entry})
		}
	}
	return list
}

// Ask answers a question about a single server or entry.
func (q Question) Ask(s *cluster.Session) (cluster.Answer, error) {
	if q.Kind == aboutCommittable {
		return s.Committable(raft.Index(q.fact.N), q.fact.Term)
	}
	return s.Answer(q.fact)
}

// entriesOf returns a fact for each distinct entry in v's logs, sorted by index and then term.
func entriesOf(v *cluster.View) (entries []script.Fact) {
	for i := range v.Servers {
		for _, e := range v.Servers[i].Raft.Log {
			entries = append(entries, script.Fact{Kind: script.FactSafe, N: int(e.Index), Term: e.Term})
		}
	}
	compare := func(a, b script.Fact) int { return cmp.Or(cmp.Compare(a.N, b.N), cmp.Compare(a.Term, b.Term)) }
	slices.SortFunc(entries, compare)
	return slices.CompactFunc(entries, func(a, b script.Fact) bool { return compare(a, b) == 0 })
}
