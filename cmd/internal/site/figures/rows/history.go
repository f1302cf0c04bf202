package rows

import (
	"maps"
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/raft"
)

// History has the facts about a run that the view of a single instant lacks.
type History struct {
	options    Options
	nodes      []script.Endpoint // the rows
	messages   []*Message        // in the order of sending
	servers    map[raft.ID]*serverHistory
	keys       []string // all keys of the service, sorted
	lists      []voterList
	overwrites []overwrite // in the order of their events
}

type serverHistory struct {
	joined    netsim.Time
	savedTerm raft.Term
	log       []raft.Entry // after the latest event, or empty while the server is down
	// wiped is the time at which the server lost its disk, or 0.
	wiped     netsim.Time
	snapshots map[raft.Index]snapshot
	// electorates has the configuration with which the server has started an election, by term. Counted by a later
	// configuration, the votes of a leader could seem to be too few.
	electorates map[raft.Term]raft.Config
}

// voterList is a set of voters that the cluster has had or has tried to get.
type voterList struct {
	voters []raft.ID
	since  netsim.Time
	term   raft.Term  // of the leader that has introduced it
	index  raft.Index // of its entry
}

// Record plays a session from the start of its run up to end.
func Record(s *cluster.Session, end travel.Moment, o Options) *History {
	h := &History{options: o, nodes: o.Nodes, servers: map[raft.ID]*serverHistory{}}
	known := map[netsim.EventID]*Message{}
	var v cluster.View
	for done := false; !done; {
		done = s.Events() >= end.Events || s.AdvanceWithin(end.At, 1)
		s.View(&v)
		h.recordMessages(&v, known)
		h.recordVoters(&v)
		for i := range v.Servers {
			h.recordServer(s, &v.Servers[i])
			h.recordOverwrite(v.Events, &v.Servers[i])
		}
	}

	if len(h.nodes) == 0 {
		for _, id := range slices.Sorted(maps.Keys(h.servers)) {
			h.nodes = append(h.nodes, script.Endpoint{Server: id})
		}
	}
	if o.Automatic {
		h.groupBySides(&v)
		h.addClients(&v)
	}
	return h
}

// groupBySides orders the servers by the first server that each can reach, so that walls can show a partition.
func (h *History) groupBySides(last *cluster.View) {
	side := map[script.Endpoint]int{}
	for _, node := range h.nodes {
		side[node] = slices.IndexFunc(h.nodes, func(other script.Endpoint) bool { return !last.IsCut(node, other) })
	}
	slices.SortStableFunc(h.nodes, func(a, b script.Endpoint) int { return side[a] - side[b] })
}

// addClients gives a row to each client that has sent a request. It stands above the servers, unless a partition
// separates it from the first of them.
func (h *History) addClients(last *cluster.View) {
	var above, below []script.Endpoint
	for i := range last.Clients {
		client := script.Endpoint{Client: last.Clients[i].ID}
		if !slices.ContainsFunc(h.messages, func(m *Message) bool { return m.From == client }) {
			continue
		}
		if last.IsCut(client, h.nodes[0]) {
			below = append(below, client)
		} else {
			above = append(above, client)
		}
	}
	h.nodes = slices.Concat(above, h.nodes, below)
}

// Rows returns the number of rows.
func (h *History) Rows() int { return len(h.nodes) }

// Shows reports whether a server or a client has a row.
func (h *History) Shows(e script.Endpoint) bool { return slices.Contains(h.nodes, e) }

func (h *History) recordMessages(v *cluster.View, known map[netsim.EventID]*Message) {
	for _, list := range [][]cluster.MessageView{v.InFlight, v.Lost} {
		for i := range list {
			m := &list[i]
			if known[m.ID] == nil {
				known[m.ID] = h.options.describeMessage(v, m)
				h.messages = append(h.messages, known[m.ID])
			}
			// While a reply is in flight, an earlier one may bring its news.
			reply, isReply := m.Payload.(*raft.AppendEntriesReply)
			if to := v.Server(m.To.Server); isReply && !m.Lost && to != nil && to.Raft.Role == raft.Leader {
				describeAppendReply(known[m.ID], reply, to)
			}
			if m.Lost {
				known[m.ID].lost = true
				known[m.ID].End = m.LostAt
			}
		}
	}
}

