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

	acknowledged  raft.Index // the highest
	refused       raft.Index // the lowest since acknowledged has risen, or 0
	refuses       bool       // the last reply is a refusal
	snapshotBytes uint64     // Have in the last InstallSnapshotReply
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
		f := &p.followers[rec.Peer]
		if m.Have > f.snapshotBytes {
			p.at = rec.At
		}
		f.snapshotBytes = m.Have
	}
}

// advances records a reply. It reports whether the leader has gone further back than before, or the
// follower has acknowledged a further entry up to the index old.
func (f *replication) advances(m *raft.AppendEntriesReply, old raft.Index) bool {
	f.refuses = !m.Success
	if f.refuses {
		further := m.Index < f.refused
		if further || f.refused == 0 {
			f.refused = m.Index
		}
		return further
	}

	before := f.acknowledged
	if m.Index > before {
		f.acknowledged = m.Index
		f.refused = 0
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

// deadline returns the present end of a wait of length d. In the exercises of the course, it moves
// with each step of progress, up to [CatchUp] after the start. Long pauses of the clients add to both.
func (r *Run) deadline(start netsim.Time, d time.Duration) netsim.Time {
	if !r.waitsForProgress {
		return start.Add(d)
	}
	// Whole intervals keep the times in reports round.
	extension := max(r.progress.at.Sub(start)+pollInterval-1, 0).Truncate(pollInterval)
	return r.driver().Postpone(start.Add(min(d+extension, max(d, CatchUp)) + r.pauseAllowance(d)))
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
