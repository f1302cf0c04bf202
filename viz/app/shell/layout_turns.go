package shell

import (
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/frame/window"
	"raftarium/viz/internal/panel/turns"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// In a task in turns, such as a puzzle, time stands still until the user picks a move from a list. The run then plays
// the effects of the move, which is one turn. Such a task has a screen of its own, which package turns draws. This
// file fills its input from the guide, and draws the cluster and the logs for it.
//
// In a puzzle, one rule of Raft is missing, and the user wins by causing a violation. Afterwards they can replay
// their moves on real Raft. The "moment" is the instant at which the rule makes the two runs differ. A "follow-up"
// has further moves that the screen offers after the win or the replay.

// turnsIn returns the input of the panel. Call it only in a task in turns. The result embeds the user's attempt, from
// which in.Task, in.Over and in.Running come.
func (s *Shell) turnsIn() *turns.In {
	m := &s.model
	stop := m.guide.Current()
	in := &turns.In{
		Attempt:             m.guide.Turns.Attempt(),
		Text:                m.guide.Stops()[stop].Text,
		View:                m.view,
		Moment:              m.guide.Turns.Moment(),
		AtMoment:            m.guide.Turns.AtMoment(),
		ShowsRunWithoutRule: m.guide.Turns.ShowsRunWithoutRule(),
		HasMoreHints:        m.guide.HasMoreHints(),
		SolutionIsShortest:  m.isBuiltIn(),
		Onward:              m.onwardButton(),
		IsFirstStop:         stop == 0,
		Narrow:              window.Narrow(s.size),
		LogsFirst:           m.logsFirst(),
		Scale:               window.Scale(s.size, false),
	}
	in.HidesSolutionLength = m.origin.file.HidesFewestMoves()
	in.NextWasAboveBar = in.Narrow && !window.Landscape(s.size) && !m.guide.Staging.Hidden().Has(script.PartTools)
	effects := m.guide.Turns.Effects()
	in.FirstMoves = effects.FirstMoves
	in.Effects = effects.Texts
	in.TurnViews = effects.Views
	in.SkipReasons = effects.SkipReasons
	in.Notes, _ = m.player.Notes()

	// After the win, the screen can show another run than that of the playhead. A follow-up takes precedence.
	if in.ShowsRunWithoutRule {
		in.View = &in.Moment.Without.View
		in.Notes = in.Moment.Without.Notes
	}
	in.FollowUp, in.ShowsFollowUp = m.guide.Turns.FollowUp()
	if in.ShowsFollowUp {
		in.View = &in.FollowUp.View
		in.Notes = nil
	}

	in.Hints, in.FreshHint = m.guide.Hints()
	if m.screen.ShowsToastText() {
		in.Toast = m.screen.Toast().Text
	}
	if in.Over() {
		in.Chapter = m.chapter()
	}
	if in.Task.IsPuzzle() && in.Over() {
		m.addPuzzleLinks(in)
	}

	if m.embedded { // an embed has no way out of the task
		return in
	}
	switch {
	case m.presenting:
		in.Scale = s.areas.Scale
		in.Presenting = true
		in.Exit = widget.Item{Label: "End the presentation", Intent: present{on: false}}
	case !in.Task.IsPuzzle():
		in.Exit = widget.Item{Label: "Leave", Intent: headline.Leave{}}
	}
	return in
}

// drawPuzzleState draws the table of a puzzle beside the notes before it, so that they show the votes or the disks that
// they speak of. It reports whether there is such a table. A puzzle that shows the logs has none.
func (s *Shell) drawPuzzleState(r draw.Rect) bool {
	m := &s.model
	task := m.guide.Turns.ComingPuzzle()
	if task == nil || r.Empty() {
		return false
	}
	// The puzzle has not begun, so an attempt without moves stands in for the user's.
	in := &turns.In{Attempt: &lecture.Attempt{Task: task}, View: m.view, Narrow: s.areas.Narrow, Presenting: m.presenting, Scale: s.areas.Scale}
	if in.ShowsLogs() {
		return false
	}
	in.Notes, _ = m.player.Notes()
	in.DrawState(s.surface(), r)
	return true
}

// drawTurns draws the window for a task in turns. This screen divides the window itself, and writes the result into
// s.areas. f points to the frame of the whole layout, so changes to it outlast this call.
func (s *Shell) drawTurns(f frame) {
	m := &s.model
	a, r := &s.areas, s.areas.Whole
	in := s.turnsIn()
	f.View = in.View
	f.Options.InTurns = true
	in.Grid = f.ButtonGrid()
	in.OverwriteRows = scene.OverwriteRows(f)
	if !m.presenting {
		a.Top = widget.CutTop(&r, window.TopHeight)
	}
	parts := in.Divide(s.surface(), r)
	a.Headline = parts.Heading
	a.Stage = parts.Stage
	a.Logs = parts.Logs
	a.Bar = parts.Bar

	in.DrawHeading(s.surface(), a.Headline)
	f.Options.Type = in.Scale // the scale of all text; 0 is the normal size
	f.Options.ButtonRoom = parts.ButtonRoom
	f.Options.Causes = in.Damage()
	f.Options.Selected = scene.Thing{}
	// DrawCluster gets a copy of the frame, so its changes do not reach the logs.
	in.DrawCluster(s.surface(), *f, func(f frame) *scene.Geometry {
		s.drawStage(f, a.Stage)
		return m.stage.Geometry()
	})
	if in.ShowsLogs() {
		f.Options.Subject.Index = in.LostIndex()
		s.drawLogs(f, a.Logs)
	}

	// The rest of the window shows the run at the playhead again, in the normal size. The moves come after the stage,
	// because they need the places of its servers.
	f.View = m.view
	f.Options.Type = 0
	s.place(&m.turns, parts.List)
	m.turns.Draw(s.surface(), &parts, m.stage.Geometry(), in)
	if !m.presenting {
		s.drawTop(f)
	}
	a.DrawLines(s.surface())
	a.EventLog = parts.List // the event log of this screen, which has no lines around it
	s.ctx.Ring()            // the ring around the focused control
	s.keepFocusInTurns(in)
}

// keepFocusInTurns moves the focus to the next control if a move has removed or disabled the focused one. It waits
// until the turn has been played, because the next moves are known only then.
func (s *Shell) keepFocusInTurns(in *turns.In) {
	m := &s.model
	if m.screen.Modal() {
		return
	}
	if n := s.tree.Find(m.focus); m.focus != "" && (n == nil || n.Disabled) {
		s.lostFocus = true
	}
	// A replay that waits at its moment is in the middle of a turn, but needs the user's input too.
	if s.lostFocus && (in.AtMoment || !in.Running()) {
		s.lostFocus = false
		m.focus = in.NextFocus()
		s.dirty = true
	}
}
