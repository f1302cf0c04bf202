package check

import (
	"cmp"
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// The bound of followers.go starts again after each fault, and after each new term of the follower. So a
// follower can stay behind for ever without a violation. Example: S3 has applied index 100 of 500, gets no
// entries, and saves a new term every second. Or it gets ten entries a second, while the leader commits twenty.
//
// This file sees the first case because a saved term is no step here. It sees the second by the age of the
// oldest committed entry that the follower has not applied.
//
// A correct Raft on a bad network can look the same, so this file reports no violation. It only rules out the
// verdict Yes.

// lag measures the delay of a member. It counts only time in which the member is connected to a
// leader. Other time pauses the count.
type lag struct {
	counting  bool // at the last check, checkedAt
	checkedAt netsim.Time
	behind    time.Duration // since the commit of the first entry that it has not applied
	stuck     time.Duration // the part of behind since its position changed
	position  position
	transfer  time.Duration // since the start of its leadership transfer
}

// position says how far a server has got: its applied index, the length of its log, and its part of a snapshot.
type position struct {
	applied       raft.Index
	logged        int
	snapshotBytes uint64
}

// watchLag watches that a connected member moves, and that it does not stay far behind. led means
// that there is a leader, and waits is the result of Judge.leaderTerm.
func (j *Judge) watchLag(id raft.ID, s *server, now netsim.Time, led, waits bool) {
	p, l := &j.progress, &s.lag
	var passed, age time.Duration
	if l.counting {
		passed = now.Sub(l.checkedAt)
	}
	if int(s.applied) < j.firstAppliedAt.n {
		age = now.Sub(tableGet(&j.firstAppliedAt, int(s.applied)).At)
	}
	l.counting, l.checkedAt = led, now
	l.behind = min(l.behind+passed, age)
	l.stuck = min(l.stuck+passed, l.behind, now.Sub(p.repairStepAt))
	if waits {
		l.stuck = min(l.stuck, now.Sub(p.catchUpStepAt))
	}
	if at := (position{s.applied, s.requested.len(), s.catchUp.snapshotBytes}); at != l.position {
		l.position, l.stuck = at, 0
	}

	usual := j.usualTime(id)
	if l.behind > usual {
		p.pending = lateDuty{
			duty: sentence("%v was behind", []any{id}), from: now.Add(-l.behind), to: now,
			cause: cmp.Or(p.Obstacle, sentence("it had applied %d of %d committed entries", []any{s.applied, j.committed.n})),
		}
	}
	j.watchDuty(now.Add(-l.stuck), now, usual, max(p.KeepUp[id-1], p.Commit), "%v did not catch up", id)
	j.watchTransfer(id, s, now, passed)
}

// watchTransfer watches that a leader completes a transfer of leadership or gives it up, because it accepts
// no requests until then (dissertation 3.10). passed is the time counted by this check.
func (j *Judge) watchTransfer(id raft.ID, s *server, now netsim.Time, passed time.Duration) {
	p, l := &j.progress, &s.lag
	l.transfer = min(l.transfer+passed, now.Sub(s.transferSince))
	if !s.leading || s.transferee == raft.None || l.transfer <= j.cfg.Bound {
		return
	}
	p.pending = lateDuty{
		duty: sentence("%v was handing over to %v", []any{id, s.transferee}), from: s.transferSince, to: now,
		cause: "it neither completed the transfer nor gave it up",
	}
	if l.transfer > p.Commit {
		p.recordOverdue(p.pending)
	}
}
