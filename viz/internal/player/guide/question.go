package guide

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
)

// A question asks the user to predict the run, so the run must not show the answer first. The first question without an
// answer is the open one. It limits the player: no jump, and no part of the timeline, goes beyond it. Call updateLimit after
// each change of g.answers. A jump to a later stop passes the questions before it as unanswered.
//
// A stop is given by its index in g.stops. The stops are sorted by future, and firstIn returns the first one that a
// future has of its own, or NoStop.

// unanswered is the answer to a question that the user has passed without a choice.
const unanswered = -1

// Asks reports whether the scenario has a question.
func (g *Guide) Asks() bool { return g.asks }

// question returns the question of a stop, or nil. A run that contradicts the answer has none.
func (g *Guide) question(stop int) *script.Ask {
	if stop < 0 || g.stops[stop].Failed != "" {
		return nil
	}
	return g.stops[stop].Ask
}

// awaitsAnswer reports whether a stop has a question that the user has not passed.
func (g *Guide) awaitsAnswer(stop int) bool {
	_, passed := g.answers[stop]
	return !passed && g.question(stop) != nil
}

// firstOpenQuestion returns the first stop that awaits an answer, or NoStop.
func (g *Guide) firstOpenQuestion() int {
	if !g.Active() || !g.asks {
		return NoStop
	}
	for stop := range g.stops {
		if g.awaitsAnswer(stop) {
			return stop
		}
	}
	return NoStop
}

// updateLimit finds the first open question, and makes the player hide the events after it.
func (g *Guide) updateLimit() {
	open := g.firstOpenQuestion()
	if open == g.openQuestion {
		return
	}
	g.openQuestion = open
	if open == NoStop {
		g.player.Travel.Limit(nil, travel.Moment{})
	} else {
		g.player.Travel.Limit(g.Future(open), g.instantOf(open))
	}
	g.owner.LimitChanged()
}

// HasOpenQuestion reports whether a question waits for its answer, at the playhead or later. The interface must then hide
// whatever would reveal the answer, such as other futures.
func (g *Guide) HasOpenQuestion() bool { return g.Active() && g.openQuestion != NoStop }

// NextQuestion returns the text of the first question that waits for its answer, or "".
func (g *Guide) NextQuestion() string {
	if !g.HasOpenQuestion() {
		return ""
	}
	return g.stops[g.openQuestion].Text
}

// Reveals reports whether a future may show the answer to the open question.
func (g *Guide) Reveals(f *travel.Future) bool {
	open := g.openQuestion
	if !g.HasOpenQuestion() || f == g.Future(open) {
		return false
	}
	// Another future is harmless only if the playhead is not at the question, the future's own stops do not come after
	// the question, and it parts from the question's future before the question. A later fork would continue the run
	// that the user must predict.
	forksEarlier := g.player.Travel.Parting(f, g.Future(open)).Before(g.instantOf(open))
	return g.player.AtQuestion() || g.firstIn(f) > open || !forksEarlier
}

// ChoicesShown reports whether an open question lists its choices. A presentation shows them one
// key press later.
func (g *Guide) ChoicesShown() bool {
	s := g.owner.Setting()
	return !s.Presenting || s.Embedded || g.choicesListed
}

// skipQuestions closes as unanswered each open question for which before is true. Call it before a jump, which could
// not pass these questions otherwise.
func (g *Guide) skipQuestions(before func(stop int) bool) {
	for stop := range g.stops {
		if g.awaitsAnswer(stop) && before(stop) {
			g.answers[stop] = unanswered
		}
	}
	g.updateLimit()
}

// SkipQuestionsBefore closes the open questions before a stop.
func (g *Guide) SkipQuestionsBefore(end int) {
	g.skipQuestions(func(stop int) bool { return stop < end })
}

// SkipQuestionsTo closes the open questions before an instant in a future. events is 0 if only the
// time is known.
func (g *Guide) SkipQuestionsTo(f *travel.Future, at netsim.Time, events netsim.EventID) {
	g.skipQuestions(func(stop int) bool {
		s := &g.stops[stop]
		isEarlier := s.At < at || (s.At == at && s.Event < events)
		isInEarlierFuture := stop < g.firstIn(f)
		return isInEarlierFuture || (s.Future == slices.Index(g.futures, f) && isEarlier)
	})
}

// Answer answers the question at the playhead with the index of a choice. The run then shows the
// result.
func (g *Guide) Answer(choice int) {
	asked := g.openQuestion
	if !g.player.AtQuestion() || choice >= len(g.question(asked).Choices) {
		return
	}
	g.answers[asked] = choice
	g.owner.Answered()
	g.updateLimit()
	// updateLimit has lifted the limit, so the run can now play past the question.
	if g.hasResultNote(asked) {
		g.PlayTo(asked + 1)
	}
}

// hasResultNote reports whether the stop after a question is a plain note, which shows the result. Otherwise the reply
// to the user's answer comes at once.
func (g *Guide) hasResultNote(stop int) bool {
	return stop+1 < len(g.stops) && g.stops[stop+1].Ask == nil && !g.stops[stop+1].Task
}
