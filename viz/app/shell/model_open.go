package shell

import (
	"cmp"
	"errors"
	"reflect"
	"slices"
	"strings"

	"raftarium/internal/format/link"
	"raftarium/internal/format/opener"
	"raftarium/internal/teach/exam"
	"raftarium/internal/teach/scenarios"
	"raftarium/internal/teach/textkind"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/dialog"
	"raftarium/viz/internal/dialog/bugreport"
	"raftarium/viz/internal/facts"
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

// Every new run goes through model.open, whether it comes from a link, a file, the library or a changed setting. The
// run is loaded before anything else changes, so an error leaves the old run on the screen.

// openRequest describes a run to open.
type openRequest struct {
	scenario  *script.Scenario
	base      *script.Scenario // scenario without the user's changes before a reload, or nil
	name      string
	recording *recording.Recording // if not nil, overrides scenario and name
	from      onscreen.Source
	// toast announces the run and offers to restore the old one. Its text is empty at startup, or if the browser's Back
	// button already leads to the old run.
	toast popup.Toast
}

// open replaces the current run. On error, the run and the screen are unchanged.
func (m *model) open(o openRequest) error {
	announces := o.toast.Text != ""
	if announces && m.player.Seeking() { // don't let Undo restore a run in mid-jump
		m.player.Halt()
	}
	next, err := m.load(o)
	if err != nil {
		return err
	}

	// After replaceRun, m.guide and m.player refer to the new run.
	old := m.run
	old.tab = m.screen.Tab()
	oldToast := m.screen.Toast()
	m.replaceRun(next)
	m.guide.Begin(m.code)
	if o.base != nil { // only now, because the guide looks for stops in the futures that the run really has
		m.played.Base = o.base
	}
	if o.recording == nil && exam.IsTable(o.scenario) { // its faults are part of the initial state
		for range o.scenario.Steps {
			m.travel.Step()
		}
		m.player.Refresh()
	}
	if m.player.Recording != nil {
		o.from = onscreen.FromRecording
		m.screen.RestoreTab(m.firstTab())
	}
	if m.opensPaused() { // even a restart, which otherwise keeps playing, must wait
		m.player.Playing = false
	}
	m.screen.OpenRun(o.from, m.guide.Active())
	if facts.RecordedVerdict(m.view) == check.Yes {
		m.screen.CloseDrawer() // Details has no failure or gap to show
	}
	if !announces {
		return nil
	}

	if o.name == old.name { // restarting the same file, perhaps with a different seed or settings
		m.origin = old.origin
		m.origin.modified = old.origin.modified || !reflect.DeepEqual(o.scenario, old.played.Base)
		m.screen.RestoreTab(m.firstTab())
	}
	// Several changes of the settings in a row are undone together. Only their toasts have both a Line and a Restore.
	continuesChange := o.toast.Line != "" && oldToast.Line != "" && oldToast.Restore != nil && !old.hasWork()
	if old.isWorthKeeping() && !continuesChange {
		o.toast.Restore = restoreRun{&old}
	} else {
		o.toast.Restore = oldToast.Restore
	}
	if restore, ok := o.toast.Restore.(restoreRun); ok && o.toast.Line != "" {
		o.toast.Text += " " + restore.old.whereabouts()
	}
	m.screen.ShowToast(o.toast)
	return nil
}

// load builds the run that o describes, without changing the model.
func (m *model) load(o openRequest) (run, error) {
	rec := o.recording
	if rec == nil && recording.Is(o.scenario.Source.Text) { // restarting the open recording
		rec = m.player.Recording
		if rec == nil || o.scenario != rec.Scenario {
			return run{}, errors.New("you can't change a recording's settings: record a new run with `raftarium lab`")
		}
	}
	if rec != nil {
		played, err := playback.OpenRecording(rec)
		if err != nil {
			return run{}, err
		}
		return m.newRun(played, names.Printable(cmp.Or(rec.Title, "Recording"), maxFieldBytes)), nil
	}

	options := travel.Options{Clock: m.realTime, Base: o.base}
	bug := o.scenario.Config.Bug
	if bug != "" {
		options.Cluster.Trace = bugTraceEvents
	}
	played, err := playback.Open(m.code, o.scenario, options)
	if err != nil {
		return run{}, err
	}
	r := m.newRun(played, o.name)
	r.showsBugReport = bugreport.Text(&m.code, bug) != ""
	return r, nil
}

// restoreRun brings back a run that was replaced.
type restoreRun struct{ old *run }

func (i restoreRun) apply(m *model) {
	m.player.Halt()
	m.replaceRun(*i.old)
	// As after a jump, the next client operation resumes playback; see resumeAfterRewind.
	m.pause.restored(m.played)
	m.say("The previous run is back.")
}

// newRun returns the initial UI state for played.
func (m *model) newRun(played *playback.Run, name string) run {
	return run{
		played:        played,
		travel:        played.Travel,
		view:          &played.View,
		guide:         guide.New(m.player, owner{m}),
		name:          name,
		kept:          new(keptVersion),
		watched:       watched{},
		aboutProgress: scene.AboutProgress(played.Base),
		aboutSessions: scene.AboutSessions(played.Base),
		aboutLeases:   scene.AboutLeases(played.Base),
	}
}

// replaceRun makes r the current run and resets the panels tied to the old one.
//
// The order matters. shelve saves the old run, so it comes first. player.Load comes last because it refreshes the view
// and calls back into the model, which must already hold the new run.
func (m *model) replaceRun(r run) {
	m.shelve()
	m.run = r
	m.history.Begin(r.travel)

	m.selection = selection{}
	m.step = singleStep{}
	m.screen.CloseMenu()
	m.screen.RestoreTab(r.tab)
	m.stage = stage.Panel{}
	m.inspector = inspector.Panel{}
	m.eventLog = eventlog.Panel{}
	m.cards = cards.Panel{}
	m.charts = charts.Panel{}
	m.lastTab = onscreen.TabCluster
	m.explanation.Close()
	m.logs.Follow()
	m.player.Load(r.played)
}

// The functions below open scenario files. The parser produces the run, while the file's comments supply a title, hints
// and the initial view, which are kept in run.origin.

// freePlay is the name of a run that was not opened from a file.
const freePlay = setup.FreePlayName

// Open is an intent to open a scenario file, given its name and contents.
type Open struct{ Name, Text string }

// apply leaves it to the calling program whether the run plays.
func (i Open) apply(m *model) {
	if m.openText(i, onscreen.FromFile) == nil { // openText shows any error
		m.visitFailure(nil)
	}
}

// openInNewEntry opens file in a new browser history entry, so that Back returns to the previous run. It reports
// whether it succeeded.
func (m *model) openInNewEntry(file Open, from onscreen.Source) bool {
	return m.inNewHistoryEntry(func() error { return m.openText(file, from) }) == nil
}

// openText opens the scenario or recording in file. Errors are both shown and returned.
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

	sc, err := m.parseScenario(file)
	if err != nil {
		return refuse(err)
	}

	toast := popup.Toast{Text: "Opened " + file.Name + "."}
	if file.Name == pastedName {
		toast.Text = "Opened the pasted scenario."
	}
	err = m.open(openRequest{scenario: sc, name: titleOf(file.Name, sc), from: from, toast: toast})
	if err != nil {
		m.sayError(err)
		m.screen.CloseDialog() // it would cover the toast
		return err
	}

	// This sets m.origin and m.failed, which are used below.
	m.applyFileMetadata(file.Name, file.Text)
	if warning := m.origin.file.Warning(); warning != "" {
		m.sayProblem("In " + file.Name + ", " + warning + ".")
	}
	m.player.Preview() // show the whole scenario on the timeline before it plays
	if m.guide.InCase() {
		m.screen.DismissToast() // it would hide the report's heading
		m.guide.JumpTo(0)
	}
	if m.failed != nil {
		m.screen.DismissToast() // it would hide the test's name
	}
	return nil
}

