package story

import (
	"cmp"
	"fmt"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// entry follows a log entry from its proposal until every member has applied it, or until it's lost and gone from every
// log. After each event it updates copies, fate and applies, in that order, and reports what changed.
type entry struct {
	entryInfo

	copies  replicas // which servers have the entry
	fate    fate     // whether it is committed or lost
	applies applies  // which servers have applied it, once it is committed

	before counters // totals as of the previous event
	over   bool     // there is nothing more to report
}

// entryInfo identifies the entry being followed.
type entryInfo struct {
	index      raft.Index
	term       raft.Term
	data       []byte
	kv.Command        // zero unless the entry holds a client operation
	label      string // line prefix, used if the explanation covers several entries
}

// showLabel makes all further lines name the entry.
func (e *entry) showLabel() {
	if e.label == "" {
		e.label = fmt.Sprintf("entry %d of term %d: ", e.index, e.term)
	}
}

// mayBeReplacedBy reports whether the entry is uncommitted, and missing from the given leader's log.
func (e *entry) mayBeReplacedBy(leader raft.ID) bool {
	return !e.fate.committed && !e.copies.on[leader].logged
}

// tellProposal reports a new entry in a leader's log, and returns its tracker.
func tellProposal(t *Teller, r *netsim.Record, leader raft.ID, proposed raft.Entry) *entry {
	t.completeView() // only the clients and node statuses are up to date so far
	e := &entry{entryInfo: entryInfo{index: proposed.Index, term: proposed.Term, data: proposed.Data}}
	e.copies = replicas{entry: &e.entryInfo, fate: &e.fate}
	e.applies = applies{entry: &e.entryInfo, copies: &e.copies}
	e.before.skipped = t.view.Stats.DuplicatesSuppressed

	// In a recording, a buggy follower can put an entry at an index where no leader has it.
	s := t.view.Server(leader)
	onFollower := t.view.Playback != nil && !s.Leads()
	if c, ok := clientCommand(&proposed); ok && !onFollower {
		e.Command = c
	}

	switch {
	case onFollower:
		t.tell(r, Proposed, leader, fmt.Sprintf("entry %d of term %d first appears on %s", e.index, e.term, words.Upper(leader)))
	case e.Client == cluster.GivenClient:
		l := t.tell(r, Proposed, leader, fmt.Sprintf("entry %d of term %d is in the given logs", e.index, e.term))
		if t.view.Ledger.CommittedTerm(e.index) == e.term {
			e.fate.committed = true
			l.explain("It is committed.")
		}
	default:
		l := t.tell(r, Proposed, leader, fmt.Sprintf("%s proposes entry %d in term %d", words.Upper(leader), e.index, e.term))
		e.explainProposal(&t.view, l, leader, proposed.Kind)
	}
	t.firstRepeatable = len(t.lines)
	return e
}

// explainProposal says what the entry contains, and why its leader may fail to commit it.
func (e *entry) explainProposal(v *cluster.View, l *Line, leader raft.ID, kind raft.EntryKind) {
	switch {
	case kind == raft.EntryConfig:
		l.explain("It is a new configuration.")
	case kind != raft.EntryCommand:
		l.explain("It is the new leader's no-op, an empty entry. Committing it also commits any older entries in the leader's log.")
	case e.Client == 0: // not a client operation
		if c, _ := kv.DecodeCommand(e.data); c.Op.Kind == kv.Expire {
			l.explain("It ends a session.")
		}
	case v.Playback.Lab():
		// All copies of an entry share the same data, so a recording keys the text by its address.
		l.explain("Its command is " + v.Playback.Texts[&e.data[0]] + ".")
	}

	if newest := v.Leader(); newest != nil && newest.Raft.Term > e.term {
		l.explain(fmt.Sprintf("%s does not know that %s leads term %d.", words.Upper(leader), words.Upper(newest.ID), newest.Raft.Term))
	} else if s := v.Server(leader); s != nil && !s.Quorum {
		l.explain(words.Upper(leader) + " cannot reach a majority." + absentServers(v))
	}
}

// observe compares the servers with their state before the event.
func (e *entry) observe(t *Teller, r *netsim.Record) {
	if r.Kind == netsim.Lost && e.fate.isOpen() {
		e.tellLostMessage(t, r)
	}
	for i := range t.view.Servers {
		e.copies.watch(t, r, &t.view.Servers[i])
	}

	stats := t.session.Stats()
	e.watchFate(t, r, stats.Committed)
	if e.fate.committed {
		e.applies.watch(t, r, e.before)
	}

	e.over = e.isComplete(&t.view)
	e.before = counters{applied: stats.Committed, skipped: stats.DuplicatesSuppressed}
}

// isComplete reports whether nothing more can happen to the entry.
func (e *entry) isComplete(v *cluster.View) bool {
	if e.fate.isOpen() {
		return false
	}
	for i := range v.Servers {
		s := &v.Servers[i]
		held := e.copies.on[s.ID]
		if !e.fate.committed {
			if held.logged || held.stored {
				return false
			}
			continue
		}

		done := held.stored && e.applies.on[s.ID] != notApplied
		lags := s.Standing != cluster.Outside && !done
		mayReplace := v.Playback.Lab() && s.Raft.Snapshot.Index < e.index // buggy code can overwrite even applied entries
		if lags || mayReplace {
			return false
		}
	}
	return true
}

// tellLostMessage reports lost messages that carry or acknowledge the entry.
func (e *entry) tellLostMessage(t *Teller, r *netsim.Record) {
	from, to := raft.ID(r.Peer), raft.ID(r.Node)
	switch m := r.Payload.(type) {
	case *raft.AppendEntries:
		for i := range m.Entries {
			isEntry := m.Entries[i].Index == e.index && m.Entries[i].Term == e.term && !e.copies.on[from].differs
			if isEntry && !e.copies.on[to].logged {
				t.tellRepeated(r, Other, to, fmt.Sprintf("%sthe copy for %s %s", e.label, words.Upper(to), lossText(r)))
			}
		}
	case *raft.AppendEntriesReply:
		if m.Success && m.Index >= e.index && e.copies.on[from].logged {
			t.tellRepeated(r, Other, from, fmt.Sprintf("%s%s's acknowledgement %s", e.label, words.Upper(from), lossText(r)))
		}
	}
}

// fate is an entry's outcome. Its flags are never cleared. A correct Raft sets at most one, but with a rule off, a lost
// entry may still be committed.
type fate struct {
	committed bool
	lost      bool // it conflicts with a committed entry; servers in a minority may still store it
}

func (f fate) isOpen() bool { return !f.committed && !f.lost }

// watchFate reports the entry's commit, or a conflicting commit that rules it out. lastApplied is the highest index
// that any server has applied.
func (e *entry) watchFate(t *Teller, r *netsim.Record, lastApplied raft.Index) {
	if e.fate.committed {
		return
	}
	if s := e.committer(&t.view); s != nil {
		e.fate.committed = true
		e.tellCommit(t, r, s)
		return
	}

	if e.fate.lost {
		return
	}
	if reason, server := e.whyLost(&t.view, lastApplied); reason != "" {
		e.fate.lost = true
		t.tell(r, Dropped, cmp.Or(server, actor(r)), e.label+"Raft can never commit it, because "+reason)
	}
}

// committer returns a server that has the entry and counts it as committed, or nil.
func (e *entry) committer(v *cluster.View) *cluster.ServerView {
	for i := range v.Servers {
		if s := &v.Servers[i]; s.Up && s.Raft.Commit >= e.index && e.copies.on[s.ID].logged {
			return s
		}
	}
	return nil
}

func (e *entry) tellCommit(t *Teller, r *netsim.Record, s *cluster.ServerView) {
	l := t.tell(r, Committed, s.ID, e.label+"committed"+commitCause(r))
	if e.fate.lost {
		l.explain("This contradicts the earlier commit.")
	}
	if last := s.Raft.Entry(s.Raft.Commit); last != nil && last.Index > e.index {
		l.explain(fmt.Sprintf("%s commits entry %d of term %d, and with it all earlier entries.", words.Upper(s.ID), last.Index, last.Term))
	}
	if why := t.session.CommitReason(s.ID); why != "" {
		l.explain(fmt.Sprintf("Entry %d commits because %s.", s.Raft.Commit, why))
	}

	// A leader that commits its own removal steps down afterwards, but the step-down is already in the lines.
	last := len(t.lines) - 1
	if earlier := t.lines[last-1]; earlier.Event == r.ID && earlier.Kind == Stopped && commitCause(r) != "" {
		t.lines[last-1], t.lines[last] = t.lines[last], earlier
	}
}

// commitCause names the reply or the write that led to a commit, or returns "".
func commitCause(r *netsim.Record) string {
	switch r.Payload.(type) {
	case *raft.AppendEntriesReply, *raft.InstallSnapshotReply:
		return fmt.Sprintf(" when %s's reply arrives", words.Upper(raft.ID(r.Peer)))
	}
	if r.Kind == netsim.Written {
		return fmt.Sprintf(" when %s's disk write completes", words.Upper(raft.ID(r.Node)))
	}
	return ""
}

// whyLost describes a commit that rules out the entry, or returns "". server is None unless the reason names one.
func (e *entry) whyLost(v *cluster.View, lastApplied raft.Index) (reason string, server raft.ID) {
	for i := range v.Servers {
		s := &v.Servers[i]
		other := s.Raft.Entry(e.index)
		hasOtherCommand := e.copies.on[s.ID].differs && other != nil && other.Term == e.term
		if hasOtherCommand && s.Up && s.Raft.Commit >= e.index {
			return fmt.Sprintf("%s commits the other entry of term %d", words.Upper(s.ID), e.term), s.ID
		}
	}

	// Terms never decrease along a log. So entry 5 of term 2 is lost as soon as entry 4 of term 3 is committed.
	at := min(e.index, lastApplied)
	term := v.Ledger.CommittedTerm(at)
	replaced := at == e.index && term != 0 && term != e.term
	if term > e.term || replaced {
		return fmt.Sprintf("an entry of term %d is committed at index %d", term, at), raft.None
	}
	return "", raft.None
}
