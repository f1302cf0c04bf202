//go:build !js

package driver

import (
	"fmt"
	"log/slog"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"raftarium/kv/live/internal/identity"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// publisher passes the loop's status to the other goroutines and to the clients.
type publisher struct {
	log         *slog.Logger
	status      *atomic.Pointer[wire.Status] // points to server.status
	clientConns *sync.Map                    // points to server.clientConns
	lags        []wire.Lag                   // reused by currentStatus
}

// publish is called in every round. A published status is immutable, so it allocates a new one, but only if something
// changed. newMembers is nil if the members haven't changed.
func (p *publisher) publish(st *raft.Status, me *identity.Identity, storeSize int, newMembers map[raft.ID]string) {
	old := p.status.Load()
	status := p.currentStatus(st, me, storeSize)
	status.Members = old.Members
	membersChanged := newMembers != nil
	if membersChanged {
		status.Members = newMembers
	}

	leadershipChanged := status.Role != old.Role || status.Term != old.Term || status.Leader != old.Leader
	if leadershipChanged {
		p.log.Info("state changed", "role", status.Role, "term", status.Term, "leader", status.Leader.String())
	}
	if membersChanged || leadershipChanged || !sameProgress(&status, old) {
		published := status
		published.Lags = slices.Clone(status.Lags)
		p.status.Store(&published)
	}

	if membersChanged {
		update := membersUpdate(p.status.Load())
		for conn := range p.clientConns.Range {
			conn.(*wire.Conn).Send(update)
		}
	}
}

// currentStatus returns the status without Members. Its Lags are valid until the next call.
func (p *publisher) currentStatus(st *raft.Status, me *identity.Identity, storeSize int) wire.Status {
	role := st.Role.String()
	if slices.Contains(st.Config.Learners, st.ID) {
		role = "learner"
	}
	p.lags = p.lags[:0]
	for i := range st.Peers {
		peer := &st.Peers[i]
		p.lags = append(p.lags, wire.Lag{ID: peer.ID, Entries: st.Commit - min(peer.Match, st.Commit)})
	}
	return wire.Status{
		ID: st.ID, Disk: me.Disk, Cluster: me.Cluster, Role: role, Term: st.Term, Leader: st.Leader,
		Commit: st.Commit, Snapshot: st.Snapshot.Index, Store: storeSize, Lags: p.lags,
	}
}

func sameProgress(a, b *wire.Status) bool {
	return a.Commit == b.Commit && a.Snapshot == b.Snapshot && a.Store == b.Store && slices.Equal(a.Lags, b.Lags)
}

// membersUpdate returns an unsolicited response that announces the membership.
func membersUpdate(status *wire.Status) *wire.Response {
	return &wire.Response{Tag: wire.Unrequested, Value: wire.JSON(status)}
}

// metrics holds the /metrics values that aren't in the status. See write for their descriptions.
type metrics struct {
	clients                   atomic.Int64 // open connections
	requests, dropped, writes atomic.Int64 // totals since startup
	writeTime                 atomic.Int64 // in nanoseconds
}

// write prints the metrics in Prometheus text format. queued is the request queue's length.
func (m *metrics) write(w http.ResponseWriter, st *wire.Status, queued int) {
	w.Header().Set("Content-Type", "text/plain; version=0.0.4")
	write := func(name, kind string, value any, help string) {
		fmt.Fprintf(w, "# HELP %[1]s %[2]s\n# TYPE %[1]s %[3]s\n%[1]s %[4]v\n", "raftarium_"+name, help, kind, value)
	}
	write("term", "gauge", st.Term, "Current term.")
	write("leader", "gauge", int(st.Leader), "ID of the leader, or 0 if it is unknown.")
	write("commit_index", "gauge", st.Commit, "Index of the last committed entry.")
	write("snapshot_index", "gauge", st.Snapshot, "Index of the last entry in the snapshot.")
	write("store_bytes", "gauge", st.Store, "Size of all keys and values.")
	fmt.Fprint(w, "# HELP raftarium_follower_lag Committed entries that a follower has not acknowledged to this leader.\n# TYPE raftarium_follower_lag gauge\n")
	for _, lag := range st.Lags {
		fmt.Fprintf(w, "raftarium_follower_lag{server=\"%d\"} %d\n", lag.ID, lag.Entries)
	}
	write("clients", "gauge", m.clients.Load(), "Connected clients.")
	write("queued_requests", "gauge", queued, "Requests that wait for the machines.")
	write("requests_total", "counter", m.requests.Load(), "Requests of clients, including retries.")
	write("dropped_messages_total", "counter", m.dropped.Load(), "Messages to servers that were unreachable or too slow.")
	write("disk_writes_total", "counter", m.writes.Load(), "Durable transactions.")
	write("disk_write_seconds_total", "counter", time.Duration(m.writeTime.Load()).Seconds(), "Duration of these transactions.")
}