// applyFileMetadata sets the open run's origin, name and initial view from its file. Call it after m.open, because it
// reads m.player.Base (the scenario without the user's actions).
//
// Library files are recognized by their text. Other lessons take their title and hints from their comments, and files
// with no teaching content get a zero origin.
func (m *model) applyFileMetadata(name, text string) {
	m.showRunWarnings()

	m.origin = origin{}
	if i := slices.IndexFunc(m.library.All, func(s scenarios.Scenario) bool { return s.Text == text }); i >= 0 {
		own, err := script.Parse(strings.NewReader(text), name)
		modified := err != nil || !reflect.DeepEqual(own.Config, m.player.Base.Config) // flags may override the config
		m.origin = libraryOrigin(&m.library.All[i], modified)
	} else {
		file := scenarios.New(name, m.player.Base.Source.Text) // unlike text, this is already decoded
		teaches := file.Lesson() || m.guide.Asks() || m.guide.HasTurns() || len(file.Hints()) > 0
		if teaches {
			m.origin = origin{file: file, view: file.View()}
		}
	}

	// firstTab reads the new origin. readFailedTest goes last so that a failed test's name overrides the heading.
	m.screen.RestoreTab(m.firstTab())
	if m.origin.file.Summary() != "" {
		m.name = m.origin.file.Heading()
	}
	m.readFailedTest()
}

// The functions below open the user's own files. Browsers provide a file dialog; on a desktop, the shell lists a
// folder's scenario files itself. Both also support drag and drop.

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

// openFile opens a file picked in the shell's own file dialog.
func (m *model) openFile(name string) {
	if h, ok := m.host.(Folder); ok {
		m.openUserFile(h.ReadScenario(name))
	}
}

