package figures

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// overwriteWatcher finds the frames in which a server has just overwritten entries. A server deletes and stores in
// one step, but a film shows two: the old entries are struck through, and then the new ones take their places.
type overwriteWatcher struct {
	seen [raft.MaxServers + 1]cluster.Overwrite // by server
}

// firstStep returns a frame in which the overwritten entries have no successors yet. found is false if no server
// has overwritten an entry since the last call.
func (w *overwriteWatcher) firstStep(contents frame) (struck frame, found bool) {
	struck = frame{view: contents.view}
	struck.view.Servers = slices.Clone(contents.view.Servers)
	for i := range struck.view.Servers {
		s := &struck.view.Servers[i]
		overwrite := s.LastOverwrite
		if overwrite != w.seen[s.ID] && s.Raft.Entry(overwrite.From) != nil {
			s.Raft.Log = s.Raft.Log[:overwrite.From-s.Raft.FirstIndex()]
			s.Raft.Commit = min(s.Raft.Commit, overwrite.From-1)
			found = true
		}
		w.seen[s.ID] = overwrite
	}
	return struck, found
}
