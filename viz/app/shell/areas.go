package shell

import (
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/frame/window"
	"raftarium/viz/scene"
)

// The stage is the area of the open view, and the headline is the area above it, with the caption or a card.
//
// If the headline were as tall as each card, the servers would move from one card to the next. So it gets a constant
// height where possible, and a taller card continues in the area CardRest:
//
//	Headline   CardRest
//	Stage      Logs

// divideWindow returns the areas around a card, and the parts of that card for the areas Headline and CardRest.
func (s *Shell) divideWindow(card *headline.In, o *scene.Options) (window.Areas, window.CardParts) {
	m := &s.model
	c, drawer := s.surface(), s.shownDrawer()
	n := &window.Needs{
		Size:                s.size,
		Servers:             len(m.view.Servers),
		Cluster:             m.screen.Tab() == onscreen.TabCluster,
		More:                drawer == onscreen.DrawerMore,
		Details:             drawer == onscreen.DrawerDetails,
		Presenting:          m.presenting,
		Offer:               s.offerShare(card.ID),
		HasInspectorSubject: m.hasDetailsSubject() || m.player.Recording != nil,
		ShowsExplanation:    m.explanation.IsOpen(),
		LogsFirst:           o.LogsFirst,
		Hidden:              o.Hidden | m.unmentionedParts(),
		Timeline:            m.timeline.Height(o),
		Card:                card,
	}
	if panel := m.examAnswer; panel != nil {
		in := s.examIn()
		n.Answer = func(r draw.Rect) (answer, logs draw.Rect) { return panel.Split(c, r, in) }
	}

	parts := window.CardParts{*card}
	areas := window.Divide(c, n) // with a headline as tall as the card

	viewHasServers := !areas.Logs.Empty() || m.screen.Tab() == onscreen.TabKeys || n.Hidden.Has(script.PartLogs)
	viewIsCovered := (areas.Stage.Empty() && areas.Inspector.Empty()) || n.Answer != nil
	// A phone in landscape orientation is too low to reserve the height of a lesson's tallest card.
	tooLow := window.Landscape(s.size) && s.head.source.ShowsStops()
	if viewHasServers && !viewIsCovered && !tooLow {
		areas = window.KeepServersInPlace(c, n, areas, s.headroom(card, areas.Headline.W), &parts)
	}
	return areas, parts
}

// headroom returns the height to reserve above the stage, for cards of the given width. It depends on the tallest
// card of the lesson and not on the present one, so that the servers do not move from stop to stop.
func (s *Shell) headroom(card *headline.In, width float32) window.Headroom {
	ruler := headline.Ruler{Source: &s.head.source, Surface: s.surface(), Shown: card, Window: s.size, Width: width}
	room := window.Headroom{MaySqueeze: s.head.source.ShowsStops()}
	if s.model.ruleLesson != nil {
		room.Height = ruler.RoomFor(s.ruleLessonCard())
	} else {
		room.Height = s.stopsRoom.Height(&ruler)
	}
	return room
}

// drawHeadline draws the parts of a card from divideWindow. place gives a panel the input in an area, unless it is empty.
func (s *Shell) drawHeadline(parts *window.CardParts) {
	m := &s.model
	if !s.head.isCovered() && s.place(&m.headline, s.areas.Headline) {
		m.headline.Draw(s.surface(), s.areas.Headline, parts[0])
	}
	if s.place(&m.cardRest, s.areas.CardRest) {
		m.cardRest.Draw(s.surface(), s.areas.CardRest, parts[1])
	}
}
