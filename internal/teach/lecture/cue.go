package lecture

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// Cue is an action that the student triggers with a button, declared by a "press" line.
type Cue struct {
	Label  string         // button text, escaped by script.Caption
	Action script.Action  // the first non-commentary step after the "press"; nil if a stop comes first
	Event  netsim.EventID // the number of events before the "press"
}

// cuesOf returns the cues that s has passed, oldest first.
func cuesOf(s *cluster.Session) (cues []Cue) {
	var following script.Action
	for _, st := range s.Performed() { // newest first
		switch a := st.Action.(type) {
		case script.Press:
			cues = append(cues, Cue{Label: script.Caption(a.Label), Action: following, Event: st.Event})
		case script.Note, script.Ask:
			following = nil
		default:
			if !script.Commentary(script.Final(a)) {
				following = a
			}
		}
	}
	slices.Reverse(cues)
	return cues
}

// cueBefore returns the first cue between stops i-1 and i, or nil.
func cueBefore(cues []Cue, stops []cluster.Stop, i int) *Cue {
	var from netsim.EventID
	if i > 0 {
		from = stops[i-1].Event
	}
	for k := range cues {
		if cue := &cues[k]; cue.Event >= from && cue.Event < stops[i].Event {
			return cue
		}
	}
	return nil
}