// openDroppedFile is like openUserFile, but names f if the user dropped several files. An error or a warning already does.
func (m *model) openDroppedFile(f File) {
	m.openUserFile(f)
	hasProblem := m.screen.Dialog() == onscreen.DialogMessage || m.screen.Toast().Bad
	if f.HasCompanions && !hasProblem {
		m.screen.Announce("Opened only " + names.Printable(f.Name, maxFieldBytes) + ". Drop one file at a time.")
	}
}

// openUserFile opens a file that was dropped or chosen. It may hold a scenario, a recording, a history or a link.
func (m *model) openUserFile(f File) {
	if f.Err != nil {
		m.showError(f.Name+" was not opened", f.Err.Error())
		return
	}
	if url, ok := opener.AddressInFile(f.Text); ok {
		m.openUserAddress(url)
		return
	}
	if textkind.Of(f.Text) == textkind.History {
		openWrittenHistory{text: f.Text}.apply(m)
		return
	}

	if m.openScenarioFile(f) && !m.goToSavedPosition() {
		m.startFile()
	}
	m.editIfUnread(f.Text) // any run from the other rows is behind the editor
}

// openScenarioFile opens the user's scenario or recording, and reports whether it succeeded.
func (m *model) openScenarioFile(f File) bool {
	if !m.openInNewEntry(Open{Name: f.Name, Text: f.Text}, onscreen.FromFile) {
		return false
	}
	m.origin.onDisk = address.NewDiskFile(f.Path, m.player.Base.Source.Text)
	return true
}

// startFile starts the user's file from its beginning.
func (m *model) startFile() {
	// Going to a lesson's first stop would leave the future in which the user saved it.
	isSavedAttempt := m.guide.PausesAtStops() && m.player.Base.Current > 0 && m.failed == nil
	if !isSavedAttempt {
		m.startAtStep(0)
	}
}

// savedPosition returns the position at which the run's file was saved. ok is false if the file doesn't say, or if it
// opens elsewhere: at its first stop, or at a test's failure. It warns about a damaged position.
func (m *model) savedPosition() (l link.Start, ok bool) {
	if m.guide.Active() || m.guide.FindingStops() || m.failed != nil || m.player.Recording != nil {
		return l, false
	}
	l, err := address.SavedPosition(m.player.Base.Source.Text)
	if err != nil {
		m.screen.Warn("The saved position was ignored: " + err.Error() + ".")
	}
	return l, l != link.Start{}
}

// goToSavedPosition pauses at the saved position, and reports whether there is one.
func (m *model) goToSavedPosition() bool {
	l, ok := m.savedPosition()
	if !ok {
		return false
	}
	toast, hasToast := m.screen.Toast(), m.screen.HasToast()
	m.restorePosition(l, m.travel.Current(), nil)
	if hasToast { // a jump dismisses it, but it may warn about the file
		m.showOpeningToast(toast)
	}
	return true
}

// showOpeningToast shows the toast of a run that has just been opened. Unlike other toasts, it stays behind an open
// card, which was restored with the run.
func (m *model) showOpeningToast(toast popup.Toast) {
	m.screen.ShowToast(toast)
	if m.card != nil {
		m.card.recordAlerts(m.captionAlerts())
	}
}

// openRecording opens a recorded run of another implementation, such as one saved by `raftarium lab`. The user can move
// through it but can't act on it.

func (m *model) openRecording(text, name string) error {
	rec, err := recording.Read(text, name)
	if err != nil {
		return err
	}
	return m.open(openRequest{recording: rec})
}

// The functions below restart the open run, optionally with a different seed or settings. Each restart creates a new
// run, and the toast's Undo restores the old one.

// rewind restarts the run without the user's actions. If its file has been edited, it opens the new text instead.
func (m *model) rewind() {
	if m.reopenEditedFile() {
		return
	}

	// restartWith replaces m.run, so save these two and restore them below.
	reportWasOpen := m.showsBugReport
	testFails := m.failed != nil && !m.failed.differs
	m.restartWith(m.setup().Again())

	m.showsBugReport = m.showsBugReport && reportWasOpen
	if testFails {
		m.readFailedTest()
	}
}

// newSeed restarts the run with a different seed.
type newSeed struct{ Seed uint64 }

func (i newSeed) apply(m *model) { m.perform(m.setup().WithSeed(i.Seed)) }

// SetServers starts a new run with N servers.
type SetServers struct{ N int }

func (i SetServers) apply(m *model) { m.perform(m.setup().WithServers(i.N)) }

// restartWith restarts the run with the changed settings in c.
func (m *model) restartWith(c setup.Change) {
	m.sayError(m.open(openRequest{scenario: c.Scenario, name: c.Name, toast: popup.Toast{Text: c.Text, Line: c.Line}}))
}
