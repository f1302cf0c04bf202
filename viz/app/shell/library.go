package shell

import (
	"cmp"
	"math"
	"strings"

	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/dialog/library"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/player/setup"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// The library lists the lessons, the puzzles and the other scenarios. A teacher can supply a library of their own.
// The shell then has two: model.library is the one in use, model.otherLibrary is the other, and swapLibraries
// exchanges them.

// titleOf returns the title of a run: the heading of a shipped scenario, or else its name. A user's
// own file may have the name of a shipped one, but has other steps. A link may have no name.
func titleOf(name string, sc *script.Scenario) string {
	if sc == nil || len(sc.Steps) == 0 {
		return cmp.Or(name, freePlay)
	}

	// With a name, only the shipped scenario of that name can match; without one, any can. A match has exactly the
	// same steps.
	named, _ := scenarios.Find(name)
	for _, shipped := range scenarios.All() {
		if name != "" && shipped.Name != named.Name {
			continue
		}
		parsed, err := script.Parse(strings.NewReader(shipped.Text), name)
		if err == nil && script.SharedSteps(parsed.Steps, sc.Steps) == max(len(parsed.Steps), len(sc.Steps)) {
			return shipped.Heading()
		}
	}
	return cmp.Or(name, freePlay)
}

// openFromLibrary opens a scenario of the library at a step. A step is the number of a stop, counted from 1. At step 0,
// a lesson waits at its first stop, and another scenario plays to it.
type openFromLibrary struct {
	*scenarios.Scenario
	step int
}

// Special values of openFromLibrary.step.
const (
	savedStep = -1          // the step of the saved progress
	lastStep  = math.MaxInt // the last stop, however many there are
)

func (i openFromLibrary) apply(m *model) {
	replacesActions := m.userChanges > 0 // of the old run, so it must be read before the new one opens
	if !m.openInNewEntry(Open{Name: i.File(), Text: i.Text}, onscreen.FromLibrary) {
		return
	}
	m.name = i.Heading()
	m.origin = libraryOrigin(i.Scenario, false)
	m.screen.ShowTab(m.firstTab())

	// The toast stays only if its Undo brings back a run in which the user has acted.
	undoRestoresActions := replacesActions && m.screen.Toast().OffersUndo()
	if !undoRestoresActions || m.presenting || m.guide.InLesson() {
		m.screen.DismissToast()
	}
	m.enterAt(i.step)
}

// swapLibraries changes between a teacher's library and the built-in one.
func (m *model) swapLibraries() {
	m.library, *m.otherLibrary = *m.otherLibrary, m.library
	m.course = m.library.LoadProgress(m.host)
}

// useLibraryOfRun returns to the library that has the open run, because its numbers, its next lesson and its
// progress come from there. It reports whether that is another library.
func (m *model) useLibraryOfRun() bool {
	swaps := m.otherLibrary != nil && m.origin.inLibrary && !m.library.Has(&m.origin.file) && m.otherLibrary.Has(&m.origin.file)
	if swaps {
		m.swapLibraries()
	}
	return swaps
}

// addressLibrary returns the library in which addresses find their names: the teacher's, if there is one.
func (m *model) addressLibrary() *library.Library {
	if m.otherLibrary != nil && m.otherLibrary.Custom {
		return m.otherLibrary
	}
	return &m.library
}

// hasAddressName reports whether the name of the run's file leads to that file. A teacher's file hides a
// built-in one of the same name.
func (m *model) hasAddressName() bool {
	if !m.origin.inLibrary || m.otherLibrary == nil {
		return m.origin.inLibrary
	}
	found, err := m.addressLibrary().Find(m.origin.file.Name)
	return err == nil && found.Text == m.origin.file.Text
}

// enterAt starts the open scenario at a step: see openFromLibrary.
func (m *model) enterAt(step int) {
	m.guide.FindStops(playback.MaxEvents)
	stops := m.guide.Stops()
	switch {
	case !m.guide.Active(): // the scenario has no stops to follow
		m.player.Playing = true
	case step == savedStep:
		m.guide.JumpTo(m.course.Lessons[m.origin.file.Name].Resume(stops))
	case step > 0 || m.guide.InLesson():
		m.guide.JumpTo(min(max(step, 1), len(stops)) - 1) // the guide counts stops from 0
	default:
		m.guide.PlayTo(0)
	}
}

// startFreePlay opens the run of a first start.
func (m *model) startFreePlay() {
	o := opening{scenario: setup.FreePlay(m.rules), name: freePlay, toast: popup.Toast{Text: "A new run with five servers."}}
	m.sayError(m.inNewHistoryEntry(func() error { return m.open(o) }))
	m.player.Playing = true
}

// searchForm is the search field of the library. Enter opens the first match.
var searchForm = form{
	mode: "search",
	submit: func(m *model, text string) string {
		var found []scenarios.Scenario
		if strings.TrimSpace(text) != "" { // only then does Search return one topic with all matches
			found = m.library.Search(text)[0].Scenarios
		}
		if len(found) == 0 {
			return "No scenario fits. Type a question, or a word such as vote."
		}
		openFromLibrary{Scenario: &found[0]}.apply(m)
		return ""
	},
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

// SetTour opens or closes the library, which leads a visitor to the first lesson.
type SetTour struct{ On bool }

func (i SetTour) apply(m *model) {
	switch {
	case i.On && len(m.library.Lessons) > 0:
		showDialog{onscreen.DialogLibrary}.apply(m)
	case !i.On && m.screen.Dialog() == onscreen.DialogLibrary:
		showDialog{onscreen.NoDialog}.apply(m)
	}
}

func (s *Shell) drawLibrary() {
	m := &s.model
	in := library.In{Progress: &m.course, RunName: m.name, Field: ui.TextField{Text: m.field.Text}, Narrow: s.areas.Narrow}
	in.HasBugs = len(m.code.Bugs) > 0
	in.HasOther = m.otherLibrary != nil
	if m.origin.inLibrary && m.library.Has(&m.origin.file) {
		in.Open = m.origin.file.Name
	}
	if m.screen.Dialog() == onscreen.DialogSearch {
		in.Field = m.field.View(fieldID)
	}

	for _, run := range m.shelf { // the runs that the user has changed and left
		label := cmp.Or(run.Name, freePlay) + " at " + names.Clock(run.At)
		in.Earlier = append(in.Earlier, library.EarlierRun{Item: widget.Item{Label: label, Intent: widget.Closing{Intent: shelved(run)}}, About: run.Summary})
	}
	m.library.Draw(s.surface(), &m.dialogFrame, in)
}
