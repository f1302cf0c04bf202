package outline

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

// episode lasts from an action to its last effect before the next action. A scenario's commentary starts none.
type episode struct {
	from, to    netsim.Time
	isOperation bool // the action gives operations to clients
}

// episodes has the last episodes of a run, in order of time.
type episodes []episode

// add starts an episode for an action, or extends the last one to an effect. An operation ends with its commit or its
// recognized retry. Other notes would stretch it, because retries and elections go on for as long as a partition lasts.
func (list *episodes) add(n *cluster.Note) {
	switch {
	case n.Kind == cluster.NoteOther || n.Says == cluster.SaysCommentary:
	case n.Kind == cluster.NoteAction:
		isOperation := n.Says == cluster.SaysOperationBegins || n.Says == cluster.SaysOperationWaits
		kept := (*list)[max(len(*list)+1-maxMarks, 0):]
		*list = append(kept, episode{from: n.At, to: n.At, isOperation: isOperation})
	case len(*list) > 0:
		e := &(*list)[len(*list)-1]
		if !e.isOperation || n.Kind == cluster.NoteCommit || n.Kind == cluster.NoteDuplicate {
			e.to = n.At
		}
	}
}

// until returns a copy that ends at a time, without an action at exactly that time.
func (list *episodes) until(at netsim.Time) episodes {
	c := cloneUntil(*list, at-1, func(e *episode) netsim.Time { return e.from })
	if n := len(c); n > 0 {
		c[n-1].to = min(c[n-1].to, at)
	}
	return c
}

// last returns the episode of the last action up to now.
func (list *episodes) last(now netsim.Time) (episode, bool) {
	for _, e := range slices.Backward(*list) {
		if e.from <= now {
			return e, true
		}
	}
	return episode{}, false
}
