package cluster

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/raft"
)

// LeasePeriod is a time in which a server held a lease, kept a promise that a lease relies on, or led (dissertation,
// 6.4.1). All times are true times, whatever the server's clock says.
type LeasePeriod struct {
	Kind   PeriodKind
	Server raft.ID
	Term   raft.Term // the server's term at Renewed
	// Leader is the leader of Term. It's raft.None for a restarted server's promise, which is to no leader in
	// particular.
	Leader raft.ID
	// The period has lasted without a break since Began, and its timer last started at Renewed. Until is when it
	// ended, or when it will end unless it's renewed or cut short. Leadership has no timer, so it lasts until now.
	Began, Renewed, Until netsim.Time
	// Crashed means that a crash cut the period short.
	Crashed bool

	// UnbackedFrom and UnbackedUntil bound the latest time in which a lease had no majority behind it, or will have
	// none. They're equal if there is no such time.
	UnbackedFrom, UnbackedUntil netsim.Time
	// Reader is the last client whose Get was answered under a lease, or 0. ReadAt is the time of that answer.
	Reader kv.ClientID
	ReadAt netsim.Time

	running bool // it hadn't ended at the last update
}

// PeriodKind says what a server does during a [LeasePeriod].
type PeriodKind uint8

// The kinds of period.
const (
	PeriodLeadership PeriodKind = iota
	PeriodLease                 // a leader answers reads without asking the others
	PeriodPromise               // a follower ignores candidates
)

// forever is the end of a period that no timer limits.
const forever = never

// leases records each server's latest periods. A timer says nothing once it has stopped, but a stale read is explained
// by promises that have already ended.
type leases struct {
	periods []LeasePeriod // oldest first
}

// update must be called after each step, action and crash. It only keeps records while the servers read by lease.
func (l *leases) update(sys *system) {
	if sys.reads != kv.ReadsByLease {
		l.periods = nil
		return
	}
	for i := range sys.servers {
		for _, kind := range [...]PeriodKind{PeriodLeadership, PeriodLease, PeriodPromise} {
			l.track(sys.sim, &sys.servers[i], kind)
		}
	}
	for i := range l.periods {
		if p := &l.periods[i]; p.Kind == PeriodLease && p.running {
			l.findUnbackedTime(sys, p)
		}
	}
}

// latest returns a server's latest period of one kind, or nil.
func (l *leases) latest(id raft.ID, kind PeriodKind) *LeasePeriod {
	for i := len(l.periods) - 1; i >= 0; i-- {
		if p := &l.periods[i]; p.Server == id && p.Kind == kind {
			return p
		}
	}
	return nil
}

// track begins, renews or ends s's period of one kind.
func (l *leases) track(sim *netsim.Sim, s *server, kind PeriodKind) {
	last := l.latest(s.id, kind)
	current := currentPeriod(sim, s, kind)
	if last == nil {
		l.begin(current)
		return
	}

	// A follower forgets its leader when it learns of a later term, but its promise goes on.
	hasOtherLeader := current.Leader != raft.None && current.Term != last.Term
	sameTimer := current.running && current.Renewed == last.Renewed && !hasOtherLeader
	renewed := current.running && last.running && current.Term == last.Term && current.Leader == last.Leader
	switch {
	case sameTimer && votedAfter(s, last.Term): // a transfer's election overrides a promise, whose timer keeps running
		last.end(sim.Now())
	case sameTimer || renewed:
		last.Renewed = current.Renewed
		last.Until = current.Until
		last.running = true
	default:
		if !s.up && last.Until > sim.Now() {
			last.Crashed = true
		}
		last.end(sim.Now())
		l.begin(current)
	}
}

// currentPeriod returns the period that s's status and timers show, or the zero period.
func currentPeriod(sim *netsim.Sim, s *server, kind PeriodKind) LeasePeriod {
	st := &s.status
	now := sim.Now()
	p := LeasePeriod{Kind: kind, Server: s.id, Term: st.Term, Leader: s.id, Began: now, Renewed: now, Until: forever, running: true}

	var timer TimerView
	switch {
	case !s.up:
	case kind == PeriodLeadership && st.Role == raft.Leader:
		return p
	case kind == PeriodLease && st.Lease:
		timer = viewTimer(sim, s, st.LeaseEnds)
	case kind == PeriodPromise && st.Sticky && st.Role == raft.Follower:
		timer = viewTimer(sim, s, raft.TimerStickiness)
		p.Leader = st.Leader
	}
	if timer.Left <= 0 { // a paused server's status can outlast its timer
		return LeasePeriod{}
	}
	p.Until = now.Add(timer.Left)
	p.Renewed = p.Until.Add(-timer.Total)
	p.Began = p.Renewed
	return p
}

