package shell

import (
	"reflect"
	"slices"
	"strings"

	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/player/setup"
)

// This file opens the text of a scenario file. The parser yields the run. The comments of the file add a title,
// hints and the first view, and the shell keeps them in run.origin.

// freePlay is the name of a run that was not opened from a file.
const freePlay = setup.FreePlayName

// Open opens the run of a scenario file.
type Open struct{ Name, Text string }

func (i Open) apply(m *model) { _ = m.openText(i, onscreen.FromFile) } // it shows its error

// openInNewEntry opens a file in a new entry of the browser's history, so that Back returns to the run before. It
// reports whether the file was opened.
func (m *model) openInNewEntry(file Open, from onscreen.Source) bool {
	return m.inNewHistoryEntry(func() error { return m.openText(file, from) }) == nil
}

// openText opens the scenario or the recording in a file. It shows an error, and also returns it.
func (m *model) openText(file Open, from onscreen.Source) error {
	refuse := func(err error) error {
		if err != nil {
			m.showError(file.Name+" was not opened", err.Error())
		}
		return err
	}
	if recording.Is(file.Text) {
		m.player.Halt()
		return refuse(m.openRecording(file.Text, file.Name))
	}

	sc, err := script.ParseFor(strings.NewReader(file.Text), file.Name, m.code.Known(), nil)
	if err == nil {
		err = sc.Check(m.code.Known())
	}
	if err != nil {
		return refuse(err)
	}

	err = m.open(opening{scenario: sc, name: titleOf(file.Name, sc), from: from, toast: popup.Toast{Text: "Opened " + file.Name + "."}})
	if err != nil {
		m.sayError(err)
		m.screen.CloseDialog() // it would cover the toast
		return err
	}

	// adoptFile reads the run that m.open has just installed, and sets m.origin and m.failed for the lines below.
	m.adoptFile(file.Name, file.Text)
	if warning := m.origin.file.Warning(); warning != "" {
		m.sayProblem("In " + file.Name + ", " + warning + ".")
	}
	m.player.Preview()   // the timeline shows the whole scenario before it has played
	if m.failed != nil { // the file describes a failed test
		m.screen.DismissToast() // it would replace the name of the test
		m.visitFailure(nil)
	}
	return nil
}

// adoptFile sets the origin, the name and the first view of the open run from the text of its file. Call it after
// m.open, because it reads m.player.Base, which is the scenario of the run without the user's actions.
//
// It recognizes a file of the library by its text. Any other lesson gets its title and its hints from its comments, and
// a file that teaches nothing keeps the zero origin.
func (m *model) adoptFile(name, text string) {
	if m.hasOnlyLogs() {
		m.player.Playing = false
	}
	m.warnOfLogs()

	m.origin = origin{}
	if i := slices.IndexFunc(m.library.All, func(s scenarios.Scenario) bool { return s.Text == text }); i >= 0 {
		own, err := script.Parse(strings.NewReader(text), name)
		modified := err != nil || !reflect.DeepEqual(own.Config, m.player.Base.Config) // flags may change it
		m.origin = libraryOrigin(&m.library.All[i], modified)
	} else {
		file := scenarios.New(name, m.player.Base.Source.Text) // unlike text, this is already decoded
		teaches := file.Lesson() || m.guide.Asks() || m.guide.HasTurns() || len(file.Hints()) > 0
		if teaches {
			m.origin = origin{file: file, view: file.View()}
		}
	}

	// firstTab reads the new origin. readFailedTest comes last, because the name of a failed test replaces the heading.
	m.screen.PreferTab(m.firstTab())
	if m.origin.file.Summary() != "" {
		m.name = m.origin.file.Heading()
	}
	m.readFailedTest()
}
