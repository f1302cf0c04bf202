package tests

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

const domainReads = netsim.DomainUser + 203

// indexed returns a chaotic run with reads by index. These are correct with any clocks, so
// elections can be forced.
func indexed(seed uint64) (script.Config, []script.Step) {
	cfg, steps := chaos(seed)
	cfg.Reads = kv.ReadsByIndex
	return cfg, steps
}

// leased returns a run with reads under leases. It repeatedly isolates a leader with clients that
// still read from it, while others write to a new leader. The new leader is elected at once or as
// soon as the clocks allow. It can be elected at once because a server that must wait for the lease
// has restarted, or because the old leader had just started a transfer. Each clock has a random
// error of at most drift.
func leased(drift netsim.Drift) func(seed uint64) (script.Config, []script.Step) {
	return func(seed uint64) (script.Config, []script.Step) {
		l := leases{seed: seed, cfg: script.DefaultConfig(), writer: readers}
		l.cfg.Seed, l.cfg.For, l.cfg.Reads = seed, 9*time.Second, kv.ReadsByLease
		l.cfg.Workload, l.cfg.Clients = script.NoWorkload, 100
		l.cfg.Servers = []int{3, 3, 5}[l.below(3)]
		l.cfg.Latency = netsim.Range{Min: 500 * time.Microsecond, Max: time.Duration(1+l.below(3)) * time.Millisecond}
		if l.below(2) == 0 { // elections in quick succession
			l.cfg.Timing.ElectionMax = l.cfg.Timing.ElectionMin + 20*time.Millisecond
		}
		for id := range l.cfg.Servers {
			d := netsim.Drift(l.below(2*int(drift)+1)) - drift
			l.add(0, script.Clock{Servers: only(raft.ID(id + 1)), Drift: d})
		}
		for l.at = 500 * time.Millisecond; l.at < 5*time.Second; {
			l.episode()
		}
		return l.cfg, l.steps
	}
}

// reelected returns a run in which heartbeats of a leader's first term are refused in its second
// term. The refusals arrive when another server has replaced it.
func reelected(seed uint64) (script.Config, []script.Step) {
	sc, err := script.Parse(strings.NewReader(`
		servers 3
		clients 2
		workload none
		latency 5ms
		reads index
		for 5s

		at 0s     timeout s1
		at 100ms  put c1 x old
		at 500ms  latency s1 s2 1s
		at 2s     latency s1 s2 5ms
		at 2s     transfer s3
		at 2.1s   transfer s1
		at 2.2s   latency s1 s2 1.2s
		at 3.05s  cut s1 s3
		at 3.05s  cut s1 -> s2
		at 3.05s  cut c1 s1
		at 3.06s  put c1 x new
		at 3.8s   get c2 x via s1`), "reelected")
	if err != nil {
		panic(err)
	}
	sc.Config.Seed = seed
	return sc.Config, sc.Steps
}

// leases builds a run for leased.
type leases struct {
	seed, n uint64
	cfg     script.Config
	steps   []script.Step
	at      time.Duration
	writer  int // the last client that wrote
}

// readers is the number of clients that read. Each of the others writes once, so that no write
// waits for a reply of a former leader.
const readers = 2

func (l *leases) below(limit int) int {
	l.n++
	return int(netsim.Below(netsim.Draw(l.seed, domainReads, l.n, 0, 0), uint64(limit)))
}

// between returns a random duration, in steps of 10 us.
func (l *leases) between(lo, hi time.Duration) time.Duration {
	const step = 10 * time.Microsecond
	return lo + time.Duration(l.below(int((hi-lo)/step)+1))*step
}

func (l *leases) add(at time.Duration, a script.Action) {
	l.steps = append(l.steps, script.Step{At: netsim.Time(at), Action: a})
}

func only(ids ...raft.ID) script.Target { return script.Target{IDs: ids} }

