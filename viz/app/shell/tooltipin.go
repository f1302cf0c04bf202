package shell

import (
	"raftarium/netsim/cluster"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// This file fills the inputs of the tooltip, which is in tooltip.go.

// aimTooltip lets the tooltip choose its subject after the input of a tick.
func (s *Shell) aimTooltip(input *ui.Input) {
	in := s.aimIn()
	in.fingerAsks = input.Touch && s.asksByTouch(input)
	if s.tooltip.aim(input, &in) {
		s.dirty = true
	}
}

func (s *Shell) aimIn() aimIn {
	m := &s.model
	return aimIn{
		view:         m.view,
		focus:        m.focus,
		focusVisible: s.focusVisible,
		usesTouch:    m.usesTouch,
		menuOpen:     m.screen.Menu() != nil,
		listsKeys:    m.screen.Dialog() == onscreen.DialogKeys,
		inLecture:    m.inLecture(),
		inTurns:      m.inTurnBasedTask(),
	}
}

func (s *Shell) helpIn() *helpIn {
	m := &s.model
	return &helpIn{
		aimIn:        s.aimIn(),
		logs:         m.cardTextIn(s.viewOfLogs()),
		rules:        m.ruleSwitches(),
		showsLibrary: m.screen.ShowsLibrary(),
		cellHasCard:  m.inspectable(scene.Thing{Kind: scene.Cell}) && !m.presenting,
		appends:      m.choices().AppendsPerClick(),
		key:          m.operations.Key(),
	}
}

// asksByTouch reports whether a finger asks for a tooltip: by a long press on a control, or by a tap that
// has no other effect.
func (s *Shell) asksByTouch(in *ui.Input) bool {
	n := s.nodeAt(in.Pointer)
	// in.Menu is a long press. On a server or a client it opens the card instead, unless a lesson has locked that.
	if in.Menu {
		return n == nil || !hasFloatingCard(s.scratch.Thing(n.ID)) || s.model.actionsLocked()
	}
	return in.Click && (n == nil || s.intentOf(n.ID) == nil)
}

// viewOfLogs returns the view whose logs are on the screen. A solved puzzle can show another run than that of the
// playhead.
func (s *Shell) viewOfLogs() *cluster.View {
	if s.model.inTurnBasedTask() {
		return s.turnsIn().View
	}
	return s.model.view
}

// explainWords requests the dialog that defines all words on the screen, for the keyboard and for screen readers. It
// closes any open dialog. The next layout calls showWords after it has drawn the run, and before any menu or dialog.
func (m *model) explainWords() {
	m.wordsRequested = true
	m.screen.ShowDialog(onscreen.NoDialog)
}

// showWords opens that dialog for the picture that the layout has drawn so far.
func (s *Shell) showWords() {
	s.model.wordsRequested = false
	s.model.showMessage(widget.Message{Title: "The words on this screen", Text: s.tooltip.allWords(s.helpIn()), Prose: true})
}
