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
// lost and no log has it. After each event, it compares each server with its previous state, and tells
// of the changes: a copy is stored or replaced, the entry is committed or lost, and it is applied.
type entry struct {
	index raft.Index
	term  raft.Term
	data  []byte
	kv.Command
	// label begins each line if the story has several entries.
	label string

	servers      [script.MaxServers + 1]entryOnServer // by ID, after the previous event
	duplicates   uint64                               // suppressed in the run up to the previous event
	lastApplied  raft.Index                           // last applied index of the run at the previous event
	onMajority   bool                                 // a majority has stored it
	committed    bool
	lost         bool // it conflicts with a committed entry
	applied      bool // on a server
	appliedOnAll bool // on all servers that ran at one time
	over         bool // there is nothing more to tell
}

// entryOnServer is the part of a server's state that concerns the entry.
type entryOnServer struct {
	logged  bool // the log in memory has the entry, or the snapshot does
	stored  bool // the disk has it
	applied bool
	// finished means that the server has applied the entry, and that the story expects no write of its disk.
	finished bool
	// differs means that the server has another command with the same index and term.
	differs bool
}

// tellProposal tells of a new entry in the log of a leader.
func tellProposal(t *Teller, r *netsim.Record, leader raft.ID, proposed raft.Entry) *entry {
	t.session.View(&t.view)
	e := &entry{index: proposed.Index, term: proposed.Term, data: proposed.Data, duplicates: t.view.Stats.DuplicatesSuppressed}
	l := t.tell(r, Proposed, leader, fmt.Sprintf("%s proposes entry %d in term %d", words.Upper(leader), e.index, e.term))
	t.firstRepeatable = len(t.lines)
	if s := t.view.Server(leader); t.view.Playback != nil && (s == nil || !leads(s)) {
		// A wrong follower can put an entry at an index where no leader has it.
		l.Text = fmt.Sprintf("entry %d of term %d first appears on %s", e.index, e.term, words.Upper(leader))
		return e
	}

	switch c, ok := command(&proposed); {
	case ok && c.Client == cluster.GivenClient:
		e.Command = c
		l.Text = fmt.Sprintf("entry %d of term %d is in the given logs", e.index, e.term)
		e.committed = t.view.Ledger.CommittedTerm(e.index) == e.term
		if e.committed {
			l.explain("It is committed.")
		}
		return e
	case ok:
		e.Command = c
		if t.view.Playback.Lab() {
			l.explain("Its command is " + t.view.Playback.Texts[&proposed.Data[0]] + ".")
		}
	case proposed.Kind == raft.EntryConfig:
		l.explain("It is a new configuration.")
	case proposed.Kind != raft.EntryCommand:
		l.explain("It is the new leader's no-op: its commit also commits the entries of earlier terms.")
	case c.Op.Kind == kv.Expire:
		l.explain("It ends a session.")
	}

	if newest := t.view.Leader(); newest != nil && newest.Raft.Term > e.term {
		l.explain(fmt.Sprintf("%s does not know that %s leads term %d.", words.Upper(leader), words.Upper(newest.ID), newest.Raft.Term))
	} else if s := t.view.Server(leader); s != nil && !s.Quorum {
		l.explain(words.Upper(leader) + " cannot reach a majority." + absentServers(&t.view))
	}
	return e
}

// observe compares the servers with their state before the event. several says that the story has further entries.
func (e *entry) observe(t *Teller, r *netsim.Record, several bool) {
	if several && e.label == "" {
		e.label = fmt.Sprintf("entry %d of term %d: ", e.index, e.term)
	}
	if r.Kind == netsim.Lost && !e.committed && !e.lost {
		e.tellLostMessage(t, r)
	}

	anywhere := false // a log or a disk has the entry
	for i := range t.view.Servers {
		s := &t.view.Servers[i]
		e.watchCopy(t, r, s)
		anywhere = anywhere || e.servers[s.ID].logged || e.servers[s.ID].stored
	}

	stats := t.session.Stats()
	if !e.committed { // without a rule, even a lost entry may be committed
		e.watchCommit(t, r, stats.Committed)
	}
	if e.committed {
		e.watchApply(t, r)
	} else {
		e.over = e.lost && !anywhere
	}
	if e.over && t.view.Playback.Lab() { // wrong code can replace even an entry that all have applied
		mayReplace := func(s cluster.ServerView) bool { return e.committed && s.Raft.Snapshot.Index < e.index }
		e.over = !slices.ContainsFunc(t.view.Servers, mayReplace)
	}

	e.duplicates = stats.DuplicatesSuppressed
	e.lastApplied = stats.Committed
}

