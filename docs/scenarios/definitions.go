package scenarios

import (
	"slices"

	"raftarium/internal/glossary"
)

// definition returns the glossary's definition of a word, as the answer to a question.
func definition(word string) string {
	entry, _ := glossary.Find(word)
	return entry.Definition
}

// glossaryQuestions returns a question for each word of the glossary, so that the search finds its definition.
// It leaves out the definitions that already answer one of the questions.
func glossaryQuestions() (list []Question) {
	for _, entry := range glossary.All() {
		if slices.ContainsFunc(questions, func(q Question) bool { return q.Answer == entry.Definition }) {
			continue
		}
		list = append(list, Question{
			Subject:  aboutBasics,
			Text:     `What does "` + entry.Word + `" mean?`,
			Answer:   entry.Definition,
			Scenario: entry.Chapter,
			keywords: entry.Word + ", definition, glossary",
		})
	}
	return list
}
