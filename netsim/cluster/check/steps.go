package check

import (
	"raftarium/internal/catchup"
	"raftarium/netsim"
	"raftarium/raft"
)

// A follower that is far behind may need any time to catch up, so its steps restart bounds. Package catchup
// defines the steps, and this file passes them on:
//
//   - Each step restarts the bound of the follower itself (followers.go).
//   - While a leader commits nothing, a step towards the entries that existed at the last commit, election or fault
//     restarts the bound for a commit. The next check of followers.go does that, because it knows the leader.
//   - While a new leader repairs or applies the log that it had at its election, a step restarts all bounds at once,
//     also those of the clients. This applies only to a Raft that may lack an optimisation: see Patient.

// catchUp is the record of a server's steps.
type catchUp struct {
	catchup.Tracker
	logEnd        uint64      // chain hash of its requested log
	snapshotBytes uint64      // that it had at its last step in a snapshot
	stepAt        netsim.Time // of its last step, or of its start
	// stepped means that the next check of followers.go starts its bound again. awaited means that commits may
	// have to wait for a step since the last check.
	stepped, awaited bool
}

// Patient sets whether the Raft may lack an optimisation, such as the fast backup at the end of §5.3.
// Each step of a log repair then restarts the bounds, and a request may wait behind a long log.
func (j *Judge) Patient(patient bool) { j.progress.allowsSlowRepair = patient }

// Nearer returns the time of the last step of a log repair: see Patient.
func (j *Judge) Nearer() netsim.Time { return j.progress.repairStepAt }

// AdvancedAt returns the time at which a server last got nearer to its leader, for example by acknowledging a
// higher index, or else the time of its start. The bound for a follower that is behind counts from this step.
// The result is 0 for an unknown server.
func (j *Judge) AdvancedAt(id raft.ID) netsim.Time {
	if id == raft.None || int(id) > len(j.servers) {
		return 0
	}
	return j.servers[id-1].catchUp.stepAt
}

// recordStep records a step of a server, if there is one.
func (j *Judge) recordStep(s *server, step catchup.Step) {
	if step.Kind == catchup.None {
		return
	}
	c := &s.catchUp
	c.stepAt = j.now
	// An acknowledgement usually follows a Save that has counted already, so it gets no further time up to the next check.
	c.stepped = c.stepped || step.Kind != catchup.Acknowledged
	c.awaited = c.awaited || catchup.Wait{Goal: raft.Index(j.progress.catchUpGoal)}.Counts(step)
}

// recordStart records the term and the log with which a server starts.
func (j *Judge) recordStart(s *server) {
	s.catchUp.Start(s.term)
	s.catchUp.logEnd = j.chain(&s.requested, s.requested.len())
	s.catchUp.stepAt = j.now
}

// recordStore records the steps in a Save. One that leaves the log as it is stores nothing.
func (j *Judge) recordStore(s *server) {
	c := &s.catchUp
	j.recordStep(s, c.Enter(s.term))
	last := s.requested.len()
	if end := j.chain(&s.requested, last); end != c.logEnd {
		c.logEnd = end
		j.recordStep(s, c.Store(raft.Index(last)))
	}
}

// recordElectionGoal records the end of the log that a new leader may have to repair. Its first message does not
// show that, because a heartbeat may name any index that the follower has, such as 0.
func (j *Judge) recordElectionGoal(c *candidacy) {
	if !j.hadLeaderAfter(c.term) { // otherwise its first message has waited for the disk
		j.progress.electionGoal = c.lastIndex + 1
	}
}

// recordApply records that a server applies the entries up to an index.
//
// A server that applies its log in small batches may need any time for that after a restart. If it leads, its
// clients have to wait, and perhaps no server applies a new entry. So these steps count like those of a repair.
func (j *Judge) recordApply(s *server, upTo raft.Index) {
	step := catchup.Apply(s.applied, upTo)
	j.recordStep(s, step)

	p := &j.progress
	repeatsOldEntries := step.Kind == catchup.Applied && upTo < min(p.electionGoal, raft.Index(j.committed.n))
	if p.allowsSlowRepair && s.leading && repeatsOldEntries && !j.hadLeaderAfter(s.statusLeaderTerm) {
		j.recordRepairStep(s.statusLeaderTerm)
	}
}

