package shell

import (
	"cmp"
	"errors"

	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/dialog/bugreport"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/player/playback"
)

// Every new run starts in model.open, whether it comes from a link, a file, the library or a changed setting. The
// run is loaded before anything else changes, so an error leaves the old run on the screen.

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
