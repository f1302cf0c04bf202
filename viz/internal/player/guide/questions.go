package guide

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/player/playback"
)

// Questions tracks the user's answers. A question asks for a prediction, so the run mustn't reveal the outcome first.
// The first unanswered question is "open", and neither jumps nor the timeline can go beyond it. Jumping to a later stop
// therefore starts by skipping the earlier questions.
type Questions struct {
	player *playback.Player
	owner  Owner
	stops  *StopList
	pos    *Position

	answers       map[int]int // maps each closed question's stop to a choice, or to unanswered
	open          int         // the open question's stop, or NoStop; only updateLimit writes it
	choicesListed bool        // the presenter has revealed the open question's choices
}

// unanswered is the choice recorded for a skipped question.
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

// HasOpen reports whether a question is open, at the playhead or later. The interface must then hide whatever would
// reveal the answer, such as other futures.
func (q *Questions) HasOpen() bool { return q.pos.Active() && q.open != NoStop }

// IsOpenIn reports whether the open question is one of f's stops.
func (q *Questions) IsOpenIn(f *travel.Future) bool {
	return q.HasOpen() && q.stops.Future(q.open) == f
}

// OpenText returns the text of the open question, or "".
func (q *Questions) OpenText() string {
	if !q.HasOpen() {
		return ""
	}
	return q.stops.all[q.open].Text
}

// RevealedBy reports whether f might give away the open question's answer.
func (q *Questions) RevealedBy(f *travel.Future) bool {
	if !q.HasOpen() || f == q.stops.Future(q.open) {
		return false
	}
	// f is only safe to show if the playhead isn't at the question, f's own stops don't come after it, and f forks
	// before it. A later fork would continue the very run that the user has to predict.
	asked := q.stops.playheadAt(q.open)
	forksEarlier := q.player.Travel.ForkPoint(f, asked.Future).Before(asked.At)
	return q.player.AtQuestion() || q.stops.firstIn(f) > q.open || !forksEarlier
}

// ChoicesShown reports whether the open question's choices are visible. In a presentation, revealing them takes an
// extra key press.
func (q *Questions) ChoicesShown() bool {
	s := q.owner.Setting()
	return !s.Presenting || s.Embedded || q.choicesListed
}

// ShowChoices reveals the open question's choices in a presentation.
func (q *Questions) ShowChoices() { q.listChoices(true) }

func (q *Questions) listChoices(listed bool) { q.choicesListed = listed }

// answer records choice for the open question and returns its stop. It does nothing and returns NoStop if the playhead
// is elsewhere or choice is too large.
func (q *Questions) answer(choice int) int {
	asked := q.open
	if !q.player.AtQuestion() || choice >= len(q.stops.question(asked).Choices) {
		return NoStop
	}
	q.closeOpen(choice)
	return asked
}

// closeOpen records choice for the open question, wherever the playhead is.
func (q *Questions) closeOpen(choice int) {
	q.answers[q.open] = choice
	q.owner.Answered()
	q.updateLimit()
}

func (q *Questions) reopen(stop int) {
	delete(q.answers, stop)
	q.updateLimit()
}

// restartAt reopens the question at stop, and skips those before it.
func (q *Questions) restartAt(stop int) {
	q.choicesListed = false
	delete(q.answers, stop)
	q.SkipBefore(stop)
}

// Passed returns the number of stops up to the last closed question that no pending one precedes.
func (q *Questions) Passed() (stops int) {
	for stop := range q.stops.all {
		if q.awaitsAnswer(stop) {
			break
		}
		if _, closed := q.answers[stop]; closed {
			stops = stop + 1
		}
	}
	return stops
}

// SkipBefore skips the questions whose stop index is less than end.
func (q *Questions) SkipBefore(end int) {
	q.skip(func(stop int) bool { return stop < end })
}

// SkipTo skips the questions before the given position in f. events is 0 if only the time is known.
func (q *Questions) SkipTo(f *travel.Future, at netsim.Time, events netsim.EventID) {
	q.skip(func(stop int) bool {
		s := &q.stops.all[stop]
		isEarlier := s.At < at || (s.At == at && s.Event < events)
		isInEarlierFuture := stop < q.stops.firstIn(f)
		return isInEarlierFuture || (s.Future == slices.Index(q.stops.futures, f) && isEarlier)
	})
}

// skip closes every pending question for which before returns true, leaving it unanswered.
func (q *Questions) skip(before func(stop int) bool) {
	for stop := range q.stops.all {
		if q.awaitsAnswer(stop) && before(stop) {
			q.answers[stop] = unanswered
		}
	}
	q.updateLimit()
}

// updateLimit finds the open question and makes the player hide the events after it. Call it whenever an answer
// changes, the stop list grows, or the user leaves the tour.
func (q *Questions) updateLimit() {
	open := q.firstAwaitingAnswer()
	if open == q.open {
		return
	}
	q.open = open
	if open == NoStop {
		q.player.Travel.Limit(nil, travel.Moment{})
	} else {
		q.player.Travel.Limit(q.stops.Future(open), q.stops.positionOf(open))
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
