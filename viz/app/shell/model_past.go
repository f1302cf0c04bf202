package shell

import "raftarium/netsim"

// This file keeps run.watched up to date, which decides whether the user is "in the past".

// recordWatched records that the user has reached the playhead. It runs after a tick or a script's call, rather than
// after each move of the playhead, because a lesson may overshoot a stop and go back within one tick.
func (m *model) recordWatched() {
	if !m.player.Jumping() {
		m.watched.reach(m.travel.Current(), m.travel.Now())
	}
}

// restoreWatched restores the past after a reload. until is the end of the current future. In free play, a future is as
// long as the user has watched it. A scenario is computed ahead, so its address doesn't tell how far they got.
func (m *model) restoreWatched(until netsim.Time) {
	if m.isScripted() {
		return
	}
	for _, f := range m.travel.Futures() {
		m.watched.reachTime(f, f.Until())
	}
	m.watched.reachTime(m.travel.Current(), until)
}
