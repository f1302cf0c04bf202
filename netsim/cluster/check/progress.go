package check

import (
	"math"
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// Progress: in calm periods, a majority is up and connected without message loss. If an
// operation is outstanding, a new entry must then be applied, or an operation must
// return, within the bound. Without operations, the leader must commit the entries in its
// log and apply the committed ones within the bound.
//
// A Raft without certain rules of kind cost may repair a follower's log entry by entry,
// which takes time proportional to the log. After a call of Patient, each step of such a
// repair restarts the bound.
//
// Not detected: endless changes of terms, if each term commits something. For the waits of
// single clients, see clients.go.

const never = netsim.Time(math.MaxInt64)

type progress struct {
	calm    bool
	moved   bool // there was progress while it was required
	stalled bool
	open    int // outstanding operations
	base    netsim.Time
	from    netsim.Time // start of the calm period, which may be in the future
	// by is the deadline for progress, and jointBy the one for the end of joint
	// consensus, or never.
	by, jointBy netsim.Time
	inJoint     bool // the last committed configuration is a joint one

	patient bool
	nearer  netsim.Time // last step of a log repair, see Patient

	group  uint32      // set of the connected servers: see followers.go
	lookAt netsim.Time // time of the next check that servers keep up, or never outside calm periods

	clientsAt netsim.Time // time of the next check of clients.go, or never
	excused   longWait    // the longest stall of a client beside a majority
	// At grewAt, that check saw the committed log grow to the length grewTo. It has grown without
	// a long pause since steadyFrom.
	grewTo             int
	grewAt, steadyFrom netsim.Time
}

// alignment is the progress of a leader's repair of a follower's log. First the index of
// its probes decreases until one succeeds. Then the matching part grows up to the end of
// the leader's initial log.
type alignment struct {
	term                  raft.Term
	began, probed, stored raft.Index
}

// Patient sets whether the servers run without a rule that avoids slow log repairs.
func (j *Judge) Patient(patient bool) { j.progress.patient = patient }

// Nearer returns the time of the last step of a log repair: see Patient.
func (j *Judge) Nearer() netsim.Time { return j.progress.nearer }

// probes records that a leader probes a follower at a lower index than before in this
// term. The first probe of a term does not count, and neither does the first success. So
// mere changes of the leader are no progress.
func (j *Judge) probes(to raft.ID, m *raft.AppendEntries) {
	f := j.server(to)
	switch {
	case f == nil:
	case m.Term > f.aligned.term:
		f.aligned = alignment{term: m.Term, began: m.PrevIndex, probed: m.PrevIndex}
	case m.Term == f.aligned.term && m.PrevIndex < f.aligned.probed:
		f.aligned.probed = m.PrevIndex
		j.nearer()
	}
}

// stores records that a longer part of a follower's log matches the leader's initial log.
// New entries that never commit do not count.
func (j *Judge) stores(s *server, m *raft.AppendEntriesReply) {
	if a := &s.aligned; m.Success && m.Term == a.term && m.Index > a.stored && m.Index <= a.began {
		if a.stored > 0 {
			j.nearer()
		}
		a.stored = m.Index
	}
}

// nearer restarts the bound.
func (j *Judge) nearer() {
	j.progress.nearer = j.now
	if j.progress.calm {
		j.joint(j.progress.inJoint)
		j.rebase()
	}
}

// Calm records the start of a calm period at time at: a majority is up and connected
// without message loss, until Disturbed. The time may be in the future, for example while
// messages of a slower network are still in flight. group is the set of connected
// servers, with bit 0 for s1. Another call can change it.
func (j *Judge) Calm(at netsim.Time, group uint32) {
	for i := range j.servers {
		if s := &j.servers[i]; !j.progress.calm || group&^j.progress.group>>i&1 != 0 {
			s.keeping.seen = false // the check starts now
		}
	}
	j.progress.group = group
	if !j.progress.calm {
		j.progress.from = at
		j.progress.calm = true
		j.joint(j.progress.inJoint)
		j.progress.lookAt = max(j.now, at)
		j.rebase()
	}
}

// Disturbed ends a calm period.
func (j *Judge) Disturbed() {
	j.progress.calm = false
	j.progress.by, j.progress.jointBy, j.progress.lookAt = never, never, never
	j.setDeadline()
}

// IsCalm reports whether Calm was called more recently than Disturbed.
func (j *Judge) IsCalm() bool { return j.progress.calm }

// joint records whether the last committed configuration is a joint one.
func (j *Judge) joint(joint bool) {
	j.progress.inJoint, j.progress.jointBy = joint, never
	if joint && j.progress.calm {
		j.progress.jointBy = max(j.now, j.progress.from).Add(j.cfg.Bound)
	}
}

// rebase restarts the bound now, if progress is required.
func (j *Judge) rebase() {
	j.progress.by = never
	if j.progress.calm && (j.progress.open > 0 || j.hasUncommitted()) {
		j.progress.base = max(j.now, j.progress.from)
		j.progress.by = j.progress.base.Add(j.cfg.Bound)
	}
	j.setDeadline()
}

// setDeadline sets the time of the next call of stalled.
func (j *Judge) setDeadline() {
	j.deadline = min(j.progress.by, j.progress.jointBy, j.progress.lookAt, j.progress.clientsAt)
}

// hasUncommitted reports whether the leader of the latest term has uncommitted entries in its log,
// or has not applied all committed ones. A leader without followers sends no messages and
// is known only by its status.
func (j *Judge) hasUncommitted() bool {
	var (
		l    *server
		last raft.Term
	)
	for i := range j.servers {
		if s := &j.servers[i]; s.up && max(s.leads, s.claims) > last {
			l, last = s, max(s.leads, s.claims)
		}
	}
	return l != nil && (l.asked.len() > j.committed.n || int(l.applied) < j.committed.n)
}

// newLeader records a new leader. If operations are outstanding, this alone is no
// progress.
func (j *Judge) newLeader() {
	if j.progress.calm && j.progress.open == 0 {
		j.rebase()
	}
}

// advanced records progress.
func (j *Judge) advanced() {
	if j.progress.calm {
		j.progress.moved = j.progress.moved || j.progress.open > 0
		j.rebase()
	}
}

// opened and closed count the outstanding operations.
func (j *Judge) opened() {
	j.progress.open++
	if j.progress.open == 1 {
		j.rebase()
	}
}

func (j *Judge) closed() {
	j.progress.open--
	if j.progress.open == 0 {
		j.rebase()
	}
}

// stalled handles an expired deadline: it checks that all servers keep up, or reports a
// violation. After a violation, the next bound begins with the next progress.
func (j *Judge) stalled(now netsim.Time) {
	if now > j.progress.lookAt {
		j.look(now)
	}
	if now > j.progress.jointBy {
		v := j.stall(now)
		if j.progress.jointBy = never; j.note(v.Property) {
			j.violations = append(j.violations, j.explained(v))
		}
	}
	if now > j.progress.by {
		v, due := j.stall(now), j.progress.open > 0 || j.hasUncommitted()
		if j.progress.by = never; due && j.note(v.Property) {
			j.violations = append(j.violations, j.explained(v))
		}
	}
	if now > j.progress.clientsAt {
		j.checkClients(now)
	}
	j.setDeadline()
}

// stall returns the violation for the deadline that has expired.
func (j *Judge) stall(now netsim.Time) Violation {
	if now >= j.progress.jointBy {
		return Violation{
			Property: ChangeEnds, At: j.progress.jointBy, Event: j.event, Server: raft.None,
			Text: "for " + j.cfg.Bound.String() + ", while a majority was up and connected, the cluster stayed in joint consensus",
		}
	}
	if j.progress.open == 0 {
		return Violation{
			Property: Progress, At: j.progress.by, Event: j.event, Server: raft.None,
			Text: "for " + j.cfg.Bound.String() + ", while a majority was up and connected, its leader did not commit and apply the entries in its log",
		}
	}
	return Violation{
		Property: Progress, At: j.progress.by, Event: j.event, Server: raft.None,
		Text: "nothing new was applied for " + j.cfg.Bound.String() + " while a majority was up and connected and operations were outstanding",
	}
}

// progressSoFar returns Verdict.Progress for a run that continues.
func (j *Judge) progressSoFar() Answer {
	switch {
	case j.unjudged[place(Progress)]:
	case j.progress.stalled:
		return No
	case j.progress.moved && j.progress.excused.length == 0 && !j.clientStalls():
		return Yes
	}
	return Unknown
}

// overdue adds a violation to a final verdict if a deadline expires with the end of the run.
func (j *Judge) overdue(v *Verdict) {
	if j.now >= min(j.progress.by, j.progress.jointBy) && v.Judges(Progress) {
		v.Progress = No
		if len(v.Violations) < MaxViolations {
			v.Violations = append(slices.Clip(v.Violations), j.explained(j.stall(j.now)))
		}
	}
}

// Ending describes the network and the clients at the end of a run.
type Ending struct {
	// Majority means that a majority is up and connected. Healed means that, in addition, no
	// messages are lost and no other server can disturb it, unchanged since HealedAt. The verdict
	// depends only on Healed.
	Majority, Healed bool
	HealedAt         netsim.Time
	// Slow explains why the timing requirement (§5.6) does not hold. It is "" if it holds.
	Slow string
	// Delay is the longest time for one message and one durable write.
	Delay time.Duration
	// Bound replaces Config.Bound if it is longer. It allows for long election timeouts.
	Bound time.Duration
	// Served is the time of the last commit or read without the log, or 0.
	Served netsim.Time
	// Waited is the age of the oldest outstanding operation, or 0.
	Waited time.Duration
}

// FinalWith is like Final, but also judges a stall that lasts to the end of the run outside a
// calm period.
func (j *Judge) FinalWith(e Ending) Verdict {
	v := j.Final()
	covered := j.progress.calm && j.progress.moved && e.Slow == "" // by the deadlines
	if v.Judges(Progress) && v.Progress != No && e.Healed && !covered {
		j.stalledAtEnd(&v, &e)
	}
	if v.Judges(Progress) && v.Progress == Unknown {
		v.Stall = j.longestWait()
	}
	return v
}

// stalledAtEnd adds a violation if a healed cluster does not serve its clients, even if the
// network is too slow for its timeouts.
func (j *Judge) stalledAtEnd(v *Verdict, e *Ending) {
	bound := j.cfg.Bound
	if e.Served > 0 {
		bound += 4 * e.Delay // a cluster that served before may only have become slow
	}
	bound = max(bound, e.Bound)
	idle := j.now.Sub(max(e.HealedAt, e.Served, j.progress.nearer))
	if min(idle, e.Waited) < bound {
		return
	}
	text := "nothing was committed for " + idle.String() + " though a majority is up and connected and clients wait"
	if e.Slow != "" {
		text += "; " + e.Slow
	}
	v.Progress = No
	v.Violations = append(slices.Clip(v.Violations), j.explained(Violation{Property: Progress, At: j.now, Event: j.event, Text: text}))
}
