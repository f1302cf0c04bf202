package shell

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"strings"

	"raftarium/netsim"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/guide"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/playback"
	"raftarium/viz/internal/rule"
	"raftarium/viz/internal/setup"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/web/link"
)

// copyLink copies the link to the present moment.
type copyLink struct{}

func (copyLink) apply(m *model) {
	if m.showsWritten() {
		copyHistoryLink{}.apply(m)
		return
	}
	host, ok := m.host.(Linker)
	if !ok {
		save{}.apply(m)
		return
	}
	l, err := m.withRun(m.here().link)
	l.Play = false
	if err != nil {
		m.say("The run cannot be written: "+err.Error(), true)
		return
	}
	address := host.Address(l)
	if len(address) >= link.MaxLink {
		offer("The link is too long", fmt.Sprintf("It has %d characters, and chats and mail cut links after %d. "+
			"Send the run as a file instead. To reach this moment, press : and type #%d.", len(address), link.MaxLink, l.Events),
			"Save as a file", save{}).apply(m)
		return
	}
	m.copyAddress(host, address, "Copied the link to "+names.Clock(m.view.Now.Duration())+".")
}

// copyAddress puts a link on the clipboard, and then says success.
func (m *model) copyAddress(host Linker, address, success string) {
	m.copyText(host, address, copyReport{
		success: success,
		failure: "The link was not copied",
		remedy:  widget.Item{Label: "Save the link as a file", Intent: saveText{"raftarium-link.url", "[InternetShortcut]\nURL=" + address + "\n"}},
	})
}

// OpenAddress opens the part of an address after the "#". first marks the address with which the
// program starts. On an error, the shell shows the cause and keeps its run.
func (s *Shell) OpenAddress(fragment string, first bool) {
	s.dirty = true
	s.places.needsEntry = false // the address has its entry
	l, err := link.Parse(fragment)
	if err == nil && l == (link.Start{}) {
		return
	}
	if err == nil && l.History != "" {
		s.known(l)
		openHistory{l.History, true}.apply(&s.model)
		return
	}
	if err == nil {
		s.charts.CloseWritten()
		if f := s.known(l); f != nil {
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
	left := leftRun{old, s.places}
	// At the start there is no run to lose, so a valid scenario opens despite other errors.
	hasRun := l.Scenario != "" || l.Open != ""
	if hasRun && (err == nil || first) {
		err = errors.Join(err, s.startLink(l))
	}
	if first && !hasRun && err == nil {
		err = s.startBareLink(l)
	}
	if err != nil {
		title := "The run was not opened"
		if s.travel != old.travel {
			title = "The run was opened at its start"
		}
		s.Complain(title, err.Error())
		s.KeepRun()
		return
	}
	back := func() { s.replace(old) }
	if first || s.travel == old.travel {
		back = nil
	} else if left.places.told != l {
		s.keepLeft(left)
	}
	f := s.travel.Current()
	if l.Scenario == "" && l.Step > 0 && l.Step <= len(s.guide.Stops()) {
		f = s.guide.Future(l.Step - 1)
	}
	s.restore(l, f, back)
}

// startBareLink opens the run of an address that names no run. It has the seed 42, so that the address
// keeps leading to the same events. If it names an instant, all rules are on, as in a file.
func (m *model) startBareLink(l link.Start) error {
	if !reflect.DeepEqual(m.player.Base, setup.FreePlay(m.rules)) {
		return nil
	}
	sc := setup.Initial()
	if l.At == 0 && l.Events == 0 {
		sc.Config.Without = rule.Extensions(m.rules)
	}
	return m.start(sc, freePlay)
}

// startLink opens the scenario that an address contains or names.
func (m *model) startLink(l link.Start) error {
	text, name, from := l.Scenario, names.Printable(l.Name, maxField), origin{}
	if l.Open != "" {
		file, err := m.library.Find(l.Open)
		if err == nil {
			from = origin{file: *file, listed: true, modified: text != ""}
			text = cmp.Or(text, file.Text)
			name = file.Heading()
		} else if text == "" {
			return err
		}
	}
	if recording.Is(text) {
		return m.startRecording(text, name)
	}
	sc, err := script.Parse(strings.NewReader(text), "the address")
	if err == nil {
		err = m.start(sc, titleOf(name, sc))
	}
	if err != nil {
		return fmt.Errorf("the address holds a scenario that cannot be opened:\n%w", err)
	}
	m.describe(name, text)
	if from.listed {
		m.origin = from
	}
	if m.origin.listed {
		m.player.Preview()
	}
	if m.browsing() {
		m.dialog = noDialog
	}
	m.toast = nil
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
		if m.embedded && rests && m.guide.Following() != guide.NoStop {
			nextStop{}.apply(m) // the visitor has pressed Play on the poster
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
	matches := func() bool { return l.Digest == "" || l.Digest == m.shortDigest() }
	arrived := func() {
		m.travel.Extend(netsim.Time(l.Until))
		m.show(l)
		if !matches() {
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
		if m.view.Now == at && matches() {
			arrived()
		} else {
			toTime() // the event number belongs to another run
		}
	}})
}

// show restores the view, the selection and the story of a link.
func (m *model) show(l link.Start) {
	m.setSelected(scene.ParseThing(l.Select))
	m.story.Close()
	m.openView(l.View)
	m.forget()
	if about, err := story.ParseSubject(l.About); err == nil {
		showStory{about}.apply(m)
		if about.Violation != 0 {
			m.player.ExpectViolation()
		}
	}
}

// differs reports a link whose run is not the one that this program computes.
func (m *model) differs(l link.Start, back func()) {
	const title = "The link describes a different run"
	text := fmt.Sprintf("At %s, the link has the digest %s, but this program computes %s. "+
		"The link comes from another version or from other code, or it was edited.\n\n"+
		"The visualizer shows the run of this program, with the same actions and at the same time.",
		names.Clock(l.At), names.Printable(l.Digest, 16), m.shortDigest())
	m.player.Playing = false
	m.places.kept = m.travel
	if back == nil {
		m.showError(title, text)
		return
	}
	offer(title, text, "Back to the run before", &leaveLink{back}).apply(m)
}

// leaveLink returns to the run that was open before a link.
type leaveLink struct{ back func() }

func (i leaveLink) apply(*model) { i.back() }
