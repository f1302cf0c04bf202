package lab

import (
	"errors"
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

// smaller reduces a failing run with a limited effort. It can reduce a run that violates a
// property, and a run in which a condition did not become true in time. Other failures can be
// detected only by the test itself, so their runs stay complete.
func (r *Run) smaller(err error, sc *script.Scenario, at time.Duration, left *hunt.Effort) (*script.Scenario, time.Duration) {
	judge := r.judge(err, sc)
	if judge == nil {
		return sc, at
	}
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
	return sc, at
}

// instead describes the violation in a reduced run if it differs from that of the original run.
// Otherwise it returns "".
func (r *Run) instead(err error, sc *script.Scenario) string {
	v, ok := errors.AsType[*violation](err)
	if !ok {
		return ""
	}
	if small, ok := errors.AsType[*violation](r.repeat(sc, sc.Config.For)); ok && small.Error() != v.Error() {
		return small.Error()
	}
	return ""
}

// judge returns a function that decides whether a smaller run fails for the same reason. It returns
// nil if only the test itself can decide that.
//
// A condition that did not become true in time must fail under the same circumstances, with the
// same servers running and connected. Otherwise the smallest run would be one in which a server is
// disconnected, which explains nothing.
func (r *Run) judge(err error, sc *script.Scenario) hunt.Judge {
	var fails func(sc *script.Scenario) (at netsim.Time, ok bool)
	if f, ok := errors.AsType[*courseFailure](err); ok && len(f.Violations) > 0 {
		err, r.judged = &violation{Violation: f.Violations[0]}, check.Properties()
	}
	if v, ok := errors.AsType[*violation](err); ok {
		fails = func(sc *script.Scenario) (netsim.Time, bool) { return r.breaks(v.Property, sc) }
	} else if l, ok := errors.AsType[*late](err); ok && l.again != nil {
		conditions, value := r.conditions(), written(sc, l.key)
		fails = func(sc *script.Scenario) (netsim.Time, bool) {
			if l.key != "" && written(sc, l.key) != value {
				return 0, false
			}
			at, ok := r.stillLate(l, sc)
			return at, ok && r.conditions() == conditions
		}
	} else {
		return nil
	}
	return func(sc *script.Scenario) (at netsim.Time, events uint64, wrong bool) {
		s, err := cluster.Open(r.Code, sc, r.options())
		if err != nil {
			return 0, 0, false
		}
		// The conditions of tests refer to r, so r must become the smaller run.
		r.continueIn(s)
		at, wrong = fails(sc)
		return at, uint64(r.Events()), wrong
	}
}

// breaks continues a run to its end. It reports whether p is the first violated property among
// those that count, and when.
func (r *Run) breaks(p check.Property, sc *script.Scenario) (at netsim.Time, ok bool) {
	err := r.Wait(sc.Config.For)
	if err == nil {
		err = r.End()
	}
	v, ok := errors.AsType[*violation](err)
	if !ok || v.Property != p {
		return 0, false
	}
	return v.At, true
}

// stillLate continues a run after its last step for the same time limit. It reports whether the
// condition still fails, and when.
func (r *Run) stillLate(l *late, sc *script.Scenario) (at netsim.Time, ok bool) {
	start, end := netsim.Time(0), netsim.Time(sc.Config.For)
	if n := len(sc.Steps); n > 0 {
		start = sc.Steps[n-1].At
	}
	if start.Add(l.within) > end || r.Wait(start.Duration()) != nil {
		return 0, false
	}
	for since := start; ; {
		switch {
		case l.again() == "":
			since = r.Now().Add(pollInterval)
		case r.Now() >= r.deadline(since, l.within):
			return r.Now(), true
		}
		if r.Now() >= end || r.Wait(min(pollInterval, time.Duration(end-r.Now()))) != nil {
			return 0, false
		}
	}
}

// conditions describes the state of the servers, the clients and the network as a text for
// comparisons.
func (r *Run) conditions() string {
	v := r.See()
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
