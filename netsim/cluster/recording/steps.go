package recording

import (
	"slices"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// maxEntries limits the entries that a file can make the reader copy or invent.
const maxEntries = 8 << 20

func index(n int) raft.Index { return raft.Index(min(max(n, 0), 2*tape.MaxEvents)) }
func term(n int) raft.Term   { return raft.Term(max(n, 0)) }

// enter moves a server to a term.
func (st *state) enter(t raft.Term) {
	if t != st.term {
		st.term, st.role, st.vote, st.leader, st.votes = t, raft.Follower, raft.None, raft.None, 0
	}
}

func (b *builder) change(s *server, to *tape.State) {
	old := *s.last.state
	st := b.edit(s)
	s.noTerm, s.noRole, s.noCommit = to.Term < 0, to.Role < 0, to.Commit < 0
	if !s.noTerm {
		st.enter(term(to.Term))
	}
	if !s.noRole {
		st.role = raft.Role(to.Role)
	}
	if st.role == raft.Leader {
		st.leader = s.id
	} else if st.leader == s.id {
		st.leader = raft.None
	}
	if st.vote = raft.None; to.Vote >= 0 && to.Vote < len(b.servers) {
		st.vote = raft.ID(to.Vote + 1)
	}
	save := b.changeLog(st, to)
	if !s.noCommit {
		st.commit = index(to.Commit)
	}
	st.commit, st.applied, st.next, st.match = min(st.commit, st.last()), min(st.applied, st.last()), to.Next, to.Match
	if save.Snapshot != nil || save.From != 0 || st.term != old.term || st.vote != old.vote {
		save.State = raft.HardState{Term: st.term, Vote: st.vote}
		s.last.more().saves = append(s.last.more().saves, save)
	}
	if st.applied < st.snapshot.Index {
		st.applied = st.snapshot.Index
		s.last.more().applies = append(s.last.more().applies, raft.Apply{Snapshot: st.snapshot})
	}
}

// changeLog updates a log, and returns the save that does the same to the world's disk. The stage
// shows that disk while a server is down.
func (b *builder) changeLog(st *state, to *tape.State) (save raft.Save) {
	old, base := *st, index(to.Base)
	var kept []raft.Entry
	if base >= old.snapshot.Index && base <= old.last() {
		kept = old.log[base-old.snapshot.Index:]
		if base > old.snapshot.Index && b.terms[base] == 0 {
			b.terms[base] = old.log[base-old.snapshot.Index-1].Term
		}
	}
	if base != old.snapshot.Index {
		st.snapshot = &raft.Snapshot{Index: base, Term: b.terms[base]}
		save.Snapshot = st.snapshot
	}
	// After a restart, the tape repeats the whole log.
	keep, added := min(to.Keep, len(kept)), to.Entries
	for len(added) > 0 && keep < len(kept) && kept[keep].Term == term(added[0].Term) && labelled(&kept[keep], added[0].Command) {
		keep, added = keep+1, added[1:]
	}
	if st.log = kept; keep < len(kept) {
		st.log, b.room = slices.Clip(kept[:keep]), b.room-keep
	}
	for _, e := range added {
		st.log = append(st.log, raft.Entry{Term: term(e.Term), Index: st.last() + 1, Data: cluster.LabelData(script.Visible(e.Command))})
		b.room -= 1 + len(e.Command)/32
		if b.room < 0 {
			break
		}
	}
	if keep < len(kept) || len(added) > 0 || base < old.snapshot.Index {
		save.From, save.Entries = base+raft.Index(keep)+1, slices.Clip(st.log[keep:])
	}
	return save
}

func labelled(e *raft.Entry, command string) bool {
	text, _ := cluster.Label(e.Data)
	return text == command || text == script.Visible(command)
}

// apply finds an applied command in the log. Its index there is higher if the Raft hides no-ops
// from the service.
func (b *builder) apply(s *server, e *tape.Event) {
	const mostNoOps = 1000
	old := s.last.state
	base := old.snapshot.Index
	done := max(old.applied, base)
	for i := max(index(e.N), done+1); i <= min(old.last(), done+mostNoOps); i++ {
		if labelled(&old.log[i-base-1], e.Text) {
			st := b.edit(s)
			st.applied, st.commit = i, max(st.commit, i)
			s.last.more().applies = append(s.last.more().applies, raft.Apply{Entries: slices.Clip(st.log[done-base : i-base])})
			return
		}
	}
}

func (b *builder) send(s *server, m *tape.Message) {
	f := &flight{from: s.id, to: raft.ID(m.To + 1), planned: time.Duration(m.Latency) * time.Microsecond}
	b.flights = append(b.flights, f)
	if m.RPC == tape.Other || f.to == s.id || m.To >= len(b.servers) {
		return
	}
	if m.Request == tape.None {
		f.message = b.request(s.last.state, m)
	} else if f.message = reply(b.flights[m.Request].message, m); f.message == nil {
		return
	}
	step := b.step(s)
	f.sent, step.sends = step.at, append(step.sends, f)
	if s.noTerm && term(m.Term) > step.state.term {
		b.edit(s).enter(term(m.Term))
		// The stage shows the disk while the server is down.
		step.more().saves = append(step.more().saves, raft.Save{State: raft.HardState{Term: term(m.Term)}})
	}
	b.infer(s, m)
}

// infer takes the leader from a message, and the role if the struct does not have it.
func (b *builder) infer(s *server, m *tape.Message) {
	st := s.last.state
	role, leader := st.role, st.leader
	switch {
	case m.Request != tape.None:
		if m.RPC != tape.RequestVote && b.flights[m.Request].message.MessageTerm() == st.term && (s.noRole || role != raft.Leader) {
			role, leader = raft.Follower, raft.ID(m.To+1)
		}
	case term(m.Term) != st.term || !s.noRole:
	case m.RPC != tape.RequestVote:
		role, leader = raft.Leader, s.id
	case leader == raft.None:
		role = raft.Candidate
	}
	if leader != st.leader {
		b.edit(s).leader = leader
	}
	if role != st.role && s.noRole {
		b.edit(s).role = role
	}
}

func (b *builder) request(st *state, m *tape.Message) raft.Message {
	switch m.RPC {
	case tape.RequestVote:
		return &raft.RequestVote{Term: term(m.Term), LastIndex: index(m.Index), LastTerm: term(m.IndexTerm)}
	case tape.InstallSnapshot:
		return &raft.InstallSnapshot{Term: term(m.Term), LastIndex: index(m.Index), LastTerm: term(m.IndexTerm)}
	}
	a := &raft.AppendEntries{Term: term(m.Term), PrevIndex: index(m.Index), PrevTerm: term(m.IndexTerm), Commit: index(m.Commit)}
	n, from := m.Count(), m.Index-int(st.snapshot.Index)
	if n > 0 && from >= 0 && from <= len(st.log)-n && st.log[from+n-1].Term == term(m.Terms[len(m.Terms)-2]) {
		a.Entries = slices.Clip(st.log[from : from+n])
		return a
	}
	// The tape has only the terms of these entries.
	b.room -= n
	for i := 0; i < len(m.Terms) && b.room >= 0; i += 2 {
		for range m.Terms[i+1] {
			a.Entries = append(a.Entries, raft.Entry{Term: term(m.Terms[i]), Index: a.PrevIndex + raft.Index(len(a.Entries)) + 1})
		}
	}
	return a
}

func reply(request raft.Message, m *tape.Message) raft.Message {
	switch q := request.(type) {
	case *raft.RequestVote:
		return &raft.RequestVoteReply{Term: term(m.Term), Granted: m.OK}
	case *raft.InstallSnapshot:
		return &raft.InstallSnapshotReply{Term: term(m.Term), LastIndex: q.LastIndex, Offset: cluster.Recorded}
	case *raft.AppendEntries:
		r := &raft.AppendEntriesReply{Term: term(m.Term), Success: m.OK, Index: q.PrevIndex, Round: cluster.Recorded}
		if m.OK {
			r.Index += raft.Index(len(q.Entries))
		}
		return r
	}
	return nil
}

func (b *builder) deliver(s *server, f *flight) {
	if b.open = nil; f.message == nil || f.to != s.id || f.arrive != 0 {
		return
	}
	step := b.step(s)
	step.delivered, f.arrive = true, step.at
	if r, ok := f.message.(*raft.RequestVoteReply); ok && r.Granted && r.Term == step.state.term {
		b.edit(s).votes |= 1 << f.from
	}
}
