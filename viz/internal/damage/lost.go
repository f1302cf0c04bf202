package damage

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// A confirmed write is lost if no leader's log has it, and either no log does, or a leader of the latest term has
// committed without it.

// lostCache holds the result of [Report.LostWrites], because each client's card asks for it.
type lostCache struct {
	isKnown bool
	writes  []cluster.ConfirmedWrite
}

// LostWrites returns the view's confirmed writes that are lost, whatever their clients have done since. The caller must not
// modify the result.
func (r Report) LostWrites() []cluster.ConfirmedWrite {
	if r.lost == nil {
		return nil
	}
	if !r.lost.isKnown {
		*r.lost = lostCache{isKnown: true, writes: lostAmong(r.view, r.view.Confirmed)}
	}
	return r.lost.writes
}

// HasLostWrite reports whether any confirmed write of c is lost. An [Account] counts exactly these clients.
func (r Report) HasLostWrite(c *cluster.ClientView) bool {
	return slices.ContainsFunc(r.LostWrites(), func(w cluster.ConfirmedWrite) bool { return w.Client == c.ID })
}

// ShowsLostWrite reports whether c shows the result of a write that is lost.
func (r Report) ShowsLostWrite(c *cluster.ClientView) bool {
	if c.Busy || c.GaveUp { // it shows a later operation
		return false
	}
	return slices.ContainsFunc(r.LostWrites(), func(w cluster.ConfirmedWrite) bool { return w.Client == c.ID && w.Seq == c.Last.Seq })
}

// lostAmong returns those of writes that are lost, in a new slice.
func lostAmong(view *cluster.View, writes []cluster.ConfirmedWrite) (lost []cluster.ConfirmedWrite) {
	// Recordings and other services may encode commands in their own way.
	if view.Playback != nil || len(view.Service.Executions) == 0 {
		return nil
	}

	missing := slices.Clone(writes)
	for i := range view.Servers {
		if s := &view.Servers[i]; s.Leads() {
			missing = deleteStored(missing, s)
		}
	}

	latest := facts.HighestTerm(view)
	var undecided []cluster.ConfirmedWrite
	for _, w := range missing {
		if isRuledOut(view, latest, w.Index) {
			lost = append(lost, w)
		} else {
			undecided = append(undecided, w)
		}
	}
	for i := range view.Servers {
		undecided = deleteStored(undecided, &view.Servers[i])
	}
	return append(lost, undecided...)
}

// isRuledOut reports whether the commits of a leader of term rule out an entry at index that it lacks. It may have
// committed another entry there. Or it has committed one from its own term, which no entry from an earlier term can follow.
func isRuledOut(view *cluster.View, term raft.Term, index raft.Index) bool {
	return slices.ContainsFunc(view.Servers, func(s cluster.ServerView) bool {
		last := s.Raft.Entry(s.Raft.Commit)
		committedOwnEntry := (last != nil && last.Term == term) || s.Raft.Snapshot.Term == term
		return s.Leads() && s.Raft.Term == term && (s.Raft.Commit >= index || committedOwnEntry)
	})
}

// deleteStored deletes the writes that are in s's log, or could be in its snapshot, and returns the shortened slice.
func deleteStored(writes []cluster.ConfirmedWrite, s *cluster.ServerView) []cluster.ConfirmedWrite {
	const maxSearched = 1000 // this runs in every frame
	if s.Failed != "" || len(s.Raft.Log) > maxSearched {
		return nil
	}
	writes = slices.DeleteFunc(writes, func(w cluster.ConfirmedWrite) bool {
		mayBeInSnapshot := w.Index < s.Raft.FirstIndex() && !w.IsOmittedBy(s.ID)
		return mayBeInSnapshot || w.IsIn(s.Raft.Entry(w.Index))
	})
	if len(writes) == 0 {
		return nil
	}

	// Another attempt may have put a write at another index.
	type request struct {
		client kv.ClientID
		seq    uint64
	}
	isStored := make(map[request]bool, len(writes))
	for _, w := range writes {
		isStored[request{w.Client, w.Seq}] = false
	}
	for i := range s.Raft.Log {
		command := facts.CommandOf(&s.Raft.Log[i])
		id := request{command.Client, command.Seq}
		if _, isWanted := isStored[id]; isWanted {
			isStored[id] = true
		}
	}
	return slices.DeleteFunc(writes, func(w cluster.ConfirmedWrite) bool { return isStored[request{w.Client, w.Seq}] })
}
