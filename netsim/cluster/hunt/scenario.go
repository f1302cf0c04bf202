package hunt

import (
	"cmp"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/internal/rulename"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Options has the settings that all runs of a hunt share.
type Options struct {
	Servers, Clients int           // as in script.Config
	For              time.Duration // length of a run; one with lasting faults may need longer
	Without          []string      // rules that are switched off
	// Spared lists rules that some runs switch off until the recovery. They are of kind Cost, so
	// safety must not depend on them.
	Spared []string
	// Features lists the supported features beyond elections and replication. Runs use no
	// others.
	Features []raft.Feature
	// Leaseless disables reads by lease. Runs with leases have milder faults, so they are wasted
	// on code without leases.
	Leaseless bool
	// Upright disables crashes, for machines without persistence.
	Upright bool
	// ExactServers gives the short runs of [Try] exactly Servers servers. Otherwise they have one to
	// five, and at most Servers.
	ExactServers bool
	// MaxEvents ends the long run of [Try] after this many events. 0 means no limit.
	MaxEvents uint64
	// RetriedWrites makes clients retry every write until it has a result. Otherwise they give some up.
	RetriedWrites bool
	// Kinds names the kinds of faults, and Subjects the subjects of the short runs; see docs/hunting.md.
	// nil means all, including those of later versions. A hunt that names both keeps its runs when a
	// kind or a subject is added. Each long run draws its network and its recovery in any case. [Try]
	// refuses an unknown name.
	Kinds, Subjects []string
}

func (o *Options) supports(f raft.Feature) bool { return slices.Contains(o.Features, f) }

func (o *Options) hasLeases() bool { return o.supports(raft.NeedsReads) && !o.Leaseless }

// restrict resets the settings that the code does not support.
func (o *Options) restrict(cfg *script.Config) {
	if !o.supports(raft.NeedsSnapshots) {
		cfg.Snapshot = 0
	}
	if !o.supports(raft.NeedsSessions) {
		cfg.Window, cfg.Sessions = 1, 0
	}
	if !o.supports(raft.NeedsLimits) {
		cfg.Uncommitted = 0
	}
	if !o.supports(raft.NeedsReads) {
		cfg.Reads = kv.ReadsByLog
	}
	if o.Leaseless && cfg.Reads == kv.ReadsByLease {
		cfg.Reads = kv.ReadsByIndex
	}
}

// Default returns the default options for an implementation.
func Default(code cluster.Code) Options {
	d := script.DefaultConfig()
	o := Options{
		Servers: d.Servers, Clients: d.Clients, For: 10 * time.Second,
		Features: slices.Clone(code.Features),
		Upright:  code.Judged != nil && !slices.Contains(code.Judged, check.AckDurable),
	}
	leases := false // the Raft's rules of reads include those of leases
	for _, r := range code.Rules() {
		// A machine knows a feature if it has a rule for it. The rules of the service say
		// nothing about the Raft.
		ofRaft := slices.ContainsFunc(code.Raft.Rules, func(own raft.Rule) bool { return own.Name == r.Name })
		if r.Needs != "" && (ofRaft || r.Needs == raft.NeedsSessions) && !slices.Contains(o.Features, r.Needs) {
			o.Features = append(o.Features, r.Needs)
		}
		if ofRaft && r.Needs == raft.NeedsReads {
			leases = true
		}
		// Rules for membership and for size limits stay on.
		if r.Kind == raft.Cost && r.Needs != raft.NeedsMembership && r.Needs != raft.NeedsLimits {
			o.Spared = append(o.Spared, r.Name)
		}
	}
	if !slices.Contains(o.Features, raft.NeedsCompareAndSwap) && code.CheckCompareAndSwap() == nil {
		o.Features = append(o.Features, raft.NeedsCompareAndSwap)
	}
	o.Leaseless = !leases
	return o
}

// Recovery returns the length of a run's recovery phase: a quarter of the run, but at least one
// second more than cluster.ProgressBound, and at most the whole run.
func Recovery(length time.Duration) time.Duration {
	return min(max(length/4, cluster.ProgressBound+time.Second), length)
}

// long is the length above which runs avoid expensive settings.
const long = 10 * time.Second

// Scenario returns the run for a seed. All of its faults are explicit steps.
func Scenario(o Options, seed uint64) *script.Scenario {
	d := &dice{seed: seed}
	cfg := script.DefaultConfig()
	cfg.Seed = seed
	cfg.Servers = o.Servers
	cfg.Clients = o.Clients
	cfg.For = o.For
	cfg.Without = slices.Clone(o.Without)
	cfg.Keys = pick(d, 1, 1, 2, 4, 16)
	if d.once(4) {
		cfg.Workload = script.Appends
	}
	cfg.Latency.Min = pick(d, 100*time.Microsecond, time.Millisecond, 2*time.Millisecond)
	cfg.Latency.Max = cfg.Latency.Min + pick(d, 0, 2*time.Millisecond, 9*time.Millisecond, 40*time.Millisecond)
	cfg.Disk = pick(d, 0, 200*time.Microsecond, 2*time.Millisecond, 7*time.Millisecond)
	if d.once(2) {
		cfg.Duplicate = netsim.Percent(1 + d.below(30))
	}
	if d.once(2) {
		cfg.Reorder = netsim.Percent(1 + d.below(30))
	}
	if d.once(2) {
		cfg.Snapshot = pick(d, script.MinSnapshot, 200, 500, 2000)
		if cfg.Workload == script.Appends { // the store keeps growing, and the chunk size follows this limit
			cfg.Snapshot = pick(d, 8_000, 16_000)
		}
	}
	if o.For > long {
		// A very fast network causes millions of events. A growing store in small chunks takes
		// longer to send than the bound for progress allows.
		cfg.Latency.Min = max(cfg.Latency.Min, 500*time.Microsecond)
		cfg.Latency.Max = max(cfg.Latency.Max, cfg.Latency.Min)
		if cfg.Snapshot != 0 {
			cfg.Workload = script.Mixed
		}
	}
	if d.once(3) {
		cfg.Window = 2 + d.below(3)
	}
	if d.once(3) && o.Clients > 1 {
		cfg.Sessions = 1 + d.below(o.Clients-1)
	}
	if d.once(8) {
		cfg.Uncommitted = 20 + 20*d.below(3)
	}
	cfg.Reads = pick(d, kv.ReadsByLog, kv.ReadsByLog, kv.ReadsByIndex, kv.ReadsByLease)
	o.restrict(&cfg)
	if drawsSlowLinks(&o, seed) {
		s := schedule{dice: d, cfg: cfg}
		s.slowLinks()
		return s.scenario(&o)
	}
	if drawsLasting(&o, seed) || drawsBadDisks(&o, seed) {
		s := schedule{dice: d, cfg: cfg}
		s.lasting(&o)
		return s.scenario(&o)
	}
	if d.once(2) { // many elections, and messages that outlive terms
		cfg.Timing = raft.Timing{Heartbeat: 20 * time.Millisecond, ElectionMin: 60 * time.Millisecond, ElectionMax: 160 * time.Millisecond}
	}
	s := schedule{dice: d, cfg: cfg, end: o.For - Recovery(o.For), fixed: !o.supports(raft.NeedsMembership)}
	for _, rule := range o.Spared {
		if !slices.Contains(o.Without, rule) {
			s.spareable = append(s.spareable, rule)
		}
	}
	if d.once(2) {
		// Use a step, because cluster.Schedule would end a configured loss at a time that
		// depends on the length of the run.
		s.add(0, script.Loss{Ratio: netsim.Percent(1 + d.below(15))})
	}
	if d.once(2) {
		s.spare(func(string) bool { return s.once(2) })
	}
	// Appends overtake each other only if the leader sends them at once. This draw is
	// independent of the dice, so it does not shift the other draws of a seed.
	if netsim.Draw(seed, domain, 0, 0, 0)%2 == 0 {
		s.spare(func(rule string) bool { return rule == gathering })
	}
	s.classic()
	haunted := d.once(5) && s.end > 2*haunting
	if haunted {
		s.end -= haunting
	}
	s.faults(&o)
	if haunted {
		s.delayLeader()
	}
	s.recovery(haunted)
	if drawsLock(&o, seed) {
		s.drawFrom(d.fork(lockKind, firstFaultRound), s.competeForLock)
	}
	return s.scenario(&o)
}

// scenario returns the finished run.
func (s *schedule) scenario(o *Options) *script.Scenario {
	if o.Upright {
		s.steps = slices.DeleteFunc(s.steps, func(st script.Step) bool { return script.Crashes(st.Action) })
	}
	slices.SortStableFunc(s.steps, func(a, b script.Step) int { return cmp.Compare(a.At, b.At) })
	return &script.Scenario{Config: s.cfg, Steps: s.steps}
}

// schedule builds the steps of a run.
type schedule struct {
	*dice
	cfg   script.Config
	end   time.Duration // end of the faults, and start of the recovery
	steps []script.Step
	// spared lists the rules that are off until the recovery, and spareable the candidates.
	spared, spareable []string
	changing          bool // the run changes the membership
	fixed             bool // the code does not support membership changes
}

// drawFrom calls add with another stream of random numbers in place of the run's own.
func (s *schedule) drawFrom(stream *dice, add func()) {
	own := s.dice
	s.dice = stream
	add()
	s.dice = own
}

// leases reports whether the run reads by lease. Leases need bounded clock drift and leader
// stickiness.
func (s *schedule) leases() bool { return s.cfg.Reads == kv.ReadsByLease }

// later lists the election rules that extend Figure 2 of the paper.
var later = []string{rulename.LeaderStickiness, rulename.CheckQuorum, rulename.PreVote}

// classic switches the rules in later off for the whole of some runs. They make elections rare,
// and so hide bugs. Neither safety nor progress may depend on them.
func (s *schedule) classic() {
	off := slices.DeleteFunc(slices.Clone(later), func(rule string) bool { return !slices.Contains(s.spareable, rule) })
	if !s.once(3) || len(off) == 0 || s.leases() {
		return
	}
	has := func(rule string) bool { return slices.Contains(off, rule) }
	s.spareable = slices.DeleteFunc(s.spareable, has)
	s.spared = slices.DeleteFunc(s.spared, has)
	s.add(0, script.Without{Rules: off})
}

// spare switches the selected rules off until the recovery.
func (s *schedule) spare(which func(rule string) bool) {
	var more []string
	for _, rule := range s.spareable {
		if !slices.Contains(s.spared, rule) && which(rule) && !(s.leases() && rule == rulename.LeaderStickiness) {
			more = append(more, rule)
		}
	}
	if len(more) > 0 {
		s.spared = append(s.spared, more...)
		s.add(0, script.Without{Rules: more})
	}
}

// add adds an action, unless its time is in the recovery.
func (s *schedule) add(at time.Duration, a script.Action) {
	if at < s.end || at == 0 {
		s.put(at, a)
	}
}

// put adds an action at any time. With leases, it omits forced timeouts, because they break the
// bound on clock drift.
func (s *schedule) put(at time.Duration, a script.Action) {
	if _, early := a.(script.Timeout); !early || !s.leases() {
		s.steps = append(s.steps, script.Step{At: netsim.Time(at), Action: a})
	}
}

var all = script.Target{All: true}
var leader = script.Target{Leader: true}

// haunting is the latency of the old leader's messages: see haunt.
const haunting = 3 * time.Second

// delayLeader ends the faults early, elects a leader, and delays its messages by 3 s. The other
// servers elect a new leader, and still receive the old messages during the recovery.
func (s *schedule) delayLeader() {
	for _, a := range []script.Action{
		script.Heal{}, script.Loss{}, script.Disk{Write: s.cfg.Disk}, script.Free{Servers: all}, script.Clock{Servers: all},
		// This differs from the recovery's latency, because only a change resets single links.
		script.Latency{Range: netsim.Range{Min: time.Millisecond, Max: 4 * time.Millisecond}},
		script.Resume{Servers: all}, script.Restart{Servers: all},
	} {
		s.put(s.end, a)
	}
	at := s.end
	s.end += haunting
	a := s.server()
	s.add(at+10*time.Millisecond, script.Timeout{Servers: script.Target{IDs: []raft.ID{a}}})
	for id := range raft.ID(s.cfg.Servers) {
		if id+1 != a {
			s.add(at+60*time.Millisecond, script.Latency{From: endpoint(a), To: endpoint(id + 1), Range: netsim.Exactly(haunting)})
		}
	}
}

// recovery heals a random majority, and crashes, pauses or cuts off the other servers.
func (s *schedule) recovery(haunted bool) {
	n := s.cfg.Servers
	order := make([]raft.ID, n)
	for i := range order {
		order[i] = raft.ID(i + 1)
		j := s.below(i + 1)
		order[i], order[j] = order[j], order[i]
	}
	ending := s.below(12)
	if s.changing { // the configuration is unknown, so heal all servers
		ending = 0
	}
	out := order[:s.below(n-raft.Quorum(n)+1)]
	if s.once(3) || ending < 5 {
		out = nil
	}
	slices.Sort(out)
	actions := []script.Action{
		script.Heal{}, script.Loss{}, script.Duplicate{}, script.Reorder{},
		// Progress needs election timeouts well above the latency (§5.6).
		script.Latency{Range: netsim.Range{Min: time.Millisecond, Max: 5 * time.Millisecond}},
		script.Disk{Write: s.cfg.Disk}, script.Free{Servers: all}, script.Clock{Servers: all},
		script.Resume{Servers: all}, script.Restart{Servers: all},
	}
	if len(s.spared) > 0 {
		actions = append(actions, script.With{Rules: s.spared})
	}
	if haunted && n > 1 {
		// Crash the leader, so that only the old leader's heartbeats arrive.
		out = nil
		actions = append(actions, script.Crash{Servers: leader})
	}
	if len(out) > 0 {
		t := script.Target{IDs: out}
		actions = append(actions, pick[script.Action](s.dice, script.Crash{Servers: t}, s.cutOff(out), script.Pause{Servers: t}))
	}
	for _, a := range actions {
		s.put(s.end, a)
	}
	if haunted {
		if s.changing {
			// Without this leader, a majority may need the server with the slow links. That
			// server receives delayed heartbeats for 3 s and rejects candidates until then.
			s.later(500*time.Millisecond, script.Restart{Servers: all})
		}
		return
	}
	if s.changing {
		s.settle()
		return
	}
	switch ending {
	case 0, 1, 2:
		s.outvoted()
	case 3, 4:
		if n > 1 {
			s.abortedTransfer(order[0])
		}
	case 5, 6:
		s.rest(out)
	case 7, 8, 9:
		s.splitVotes(out)
	}
}

// abortedTransfer starts a leadership transfer and isolates its target, so the leader must abort it.
func (s *schedule) abortedTransfer(to raft.ID) {
	const at = 500 * time.Millisecond // there is a leader by then
	s.later(at, script.Transfer{To: to})
	s.later(at, script.Isolate{Servers: script.Target{IDs: []raft.ID{to}}})
}

// splitVotes lets all servers of the majority time out together.
func (s *schedule) splitVotes(out []raft.ID) {
	var in script.Target
	for id := range raft.ID(s.cfg.Servers) {
		if !slices.Contains(out, id+1) {
			in.IDs = append(in.IDs, id+1)
		}
	}
	if s.once(2) { // restart them first, because a leader has no election timer
		s.later(0, script.Crash{Servers: in})
		s.later(0, script.Restart{Servers: in})
	}
	s.later(time.Microsecond, script.Timeout{Servers: in})
}

// later adds an action to the recovery.
func (s *schedule) later(after time.Duration, a script.Action) {
	s.put(s.end+after, a)
}

// outvoted leaves a majority in which only one server has the newest entries and can win. Its
// clock is slow. The failing elections of the others must not keep resetting its timer.
func (s *schedule) outvoted() {
	n := s.cfg.Servers
	if n < 3 || s.leases() {
		return
	}
	a := s.server()
	b := a%raft.ID(n) + 1
	at := 10 * time.Millisecond
	s.later(at, script.Timeout{Servers: script.Target{IDs: []raft.ID{a}}})
	at += 60 * time.Millisecond
	s.later(at, script.Isolate{Servers: script.Target{IDs: []raft.ID{a, b}}})
	at += s.between(10*time.Millisecond, 50*time.Millisecond)
	gone := script.Target{IDs: []raft.ID{a}}
	for id := b; len(gone.IDs) < n-raft.Quorum(n); {
		id = id%raft.ID(n) + 1
		gone.IDs = append(gone.IDs, id)
	}
	s.later(at, script.Crash{Servers: gone})
	s.later(at, script.Heal{})
	s.later(at, script.Clock{Servers: script.Target{IDs: []raft.ID{b}}, Drift: -netsim.Drift(netsim.Percent(30))})
}

// rest stops the workload and crashes the leader before its followers learn the last commit
// index. The next leader must commit those entries without new requests.
func (s *schedule) rest(out []raft.ID) {
	at := 2 * s.cfg.Timing.ElectionMax // time enough for an election
	s.later(at, script.Load{Workload: script.NoWorkload})
	at += s.between(0, s.cfg.Timing.Heartbeat)
	s.later(at, script.Crash{Servers: leader})
	if len(out)+1 > s.cfg.Servers-raft.Quorum(s.cfg.Servers) {
		// No majority would remain.
		at += time.Millisecond
		s.later(at, script.Restart{Servers: all})
		s.later(at, script.Resume{Servers: all})
		s.later(at, script.Heal{})
	}
}

// cutOff cuts servers off from all others and from the clients.
func (s *schedule) cutOff(out []raft.ID) script.Action {
	var groups [2][]script.Endpoint
	for id := range raft.ID(s.cfg.Servers) {
		side := 1
		if slices.Contains(out, id+1) {
			side = 0
		}
		groups[side] = append(groups[side], endpoint(id+1))
	}
	for id := range s.cfg.Clients {
		groups[1] = append(groups[1], script.Endpoint{Client: kv.ClientID(id + 1)})
	}
	return script.Partition{Groups: groups[:]}
}
