package suite

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// The tests see a node's role, log and snapshot only through its Inspect. If that leaves a field empty, a test would
// blame the algorithm, or pass without checking anything. The checkers watch the fields that they need themselves.

// statusField is a field of raft.Status that only the tests need.
type statusField struct {
	// isDue reports whether the server's disk or service shows that the field can't be empty.
	isDue func(s *cluster.Session, v *cluster.ServerView) bool
	isSet func(st *raft.Status) bool
	text  string // follows "not checked:"
}

var statusFields = []statusField{
	{
		isDue: func(_ *cluster.Session, v *cluster.ServerView) bool { return v.KV.Applied > 0 },
		isSet: func(st *raft.Status) bool { return st.Applied > 0 },
		text:  "how far each server has applied its log, because the Raft's Inspect doesn't set Applied",
	},
	{
		isDue: func(s *cluster.Session, v *cluster.ServerView) bool {
			disk := s.Glance(v.ID)
			return disk.StoredTerm > 0 && disk.Stored > v.Raft.Snapshot.Index
		},
		isSet: func(st *raft.Status) bool { return len(st.Log) > 0 },
		text:  "the length of each log, because the Raft's Inspect doesn't set Log",
	},
	{
		isDue: func(s *cluster.Session, v *cluster.ServerView) bool {
			_, compacted := s.OnDisk(v.ID, 1)
			return compacted
		},
		isSet: func(st *raft.Status) bool { return st.Snapshot.Index > 0 },
		text:  "whether each server has a snapshot, because the Raft's Inspect doesn't set Snapshot",
	},
}

// caveatsOf returns a line for everything that the run so far couldn't check, or that the code ignored. view must show
// the session's present state.
func caveatsOf(s *cluster.Session, view *cluster.View) []string {
	lines := view.Verdict.Caveats()
	for _, f := range statusFields {
		isDue := func(v cluster.ServerView) bool { return v.Up && f.isDue(s, &v) }
		isSet := func(v cluster.ServerView) bool { return v.Up && f.isSet(&v.Raft) }
		if slices.ContainsFunc(view.Servers, isDue) && !slices.ContainsFunc(view.Servers, isSet) {
			lines = append(lines, "not checked: "+f.text)
		}
	}
	return lines
}
