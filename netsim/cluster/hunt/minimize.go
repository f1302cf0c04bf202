package hunt

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// Effort is the budget for minimising a run, in simulated events. A time limit would make the result depend on the
// computer.
type Effort uint64

// DefaultEffort takes roughly ten seconds.
const DefaultEffort Effort = 12_000_000

// Minimal is the smallest failing run that a search has found.
type Minimal struct {
	Scenario *script.Scenario
	// First is the first violation in Scenario.
	First check.Violation
	// Runs is the number of runs tried. Exhausted means that the search ended early.
	Runs      int
	Exhausted bool
}

// Minimize shrinks a failing run while property remains the first to be violated. It removes faults, servers, clients
// and time, simplifies the network, and rounds times. The result can be replayed from a file. The progress callback
// tell, if not nil, is called for each smaller run and every few runs in between, and can return false to stop the
// search.
//
// Minimize avoids failures that correct code would also have. It won't introduce a new [cluster.World.Obstacle] into a
// stall, such as default timeouts on slow links, or an early timeout into a run with leases. If the original run passes
// once the rules that its header disables are back on, so does the shrunken stall.
//
// It returns an error if property isn't the first to be violated in the original run.
func Minimize(code cluster.Code, sc *script.Scenario, property check.Property, effort Effort, tell func(Minimal) bool) (Minimal, error) {
	test := failureTest{code: code, property: property, originalBreaksLeases: breaksLeases(code, sc)}
	m, ok := minimize(sc, test.run, effort, tell)
	if !ok {
		return m, fmt.Errorf("the run of seed %d does not violate %s first", sc.Config.Seed, property)
	}
	return m, nil
}

// failureTest decides whether a scenario fails in the same way as the original.
type failureTest struct {
	code                 cluster.Code
	property             check.Property
	originalBreaksLeases bool
	// stalls compares each stall with the original. It is nil until minimize has run the original scenario, which it
	// does first, and stays nil unless the property concerns progress.
	stalls *stallFilter
	// maxEvents ends a reduced run early. It is 0, for no limit, until the original scenario has run.
	maxEvents uint64
}

// spareEvents is the number of events by which a reduced run may exceed twice the original run. A reduction can make
// a run so busy that it would use up the whole effort, for example by dropping the step that stops a workload.
const spareEvents = 1_000_000

func (t *failureTest) run(sc *script.Scenario) (first check.Violation, events uint64, fails bool) {
	s, err := cluster.Open(t.code, sc, cluster.Options{Trace: -1})
	if err != nil {
		return check.Violation{}, 0, false // a simplification went too far
	}
	first, violated := firstViolation(s, t.maxEvents)
	events = uint64(s.Events())
	if t.maxEvents == 0 {
		t.maxEvents = 2*events + spareEvents
	}

	switch {
	case !violated || first.Property != t.property:
		return first, events, false
	case !t.originalBreaksLeases && breaksLeases(t.code, sc): // correct code could fail too
		return first, events, false
	case !t.property.IsStall():
		return first, events, true
	case t.stalls == nil:
		t.stalls = newStallFilter(t.code, sc, s)
		return first, events, true
	}
	fails, controlEvents := t.stalls.accepts(sc, s)
	return first, events + controlEvents, fails
}

// Judge is a custom failure test for [MinimizeFor]. It runs a scenario, which it must not modify, and returns the time
// of the failure, the number of events, and whether the run failed.
type Judge func(sc *script.Scenario) (at netsim.Time, events uint64, wrong bool)

// MinimizeFor is like Minimize, but the function wrong decides whether a run fails. In the
// result's First, only At is set.
func MinimizeFor(sc *script.Scenario, wrong Judge, effort Effort) (Minimal, error) {
	m, ok := minimize(sc, func(sc *script.Scenario) (check.Violation, uint64, bool) {
		at, events, ok := wrong(sc)
		return check.Violation{At: at}, events, ok
	}, effort, nil)
	if !ok {
		return m, fmt.Errorf("the run of seed %d does not fail in a replay", sc.Config.Seed)
	}
	return m, nil
}

