package shell

import (
	"errors"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster/travel"
)

const (
	chooseFirst   = "Choose an answer first."
	futuresHidden = "Other futures are hidden until you have answered the questions."
	concealed     = "hidden until you have chosen"
)

var errQuestion = errors.New("a question is open: choose an answer first, or leave the lesson")

// conceal hides the events after the first open question.
func (m *model) conceal() {
	t, open := &m.talk, noStop
	for i := 0; t.on() && t.asks && i < len(t.stops) && open == noStop; i++ {
		if _, passed := t.answers[i]; !passed && t.question(i) != nil {
			open = i
		}
	}
	if open == t.open {
		return
	}
	t.open, m.story.future = open, nil // the story is told again
	if open == noStop {
		m.travel.Limit(nil, travel.Moment{})
	} else {
		m.travel.Limit(t.future(open), t.moment(open))
	}
}

// horizon returns the last instant of the current future that a view may show. ok is false if it
// may show all.
func (r *run) horizon() (m travel.Moment, ok bool) { return r.travel.Horizon() }

// secret reports whether a question waits for its answer, here or later. Other futures would reveal
// it.
func (r *run) secret() bool { return r.talk.on() && r.talk.open != noStop }

// asking reports whether the playhead is at an open question.
func (r *run) asking() bool {
	h, ok := r.horizon()
	return ok && r.view.Events >= h.Events
}

// reveals reports whether a future may show the answer to the open question.
func (r *run) reveals(f *travel.Future) bool {
	if !r.secret() || f == r.talk.future(r.talk.open) {
		return false
	}
	return r.asking() || r.talk.firstIn(f) > r.talk.open || !r.travel.Parting(f, r.talk.future(r.talk.open)).Before(r.talk.moment(r.talk.open))
}

// choicesShown reports whether an open question lists its choices. A presentation shows them one
// key press later.
func (m *model) choicesShown() bool { return !m.presenting || m.embedded || m.talk.listed }

// passQuestions closes the open questions that lie before the destination of a jump.
func (m *model) passQuestions(before func(stop int) bool) {
	t := &m.talk
	for i := range t.stops {
		if _, passed := t.answers[i]; !passed && t.question(i) != nil && before(i) {
			t.answers[i] = unanswered
		}
	}
	m.conceal()
}

// passQuestionsTo closes the questions before the instant of a link. events is 0 if the link has
// only a time.
func (m *model) passQuestionsTo(f *travel.Future, at netsim.Time, events netsim.EventID) {
	t := &m.talk
	m.passQuestions(func(i int) bool {
		s := &t.stops[i]
		return i < t.firstIn(f) || s.Future == slices.Index(t.futures, f) && (s.At < at || s.At == at && s.Event < events)
	})
}

// predict answers the open question with the index of a choice. The run then shows the result.
type predict int

func (i predict) apply(m *model) {
	t := &m.talk
	if !m.asking() || int(i) >= len(t.question(t.open).Choices) {
		return
	}
	asked := t.open
	t.answers[asked], m.toast, m.band.top = int(i), nil, 0
	m.conceal()
	if t.explained(asked) {
		m.playTo(asked + 1)
	}
}

// explained reports whether a note other than a task follows a question. Otherwise the reply comes
// at once.
func (t *talk) explained(stop int) bool {
	return stop+1 < len(t.stops) && t.stops[stop+1].Ask == nil && !t.stops[stop+1].Task
}
