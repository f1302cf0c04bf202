package guide

import (
	"strings"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/scene"
)

// Focus returns the differences between the picture at the playhead and that of free play.
func (g *Guide) Focus() scene.Focus {
	f := scene.Focus{Heartbeats: g.speaksOfHeartbeats()}
	if g.Conceals() && !g.Strayed() { // "will be overwritten" could answer a later question
		f.Unmentioned = scene.DetailConflicts
	}
	d, directed := g.direction()
	if !directed {
		return f
	}

	unmentioned := scene.AllDetails &^ d.details
	if g.Turns() != nil { // its screen has its own places, and the logs show the effect of each move
		f.Unmentioned = unmentioned &^ scene.DetailLogs
		f.Since = g.stops[g.Current()].Event
		return f
	}
	if g.Strayed() { // an experiment may need any detail, but the return of the logs would move the servers
		f.Unmentioned = unmentioned & scene.DetailLogs
	} else {
		f.Unmentioned |= unmentioned
		if before := g.preceding(); before >= 0 && g.leadsTo(before) {
			f.Since = g.stops[before].Event
		}
		if stop := g.Current(); g.At(stop) {
			f.Cells = d.cells[stop+1]
		}
	}
	if !d.islands && !g.userHasPartitioned() {
		f.Places = g.places()
	}
	return f
}

// PreparesQuestion reports whether the picture must omit its remarks on majorities one stop before a question.
func (g *Guide) PreparesQuestion() bool {
	d, _ := g.direction()
	isNear := max(g.Current(), g.destination) >= g.openQuestion-1
	return d.asksForMajorities && g.Conceals() && isNear && !g.Strayed()
}

// mentionsHeartbeats reports whether a text names a heartbeat, which is an AppendEntries without entries.
func mentionsHeartbeats(text string) bool {
	return strings.Contains(text, "heartbeat") || strings.Contains(text, "Heartbeat") || strings.Contains(text, "AppendEntries")
}

// speaksOfHeartbeats reports whether the current stop mentions heartbeats, or the one to which the run plays.
func (g *Guide) speaksOfHeartbeats() bool {
	if !g.Active() || g.Strayed() {
		return false
	}
	mentions := func(stop int) bool { return stop != NoStop && mentionsHeartbeats(g.stops[stop].Text) }
	return mentions(g.Current()) || mentions(g.destination)
}

// userHasPartitioned reports whether an experiment has divided the network. That partition is its subject, and
// the user needs the islands to move servers between its sides.
func (g *Guide) userHasPartitioned() bool {
	if !g.Strayed() {
		return false
	}
	fork := g.player.Travel.Parting(g.player.Travel.Current(), g.Future(max(g.Current(), 0)))
	for _, step := range g.player.World.Performed() { // newest first
		if step.At < fork.At {
			break
		}
		switch script.Final(step.Action).(type) {
		case script.Partition, script.Isolate, script.Cut:
			return true
		}
	}
	return false
}

// places returns the place of each server on the ring. A server that joins takes the place of one that has
// left, so that a replacement moves no other server.
func (g *Guide) places() map[raft.ID]int {
	v := &g.player.View
	founders := g.player.Base.Config.Servers
	places := map[raft.ID]int{}
	var vacant []int
	for place := range founders {
		id := raft.ID(place + 1)
		places[id] = place
		if v.Server(id) == nil {
			vacant = append(vacant, place)
		}
	}

	size := founders
	for i := range v.Servers {
		switch id := v.Servers[i].ID; {
		case int(id) <= founders:
		case len(vacant) > 0:
			places[id] = vacant[0]
			vacant = vacant[1:]
		default:
			places[id] = size
			size++
		}
	}
	return places
}
