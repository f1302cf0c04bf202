package shell

import (
	"raftarium/viz/internal/caption/steptext"
	"raftarium/viz/internal/player/guide"
)

// This file moves the playhead by single events. After each such step, a card takes the place of the caption's text,
// and describes the event. It selects nothing and takes no focus. Play, a jump, an action or Escape ends it.

// stepEvent executes one event.
func (m *model) stepEvent() {
	m.pause.userStopped()
	m.player.Step(m.beginStep)
}

// stepBack goes back one event.
func (m *model) stepBack() { m.player.StepBack(m.beginStep) }

// beginStep is called just before the event that a step arrives at.
func (m *model) beginStep() {
	m.step = newSingleStep(m.player)
	m.screen.SilenceToast()
}

func (m *model) closeStep() { m.step.close() }

// showsStep reports whether the step's card is on screen.
func (m *model) showsStep() bool {
	p := m.player
	if m.step.closed || p.Playing || p.Seeking() || !m.step.isCurrent(p) {
		return false
	}

	// The card gives way to whatever the user must read first, and it would mention parts that a lesson still hides.
	hasNews := p.Alarm || m.screen.ShowsToastText() || m.atStopEvent()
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

// stepCard returns the content of the step's card, which must be on screen.
func (m *model) stepCard() steptext.Card {
	return steptext.Describe(steptext.In{World: m.player.World, View: m.view, Before: m.step.before, HidesAnswers: m.stepHidesAnswers()})
}

// stepHidesAnswers reports whether a step's outcome could answer a question, a puzzle or a case.
func (m *model) stepHidesAnswers() bool {
	g := m.guide
	next := g.Following()
	asksNext := g.Questions.HasOpen() && !g.InUnscriptedFuture() && next != guide.NoStop && g.Stops()[next].Ask != nil
	inPuzzle := g.Active() && g.HasTurns()
	return m.hidesClues() || g.Picture.PreparesQuestion() || asksNext || inPuzzle
}