// episode makes a server leader, isolates it, and heals the network after a second.
func (l *leases) episode() {
	ms := time.Millisecond
	leader := raft.ID(1 + l.below(l.cfg.Servers))
	rival := leader%raft.ID(l.cfg.Servers) + 1
	var others []raft.ID
	cut := [][]script.Endpoint{{{Server: leader}}}
	for c := range readers {
		cut[0] = append(cut[0], script.Endpoint{Client: kv.ClientID(c + 1)})
	}
	for id := raft.ID(1); int(id) <= l.cfg.Servers; id++ {
		if id != leader && id != rival {
			others = append(others, id)
		}
	}
	l.add(l.at, script.Transfer{To: leader})
	l.at += 200 * ms
	// The readers find the leader, which starts to measure its lease.
	for c := range readers {
		l.add(l.at, script.Do{Client: kv.ClientID(c + 1), Op: kv.Op{Kind: kv.Get, Key: "x"}})
	}
	kind := l.below(4)
	way := l.cfg.Latency.Max
	switch kind {
	case 0: // the rival does not hear from its leader, and its pre-vote fails
		l.add(l.at, script.Cut{From: script.Endpoint{Server: leader}, To: script.Endpoint{Server: rival}})
	case 1: // acknowledgements are slow
		way = l.between(30*ms, 65*ms)
		for _, id := range append(others, rival) {
			l.add(l.at, script.Latency{From: script.Endpoint{Server: leader}, To: script.Endpoint{Server: id}, Range: netsim.Exactly(way)})
		}
	}
	l.at += l.between(500*ms, 700*ms)
	if kind == 2 { // the leader starts a transfer to the rival
		l.add(l.at, script.Transfer{To: rival})
		l.at += way + l.between(0, ms)
	}
	end := l.at + 450*ms
	l.add(l.at, script.Partition{Groups: cut})
	if kind == 0 {
		l.add(l.at, script.Crash{Servers: only(others...)})
		l.at += 10 * time.Microsecond
		l.add(l.at, script.Restart{Servers: only(others...)})
	}
	for i := 0; l.at < end; i++ {
		l.add(l.at, script.Do{Client: kv.ClientID(1 + i%readers), Op: kv.Op{Kind: kv.Get, Key: "x"}})
		if i%8 == 0 && l.writer < l.cfg.Clients {
			l.writer++
			l.add(l.at, script.Do{Client: kv.ClientID(l.writer), Op: kv.Op{Kind: kv.Put, Key: "x", Value: kv.ClientID(l.writer).String()}})
		}
		l.at += l.between(2*ms, 6*ms)
	}
	l.add(l.at, script.Heal{})
	l.add(l.at, script.Latency{Range: l.cfg.Latency})
	if kind == 1 {
		for _, id := range append(others, rival) {
			l.add(l.at, script.Latency{From: script.Endpoint{Server: leader}, To: script.Endpoint{Server: id}, Range: l.cfg.Latency})
		}
	}
	l.at += 500 * ms
}

// safeDrift is the maximum clock error at which no clock runs a tenth faster than another (see
// raft.Timing.Lease).
const safeDrift = netsim.Drift(47_000)

// These runs show the absence of the rules of reads without a log entry.
func init() {
	maps.Copy(offences, map[string]offence{
		"confirm-before-read":        {by: leased(safeDrift), seeds: 10},
		"refusal-omits-round":        {by: reelected, seeds: 20},
		"read-from-own-term":         {by: indexed, seeds: 40},
		"wait-for-read-index":        {by: indexed, seeds: 40},
		"abstain-after-restart":      {by: leased(safeDrift), seeds: 20},
		"lease-from-sending":         {by: leased(safeDrift), skip: 8, seeds: 12},
		"lease-shorter-than-timeout": {by: leased(safeDrift), seeds: 10},
		"transfer-ends-lease":        {by: leased(safeDrift), seeds: 20},
	})
}

func TestReadsWithoutTheLogBreakNothingWhileAllRulesHold(t *testing.T) {
	for name, by := range map[string]func(uint64) (script.Config, []script.Step){"index": indexed, "lease": leased(safeDrift), "reelected": reelected} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for i := range uint64(*hunt) {
				t.Run(fmt.Sprint("seed ", *firstSeed+i), func(t *testing.T) {
					cfg, steps := by(*firstSeed + i)
					if s, v := runToEnd(t, ours(), cfg, steps...); !v.OK() || v.Linearizable != check.Yes {
						t.Errorf("want a linearizable run without violations, got %s\n  scenario: %s", describeVerdict(v), saveScenario(t, s))
					}
				})
			}
		})
	}
}

// staleSeeds is the number of seeds within which excessive clock errors cause a stale read that the
// linearizability checker detects.
const staleSeeds = 20

