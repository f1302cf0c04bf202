package shell

import (
	"raftarium/netsim/cluster/recording"
	"raftarium/viz/internal/player/playback"
)

// A recording is a run of another implementation, such as one that `raftarium lab` has saved. The user can travel
// through it, but cannot act on it.

func (m *model) openRecording(text, name string) error {
	rec, err := recording.Read(text, name)
	if err != nil {
		return err
	}
	return m.open(opening{recording: rec})
}

// goToRecordingEnd goes to the last instant of a recording, which has its failure.
func (m *model) goToRecordingEnd() {
	// A jump is fast, but only playing shows the card of a violation. So jump to just before the end, and play the
	// last nanosecond.
	end := m.player.Recording.End.At
	m.player.JumpToTime(end-1, playback.Arrival{Arrived: func() { GoTo{At: end, Hold: true}.apply(m) }})
}
