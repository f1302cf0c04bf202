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

// The limits of the search for smaller runs, in events: for one test, and for all tests of an
// exercise.
const (
	testEffort  hunt.Effort = 300_000
	totalEffort hunt.Effort = 1_000_000
)

// smaller reduces a failing scenario, and subtracts its effort from left. It returns the result with the time of its
// failure, or nil if no effort is left or the failure does not repeat.
func smaller(sc *script.Scenario, judge hunt.Judge, left *hunt.Effort) (*script.Scenario, time.Duration) {
	// The unused effort remains available for other tests.
	end := *left - min(testEffort, *left)
	wrong := func(sc *script.Scenario) (netsim.Time, uint64, bool) {
		at, events, wrong := judge(sc)
		*left -= min(hunt.Effort(events)+1000, *left)
		return at, events, wrong
	}
	// A journal records the position of each action among the events. These positions change when
	// steps are removed, so use only the times.
	plain := &script.Scenario{Config: sc.Config, Steps: slices.Clone(sc.Steps)}
	for i := range plain.Steps {
		plain.Steps[i].Event = 0
	}
	for _, try := range []*script.Scenario{plain, sc} {
		if *left <= end {
			break
		}
		if m, err := hunt.MinimizeFor(try, wrong, *left-end, nil); err == nil {
			return m.Scenario, m.First.At.Duration()
		}
	}
	return nil, 0
}

// criterion plays a replay. It reports whether that fails for the same reason as the original run, and when.
type criterion func(*replay) (at netsim.Time, ok bool)

// sameViolation accepts a replay in which p is the first violated property among those that count.
func sameViolation(p check.Property) criterion {
	return func(r *replay) (netsim.Time, bool) {
		v := r.firstViolation()
		if v == nil || v.Property != p {
			return 0, false
		}
		return v.At, true
	}
}

// sameMissedGoal accepts a replay that misses the goal of l. whole and end are the original run and its last view.
//
// The replay must fail under the same circumstances, with the same servers running and connected. Otherwise the
// smallest run would be one in which a server is disconnected, which explains nothing.
func sameMissedGoal(l *late, whole *script.Scenario, end *cluster.View) criterion {
	key := l.goal.key
	value := written(whole, key)
	original := circumstances(end)
	return func(r *replay) (netsim.Time, bool) {
		if key != "" && written(r.scenario, key) != value {
			return 0, false
		}
		at, ok := r.stillLate(l)
		return at, ok && circumstances(r.see()) == original
	}
}

// circumstances describes the state of the servers, the clients and the network as a text for
// comparisons.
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

// written describes the writes to a key as a text for comparisons: the last Put and all following
// Appends.
func written(sc *script.Scenario, key string) string {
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
