package cluster

import (
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/internal/narration"
	"raftarium/netsim/cluster/internal/proof"
	"raftarium/raft"
)

// narrated implements narration.World.
type narrated struct{ w *World }

func (n narrated) Now() netsim.Time                   { return n.w.sim.Now() }
func (n narrated) Events() netsim.EventID             { return n.w.event }
func (n narrated) Event() *netsim.Event               { return &n.w.happening }
func (n narrated) Without() []string                  { return n.w.without }
func (n narrated) Servers() []raft.ID                 { return n.w.serverIDs() }
func (n narrated) Server(id raft.ID) narration.Server { return n.w.servers[id-1].narrated() }
func (n narrated) Waited(id raft.ID) time.Duration    { return n.w.servers[id-1].waited }
func (n narrated) DiskFull(id raft.ID) bool           { return n.w.sim.Full(serverNode(id)) }

func (n narrated) ConfigOnApply(id raft.ID) bool {
	_, late := n.w.servers[id-1].raft.(raft.ConfigOnApply)
	return late
}

func (n narrated) LogEnd(id raft.ID) proof.Position {
	s := &n.w.servers[id-1]
	if e := s.disk.entry(s.disk.last()); s.shares && len(s.saves) == 0 && e != nil {
		return proof.Position{Index: e.Index, Term: e.Term} // our node saves each entry as it appends it
	}
	st := s.logged()
	if n := len(st.Log); n > 0 {
		return proof.Position{Index: st.Log[n-1].Index, Term: st.Log[n-1].Term}
	}
	return proof.Position{Index: st.Snapshot.Index, Term: st.Snapshot.Term}
}

func (n narrated) TermAt(id raft.ID, i raft.Index) raft.Term {
	return n.w.termAt(&n.w.servers[id-1], i)
}

func (n narrated) Stores(id raft.ID, i raft.Index, term raft.Term) bool {
	if !n.w.has(id) {
		return false
	}
	d := &n.w.servers[id-1].disk
	held := d.entry(i)
	return held != nil && held.Term == term || d.base() >= i
}

func (n narrated) FirstEntry(c kv.ClientID, seq uint64) raft.Index {
	return n.w.judge.FirstEntry(c, seq)
}

func (s *server) narrated() narration.Server {
	return narration.Server{Status: &s.status, ID: s.id, Up: s.up}
}

func newNarrator(w *World) *narration.Narrator {
	return narration.New(narrated{w}, narration.Run{
		SeededBug: w.hidden != "", Recorded: w.code.Playback != nil, Real: w.code.Playback.Real(),
		Volatile: w.code.Judged != nil && !slices.Contains(w.code.Judged, check.AckDurable),
	})
}

// termAt returns the term of the entry at an index of a server's log, or 0 if there is none.
func (w *World) termAt(s *server, i raft.Index) raft.Term {
	if term := w.judge.TermAt(s.id, i); term != 0 {
		return term
	}
	if e := s.logged().Entry(i); e != nil { // it has not asked to save the entry
		return e.Term
	}
	return 0
}

// CommitReason returns a clause that explains the entry at a leader's commit index, right after
// the commit: "it is from S1's current term, and a majority (S1 and S3) has acknowledged it". It
// returns "" if the state of the server does not show that reason.
func (w *World) CommitReason(leader raft.ID) string {
	if !w.has(leader) || w.hidden != "" {
		return ""
	}
	return narration.CommitReason(narrated{w}, w.servers[leader-1].narrated())
}
