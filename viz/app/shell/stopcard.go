package shell

import (
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/player/guide"
)

// Package headline makes a stop's card. This file collects the state from which it does so.

// newHeadlineSource returns the state from which the card above the stage is made.
func (m *model) newHeadlineSource() headline.Source {
	in := headline.Source{
		Guide:      m.guide,
		View:       m.view,
		World:      m.player.World,
		Base:       m.player.Base,
		File:       &m.origin.file,
		Sentence:   m.currentCaption(),
		Narrow:     m.isPhone,
		Touch:      m.mayLackKeyboard(),
		Presenting: m.presenting,
		Embedded:   m.embedded,
		HidesTools: m.hidesTools(),
		HidesRoles: m.hiddenParts().Has(script.PartRoles),
		ShowsCue:   m.showsCue(),
		AtQuestion: m.player.AtQuestion(),
	}
	// The guide is active if the scenario has stops, and the user has not left them.
	if !m.guide.Active() {
		return in
	}
	in.Title = m.stopsTitle()
	if m.guide.Following() == guide.NoStop { // no stop follows, so the card leads on beyond this lesson
		in.Onward = m.onwardButton()
		in.Chapter = m.chapter()
	}
	return in
}