// votedAfter reports whether s has voted in a term later than the given one.
func votedAfter(s *server, term raft.Term) bool {
	return s.status.Term > term && s.status.Vote != raft.None
}

// begin adds p if it's running, and evicts its server's oldest period of that kind if there are too many.
func (l *leases) begin(p LeasePeriod) {
	const kept = 3 // enough for promises to an old leader, after a restart, and to a new leader
	if !p.running {
		return
	}
	l.periods = append(l.periods, p)
	count := 0
	for i, other := range slices.Backward(l.periods) {
		if other.Server == p.Server && other.Kind == p.Kind {
			count++
		}
		if count > kept {
			l.periods = slices.Delete(l.periods, i, i+1)
			return
		}
	}
}

// end ends p, unless it has ended already.
func (p *LeasePeriod) end(now netsim.Time) {
	p.running = false
	p.Until = min(p.Until, now)
	p.UnbackedFrom = min(p.UnbackedFrom, p.Until)
	p.UnbackedUntil = min(p.UnbackedUntil, p.Until)
}

// findUnbackedTime updates the time in which a running lease has no majority behind it.
func (l *leases) findUnbackedTime(sys *system, lease *LeasePeriod) {
	now := sys.sim.Now()
	config := &sys.servers[lease.Server-1].status.Config
	if len(config.Voters) == 0 {
		config = &sys.lastKnownConfig
	}
	backedUntil := min(l.majorityUntil(sys, config.Voters, lease), l.majorityUntil(sys, config.Outgoing, lease))

	wasUnbacked := lease.UnbackedFrom < now && now < lease.UnbackedUntil
	switch {
	case backedUntil >= lease.Until: // keep only what has already happened
		lease.UnbackedFrom = min(lease.UnbackedFrom, now)
		lease.UnbackedUntil = min(lease.UnbackedUntil, now)
	case backedUntil <= now && wasUnbacked:
		lease.UnbackedUntil = lease.Until
	default:
		lease.UnbackedFrom = max(backedUntil, now)
		lease.UnbackedUntil = lease.Until
	}
}

// majorityUntil returns the time until which a majority of voters back a lease, or forever if there are no voters.
func (l *leases) majorityUntil(sys *system, voters []raft.ID, lease *LeasePeriod) netsim.Time {
	if len(voters) == 0 {
		return forever
	}
	ends := make([]netsim.Time, 0, raft.MaxServers)
	for _, id := range voters {
		ends = append(ends, l.backsUntil(sys.servers.byID(id), lease))
	}
	slices.Sort(ends)
	return ends[len(ends)-raft.Quorum(len(ends))]
}

// backsUntil returns the time until which s won't help to replace a lease's holder. A crashed server keeps no promise,
// but it can't vote either, so it only endangers the lease once it restarts.
func (l *leases) backsUntil(s *server, lease *LeasePeriod) netsim.Time {
	switch {
	case votedAfter(s, lease.Term):
		return 0
	case s.id == lease.Server || !s.up:
		return forever
	}
	promise := l.latest(s.id, PeriodPromise)
	if promise == nil {
		return 0
	}
	if followsLaterLeader := promise.Leader != raft.None && promise.Term > lease.Term; followsLaterLeader {
		return 0
	}
	return promise.Until
}

// recordRead notes a reply that s sends, if it relied on its lease.
func (l *leases) recordRead(s *server, r *kv.Reply, now netsim.Time) {
	if lease := l.latest(s.id, PeriodLease); lease != nil && r.By == kv.ReadsByLease {
		lease.Reader = r.Client
		lease.ReadAt = now
	}
}

// appendTo appends the periods to list, as a view shows them at the given time.
func (l *leases) appendTo(list []LeasePeriod, now netsim.Time) []LeasePeriod {
	for _, p := range l.periods {
		if p.Kind == PeriodLeadership {
			p.Renewed = p.Began
			p.Until = min(p.Until, now)
		}
		list = append(list, p)
	}
	return list
}