// tellLostMessage tells of lost messages that carry or acknowledge the entry.
func (e *entry) tellLostMessage(t *Teller, r *netsim.Record) {
	from, to := raft.ID(r.Peer), raft.ID(r.Node)
	switch m := r.Payload.(type) {
	case *raft.AppendEntries:
		for i := range m.Entries {
			isEntry := m.Entries[i].Index == e.index && m.Entries[i].Term == e.term && !e.servers[from].differs
			if isEntry && !e.servers[to].logged {
				t.tellRepeated(r, Other, to, fmt.Sprintf("%sthe copy for %s %s", e.label, words.Upper(to), lossText(r)))
			}
		}
	case *raft.AppendEntriesReply:
		if m.Success && m.Index >= e.index && e.servers[from].logged {
			t.tellRepeated(r, Other, from, fmt.Sprintf("%s%s's acknowledgement %s", e.label, words.Upper(from), lossText(r)))
		}
	}
}

// watchCopy tells of a server that stores, replaces or forgets the entry.
func (e *entry) watchCopy(t *Teller, r *netsim.Record, s *cluster.ServerView) {
	now := &e.servers[s.ID]
	old := *now
	inLog := s.Raft.Entry(e.index)
	termOnDisk, compacted := t.session.OnDisk(s.ID, e.index)

	// A snapshot contains the committed entries, so it has this one if no other was committed at its index.
	// The ledger lacks the entries of which a recording has no apply.
	committedTerm := t.view.Ledger.CommittedTerm(e.index)
	presumedCommitted := committedTerm == 0 && (e.committed || old.logged)
	coversIndex := compacted || s.Raft.Snapshot.Index >= e.index
	excluded := e.lost && !e.committed
	inSnapshot := coversIndex && !excluded && (committedTerm == e.term || presumedCommitted)

	sameTerm := inLog != nil && inLog.Term == e.term
	if sameTerm {
		now.differs = !bytes.Equal(inLog.Data, e.data)
	} else if termOnDisk != e.term && !inSnapshot {
		now.differs = false
	}
	now.logged = !now.differs && (sameTerm || inSnapshot)
	inStoredSnapshot := compacted && inSnapshot
	now.stored = !now.differs && (termOnDisk == e.term || inStoredSnapshot)

	switch {
	case now.differs && !old.differs:
		e.tellOtherCommand(t, r, s, old.logged)
	case now.stored && !old.stored:
		e.tellStored(t, r, s, compacted)
	case old.stored && !now.stored:
		text := " removes it"
		if termOnDisk != 0 {
			text = fmt.Sprintf(" replaces it by an entry of term %d", termOnDisk)
		}
		l := t.tell(r, Dropped, s.ID, e.label+words.Upper(s.ID)+text)
		if e.committed {
			l.explain("The entry was committed.")
		}
	case old.logged && !now.logged && !now.stored:
		t.tell(r, Dropped, s.ID, e.label+words.Upper(s.ID)+" loses it before its disk has it")
	}
}

// tellOtherCommand tells of a server with another command at the entry's index and term.
func (e *entry) tellOtherCommand(t *Teller, r *netsim.Record, s *cluster.ServerView, replaces bool) {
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
	l.explain("In Raft, index and term determine the command (§5.3).")
	if replaces && e.committed {
		l.explain("The entry was committed.")
	}
}

