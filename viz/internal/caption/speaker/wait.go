package speaker

import (
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/player/playback"
)

// After the user partitions the network, the speed Auto holds time: the caption says "Time waits." The user can then
// send a request to the old leader. The wait is a pause at one playhead, so any move of the playhead ends it.

// Waits reports whether Auto holds time until the user acts or presses Play. The run is then paused.
func (s *Speaker) Waits(p *playback.Player) bool {
	return !p.Playing && !p.Seeking() && s.waitsAt == p.Playhead()
}

// WaitAfter lets a playing run wait if an action has partitioned the network. Otherwise check-quorum
// would depose the old leader before the user can send it a request. Without that rule, time runs on.
func (s *Speaker) WaitAfter(p *playback.Player, a script.Action) {
	if !script.TraitsOf(a).Divides || !p.Playing || p.Seeking() {
		return
	}
	if len(p.View.Network.Cuts) > 0 && diagnosis.ChecksQuorum(&p.View, p.View.Leader()) {
		p.Playing = false
		s.waitsAt = p.Playhead()
	}
}

// Resume lets a run that waits play on.
func (s *Speaker) Resume(p *playback.Player) {
	if s.Waits(p) {
		p.Playing = true
		s.CancelWait()
	}
}

// CancelWait ends the wait, and leaves the player as it is.
func (s *Speaker) CancelWait() { s.waitsAt = playback.Playhead{} }
