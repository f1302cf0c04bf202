package guide

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// hasPassed reports whether the run has left a stop for a later one, so that its text may be false by
// now. A question stays until its result shows. A run that plays through its notes keeps each of them,
// because nobody could read it otherwise.
func (g *Guide) hasPassed(stop int) bool {
	questionStays := g.question(stop) != nil && (g.awaitsAnswer(stop) || g.explained(stop))
	if questionStays || !g.Pauses() || stop == len(g.stops)-1 {
		return false
	}
	v, s := &g.player.View, &g.stops[stop]
	return g.OnTheWay() || v.Now != s.At && v.Events != s.Event // time alone changes nothing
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
	timesOut := n.Action == script.Timeout{}.Verb() && len(n.Named.Servers()) > 0
	return n.Kind == cluster.NoteAction && (timesOut || n.Fault || n.Says == cluster.SaysOperationBegins)
}
