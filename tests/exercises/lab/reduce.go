package lab

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/script"
)

// Budgets for reducing failed runs, in events: per test and per exercise.
const (
	testEffort  hunt.Effort = 300_000
	totalEffort hunt.Effort = 1_000_000
)

// reduceScenario shrinks a failing scenario, deducting the effort from budget. It returns the result and the time it
// fails, or nil if the budget is exhausted or the failure doesn't reproduce.
func reduceScenario(sc *script.Scenario, judge hunt.Judge, budget *hunt.Effort) (*script.Scenario, time.Duration) {
	// Unspent budget remains available to other tests.
	end := *budget - min(testEffort, *budget)
	wrong := func(sc *script.Scenario) (netsim.Time, uint64, bool) {
		at, events, wrong := judge(sc)
		*budget -= min(hunt.Effort(events)+1000, *budget)
		return at, events, wrong
	}
	// A recorded scenario pins each action to an event number. Removing steps shifts those numbers, so first try with
	// times alone.
	timesOnly := &script.Scenario{Config: sc.Config, Steps: slices.Clone(sc.Steps)}
	for i := range timesOnly.Steps {
		timesOnly.Steps[i].Event = 0
	}
	for _, candidate := range []*script.Scenario{timesOnly, sc} {
		if *budget <= end {
			break
		}
		if m, err := hunt.MinimizeFor(candidate, wrong, *budget-end); err == nil {
			return m.Scenario, m.First.At.Duration()
		}
	}
	return nil, 0
}

// criterion plays a replay and reports whether, and when, it fails for the same reason as the original run.
type criterion func(*replay) (at netsim.Time, ok bool)

// sameViolation accepts a replay whose first counted violation is of p.
func sameViolation(p check.Property) criterion {
	return func(r *replay) (netsim.Time, bool) {
		v := r.firstViolation()
		if v == nil || v.Property != p {
			return 0, false
		}
		return v.At, true
	}
}

// sameMissedGoal accepts a replay that misses timeout's goal. whole is the original run, and end is its final view.
//
// The replay must fail with the same servers running and connected. Otherwise the smallest failing run would simply
// leave a server disconnected, which explains nothing.
func sameMissedGoal(timeout *timeoutError, whole *script.Scenario, end *cluster.View) criterion {
	key := timeout.goal.key
	value := writesTo(whole, key)
	original := circumstances(end)
	return func(r *replay) (netsim.Time, bool) {
		if key != "" && writesTo(r.scenario, key) != value {
			return 0, false
		}
		at, ok := r.timesOutAgain(timeout)
		return at, ok && circumstances(r.see()) == original
	}
}

// circumstances returns a comparable summary of the servers, the clients and the network.
func circumstances(v *cluster.View) string {
	var b strings.Builder
	for i := range v.Servers {
		fmt.Fprintf(&b, "%v %t %t\n", v.Servers[i].ID, v.Servers[i].Up, v.Servers[i].Paused)
	}
	n := &v.Network
	fmt.Fprintf(&b, "%v %v %v %v %v %v\n", n.Latency, n.Loss, n.Duplicate, n.Reorder, n.Detour, n.Disk)
	for _, c := range n.Cuts {
		fmt.Fprintf(&b, "%v %v\n", c.From, c.To)
	}
	fmt.Fprintf(&b, "%v %v %v %v", v.Config, v.Load, v.Reads, v.Active)
	return b.String()
}

// writesTo returns a comparable summary of the writes to key: the last Put and the Appends after it.
func writesTo(sc *script.Scenario, key string) string {
	var b strings.Builder
	for i := range sc.Steps {
		switch a := sc.Steps[i].Action.(type) {
		case script.Do:
			if a.Op.Key != key || a.Op.Kind == kv.Get {
				continue
			}
			if a.Op.Kind == kv.Put {
				b.Reset()
			}
			b.WriteString(a.Op.Value)
		case script.Fire, script.Load:
			fmt.Fprintln(&b, a)
		}
	}
	return b.String()
}
