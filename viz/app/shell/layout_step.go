package shell

import (
	"slices"

	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/frame/window"
	"raftarium/viz/internal/panel/cards"
	"raftarium/viz/ui"
)

// This file makes room for a step's card, and draws it.

// stepCard returns the card for the user's latest step, or the zero value. Over a tip, it keeps the tip's buttons.
func (s *Shell) stepCard() cards.StepCard {
	if !s.model.showsStep() {
		return cards.StepCard{}
	}
	step := s.model.stepCard()
	card := cards.StepCard{ID: stepID, Text: step.Text, ShortReason: step.ShortReason, Gists: step.Gists, Routine: step.Routine, Forbidden: step.Forbidden}
	card.Buttons = slices.Clone(s.head.cover.Buttons)
	if step.Routine {
		skip := s.commands.Button("skip", "")
		skip.Kind = ui.Link
		card.Buttons = append(card.Buttons, skip)
	}
	return card
}

// stepPlace returns the place of a step's card in area.
func (s *Shell) stepPlace(area draw.Rect) cards.Place {
	// A step's card has more to say than a slide's caption, so its type grows a little less.
	const slideShare = 0.875
	scale := s.head.in.Scale
	if s.model.presenting {
		scale = max(scale*slideShare, 1)
	}
	return cards.Place{Area: area, Narrow: s.head.in.Narrow, Scale: scale}
}

// roomForSteps returns the headline's minimum height at the given width, or 0 unless the user is stepping. The room
// stays while a violation or a lesson's stop replaces the card, so that the servers don't move between presses.
func (s *Shell) roomForSteps(width float32) float32 {
	m := &s.model
	switch {
	case s.head.showsStep():
		s.head.stepRoom = s.heightForStepCard(&s.head.in, width)
	case !m.isStepping() && !m.player.Jumping(): // a step back is a jump
		s.head.stepRoom = 0
	}
	return s.head.stepRoom
}

// heightForStepCard returns the height of a headline that holds the step's card over in.
func (s *Shell) heightForStepCard(in *headline.In, width float32) float32 {
	cardHeight := func(width float32) float32 {
		return s.head.step.Height(s.surface(), s.stepPlace(draw.Rect{W: width}))
	}
	height := cardHeight(width)
	if !s.head.showsTip() {
		height = in.HeightWithCover(s.surface(), width, cardHeight)
	}
	if s.head.coversTopBar() && !s.model.presenting {
		height -= window.TopHeight
	}
	return height
}

// drawStepCard draws a step's card over the headline's text, or over a tip. The covered text keeps its nodes, because
// scripts read them.
func (s *Shell) drawStepCard() {
	card := s.head.step
	area := s.model.headline.CoveredArea()
	if s.head.showsTip() {
		area = s.areas.Headline
		tip := s.head.cover
		tip.Buttons = nil // the step's card has them
		s.addCoveredNodes(func() { s.drawCoverCard(&tip) })
	}
	if s.head.coversTopBar() { // a phone has no Escape key to get the bar back
		card.Close = (*model).closeStep
	}
	s.place(&s.model.cards, card.Draw(s.surface(), s.stepPlace(s.withCoveredTopBar(area))))
}
