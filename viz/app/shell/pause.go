package shell

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/player/playback"
)

// pause records why the run is paused. It's zero during playback.
type pause struct {
	// byUser is true if the user paused the run. Such a pause survives jumps and actions.
	byUser bool
	// rewoundRun is the run that a jump or Undo paused, or nil. It's a pointer rather than a flag so that it stops
	// applying when another run is opened.
	rewoundRun *playback.Run
	// lastActionAt is the playhead just after the last action, or the zero value after a jump.
	lastActionAt playback.Playhead
	// actionHadNoEffect is true if that action changed nothing.
	actionHadNoEffect bool
}

// userStopped records that the user paused the run, for example to step or read a message.
func (p *pause) userStopped() { p.byUser = true }

// acted records an action that left the playhead at now.
func (p *pause) acted(now playback.Playhead, noEffect bool) {
	p.lastActionAt = now
	p.actionHadNoEffect = noEffect
}

// jumped records a jump in r and forgets the last action.
func (p *pause) jumped(r *playback.Run) {
	p.rewoundRun = r
	p.lastActionAt = playback.Playhead{}
}

// restored records that Undo restored r.
func (p *pause) restored(r *playback.Run) { p.rewoundRun = r }

// isSideEffect reports whether r is only paused because of a jump or Undo.
func (p *pause) isSideEffect(r *playback.Run) bool { return p.rewoundRun == r && !p.byUser }

// delaysEffect reports whether the user just took an action whose effect won't show until time passes.
func (p *pause) delaysEffect(now playback.Playhead) bool {
	return p.lastActionAt == now && !p.actionHadNoEffect
}

// actedWithoutEffect reports whether the user just took an action that changed nothing.
func (p *pause) actedWithoutEffect(now playback.Playhead) bool {
	return p.lastActionAt == now && p.actionHadNoEffect
}

// timeIsBlocked reports whether a violation, an open question or the memory limit prevents playback.
func timeIsBlocked(p *playback.Player) bool {
	return p.Alarm || p.AtQuestion() || p.Full()
}

// changesNothing reports whether a has no server or link to act on.
func changesNothing(s *cluster.Session, v *cluster.View, a script.Action) bool {
	if _, promotes := a.(script.Promote); promotes && len(v.Changes) > 0 {
		return false // a pending change may add a learner
	}
	return s.Ignores(a)
}
