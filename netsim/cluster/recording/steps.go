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

// This file turns the events of servers into the states and effects of their steps.

// toIndex and toTerm convert a number from the tape, which may be tape.Unknown or out of range.
func toIndex(n int) raft.Index { return raft.Index(min(max(n, 0), 2*tape.MaxEvents)) }
func toTerm(n int) raft.Term   { return raft.Term(max(n, 0)) }

// enterTerm moves a server to a term.
func (st *state) enterTerm(t raft.Term) {
	if t != st.term {
		st.term = t
		st.role = raft.Follower
		st.vote = raft.None
		st.leader = raft.None
		st.votes = 0
	}
}

// change gives a server a new state from the tape. The tape has no saves, so change derives one from the
// difference to the old state.
func (b *builder) change(s *server, to *tape.State) {
	oldTerm, oldVote := s.state.term, s.state.vote
	st := b.edit(s)
	s.noTerm = to.Term < 0
	s.noRole = to.Role < 0
	s.noCommit = to.Commit < 0

	if !s.noTerm {
		if b.playback.Real() {
			st.term = toTerm(to.Term) // a real server records its leader and its votes, so they need no reset
		} else {
			st.enterTerm(toTerm(to.Term))
		}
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
	base := toIndex(to.Base)
	compactsUnapplied := base > max(b.applied, st.lastAppliedOrCompacted()) && base <= st.last()
	if compactsUnapplied && !b.playback.Real() {
		b.applyUpTo(st, base)
	}
	save := b.changeLog(st, to)
	if b.playback.Real() && len(s.saveCounts) == 0 { // the disk may have writes whose end is not recorded
		save = raft.Save{Snapshot: st.snapshot, From: st.snapshot.Index + 1, Entries: slices.Clip(st.log)}
		*b.remarks.add() = remark{kind: tape.Synced, synced: 1}
	}

	if !s.noCommit {
		st.commit = toIndex(to.Commit)
	}
	st.commit = min(st.commit, st.last())
	st.applied = min(st.applied, st.last())
	st.next, st.match = to.Next, to.Match

	logChanged := save.Snapshot != nil || save.From != 0
	if logChanged || st.term != oldTerm || st.vote != oldVote {
		save.State = raft.HardState{Term: st.term, Vote: st.vote}
		*b.saves.add() = save
		s.saved++
	}
	if b.playback.Real() {
		s.saveCounts = append(s.saveCounts, s.saved)
	}

	if st.applied < st.snapshot.Index { // the service takes over the snapshot
		st.applied = st.snapshot.Index
		b.applied = max(b.applied, st.snapshot.Index)
		b.applies.add().Snapshot = st.snapshot
	}
}

// changeLog updates a log, and returns the save that does the same to the world's disk. The stage
// shows that disk while a server is down.
func (b *builder) changeLog(st *state, to *tape.State) (save raft.Save) {
	old := *st
	base := toIndex(to.Base)
	var kept []raft.Entry // the old entries after the new snapshot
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

	// After a restart, the tape repeats the whole log. Entries that the log already has are no change.
	keep := min(to.Keep, len(kept))
	added := to.Entries
	isSame := func(have raft.Entry, e tape.Entry) bool {
		return have.Term == toTerm(e.Term) && bytes.Equal(have.Data, b.entry(e, have.Index).Data)
	}
	for len(added) > 0 && keep < len(kept) && isSame(kept[keep], added[0]) {
		keep++
		added = added[1:]
	}

	st.log = kept
	if keep < len(kept) {
		st.log = slices.Clip(kept[:keep]) // earlier states share the array, so the next append must copy it
		b.spend(keep)
	}
	for _, e := range added {
		st.log = append(st.log, b.entry(e, st.last()+1))
	}
	if keep < len(kept) || len(added) > 0 || base < old.snapshot.Index {
		save.From = base + raft.Index(keep) + 1
		save.Entries = slices.Clip(st.log[keep:])
	}
	return save
}

// entry returns the entry of a log at an index.
func (b *builder) entry(e tape.Entry, i raft.Index) raft.Entry {
	made := raft.Entry{Term: toTerm(e.Term), Index: i, Data: b.label(e.Command)}
	if b.playback.Real() && len(made.Data) > 0 {
		made.Kind, made.Data = raft.EntryKind(made.Data[0]), made.Data[1:]
	}

	// The entry of a known operation has the data of that operation: see findProposals.
	command, known := b.proposed[proposal{e, int(i)}]
	if !known {
		command = b.proposed[proposal{e, 0}]
	}
	if command != nil {
		made.Data = command
	}
	return made
}

// label returns the data of an entry with a command. All logs share it.
func (b *builder) label(command string) []byte {
	if !b.spend(1 + len(command)/textPerEntry) {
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
		st := b.edit(s)
		if i := toIndex(e.N); i > st.lastAppliedOrCompacted() && i <= st.last() {
			b.applyUpTo(st, i)
			st.applied = i
		}
		return
	}

	const maxNoOps = 1000
	old := s.state
	data := b.label(e.Text)
	first := max(toIndex(e.N), old.lastAppliedOrCompacted()+1)
	last := min(old.last(), old.lastAppliedOrCompacted()+maxNoOps)
	if first > toIndex(e.N) && !s.noCommit {
		last = min(last, old.commit) // a repeated apply must not commit a later entry with an equal command
	}
	for i := first; i <= last; i++ {
		inLog := old.log[i-old.snapshot.Index-1].Data
		// The entry of a known operation has other data than its label. All logs share that data, so its address is a key.
		if bytes.Equal(inLog, data) || bytes.Equal(b.labelOf[&inLog[0]], data) {
			st := b.edit(s)
			b.applyUpTo(st, i)
			st.applied = i
			st.commit = max(st.commit, i)
			return
		}
		const comparisonsPerCopy, bytesPerCopy = 16, 1024 // maxWork counts copies of entries, and a comparison costs less
		if (i-first+1)%comparisonsPerCopy == 0 {
			b.spend(1 + len(data)/bytesPerCopy)
		}
	}
}

// applyUpTo adds the effect that applies the next entries of a log.
func (b *builder) applyUpTo(st *state, last raft.Index) {
	base := st.snapshot.Index
	b.applies.add().Entries = slices.Clip(st.log[st.lastAppliedOrCompacted()-base : last-base])
	b.applied = max(b.applied, last)
}

// send adds a message of a lab. It counts as lost unless a Deliver follows.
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
	f.term = toTerm(m.Term)
	f.step = b.steps.rows - 1
	f.latency = time.Duration(m.Latency) * time.Microsecond
	if request == nil {
		f.rpc = uint8(m.RPC)
		f.index, f.indexTerm = uint32(toIndex(m.Index)), toTerm(m.IndexTerm)
		f.commit = uint32(toIndex(m.Commit))
		if m.RPC == tape.AppendEntries && len(m.Terms) > 0 {
			f.batch = b.batches.rows
			*b.batches.add() = b.entries(s.state, m)
		}
	} else { // a reply of Figure 2 has no index, so it takes that of its request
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
		b.edit(s).enterTerm(f.term)
		b.saves.add().State.Term = f.term // the stage shows the disk while the server is down
	}
	b.infer(s, m)
}

