package shell

import (
	"cmp"
	"errors"
	"reflect"
	"slices"
	"strings"

	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/dialog"
	"raftarium/viz/internal/dialog/bugreport"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/panel/cards"
	"raftarium/viz/internal/panel/charts"
	"raftarium/viz/internal/panel/eventlog"
	"raftarium/viz/internal/panel/inspector"
	"raftarium/viz/internal/panel/stage"
	"raftarium/viz/internal/player/address"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/player/setup"
	"raftarium/viz/scene"
)

// Every new run starts in model.open, whether it comes from a link, a file, the library or a changed setting. The run
// is loaded before anything else changes, so an error leaves the old run on the screen.

// opening describes a run to open.
type opening struct {
	scenario  *script.Scenario
	name      string
	recording *recording.Recording // replaces scenario and name, unless it is nil
	from      onscreen.Source
	// toast announces the run, and its Undo brings the old run back. It has no text if the program starts, or
	// if the browser's Back leads to the old run.
	toast popup.Toast
}

// open replaces the current run. On an error, the run and the screen stay as they are.
func (m *model) open(o opening) error {
	announces := o.toast.Text != ""
	if announces && m.player.Seeking() { // Undo must find the old run at rest
		m.player.Halt()
	}
	next, err := m.load(o)
	if err != nil {
		return err
	}

	// replaceRun changes m.guide and the run of m.player, so the lines after it refer to the new run.
	old := m.run
	m.replaceRun(next)
	m.guide.Begin(m.code)
	if m.player.Recording != nil {
		o.from = onscreen.FromRecording
		m.screen.PreferTab(m.firstTab())
	}
	m.screen.OpenRun(o.from, m.guide.Active())
	if !announces {
		return nil
	}

	if o.name == old.name { // the same file starts again, perhaps with another seed or other settings
		m.origin = old.origin
		m.origin.modified = old.origin.modified || o.scenario != old.played.Base
	}
	if old.isWorthKeeping() {
		o.toast.Restore = restoreRun{&old}
	}
	m.screen.ShowToast(o.toast)
	return nil
}

// load makes the run that o describes. It does not change the model.
func (m *model) load(o opening) (run, error) {
	rec := o.recording
	if rec == nil && recording.Is(o.scenario.Source.Text) { // the open recording starts again
		rec = m.player.Recording
		if rec == nil || o.scenario != rec.Scenario {
			return run{}, errors.New("a recording has fixed settings: `raftarium lab` records another run")
		}
	}
	if rec != nil {
		played, err := playback.OpenRecording(rec)
		if err != nil {
			return run{}, err
		}
		return m.newRun(played, names.Printable(cmp.Or(rec.Title, "Recording"), maxField)), nil
	}

	options := travel.Options{Clock: m.realTime}
	bug := o.scenario.Config.Bug
	if bug != "" {
		options.Cluster.Trace = bugTrace
	}
	played, err := playback.Open(m.code, o.scenario, options)
	if err != nil {
		return run{}, err
	}
	r := m.newRun(played, o.name)
	r.showsBugReport = bugreport.Text(&m.code, bug) != ""
	return r, nil
}

// restoreRun brings back a run that another one has replaced.
type restoreRun struct{ old *run }

func (i restoreRun) apply(m *model) {
	m.player.Halt()
	m.replaceRun(*i.old)
	// As after a jump, the next operation of a client starts time again: see resumeAfterRewind.
	m.pause.restored(m.played)
	m.say("The run from before is back.")
}

// newRun returns the state of the interface for a run that was just opened.
func (m *model) newRun(played *playback.Run, name string) run {
	return run{
		played:        played,
		travel:        played.Travel,
		view:          &played.View,
		guide:         guide.New(m.player, owner{m}),
		name:          name,
		aboutProgress: scene.AboutProgress(played.Base),
		aboutSessions: scene.AboutSessions(played.Base),
	}
}

