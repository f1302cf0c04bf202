package check

import (
	"raftarium/netsim"
	"raftarium/raft"
)

// All servers keep up: each member among the connected servers applies
// the entries that it knows to be committed within the bound (Figure 2, rules for all
// servers). It must also make progress within the bound while there is a leader and
// others have applied more. This includes learners (dissertation, 4.2.1). The transfer of
// a long snapshot, and the step-by-step repair of a log, count as progress.
//
// The check runs several times in each bound, so a violation is detected slightly late.
// A follower that always receives less than it lacks is no violation: see lag.go.

// checksPerBound is the number of checks in each bound.
const checksPerBound = 4

// keepUpState is the state of a server at the last check.
type keepUpState struct {
	checked       bool        // a check has run since the server started and joined the group
	since         netsim.Time // time of its last progress, or at which it had applied everything
	knownCommit   raft.Index  // index that it knew to be committed and had not applied; 0 for none
	knownCommitAt netsim.Time
	// judged means that the bound of a violation runs, since judgedAt.
	judged   bool
	judgedAt netsim.Time
	applied  raft.Index
	save     raft.SaveSeq
	steps    uint64
	longest  int // the greatest length that its log has had
}

// recordRejection and recordSnapshotData record progress that needs no Save: a rejection at a new index, or
// more data of a snapshot.
func (s *server) recordRejection(m *raft.AppendEntriesReply) {
	if m.Index != s.refusedAt {
		s.refusedAt = m.Index
		s.catchUpSteps++
	}
}

func (s *server) recordSnapshotData(m *raft.InstallSnapshotReply) {
	// Another leader may have a different snapshot at the same index. Its transfer starts
	// again.
	if m.Have > s.snapshotBytes || m.LastIndex != s.snapshotIndex || m.Term != s.snapshotSenderTerm {
		s.snapshotBytes, s.snapshotIndex, s.snapshotSenderTerm = m.Have, m.LastIndex, m.Term
		s.catchUpSteps++
	}
}

// checkDuties checks that all members keep up, and watches the other duties of the majority.
func (j *Judge) checkDuties(now netsim.Time) {
	p := &j.progress
	p.nextCheckAt = now.Add(j.cfg.Bound / checksPerBound)
	if p.From > now {
		p.nextCheckAt = min(p.nextCheckAt, p.From)
	}
	c := &j.committedConfigs[len(j.committedConfigs)-1]
	should := p.Group & (c.voters | c.outgoing | c.learners)
	led, waits := j.leaderTerm()
	p.pending = lateDuty{}
	if led != p.checkedLeaderTerm || p.checkedCommit != j.committed.n {
		p.catchUpGoal = j.longestLog()
	}
	for i := range j.servers {
		if s := &j.servers[i]; should>>i&1 == 0 || !s.up {
			s.keepUp.checked, s.lag.counting = false, false
		} else {
			j.watchLag(raft.ID(i+1), s, now, led != 0, waits)
			j.checkKeepsUp(raft.ID(i+1), s, now, led, waits)
		}
	}
	if p.commitOwed != j.owesCommit() && !p.stalled { // an entry of a distant client has arrived or is gone
		j.restartBound()
	}
	j.watchMajority(now)
	p.checkedCommit, p.checkedLeaderTerm = j.committed.n, led
}

// longestLog returns the last index of the longest log in the group.
func (j *Judge) longestLog() (last int) {
	for i := range j.servers {
		if j.progress.Group>>i&1 != 0 {
			last = max(last, j.servers[i].requested.len())
		}
	}
	return last
}

// checkKeepsUp checks one member. led and waits are the results of leaderTerm.
func (j *Judge) checkKeepsUp(id raft.ID, s *server, now netsim.Time, led raft.Term, waits bool) {
	p, k := &j.progress, &s.keepUp
	if !k.checked {
		*k = keepUpState{checked: true, since: now, applied: s.applied, save: s.lastSeq, steps: s.catchUpSteps, longest: s.requested.len()}
	}
	if !k.judged {
		k.judged, k.judgedAt = p.Judged && now >= p.From, now
	}
	bound := max(p.KeepUp[id-1], p.Commit)
	expired := func(since netsim.Time) bool { return k.judged && now > max(since, k.judgedAt).Add(bound) }
	switch {
	case k.knownCommit <= s.applied:
		k.knownCommit, k.knownCommitAt = s.commit, now
	case expired(k.knownCommitAt):
		j.fail(Progress, id, "for %v, while a majority was up and connected, %v did not apply the entries up to %d, which it knew to be committed",
			bound, id, k.knownCommit)
		k.knownCommitAt = now
	default:
		j.watchDuty(k.knownCommitAt, now, j.usualTime(id), bound, "%v did not apply committed entries", id)
	}
	// New entries of the leader do not count, so that the steps of a follower end.
	catchesUp := s.catchUpSteps != k.steps || s.lastSeq != k.save && s.requested.len() < p.catchUpGoal
	// A Raft without optimisations may send a single entry with each heartbeat, also on quick links.
	grows := k.longest < s.requested.len() && s.requested.len() <= p.catchUpGoal
	k.longest = max(k.longest, s.requested.len())
	excused := (p.Slow && catchesUp) || (p.allowsSlowRepair && grows)
	sameLeader := led != 0 && led == p.checkedLeaderTerm
	if excused && sameLeader && p.checkedCommit == j.committed.n {
		j.recordCatchUpStep()
		// Reordered messages cause steps between commits too. These must not excuse a client's wait.
		if now.Sub(p.grewAt) >= p.Commit/2 {
			p.awaitedStepAt = now
		}
	}
	if waits {
		k.since = max(k.since, p.catchUpStepAt)
	}
	switch {
	case led == 0 || int(s.applied) >= j.committed.n || s.applied != k.applied || s.lastSeq != k.save || s.catchUpSteps != k.steps:
		k.since, k.applied, k.save, k.steps = now, s.applied, s.lastSeq, s.catchUpSteps
	case expired(k.since):
		j.fail(Progress, id, "for %v, while a majority was up and connected and %v with it, %v applied nothing beyond index %d, though the entries up to %d are committed",
			bound, id, id, s.applied, j.committed.n)
		k.since = now
	}
}

// leaderTerm returns the highest term that a connected server claims to lead, or 0. waits is true if
// the leaders of this term still have to apply committed entries. This can happen while followers
// are repaired entry by entry (see Patient). Then all servers wait, including the leader.
func (j *Judge) leaderTerm() (led raft.Term, waits bool) {
	waits = true
	for i := range j.servers {
		if s := &j.servers[i]; j.progress.Group>>i&1 != 0 && s.up && s.leading {
			// A stale leader may have applied more than its successor.
			if term := max(s.statusLeaderTerm, 1); term >= led {
				led, waits = term, (waits || term > led) && int(s.applied) < j.committed.n
			}
		}
	}
	return led, led != 0 && waits
}
