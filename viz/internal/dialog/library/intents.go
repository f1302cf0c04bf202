package library

import "raftarium/docs/scenarios"

// The intents of the library.
type (
	// Open opens a scenario at its start.
	Open struct{ Scenario *scenarios.Scenario }
	// Continue opens a lesson at the step of its bookmark.
	Continue struct{ Lesson *scenarios.Scenario }
	// Search opens the search field.
	Search struct{}
	// Practice opens the exam questions.
	Practice struct{}
	// ShowOther changes between a teacher's library and the built-in one.
	ShowOther struct{}
	// FreePlay starts free play, the run without a scenario.
	FreePlay struct{}
)
