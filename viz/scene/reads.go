package scene

import (
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// Reads without a log entry (section 8) wait until the leader has confirmed its leadership.

// readRows adds the inspector's rows about a leader's lease and the waiting reads.
func (ins *inspector) readRows(s *cluster.ServerView) {
	t, th := &ins.texts, ins.theme
	if !s.Up || s.Raft.Role != raft.Leader {
		return
	}
	switch {
	case s.Lease.Running:
		ins.timerRow("lease", s.Lease)
	case ins.View.Reads == kv.ReadsByLease:
		ins.addIn("lease", "none: a Get asks a majority", th.Dim)
	}
	if n := s.Raft.Reads; n > 0 {
		ins.addIn("reads", t.begin().plural(n, "waits", "wait").str(" for a majority").end(), th.Warning)
	}
}

// readersSection lists the Gets that wait for an answer and have no log entry.
func (ins *inspector) readersSection(s *cluster.ServerView) {
	t, list := &ins.texts, s.KV.Reading
	if len(list) == 0 {
		return
	}
	ins.section("PENDING GETS")
	for i := range min(len(list), listed) {
		r := &list[i]
		name := t.begin().client(r.Client).str(" #").num(r.Seq).end()
		t.begin().str("get ").str(r.Key)
		if r.Confirmed {
			t.str(", until index ").num(uint64(r.Index)).str(" is applied")
		} else {
			t.str(", until a majority answers")
		}
		ins.add(name, t.end())
	}
	ins.more(len(list))
}

// readWords describes how a Get without a log entry was answered.
func readWords(t *texts, r *kv.Reply) *texts {
	t.str("as of index ").num(uint64(r.Index))
	if r.By == kv.ReadsByLease {
		return t.str(", under a lease")
	}
	return t.str(", confirmed by a majority")
}
