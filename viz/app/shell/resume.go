package shell

import (
	"raftarium/viz/internal/playback"
	"raftarium/viz/ui"
)

// pause describes why time stands still. It is the zero value while time runs.
type pause struct {
	// chosen reports that the user has stopped time. Such a pause outlasts jumps and actions.
	chosen bool
	// rewound is the run in which a jump or Undo has stopped time, or nil.
	rewound *playback.Run
	// acted is the instant of the last action.
	acted playback.Playhead
}

// resumeAfterRewind lets time run again if it stopped only as a side effect of a jump or of Undo.
func (m *model) resumeAfterRewind() {
	p := m.player
	rewound := m.pause.rewound == m.played && !m.pause.chosen
	blocked := p.Alarm || p.AtQuestion() || p.Full()
	if rewound && !blocked {
		p.Playing = true
	}
}

// awaitsPlay reports whether the last action shows its effect only when the user presses Play.
func (m *model) awaitsPlay() bool {
	p := m.player
	if p.Playing || p.Seeking() || m.pause.acted != p.Playhead() {
		return false
	}
	blocked := p.Alarm || p.AtQuestion() || p.Full()
	return !blocked && !m.speaker.Waits(p)
}

// yieldHighlight takes the highlight from a button while Play or the card of a client has it.
func (m *model) yieldHighlight(b *ui.Button) {
	if b.Kind == ui.Primary && (m.awaitsPlay() || m.cardHasFields()) {
		b.Kind = ui.Button{}.Kind
	}
}
