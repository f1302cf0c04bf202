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
// Not detected: a follower that always receives slightly less than it lacks.

// looks is the number of checks in each bound.
const looks = 4

// keeping is the state of a server at the last check.
type keeping struct {
	seen   bool        // a check has run since the server started and joined the group
	since  netsim.Time // time of its last progress, or at which it had applied everything
	knew   raft.Index  // index that it knew to be committed and had not applied; 0 for none
	knewAt netsim.Time
	// judged means that the bound of a violation runs, since judgedAt.
	judged   bool
	judgedAt netsim.Time
	applied  raft.Index
	save     raft.SaveSeq
	steps    uint64
}

// refused and holds record progress that needs no Save: a rejection at a new index, or
// more data of a snapshot.
func (s *server) refused(m *raft.AppendEntriesReply) {
	if m.Index != s.refusedAt {
		s.refusedAt = m.Index
		s.steps++
	}
}

func (s *server) holds(m *raft.InstallSnapshotReply) {
	// Another leader may have a different snapshot at the same index. Its transfer starts
	// again.
	if m.Have > s.have || m.LastIndex != s.incoming || m.Term != s.sender {
		s.have, s.incoming, s.sender = m.Have, m.LastIndex, m.Term
		s.steps++
	}
}

// look checks that all members keep up, and watches the other duties of the majority.
func (j *Judge) look(now netsim.Time) {
	p := &j.progress
	if p.lookAt = now.Add(j.cfg.Bound / looks); p.From > now {
		p.lookAt = min(p.lookAt, p.From)
	}
	c := &j.inForce[len(j.inForce)-1]
	should := p.Group & (c.voters | c.outgoing | c.learners)
	led, waits := j.led()
	p.pending = delay{}
	if led != p.ledBy || p.lookedAt != j.committed.n {
		p.goal = j.longestLog()
	}
	for i := range j.servers {
		if s := &j.servers[i]; should>>i&1 == 0 || !s.up {
			s.keeping.seen = false
		} else {
			j.keepsUp(raft.ID(i+1), s, now, led, waits)
		}
	}
	if p.owed != j.owesCommit() && !p.stalled { // an entry of a distant client has arrived or is gone
		j.rebase()
	}
	j.watchMajority(now)
	p.lookedAt, p.ledBy = j.committed.n, led
}

// longestLog returns the last index of the longest log in the group.
func (j *Judge) longestLog() (last int) {
	for i := range j.servers {
		if j.progress.Group>>i&1 != 0 {
			last = max(last, j.servers[i].asked.len())
		}
	}
	return last
}

// keepsUp checks one member. led and waits are the results of Judge.led.
func (j *Judge) keepsUp(id raft.ID, s *server, now netsim.Time, led raft.Term, waits bool) {
	p, k := &j.progress, &s.keeping
	if !k.seen {
		*k = keeping{seen: true, since: now, applied: s.applied, save: s.lastSeq, steps: s.steps}
	}
	if !k.judged {
		k.judged, k.judgedAt = p.Judged && now >= p.From, now
	}
	bound := max(p.KeepUp[id-1], p.Commit)
	expired := func(since netsim.Time) bool { return k.judged && now > max(since, k.judgedAt).Add(bound) }
	switch {
	case k.knew <= s.applied:
		k.knew, k.knewAt = s.commit, now
	case expired(k.knewAt):
		j.fail(Progress, id, "for %v, while a majority was up and connected, %v did not apply the entries up to %d, which it knew to be committed",
			bound, id, k.knew)
		k.knewAt = now
	default:
		j.watch(k.knewAt, now, p.KeepUp[id-1], bound, "%v did not apply committed entries", id)
	}
	// New entries of the leader do not count, so that the steps of a follower end.
	catchesUp := s.steps != k.steps || s.lastSeq != k.save && s.asked.len() < p.goal
	if p.Slow && led != 0 && led == p.ledBy && catchesUp && p.lookedAt == j.committed.n {
		j.stepped()
	}
	if waits {
		k.since = max(k.since, p.stepAt)
	}
	switch {
	case led == 0 || int(s.applied) >= j.committed.n || s.applied != k.applied || s.lastSeq != k.save || s.steps != k.steps:
		k.since, k.applied, k.save, k.steps = now, s.applied, s.lastSeq, s.steps
	case expired(k.since):
		j.fail(Progress, id, "for %v, while a majority was up and connected and %v with it, %v got no further than to entry %d, though those up to %d are committed",
			bound, id, id, s.applied, j.committed.n)
		k.since = now
	default:
		j.watch(k.since, now, p.KeepUp[id-1], bound, "%v did not catch up", id)
	}
}

// led returns the highest term that a connected server claims to lead, or 0. waits is true if
// all such leaders still have to apply committed entries. This can happen while followers
// are repaired entry by entry (see Patient). Then all servers wait, including the leader.
func (j *Judge) led() (led raft.Term, waits bool) {
	waits = true
	for i := range j.servers {
		if s := &j.servers[i]; j.progress.Group>>i&1 != 0 && s.up && s.leading {
			led = max(led, s.claims, 1)
			waits = waits && int(s.applied) < j.committed.n
		}
	}
	return led, led != 0 && waits
}
