package shell

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/panel/tips"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// drawLayers draws from the bottom to the top: the background, the run, the menu, the dialog and the tooltip.
func (s *Shell) drawLayers(f frame) {
	s.list.Rect(s.areas.Whole, 0, s.ctx.Theme.Background)
	if !s.screen.ShowsLibrary() { // the library covers the whole window
		s.drawRun(f)
	}
	if s.wordsRequested { // after drawRun, because it explains the words that were drawn
		s.showWords()
		s.dirty = true // the dialog closes a card that this layout has drawn
	}
	s.drawMenu()
	s.drawDialog()
	s.tooltip.draw(s.screen.Menu() != nil, s.helpIn)
}

// drawRun draws everything below the menu, the dialog and the tooltip.
func (s *Shell) drawRun(f frame) {
	switch {
	case s.screenBlanked: // the lecturer has blanked the screen, and a click anywhere brings it back
		whole := s.areas.Whole
		s.ctx.List.Rect(whole, 0, draw.RGB(0))
		s.ctx.Add(ui.Node{ID: s.bindPress("present/blank", present{on: true}), Role: ui.RoleButton, Label: "Show the presentation", Rect: whole, Focusable: true})
	case s.inTurnBasedTask():
		s.drawTurns(f)
	default:
		s.drawWindow(f)
	}
}

// drawWindow draws the caption, the view and the bars. Free play, lessons, presentations and embeds
// differ only in their bars and in the scale.
func (s *Shell) drawWindow(f frame) {
	a := &s.areas
	if !a.Narrow { // Tab follows the order of drawing
		s.drawOffer(a.Offer)
	}
	// A caption card, which explains an entry or a message or gives a tip, replaces the headline. It is drawn last.
	if s.captionCard.ID == "" && s.place(&s.headline, a.Headline) {
		s.headline.Draw(s.surface(), a.Headline, s.cardParts[0])
	}
	if s.place(&s.cardRest, a.CardRest) {
		s.cardRest.Draw(s.surface(), a.CardRest, s.cardParts[1])
	}

	if s.presenting {
		f.Options.Hover = scene.Thing{} // the ring of a resting pointer looks like a role
	}
	s.drawStageAndLogs(f)

	if a.Narrow {
		s.drawOffer(a.Offer)
	}
	s.drawBars(f)

	if s.captionCard.ID == tips.ID { // drawCard draws the other caption cards
		s.drawCaptionCard()
	}
	s.drawCard()
	s.ctx.Ring() // around the focused control
}

// drawStageAndLogs draws the only areas whose text is scaled.
func (s *Shell) drawStageAndLogs(f frame) {
	a := &s.areas
	if showsOneInstant := s.screen.Tab() < onscreen.TabSpace; showsOneInstant { // the charts have their own scale
		f.Options.Type = a.Scale // Type is the scale of text; 0 is the normal size
	}
	if s.examAnswer != nil {
		s.drawExamAnswer(f)
	} else {
		s.drawView(f, a.Stage)
		if !s.drawPuzzleState(a.Logs) {
			s.drawLogs(f, a.Logs)
		}
	}
	f.Options.Type = 0
}

// drawBars draws the controls around the stage. A presentation has only the bottom bar.
func (s *Shell) drawBars(f frame) {
	if s.presenting {
		s.drawBar(f)
		return
	}

	s.drawDrawer(f)
	s.drawBar(f)
	if cardCoversTop := s.areas.Narrow && s.captionCard.ID != ""; !cardCoversTop {
		s.drawTop(f)
	}
	s.areas.DrawLines(s.surface())
}
