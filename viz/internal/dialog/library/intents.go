package library

import "raftarium/internal/teach/scenarios"

// Intents produced by the library.
type (
	// Open opens a scenario at its start.
	Open struct{ Scenario *scenarios.Scenario }
	// Continue resumes a lesson at its bookmark.
	Continue struct{ Lesson *scenarios.Scenario }
	// Search opens the search field.
	Search struct{}
	// Practice opens the exam questions.
	Practice struct{}
	// ShowOther switches between a teacher's library and the built-in one.
	ShowOther struct{}
	// FreePlay starts a run with no scenario.
	FreePlay struct{}
)
