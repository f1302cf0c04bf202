package steptext

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// Before is the part of a run's state that a card compares with the state after the event. It shares no memory that
// the event changes.
type Before struct {
	messages netsim.EventID // the number of messages sent so far, which is also the latest one's ID
	servers  []serverBefore
	clients  []cluster.ClientView
}

// Remember copies the state in v. It covers all servers and clients, because nobody knows yet whose event is next.
func Remember(v *cluster.View) *Before {
	b := &Before{messages: netsim.EventID(v.Stats.Messages), clients: slices.Clone(v.Clients)}
	for i := range b.clients {
		b.clients[i].Outstanding = slices.Clone(b.clients[i].Outstanding)
	}
	for i := range v.Servers {
		b.servers = append(b.servers, rememberServer(&v.Servers[i], v.Now))
	}
	return b
}

// server returns a server's earlier state. For a server that the event added, that's the state of one that is down.
func (b *Before) server(id raft.ID) *serverBefore {
	if i := slices.IndexFunc(b.servers, func(s serverBefore) bool { return s.id == id }); i >= 0 {
		return &b.servers[i]
	}
	return &serverBefore{id: id}
}

// client returns a client's earlier state, or nil.
func (b *Before) client(id kv.ClientID) *cluster.ClientView {
	if i := slices.IndexFunc(b.clients, func(c cluster.ClientView) bool { return c.ID == id }); i >= 0 {
		return &b.clients[i]
	}
	return nil
}

// rememberedEntries limits how much of each log is copied, so that a step takes no longer late in a run.
const rememberedEntries = 1024

// serverBefore is one server's state before the event.
type serverBefore struct {
	id raft.ID
	up bool

	role            raft.Role
	term            raft.Term
	vote, leader    raft.ID
	votes, preVotes []raft.ID
	peers           []raft.PeerStatus
	sticky, lease   bool
	reads           int // reads that wait for the leader to confirm its leadership
	electionRuns    bool
	electionDue     netsim.Time // when the election timer runs out

	last        raft.Index
	lastTerms   []raft.Term // the terms of the log's last entries
	lastEntry   raft.Entry  // zero if the log holds none
	commit      raft.Index
	configIndex raft.Index
	snapshot    raft.Index

	saved   raft.HardState
	durable raft.Index

	applied  raft.Index
	waiting  []kv.Waiter
	sessions []kv.Session
}

func rememberServer(s *cluster.ServerView, now netsim.Time) serverBefore {
	st := &s.Raft
	tail := st.Log[max(len(st.Log)-rememberedEntries, 0):]
	terms := make([]raft.Term, len(tail))
	for i := range tail {
		terms[i] = tail[i].Term
	}

	var lastEntry raft.Entry
	if len(tail) > 0 {
		lastEntry = tail[len(tail)-1]
		lastEntry.Data = slices.Clone(lastEntry.Data)
	}

	return serverBefore{
		id: s.ID, up: s.Up,
		role: st.Role, term: st.Term, vote: st.Vote, leader: st.Leader,
		votes: slices.Clone(st.Votes), preVotes: slices.Clone(st.PreVotes), peers: slices.Clone(st.Peers),
		sticky: st.Sticky, lease: st.Lease, reads: st.Reads,
		electionRuns: s.Election.Running, electionDue: now.Add(s.Election.Left),
		last: st.Last(), lastTerms: terms, lastEntry: lastEntry,
		commit: st.Commit, configIndex: st.ConfigIndex, snapshot: st.Snapshot.Index,
		saved: s.Saved, durable: s.Durable,
		applied: s.KV.Applied, waiting: slices.Clone(s.KV.Waiting), sessions: slices.Clone(s.KV.Sessions),
	}
}

// firstRemembered returns the index of the first entry whose term is known.
func (s *serverBefore) firstRemembered() raft.Index { return s.last + 1 - raft.Index(len(s.lastTerms)) }

// termAt returns the term of the entry at index i, or 0 if that entry is missing or wasn't remembered.
func (s *serverBefore) termAt(i raft.Index) raft.Term {
	if i < s.firstRemembered() || i > s.last {
		return 0
	}
	return s.lastTerms[i-s.firstRemembered()]
}

// firstConflict returns the first of entries whose index held an entry from another term, or nil.
func (s *serverBefore) firstConflict(entries []raft.Entry) *raft.Entry {
	for i := range entries {
		if own := s.termAt(entries[i].Index); own != 0 && own != entries[i].Term {
			return &entries[i]
		}
	}
	return nil
}

// peer returns what the server, as a leader, knew about a follower, or nil.
func (s *serverBefore) peer(id raft.ID) *raft.PeerStatus {
	if i := slices.IndexFunc(s.peers, func(p raft.PeerStatus) bool { return p.ID == id }); i >= 0 {
		return &s.peers[i]
	}
	return nil
}
