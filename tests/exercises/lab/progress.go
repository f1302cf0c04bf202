package lab

import (
	"time"

	"raftarium/internal/catchup"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// sampleInterval is the virtual time between two looks at the servers' state.
const sampleInterval = 200 * time.Millisecond

// progress notices when a new leader appears, or a server that is behind takes a step to catch up. Package
// catchup defines the steps. One wait of a test may span many commits, so its goal moves on: it is the last entry
// that some log had two samples ago.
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

	refuses bool // the last reply is a refusal
	steps   catchup.Tracker
}

// act records an action. After a fault, a correct leader may have to repeat the steps of a repair.
func (p *progress) act(a script.Action) {
	if _, isOperation := a.(script.Do); isOperation {
		return
	}
	for i := range p.followers {
		p.followers[i].steps.Fault()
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
		if f := &p.followers[rec.Peer]; m.Term == p.term {
			f.refuses = !m.Success
			p.record(f.steps.Reply(m), rec.At)
		}
	case *raft.InstallSnapshotReply:
		if m.Term >= p.term { // a leader may begin its term with a chunk
			p.record(p.followers[rec.Peer].steps.ChunkReply(m), rec.At)
		}
	}
}

// record notes the time of a step that extends the waits.
func (p *progress) record(step catchup.Step, now netsim.Time) {
	wait := catchup.Wait{Goal: p.old, Graded: true}
	if wait.Counts(step) {
		p.at = now
	}
}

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
		p.record(catchup.Apply(p.commit[id], server.Raft.Commit), s.Now()) // the service may apply them later
		p.record(catchup.Apply(p.applied[id], server.KV.Applied), s.Now())
		p.commit[id] = server.Raft.Commit
		p.applied[id] = server.KV.Applied
		longest = max(longest, server.Raft.Last())
	}
	p.old = p.newest
	p.newest = longest
}
