package lab

import (
	"fmt"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
)

// recentWindow is how far back a diagnosis looks at messages.
const recentWindow = time.Second

// stall explains why a cluster has not reached an expected state.
type stall struct {
	text string // formatted to continue a sentence
	// server and index locate the stall in the logs, or are zero.
	server raft.ID
	index  raft.Index
}

// mark points v at the stall's log position, for the report to show, unless v already has an index or names another
// server.
func (s stall) mark(v *check.Violation) {
	sameServer := v.Server == raft.None || v.Server == s.server
	if v.Index == 0 && sameServer {
		v.Server, v.Index = s.server, s.index
	}
}

// markUnapplied points v at its server's first committed but unapplied entry, unless v already has an index.
func markUnapplied(v *check.Violation, s *cluster.Session) {
	if v.Index != 0 || v.Server == raft.None {
		return
	}
	view := viewOf(s)
	next := serverIn(view, v.Server).KV.Applied + 1
	if next <= serverIn(view, view.LeaderID()).Raft.Commit {
		v.Index = next
	}
}

// requests records when each client last sent a request to each server.
type requests struct {
	sent map[kv.ClientID]*[script.MaxServers + 1]netsim.Time
}

// record notes delivered and lost requests, and ignores other events.
func (all *requests) record(rec *netsim.Record) {
	request, ok := rec.Payload.(*kv.Request)
	if !ok || rec.Node > script.MaxServers {
		return
	}
	if all.sent == nil {
		all.sent = map[kv.ClientID]*[script.MaxServers + 1]netsim.Time{}
	}
	if all.sent[request.Client] == nil {
		all.sent[request.Client] = new([script.MaxServers + 1]netsim.Time)
	}
	sent := &all.sent[request.Client][rec.Node]
	*sent = max(*sent, rec.Sent)
}

// diagnosis is a read-only collection of facts for explaining a stall. It's valid until the session advances.
type diagnosis struct {
	view     *cluster.View
	leader   raft.ID // raft.None if there is no leader
	progress *progress

	waiting        []kv.ClientID // clients waiting for a reply
	requests       requests
	requestWindow  time.Duration // how recently a waiting client should have tried the leader
	excessivePause string        // a sentence about an overlong client timer, or ""
}

// stall describes the leader's log, and any waiting client that isn't contacting the leader.
func (d *diagnosis) stall() stall {
	if d.leader == raft.None {
		return stall{text: ", and there is no leader"}
	}
	state := &serverIn(d.view, d.leader).Raft
	log := fmt.Sprintf(". %v leads term %d, and its log ends at index %d", d.leader, state.Term, state.Last())
	found := d.unfinished()
	found.text = log + found.text + d.misdirected() + d.excessivePause
	return found
}

// unfinished describes the first outstanding problem with the log: a follower's stale tail, or entries that are
// uncommitted, unapplied or unreplicated.
func (d *diagnosis) unfinished() stall {
	s := serverIn(d.view, d.leader)
	last := s.Raft.Last()
	commit := s.Raft.Commit
	applied := s.KV.Applied
	behind := d.lagging()
	tail := d.oldTail()

	switch {
	case tail != nil:
		index := firstDifference(&s.Raft, &serverIn(d.view, tail.Server).Raft)
		text := fmt.Sprintf(". The log of %v differs from the leader's, starting at index %d. %v", tail.Server, index, tail)
		return stall{text: text, server: tail.Server, index: index}
	case commit < last:
		found := stall{server: d.leader, index: commit + 1}
		if len(behind) > 0 && d.isRecent(d.progress.followers[behind[0]].reachedAt) {
			found = d.stuckAt(behind[0])
		}
		found.text = fmt.Sprintf(", but its commit index is only %d", commit)
		for _, id := range behind {
			found.text += d.describeReplication(id)
		}
		return found
	case applied < commit:
		text := fmt.Sprintf(". All of it is committed, but the service has applied entries only up to index %d. The service gets its entries through Applies", applied)
		return stall{text: text, server: d.leader, index: applied + 1}
	case len(behind) > 0:
		id := behind[0]
		found := d.stuckAt(id)
		if end := serverIn(d.view, id).Raft.Last(); end < last {
			found.text = fmt.Sprintf(", but %v's log ends at index %d", id, end)
		}
		found.text += d.describeReplication(id)
		return found
	}
	return stall{}
}

