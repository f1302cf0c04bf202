package shell

import (
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/frame/window"
	"raftarium/viz/internal/player/guide"
)

// captionState returns the state from which the card above the stage is made.
func (m *model) captionState() headline.Source {
	in := headline.Source{
		Guide:      m.guide,
		View:       m.view,
		World:      m.player.World,
		Base:       m.player.Base,
		File:       &m.origin.file,
		Sentence:   m.sentenceNow(),
		Narrow:     m.phone,
		Touch:      m.lacksKeys(),
		Presenting: m.presenting,
		Embedded:   m.embedded,
		Minimal:    m.hidesTools(),
		HidesRoles: m.hiddenParts().Has(script.PartRoles),
		ShowsCue:   m.showsCue(),
		AtQuestion: m.player.AtQuestion(),
	}
	if !m.guide.Active() {
		return in
	}
	in.Title = m.stopsTitle()
	if m.guide.Following() == guide.NoStop {
		in.Onward = m.onward()
		in.Chapter = m.chapter()
	}
	return in
}

// headroom returns the constant room above the stage, for a card of the given width.
func (s *Shell) headroom(width float32) window.Headroom {
	ruler := headline.Ruler{Source: &s.captionIn, Surface: s.surface(), Shown: &s.headlineIn, Window: s.size, Width: width}
	room := window.Headroom{MaySqueeze: s.captionIn.ShowsStops()}
	if s.lesson != nil {
		room.Height = ruler.RoomFor(s.lessonCard())
	} else {
		room.Height = s.stopsRoom.Height(&ruler)
	}
	return room
}
