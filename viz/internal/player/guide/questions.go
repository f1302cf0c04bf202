package guide

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/player/playback"
)

// Questions has the user's answers. A question asks the user to predict the run, so the run must not show the answer
// first. The first question without an answer is the open one. It limits the player: no jump, and no part of the
// timeline, goes beyond it. A jump to a later stop therefore skips the questions before it first.
type Questions struct {
	player *playback.Player
	owner  Owner
	stops  *StopList
	pos    *Position

	answers       map[int]int // the choice for each closed question, or unanswered, by stop
	open          int         // the stop at the player's limit, or NoStop; only updateLimit writes it
	choicesListed bool        // a presentation shows the choices of the open question
}

// unanswered is the answer to a question that the user has skipped.
const unanswered = -1

// awaitsAnswer reports whether a stop has a question that the user has neither answered nor skipped.
func (q *Questions) awaitsAnswer(stop int) bool {
	_, closed := q.answers[stop]
	return !closed && q.stops.question(stop) != nil
}

// choice returns the user's choice for a question, or unanswered.
func (q *Questions) choice(stop int) int {
	if choice, closed := q.answers[stop]; closed {
		return choice
	}
	return unanswered
}

// HasOpen reports whether a question waits for its answer, at the playhead or later. The interface must then hide
// whatever would reveal the answer, such as other futures.
func (q *Questions) HasOpen() bool { return q.pos.Active() && q.open != NoStop }

// OpenText returns the text of the open question, or "".
func (q *Questions) OpenText() string {
	if !q.HasOpen() {
		return ""
	}
	return q.stops.all[q.open].Text
}

// RevealedBy reports whether a future may show the answer to the open question.
func (q *Questions) RevealedBy(f *travel.Future) bool {
	if !q.HasOpen() || f == q.stops.Future(q.open) {
		return false
	}
	// Another future is harmless only if the playhead is not at the question, the future's own stops do not come after
	// the question, and it parts from the question's future before the question. A later fork would continue the run
	// that the user must predict.
	asked := q.stops.playheadAt(q.open)
	forksEarlier := q.player.Travel.Parting(f, asked.Future).Before(asked.At)
	return q.player.AtQuestion() || q.stops.firstIn(f) > q.open || !forksEarlier
}

// ChoicesShown reports whether an open question lists its choices. A presentation shows them one
// key press later.
func (q *Questions) ChoicesShown() bool {
	s := q.owner.Setting()
	return !s.Presenting || s.Embedded || q.choicesListed
}

func (q *Questions) listChoices(listed bool) { q.choicesListed = listed }

// answer closes the open question with a choice, and returns its stop. It returns NoStop, and does nothing, if the
// playhead is elsewhere or the question has fewer choices.
func (q *Questions) answer(choice int) int {
	asked := q.open
	if !q.player.AtQuestion() || choice >= len(q.stops.question(asked).Choices) {
		return NoStop
	}
	q.answers[asked] = choice
	q.owner.Answered()
	q.updateLimit()
	return asked
}

// reopen forgets the answer at a stop.
func (q *Questions) reopen(stop int) {
	delete(q.answers, stop)
	q.updateLimit()
}

// restartAt forgets the answer at a stop, and skips the questions before it.
func (q *Questions) restartAt(stop int) {
	q.choicesListed = false
	delete(q.answers, stop)
	q.SkipBefore(stop)
}

// SkipBefore skips the questions before a stop.
func (q *Questions) SkipBefore(end int) {
	q.skip(func(stop int) bool { return stop < end })
}

// SkipTo skips the questions before an instant in a future. events is 0 if only the time is known.
func (q *Questions) SkipTo(f *travel.Future, at netsim.Time, events netsim.EventID) {
	q.skip(func(stop int) bool {
		s := &q.stops.all[stop]
		isEarlier := s.At < at || (s.At == at && s.Event < events)
		isInEarlierFuture := stop < q.stops.firstIn(f)
		return isInEarlierFuture || (s.Future == slices.Index(q.stops.futures, f) && isEarlier)
	})
}

// skip closes as unanswered each question that awaits an answer, and for which before is true.
func (q *Questions) skip(before func(stop int) bool) {
	for stop := range q.stops.all {
		if q.awaitsAnswer(stop) && before(stop) {
			q.answers[stop] = unanswered
		}
	}
	q.updateLimit()
}

// updateLimit finds the open question, and makes the player hide the events after it. Each method that changes an answer
// ends with it. The guide calls it when the list has grown, and when the user leaves the stops.
func (q *Questions) updateLimit() {
	open := q.firstAwaitingAnswer()
	if open == q.open {
		return
	}
	q.open = open
	if open == NoStop {
		q.player.Travel.Limit(nil, travel.Moment{})
	} else {
		q.player.Travel.Limit(q.stops.Future(open), q.stops.instantOf(open))
	}
	q.owner.LimitChanged()
}

// firstAwaitingAnswer returns the first stop that awaits an answer, or NoStop.
func (q *Questions) firstAwaitingAnswer() int {
	if !q.pos.Active() || !q.stops.asks {
		return NoStop
	}
	for stop := range q.stops.all {
		if q.awaitsAnswer(stop) {
			return stop
		}
	}
	return NoStop
}
