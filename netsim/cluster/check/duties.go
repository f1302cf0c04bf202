package check

import (
	"cmp"
	"fmt"
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// A connected majority has three duties: it commits (progress.go), it ends joint consensus (§6), and its
// members keep up (followers.go). A fourth duty concerns each client (clients.go). The judge knows nothing of
// links and disks, so package liveness tells it when the duties apply, and how long each may take.
//
// A duty is kept, violated or not judged. Example: S1 leads, and has not committed index 8 after 3 s, with a
// bound of 2 s. On a reliable network, that is a violation. If half of the messages are lost, or if a server
// crashed a second ago, a correct Raft could be that slow too. The duty is then overdue without a violation,
// and the verdict on progress is Unknown instead of Yes.
//
// Transfers of leadership and requested changes of membership must end too. A late one only rules out the
// verdict Yes, because a leader may have reasons to refuse it. So does a long time without a leader
// (leaderless.go).

// Duties describes the progress that a cluster owes. The zero value requires nothing.
type Duties struct {
	// Group is a connected majority with the other servers that its leader reaches, with bit 0 for
	// s1. It is 0 if there is none.
	Group uint32
	// Judged means that an overdue duty is a violation. Obstacle may give the reason for a delay.
	Judged   bool
	Obstacle string
	// From is the earliest start of the bounds. It may be in the future.
	From netsim.Time
	// Commit is the bound for a commit and for the end of joint consensus.
	Commit time.Duration
	// KeepUp is the bound for the next step of each server, by its own link and disk. Commit
	// replaces it if that is longer.
	KeepUp [raft.MaxServers]time.Duration
	// Slow means that a follower may need longer than Commit to catch up. While nothing is
	// committed, each of its steps then restarts the bounds.
	Slow bool
	// Election is the longest time without a leader that allows the verdict Yes. It is 0 while a
	// leader is connected to a majority.
	Election time.Duration
}

// Require sets the duties of the cluster from now on.
func (j *Judge) Require(d *Duties) {
	p := &j.progress
	p.leaderless.measure(j.now, &p.Duties)
	p.Election = d.Election // a change of this bound alone does not affect the others
	if *d == p.Duties {
		return
	}
	restarts := !p.Judged || d.From != p.From
	for i := range j.servers {
		j.servers[i].catchUp.Fault()
		k := &j.servers[i].keepUp
		k.checked = k.checked && p.Group&d.Group>>i&1 != 0
		k.judged = k.judged && !restarts && d.Commit == p.Commit && d.KeepUp[i] == p.KeepUp[i]
		if k.checked && max(d.Commit, d.KeepUp[i]) < max(p.Commit, p.KeepUp[i]) {
			p.shortenedAt = j.now
		}
	}
	p.Duties = *d
	p.disturbedAt = j.now
	p.catchUpGoal = j.longestLog()
	if restarts {
		p.repairTerms = 0
	}
	if restarts || p.nextCheckAt == never {
		p.nextCheckAt = j.now
	}
	if !p.commitOwed || !j.owesCommit() {
		j.restartBound()
	}
	j.setJointDeadline()
	j.setCommitDeadline()
}

// Calm is Require with Config.Bound for all duties. It starts a calm period: a majority is up and
// connected, and no messages are lost, until Disturbed is called. The start may be in the future, for
// example while messages of a slower network are still in flight. group is the set of connected servers,
// with bit 0 for s1. A further call in the same period changes only the group.
func (j *Judge) Calm(at netsim.Time, group uint32) {
	d := Duties{Group: group, Judged: true, From: max(at, j.now), Commit: j.cfg.Bound}
	if j.progress.Judged {
		d.From = j.progress.From
	}
	for i := range d.KeepUp {
		d.KeepUp[i] = j.cfg.Bound
	}
	j.Require(&d)
}

// Disturbed ends a calm period.
func (j *Judge) Disturbed() { j.Require(&Duties{}) }

// IsCalm reports whether the duties are judged.
func (j *Judge) IsCalm() bool { return j.progress.Judged }

// lateDuty is a duty that has taken long. The zero value is none.
type lateDuty struct {
	duty     string // a sentence without its times
	from, to netsim.Time
	cause    string
}

// String describes the delay for Verdict.Stall.
func (d *lateDuty) String() string {
	if d.duty == "" {
		return ""
	}
	return fmt.Sprintf("%s from %v to %v: %s", d.duty, rounded(d.from), rounded(d.to), d.cause)
}

// watchDuty records a duty that has been outstanding since a time. Example: usual is 2 s, and slow disks
// have made the bound 5 s. A commit that takes 3 s rules out the verdict Yes only if the run ends before it.
// A commit that takes 6 s rules it out for the rest of the run.
func (j *Judge) watchDuty(since, now netsim.Time, usual, bound time.Duration, format string, args ...any) {
	p := &j.progress
	if now.Sub(since) <= usual || p.stalled {
		return
	}
	cause := "a fault or an election restarted the bound"
	if max(p.disturbedAt, p.From) <= since {
		cause = fmt.Sprintf("this usually takes at most %v", usual)
	}
	late := lateDuty{duty: sentence(format, args), from: since, to: now, cause: cmp.Or(p.Obstacle, cause)}
	switch {
	case now.Sub(max(since, p.shortenedAt)) > bound:
		p.recordOverdue(late)
	case now.Sub(since) > bound:
		// The bound became shorter during the wait, so it does not describe all of it.
	case !p.Judged || p.Obstacle == "":
		late.cause = fmt.Sprintf("it may take %v after the last change of links and disks", bound)
	}
	p.pending = late
}

// recordOverdue rules out the verdict Yes for good. The first such duty gives the reason. A later
// report of the same duty replaces it if their times overlap.
func (p *progress) recordOverdue(late lateDuty) {
	if p.overdue.duty == "" || p.overdue.duty == late.duty && late.from <= p.overdue.to {
		p.overdue = late
	}
}

// usualTime returns the time after which an outstanding duty of a server rules out the verdict Yes.
// Long bounds do not extend it. Only a server that is slower than the majority gets more time.
func (j *Judge) usualTime(id raft.ID) time.Duration {
	return j.cfg.Bound + max(j.progress.KeepUp[id-1]-j.progress.Commit, 0)
}

const changeWaited = "a change of membership waited"

// ChangeGivenUp records that a change of membership has not ended since its request. Beside a
// connected majority, this rules out the verdict Yes.
func (j *Judge) ChangeGivenUp(requested netsim.Time, reason string) {
	if p := &j.progress; p.Group != 0 {
		p.recordOverdue(lateDuty{duty: changeWaited, from: requested, to: j.now, cause: reason})
	}
}

// watchMajority watches the duties to commit and to end joint consensus.
func (j *Judge) watchMajority(now netsim.Time) {
	p := &j.progress
	if p.Group == 0 || !j.hasUncommitted() || p.checkedCommit != j.committed.n {
		p.idleSince = p.nextCheckAt // the next check may be the first one to see a new entry
	}
	if p.Group == 0 {
		p.jointSince = now
		return
	}
	j.watchDuty(max(p.idleSince, p.catchUpStepAt), now, j.cfg.Bound, p.Commit, "the leader did not commit and apply the entries in its log")
	if p.inJoint {
		j.watchDuty(max(p.jointSince, p.catchUpStepAt), now, j.cfg.Bound, p.Commit, "the cluster stayed in joint consensus")
	}
}