// minimize shrinks a run for as long as it keeps failing. It reports whether the original run fails.
func minimize(sc *script.Scenario, fails func(*script.Scenario) (check.Violation, uint64, bool), effort Effort, onProgress func(Minimal) bool) (Minimal, bool) {
	m := minimizer{fails: fails, effortLeft: int64(effort), onProgress: onProgress}
	m.best.Scenario = clone(sc)
	if !m.try(m.best.Scenario) {
		return m.best, false
	}
	// Each reduction modifies the best run and keeps the change if the run still fails. One reduction can enable
	// another, so repeat until a whole round gains nothing.
	m.shorten()
	m.keepLastSteps()
	for before := -1; before != m.size() && m.effortLeft > 0; {
		before = m.size()
		m.shorten()
		m.dropSteps()
		m.fewerClients()
		m.fewerServers()
		m.simplifySettings()
		m.weakenSteps()
		m.shortenGaps()
		m.roundTimes()
		if before == m.size() {
			m.dropPair()
		}
	}
	m.best.Exhausted = m.effortLeft <= 0
	return m.best, true
}

// minimizer is the state of a search. best is the smallest failing run so far.
type minimizer struct {
	// fails runs a scenario up to its failure, and also returns the number of events.
	fails      func(*script.Scenario) (check.Violation, uint64, bool)
	effortLeft int64 // in events; the search ends when it is 0 or less
	best       Minimal
	onProgress func(Minimal) bool // progress callback; see Minimize
}

func (m *minimizer) steps() []script.Step { return m.best.Scenario.Steps }

// clone copies a scenario so that its steps and configuration can be changed.
func clone(sc *script.Scenario) *script.Scenario {
	c := &script.Scenario{Config: sc.Config, Steps: slices.Clone(sc.Steps)}
	c.Config.Without = slices.Clone(sc.Config.Without)
	return c
}

// size measures the best scenario. The search ends when a round leaves it unchanged.
func (m *minimizer) size() int {
	cfg := &m.best.Scenario.Config
	n := 100*len(m.best.Scenario.Steps) + 1000*cfg.Servers + 1000*cfg.Clients + int(cfg.For/(100*time.Millisecond))
	for i := range m.best.Scenario.Steps {
		n += len(m.best.Scenario.Steps[i].String())
	}
	return n
}

// try runs a scenario, and keeps it as the best one if it fails.
func (m *minimizer) try(sc *script.Scenario) bool {
	first, events, ok := m.fails(sc)
	m.effortLeft -= int64(events) + 1000 // even a run without events costs effort
	m.best.Runs++
	if ok {
		m.best.Scenario, m.best.First = sc, first
	}
	reportIsDue := ok || m.best.Runs%16 == 0
	if m.onProgress != nil && reportIsDue && !m.onProgress(m.best) {
		m.effortLeft = 0 // the caller has ended the search
	}
	return ok
}

// firstViolation runs a session up to its first violation, or to its end. It gives up after maxEvents events, unless
// that is 0.
func firstViolation(s *cluster.Session, maxEvents uint64) (v check.Violation, ok bool) {
	var list []check.Violation
	if s.AdvanceWithin(netsim.Time(s.Config().For), netsim.EventID(cmp.Or(maxEvents, unlimited))) {
		list = check.ByPriority(s.Final().Violations)
	} else {
		list = s.Judge().Violations()
	}
	if len(list) > 0 {
		v = list[0]
	}
	return v, len(list) > 0
}

// tryChange applies f to a copy of the best run and reports whether the copy still fails, in which case it becomes the
// new best.
func (m *minimizer) tryChange(f func(*script.Scenario)) bool {
	if m.effortLeft <= 0 {
		return false
	}
	sc := clone(m.best.Scenario)
	f(sc)
	return m.try(sc)
}

// reseeds is the number of alternative seeds that tryChangeWithSeeds tries.
const reseeds = 12

// tryChangeWithSeeds is like tryChange, but also tries other seeds, because a smaller scenario often fails only with a
// different seed.
func (m *minimizer) tryChangeWithSeeds(f func(*script.Scenario)) bool {
	if m.tryChange(f) {
		return true
	}
	for seed := range uint64(reseeds) {
		withOtherSeed := func(sc *script.Scenario) {
			f(sc)
			sc.Config.Seed = seed + 1
		}
		if m.tryChange(withOtherSeed) {
			return true
		}
	}
	return false
}
