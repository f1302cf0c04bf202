package speaker

import (
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/player/playback"
)

// When the user partitions the network and check-quorum is on, Auto pauses with the caption "The run is paused."
// That gives the user a chance to send a request to the old leader. The wait is tied to one position, so moving the
// playhead ends it.

// Waits reports whether Auto has paused the run until the user acts or presses Play.
func (s *Speaker) Waits(p *playback.Player) bool {
	return !p.Playing && !p.Seeking() && s.waitsAt == p.Playhead()
}

// WaitAfter pauses a playing run if action a partitioned the network. Otherwise check-quorum would depose the old
// leader before the user could send it a request. If that rule is off, playback continues.
func (s *Speaker) WaitAfter(p *playback.Player, a script.Action) {
	if !script.TraitsOf(a).Divides || !p.Playing || p.Seeking() {
		return
	}
	if len(p.View.Network.Cuts) > 0 && diagnosis.ChecksQuorum(&p.View, p.View.Leader()) {
		p.Playing = false
		s.waitsAt = p.Playhead()
	}
}

// Resume restarts playback if the run is waiting.
func (s *Speaker) Resume(p *playback.Player) {
	if s.Waits(p) {
		p.Playing = true
		s.CancelWait()
	}
}

// CancelWait ends the wait without touching the player.
func (s *Speaker) CancelWait() { s.waitsAt = playback.Playhead{} }
