package turns

import (
	"bytes"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene"
)

// Once the player wins a puzzle, the screen highlights the harm done by the missing rule: a client with a wrong result,
// two leaders in one term, or log entries that were applied twice, differ between servers, or replaced a confirmed
// entry.
//
// A cell is an entry in one server's log. ServerView.Overwritten holds the entries that a server lost to conflicts,
// keeping the latest for each index.

// harmed returns the servers, clients and cells to highlight in v, which has reached goal.
func harmed(v *cluster.View, goal *script.Goal) (things []scene.Thing) {
	// A goal such as "C1 got this value" names the client whose Get returned the wrong result.
	for _, f := range goal.Facts {
		if f.Kind == script.FactGot && !f.Not {
			things = append(things, scene.ThingClient(f.Client))
		}
	}

	for i := range v.Servers {
		s := &v.Servers[i]
		if v.RivalOf(s) != nil {
			things = append(things, scene.ThingServer(s.ID))
		}
		for _, e := range s.Raft.Log {
			// The client was told that its operation succeeded, but the service has no record of executing it.
			c := clientOfOverwritten(v, s, e.Index)
			if c != nil && v.Service.Find(c.ID, c.Last.Seq) == nil {
				things = append(things, scene.ThingClient(c.ID))
			}
			if repeatsWrite(v, s, e) || appliedDiffers(v, s, e) || replacesConfirmed(v, s, e) {
				things = append(things, scene.ThingCell(s.ID, e.Index))
			}
		}
	}
	return things
}

// firstOverwritten returns the index of the first highlighted cell that replaced another entry, or 0.
func firstOverwritten(v *cluster.View, highlighted []scene.Thing) raft.Index {
	for i := range v.Servers {
		s := &v.Servers[i]
		for _, old := range s.Overwritten {
			if slices.Contains(highlighted, scene.ThingCell(s.ID, old.Index)) {
				return old.Index
			}
		}
	}
	return 0
}

// repeatsWrite reports whether e is a retry that took effect a second time on s.
func repeatsWrite(v *cluster.View, s *cluster.ServerView, e raft.Entry) bool {
	x := facts.RepeatAt(v, s, e.Index)
	return x != nil && x.Doubled()
}

// appliedDiffers reports whether s applied e while another server applied a different entry at that index.
func appliedDiffers(v *cluster.View, s *cluster.ServerView, e raft.Entry) bool {
	return e.Index <= s.Raft.Applied && slices.ContainsFunc(v.Servers, func(other cluster.ServerView) bool {
		theirs := other.Raft.Entry(e.Index)
		return theirs != nil && e.Index <= other.Raft.Applied && (theirs.Term != e.Term || !bytes.Equal(theirs.Data, e.Data))
	})
}

// replacesConfirmed reports whether e replaced a committed entry, or a write that a client believes succeeded.
func replacesConfirmed(v *cluster.View, s *cluster.ServerView, e raft.Entry) bool {
	// If the service executed another term's entry at this index, that entry was considered committed.
	committedOther := func(x *cluster.Execution) bool { return x.Index == e.Index && x.Term != e.Term }
	return slices.ContainsFunc(v.Service.Executions, committedOther) || clientOfOverwritten(v, s, e.Index) != nil
}

// clientOfOverwritten returns the client whose last result came from an entry that the server has since
// overwritten at the given index. It returns nil if there is no such client.
func clientOfOverwritten(v *cluster.View, s *cluster.ServerView, index raft.Index) *cluster.ClientView {
	for _, old := range s.Overwritten {
		command := facts.CommandOf(&old)
		c := v.Client(command.Client)
		if old.Index == index && c != nil && c.Completed > 0 && c.Last.Seq == command.Seq {
			return c
		}
	}
	return nil
}
