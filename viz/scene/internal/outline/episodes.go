package outline

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

// An episode runs from an action to its last effect before the next action. Scenario commentary doesn't start one.
type episode struct {
	from, to    netsim.Time
	isOperation bool // the action starts client operations
}

// episodes lists a run's most recent episodes in chronological order.
type episodes []episode

// add starts an episode if n is an action, or extends the last episode if n is an effect. An operation's episode is
// only extended by commits and recognized duplicates. Other notes would drag it out, because retries and elections
// continue for as long as a partition lasts.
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

// until returns a copy truncated at the given time, excluding any action at exactly that time.
func (list *episodes) until(at netsim.Time) episodes {
	c := cloneUntil(*list, at-1, func(e *episode) netsim.Time { return e.from })
	if n := len(c); n > 0 {
		c[n-1].to = min(c[n-1].to, at)
	}
	return c
}

// last returns the latest episode that started at or before now.
func (list *episodes) last(now netsim.Time) (episode, bool) {
	for _, e := range slices.Backward(*list) {
		if e.from <= now {
			return e, true
		}
	}
	return episode{}, false
}
