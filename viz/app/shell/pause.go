package shell

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/player/playback"
)

// pause describes why time stands still. It is the zero value while time runs.
type pause struct {
	// byUser reports that the user has stopped time. Such a pause outlasts jumps and actions.
	byUser bool
	// rewoundRun is the run in which a jump or Undo has stopped time, or nil. It is a pointer and not a flag, so that
	// it has no effect once another run is open.
	rewoundRun *playback.Run
	// lastActionAt is the playhead just after the last action, or the zero value after a jump.
	lastActionAt playback.Playhead
	// actionHadNoEffect reports that this action has changed nothing.
	actionHadNoEffect bool
}

// userStopped records that the user has stopped time, for example to step or to read a message.
func (p *pause) userStopped() { p.byUser = true }

// acted records an action that has left the playhead at now.
func (p *pause) acted(now playback.Playhead, noEffect bool) {
	p.lastActionAt = now
	p.actionHadNoEffect = noEffect
}

// jumped records a jump in r, which leaves the last action behind.
func (p *pause) jumped(r *playback.Run) {
	p.rewoundRun = r
	p.lastActionAt = playback.Playhead{}
}

// restored records that Undo has brought r back.
func (p *pause) restored(r *playback.Run) { p.rewoundRun = r }

// isSideEffect reports whether time stands still in r only because of a jump or of Undo.
func (p *pause) isSideEffect(r *playback.Run) bool { return p.rewoundRun == r && !p.byUser }

// delaysEffect reports whether the user has just acted, and the effect needs time to show.
func (p *pause) delaysEffect(now playback.Playhead) bool {
	return p.lastActionAt == now && !p.actionHadNoEffect
}

// actedInVain reports whether the user has just acted, and has changed nothing.
func (p *pause) actedInVain(now playback.Playhead) bool {
	return p.lastActionAt == now && p.actionHadNoEffect
}

// timeIsBlocked reports whether a violation, an open question or the limit of memory holds time.
func timeIsBlocked(p *playback.Player) bool {
	return p.Alarm || p.AtQuestion() || p.Full()
}

// changesNothing reports whether an action finds no server or link to act on.
func changesNothing(s *cluster.Session, v *cluster.View, a script.Action) bool {
	if _, promotes := a.(script.Promote); promotes && len(v.Changes) > 0 {
		return false // a pending change may bring a learner
	}
	return s.Ignores(a)
}
