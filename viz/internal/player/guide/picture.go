package guide

import (
	"slices"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/scene"
)

// Picture simplifies the picture for a lesson. Free play shows every detail. A lesson leaves out those that it does
// not speak of, frames the cells that a note is about, keeps the servers in their places, and draws the decision that a
// stop teaches. [lessonStyles] has the choices for each built-in lesson. In an unscripted future, most details return.
// Picture changes nothing.
type Picture struct {
	player    *playback.Player
	stops     *StopList
	pos       *Position
	questions *Questions
	turns     *Turns
}

// Focus returns the differences between the picture at the playhead and that of free play. Its field Unmentioned
// is the set of details that the picture leaves out, as bits.
func (p *Picture) Focus() scene.Focus {
	f := scene.Focus{Heartbeats: p.speaksOfHeartbeats()}
	if p.questions.HasOpen() && !p.pos.InUnscriptedFuture() { // the remark "will be overwritten" could answer a later question
		f.Unmentioned = scene.DetailConflicts
	}
	style, isBuiltIn := p.pos.lessonStyle()
	if !isBuiltIn {
		return f
	}
	unmentioned := scene.AllDetails &^ style.details

	// A task in turns has its own screen, which places the servers. It needs the logs for the effect of each move.
	if p.turns.Attempt() != nil {
		f.Unmentioned = unmentioned &^ scene.DetailLogs
		f.Since = p.stops.all[p.pos.Current()].Event
		return f
	}

	if p.pos.InUnscriptedFuture() {
		// An experiment may need any detail. Only hidden logs stay hidden, because their return would move the servers.
		f.Unmentioned = unmentioned & scene.DetailLogs
	} else {
		f.Unmentioned |= unmentioned
		if previous := p.pos.preceding(); previous != NoStop && p.pos.leadsTo(previous) {
			f.Since = p.stops.all[previous].Event // older overwrites leave the logs
		}
		if stop := p.pos.Current(); p.pos.At(stop) {
			f.Cells = style.cellsAt(stop)
		}
	}

	if !style.showsPartitionSides && !p.userHasPartitioned() {
		f.Places = ringPlaces(&p.player.View, p.player.Base.Config.Servers)
	}
	return f
}

// picturedStop returns the stop at the playhead, or else the one to which the run leads, or NoStop.
func (p *Picture) picturedStop() int {
	if !p.pos.inScriptedFuture() {
		return NoStop
	}
	stop := p.pos.Current()
	if p.pos.PlaysToStop() {
		stop = p.pos.destination
	} else if !p.pos.At(stop) {
		stop = p.pos.Following()
	}
	if stop == NoStop || !p.pos.leadsTo(stop) {
		return NoStop
	}
	return stop
}

// Omitted returns the notes beside the logs that the lesson leaves out now, because its caption has another subject.
func (p *Picture) Omitted() scene.LogParts {
	style, _ := p.pos.lessonStyle()
	return style.omitsAt(p.picturedStop())
}

// OverwriteRows returns the number of rows for overwritten entries that the logs reserve, so that an overwrite changes
// the size of no cell. The needs of a task depend on the user's moves.
func (p *Picture) OverwriteRows() int {
	if style, isBuiltIn := p.pos.lessonStyle(); isBuiltIn && p.turns.Attempt() == nil {
		return style.overwriteRows
	}
	return 1
}

// PreparesQuestion reports whether the picture must omit its remarks on majorities, because they would answer a question
// of the lesson. That holds from the stop before the next open question on.
func (p *Picture) PreparesQuestion() bool {
	style, _ := p.pos.lessonStyle()
	// The destination counts, so that the remarks already vanish on the way there.
	questionIsNear := max(p.pos.Current(), p.pos.destination) >= p.questions.open-1
	return style.asksForMajorities && p.questions.HasOpen() && questionIsNear && !p.pos.InUnscriptedFuture()
}

// TeachesDecisions reports whether any stop of the open lesson has a comparison.
func (p *Picture) TeachesDecisions() bool {
	style, _ := p.pos.lessonStyle()
	return style.decisions != nil
}

// Taught returns the latest decision of the kind that the stop at the playhead teaches, or the stop ahead.
func (p *Picture) Taught() Taught {
	style, _ := p.pos.lessonStyle()
	stop := p.picturedStop()
	taught, ok := style.decisionAt(stop)
	if !ok || p.player.AtQuestion() {
		return Taught{}
	}

	if taught.counted > 0 {
		return Taught{Leader: taught.server, Entry: taught.counted}
	}
	return Taught{Request: taught.latestIn(&p.player.View, p.stops.all[max(stop-1, 0)].Event)}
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
func (p *Picture) speaksOfHeartbeats() bool {
	if !p.pos.inScriptedFuture() {
		return false
	}
	mentions := func(stop int) bool { return stop != NoStop && mentionsHeartbeats(p.stops.all[stop].Text) }
	return mentions(p.pos.Current()) || mentions(p.pos.destination)
}

// userHasPartitioned reports whether the user has cut links since the run left the scenario. The servers must then
// glide to the sides of the partition, so that the user can drag them from one side to the other.
func (p *Picture) userHasPartitioned() bool {
	if !p.pos.InUnscriptedFuture() {
		return false
	}
	scripted := p.stops.Future(max(p.pos.Current(), 0))
	fork := p.player.Travel.Parting(p.player.Travel.Current(), scripted) // the last instant that both futures share
	for _, step := range p.player.World.Performed() {                    // newest first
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

// ringPlaces returns the place of each server on the ring, from 0. A server that joins takes the place of one that has
// left, so that a replacement moves no other server.
func ringPlaces(v *cluster.View, initialServers int) map[raft.ID]int {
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
