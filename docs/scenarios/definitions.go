package scenarios

import (
	"slices"
	"strings"

	"raftarium/internal/glossary"
)

// definition returns the glossary's definition of a word, as the answer to a question.
func definition(word string) string {
	entry, _ := glossary.Find(word)
	return entry.Definition
}

// requestsForMeaning are the words with which a query asks for a definition.
var requestsForMeaning = []string{"mean", "means", "meaning", "define", "definition"}

// subjectOf returns a text without its stop words and its request for a meaning. So "term" and "What does
// term mean?" have the same subject.
func subjectOf(text string) string {
	subject := slices.DeleteFunc(words(text), func(word string) bool {
		return isStopWord()[word] || slices.Contains(requestsForMeaning, word)
	})
	return strings.Join(subject, " ")
}

// define returns the definition of a word of the glossary, if the query asks for nothing else. The scenario
// of the result is the lesson that explains the word, so the index must have that lesson.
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
