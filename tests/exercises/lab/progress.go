package lab

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// sampleInterval is the virtual time between two looks at the servers' state.
const sampleInterval = 200 * time.Millisecond

// progress notices when a new leader appears, or a server that is behind takes a step to catch up.
//
// A log that merely grows is no progress, because the retries of a waiting client make it grow for
// ever. So a step counts only if it concerns an old entry, which some log had two samples ago.
type progress struct {
	at   netsim.Time // of the last step
	term raft.Term   // of the newest leader
	// followers comes from the messages, because a student's Inspect need not report st.Peers.
	followers [script.MaxServers + 1]replication

	sampledAt netsim.Time
	// newest is the end of the longest log in the last sample, and old that in the sample before.
	newest, old     raft.Index
	commit, applied [script.MaxServers + 1]raft.Index
	view            cluster.View
}

// replication has the latest messages between the newest leader and a follower.
type replication struct {
	reachedAt netsim.Time // arrival of the last AppendEntries, or 0
	prevIndex raft.Index  // of that AppendEntries

	acknowledged raft.Index // the highest
	refuses      bool       // the last reply is a refusal
	repair       repair
}

// repair says how far a follower has got since it last acknowledged more, or since the last fault. Only a
// step beyond that is progress, because a leader may repeat the same steps for ever.
type repair struct {
	refused       raft.Index // the lowest, or 0
	snapshotIndex raft.Index // the highest
	snapshotBytes uint64     // the most that it has had of this snapshot
}

// act records an action. After a fault, a correct leader may have to repeat the steps of a repair.
func (p *progress) act(a script.Action) {
	if _, isOperation := a.(script.Do); isOperation {
		return
	}
	for i := range p.followers {
		p.followers[i].repair = repair{}
	}
}

// deliver records a message between two servers.
func (p *progress) deliver(rec *netsim.Record) {
	switch m := rec.Payload.(type) {
	case *raft.AppendEntries:
		if m.Term > p.term {
			p.at = rec.At
			p.term = m.Term
			clear(p.followers[:])
		}
		if m.Term == p.term {
			p.followers[rec.Node].reachedAt = rec.At
			p.followers[rec.Node].prevIndex = m.PrevIndex
		}
	case *raft.AppendEntriesReply:
		if m.Term == p.term && p.followers[rec.Peer].advances(m, p.old) {
			p.at = rec.At
		}
	case *raft.InstallSnapshotReply:
		if m.Term >= p.term && p.followers[rec.Peer].repair.receives(m) { // a leader may begin its term with a chunk
			p.at = rec.At
		}
	}
}

// receives records the reply to a chunk, and reports whether the follower has more of a snapshot than before.
func (r *repair) receives(m *raft.InstallSnapshotReply) bool {
	if m.LastIndex > r.snapshotIndex {
		r.snapshotIndex = m.LastIndex
		r.snapshotBytes = 0
	}
	if m.LastIndex < r.snapshotIndex || m.Have <= r.snapshotBytes {
		return false
	}
	r.snapshotBytes = m.Have
	return true
}

// advances records a reply. It reports whether the leader has gone further back than before, or the
// follower has acknowledged a further entry up to the index old.
func (f *replication) advances(m *raft.AppendEntriesReply, old raft.Index) bool {
	f.refuses = !m.Success
	if f.refuses {
		further := m.Index < f.repair.refused
		if further || f.repair.refused == 0 {
			f.repair.refused = m.Index
		}
		return further
	}

	before := f.acknowledged
	if m.Index > before {
		f.acknowledged = m.Index
		f.repair = repair{}
	}
	return catchesUp(before, m.Index, old)
}

// catchesUp reports whether an index has risen from below the index old.
func catchesUp(before, now, old raft.Index) bool { return before < old && now > before }

// sample looks for old entries that were committed or applied, if the last look is long enough ago.
func (p *progress) sample(s *cluster.Session) {
	if s.Now().Sub(p.sampledAt) < sampleInterval {
		return
	}
	p.sampledAt = s.Now()
	s.View(&p.view)

	var longest raft.Index
	for i := range p.view.Servers {
		server := &p.view.Servers[i]
		id := server.ID
		if catchesUp(p.commit[id], server.Raft.Commit, p.old) || catchesUp(p.applied[id], server.KV.Applied, p.old) {
			p.at = s.Now()
		}
		p.commit[id] = server.Raft.Commit
		p.applied[id] = server.KV.Applied
		longest = max(longest, server.Raft.Last())
	}
	p.old = p.newest
	p.newest = longest
}

// limit returns the present length of a wait of length d. In the exercises of the course, it grows with each
// step of progress, up to [CatchUp].
func (r *Run) limit(start netsim.Time, d time.Duration) time.Duration {
	if !r.waitsForProgress {
		return d
	}
	// Whole intervals keep the times in reports round.
	extension := max(r.progress.at.Sub(start)+pollInterval-1, 0).Truncate(pollInterval)
	return min(d+extension, max(d, CatchUp))
}

// deadline returns the present end of a wait of length d: its limit, and the time for pauses of the clients.
func (r *Run) deadline(start netsim.Time, d time.Duration) netsim.Time {
	if !r.waitsForProgress {
		return start.Add(d)
	}
	return r.driver().Postpone(start.Add(r.limit(start, d) + r.pauseAllowance(d)))
}

// pauseAllowance returns the time by which long pauses of the clients extend a wait of length d.
func (r *Run) pauseAllowance(d time.Duration) time.Duration {
	if !r.waitsForProgress {
		return 0
	}
	return r.driver().PauseAllowance(d).Truncate(pollInterval)
}

// makesProgress reports whether the cluster has made progress so recently that a wait would go on.
func (r *Run) makesProgress() bool {
	return r.waitsForProgress && r.Now().Sub(r.progress.at) < soon
}
