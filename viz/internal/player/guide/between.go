package guide

import (
	"slices"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// This file words the way from one stop to the next. The text of the last stop may be false by then, so the caption
// says what to watch, or names the latest action of the scenario.
//
// Next plays to a chosen stop, which is what PlaysToStop reports. Play only lets time pass in the current future. A
// cluster.Note is no stop: it is the simulator's record of an event.

// hasPassed reports whether the run has left a stop for a later one, so that its text may be false by
// now. A question stays until its result shows. A run that plays through its notes keeps each of them,
// because nobody could read it otherwise.
func (g *Guide) hasPassed(stop int) bool {
	questionStays := g.question(stop) != nil && (g.awaitsAnswer(stop) || g.hasResultNote(stop))
	if questionStays || !g.PausesAtStops() || stop == len(g.stops)-1 {
		return false
	}
	v, s := &g.player.View, &g.stops[stop]
	hasMovedOn := v.Now != s.At && v.Events != s.Event // time without an event changes nothing
	return g.PlaysToStop() || hasMovedOn
}

// watchServers is the caption between two stops if nothing more exact is known.
const watchServers = "Watch the servers."

// headsForNext reports whether the run plays from a stop to the next one, after Next or after Play.
func (g *Guide) headsForNext(stop int) bool {
	return g.PlaysToStop() || (g.player.Playing && stop != NoStop && g.hasPassed(stop))
}

// watchLine returns the caption that a built-in lesson has for the way from a stop to the next one, or "".
func (g *Guide) watchLine(stop int) string {
	style, _ := g.lessonStyle()
	line := style.watch[stop+1]           // its keys count the stops from 1
	if line == "" || !g.leadsTo(stop+1) { // after Play, the run stays in its future
		return ""
	}
	return line
}

// isWorthWatching reports whether the run should play visibly from a stop to the next one. way is the virtual time
// between them. The result is false only in a built-in lesson, for a short way that follows a stop without a question
// and has no caption. Such a way only leads to a further remark on the same scene.
func (g *Guide) isWorthWatching(stop int, way time.Duration) bool {
	const shortWay = 20 * time.Millisecond
	style, isBuiltIn := g.lessonStyle()
	return !isBuiltIn || stop == NoStop || way > shortWay || g.question(stop) != nil || style.watch[stop+1] != ""
}

// latestAction returns a sentence about the latest fault, timeout or request after a stop, or "". Its words
// could name hidden parts, so there is none while a part is hidden.
func (g *Guide) latestAction(stop int) string {
	if g.Hidden() != 0 {
		return ""
	}
	past, _ := g.player.Notes()
	for _, n := range slices.Backward(past) {
		switch {
		case n.ID <= g.stops[stop].Event:
			return ""
		case isWorthTelling(&n):
			return g.owner.Retell(&n)
		}
	}
	return ""
}

// isWorthTelling reports whether a note is that of a fault, a timeout or a request of the script.
func isWorthTelling(n *cluster.Note) bool {
	// Named has the targets of the action, so a timeout counts only if it names a server.
	timesOut := n.Action == script.Timeout{}.Verb() && len(n.Named.Servers()) > 0
	return n.Kind == cluster.NoteAction && (timesOut || n.Fault || n.Says == cluster.SaysOperationBegins)
}
