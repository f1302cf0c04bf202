package guide

import (
	"slices"

	"raftarium/internal/teach/lecture"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/player/playback"
)

// Staging implements the two scenario lines meant for introductory lessons. "hide" conceals parts of the visualizer,
// such as terms, until the lesson has explained them. "press" turns the next action into a button for the user, called
// a cue. Staging is read-only.
type Staging struct {
	player *playback.Player
	stops  *StopList
	pos    *Position
	turns  *Turns
	tasks  *Tasks
}

// Hidden returns the parts of the visualizer that the scenario hides at the playhead. Nothing is hidden in unscripted
// futures or tasks, except that a turn-based task may hide the tools. A case always hides them.
func (s *Staging) Hidden() script.Parts {
	if s.pos.InCase() {
		return s.player.View.Hidden | script.PartTools
	}
	if s.turns.Attempt() != nil {
		return s.player.View.Hidden & script.PartTools
	}
	if !s.stops.staged || !s.pos.inScriptedFuture() {
		return 0
	}
	if s.tasks.InTask() {
		return 0
	}

	// A future may begin before its first "hide". The parts must not flash up in between.
	switch {
	case s.pos.Current() != NoStop:
		return s.player.View.Hidden
	case s.pos.PlaysToStop():
		return s.stops.all[s.pos.destination].Hidden
	}
	return s.stops.all[s.pos.Following()].Hidden
}

// Cue returns the action that the user is invited to trigger at the playhead, or nil. Its button is equivalent to Next.
func (s *Staging) Cue() *lecture.Cue {
	if !s.stops.staged || !s.pos.inScriptedFuture() || s.pos.PlaysToStop() || s.player.AtQuestion() {
		return nil
	}
	current, next := s.pos.Current(), s.pos.Following()
	// The button only appears when the playhead is at a stop. In a task, the user chooses the action.
	if !s.pos.At(current) || s.stops.all[current].Task || next == NoStop {
		return nil
	}

	// The cue belongs to the next stop, which may be in another future.
	cue := s.stops.all[next].Cue
	if cue == nil || s.pos.leadsTo(next) {
		return cue
	}
	if cue.Event < s.pos.forkTo(next).Events {
		return nil // playback would resume after the cue
	}
	return cue
}

// IsCued reports whether user action a matches the current cue. A request may go to a different server, and "leader"
// matches the leader's name.
func (s *Staging) IsCued(a script.Action) bool {
	cue, v := s.Cue(), &s.player.View
	if cue == nil || cue.Action == nil || a.Verb() != cue.Action.Verb() {
		return false
	}
	if do, ok := a.(script.Do); ok {
		cued := cue.Action.(script.Do) // safe because the verbs match
		return do.Client == cued.Client && do.Op == cued.Op
	}
	if servers := serversOf(v, a); servers != nil {
		return slices.Equal(servers, serversOf(v, cue.Action))
	}
	return a.String() == cue.Action.String()
}

// CueSubject returns the single server or client that cue's action targets, or the zero Endpoint.
func CueSubject(v *cluster.View, cue *lecture.Cue) script.Endpoint {
	switch a := cue.Action.(type) {
	case script.Do:
		return script.Endpoint{Client: a.Client}
	case script.Expire:
		return script.Endpoint{Client: a.Client}
	case script.LoseReply:
		return script.Endpoint{Client: a.Client}
	}
	if servers := serversOf(v, cue.Action); len(servers) == 1 {
		return script.Endpoint{Server: servers[0]}
	}
	return script.Endpoint{}
}

// serversOf returns the servers that a targets if they're its only arguments, or nil.
func serversOf(v *cluster.View, a script.Action) []raft.ID {
	switch a.(type) {
	case script.Tear, script.Fill, script.Free, script.Bridge:
		return nil // their cues are not shown at a server
	}

	target := script.ServersOf(a)
	if !target.All && !target.Leader {
		return target.IDs
	}
	return target.Resolve(v.ServerIDs(), v.LeaderID())
}
