package shell

import (
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/frame/window"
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

// headroom returns the height to reserve above the stage, for cards of the given width. It depends on the tallest
// card of the lesson and not on the present one, so that the servers do not move from stop to stop.
func (s *Shell) headroom(width float32) window.Headroom {
	// The ruler reads s.headlineSource and s.headlineIn, which fillHeadline sets earlier in each layout.
	ruler := headline.Ruler{Source: &s.headlineSource, Surface: s.surface(), Shown: &s.headlineIn, Window: s.size, Width: width}
	room := window.Headroom{MaySqueeze: s.headlineSource.ShowsStops()}
	if s.ruleLesson != nil {
		room.Height = ruler.RoomFor(s.ruleLessonCard())
	} else {
		room.Height = s.stopsRoom.Height(&ruler)
	}
	return room
}