// tellStored tells of a new copy on a disk, with the number of voters that have one.
func (e *entry) tellStored(t *Teller, r *netsim.Record, s *cluster.ServerView, compacted bool) {
	t.session.View(&t.view)
	v := &t.view
	copies := func(ids []raft.ID) (n int) {
		for _, id := range ids {
			if int(id) < len(e.servers) && e.servers[id].stored {
				n++
			}
		}
		return n
	}
	voters := v.Config.Voters
	old := v.Config.Outgoing // the old voters of a joint configuration
	countText := fmt.Sprintf("%d of %d", copies(voters), len(voters))
	if s.Standing == cluster.Learner || s.Standing == cluster.Outside {
		countText = "not a voter"
	} else if len(old) > 0 {
		countText += fmt.Sprintf(" new voters, %d of %d old ones", copies(old), len(old))
	}
	l := t.tell(r, Stored, s.ID, fmt.Sprintf("%sstored on %s (%s)", e.label, words.Upper(s.ID), countText))
	if compacted {
		l.explain("It is part of a snapshot.")
	}

	lacksOldMajority := len(old) > 0 && copies(old) < raft.Quorum(len(old))
	if e.onMajority || copies(voters) < raft.Quorum(len(voters)) || lacksOldMajority {
		return
	}
	e.onMajority = true

	// A leader commits only an entry of its own term by counting copies (§5.4.2).
	leader := v.Leader()
	hasLaterLeader := leader != nil && leader.Raft.Term > e.term
	if !e.committed && hasLaterLeader && !slices.Contains(v.Without, rulename.CurrentTermCommit) {
		l.explain(fmt.Sprintf("A majority has the entry, but that does not commit it: it is of term %d, and %s leads term %d.", e.term, words.Upper(leader.ID), leader.Raft.Term))
	}
}

// watchCommit tells of the commit, or of another commit that excludes the entry. Servers in a minority may still
// store it after that. lastApplied is the last applied index of the run.
func (e *entry) watchCommit(t *Teller, r *netsim.Record, lastApplied raft.Index) {
	for i := range t.view.Servers {
		s := &t.view.Servers[i]
		if !s.Up || s.Raft.Commit < e.index || !e.servers[s.ID].logged {
			continue
		}
		e.committed = true
		l := t.tell(r, Committed, s.ID, e.label+"committed"+commitCause(r))
		if e.lost {
			l.explain("This contradicts the earlier commit.")
		}
		if last := s.Raft.Entry(s.Raft.Commit); last != nil && last.Index > e.index {
			l.explain(fmt.Sprintf("%s commits entry %d of term %d, and with it all earlier entries.", words.Upper(s.ID), last.Index, last.Term))
		}
		if why := t.session.CommitReason(s.ID); why != "" {
			l.explain(fmt.Sprintf("Entry %d commits because %s.", s.Raft.Commit, why))
		}
		return
	}

	if e.lost {
		return
	}
	for i := range t.view.Servers {
		s := &t.view.Servers[i]
		other := s.Raft.Entry(e.index)
		hasOther := e.servers[s.ID].differs && other != nil && other.Term == e.term
		if hasOther && s.Up && s.Raft.Commit >= e.index {
			e.lost = true
			t.tell(r, Dropped, s.ID, fmt.Sprintf("%sRaft can never commit it, because %s commits the other entry of term %d", e.label, words.Upper(s.ID), e.term))
			return
		}
	}

	// Terms never decrease along a log, so a later term at a lower index also excludes the entry.
	at := min(e.index, lastApplied)
	term := t.view.Ledger.CommittedTerm(at)
	replaced := at == e.index && term != 0 && term != e.term
	if term > e.term || replaced {
		e.lost = true
		t.tell(r, Dropped, actor(r), fmt.Sprintf("%sRaft can never commit it, because an entry of term %d is committed at index %d", e.label, term, at))
	}
}

// commitCause names the reply or the write that led to a commit, or returns "".
func commitCause(r *netsim.Record) string {
	switch r.Payload.(type) {
	case *raft.AppendEntriesReply, *raft.InstallSnapshotReply:
		return fmt.Sprintf(" by %s's reply", words.Upper(raft.ID(r.Peer)))
	}
	if r.Kind == netsim.Written {
		return fmt.Sprintf(" by a write to %s's disk", words.Upper(raft.ID(r.Node)))
	}
	return ""
}

