package suite

import (
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/script/plain"
	"raftarium/raft"
)

// traffic contains statistics about the messages between servers. Messages count when they arrive
// or are lost.
type traffic struct {
	requests int // all messages except replies
	bytes    int // in the canonical encoding
	refusals int // refused AppendEntries
	chunks   int // InstallSnapshot messages
	buf      []byte
}

func (tr *traffic) observe(rec *netsim.Record) {
	m, ok := rec.Payload.(raft.Message)
	if !ok || rec.Kind != netsim.Delivery && rec.Kind != netsim.Lost {
		return
	}
	tr.buf = m.AppendTo(tr.buf[:0])
	tr.bytes += len(tr.buf)
	switch m := m.(type) {
	case *raft.AppendEntriesReply:
		if !m.Success {
			tr.refusals++
		}
	case *raft.RequestVoteReply, *raft.PreVoteReply, *raft.InstallSnapshotReply:
	case *raft.InstallSnapshot:
		tr.requests++
		tr.chunks++
	default:
		tr.requests++
	}
}

// look returns a view of the cluster. It is valid until the next call.
func (r *run) look() *cluster.View {
	r.s.View(&r.view)
	return &r.view
}

func (r *run) up(id raft.ID) bool { return r.look().Servers[id-1].Up }

// reachable iterates over the servers that are up and connected.
func (r *run) reachable(yield func(*cluster.ServerView) bool) {
	v := r.look()
	for i := range v.Servers {
		if s := &v.Servers[i]; s.Up && !r.off[s.ID] && !yield(s) {
			return
		}
	}
}

// oneLeader returns the leader with the highest term among the connected servers. It waits for some
// election timeouts, and fails if there is no leader or if a term has two.
func (r *run) oneLeader() raft.ID {
	for range 10 {
		r.wait(450*time.Millisecond + r.upTo(100*time.Millisecond))
		leaderOf, last := map[raft.Term]raft.ID{}, raft.Term(0)
		for s := range r.reachable {
			if s.Raft.Role != raft.Leader {
				continue
			}
			if other, ok := leaderOf[s.Raft.Term]; ok {
				failf("both %s and %s lead term %d", other, s.ID, s.Raft.Term)
			}
			leaderOf[s.Raft.Term], last = s.ID, max(last, s.Raft.Term)
		}
		if len(leaderOf) > 0 {
			return leaderOf[last]
		}
	}
	failf("nobody leads, though a majority is connected")
	return raft.None
}

// expectNoLeader checks that no connected server is a leader.
func (r *run) expectNoLeader() {
	for s := range r.reachable {
		if s.Raft.Role == raft.Leader {
			failf("%s leads term %d without a majority", s.ID, s.Raft.Term)
		}
	}
}

// term returns the common term of all connected servers.
func (r *run) term() raft.Term {
	term, first := raft.Term(0), raft.None
	for s := range r.reachable {
		if first == raft.None {
			term, first = s.Raft.Term, s.ID
		}
		if s.Raft.Term != term {
			failf("%s is in term %d, and %s in term %d", first, term, s.ID, s.Raft.Term)
		}
	}
	return term
}

// applied returns the highest applied index of a running server.
func (r *run) applied() raft.Index {
	v, last := r.look(), raft.Index(0)
	for i := range v.Servers {
		if s := &v.Servers[i]; s.Up {
			last = max(last, s.Raft.Applied)
		}
	}
	return last
}

// appliedBy returns the number of servers that have applied an index.
func (r *run) appliedBy(i raft.Index) int {
	v, n := r.look(), 0
	for k := range v.Servers {
		if s := &v.Servers[k]; s.Up && s.Raft.Applied >= i {
			n++
		}
	}
	return n
}

// appliedEverywhere waits until the given number of servers have applied an index, but at most for
// d.
func (r *run) appliedEverywhere(i raft.Index, servers int, d time.Duration) {
	for end := r.s.Now().Add(d); r.appliedBy(i) < servers; {
		if r.s.Now() >= end {
			failOverdue("index %d is applied by %s after %v, want %d", i, plain.Plural(r.appliedBy(i), "server", "servers"), d, servers)
		}
		r.wait(time.Millisecond)
	}
}

// agreement is the time for which the course waits until a command is committed.
const agreement = 10 * time.Second

// commit performs a write of a user and returns its index. The given number of servers must apply it.
func (r *run) commit(u *user, servers int) raft.Index {
	return r.commitPadded(u, "", servers)
}

// commitPadded is commit with additional padding in the value.
func (r *run) commitPadded(u *user, padding string, servers int) raft.Index {
	u.startAppend(padding)
	r.await(agreement, u)
	r.appliedEverywhere(u.index, servers, agreement)
	return u.index
}

// expectNoCommit makes users write entries that must not be committed within d.
func (r *run) expectNoCommit(d time.Duration, users ...*user) {
	before := r.applied()
	for _, u := range users {
		u.startAppend("")
	}
	r.wait(d)
	for _, u := range users {
		if !u.busy {
			failf("%q was answered without a majority", u.op)
		}
	}
	if after := r.applied(); after > before {
		failf("index %d was applied without a majority", after)
	}
}

// findLeader lets users find the leader.
func (r *run) findLeader(users ...*user) {
	for _, u := range users {
		u.begin(kv.Get, u.key, "")
	}
	r.await(agreement, users...)
}

// healAndVerify ends a test. It restarts and reconnects all servers, and waits for all replies. The key
// of each user must contain that user's values exactly once and in order.
func (r *run) healAndVerify() {
	r.do(script.Restart{Servers: allServers})
	r.connectAll()
	for _, u := range r.users {
		u.stop = true
	}
	r.await(agreement, r.users...)
	reader := r.users[0]
	r.commit(reader, r.test.Servers)
	for _, u := range r.users {
		got := reader.get(u.key)
		if string(got) != string(u.written) {
			failf("%s holds %q, but %s wrote %q", u.key, shorten(got), u.id, shorten(u.written))
		}
	}
}
