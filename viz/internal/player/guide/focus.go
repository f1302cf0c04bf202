package guide

import (
	"slices"
	"strings"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/scene"
)

// This file simplifies the picture for a lesson. Free play shows every detail. A lesson leaves out those that it does
// not speak of, frames the cells that a note is about, and keeps the servers in their places. course.go has the choices
// for each built-in lesson.
//
// When the user acts on their own, the run enters an unscripted future, which no stop describes. Most details then return.
//
// Focus.Unmentioned is the set of details that the picture leaves out, as bits.

// Focus returns the differences between the picture at the playhead and that of free play.
func (g *Guide) Focus() scene.Focus {
	f := scene.Focus{Heartbeats: g.speaksOfHeartbeats()}
	if g.HasOpenQuestion() && !g.InUnscriptedFuture() { // the remark "will be overwritten" could answer a later question
		f.Unmentioned = scene.DetailConflicts
	}
	style, isBuiltIn := g.lessonStyle()
	if !isBuiltIn {
		return f
	}
	unmentioned := scene.AllDetails &^ style.details

	// A task in turns has its own screen, which places the servers. It needs the logs for the effect of each move.
	if g.Turns() != nil {
		f.Unmentioned = unmentioned &^ scene.DetailLogs
		f.Since = g.stops[g.Current()].Event
		return f
	}

	if g.InUnscriptedFuture() {
		// An experiment may need any detail. Only hidden logs stay hidden, because their return would move the servers.
		f.Unmentioned = unmentioned & scene.DetailLogs
	} else {
		f.Unmentioned |= unmentioned
		if previous := g.precedingStop(); previous >= 0 && g.leadsTo(previous) {
			f.Since = g.stops[previous].Event // older overwrites leave the logs
		}
		if stop := g.Current(); g.At(stop) {
			f.Cells = style.cells[stop+1] // its keys count the stops from 1
		}
	}

	if !style.showsPartitionSides && !g.userHasPartitioned() {
		f.Places = g.places()
	}
	return f
}

// picturedStop returns the stop at the playhead, or else the one to which the run leads, or NoStop.
func (g *Guide) picturedStop() int {
	if !g.Active() || g.InUnscriptedFuture() {
		return NoStop
	}
	stop := g.Current()
	if g.PlaysToStop() {
		stop = g.destination
	} else if !g.At(stop) {
		stop = g.Following()
	}
	if stop == NoStop || !g.leadsTo(stop) {
		return NoStop
	}
	return stop
}

// Omitted returns the notes beside the logs that the lesson leaves out now, because its caption has another subject.
func (g *Guide) Omitted() scene.LogParts {
	style, _ := g.lessonStyle()
	return style.omits[g.picturedStop()+1] // its keys count the stops from 1
}

// OverwriteRows returns the number of rows for overwritten entries that the logs reserve, so that an overwrite changes
// the size of no cell. The needs of a task depend on the user's moves.
func (g *Guide) OverwriteRows() int {
	if style, isBuiltIn := g.lessonStyle(); isBuiltIn && g.Turns() == nil {
		return style.overwriteRows
	}
	return 1
}

// PreparesQuestion reports whether the picture must omit its remarks on majorities, because they would answer a question
// of the lesson. That holds from the stop before the next open question on.
func (g *Guide) PreparesQuestion() bool {
	style, _ := g.lessonStyle()
	// g.destination is the stop to which the run plays, or NoStop, so the remarks already vanish on the way there.
	questionIsNear := max(g.Current(), g.destination) >= g.openQuestion-1
	return style.asksForMajorities && g.HasOpenQuestion() && questionIsNear && !g.InUnscriptedFuture()
}

// heartbeatWords has the words by which the author of a note refers to heartbeats, which are AppendEntries without
// entries. Heartbeats are normally faint, and a note with one of these words makes them as visible as other messages.
//
// The guide searches the prose because teachers write lessons too. The scenario format has no line for this, and
// their files rely on the words alone.
var heartbeatWords = []string{"heartbeat", "Heartbeat", "AppendEntries"}

// mentionsHeartbeats reports whether the text of a stop has one of the heartbeatWords.
func mentionsHeartbeats(text string) bool {
	return slices.ContainsFunc(heartbeatWords, func(word string) bool { return strings.Contains(text, word) })
}

// speaksOfHeartbeats reports whether the current stop mentions heartbeats, or the one to which the run plays.
func (g *Guide) speaksOfHeartbeats() bool {
	if !g.Active() || g.InUnscriptedFuture() {
		return false
	}
	mentions := func(stop int) bool { return stop != NoStop && mentionsHeartbeats(g.stops[stop].Text) }
	return mentions(g.Current()) || mentions(g.destination)
}

// userHasPartitioned reports whether the user has cut links since the run left the scenario. The servers must then
// glide to the sides of the partition, so that the user can drag them from one side to the other.
func (g *Guide) userHasPartitioned() bool {
	if !g.InUnscriptedFuture() {
		return false
	}
	scripted := g.Future(max(g.Current(), 0))
	fork := g.player.Travel.Parting(g.player.Travel.Current(), scripted) // the last instant that both futures share
	for _, step := range g.player.World.Performed() {                    // newest first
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

// places returns the position of each server on the ring, from 0. A server that joins takes the place of one that has
// left, so that a replacement moves no other server.
func (g *Guide) places() map[raft.ID]int {
	v := &g.player.View
	initialServers := g.player.Base.Config.Servers
	places := map[raft.ID]int{}
	var vacant []int
	for place := range initialServers {
		id := raft.ID(place + 1)
		places[id] = place
		if v.Server(id) == nil {
			vacant = append(vacant, place)
		}
	}

	// The servers that have joined fill the vacant places first, and then enlarge the ring.
	size := initialServers
	for i := range v.Servers {
		id := v.Servers[i].ID
		if int(id) <= initialServers {
			continue
		}
		if len(vacant) > 0 {
			places[id] = vacant[0]
			vacant = vacant[1:]
		} else {
			places[id] = size
			size++
		}
	}
	return places
}
