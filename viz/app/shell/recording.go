package shell

import (
	"raftarium/netsim/cluster/recording"
	"raftarium/viz/internal/player/playback"
)

// openRecording opens the text of a recording.
func (m *model) openRecording(text, name string) error {
	rec, err := recording.Read(text, name)
	if err != nil {
		return err
	}
	return m.open(opening{recording: rec})
}

// goToRecordingEnd goes to the last instant of a recording, which has its failure.
func (m *model) goToRecordingEnd() {
	// A seek uses the checkpoints, and playing the last instant raises the alarm.
	end := m.player.Recording.End.At
	m.player.JumpToTime(end-1, playback.Arrival{Arrived: func() { GoTo{At: end, Hold: true}.apply(m) }})
}
