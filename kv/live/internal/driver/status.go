//go:build !js

package driver

import (
	"fmt"
	"net/http"
	"slices"
	"sync/atomic"
	"time"

	"raftarium/kv/live/internal/identity"
	"raftarium/kv/live/internal/wire"
	kvserver "raftarium/kv/server"
)

// metrics has the values of /metrics that are not in the status. metrics.write describes them.
type metrics struct {
	clients                   atomic.Int64 // open connections
	requests, dropped, writes atomic.Int64 // since the start
	writeTime                 atomic.Int64 // in nanoseconds
}

// publish updates the links, and the status that other goroutines read. A published status is
// immutable. publish runs in each round, so it allocates a new one only after a change.
func (l *loop) publish() {
	me := l.identity.Load()
	old := l.status.Load()
	l.node.Inspect(&l.state)

	status := l.currentStatus(me)
	status.Members = old.Members
	membersChanged := me != l.links.greeting || !l.links.config.Equal(&l.state.Config)
	if membersChanged {
		status.Members = l.relink(me)
	}

	leadershipChanged := status.Role != old.Role || status.Term != old.Term || status.Leader != old.Leader
	if leadershipChanged {
		l.Log.Info("state changed", "role", status.Role, "term", status.Term, "leader", status.Leader.String())
	}
	if membersChanged || leadershipChanged || !sameProgress(&status, old) {
		published := status
		published.Lags = slices.Clone(status.Lags)
		l.status.Store(&published)
	}

	if membersChanged {
		update := membersUpdate(l.status.Load())
		for conn := range l.clientConns.Range {
			conn.(*wire.Conn).Send(update)
		}
	}
}

// currentStatus returns the status without Members. Its Lags are valid until the next call.
func (l *loop) currentStatus(me *identity.Identity) wire.Status {
	st := &l.state
	role := st.Role.String()
	if slices.Contains(st.Config.Learners, l.ID) {
		role = "learner"
	}
	l.lags = l.lags[:0]
	for i := range st.Peers {
		p := &st.Peers[i]
		l.lags = append(l.lags, wire.Lag{ID: p.ID, Entries: st.Commit - min(p.Match, st.Commit)})
	}
	return wire.Status{
		ID: l.ID, Disk: me.Disk, Cluster: me.Cluster, Role: role, Term: st.Term, Leader: st.Leader,
		Commit: st.Commit, Snapshot: st.Snapshot.Index, Store: kvserver.StoreSize(l.service), Lags: l.lags,
	}
}

func sameProgress(a, b *wire.Status) bool {
	return a.Commit == b.Commit && a.Snapshot == b.Snapshot && a.Store == b.Store && slices.Equal(a.Lags, b.Lags)
}

// membersUpdate returns the response that tells a client the members.
func membersUpdate(status *wire.Status) *wire.Response {
	return &wire.Response{Tag: wire.Unrequested, Value: wire.JSON(status)}
}

// write writes the text format of Prometheus. queued is the number of requests that wait for the loop.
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
