package shell

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/frame/window"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// drawLayers draws from the bottom to the top: the background, the run, the menu, the dialog and the tooltip.
// card has the contents of the headline, which is the area above the cluster.
func (s *Shell) drawLayers(f frame, card *window.CardParts) {
	m := &s.model
	s.list.Rect(s.areas.Whole, 0, s.ctx.Theme.Background)
	switch {
	case m.screen.ShowsLibrary(): // this dialog covers the whole window
	case m.screenBlanked: // by the lecturer, and a click anywhere brings it back
		s.list.Rect(s.areas.Whole, 0, draw.RGB(0))
		id := s.bindPress("present/blank", present{on: true})
		s.ctx.Add(ui.Node{ID: id, Role: ui.RoleButton, Label: "Show the presentation", Rect: s.areas.Whole, Focusable: true})
	case m.inTurnBasedTask():
		s.drawTurns(f)
	default:
		s.drawWindow(f, card)
	}

	if m.wordsRequested { // after the run, because it explains the words that were drawn
		s.showWords()
		s.dirty = true // the dialog closes a card that this layout has drawn
	}
	s.drawMenu()
	s.drawDialog()
	s.tooltip.draw(m.screen.Menu() != nil, s.helpIn)
}

// drawWindow draws the caption, the view and the bars, in the order in which Tab visits them. Free play, lessons,
// presentations and embeds differ only in their bars and in the scale.
func (s *Shell) drawWindow(f frame, card *window.CardParts) {
	if s.model.presenting {
		f.Options.Hover = scene.Thing{} // the ring of a resting pointer looks like a role
	}

	if !s.areas.Narrow {
		s.drawOffer(s.areas.Offer) // of the introduction
	}
	s.drawHeadline(card)
	s.drawStageAndLogs(f)
	if s.areas.Narrow {
		s.drawOffer(s.areas.Offer)
	}
	s.drawBars(f)

	if s.head.showsTip() {
		s.drawCaptionCard()
	}
	s.drawCard() // of the selected server, client, entry or message
	s.ctx.Ring() // around the focused control
}

// drawStageAndLogs draws the only areas whose text is scaled.
func (s *Shell) drawStageAndLogs(f frame) {
	if showsOneInstant := s.model.screen.Tab() < onscreen.TabSpace; showsOneInstant { // the charts have their own scale
		f.Options.Type = s.areas.Scale
	}
	defer func() { f.Options.Type = 0 }() // the normal size of text

	if s.model.examAnswer != nil {
		s.drawExamAnswer(f)
		return
	}
	s.drawView(f, s.areas.Stage)
	if !s.drawPuzzleState(s.areas.Logs) {
		s.drawLogs(f, s.areas.Logs)
	}
}

// drawBars draws the controls around the stage. A presentation has only the bottom bar.
func (s *Shell) drawBars(f frame) {
	if s.model.presenting {
		s.drawBar(f)
		return
	}

	s.drawDrawer(f)
	s.drawBar(f)
	if cardCoversTop := s.areas.Narrow && s.head.isCovered(); !cardCoversTop {
		s.drawTop(f)
	}
	s.areas.DrawLines(s.surface())
}
