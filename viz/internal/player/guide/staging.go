package guide

import (
	"slices"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/player/playback"
)

// A scenario can stage a first lesson with two lines. "hide" hides parts of the visualizer, such as the terms, until
// the lesson has explained them. "press" hands the next action to the user as a button, which is called a cue.
//
// g.staged means that the scenario has one of these lines. An experiment, or unscripted future, is a branch of the run
// that the user has started by acting.

// dependsOnStaging reports whether a stop depends on a "hide" or a "press".
func dependsOnStaging(s lecture.Stop) bool { return s.Hidden != 0 || s.Cue != nil }

// Hidden returns the parts of the visualizer that the scenario hides at the playhead. An experiment and a
// task hide nothing, except that a task in turns may hide the tools.
func (g *Guide) Hidden() script.Parts {
	if g.Turns() != nil {
		return g.player.View.Hidden & script.PartTools
	}
	if !g.staged || !g.Active() || g.InUnscriptedFuture() {
		return 0
	}
	if _, inTask := g.Task(); inTask {
		return 0
	}

	// A future may begin before its first "hide". The parts must not flash up in between.
	switch {
	case g.Current() != NoStop:
		return g.player.View.Hidden
	case g.PlaysToStop():
		return g.stops[g.destination].Hidden
	}
	return g.stops[g.Following()].Hidden
}

// leastPace returns the least virtual time of a tick on the way to a stop. While parts are hidden, no
// caption follows the events. So the run hurries through its waits, and leaves time to follow each message
// that has an effect.
// g.pace is the usual value, which PlayTo sets. A larger value is faster.
func (g *Guide) leastPace() time.Duration {
	const ticksPerHop = playback.TicksPerSecond / 2
	v := &g.player.View
	switch {
	case g.Hidden() == 0:
		return g.pace
	case g.showsEffect(): // half a second for a message, but at least a quarter of the usual pace
		return min(g.pace, max(v.Network.MaxLatency/ticksPerHop, g.pace/4))
	}
	return g.pace * 2
}

// hasEffect reports whether a message is more than a heartbeat or an acknowledgement, and can arrive.
func hasEffect(v *cluster.View, m *cluster.MessageView) bool {
	if slices.ContainsFunc(v.Network.Cuts, func(c cluster.CutView) bool { return c.From == m.From && c.To == m.To }) {
		return false
	}
	// A server's message to a crashed server has no effect. A client's request to one still counts.
	if to := v.Server(m.To.Server); to != nil && !to.Up && m.From.Client == 0 {
		return false
	}
	switch q := m.Payload.(type) {
	case *raft.AppendEntries:
		return len(q.Entries) > 0
	case *raft.AppendEntriesReply:
		return !q.Success
	}
	return true
}

// Cue returns the action that the scenario hands to the user at the playhead, or nil. Its button does
// the same as Next.
func (g *Guide) Cue() *lecture.Cue {
	if !g.staged || !g.Active() || g.InUnscriptedFuture() || g.PlaysToStop() || g.player.AtQuestion() {
		return nil
	}
	current, next := g.Current(), g.Following()
	// The button shows only while the run rests at a stop. In a task, the user chooses the action.
	if !g.At(current) || g.stops[current].Task || next == NoStop {
		return nil
	}

	// The cue belongs to the next stop, which may be in another future.
	cue := g.stops[next].Cue
	if cue == nil || g.leadsTo(next) {
		return cue
	}
	if fork := g.player.Travel.Parting(g.Future(next), g.player.Travel.Current()); cue.Event < fork.Events {
		return nil // the way to the next stop begins after it
	}
	return cue
}

// IsCued reports whether an action of the user is that of the cue at the playhead. A request need not
// name the same server, and "leader" equals the leader's name.
func (g *Guide) IsCued(a script.Action) bool {
	cue, v := g.Cue(), &g.player.View
	if cue == nil || cue.Action == nil || a.Verb() != cue.Action.Verb() {
		return false
	}
	if do, ok := a.(script.Do); ok {
		cued := cue.Action.(script.Do) // it has the same verb
		return do.Client == cued.Client && do.Op == cued.Op
	}
	if servers := serversOf(v, a); servers != nil {
		return slices.Equal(servers, serversOf(v, cue.Action))
	}
	return a.String() == cue.Action.String()
}

// CueSubject returns the one server or client on which the action of a cue acts, or the zero Endpoint.
func (g *Guide) CueSubject(cue *lecture.Cue) script.Endpoint {
	switch a := cue.Action.(type) {
	case script.Do:
		return script.Endpoint{Client: a.Client}
	case script.Expire:
		return script.Endpoint{Client: a.Client}
	case script.LoseReply:
		return script.Endpoint{Client: a.Client}
	}
	if servers := serversOf(&g.player.View, cue.Action); len(servers) == 1 {
		return script.Endpoint{Server: servers[0]}
	}
	return script.Endpoint{}
}

// serversOf returns the servers of an action that has no other arguments, or nil.
func serversOf(v *cluster.View, a script.Action) []raft.ID {
	switch a.(type) {
	case script.Tear, script.Fill, script.Free, script.Bridge:
		return nil // their cues are not shown at a server
	}

	target := script.ServersOf(a)
	if !target.All && !target.Leader {
		return target.IDs
	}
	var all []raft.ID
	for i := range v.Servers {
		all = append(all, v.Servers[i].ID)
	}

	leader := raft.None
	if s := v.Leader(); s != nil {
		leader = s.ID
	}
	return target.Resolve(all, leader)
}
