package failure

import (
	"context"

	"raftarium/netsim"
)

// Limits on the events in an Explanation. Together they fill about two screens.
const (
	maxBackground   = 20
	maxChain        = 12
	maxEntryEvents  = 6 // background events about the failure's log index
	maxServerEvents = 4 // background events about the offending server
)

// Explanation is the long form of a failed test's report, printed by --explain.
type Explanation struct {
	// The test's name, failure message and optional advice.
	Title, Text, Hint string

	at       netsim.Time
	evidence Evidence
	// background lists faults, elections, and events about the failure's log index or server.
	background []Event
	omitted    int // how many earlier events were cut from background
	// chain is the causal chain that ends in the failure.
	chain []Event
}

// Examine replays a run and collects the events leading up to its failure. It collects none in the cases where the
// function [Examine] returns no evidence.
func (x *Explanation) Examine(ctx context.Context, s Subject) {
	x.at = s.Violation.At
	r := replay{Subject: s}
	if !r.run(ctx) {
		return
	}
	x.evidence = r.evidence(ctx)
	sel := r.selector()
	x.chain = r.chain(sel.failureEvent())

	events := sel.background()
	x.omitted = max(len(events)-maxBackground, 0)
	x.background = events[x.omitted:]
}

// Format renders the explanation, with the test's message at both the top and the bottom.
func (x *Explanation) Format(s Style) string {
	width := s.width()
	heading := func(text string, events []Event) []Line {
		if len(events) == 0 {
			return nil
		}
		return append(wrapIndented(nil, text, Bold, width), Report{Evidence: Evidence{Events: events}}.eventLines(width)...)
	}
	before := "Events before the failure:"
	if x.omitted > 0 {
		before = "The most recent events before the failure:"
	}
	var state []Line
	if len(x.evidence.Figure) > 0 {
		state = append(wrapIndented(nil, "At the failure:", Bold, width), s.clipFigure(x.evidence.Figure)...)
		state = append(state, wrapIndented(Line{spaces(2)}, x.evidence.Finding, Cause, width)...)
	}
	message := Report{Title: x.Title, Place: ", at " + FormatTime(x.at), Text: x.Text}.headline(s)

	lines := paragraphs(
		message,
		heading(before, x.background),
		heading("The chain of causes, in which each event caused the next:", x.chain),
		state,
		waitLines(x.evidence.Waits, width),
		fieldLines([]Field{{Label: "hint", Text: x.Hint}}, width),
		message,
	)
	return s.render(lines[1:])
}
