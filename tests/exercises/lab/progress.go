package lab

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check/catchup"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// sampleInterval is how often the servers' state is sampled, in virtual time.
const sampleInterval = 200 * time.Millisecond

// progress tracks when the cluster last made progress: a new leader appeared, or a lagging server took a catch-up step,
// as defined by package catchup. A single wait may span many commits, so the catch-up target moves: it's the highest
// index in any log two samples ago.
type progress struct {
	at   netsim.Time // time of the latest progress
	term raft.Term   // the newest leader's term
	// followers is derived from messages, because a student's Inspect need not report st.Peers.
	followers [script.MaxServers + 1]replication

	sampledAt netsim.Time
	// nextTarget is the highest log index in the latest sample, and target is the highest in the sample before.
	nextTarget, target raft.Index
	commit, applied    [script.MaxServers + 1]raft.Index
	view               cluster.View
}

// replication summarises the latest exchange between the newest leader and a follower.
type replication struct {
	reachedAt netsim.Time // when the last AppendEntries arrived, or 0
	prevIndex raft.Index  // that message's PrevIndex

	refuses bool // the last reply was a rejection
	steps   catchup.Tracker
}

// recordAction treats any action but a client operation as a fault, after which a correct leader may have to redo part
// of a log repair.
func (p *progress) recordAction(a script.Action) {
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
		if m.Term >= p.term { // a leader's first message may be a snapshot chunk
			p.record(p.followers[rec.Peer].steps.ChunkReply(m), rec.At)
		}
	}
}

// record updates p.at if step counts as progress.
func (p *progress) record(step catchup.Step, now netsim.Time) {
	wait := catchup.Wait{Goal: p.target, Graded: true}
	if wait.Counts(step) {
		p.at = now
	}
}

// sample checks whether commit or applied indexes have advanced towards the target, at most once per sampleInterval.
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
		p.record(catchup.Apply(p.commit[id], server.Raft.Commit), s.Now()) // commits count too, as the service may apply them later
		p.record(catchup.Apply(p.applied[id], server.KV.Applied), s.Now())
		p.commit[id] = server.Raft.Commit
		p.applied[id] = server.KV.Applied
		longest = max(longest, server.Raft.Last())
	}
	p.target = p.nextTarget
	p.nextTarget = longest
}