// infer takes the leader from a message that a server sends, and also its role if the lab's code does not show it.
func (b *builder) infer(s *server, m *tape.Message) {
	st := s.state
	role, leader := st.role, st.leader
	switch {
	case m.Request != tape.None: // a reply
		answersLeader := m.RPC != tape.RequestVote && b.flights.at(row(m.Request)).term == st.term
		if answersLeader && (s.noRole || role != raft.Leader) {
			role, leader = raft.Follower, raft.ID(m.To+1)
		}
	case toTerm(m.Term) != st.term || !s.noRole: // the request is of another term, or the role is known
	case m.RPC != tape.RequestVote: // only a leader sends entries and snapshots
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
	// m.Terms has pairs of a term and a number of entries.
	n := m.Count()
	from := m.Index - int(st.snapshot.Index) // position of the first entry in st.log
	withinLog := from >= 0 && from <= len(st.log)-n
	if withinLog && st.log[from+n-1].Term == toTerm(m.Terms[len(m.Terms)-2]) {
		return slices.Clip(st.log[from : from+n])
	}

	// The tape has only the terms of these entries.
	if !b.spend(n) {
		return nil
	}
	list = make([]raft.Entry, 0, n)
	for i := 0; i < len(m.Terms); i += 2 {
		for range m.Terms[i+1] {
			list = append(list, raft.Entry{Term: toTerm(m.Terms[i]), Index: toIndex(m.Index) + raft.Index(len(list)) + 1})
		}
	}
	return list
}

// deliver adds the step in which a server receives a message. Only now is the latency of the message known.
func (b *builder) deliver(s *server, f *flight) {
	b.currentServer = raft.None
	if raft.ID(f.to) != s.id || f.arrives {
		return
	}
	b.step(s).delivered = true
	f.arrives = true
	f.latency = b.now.Sub(b.steps.at(f.step).at)
	if f.is(tape.RequestVote) && f.ok && f.term == s.state.term {
		b.edit(s).votes |= 1 << f.from
	}
}
