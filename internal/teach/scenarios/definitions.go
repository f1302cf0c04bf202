package scenarios

import (
	"slices"
	"strings"

	"raftarium/internal/teach/glossary"
)

// definition returns word's glossary definition, for use as an answer.
func definition(word string) string {
	entry, _ := glossary.Find(word)
	return entry.Definition
}

// definitionWords signal that a query is asking for a definition.
var definitionWords = []string{"mean", "means", "meaning", "define", "definition"}

// subjectOf strips the stop words and definitionWords from text, so that "term" and "What does term mean?" have the
// same subject.
func subjectOf(text string) string {
	subject := slices.DeleteFunc(wordsIn(text), func(word string) bool {
		return isStopWord()[word] || slices.Contains(definitionWords, word)
	})
	return strings.Join(subject, " ")
}

// define returns a glossary definition if that is all the query asks for. The match points to the lesson that explains
// the word, so define reports false if that lesson isn't indexed.
func (x *Index) define(query string) (Match, bool) {
	if slices.ContainsFunc(questions, func(q Question) bool { return strings.EqualFold(q.Text, query) }) {
		return Match{}, false // that question has its own answer
	}

	subject := subjectOf(query)
	isSubject := func(form string) bool { return subjectOf(form) == subject }
	for _, entry := range glossary.All() {
		if !isSubject(entry.Word) && !slices.ContainsFunc(entry.Forms, isSubject) {
			continue
		}
		lesson, _ := Find(entry.Chapter)
		i := slices.Index(x.scenarios, lesson)
		if i < 0 {
			break
		}
		question := Question{Subject: aboutBasics, Text: `What does "` + entry.Word + `" mean?`, Answer: entry.Definition, Scenario: entry.Chapter}
		return Match{Scenario: &x.scenarios[i], Question: &question}, true
	}
	return Match{}, false
}
