package story

import (
	"cmp"
	"fmt"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/internal/words"
	"raftarium/raft"
)

// fate is the outcome of an entry. A field that is set stays set. In a correct Raft, at most one is. But with a
// rule off, a lost entry may still be committed.
type fate struct {
	committed bool
	lost      bool // it conflicts with a committed entry; servers in a minority may still store it
}

func (f fate) isOpen() bool { return !f.committed && !f.lost }

// watchFate tells of the commit, or of another commit that excludes the entry. lastApplied is the highest index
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

// whyLost describes a commit that excludes the entry, or returns "". server is None unless the reason names one.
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