// oldTail finds stale entries that a running follower failed to truncate, or returns nil.
func (d *diagnosis) oldTail() *spy.OldTail {
	leaderState := &serverIn(d.view, d.leader).Raft
	for _, id := range serversExcept(d.view, d.leader) {
		s := serverIn(d.view, id)
		tail := spy.FindOldTail(id, &s.Raft)
		if tail != nil && s.Up && firstDifference(leaderState, &s.Raft) <= tail.Entry.Index {
			return tail
		}
	}
	return nil
}

// firstDifference returns the first index at which the logs' terms differ or either log has no entry. Entries in a
// snapshot are committed, so they count as equal.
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

// lagging returns the running followers that haven't acknowledged the catch-up target. Those that the leader recently
// reached come first, because the test may have cut off the others.
func (d *diagnosis) lagging() []raft.ID {
	target := min(d.progress.target, serverIn(d.view, d.leader).Raft.Last())
	var reached, others []raft.ID
	for _, id := range serversExcept(d.view, d.leader) {
		f := &d.progress.followers[id]
		switch {
		case !serverIn(d.view, id).Up || f.steps.Acknowledged() >= target:
		case d.isRecent(f.reachedAt):
			reached = append(reached, id)
		default:
			others = append(others, id)
		}
	}
	return append(reached, others...)
}

func (d *diagnosis) isRecent(t netsim.Time) bool { return t != 0 && d.view.Now.Sub(t) <= recentWindow }

// stuckAt returns the index that a follower is rejecting, or else the first index at which its log differs from the
// leader's.
func (d *diagnosis) stuckAt(id raft.ID) stall {
	leaderState := &serverIn(d.view, d.leader).Raft
	index := firstDifference(leaderState, &serverIn(d.view, id).Raft)
	if f := &d.progress.followers[id]; f.refuses {
		index = f.prevIndex
	}
	return stall{server: id, index: min(max(index, 1), leaderState.Last())}
}

// describeReplication describes the leader's progress with a follower, using st.Peers if available and the observed
// messages otherwise.
func (d *diagnosis) describeReplication(id raft.ID) string {
	for _, p := range serverIn(d.view, d.leader).Raft.Peers {
		if p.ID == id {
			return fmt.Sprintf(". For %v, matchIndex is %d and nextIndex is %d", id, p.Match, p.Next)
		}
	}
	f := &d.progress.followers[id]
	switch {
	case !d.isRecent(f.reachedAt):
		return fmt.Sprintf(". No AppendEntries has reached %v in the last %v", id, recentWindow)
	case f.refuses:
		return fmt.Sprintf(". %v is refusing AppendEntries, and the latest had PrevIndex %d", id, f.prevIndex)
	}
	return fmt.Sprintf(". %v has acknowledged index %d, and the latest AppendEntries to reach it had PrevIndex %d", id, f.steps.Acknowledged(), f.prevIndex)
}

// misdirected returns a sentence about a waiting client that has not asked the leader recently, or "".
func (d *diagnosis) misdirected() string {
	window := d.requestWindow
	for _, client := range d.waiting {
		sent := d.requests.sent[client]
		if sent == nil {
			continue // its first request may still be in flight
		}
		asked := slices.DeleteFunc(serversExcept(d.view), func(id raft.ID) bool { return sent[id] == 0 || d.view.Now.Sub(sent[id]) > window })
		if len(asked) == 0 {
			return fmt.Sprintf(". In the last %v, no request from %v has reached a server or been lost on the way", window, client)
		}
		if !slices.Contains(asked, d.leader) {
			return fmt.Sprintf(". In the last %v, %v has asked only %s, and not the leader", window, client, Names(asked...))
		}
	}
	return ""
}