// recordProbe records an AppendEntries for a server.
func (j *Judge) recordProbe(to raft.ID, m *raft.AppendEntries) {
	s := j.server(to)
	if s == nil {
		return
	}
	if step := s.catchUp.Probe(m); step.Kind != catchup.None {
		j.recordStep(s, step)
		j.recordRepairStep(m.Term)
	}
}

// recordReply records a server's reply to an AppendEntries.
func (j *Judge) recordReply(s *server, m *raft.AppendEntriesReply) {
	step := s.catchUp.Reply(m)
	j.recordStep(s, step)

	// The first acknowledgement of a term repairs nothing. Otherwise a cluster that only keeps changing its leader
	// would seem to make progress.
	acknowledgesMore := step.Kind == catchup.Acknowledged && step.From > 0
	// recordProbe misses that a leader goes back if its heartbeats name a lower index, so the refusals count too.
	refusesLower := step.Kind == catchup.LowerRefusal
	repairs := acknowledgesMore || refusesLower
	sinceElection := catchup.Wait{Goal: j.progress.electionGoal}
	if j.progress.allowsSlowRepair && repairs && sinceElection.Counts(step) {
		j.recordRepairStep(m.Term)
	}
}

// recordChunkReply records a server's reply to a chunk of a snapshot.
func (j *Judge) recordChunkReply(s *server, m *raft.InstallSnapshotReply) {
	step := s.catchUp.ChunkReply(m)
	j.recordStep(s, step)
	if step.Kind != catchup.Chunk {
		return
	}
	s.catchUp.snapshotBytes = m.Have

	// A leader that commits makes ever later snapshots, so chunks repair its log only before its first commit.
	awaitsFirstCommit := raft.Index(j.committed.n) < j.progress.electionGoal
	if j.progress.allowsSlowRepair && awaitsFirstCommit {
		j.recordRepairStep(m.Term)
	}
}

// maxRepairTerms is the number of leaders in a row whose repairs restart the bounds. It is more than one,
// because an election at a bad moment can interrupt a correct repair.
const maxRepairTerms = 4

// countsSteps records that a follower takes a step under the leader of a term, and reports whether the step
// may restart the bounds.
//
// Each new leader begins a repair again, so its steps count again, but not for ever. Example: S1 goes back
// from index 500 to 30. A bug then makes it ignore the refusals, so check-quorum lets it step down. It wins
// the next term, and starts at 500 again. So steps count only in the first maxRepairTerms terms after the
// last progress (see recordProgress), fault or disruption (see allowForDisruption).
func (j *Judge) countsSteps(term raft.Term) bool {
	p := &j.progress
	if term > p.lastRepairTerm {
		p.lastRepairTerm = term
		p.repairTerms++
	}
	return p.repairTerms <= maxRepairTerms
}

// allowForDisruption lets the next leaders begin a repair again, unless the candidate is a voter both in the
// committed configuration and in the latest one of the leader.
//
// Example: S4 was down during its removal, and does not know of it. It gets no heartbeats, so it starts one
// election after the other. In a Raft without the remedy of dissertation 4.2.3, each of them deposes the
// leader, and a long repair never ends. That is no bug of the implementation.
func (j *Judge) allowForDisruption(candidate raft.ID) {
	voters := j.committedConfigs[len(j.committedConfigs)-1].allVoters()
	if l := j.latestRunningLeader(); l != nil {
		voters &= l.configs[len(l.configs)-1].allVoters()
	}
	if voters&bit(candidate) == 0 {
		j.progress.repairTerms = 0
	}
}

// recordRepairStep records a step of a log repair in a term.
func (j *Judge) recordRepairStep(term raft.Term) {
	if j.countsSteps(term) {
		j.progress.repairStepAt = j.now
		j.recordCatchUpStep()
	}
}

// recordCatchUpStep restarts the bounds, because a follower catches up.
func (j *Judge) recordCatchUpStep() {
	j.progress.catchUpStepAt, j.progress.jointOwedSince = j.now, j.now
	j.setJointDeadline()
	j.restartBound()
}
