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

// When the player has won a puzzle, the screen marks the harm that the missing rule has done: a client with
// a wrong result, two leaders of one term, or log entries that were applied twice, differ between servers,
// or replaced an entry that had counted as done.
//
// A puzzle is a task on a Raft that lacks one rule. A "cell" is an entry in the log of one server.
// ServerView.Overwritten has the entries that a server has lost to a conflict, the latest one for each index.

// damage returns the servers, clients and cells that show the harm in a view that has reached a goal.
func damage(v *cluster.View, goal *script.Goal) (things []scene.Thing) {
	// A goal such as "C1 got this value" names the client whose Get has returned the wrong result.
	for _, f := range goal.Facts {
		if f.Kind == script.FactGot && !f.Not {
			things = append(things, scene.ThingClient(f.Client))
		}
	}

	for i := range v.Servers {
		s := &v.Servers[i]
		if sharesLeadership(v, s) {
			things = append(things, scene.ThingServer(s.ID))
		}
		for _, e := range s.Raft.Log {
			// A client was told that its operation is done, but the service has no execution of it.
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

// firstOverwritten returns the index of the first damaged cell that has replaced another entry, or 0.
func firstOverwritten(v *cluster.View, damaged []scene.Thing) raft.Index {
	for i := range v.Servers {
		s := &v.Servers[i]
		for _, old := range s.Overwritten {
			if slices.Contains(damaged, scene.ThingCell(s.ID, old.Index)) {
				return old.Index
			}
		}
	}
	return 0
}

// sharesLeadership reports whether a server and another one lead the same term.
func sharesLeadership(v *cluster.View, s *cluster.ServerView) bool {
	return facts.Leads(s) && slices.ContainsFunc(v.Servers, func(other cluster.ServerView) bool {
		return other.ID != s.ID && facts.Leads(&other) && other.Raft.Term == s.Raft.Term
	})
}

// repeatsWrite reports whether an entry is a retry that took effect again on a server.
func repeatsWrite(v *cluster.View, s *cluster.ServerView, e raft.Entry) bool {
	x := facts.RepeatAt(v, s, e.Index)
	return x != nil && x.Doubled()
}

// appliedDiffers reports whether a server has applied an entry, and another server a different one there.
func appliedDiffers(v *cluster.View, s *cluster.ServerView, e raft.Entry) bool {
	return e.Index <= s.Raft.Applied && slices.ContainsFunc(v.Servers, func(other cluster.ServerView) bool {
		theirs := other.Raft.Entry(e.Index)
		return theirs != nil && e.Index <= other.Raft.Applied && (theirs.Term != e.Term || !bytes.Equal(theirs.Data, e.Data))
	})
}

// replacesConfirmed reports whether an entry has the place of a committed one, or of a write that a client
// believes to be done.
func replacesConfirmed(v *cluster.View, s *cluster.ServerView, e raft.Entry) bool {
	// The service has executed an entry of another term at this index, so that entry counted as committed.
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