// TestExcessiveClockDriftCausesAStaleLeaseRead checks that leases depend on the accuracy of clocks.
// The same run is correct with accurate clocks, and also with the inaccurate ones if reads do not
// use leases.
func TestExcessiveClockDriftCausesAStaleLeaseRead(t *testing.T) {
	slow.Test(t, "searches many seeds")
	const beyond = netsim.Drift(400_000)
	caught := 0
	for seed := uint64(1); seed <= staleSeeds; seed++ {
		cfg, steps := leased(beyond)(seed)
		_, v := runToEnd(t, ours(), cfg, steps...)
		if !violates(v, check.Linearizability) {
			continue
		}
		caught++
		t.Logf("seed %d: %s", seed, first(v, check.Linearizability).Text)
		if !v.Safety {
			t.Errorf("seed %d: want safety to hold despite stale reads, got %s", seed, describeVerdict(v))
		}
		if !v.ExactlyOnce {
			t.Errorf("seed %d: want each write applied exactly once despite stale reads, got %s", seed, describeVerdict(v))
		}
		byIndex := cfg
		byIndex.Reads = kv.ReadsByIndex
		if _, v := runToEnd(t, ours(), byIndex, steps...); !v.OK() || v.Linearizable != check.Yes {
			t.Errorf("seed %d, with reads by index: want a linearizable run without violations, got %s", seed, describeVerdict(v))
		}
		steps = slices.DeleteFunc(steps, func(s script.Step) bool { _, ok := s.Action.(script.Clock); return ok })
		if _, v := runToEnd(t, ours(), cfg, steps...); !v.OK() || v.Linearizable != check.Yes {
			t.Errorf("seed %d, with accurate clocks: want a linearizable run without violations, got %s", seed, describeVerdict(v))
		}
	}
	if caught == 0 {
		t.Errorf("with clocks off by up to 40%%, got no stale lease read within %d seeds, want at least one", staleSeeds)
	}
}

// TestReadsStayCorrectWithoutEachCostRule checks that reads stay correct without a rule of cost. Leases
// depend on leader stickiness, but without that rule there are no leases.
func TestReadsStayCorrectWithoutEachCostRule(t *testing.T) {
	slow.Test(t, "makes runs without each rule of cost")
	for _, rule := range rules() {
		if rule.Kind != raft.Cost {
			continue
		}
		t.Run(rule.Name, func(t *testing.T) {
			t.Parallel()
			for seed := uint64(1); seed <= 4; seed++ {
				for _, by := range []func(uint64) (script.Config, []script.Step){indexed, leased(safeDrift)} {
					cfg, steps := by(seed)
					cfg.Without = []string{rule.Name}
					if _, v := runToEnd(t, ours(), cfg, steps...); !v.OK() || v.Linearizable == check.No {
						t.Fatalf("seed %d, reads by %v, this rule off: want no violation, got %s", seed, cfg.Reads, describeVerdict(v))
					}
				}
			}
		})
	}
}

// deposedReader is a run in which the leader chooses an index for C1's Get. It loses its leadership
// before it commits anything there, and regains it with a log that ends before that index. C1 can
// reach no other server.
const deposedReader = `
servers 3
clients 3
seed 1
latency 20ms
election 400ms..800ms
workload none
sessions 3
reads index
for 14s

at 10ms   timeout s1
at 300ms  fire 3
at 900ms  crash s2 s3
at 910ms  expire c2
at 911ms  expire c2
at 912ms  expire c2
at 913ms  expire c2
at 914ms  expire c2
at 915ms  expire c2
at 916ms  expire c2
at 917ms  expire c2
at 1000ms crash s1
at 1001ms restart all
at 1420ms timeout s1
at 1481ms get c1 y
at 1555ms cut s1 -> s2
at 1555ms cut s1 -> s3
at 1555ms cut c1 s2
at 1555ms cut c1 s3
at 4500ms mend s1 -> s2
at 4500ms mend s1 -> s3
at 5s     transfer s1
at 6s     heal
`

func TestARetriedGetCompletesAfterItsReadIndexWasTruncated(t *testing.T) {
	sc, err := script.Parse(strings.NewReader(deposedReader), "deposed reader")
	if err != nil {
		t.Fatalf("parsing the scenario deposedReader: %v", err)
	}
	s, v := runToEnd(t, ours(), sc.Config, sc.Steps...)
	if !v.OK() || v.Linearizable != check.Yes {
		t.Errorf("want a linearizable run without violations, got %s", describeVerdict(v))
	}
	var view cluster.View
	s.View(&view)
	expect.Equal(t, "C1 is still waiting for its Get at the end of the run", view.Clients[0].Busy, false)
	expect.Equal(t, "C1's completed operations (an earlier one and the retried Get)", view.Clients[0].Completed, 2)
}
