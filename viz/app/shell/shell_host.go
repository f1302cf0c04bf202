package shell

import (
	"errors"
	"reflect"
	"strings"

	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/player/address"
	"raftarium/viz/internal/player/setup"
	"raftarium/viz/ui"
	"raftarium/web/link"
)

// This file has the exchanges between the shell and its platform: the title, the address and the screen reader.

// Title returns the title of the window. If the user runs their own Raft, server or client, it includes their names.
func (s *Shell) Title() string {
	if !s.codeNames.IsCustom() {
		return programName
	}
	return programName + " \u00b7 " + s.codeNames.All
}

// openChosenFile opens the file that the user chose in the dialog of the host.
func (s *Shell) openChosenFile() {
	if h, ok := s.model.host.(Chooser); ok {
		if f, ok := h.Chosen(); ok {
			s.model.openUserFile(f)
			s.dirty = true
		}
	}
}

// ShowLibrary opens or closes the library, after Forward or Back in a browser.
func (s *Shell) ShowLibrary(open bool) {
	switch {
	case open:
		s.Apply(showDialog{onscreen.DialogLibrary})
	case s.model.screen.ShowsLibrary():
		s.Apply(showDialog{onscreen.NoDialog})
	}
	s.hostSeesLibrary = s.model.screen.ShowsLibrary()
}

// reportLibraryToHost tells a host with a history when the library opens or closes, so that the browser's Back
// closes the library. An embed adds no entry to the history of its page.
func (s *Shell) reportLibraryToHost() {
	history, hasHistory := s.model.host.(interface{ CoverRun(covered bool) })
	if covered := s.model.screen.ShowsLibrary() && !s.model.embedded; hasHistory && covered != s.hostSeesLibrary {
		s.hostSeesLibrary = covered
		history.CoverRun(covered)
	}
}

// OpenAddress opens the part of an address after the "#". first marks the address with which the
// program starts. On an error, the shell shows the cause and keeps its run.
//
// Back and Forward of the browser also arrive here as addresses. So the shell first looks for the run in memory, where
// it still has the user's futures, and only then opens it anew.
func (s *Shell) OpenAddress(fragment string, first bool) {
	m := &s.model
	s.dirty = true
	m.history.SetPending(false) // the browser has already made an entry for this address

	// After an error, l may still have a scenario. So err is carried along, and reported only further down.
	l, err := link.Parse(fragment)
	if err == nil && l == (link.Start{}) {
		return
	}

	// The address has a history of client operations, and no run.
	if err == nil && l.History != "" {
		m.history.Enter(l, m.travel)
		openWrittenHistory{text: l.History, linked: true}.apply(m)
		return
	}

	// The address leads to the open run, or to one that the user has left earlier.
	if err == nil {
		m.charts.CloseWritten()
		if f := m.history.Enter(l, m.travel); f != nil {
			m.restoreMoment(l, f, nil)
			return
		}
	}
	// The run that the user leaves is paused, whether an earlier one returns from memory or a new one opens.
	if !first {
		m.player.Halt()
	}
	if err == nil && m.returnTo(l) {
		return
	}

	// The run is not in memory. Opening it replaces m.run and the entries of the history, so both are saved first.
	old := m.run
	left := m.history.Snapshot(old, old.travel)
	// At the start there is no run to lose, so a valid scenario opens despite other errors.
	hasRun := l.Scenario != "" || l.Open != ""
	opened := false
	if hasRun && (err == nil || first) {
		openErr := m.openLink(l)
		opened = openErr == nil
		err = errors.Join(err, openErr)
	}
	hasOnlySettings := first && !hasRun && err == nil // such as a seed, which then applies to free play
	if hasOnlySettings && reflect.DeepEqual(m.player.Base, setup.FreePlay(m.rules)) {
		err = m.open(opening{scenario: address.Bare(l, m.rules), name: freePlay})
	}
	if err != nil {
		title := "The run was not opened"
		if opened {
			title = "The run was opened at its start"
		}
		s.Complain(title, err.Error())
		// The faulty address stays in the browser until the user acts, so that they can repair it.
		s.KeepRun()
		return
	}

	// The old run is kept for Back, unless it had this very address.
	back := func() { m.replaceRun(old) }
	if first || !opened {
		back = nil
	} else if !left.IsAt(l) {
		m.history.Keep(left)
	}
	if opened && m.failed != nil { // the scenario was saved by a failed test
		m.openAtFailure(l, back)
		return
	}
	f := m.travel.Current()
	// A stop of a scenario from the library may lie in another future than the current one.
	if l.Scenario == "" && l.Step > 0 && l.Step <= len(m.guide.Stops()) {
		f = m.guide.Future(l.Step - 1)
	}
	m.restoreMoment(l, f, back)
}

