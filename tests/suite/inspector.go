package suite

import (
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// inspector reads the servers' current state without advancing time.
type inspector struct {
	session *cluster.Session
	off     *disconnected // read-only
	view    cluster.View
}

// currentView returns a view of the cluster. It is valid until the next call.
func (in *inspector) currentView() *cluster.View {
	in.session.View(&in.view)
	return &in.view
}

func (in *inspector) up(id raft.ID) bool { return in.currentView().Servers[id-1].Up }

// reachable iterates over the servers that are up and connected.
func (in *inspector) reachable(yield func(*cluster.ServerView) bool) {
	v := in.currentView()
	for i := range v.Servers {
		if s := &v.Servers[i]; s.Up && !in.off[s.ID] && !yield(s) {
			return
		}
	}
}

// leader returns the leader with the highest term, failing the test if there is none.
func (in *inspector) leader() raft.ID {
	l := in.currentView().Leader()
	if l == nil {
		failf("there is no leader")
	}
	return l.ID
}

// term returns the reachable servers' term, failing the test if they disagree.
func (in *inspector) term() raft.Term {
	term, first := raft.Term(0), raft.None
	for s := range in.reachable {
		if first == raft.None {
			term, first = s.Raft.Term, s.ID
		}
		if s.Raft.Term != term {
			failf("%s is in term %d, and %s in term %d", first, term, s.ID, s.Raft.Term)
		}
	}
	return term
}

// applied returns the highest index that any running server has applied.
func (in *inspector) applied() raft.Index {
	v, last := in.currentView(), raft.Index(0)
	for i := range v.Servers {
		if s := &v.Servers[i]; s.Up {
			last = max(last, s.Raft.Applied)
		}
	}
	return last
}

// appliedBy counts the running servers that have applied index i.
func (in *inspector) appliedBy(i raft.Index) int {
	v, n := in.currentView(), 0
	for k := range v.Servers {
		if s := &v.Servers[k]; s.Up && s.Raft.Applied >= i {
			n++
		}
	}
	return n
}

// expectNoLeader checks that no connected server is a leader.
func (in *inspector) expectNoLeader() {
	for s := range in.reachable {
		if s.Raft.Role == raft.Leader {
			failf("%s is the leader of term %d without a majority", s.ID, s.Raft.Term)
		}
	}
}

// expectSnapshots checks that every reachable server has a snapshot.
func (in *inspector) expectSnapshots() {
	for s := range in.reachable {
		if s.Raft.Snapshot.Index == 0 {
			failf("%s has applied the log up to index %d, but has taken no snapshot", s.ID, s.Raft.Applied)
		}
	}
}
