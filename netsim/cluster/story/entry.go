package story

import (
	"bytes"
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/internal/rulename"
	"raftarium/netsim/cluster/internal/words"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// entry watches one log entry from its proposal until all members have applied it, or until it is
// lost and no log has it.
type entry struct {
	index raft.Index
	term  raft.Term
	data  []byte
	kv.Command
	// label begins each line if the story has several entries.
	label string

	held       [script.MaxServers + 1]holding // by ID, after the previous event
	duplicates uint64                         // suppressed in the run up to the previous event
	highest    raft.Index                     // last applied index of the run at the previous event
	majority   bool                           // a majority has stored it
	committed  bool
	lost       bool // it conflicts with a committed entry
	applied    bool // on a server
	widely     bool // applied on all servers that ran at one time
	over       bool
}

// holding is the part of a server's state that concerns the entry.
type holding struct {
	logged, stored, applied bool
	// finished means that the server has applied the entry, and that the story expects no write of its disk.
	finished bool
	// differs means that the server has another command with the same index and term.
	differs bool
}

// propose tells of a new entry in the log of a leader.
func propose(t *Teller, r *netsim.Record, by raft.ID, made raft.Entry) *entry {
	t.s.View(&t.view)
	e := &entry{index: made.Index, term: made.Term, data: made.Data, duplicates: t.view.Stats.DuplicatesSuppressed}
	l := t.tell(r, Proposed, by, fmt.Sprintf("%s proposes entry %d in term %d", words.Upper(by), e.index, e.term))
	t.fold = len(t.lines)
	if s := t.view.Server(by); t.view.Playback != nil && (s == nil || !leads(s)) {
		// A wrong follower can put an entry at an index where no leader has it.
		l.Text = fmt.Sprintf("entry %d of term %d first appears on %s", e.index, e.term, words.Upper(by))
		return e
	}
	switch c, ok := command(&made); {
	case ok && c.Client == cluster.GivenClient:
		e.Command, l.Text = c, fmt.Sprintf("entry %d of term %d is in the given logs", e.index, e.term)
		if e.committed = t.view.Ledger.CommittedTerm(e.index) == e.term; e.committed {
			l.explain("It is committed.")
		}
		return e
	case ok:
		e.Command = c
		if t.view.Playback.Lab() {
			l.explain("Its command is " + t.view.Playback.Texts[&made.Data[0]] + ".")
		}
	case made.Kind == raft.EntryConfig:
		l.explain("It is a new configuration.")
	case made.Kind != raft.EntryCommand:
		l.explain("It is the new leader's no-op: its commit also commits the entries of earlier terms.")
	case c.Op.Kind == kv.Expire:
		l.explain("It ends a session.")
	}
	if newest := t.view.Leader(); newest != nil && newest.Raft.Term > e.term {
		l.explain(fmt.Sprintf("%s does not know that %s leads term %d.", words.Upper(by), words.Upper(newest.ID), newest.Raft.Term))
	} else if s := t.view.Server(by); s != nil && !s.Quorum {
		l.explain(words.Upper(by) + " cannot reach a majority." + absent(&t.view))
	}
	return e
}

// observe compares the servers with their state before the event.
func (e *entry) observe(t *Teller, r *netsim.Record, several bool) {
	if several && e.label == "" {
		e.label = fmt.Sprintf("entry %d of term %d: ", e.index, e.term)
	}
	if r.Kind == netsim.Lost && !e.committed && !e.lost {
		e.lose(t, r)
	}
	anywhere := false
	for i := range t.view.Servers {
		s := &t.view.Servers[i]
		e.store(t, r, s)
		anywhere = anywhere || e.held[s.ID].logged || e.held[s.ID].stored
	}
	stats := t.s.Stats()
	if !e.committed { // without a rule, even a lost entry may be committed
		e.decide(t, r, stats.Committed)
	}
	if e.committed {
		e.apply(t, r)
	} else {
		e.over = e.lost && !anywhere
	}
	if e.over && t.view.Playback.Lab() { // wrong code can replace even an entry that all have applied
		e.over = !slices.ContainsFunc(t.view.Servers, func(s cluster.ServerView) bool { return e.committed && s.Raft.Snapshot.Index < e.index })
	}
	e.duplicates, e.highest = stats.DuplicatesSuppressed, stats.Committed
}

// lose tells of lost messages that carry or acknowledge the entry.
func (e *entry) lose(t *Teller, r *netsim.Record) {
	from, to := raft.ID(r.Peer), raft.ID(r.Node)
	switch m := r.Payload.(type) {
	case *raft.AppendEntries:
		for i := range m.Entries {
			if m.Entries[i].Index == e.index && m.Entries[i].Term == e.term && !e.held[to].logged && !e.held[from].differs {
				t.repeat(r, Other, to, fmt.Sprintf("%sthe copy for %s %s", e.label, words.Upper(to), lost(r)))
			}
		}
	case *raft.AppendEntriesReply:
		if m.Success && m.Index >= e.index && e.held[from].logged {
			t.repeat(r, Other, from, fmt.Sprintf("%s%s's acknowledgement %s", e.label, words.Upper(from), lost(r)))
		}
	}
}

// store tells of a server that stores, replaces or forgets the entry.
func (e *entry) store(t *Teller, r *netsim.Record, s *cluster.ServerView) {
	now := &e.held[s.ID]
	old, inLog := *now, s.Raft.Entry(e.index)
	onDisk, compacted := t.s.OnDisk(s.ID, e.index)
	// A snapshot contains the committed entries. The ledger lacks those of which a recording has no apply.
	known := t.view.Ledger.CommittedTerm(e.index)
	presumed := known == 0 && (e.committed || old.logged)
	inSnapshot := (compacted || s.Raft.Snapshot.Index >= e.index) && (e.committed || !e.lost) && (known == e.term || presumed)
	sameTerm := inLog != nil && inLog.Term == e.term
	if sameTerm {
		now.differs = !bytes.Equal(inLog.Data, e.data)
	} else if onDisk != e.term && !inSnapshot {
		now.differs = false
	}
	now.logged = !now.differs && (sameTerm || inSnapshot)
	inStoredSnapshot := compacted && inSnapshot
	now.stored = !now.differs && (onDisk == e.term || inStoredSnapshot)
	switch {
	case now.differs && !old.differs:
		e.differ(t, r, s, old.logged)
	case now.stored && !old.stored:
		e.count(t, r, s, compacted)
	case old.stored && !now.stored:
		text := " removes it"
		if onDisk != 0 {
			text = fmt.Sprintf(" replaces it by an entry of term %d", onDisk)
		}
		if l := t.tell(r, Dropped, s.ID, e.label+words.Upper(s.ID)+text); e.committed {
			l.explain("The entry was committed.")
		}
	case old.logged && !now.logged && !now.stored:
		t.tell(r, Dropped, s.ID, e.label+words.Upper(s.ID)+" loses it before its disk has it")
	}
}

// differ tells of a server with another command at the entry's index and term.
func (e *entry) differ(t *Teller, r *netsim.Record, s *cluster.ServerView, replaces bool) {
	text := " has another entry with the same index and term"
	if replaces {
		text = " replaces it by another entry of the same term"
	}
	l := t.tell(r, Dropped, s.ID, e.label+words.Upper(s.ID)+text)
	if other, ok := cluster.Label(s.Raft.Entry(e.index).Data); ok {
		if own, ok := cluster.Label(e.data); ok {
			l.explain(fmt.Sprintf("Its command is %s, not %s.", other, own))
		}
	}
	if l.explain("In Raft, index and term determine the command (§5.3)."); replaces && e.committed {
		l.explain("The entry was committed.")
	}
}

// count tells of a new copy on a disk, with the number of voters that have one.
func (e *entry) count(t *Teller, r *netsim.Record, s *cluster.ServerView, compacted bool) {
	t.s.View(&t.view)
	v := &t.view
	copies := func(ids []raft.ID) (n int) {
		for _, id := range ids {
			if int(id) < len(e.held) && e.held[id].stored {
				n++
			}
		}
		return n
	}
	voters, old := v.Config.Voters, v.Config.Outgoing
	share := fmt.Sprintf("%d of %d", copies(voters), len(voters))
	if s.Standing == cluster.Learner || s.Standing == cluster.Outside {
		share = "not a voter"
	} else if len(old) > 0 {
		share += fmt.Sprintf(" new voters, %d of %d old ones", copies(old), len(old))
	}
	l := t.tell(r, Stored, s.ID, fmt.Sprintf("%sstored on %s (%s)", e.label, words.Upper(s.ID), share))
	if compacted {
		l.explain("It is part of a snapshot.")
	}
	lacksOldMajority := len(old) > 0 && copies(old) < raft.Quorum(len(old))
	if e.majority || copies(voters) < raft.Quorum(len(voters)) || lacksOldMajority {
		return
	}
	e.majority = true
	if leader := v.Leader(); !e.committed && leader != nil && leader.Raft.Term > e.term &&
		!slices.Contains(v.Without, rulename.CurrentTermCommit) {
		l.explain(fmt.Sprintf("A majority has the entry, but it is not committed: it is of term %d, and %s leads term %d.", e.term, words.Upper(leader.ID), leader.Raft.Term))
	}
}

// decide tells of the commit, or that the entry is lost. highest is the last applied index.
func (e *entry) decide(t *Teller, r *netsim.Record, highest raft.Index) {
	for i := range t.view.Servers {
		s := &t.view.Servers[i]
		if !s.Up || s.Raft.Commit < e.index || !e.held[s.ID].logged {
			continue
		}
		e.committed = true
		l := t.tell(r, Committed, s.ID, e.label+"committed"+by(r))
		if e.lost {
			l.explain("This contradicts the earlier commit.")
		}
		if last := s.Raft.Entry(s.Raft.Commit); last != nil && last.Index > e.index {
			l.explain(fmt.Sprintf("%s commits entry %d of term %d, and with it all earlier entries.", words.Upper(s.ID), last.Index, last.Term))
		}
		if why := t.s.CommitReason(s.ID); why != "" {
			l.explain(fmt.Sprintf("Entry %d commits because %s.", s.Raft.Commit, why))
		}
		return
	}
	if e.lost {
		return
	}
	for i := range t.view.Servers {
		s := &t.view.Servers[i]
		if other := s.Raft.Entry(e.index); e.held[s.ID].differs && s.Up && s.Raft.Commit >= e.index && other != nil && other.Term == e.term {
			e.lost = true
			t.tell(r, Dropped, s.ID, fmt.Sprintf("%slost, because %s commits the other entry of term %d", e.label, words.Upper(s.ID), e.term))
			return
		}
	}
	// Terms never decrease along a log, so a later term at a lower index also excludes the entry.
	at := min(e.index, highest)
	term := t.view.Ledger.CommittedTerm(at)
	replaced := at == e.index && term != 0 && term != e.term
	if term > e.term || replaced {
		e.lost = true
		t.tell(r, Dropped, actor(r), fmt.Sprintf("%slost, because an entry of term %d is committed at index %d", e.label, term, at))
	}
}

// by returns the reply or the write that led to a commit.
func by(r *netsim.Record) string {
	switch r.Payload.(type) {
	case *raft.AppendEntriesReply, *raft.InstallSnapshotReply:
		return fmt.Sprintf(" by %s's reply", words.Upper(raft.ID(r.Peer)))
	}
	if r.Kind == netsim.Written {
		return fmt.Sprintf(" by a write to %s's disk", words.Upper(raft.ID(r.Node)))
	}
	return ""
}

// apply tells of the first server that applies the entry, of the last one that runs, and of those
// that return later.
//
// A follower that gets a committed entry applies it while its disk still writes. Its line waits for the disk,
// because "applied on all" before "stored on S5" reads like a mistake.
func (e *entry) apply(t *Teller, r *netsim.Record) {
	var newest *cluster.ServerView
	verb := "applied"
	var running, behind, missing int
	for i := range t.view.Servers {
		s := &t.view.Servers[i]
		h := &e.held[s.ID]
		appliesNow := !h.applied && h.logged && s.Up && s.Raft.Applied >= e.index
		h.applied = h.applied || appliesNow
		awaitsDisk := e.majority && !h.stored // without a majority of disks, the servers save nothing
		finishesNow := !h.finished && h.applied && !awaitsDisk
		h.finished = h.finished || finishesNow
		if finishesNow || (appliesNow && !e.applied) {
			newest = s
		}
		if finishesNow && !appliesNow {
			verb = "stored and applied"
		}

		switch {
		case s.Standing == cluster.Outside:
		case s.Up && !h.finished:
			behind++
		case s.Up:
			running++
		}
		if s.Standing != cluster.Outside && !(h.applied && h.stored) {
			missing++
		}
	}

	e.over = missing == 0
	switch {
	case newest == nil:
		return
	case !e.applied:
		e.result(t, t.tell(r, Applied, newest.ID, e.label+"applied on "+words.Upper(newest.ID)), newest)
	case e.widely, behind == 0 && running < 2:
		t.tell(r, Applied, newest.ID, e.label+verb+" on "+words.Upper(newest.ID))
	case behind == 0:
		t.tell(r, Applied, newest.ID, fmt.Sprintf("%s%s on all %d servers that run", e.label, verb, running))
	}
	e.applied, e.widely = true, e.widely || behind == 0
}

// result adds the outcome of a write to the line of the first server that applies it.
func (e *entry) result(t *Teller, l *Line, s *cluster.ServerView) {
	t.s.View(&t.view)
	if !e.Op.Kind.Writes() {
		return
	}
	for _, k := range s.KV.Keys {
		if k.Key == e.Op.Key && s.KV.Applied == e.index {
			l.Text += fmt.Sprintf(": %s = %q", tail(script.Visible(k.Key)), tail(string(k.Value)))
		}
	}
	v := &t.view
	if x := v.Service.Find(e.Client, e.Seq); x != nil && x.Index == e.index && !x.Wrote() {
		l.explain(fmt.Sprintf("The value is not %q, so the entry changes nothing.", tail(e.Op.Old)))
	}
	judge, ok := v.Ledger.(*check.Judge)
	if !ok || v.Playback != nil {
		return
	}
	first := judge.FirstEntry(e.Client, e.Seq)
	// With several entries in one event, the counter decides only if it counts all or none.
	applied, skipped := uint64(v.Stats.Committed-e.highest), v.Stats.DuplicatesSuppressed-e.duplicates
	switch {
	case first == 0 || first >= e.index:
		if applied > 0 && skipped == applied {
			l.explain("The session table skips the entry.")
		}
	case v.Verdict.ExactlyOnce || skipped == applied:
		l.explain(fmt.Sprintf("The entry is a duplicate of entry %d and changes nothing.", first))
	case skipped == 0 && slices.ContainsFunc(v.Verdict.Violations, func(x check.Violation) bool { return x.Event == l.Event && x.Property == check.ExactlyOnce }):
		l.explain(fmt.Sprintf("The entry is a duplicate of entry %d, but it is not skipped.", first))
	}
}
