package shell

import (
	"cmp"
	"errors"

	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/player/playback"
)

// startRecording opens the text of a recording as the current run.
func (m *model) startRecording(text, name string) error {
	rec, err := recording.Read(text, name)
	if err != nil {
		return err
	}
	return m.playBack(rec)
}

func (m *model) playBack(rec *recording.Recording) error {
	played, err := playback.OpenRecording(rec)
	if err != nil {
		return err
	}
	m.replace(m.newRun(played, names.Printable(cmp.Or(rec.Title, "Recording"), maxField)))
	m.guide.Begin(m.code)
	if t := m.firstTab(); t != tabCluster {
		m.tab = t
	}
	m.dialog = noDialog
	m.drawer = drawerIfWide
	m.toast = nil
	return nil
}

// restartRecording starts the open recording again. It refuses a scenario with other settings.
func (m *model) restartRecording(sc *script.Scenario) error {
	if m.player.Recording == nil || sc != m.player.Recording.Scenario {
		return errors.New("a recording has fixed settings: `raftarium lab` records another run")
	}
	return m.playBack(m.player.Recording)
}

// openRecording opens a file that is a recording.
type openRecording Open

func (i openRecording) apply(m *model) {
	m.player.Halt()
	if err := m.startRecording(i.Text, i.Name); err != nil {
		m.showError(i.Name+" was not opened", err.Error())
	}
}

// goToRecordingEnd goes to the last instant of a recording, which has its failure.
func (m *model) goToRecordingEnd() {
	// A seek uses the checkpoints, and playing the last instant raises the alarm.
	end := m.player.Recording.End.At
	m.player.JumpToTime(end-1, playback.Arrival{Arrived: func() { GoTo{At: end, Hold: true}.apply(m) }})
}
