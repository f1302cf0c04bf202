package shell

import (
	"errors"
	"fmt"
	"reflect"
	"strings"

	"raftarium/netsim"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/player/address"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/player/setup"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/web/link"
)

// This file opens the address of the page. An address names or contains a scenario, and can add a moment, a view
// and a selection. Back and Forward of the browser also arrive here as addresses. So the shell first looks for the
// run in memory, where it still has the user's futures, and only then opens it anew.
//
// A link counts stops from 1 (Step), and the guide from 0. A link either contains the text of a scenario (Scenario) or
// names one of the library (Open). It gives its moment as a time (At), and may add the number of events up to there
// (Events), which is exact.

// OpenAddress opens the part of an address after the "#". first marks the address with which the
// program starts. On an error, the shell shows the cause and keeps its run.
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

// openLink opens the scenario that an address contains or names.
func (m *model) openLink(l link.Start) error {
	target, err := address.Resolve(l, m.addressLibrary())
	if err != nil {
		return err
	}
	text, name := target.Text, target.Name

	if recording.Is(text) {
		return m.openRecording(text, name)
	}
	sc, err := script.Parse(strings.NewReader(text), "the address")
	if err == nil {
		err = m.open(opening{scenario: sc, name: titleOf(name, sc), from: onscreen.FromLink})
	}
	if err != nil {
		return fmt.Errorf("the address holds a scenario that cannot be opened:\n%w", err)
	}

	m.adoptFile(name, text)
	if target.File != nil {
		m.origin = libraryOrigin(target.File, target.Modified)
		m.useLibraryOfRun()
	}
	if m.origin.inLibrary {
		m.player.Preview()
	}
	m.screen.DismissToast()
	return nil
}

// restoreMoment goes to the moment of a link in the future f of the open run. back returns to the run before the
// link, if the user cancels the jump or the run differs from that of the link. It is nil if there is no such run. A
// jump can take many ticks, so restoreMoment may return before the playhead arrives.
func (m *model) restoreMoment(l link.Start, f *travel.Future, back func()) {
	at := netsim.Time(l.At)
	m.presentation = presentationOf(l)

	// A link without an instant leads to a stop of the lesson.
	hasInstant := l.Events != 0 || at != 0
	if !hasInstant && (l.Step > 0 || m.guide.PausesAtStops()) {
		m.player.Preview()
		m.enterAt(l.Step)
		m.restoreView(l)
		waitsAtStop := m.guide.Active() && !m.guide.PlaysToStop() && !m.player.AtQuestion()
		if m.embedded && !l.Paused && waitsAtStop && m.guide.Following() != guide.NoStop {
			m.nextStop() // the visitor has already pressed Play, on the picture that stood in for the embed
		}
		return
	}

	// The playhead cannot pass an open question, so the questions before the destination are closed first.
	m.guide.Questions.SkipBefore(l.Step - 1)
	m.guide.Questions.SkipTo(f, at, netsim.EventID(l.Events))

	// An address with only a time, which is not behind the playhead, plays to that time. A scenario from the library
	// then pauses there, unless the link says Play. Any other run plays on.
	if l.Events == 0 && at >= m.view.Now {
		m.player.Playing = !m.hasOnlyLogs() || at > 0 || l.Play
		m.player.Preview()
		m.restoreView(l)
		if at > 0 {
			GoTo{At: at, Hold: l.Open != "" && !l.Play}.apply(m)
		}
		return
	}

	// Any other address needs a jump. It goes to the event if the link has one. If that leads to another time or
	// another digest (the hash of the run so far), a second jump goes to the time.
	arrived := func() {
		m.travel.Extend(netsim.Time(l.Until)) // the timeline gets the length that it had for the link's author
		m.restoreView(l)
		if !address.Matches(l, m.view) {
			m.reportDifferentRun(l, back)
		}
	}
	toTime := func() {
		m.player.Jump(func() {
			m.travel.Switch(f)
			m.travel.SeekTime(at)
		}, playback.Arrival{Plays: l.Play, Cancelled: back, Arrived: arrived})
	}
	if l.Events == 0 {
		toTime()
		return
	}
	moment := travel.Moment{Events: netsim.EventID(l.Events), At: at}
	m.player.JumpTo(playback.Playhead{Future: f, At: moment}, playback.Arrival{Plays: l.Play, Cancelled: back, Arrived: func() {
		if m.view.Now == at && address.Matches(l, m.view) {
			arrived()
		} else {
			toTime() // the event number belongs to another run
		}
	}})
}

// restoreView restores the view, the selection and the explanation that a link names.
func (m *model) restoreView(l link.Start) {
	m.setSelected(scene.ParseThing(l.Select))
	m.explanation.Close()
	m.openView(l.View)
	m.dropStaleSelection()
	if about, err := story.ParseSubject(l.About); err == nil {
		m.showExplanation(about)
		if about.Violation != 0 {
			m.player.ExpectViolation()
		}
	}
}

// reportDifferentRun tells the user that this program computes another run than the one in which the link was
// made. back is as for restoreMoment.
func (m *model) reportDifferentRun(l link.Start, back func()) {
	m.player.Playing = false
	m.history.Withhold(m.travel) // the browser keeps the original address until the user acts
	message := address.Mismatch(l, m.view)
	if back != nil {
		message.Remedy = widget.Item{Label: "Back to the run before", Intent: back}
	}
	m.perform(message)
}
