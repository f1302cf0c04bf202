package shell

import (
	"cmp"
	"slices"
	"strings"

	"raftarium/internal/teach/lecture"
	"raftarium/viz/internal/caption/entrytext"
	"raftarium/viz/internal/caption/pointing"
	"raftarium/viz/internal/caption/steptext"
	"raftarium/viz/internal/player/guide"
)

// This file moves the playhead by single events. After each such step, a card takes the place of the caption's text,
// and describes the event. It selects nothing and takes no focus. Play, a jump, an action or Escape ends it, but a
// jump to a notable event keeps it open.

// stepEvent executes one event.
func (m *model) stepEvent() {
	m.pause.userStopped()
	m.player.Step(m.beginStep)
}

// stepBack goes back one event.
func (m *model) stepBack() { m.player.StepBack(m.beginStep) }

// maxSkipped limits the events that one press skips, because an idle cluster never has news.
const maxSkipped = 1000

// skipRoutine steps on until the card isn't dim, or gives way to something else.
func (m *model) skipRoutine() {
	for range maxSkipped {
		before := m.view.Events
		m.stepEvent()
		if m.view.Events == before || !m.showsStep() || !m.stepCard().Routine {
			return
		}
	}
	m.say("Skipped ahead, but found only routine events.")
}

// beginStep is called just before the event that a step arrives at. The step's card replaces a violation's.
func (m *model) beginStep() {
	m.step = newSingleStep(m.player)
	m.screen.SilenceToast()
	m.hideAlarm()
	m.harm.to = 0 // a step stops at each violation
}

func (m *model) closeStep() { m.step.close() }

// isStepping reports whether the playhead is where a step has left it, and the user hasn't closed the step's card.
func (m *model) isStepping() bool {
	p := m.player
	return !m.step.closed && !p.Playing && !p.Seeking() && m.step.isCurrent(p)
}

// showsStep reports whether the step's card is on screen.
func (m *model) showsStep() bool {
	if !m.isStepping() {
		return false
	}

	// The card gives way to whatever the user must read first, and it would mention parts that a lesson still hides.
	hasNews := m.player.Alarm || m.screen.ShowsToastText() || m.atStopEvent()
	if hasNews || m.hasCaptionCard() || m.hiddenParts() != 0 || m.inTurnBasedTask() || m.guide.Case.Choosing() {
		return false
	}
	switch m.captionCover() {
	case noCover, tipCover, stopCover, examInvitationCover:
		return true
	}
	return false
}

// atStopEvent reports whether the latest event is a note or a question that the headline shows.
func (m *model) atStopEvent() bool {
	stops := m.player.World.Stops()
	isNote := len(stops) > 0 && stops[len(stops)-1].Event == m.view.Events
	return m.guide.Active() && (isNote || m.guide.At(m.guide.Current()))
}

// stepCard returns the content of the step's card, while the user is stepping.
func (m *model) stepCard() steptext.Card {
	card := steptext.Describe(steptext.In{
		World:             m.player.World,
		View:              m.view,
		Before:            m.step.before,
		HidesAnswers:      m.stepHidesAnswers(),
		EntryIsAskedLater: m.entryIsAskedLater(),
	})
	switch {
	case m.approachesQuestion():
		card.Reason = hiddenUntilAnswered
	case m.guide.NextStopIsElsewhere() && !m.stepHidesAnswers():
		card = withPointerToNextStop(card, m.presenting)
	}
	return card
}

// withPointerToNextStop adds how to reach a stop that no step leads to. That is news, so the card is no longer dim.
func withPointerToNextStop(card steptext.Card, presenting bool) steptext.Card {
	pointer := "The next stop is in another future. Press Next to go there."
	if presenting { // a slide has no buttons
		pointer = "The next stop is in another future. Press Page Down to go there."
	}

	if card.Routine {
		return steptext.Card{Text: entrytext.Text{Title: card.Title, Verdict: card.Verdict, Reason: pointer, Icon: card.Icon, Marks: card.Marks}}
	}
	card.ShortReason = cmp.Or(card.ShortReason, card.Reason)
	card.Reason = strings.TrimSpace(card.ShortReason + " " + pointer)
	return card
}

// withStepText adds the text of a step's card to the paragraphs of the violation's card that hides it. The next step
// replaces both, so the user would otherwise never read about the very event that breaks safety.
func (m *model) withStepText(paragraphs []string) []string {
	if !m.isStepping() {
		return paragraphs
	}
	card := m.stepCard()
	text := strings.TrimSpace(card.Verdict + " " + cmp.Or(card.ShortReason, card.Reason))
	return append([]string{text}, paragraphs...)
}

// hiddenUntilAnswered says why a card only names its event.
const hiddenUntilAnswered = "The details are hidden until you have answered the next question."

// stepHidesAnswers reports whether a step's outcome could answer a question, a task, a puzzle or a case.
func (m *model) stepHidesAnswers() bool {
	g := m.guide
	// A lesson's last task comes after all its teaching, but a puzzle has nothing but its task.
	hasPuzzle := slices.ContainsFunc(g.Stops(), func(s lecture.Stop) bool { return s.Turns != nil && len(s.Turns.Rules) > 0 })
	inPuzzle := g.Active() && hasPuzzle && !m.origin.file.Lesson()
	return m.hidesClues() || m.approachesQuestion() || g.TaskOpen() || inPuzzle
}

// approachesQuestion reports whether the next stop in this future is a question that the user hasn't answered.
func (m *model) approachesQuestion() bool {
	g := m.guide
	next := g.Following()
	if !g.Questions.HasOpen() || next == guide.NoStop || g.Future(next) != m.travel.Current() {
		return false
	}
	return g.Stops()[next].Ask != nil && next >= g.Questions.Passed()
}

// entryIsAskedLater reports whether the open question is in this future, and names an entry.
func (m *model) entryIsAskedLater() bool {
	questions := m.guide.Questions
	return questions.IsOpenIn(m.travel.Current()) && len(pointing.Indexes(questions.OpenText())) > 0
}
