package guide

import (
	"slices"
	"strings"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// Picture simplifies the cluster view and logs for a lesson, according to [lessonStyles]. Whereas free play shows
// everything, a lesson omits details that it doesn't discuss, outlines the cells that a note is about, keeps servers in
// place, and draws the decision that a stop teaches. Most details come back in an unscripted future. Picture is
// read-only.
type Picture struct {
	player    *playback.Player
	stops     *StopList
	pos       *Position
	questions *Questions
	turns     *Turns
}

// Focus returns how the drawing at the playhead should differ from free play. Its Unmentioned field is a bitmask of the
// details to omit.
func (p *Picture) Focus() scene.Focus {
	f := scene.Focus{Heartbeats: p.discussesHeartbeats()}
	if p.questions.HasOpen() && !p.pos.InUnscriptedFuture() { // the remark "will be overwritten" could answer a later question
		f.Unmentioned = scene.DetailConflicts
	}
	if p.pos.InCase() { // the steps are easier to compare if the servers stay in place
		f.Places = ringPlaces(&p.player.View, p.player.Base.Config.Servers)
		f.Evidence = !p.player.View.Hidden.Has(script.PartTools)
		f.Since = p.caseStepStart()
	}
	style, isBuiltIn := p.pos.lessonStyle()
	if !isBuiltIn {
		return f
	}
	unmentioned := scene.AllDetails &^ style.details

	// A turn-based task has its own screen, which positions the servers and needs the logs to show each move's effect.
	if p.turns.Attempt() != nil {
		f.Unmentioned = unmentioned &^ scene.DetailLogs
		f.Since = p.stops.all[p.pos.Current()].Event
		return f
	}

	f.Room = style.roomAfter(p.pos.preceding())
	if p.pos.InUnscriptedFuture() {
		// An experiment may need any detail. Only the logs stay hidden, because showing them would shift the servers.
		f.Unmentioned = unmentioned & scene.DetailLogs
	} else {
		f.Unmentioned |= unmentioned
		if previous := p.pos.preceding(); previous != NoStop && p.pos.leadsTo(previous) {
			f.Since = p.stops.all[previous].Event // hide older overwrites
		}
		if stop := p.pos.Current(); p.pos.At(stop) {
			f.Cells = style.cellsAt(stop)
		}
		if beat, ok := p.pos.currentBeat(); ok {
			f.Cells = beat.cells
			f.Servers = beat.servers
			f.Remark = beat.remark
		}
	}

	if !style.showsPartitionSides && !p.userHasPartitioned() {
		f.Places = ringPlaces(&p.player.View, p.player.Base.Config.Servers)
	}
	return f
}

// caseStepStart returns the event after which a case shows removed entries, so that each step shows only its own. The
// report and the question about the steps show none, since that would narrow the suspects.
func (p *Picture) caseStepStart() netsim.EventID {
	now := p.player.View.Events
	shown := p.pos.preceding() + 1
	if shown == p.stops.firstQuestion() {
		return now
	}

	// Later stops return to the forbidden step, so the previous stop in the list may lie ahead.
	for stop := shown - 1; stop > 0; stop-- {
		if earlier := &p.stops.all[stop]; earlier.At < p.player.View.Now && p.pos.leadsTo(stop) {
			return earlier.Event
		}
	}
	return now
}

// Palette returns theme, or its one-colour variant while the user follows a lesson that never explains terms. An
// experiment shows the terms, so it gets their colours too.
func (p *Picture) Palette(theme *ui.Theme) *ui.Theme {
	style, _ := p.pos.lessonStyle()
	if style.hasOneColor && !p.pos.InUnscriptedFuture() {
		return oneColorThemes[theme]
	}
	return theme
}

// oneColorThemes maps each theme to its variant. The variants are shared, because callers compare themes by pointer.
var oneColorThemes = map[*ui.Theme]*ui.Theme{&ui.Dark: withOneTermColor(ui.Dark), &ui.Light: withOneTermColor(ui.Light)}

func withOneTermColor(theme ui.Theme) *ui.Theme {
	theme.OneTermColor = true
	return &theme
}

// styledStop returns the stop whose style applies: the one at the playhead, or else the one being approached, or
// NoStop.
func (p *Picture) styledStop() int {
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

// omittedInCase holds the log annotations that a case hides. A harmless conflict or refusal would make its repaired run
// look broken.
var omittedInCase = scene.LogParts{Remarks: true, Refusals: true}

// Omitted returns the log annotations to hide because they're irrelevant to the current caption.
func (p *Picture) Omitted() scene.LogParts {
	if p.pos.InCase() {
		return omittedInCase
	}
	style, _ := p.pos.lessonStyle()
	omitted := style.omitsAt(p.styledStop())
	isExperiment := p.pos.InUnscriptedFuture() && p.turns.Attempt() == nil
	if style.explainsOnlyRefusedVotes() && !isExperiment && slices.ContainsFunc(p.player.View.Servers, hasRefusedEntries) {
		omitted.Refusals = true // "Refused" would read as a refused vote
	}
	return omitted
}

func hasRefusedEntries(s cluster.ServerView) bool { return s.Refusal.PrevIndex > 0 }

// OverwriteRows returns how many rows to reserve for overwritten entries, so that an overwrite doesn't resize the
// cells. Turn-based tasks get the default, since their needs depend on the user's moves.
func (p *Picture) OverwriteRows() int {
	if style, isBuiltIn := p.pos.lessonStyle(); isBuiltIn && p.turns.Attempt() == nil {
		return style.overwriteRows
	}
	return 1
}

// PreparesQuestion reports whether remarks about majorities must be hidden because they would give away an answer. This
// starts one stop before the open question.
func (p *Picture) PreparesQuestion() bool {
	style, _ := p.pos.lessonStyle()
	// Include the destination, so that the remarks disappear as soon as we head there.
	questionIsNear := max(p.pos.Current(), p.pos.destination) >= p.questions.open-1
	return style.asksForMajorities && p.questions.HasOpen() && questionIsNear && !p.pos.InUnscriptedFuture()
}

// TeachesDecisions reports whether the open lesson draws a decision at any stop.
func (p *Picture) TeachesDecisions() bool {
	style, _ := p.pos.lessonStyle()
	return style.decisions != nil
}

// Taught returns the latest decision of the kind taught by the stop at or ahead of the playhead.
func (p *Picture) Taught() Taught {
	style, _ := p.pos.lessonStyle()
	stop := p.styledStop()
	taught, ok := style.decisionAt(stop)
	if !ok || p.player.AtQuestion() {
		return Taught{}
	}

	if taught.counted > 0 {
		return Taught{Leader: taught.server, Entry: taught.counted}
	}
	return Taught{Request: taught.latestIn(&p.player.View, p.stops.all[max(stop-1, 0)].Event)}
}

// heartbeatWords lists the words that authors use for heartbeats (empty AppendEntries). Heartbeats are normally faint,
// but a note containing one of these words makes them as visible as other messages.
//
// We search the prose because teachers write lessons too, and the scenario format gives them no other way to ask for
// this.
var heartbeatWords = []string{"heartbeat", "Heartbeat", "AppendEntries"}

func mentionsHeartbeats(text string) bool {
	return slices.ContainsFunc(heartbeatWords, func(word string) bool { return strings.Contains(text, word) })
}

// discussesHeartbeats reports whether the current beat, the current stop or the destination mentions heartbeats.
func (p *Picture) discussesHeartbeats() bool {
	if !p.pos.inScriptedFuture() {
		return false
	}
	if beat, ok := p.pos.currentBeat(); ok && mentionsHeartbeats(beat.text) {
		return true
	}
	mentions := func(stop int) bool { return stop != NoStop && mentionsHeartbeats(p.stops.all[stop].Text) }
	return mentions(p.pos.Current()) || mentions(p.pos.destination)
}

// userHasPartitioned reports whether the user has cut links since the run left the scenario. The servers must then move
// to their sides of the partition, so that the user can drag them from one side to the other.
func (p *Picture) userHasPartitioned() bool {
	if !p.pos.InUnscriptedFuture() {
		return false
	}
	scripted := p.stops.Future(max(p.pos.Current(), 0))
	fork := p.player.Travel.ForkPoint(p.player.Travel.Current(), scripted)
	for _, step := range p.player.World.Performed() { // newest first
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

// ringPlaces returns each server's 0-based slot on the ring. A new server reuses the slot of one that left, so that a
// replacement doesn't move the others.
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

	// New servers fill vacant slots before enlarging the ring.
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