func (h *History) recordVoters(v *cluster.View) {
	list := voterList{voters: slices.Clone(v.Config.Voters), since: v.Now}
	if leader := v.Leader(); leader != nil {
		list.term = leader.Raft.Term
		list.index = leader.Raft.ConfigIndex
	}

	// An earlier list also returns when a server wins that lacks the last change. Only a later entry makes it new again.
	known := h.lists
	if n := len(known); n > 0 && list.index > known[n-1].index {
		known = known[n-1:]
	}
	isKnown := slices.ContainsFunc(known, func(l voterList) bool { return slices.Equal(l.voters, list.voters) })
	if len(list.voters) > 0 && !isKnown {
		h.lists = append(h.lists, list)
	}
}

func (h *History) recordServer(session *cluster.Session, s *cluster.ServerView) {
	past := h.servers[s.ID]
	if past == nil {
		past = &serverHistory{joined: session.Now(), snapshots: map[raft.Index]snapshot{}, electorates: map[raft.Term]raft.Config{}}
		h.servers[s.ID] = past
	}

	if s.Saved.Term < past.savedTerm { // only the loss of a disk lowers the term on it
		past.wiped = session.Now()
	}
	past.savedTerm = s.Saved.Term

	if _, known := past.electorates[s.Raft.Term]; !known && s.Raft.Role != raft.Follower {
		c := &s.Raft.Config
		past.electorates[s.Raft.Term] = raft.Config{Voters: slices.Clone(c.Voters), Outgoing: slices.Clone(c.Outgoing)}
	}

	for _, pair := range s.KV.Keys {
		if at, found := slices.BinarySearch(h.keys, pair.Key); !found {
			h.keys = slices.Insert(h.keys, at, pair.Key)
		}
	}

	index := s.Raft.Snapshot.Index
	if _, known := past.snapshots[index]; !known && index > 0 {
		past.snapshots[index] = readSnapshot(session.Clone(), s.ID, s.Raft.Snapshot)
	}
}

// recordOverwrite compares a server's log with that before an event. A view learns of an overwrite only when the disk has
// it, so the old entries would be missing from the picture until then.
func (h *History) recordOverwrite(event netsim.EventID, s *cluster.ServerView) {
	past := h.servers[s.ID]
	if !s.Up || !h.options.Logs { // a crash loses unsaved entries, but does not overwrite them
		past.log = nil
		return
	}

	w := overwrite{event: event, server: s.ID, logEnd: s.Raft.Last()}
	for _, e := range past.log {
		if e.Index >= s.Raft.FirstIndex() && !holds(&s.Raft, cell{index: e.Index, term: e.Term}) {
			w.cells = append(w.cells, h.options.cellOf(&e))
		}
	}
	if len(w.cells) > 0 && event > h.options.FirstBeat {
		h.overwrites = append(h.overwrites, w)
	}
	past.log = append(past.log[:0], s.Raft.Log...)
}

// readSnapshot returns the contents of the snapshot that a server has just made or received. Only the service can
// decode it, so this restarts the server in a copy of the run, and looks at the state that it loads.
func readSnapshot(s *cluster.Session, id raft.ID, status raft.SnapshotStatus) snapshot {
	var v cluster.View
	wait := func(d time.Duration) {
		for end := s.Now().Add(d); !s.AdvanceTo(end); {
		}
		s.View(&v)
	}

	s.View(&v)
	writes := time.Duration(v.Server(id).Writing + 1)
	wait(writes * v.Server(id).DiskTime)
	for _, verb := range []string{"crash ", "restart "} {
		_, _ = s.Do(verb + id.String()) // after a failure, the check below finds another index
		wait(0)
	}

	read := snapshot{index: status.Index, term: status.Term}
	if loaded := &v.Server(id).KV; loaded.Applied == status.Index {
		read.values = valuesText(loaded.Keys)
		read.sessions = sessionsText(loaded.Sessions)
	}
	return read
}

// hasVoteOf reports whether a server's vote has reached a candidate by now, in the candidate's present term.
func (h *History) hasVoteOf(candidate *cluster.ServerView, voter raft.ID, now netsim.Time) bool {
	return voter == candidate.ID || slices.ContainsFunc(h.messages, func(m *Message) bool {
		isVote := m.grants && m.From.Server == voter && m.candidate == candidate.ID && m.term == candidate.Raft.Term
		return isVote && m.End <= now && !m.lost
	})
}
