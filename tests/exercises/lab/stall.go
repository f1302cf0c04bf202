package lab

import (
	"fmt"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
)

// recently is the time before a stall whose messages the diagnosis describes.
const recently = time.Second

// stall is the diagnosis of a cluster that has not reached an expected state.
type stall struct {
	text string // continues a sentence
	// server and index are the place in the logs at which the work has stopped, or zero.
	server raft.ID
	index  raft.Index
}

// mark makes the report of a failure show the logs at the place of the stall, unless the failure has its
// own place.
func (s stall) mark(v *check.Violation) {
	sameServer := v.Server == raft.None || v.Server == s.server
	if v.Index == 0 && sameServer {
		v.Server, v.Index = s.server, s.index
	}
}

// requests has the last time at which each client has sent a request to each server.
type requests map[kv.ClientID]*[script.MaxServers + 1]netsim.Time

// record notes a request that arrives or is lost, and ignores other events.
func (all requests) record(rec *netsim.Record) {
	request, ok := rec.Payload.(*kv.Request)
	if !ok || rec.Node > script.MaxServers {
		return
	}
	if all[request.Client] == nil {
		all[request.Client] = new([script.MaxServers + 1]netsim.Time)
	}
	sent := &all[request.Client][rec.Node]
	*sent = max(*sent, rec.Sent)
}

// Stands adds the present state of the log to the error of a condition that did not become true in
// time.
func (r *Run) Stands(err error) error {
	if l, ok := err.(*late); ok {
		l.stall = r.diagnose()
		l.more = l.stall.text
	}
	return err
}

// Standing describes the present state of the leader's log, as a part of a sentence.
func (r *Run) Standing() string { return r.diagnose().text }

// diagnose describes the leader's log, and a waiting client that does not ask the leader.
func (r *Run) diagnose() stall {
	leader := r.Leader()
	if leader == raft.None {
		return stall{text: ", and nobody leads"}
	}
	s := r.Server(leader)
	found := r.unfinished(leader)
	found.text = fmt.Sprintf(". %v leads term %d, and its log ends at index %d%s%s", leader, s.Raft.Term, s.Raft.Last(), found.text, r.misdirected(leader))
	found.text += r.driver().ExcessivePause()
	return found
}

// unfinished describes the first work that remains for the log of a leader: to commit it, to apply
// it, or to replicate it.
func (r *Run) unfinished(leader raft.ID) stall {
	s := r.Server(leader)
	last := s.Raft.Last()
	commit := s.Raft.Commit
	applied := s.KV.Applied
	behind := r.behind(leader)
	tail := r.oldTail(leader)

	switch {
	case tail != nil:
		index := firstDifference(&s.Raft, &r.Server(tail.Server).Raft)
		text := fmt.Sprintf("; the log of %v differs from index %d on. %v", tail.Server, index, tail)
		return stall{text: text, server: tail.Server, index: index}
	case commit < last:
		found := stall{server: leader, index: commit + 1}
		if len(behind) > 0 && r.isRecent(r.progress.followers[behind[0]].reachedAt) {
			found = r.stuckAt(behind[0], leader)
		}
		found.text = fmt.Sprintf(", but it has committed no more than index %d", commit)
		for _, id := range behind {
			found.text += r.attempts(leader, id)
		}
		return found
	case applied < commit:
		text := fmt.Sprintf(", all committed, but the service was handed no more than index %d (Applies)", applied)
		return stall{text: text, server: leader, index: applied + 1}
	case len(behind) > 0:
		id := behind[0]
		found := r.stuckAt(id, leader)
		if end := r.Server(id).Raft.Last(); end < last {
			found.text = fmt.Sprintf(", but that of %v ends at index %d", id, end)
		}
		found.text += r.attempts(leader, id)
		return found
	}
	return stall{}
}

// oldTail returns the old entries that a running follower has kept after the leader's, or nil.
func (r *Run) oldTail(leader raft.ID) *spy.OldTail {
	leaderState := r.Server(leader).Raft
	for _, id := range r.Others(leader) {
		s := r.Server(id)
		tail := spy.FindOldTail(id, &s.Raft)
		if tail != nil && s.Up && firstDifference(&leaderState, &s.Raft) <= tail.Entry.Index {
			return tail
		}
	}
	return nil
}

// firstDifference returns the first index at which two logs have different terms, or at which one of them
// has ended. Entries in a snapshot are committed, so they count as equal.
func firstDifference(a, b *raft.Status) raft.Index {
	index := max(a.Snapshot.Index, b.Snapshot.Index) + 1
	for {
		x, y := a.Entry(index), b.Entry(index)
		if x == nil || y == nil || x.Term != y.Term {
			return index
		}
		index++
	}
}

// behind returns the running servers that have not acknowledged the old entries of a leader. Those that
// the leader reaches come first, because the test may have cut off the others.
func (r *Run) behind(leader raft.ID) []raft.ID {
	old := min(r.progress.old, r.Server(leader).Raft.Last())
	var reached, others []raft.ID
	for _, id := range r.Others(leader) {
		f := &r.progress.followers[id]
		switch {
		case !r.Server(id).Up || f.steps.Acknowledged() >= old:
		case r.isRecent(f.reachedAt):
			reached = append(reached, id)
		default:
			others = append(others, id)
		}
	}
	return append(reached, others...)
}

func (r *Run) isRecent(t netsim.Time) bool { return t != 0 && r.Now().Sub(t) <= recently }

// stuckAt returns the place at which a follower refuses, or else the first index at which its log differs
// from the leader's.
func (r *Run) stuckAt(id, leader raft.ID) stall {
	leaderState := r.Server(leader).Raft
	index := firstDifference(&leaderState, &r.Server(id).Raft)
	if f := &r.progress.followers[id]; f.refuses {
		index = f.prevIndex
	}
	return stall{server: id, index: min(max(index, 1), leaderState.Last())}
}

// attempts describes how far a leader is with a follower: by st.Peers, or else by their messages.
func (r *Run) attempts(leader, id raft.ID) string {
	for _, p := range r.Server(leader).Raft.Peers {
		if p.ID == id {
			return fmt.Sprintf("; it knows %v to have index %d, and tries from %d on", id, p.Match, p.Next)
		}
	}
	f := &r.progress.followers[id]
	switch {
	case !r.isRecent(f.reachedAt):
		return fmt.Sprintf("; no AppendEntries has reached %v in the last %v", id, recently)
	case f.refuses:
		return fmt.Sprintf("; %v refuses, and the leader tries from %d on", id, f.prevIndex+1)
	}
	return fmt.Sprintf("; %v has acknowledged index %d, and the leader tries from %d on", id, f.steps.Acknowledged(), f.prevIndex+1)
}

// misdirected returns a sentence about a waiting client that has not asked the leader recently, or "".
func (r *Run) misdirected(leader raft.ID) string {
	window := recently + r.pauseAllowance(recently)
	for _, client := range r.Busy() {
		sent := r.requests[client]
		if sent == nil {
			continue // its first request may be on its way
		}
		asked := slices.DeleteFunc(r.Others(), func(id raft.ID) bool { return sent[id] == 0 || r.Now().Sub(sent[id]) > window })
		if len(asked) == 0 {
			return fmt.Sprintf(". In the last %v, no request of %v has arrived or been lost", window, client)
		}
		if !slices.Contains(asked, leader) {
			return fmt.Sprintf(". In the last %v, %v has asked only %s, and not the leader", window, client, Names(asked...))
		}
	}
	return ""
}
