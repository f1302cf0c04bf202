package tests

import (
	"cmp"
	"maps"
	"slices"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// forgetful returns a chaotic run with fewer sessions than clients. Each client has up to three
// outstanding operations.
func forgetful(seed uint64) (script.Config, []script.Step) {
	cfg, steps := chaos(seed)
	cfg.Clients = max(cfg.Clients, 2)
	cfg.Sessions = 1 + int(seed)%(cfg.Clients-1)
	cfg.Window = 1 + int(seed%3)
	if seed%4 == 0 {
		cfg.Snapshot = 400
	}
	return cfg, steps
}

// overlapping returns a chaotic run in which clients have several outstanding operations and
// sessions never expire.
func overlapping(seed uint64) (script.Config, []script.Step) {
	cfg, steps := chaos(seed)
	cfg.Window = 2 + int(seed%3)
	if seed%4 == 0 {
		cfg.Snapshot = 400
	}
	return cfg, steps
}

// ended returns a chaotic run with enough sessions for all clients. An operator ends sessions with
// log entries.
func ended(seed uint64) (script.Config, []script.Step) {
	cfg, steps := chaos(seed)
	cfg.Sessions, cfg.Window = 4*max(cfg.Clients, 1), 1+int(seed%3)
	if seed%4 == 0 {
		cfg.Snapshot = 400
	}
	for i := range uint64(12) {
		at := netsim.Time(time.Duration(1+i) * cfg.For / 16)
		id := kv.ClientID(1 + (seed+i)%uint64(max(cfg.Clients, 1)))
		steps = append(steps, script.Step{At: at, Action: script.Expire{Client: id}})
	}
	slices.SortStableFunc(steps, func(a, b script.Step) int { return cmp.Compare(a.At, b.At) })
	return cfg, steps
}

// choked returns a chaotic run in which leaders accept only one or two uncommitted operations.
func choked(seed uint64) (script.Config, []script.Step) {
	cfg, steps := overlapping(seed)
	cfg.Uncommitted = 20 + int(seed%3)*20
	return cfg, steps
}

// lostLock loses the reply to the client that has taken a lock.
var lostLock = story{servers: 3, clients: 2, workload: script.NoWorkload, length: 2 * time.Second, steps: `
	at 1s lose reply c1
	at 1s cas c1 lock "" c1
	at 1.1s cas c2 lock "" c2
`}

// These runs show the absence of the rules of sessions.
func init() {
	maps.Copy(offences, map[string]offence{
		"register-through-log": {by: forgetful, seeds: 3},
		"expire-through-log":   {by: forgetful, skip: 4, seeds: 16},
		"keep-answers":         {by: overlapping, seeds: 30},
		"keep-swap-result":     {by: directed(lostLock), seeds: 1},
		"give-up-expired":      {by: forgetful, seeds: 20},
	})
}

// TestSessionsBreakNothingWhileAllRulesHold checks the same runs with all rules on. There must be
// no violation, and the run must contain expired sessions, overlapping operations or busy leaders.
func TestSessionsBreakNothingWhileAllRulesHold(t *testing.T) {
	slow.Test(t, "makes many random runs")
	for name, run := range map[string]struct {
		by      func(uint64) (script.Config, []script.Step)
		counter string
		seen    func(cluster.Stats) uint64
	}{
		"too few sessions":  {forgetful, "Expired", func(st cluster.Stats) uint64 { return st.Expired }},
		"ended sessions":    {ended, "Expired", func(st cluster.Stats) uint64 { return st.Expired }},
		"overlapping calls": {overlapping, "DuplicatesSuppressed", func(st cluster.Stats) uint64 { return st.DuplicatesSuppressed }},
		"busy leaders":      {choked, "Busy", func(st cluster.Stats) uint64 { return st.Busy }},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			total := uint64(0)
			for i := range uint64(min(*hunt, 60)) {
				cfg, steps := run.by(*firstSeed + i)
				s, v := runToEnd(t, ours(), cfg, steps...)
				if !v.OK() || v.Linearizable != check.Yes {
					t.Errorf("seed %d (%d clients, session limit %d, window %d): want a linearizable run without violations, got %s\n  scenario: %s",
						cfg.Seed, cfg.Clients, cfg.Sessions, cfg.Window, describeVerdict(v), saveScenario(t, s))
				}
				total += run.seen(s.Stats())
			}
			if total == 0 {
				t.Errorf("Stats.%s is 0 in all runs, want it above 0 in one, or no run tests %s", run.counter, name)
			}
		})
	}
}