// A screen reader cannot read a canvas. The page therefore keeps a "mirror": HTML elements that repeat the nodes of
// the last layout, and a status line that the screen reader announces when it changes.

// Mirror contains the contents of the screen for screen readers.
type Mirror struct {
	Status string          `json:"status"`
	Nodes  []ui.MirrorNode `json:"nodes"`
	Focus  string          `json:"focus"`
	// Tab reports whether there is another stop for Tab, backward and forward.
	Tab [2]bool `json:"tab"`
}

// Mirror returns the contents of the screen as JSON. scale is the number of device pixels per
// point.
func (s *Shell) Mirror(scale float64) string {
	m := &s.model
	mirror := Mirror{Status: s.status(), Focus: m.focus, Nodes: s.tree.Mirror(float32(scale), func(n *ui.Node) string {
		if c := commandByNode(n.ID); c != nil {
			return c.Key // the name of the command's key, as assistive technology knows it
		}
		return n.Key // the shortcut as drawn
	})}
	// Tab moves from the stage to the first panel, and from the last panel back to the stage. The
	// next Tab leaves the canvas.
	modal := m.screen.Modal() || m.card != nil
	hasPrevious := modal || m.focus != ""
	hasNext := modal || s.nextTabStop(false) != ""
	mirror.Tab = [2]bool{hasPrevious, hasNext}
	return jsonText(mirror, nil)
}

// status returns the sentence for a screen reader to announce: the last action or the last event.
func (s *Shell) status() string {
	m := &s.model
	switch {
	case m.player.Seeking() || m.player.Dragging:
		return "" // one announcement follows, on arrival
	case m.inTurnBasedTask():
		return s.turnsIn().Status()
	case m.player.Alarm: // a violation has stopped time
		v := m.player.Violation()
		return "Violated: " + string(v.Property) + ". " + v.Text
	case m.speaker.Waits(m.player): // the speed Auto holds time until the user acts
		return m.currentCaption().Text
	case m.screen.HasToast():
		return m.screen.Toast().Text
	}

	// At a stop of a lesson, the status is the text of its card.
	if m.guide.PausesAtStops() && !m.player.Playing {
		praise, _ := m.guide.Task() // not empty once the task is solved
		if c := m.guide.Caption(); m.guide.At(c.Stop) || praise != "" {
			text := strings.Join(append([]string{c.Text}, c.More...), " ")
			if cue := m.guide.Staging.Cue(); cue != nil {
				text += " Press " + cue.Label + "."
			}
			if c.Lead == "" {
				return text
			}
			return c.Lead + ". " + text
		}
	}

	if m.hiddenParts() != 0 { // the description of an event could name a part that the lesson still hides
		return ""
	}
	if m.player.Playing && !m.guide.PausesAtStops() { // single events follow each other too fast
		return m.currentCaption().Text
	}
	text := ""
	if m.player.Arrived() {
		text = "At " + names.Clock(m.view.Now.Duration()) + ", event " + names.Event(m.view.Events) + ". "
	}
	// notes[:next] describe events up to the playhead, so this is the latest one.
	if notes, next := m.travel.Notes(1, 0); next > 0 {
		text += notes[next-1].Text
	}
	return text
}
