package logs

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// settledRow holds what described a server when its row was last at rest.
//
// A server overwrites entries, raises its commit index and applies the new entries in a single event, but its row takes
// a second to show that. Until the new cells have arrived, the picture therefore keeps these older facts. Otherwise a
// row with seven cells would have commit index 11.
type settledRow struct {
	commit     raft.Index
	divergedAt raft.Index
	leads      bool

	// The slices are copies, because the view reuses its memory.
	config      raft.Config
	configIndex raft.Index
	applied     raft.Index
	keys        []kv.KeyValue
	sessions    []kv.Session

	// progress is what the leader of progressTerm knew about this server. That term is 0 if there was no such leader.
	progress     raft.PeerStatus
	progressTerm raft.Term
}

// record saves s's present state.
func (r *settledRow) record(v *cluster.View, s *cluster.ServerView) {
	r.commit = s.Raft.Commit
	r.divergedAt = s.DivergedAt
	r.leads = s.Leads()

	r.config.Voters = append(r.config.Voters[:0], s.Raft.Config.Voters...)
	r.config.Outgoing = append(r.config.Outgoing[:0], s.Raft.Config.Outgoing...)
	r.config.Learners = append(r.config.Learners[:0], s.Raft.Config.Learners...)
	r.configIndex = s.Raft.ConfigIndex
	r.recordService(&s.KV)

	r.progressTerm = 0
	leader := v.Leader()
	if peer := facts.Peer(leader, s.ID); peer != nil {
		r.progress = *peer
		r.progressTerm = leader.Raft.Term
	}
}

// recordService saves a server's values and sessions. It shares the values' bytes, which the store never changes.
func (r *settledRow) recordService(st *kv.ServerStatus) {
	r.applied = st.Applied
	r.keys = append(r.keys[:0], st.Keys...)

	r.sessions = slices.Grow(r.sessions[:0], len(st.Sessions))[:len(st.Sessions)]
	for i, session := range st.Sessions {
		session.Kept = append(r.sessions[i].Kept[:0], session.Kept...)
		r.sessions[i] = session
	}
}

// restore puts the saved state into server id of v, which must be a copy of the present view.
func (r *settledRow) restore(v *cluster.View, id raft.ID) {
	s := v.Server(id)
	s.Raft.Commit = r.commit
	s.DivergedAt = r.divergedAt
	s.Raft.Config = r.config
	s.Raft.ConfigIndex = r.configIndex
	s.KV.Applied = r.applied
	s.KV.Keys = r.keys
	s.KV.Sessions = r.sessions

	leader := v.Leader()
	if facts.Peer(leader, id) != nil && leader.Raft.Term == r.progressTerm {
		leader.Raft.Peers = slices.Clone(leader.Raft.Peers) // the present view shares them
		*facts.Peer(leader, id) = r.progress
	}
}
