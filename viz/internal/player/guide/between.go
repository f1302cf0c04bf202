package guide

import (
	"slices"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/names"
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
		case n.Kind != cluster.NoteAction:
		case n.Action == script.Timeout{}.Verb() && len(n.Named.Servers()) > 0:
			return timeoutSentence(&n)
		case n.Fault || n.Says == cluster.SaysOperationBegins:
			return n.Text + "."
		}
	}
	return ""
}

// timeoutSentence returns a sentence such as "S1 and S3 time out."
func timeoutSentence(n *cluster.Note) string {
	servers := strings.Fields(names.Servers(n.Named.Servers()))
	last := len(servers) - 1
	if last == 0 {
		return servers[0] + " times out."
	}
	return strings.Join(servers[:last], ", ") + " and " + servers[last] + " time out."
}
