package decision

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/raft"
	"raftarium/viz/internal/caption/entrytext"
	"raftarium/viz/scene"
)

// This file divides two step cards into what they share and what each has alone. It compares their clauses, and so
// relies on their grammar, but not on their words:
//
//	without the rule  S5 accepts S3's AppendEntries, yet it keeps a conflicting entry.
//	with the rule     S5 accepts S3's AppendEntries, and deletes entry 7.
//
//	shared            S5 accepts S3's AppendEntries.
//	decisions         S5 keeps a conflicting entry.  |  S5 deletes entry 7.

// contrast returns the text for a server's two cards, without its time, and reports whether they differ.
func contrast(server raft.ID, without, with entrytext.Text) (d scene.Decision, differs bool) {
	name := words.Name(server)
	a := divide(name, without, with)
	b := divide(name, with, without)
	if len(a.ownVerdict)+len(a.ownReason)+len(b.ownVerdict)+len(b.ownReason) == 0 {
		return d, false
	}

	d.Server = server
	d.Shared = strings.Join(a.situation, " ")
	d.Sides[0] = scene.DecisionSide{Text: cmp.Or(a.decision(b), name+" does nothing more."), Marks: without.Marks}
	d.Sides[1] = scene.DecisionSide{Text: cmp.Or(b.decision(a), name+" doesn't do that here."), Marks: with.Marks}
	if len(a.ownVerdict) > 0 && len(a.ownReason) > 0 { // this sentence names the check that the server skips
		d.Sides[0].Detail = a.ownReason[0]
	}
	return d, true
}

// dividedCard holds one card's sentences, according to whether the other card has them too.
type dividedCard struct {
	// situation holds the shared sentences that lead up to the difference. It omits later ones, such as the restart of
	// a timer.
	situation             []string
	ownVerdict, ownReason []string
}

// divide compares card with other. Both are about the named server.
func divide(server string, card, other entrytext.Text) (d dividedCard) {
	others := append(clausesOf(server, other.Verdict), clausesOf(server, other.Reason)...)
	for _, p := range passagesOf(clausesOf(server, card.Verdict), others) {
		if p.isShared {
			d.situation = append(d.situation, p.text)
		} else {
			d.ownVerdict = append(d.ownVerdict, p.text)
		}
	}
	for _, p := range passagesOf(clausesOf(server, card.Reason), others) {
		if !p.isShared {
			d.ownReason = append(d.ownReason, p.text)
		} else if len(d.ownReason) == 0 {
			d.situation = append(d.situation, p.text)
		}
	}
	return d
}

// decision returns the sentence that tells d's side from the other, or "" if it has none.
func (d dividedCard) decision(other dividedCard) string {
	switch {
	case len(d.ownVerdict) > 0:
		return strings.Join(d.ownVerdict, " ")
	case len(d.ownReason) == 0:
		return ""
	case len(other.ownVerdict) == 0 || len(other.ownReason) == 0:
		return d.ownReason[0]
	}

	// Only the other side has an outcome, such as a commit. This side may begin with bookkeeping, so look for the
	// sentence that answers the other side's reason.
	reason := strings.Fields(other.ownReason[0])
	wordsInReason := func(sentence string) int {
		return len(slices.DeleteFunc(strings.Fields(sentence), func(word string) bool { return !slices.Contains(reason, word) }))
	}
	return slices.MaxFunc(d.ownReason, func(x, y string) int { return cmp.Compare(wordsInReason(x), wordsInReason(y)) })
}

// clause is a part of a sentence.
type clause struct {
	joint string // the conjunction before it, such as ", so ", or "" at the start of a sentence
	text  string // as written
	alone string // as a sentence of its own, without the full stop
}

// saysSameAs reports whether two clauses are equal, except that one may have "it" for an entry's name.
func (c clause) saysSameAs(other clause) bool {
	matches := func(a, b string) bool { return a == b || a == "it" || b == "it" }
	return slices.EqualFunc(strings.Fields(c.alone), strings.Fields(other.alone), matches)
}

// boundary matches the end of a sentence, or a conjunction between two clauses.
var boundary = regexp.MustCompile(`\.( |$)|, (and|so|yet) `)

// clausesOf splits text about the named server into clauses.
func clausesOf(server, text string) (clauses []clause) {
	joint := ""
	for text != "" {
		end, next := len(text), len(text)
		if at := boundary.FindStringIndex(text); at != nil {
			end, next = at[0], at[1]
		}
		clauses = append(clauses, clause{joint: joint, text: text[:end], alone: standAlone(server, joint, text[:end])})

		joint = ""
		if strings.HasPrefix(text[end:], ",") {
			joint = text[end:next]
		}
		text = text[next:]
	}
	return clauses
}

// standAlone gives a clause its subject: "and replies" and "so it replies" both become "S1 replies".
func standAlone(server, joint, clause string) string {
	first, rest, _ := strings.Cut(clause, " ")
	isPlainWord := first != "" && strings.Trim(first, "abcdefghijklmnopqrstuvwxyz'") == "" // unlike S1 and commitIndex
	isVerb := isPlainWord && first != "its" && (strings.HasSuffix(first, "s") || strings.HasSuffix(first, "n't"))
	switch {
	case strings.EqualFold(first, "it"):
		return server + " " + rest
	case isVerb && joint == ", and ":
		return server + " " + clause
	case isPlainWord:
		return strings.ToUpper(clause[:1]) + clause[1:]
	}
	return clause
}

// passage is a sentence made of adjacent clauses that are all shared, or all not.
type passage struct {
	text     string
	isShared bool
}

// passagesOf joins the clauses again, except where one is among the others and its neighbour isn't.
func passagesOf(clauses, others []clause) (passages []passage) {
	for _, c := range clauses {
		isShared := slices.ContainsFunc(others, c.saysSameAs)
		last := len(passages) - 1
		if c.joint != "" && passages[last].isShared == isShared {
			passages[last].text = strings.TrimSuffix(passages[last].text, ".") + c.joint + c.text + "."
		} else {
			passages = append(passages, passage{text: c.alone + ".", isShared: isShared})
		}
	}
	return passages
}
