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
	return aimIn{
		view:         s.view,
		focus:        s.focus,
		focusVisible: s.focusVisible,
		usesTouch:    s.usesTouch,
		menuOpen:     s.screen.Menu() != nil,
		listsKeys:    s.screen.Dialog() == onscreen.DialogKeys,
		inLecture:    s.inLecture(),
		inTurns:      s.inTurnBasedTask(),
	}
}

func (s *Shell) helpIn() *helpIn {
	return &helpIn{
		aimIn:        s.aimIn(),
		logs:         s.cardTextIn(s.viewOfLogs()),
		rules:        s.ruleSwitches(),
		showsLibrary: s.screen.ShowsLibrary(),
		cellHasCard:  s.inspectable(scene.Thing{Kind: scene.Cell}) && !s.presenting,
		appends:      s.choices().AppendsPerClick(),
		key:          s.operations.Key(),
	}
}

// asksByTouch reports whether a finger asks for a tooltip: by a long press on a control, or by a tap that
// has no other effect.
func (s *Shell) asksByTouch(in *ui.Input) bool {
	n := s.nodeAt(in.Pointer)
	// in.Menu is a long press. On a server or a client it opens the card instead, unless a lesson has locked that.
	if in.Menu {
		return n == nil || !hasFloatingCard(s.scratch.Thing(n.ID)) || s.actionsLocked()
	}
	return in.Click && (n == nil || s.intentOf(n.ID) == nil)
}

// viewOfLogs returns the view whose logs are on the screen. A solved puzzle can show another run than that of the
// playhead.
func (s *Shell) viewOfLogs() *cluster.View {
	if s.inTurnBasedTask() {
		return s.turnsIn().View
	}
	return s.view
}

// explainWords requests the dialog that defines all words on the screen, for the keyboard and for screen readers. It
// closes any open dialog. The next layout calls showWords after it has drawn the run, and before any menu or dialog.
func (m *model) explainWords() {
	m.wordsRequested = true
	m.screen.ShowDialog(onscreen.NoDialog)
}

// showWords opens that dialog for the picture that the layout has drawn so far.
func (s *Shell) showWords() {
	s.wordsRequested = false
	s.showMessage(widget.Message{Title: "The words on this screen", Text: s.tooltip.allWords(s.helpIn()), Prose: true})
}
