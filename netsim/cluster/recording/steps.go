package recording

import (
	"bytes"
	"slices"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

func index(n int) raft.Index { return raft.Index(min(max(n, 0), 2*tape.MaxEvents)) }
func term(n int) raft.Term   { return raft.Term(max(n, 0)) }

// enter moves a server to a term.
func (st *state) enter(t raft.Term) {
	if t != st.term {
		st.term = t
		st.role = raft.Follower
		st.vote = raft.None
		st.leader = raft.None
		st.votes = 0
	}
}

func (b *builder) change(s *server, to *tape.State) {
	oldTerm, oldVote := s.state.term, s.state.vote
	st := b.edit(s)
	s.noTerm = to.Term < 0
	s.noRole = to.Role < 0
	s.noCommit = to.Commit < 0
	if !s.noTerm {
		if b.playback.Real() {
			st.term = term(to.Term) // it keeps the Details
		}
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
	st.vote = raft.None
	if to.Vote >= 0 && to.Vote < len(b.servers) {
		st.vote = raft.ID(to.Vote + 1)
	}
	// The tape can have a compaction before the applies of the same instant. The first snapshot of
	// an entry comes from the server's own service, so this server has applied the entry.
	if base := index(to.Base); base > max(b.applied, st.done()) && base <= st.last() && !b.playback.Real() {
		b.applyUpTo(st, base)
	}
	save := b.changeLog(st, to)
	if b.playback.Real() && len(s.saveCounts) == 0 { // the disk may have writes whose end is not recorded
		save = raft.Save{Snapshot: st.snapshot, From: st.snapshot.Index + 1, Entries: slices.Clip(st.log)}
		*b.remarks.add() = remark{kind: tape.Synced, synced: 1}
	}
	if !s.noCommit {
		st.commit = index(to.Commit)
	}
	st.commit = min(st.commit, st.last())
	st.applied = min(st.applied, st.last())
	st.next, st.match = to.Next, to.Match
	if save.Snapshot != nil || save.From != 0 || st.term != oldTerm || st.vote != oldVote {
		save.State = raft.HardState{Term: st.term, Vote: st.vote}
		*b.saves.add() = save
		s.saved++
	}
	if b.playback.Real() {
		s.saveCounts = append(s.saveCounts, s.saved)
	}
	if st.applied < st.snapshot.Index {
		st.applied, b.applied = st.snapshot.Index, max(b.applied, st.snapshot.Index)
		b.applies.add().Snapshot = st.snapshot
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
	for len(added) > 0 && keep < len(kept) && kept[keep].Term == term(added[0].Term) && bytes.Equal(kept[keep].Data, b.entry(added[0], kept[keep].Index).Data) {
		keep, added = keep+1, added[1:]
	}
	st.log = kept
	if keep < len(kept) {
		st.log, b.room = slices.Clip(kept[:keep]), b.room-keep
	}
	for _, e := range added {
		st.log = append(st.log, b.entry(e, st.last()+1))
	}
	if keep < len(kept) || len(added) > 0 || base < old.snapshot.Index {
		save.From, save.Entries = base+raft.Index(keep)+1, slices.Clip(st.log[keep:])
	}
	return save
}

// entry returns the entry of a log at an index.
func (b *builder) entry(e tape.Entry, i raft.Index) raft.Entry {
	made := raft.Entry{Term: term(e.Term), Index: i, Data: b.label(e.Command)}
	if b.playback.Real() && len(made.Data) > 0 {
		made.Kind, made.Data = raft.EntryKind(made.Data[0]), made.Data[1:]
	}
	command, traced := b.proposed[proposal{e, int(i)}]
	if !traced {
		command = b.proposed[proposal{e, 0}]
	}
	if command != nil {
		made.Data = command
	}
	return made
}

// label returns the data of an entry with a command. All logs share it.
func (b *builder) label(command string) []byte {
	if b.room -= 1 + len(command)/textPerEntry; b.room < 0 {
		return nil
	}
	data, known := b.labels[command]
	if !known {
		if b.playback.Real() {
			data = []byte(command)
		} else {
			data = cluster.LabelData(script.Visible(command))
		}
		b.labels[command] = data
	}
	return data
}

// apply finds an applied command in the log. Its index there is higher if the Raft hides no-ops
// from the service.
func (b *builder) apply(s *server, e *tape.Event) {
	if b.playback.Real() {
		if st, i := b.edit(s), index(e.N); i > st.done() && i <= st.last() {
			b.applyUpTo(st, i)
			st.applied = i
		}
		return
	}
	const mostNoOps = 1000
	old, data := s.state, b.label(e.Text)
	first, last := max(index(e.N), old.done()+1), min(old.last(), old.done()+mostNoOps)
	if first > index(e.N) && !s.noCommit {
		last = min(last, old.commit) // a repeated apply must not commit a later entry with an equal command
	}
	for i := first; i <= last; i++ {
		if has := old.log[i-old.snapshot.Index-1].Data; bytes.Equal(has, data) || bytes.Equal(b.labelOf[&has[0]], data) {
			st := b.edit(s)
			b.applyUpTo(st, i)
			st.applied, st.commit = i, max(st.commit, i)
			return
		}
		if (i-first)%16 == 15 { // a comparison costs less than a copy
			b.room -= 1 + len(data)/1024
		}
	}
}

// applyUpTo adds the effect that applies the next entries of a log.
func (b *builder) applyUpTo(st *state, last raft.Index) {
	base := st.snapshot.Index
	b.applies.add().Entries, b.applied = slices.Clip(st.log[st.done()-base:last-base]), max(b.applied, last)
}

func (b *builder) send(s *server, m *tape.Message, duplicate bool) {
	var request *flight
	if m.Request != tape.None {
		request = b.flights.at(row(m.Request))
	}
	badReceiver := raft.ID(m.To+1) == s.id || m.To >= len(b.servers)
	badRequest := request != nil && (request.reply || request.is(tape.Other))
	if m.RPC == tape.Other || s.down || badReceiver || badRequest {
		b.flights.add() // it keeps the numbers of later messages
		return
	}
	b.step(s)
	f := b.flights.add()
	f.from, f.to = uint8(s.id), uint8(m.To+1)
	f.term = term(m.Term)
	f.step, f.latency = b.steps.rows-1, time.Duration(m.Latency)*time.Microsecond
	if request == nil {
		f.rpc = uint8(m.RPC)
		f.index, f.indexTerm = uint32(index(m.Index)), term(m.IndexTerm)
		f.commit = uint32(index(m.Commit))
		if m.RPC == tape.AppendEntries && len(m.Terms) > 0 {
			f.batch = b.batches.rows
			*b.batches.add() = b.entries(s.state, m)
		}
	} else {
		f.rpc = request.rpc
		f.index = request.index
		f.reply = true
		f.ok = m.OK
		if m.OK {
			f.index += uint32(len(*b.batches.at(request.batch)))
		}
	}
	f.copy = duplicate
	if duplicate {
		return // it says nothing about the present state of its sender
	}
	if s.noTerm && f.term > s.state.term {
		b.edit(s).enter(f.term)
		b.saves.add().State.Term = f.term // the stage shows the disk while the server is down
	}
	b.infer(s, m)
}

// infer takes the leader from a message, and the role if the struct does not have it.
func (b *builder) infer(s *server, m *tape.Message) {
	st := s.state
	role, leader := st.role, st.leader
	switch {
	case m.Request != tape.None:
		if m.RPC != tape.RequestVote && b.flights.at(row(m.Request)).term == st.term && (s.noRole || role != raft.Leader) {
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

// entries returns the entries of an AppendEntries, from the log of its sender if that has them.
func (b *builder) entries(st *state, m *tape.Message) (list []raft.Entry) {
	n, from := m.Count(), m.Index-int(st.snapshot.Index)
	if from >= 0 && from <= len(st.log)-n && st.log[from+n-1].Term == term(m.Terms[len(m.Terms)-2]) {
		return slices.Clip(st.log[from : from+n])
	}
	// The tape has only the terms of these entries.
	if b.room -= n; b.room < 0 {
		return nil
	}
	list = make([]raft.Entry, 0, n)
	for i := 0; i < len(m.Terms); i += 2 {
		for range m.Terms[i+1] {
			list = append(list, raft.Entry{Term: term(m.Terms[i]), Index: index(m.Index) + raft.Index(len(list)) + 1})
		}
	}
	return list
}

func (b *builder) deliver(s *server, f *flight) {
	b.open = raft.None
	if raft.ID(f.to) != s.id || f.arrives {
		return
	}
	b.step(s).delivered = true
	f.arrives, f.latency = true, b.now.Sub(b.steps.at(f.step).at)
	if f.is(tape.RequestVote) && f.ok && f.term == s.state.term {
		b.edit(s).votes |= 1 << f.from
	}
}
