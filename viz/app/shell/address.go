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

// OpenAddress opens the part of an address after the "#". first marks the address with which the
// program starts. On an error, the shell shows the cause and keeps its run.
func (s *Shell) OpenAddress(fragment string, first bool) {
	s.dirty = true
	s.history.SetPending(false) // the address has its entry
	l, err := link.Parse(fragment)
	if err == nil && l == (link.Start{}) {
		return
	}
	if err == nil && l.History != "" {
		s.history.Enter(l, s.travel)
		openHistory{l.History, true}.apply(&s.model)
		return
	}
	if err == nil {
		s.charts.CloseWritten()
		if f := s.history.Enter(l, s.travel); f != nil {
			s.restore(l, f, nil)
			return
		}
	}
	if !first {
		s.player.Halt()
	}
	if err == nil && s.returnTo(l) {
		return
	}
	old := s.run
	left := s.history.Snapshot(old, old.travel)
	// At the start there is no run to lose, so a valid scenario opens despite other errors.
	hasRun := l.Scenario != "" || l.Open != ""
	opened := false
	if hasRun && (err == nil || first) {
		openErr := s.openLink(l)
		opened = openErr == nil
		err = errors.Join(err, openErr)
	}
	isBare := first && !hasRun && err == nil
	if isBare && reflect.DeepEqual(s.player.Base, setup.FreePlay(s.rules)) {
		err = s.open(opening{scenario: address.Bare(l, s.rules), name: freePlay})
	}
	if err != nil {
		title := "The run was not opened"
		if opened {
			title = "The run was opened at its start"
		}
		s.Complain(title, err.Error())
		s.KeepRun()
		return
	}
	back := func() { s.replace(old) }
	if first || !opened {
		back = nil
	} else if !left.IsAt(l) {
		s.history.Keep(left)
	}
	if opened && s.failed != nil {
		s.openAtFailure(l, back)
		return
	}
	f := s.travel.Current()
	if l.Scenario == "" && l.Step > 0 && l.Step <= len(s.guide.Stops()) {
		f = s.guide.Future(l.Step - 1)
	}
	s.restore(l, f, back)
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
	m.describe(name, text)
	if target.File != nil {
		m.origin = libraryOrigin(target.File, target.Modified)
		m.useLibraryOfRun()
	}
	if m.origin.listed {
		m.player.Preview()
	}
	m.screen.DismissToast()
	return nil
}

// restore goes to the moment of a link in a future of the open run. back returns to the run before
// the link; it is nil if there is none.
func (m *model) restore(l link.Start, f *travel.Future, back func()) {
	at := netsim.Time(l.At)
	m.presentation = presentation{presenting: l.Present || l.Embed, embedded: l.Embed}
	hasInstant := l.Events != 0 || at != 0
	if !hasInstant && (l.Step > 0 || m.guide.Pauses()) {
		m.player.Preview()
		m.enterAt(l.Step)
		m.show(l)
		rests := m.guide.Active() && !m.guide.OnTheWay() && !m.player.AtQuestion()
		if m.embedded && !l.Paused && rests && m.guide.Following() != guide.NoStop {
			m.nextStop() // the visitor has pressed Play on the poster
		}
		return
	}
	m.guide.SkipQuestionsBefore(l.Step - 1)
	m.guide.SkipQuestionsTo(f, at, netsim.EventID(l.Events))
	if l.Events == 0 && at >= m.view.Now { // an address with only a time plays from there
		onlyLogs := !m.player.Base.Config.Given.IsZero() && len(m.player.Base.Steps) == 0
		m.player.Playing = !onlyLogs || at > 0 || l.Play // the first election would overwrite the logs
		m.player.Preview()
		m.show(l)
		if at > 0 {
			GoTo{At: at, Hold: l.Open != "" && !l.Play}.apply(m)
		}
		return
	}
	arrived := func() {
		m.travel.Extend(netsim.Time(l.Until))
		m.show(l)
		if !address.Matches(l, m.view) {
			m.differs(l, back)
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

// show restores the view, the selection and the story of a link.
func (m *model) show(l link.Start) {
	m.setSelected(scene.ParseThing(l.Select))
	m.explanation.Close()
	m.openView(l.View)
	m.forget()
	if about, err := story.ParseSubject(l.About); err == nil {
		m.showExplanation(about)
		if about.Violation != 0 {
			m.player.ExpectViolation()
		}
	}
}

// differs reports a link whose run is not the one that this program computes.
func (m *model) differs(l link.Start, back func()) {
	m.player.Playing = false
	m.history.Withhold(m.travel)
	message := address.Mismatch(l, m.view)
	if back != nil {
		message.Remedy = widget.Item{Label: "Back to the run before", Intent: back}
	}
	m.perform(message)
}
