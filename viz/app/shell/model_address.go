package shell

import (
	"errors"
	"fmt"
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
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/web/link"
)

// This file turns an address into a run, and the open run into an address, a link or a file. An address
// arrives at [Shell.OpenAddress]. It names or contains a scenario, and can add a moment, a view and a selection.
//
// A link counts stops from 1 (Step), and the guide from 0. A link either contains the text of a scenario (Scenario)
// or names one of the library (Open). It gives its moment as a time (At), and may add the number of events up to
// there (Events), which is exact.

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

// This section keeps the browser's address and history up to date. While the run plays, the address of the present
// entry is replaced, so a reload returns to the same place. A new run adds an entry, and so does a jump to an event
// or to another future, so that Back undoes it. Such a jump calls pauseAndSaveAddress before it starts, and
// addHistoryEntry on arrival.
//
// m.history is the browser's history. A "pasted history" (link.Start.History) is something else: a list of client
// operations that is checked for linearizability.

// addressInterval is the interval between two updates of the address, in ticks.
const addressInterval = TicksPerSecond / 2

// addressRun returns the facts about the open run from which package address makes links and files.
func (m *model) addressRun() address.Run {
	return address.Run{
		Run:      m.played,
		Guide:    m.guide,
		Name:     m.name,
		Acts:     m.userChanges,
		File:     &m.origin.file,
		Listed:   m.hasAddressName(),
		BuiltIn:  m.isBuiltIn() && m.hasAddressName(),
		Modified: m.origin.modified,
		Failure:  m.failureInFile(),
		Playing:  m.player.Playing,
		Moving:   m.player.Seeking() || m.player.Dragging,
		Embedded: m.embedded,
	}
}

// currentLink returns the link to the present moment and view, without the scenario. If the screen shows a history that
// the user has pasted, the link has that instead.
func (m *model) currentLink() link.Start {
	if m.showsWrittenHistory() {
		return link.Start{History: m.charts.Written().Text}
	}
	return m.linkIntoRun()
}

// linkIntoRun is like currentLink, but always leads into the run, also while the screen shows a pasted history.
func (m *model) linkIntoRun() link.Start {
	l := m.addressRun().Position()
	l.Select = m.inspectedThing().ID()
	l.View = m.viewLink()
	l.Present = m.inLecture()
	if m.explanation.IsOpen() {
		l.About = m.explanation.About().String()
	}
	return l
}

// updateAddress replaces the address of the present entry of the history, or adds an entry after inNewHistoryEntry.
// It does nothing during a jump, while the library covers the run, or while the history keeps the address of a link
// that has failed.
func (m *model) updateAddress() {
	if r := m.addressRun(); m.history.Accepts(r) && !m.screen.ShowsLibrary() {
		m.history.Replace(m.host, r, m.currentLink())
		address.NameEntry(m.host, m.name)
	}
}

// pauseAndSaveAddress pauses the run, and records the place to which Back returns.
func (m *model) pauseAndSaveAddress() {
	m.player.Halt()
	m.updateAddress()
}

// addHistoryEntry adds the present place to the history.
func (m *model) addHistoryEntry() { m.history.Visit(m.host, m.addressRun(), m.currentLink()) }

// inNewHistoryEntry calls a function that opens a run, and returns its error. The new run gets its own entry in the
// history, at the next updateAddress. The address and the snapshot of the old run must be taken before open replaces
// it.
func (m *model) inNewHistoryEntry(open func() error) error {
	if r := m.addressRun(); m.history.Accepts(r) {
		m.history.Replace(m.host, r, m.currentLink())
	}
	old := m.history.Snapshot(m.run, m.travel)
	if err := open(); err != nil {
		return err
	}
	m.history.Keep(old)
	m.history.SetPending(true)
	return nil
}

// returnTo opens the run that was left at an address, and reports whether there is one.
func (m *model) returnTo(l link.Start) bool {
	left, ok := m.history.Find(l)
	if !ok {
		return false
	}
	old := m.history.Snapshot(m.run, m.travel)
	m.replaceRun(left.State)
	m.history.Keep(old)
	m.history.Resume(left)

	m.presentation = presentationOf(l)
	m.screen.Uncover()
	m.restoreView(l)
	m.player.Playing = l.Play
	return true
}

// The shelf keeps the runs that the user has changed and then left for another one. The library lists them, so that
// opening a lesson loses no experiment.

// shelved opens a run of the shelf again.
type shelved address.Shelved

// shelve keeps the open run if the user has changed it.
func (m *model) shelve() {
	if m.userChanges == 0 {
		return
	}
	// A solved puzzle of our own library needs no place on the shelf, because the saved progress records it.
	if m.inTurnBasedTask() && m.isBuiltIn() && !m.guide.TaskOpen() {
		return
	}
	m.shelf.Keep(m.addressRun(), m.linkIntoRun())
}

func (s shelved) apply(m *model) {
	m.player.Halt()
	if err := m.inNewHistoryEntry(func() error { return m.openLink(s.Start) }); err != nil {
		m.showError("The run was not opened", err.Error())
		return
	}
	// The shelf keeps a run as a link. openLink has opened the run, and this call goes to the link's instant.
	m.restoreMoment(s.Start, m.travel.Current(), nil)
}

// This section gives the run to the user, as a file or on the clipboard. Package address makes the text, and returns
// an intent: address.Save, address.Copy, or one that reports a problem. perform then calls saveText or copyText.

// save saves the run as a scenario file.
func (m *model) save() { m.perform(m.addressRun().Save()) }

// saveText gives a file to the user.
func (m *model) saveText(file address.Save) {
	where, err := m.host.Save(file.Name, file.Text)
	if err != nil {
		m.sayProblem("The run was not saved: " + err.Error())
		return
	}
	m.say("Saved as " + where)
}

// copyLink copies the link to the present moment.
func (m *model) copyLink() { m.perform(m.addressRun().Share(m.host, m.currentLink())) }

// copyFrame copies HTML that shows the present moment in another web page.
func (m *model) copyFrame() {
	look := scene.Options{Theme: m.settings.Palette(m.host), Asking: m.player.AtQuestion(), Hidden: m.hiddenParts()}
	state := m.newHeadlineSource()
	m.perform(m.addressRun().Embed(m.host, look, state.SlideCaption().Text))
}

// ErrCopyPending is the result of a [Linker] that learns only later whether a copy has succeeded.
// The host then applies [CopyEnded].
var ErrCopyPending = errors.New("the copy has not ended")

// copyText puts a text on the clipboard. The host is a [Linker], because package address asks no other host to
// copy.
func (m *model) copyText(i address.Copy) {
	m.copying = &i
	err := m.host.(Linker).Copy(i.Text)
	if !errors.Is(err, ErrCopyPending) {
		CopyEnded{err}.apply(m)
	}
}

// CopyEnded reports the result of the last copy. Err is nil if the text is on the clipboard.
type CopyEnded struct{ Err error }

func (i CopyEnded) apply(m *model) {
	copied := m.copying
	m.copying = nil
	if copied == nil {
		return
	}
	if i.Err != nil {
		m.showMessage(copied.Failed(i.Err))
		return
	}
	m.say(copied.Success)
}
