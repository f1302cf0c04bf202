package outline

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// Removal records that a server removed the entries from Index to the end of its log.
type Removal struct {
	Event  netsim.EventID
	At     netsim.Time
	Server raft.ID
	Index  raft.Index
	First  *raft.Entry // the entry that was at Index, or nil if it's unknown
}

// removals lists a run's most recent removals in chronological order.
type removals []Removal

// add records n if it reports a removal.
func (list *removals) add(n *cluster.Note) {
	if n.Says == cluster.SaysEntriesRemoved {
		kept := (*list)[max(len(*list)+1-maxMarks, 0):]
		*list = append(kept, Removal{Event: n.ID, At: n.At, Server: n.Server, Index: n.Index})
	}
}

// findEntries sets First in the removals after the given event, because a note doesn't hold the entry. v must be the
// first view after those removals.
func (list *removals) findEntries(v *cluster.View, after netsim.EventID) {
	for i := len(*list) - 1; i >= 0 && (*list)[i].Event > after; i-- {
		r := &(*list)[i]
		s := v.Server(r.Server)
		if s == nil {
			continue
		}

		// The entry stays in Overwriting until the disk write completes. Overwritten may hold an older entry until then.
		removed := s.Overwriting
		if s.LastOverwrite.Event >= r.Event && s.LastOverwrite.From == r.Index {
			removed = s.Overwritten
		}
		if k := slices.IndexFunc(removed, func(e raft.Entry) bool { return e.Index == r.Index }); k >= 0 {
			first := removed[k]
			r.First = &first
		}
	}
}

// until returns a copy with the removals up to the given event.
func (list *removals) until(event netsim.EventID) removals {
	return slices.DeleteFunc(slices.Clone(*list), func(r Removal) bool { return r.Event > event })
}
