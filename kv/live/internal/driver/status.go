//go:build !js

package driver

import (
	"fmt"
	"net/http"
	"slices"
	"sync/atomic"
	"time"

	"raftarium/kv/live/internal/wire"
	kvserver "raftarium/kv/server"
)

type metrics struct {
	clients, http, requests, dropped atomic.Int64
	writes, writeTime                atomic.Int64
}

// publish updates the links, and the status that other goroutines read.
func (l *loop) publish() {
	me := l.identity.Load()
	old := l.status.Load()
	st := &l.state
	l.node.Inspect(st)
	role, members := st.Role.String(), old.Members
	if slices.Contains(st.Config.Learners, l.ID) {
		role = "learner"
	}
	changed := me != l.greeting || !l.config.Equal(&st.Config)
	if changed {
		members = l.relink(me)
	}
	store := kvserver.StoreSize(l.service)
	l.lags = l.lags[:0]
	for i := range st.Peers {
		p := &st.Peers[i]
		l.lags = append(l.lags, wire.Lag{ID: p.ID, Entries: st.Commit - min(p.Match, st.Commit)})
	}
	if role != old.Role || st.Term != old.Term || st.Leader != old.Leader {
		l.Log.Info("state changed", "role", role, "term", st.Term, "leader", st.Leader.String())
	} else if !changed && st.Commit == old.Commit && st.Snapshot.Index == old.Snapshot && store == old.Store && slices.Equal(l.lags, old.Lags) {
		return
	}
	l.status.Store(&wire.Status{
		ID: l.ID, Disk: me.Disk, Cluster: me.Cluster, Role: role, Term: st.Term, Leader: st.Leader,
		Commit: st.Commit, Snapshot: st.Snapshot.Index, Members: members, Store: store, Lags: slices.Clone(l.lags),
	})
	if changed {
		news := l.news()
		for conn := range l.clientConns.Range {
			conn.(*wire.Conn).Send(news)
		}
	}
}

// news returns the response that tells a client the members.
func (s *server) news() *wire.Response { return &wire.Response{Value: wire.JSON(s.status.Load())} }

// serveMetrics writes the text format of Prometheus.
func (s *server) serveMetrics(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "text/plain; version=0.0.4")
	write := func(name, kind string, value any, help string) {
		fmt.Fprintf(w, "# HELP %[1]s %[2]s\n# TYPE %[1]s %[3]s\n%[1]s %[4]v\n", "raftarium_"+name, help, kind, value)
	}
	st, m := s.status.Load(), &s.metrics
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
	write("queued_requests", "gauge", len(s.requests), "Requests that wait for the machines.")
	write("requests_total", "counter", m.requests.Load(), "Requests of clients, including retries.")
	write("dropped_messages_total", "counter", m.dropped.Load(), "Messages to servers that were unreachable or too slow.")
	write("disk_writes_total", "counter", m.writes.Load(), "Durable transactions.")
	write("disk_write_seconds_total", "counter", time.Duration(m.writeTime.Load()).Seconds(), "Duration of these transactions.")
}