// replaceRun makes r the current run, and resets the panels that describe the old one.
//
// The order matters. shelve keeps the old run for the library, so it precedes the assignment. player.Load comes last:
// it refreshes the view and calls back into the model, which must then have the new run.
func (m *model) replaceRun(r run) {
	m.shelve()
	m.run = r
	m.history.Begin(r.travel)

	m.selection = selection{}
	m.screen.CloseMenu()
	m.stage = stage.Panel{}
	m.inspector = inspector.Panel{}
	m.eventLog = eventlog.Panel{}
	m.cards = cards.Panel{}
	m.charts = charts.Panel{}
	m.enteredTab = onscreen.TabCluster
	m.explanation.Close()
	m.logs.Follow()
	m.player.Load(r.played)
}

// This section opens the text of a scenario file. The parser yields the run. The comments of the file add a title,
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

// This section opens a file of the user. A browser shows its own file dialog. A desktop has none, so the shell lists
// the scenario files of a folder in a dialog. Both also accept a file that is dropped on the window.

// chooseFile asks the user for a scenario file.
func (m *model) chooseFile() {
	switch h := m.host.(type) {
	case Chooser:
		h.Choose()
	case Folder:
		folder, names, err := h.Scenarios()
		if err != nil {
			m.sayProblem("The scenario files cannot be listed: " + err.Error())
			return
		}
		m.files = dialog.FileList{Folder: folder, Names: names}
		showDialog{onscreen.DialogOpen}.apply(m)
	default:
		m.say("Drop a scenario file on the window to open it.")
	}
}

// openFile opens a file of the list in the dialog.
func (m *model) openFile(name string) {
	if h, ok := m.host.(Folder); ok {
		m.openUserFile(h.ReadScenario(name))
	}
}

// openUserFile opens a file that was dropped or chosen.
func (m *model) openUserFile(f File) {
	if f.Err != nil {
		m.showError(f.Name+" was not opened", f.Err.Error())
		return
	}
	if address.IsHistory(f.Text) {
		openWrittenHistory{text: f.Text}.apply(m)
		return
	}
	m.openInNewEntry(Open{Name: f.Name, Text: f.Text}, onscreen.FromFile)
}

// A recording is a run of another implementation, such as one that `raftarium lab` has saved. The user can travel
// through it, but cannot act on it.

func (m *model) openRecording(text, name string) error {
	rec, err := recording.Read(text, name)
	if err != nil {
		return err
	}
	return m.open(opening{recording: rec})
}

// This section starts the open run again: unchanged, with another seed, or with other settings. Each restart is a new
// run, and the Undo of its toast brings the old one back.

// rewind restarts the run without the user's actions.
func (m *model) rewind() {
	// restartWith replaces m.run, and with it these three fields. So they are saved here and restored below.
	lesson := m.ruleLesson
	reportWasOpen := m.showsBugReport
	testFails := m.failed != nil && !m.failed.differs
	m.restartWith(setup.Change{
		Scenario: m.player.Base,
		Name:     m.name,
		Text:     "The same run starts again, without your actions.",
		Line:     setup.SeedLine(m.player.Base),
	})

	m.showsBugReport = m.showsBugReport && reportWasOpen
	if testFails {
		m.readFailedTest()
	}
	if lesson != nil {
		m.beginRuleLesson(lesson)
	}
}

// newSeed restarts the run with another seed.
type newSeed struct{ Seed uint64 }

func (i newSeed) apply(m *model) { m.perform(m.setup().WithSeed(i.Seed)) }

// SetServers starts a new run with N servers.
type SetServers struct{ N int }

func (i SetServers) apply(m *model) { m.perform(m.setup().WithServers(i.N)) }

// restartWith starts a new run with the changed settings of the open one.
func (m *model) restartWith(c setup.Change) {
	m.sayError(m.open(opening{scenario: c.Scenario, name: c.Name, toast: popup.Toast{Text: c.Text, Line: c.Line}}))
}