// watchApply tells of the first server that applies the entry, of the last one that runs, and of those
// that return later.
//
// A follower that gets a committed entry applies it while its disk still writes. Its line waits for the disk,
// because "applied on all" before "stored on S5" reads like a mistake.
func (e *entry) watchApply(t *Teller, r *netsim.Record) {
	var newest *cluster.ServerView // the server of the line, if this event gets one
	verb := "applied"
	var finishedCount, behind int // the running members that have finished, and the other running ones
	var missing int               // the members that must still store or apply the entry, also those that are down
	for i := range t.view.Servers {
		s := &t.view.Servers[i]
		state := &e.servers[s.ID]
		appliesNow := !state.applied && state.logged && s.Up && s.Raft.Applied >= e.index
		state.applied = state.applied || appliesNow
		awaitsDisk := e.onMajority && !state.stored // without a majority of disks, the servers save nothing
		finishesNow := !state.finished && state.applied && !awaitsDisk
		state.finished = state.finished || finishesNow
		if finishesNow || (appliesNow && !e.applied) {
			newest = s
		}
		if finishesNow && !appliesNow {
			verb = "stored and applied"
		}

		switch {
		case s.Standing == cluster.Outside:
		case s.Up && !state.finished:
			behind++
		case s.Up:
			finishedCount++
		}
		if s.Standing != cluster.Outside && !(state.applied && state.stored) {
			missing++
		}
	}

	e.over = missing == 0
	switch {
	case newest == nil:
		return
	case !e.applied:
		e.addResult(t, t.tell(r, Applied, newest.ID, e.label+"applied on "+words.Upper(newest.ID)), newest)
	case e.appliedOnAll, behind == 0 && finishedCount < 2:
		t.tell(r, Applied, newest.ID, e.label+verb+" on "+words.Upper(newest.ID))
	case behind == 0:
		t.tell(r, Applied, newest.ID, fmt.Sprintf("%s%s on all %d servers that run", e.label, verb, finishedCount))
	}
	e.applied = true
	e.appliedOnAll = e.appliedOnAll || behind == 0
}

// addResult adds the outcome of a write to the line of the first server that applies it.
func (e *entry) addResult(t *Teller, l *Line, s *cluster.ServerView) {
	t.session.View(&t.view)
	if !e.Op.Kind.Writes() {
		return
	}
	for _, k := range s.KV.Keys {
		if k.Key == e.Op.Key && s.KV.Applied == e.index {
			l.Text += fmt.Sprintf(": %s = %q", shortValue(script.Visible(k.Key)), shortValue(string(k.Value)))
		}
	}
	v := &t.view
	if x := v.Service.Find(e.Client, e.Seq); x != nil && x.Index == e.index && !x.Wrote() {
		l.explain(fmt.Sprintf("The value is not %q, so the entry changes nothing.", shortValue(e.Op.Old)))
	}
	judge, ok := v.Ledger.(*check.Judge)
	if !ok || v.Playback != nil {
		return
	}

	first := judge.FirstEntry(e.Client, e.Seq)
	// The run counts skipped duplicates, but does not say which entries they are. So if this event has applied
	// several entries, the count tells about this one only if it covers all of them or none.
	applied := uint64(v.Stats.Committed - e.lastApplied)
	skipped := v.Stats.DuplicatesSuppressed - e.duplicates
	repeatsWrite := func(x check.Violation) bool { return x.Event == l.Event && x.Property == check.ExactlyOnce }
	switch {
	case first == 0 || first >= e.index:
		if applied > 0 && skipped == applied {
			l.explain("The session table skips the entry.")
		}
	case v.Verdict.ExactlyOnce || skipped == applied:
		l.explain(fmt.Sprintf("The entry is a duplicate of entry %d and changes nothing.", first))
	case skipped == 0 && slices.ContainsFunc(v.Verdict.Violations, repeatsWrite):
		l.explain(fmt.Sprintf("The entry is a duplicate of entry %d, but it is not skipped.", first))
	}
}
