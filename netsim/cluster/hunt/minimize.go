package hunt

import (
	"fmt"
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// Effort limits a minimization, in simulated events. A time limit would make the result depend
// on the computer.
type Effort uint64

// DefaultEffort takes some ten seconds.
const DefaultEffort Effort = 12_000_000

// Minimal is the result of a minimization.
type Minimal struct {
	Scenario *script.Scenario
	// First is the first violation in Scenario.
	First check.Violation
	// Runs is the number of runs tried. Exhausted means that the search ended early.
	Runs      int
	Exhausted bool
}

// Minimize reduces a failing run while the property remains the first one violated. It removes
// faults, servers, clients and time, simplifies the network, and rounds times. The result can be
// replayed from a file. If tell is not nil, Minimize calls it for each smaller run and every few
// runs in between, and stops when it returns false.
//
// Minimize avoids failures that correct code has too. A stall gains no [cluster.World.Obstacle], such
// as default timeouts on slow links. If the run passes with the rules that its header switches off,
// so does a reduced stall. A run with leases gains no early timeout.
//
// An error means that the run as it is given does not violate the property first.
func Minimize(code cluster.Code, sc *script.Scenario, property check.Property, effort Effort, tell func(Minimal) bool) (Minimal, error) {
	var stalls *stallFilter // made from the first run, which is the given one
	givenBreaksLeases := breaksLeases(code, sc)
	fails := func(sc *script.Scenario) (check.Violation, uint64, bool) {
		s, err := cluster.Open(code, sc, cluster.Options{Trace: -1})
		if err != nil {
			return check.Violation{}, 0, false // a simplification went too far
		}
		first, ok := firstViolation(s)
		events := uint64(s.Events())
		if !ok || first.Property != property {
			return first, events, false
		}
		if !givenBreaksLeases && breaksLeases(code, sc) {
			return first, events, false
		}

		if !isStall(property) {
			return first, events, true
		}
		if stalls == nil {
			stalls = newStallFilter(code, sc, s)
			return first, events, true
		}
		ok, controlEvents := stalls.accepts(sc, s)
		return first, events + controlEvents, ok
	}

	m, ok := minimize(sc, fails, effort, tell)
	if !ok {
		return m, fmt.Errorf("the run of seed %d does not violate %s first", sc.Config.Seed, property)
	}
	return m, nil
}

// Judge runs a scenario and reports whether it still fails, with the time of the failure and the
// number of events. It must not modify the scenario.
type Judge func(sc *script.Scenario) (at netsim.Time, events uint64, wrong bool)

// MinimizeFor is like Minimize, but the function wrong decides whether a run fails. In the
// result's First, only At is set.
func MinimizeFor(sc *script.Scenario, wrong Judge, effort Effort, tell func(Minimal) bool) (Minimal, error) {
	m, ok := minimize(sc, func(sc *script.Scenario) (check.Violation, uint64, bool) {
		at, events, ok := wrong(sc)
		return check.Violation{At: at}, events, ok
	}, effort, tell)
	if !ok {
		return m, fmt.Errorf("the run of seed %d does not fail in a replay", sc.Config.Seed)
	}
	return m, nil
}

// minimize reduces a run while it fails. It reports whether the original run fails.
func minimize(sc *script.Scenario, fails func(*script.Scenario) (check.Violation, uint64, bool), effort Effort, tell func(Minimal) bool) (Minimal, bool) {
	m := minimizer{fails: fails, effortLeft: int64(effort), tell: tell}
	m.best.Scenario = clone(sc)
	if !m.try(m.best.Scenario) {
		return m.best, false
	}
	// Each reduction below changes the best run, and keeps the change if the run still fails. One can make
	// another possible, so they repeat until a whole round gains nothing.
	m.shorten()
	m.keepLastSteps()
	for before := -1; before != m.size() && m.effortLeft > 0; {
		before = m.size()
		m.shorten()
		m.dropSteps()
		m.fewerClients()
		m.fewerServers()
		m.simplerNetwork()
		m.fewerNames()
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
	effortLeft int64 // remaining effort
	best       Minimal
	tell       func(Minimal) bool // reports progress: see Minimize
}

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
	if m.tell != nil && reportIsDue && !m.tell(m.best) {
		m.effortLeft = 0 // the caller has ended the search
	}
	return ok
}

// firstViolation runs a session up to its first violation, or to its end.
func firstViolation(s *cluster.Session) (v check.Violation, ok bool) {
	var list []check.Violation
	if !s.AdvanceTo(netsim.Time(s.Config().For)) {
		list = s.Judge().Violations()
	} else {
		list = s.Final().Violations
	}
	if len(list) > 0 {
		v = list[0]
	}
	return v, len(list) > 0
}

// change tries the best run with a change, and reports whether it still fails. It is then the new best run.
func (m *minimizer) change(f func(*script.Scenario)) bool {
	if m.effortLeft <= 0 {
		return false
	}
	sc := clone(m.best.Scenario)
	f(sc)
	return m.try(sc)
}

// reseeds is the number of other seeds that changeWithSeeds tries.
const reseeds = 12

// changeWithSeeds is like change, but also tries other seeds, because a smaller scenario often fails
// only with another seed.
func (m *minimizer) changeWithSeeds(f func(*script.Scenario)) bool {
	if m.change(f) {
		return true
	}
	for seed := range uint64(reseeds) {
		withOtherSeed := func(sc *script.Scenario) {
			f(sc)
			sc.Config.Seed = seed + 1
		}
		if m.change(withOtherSeed) {
			return true
		}
	}
	return false
}

// keepLastSteps tries to keep only the last few steps and to move them earlier, because most early faults
// do not contribute to the failure. It keeps the steps at time 0, which set up the run.
func (m *minimizer) keepLastSteps() {
	setup := 0 // the number of steps at time 0
	for _, st := range m.best.Scenario.Steps {
		if st.At > 0 {
			break
		}
		setup++
	}

	for _, keep := range []int{0, 1, 2, 4, 8, 12, 16, 24, 32, 48} {
		if setup+keep >= len(m.best.Scenario.Steps) {
			return
		}
		if m.changeWithSeeds(func(sc *script.Scenario) { dropMiddleSteps(sc, setup, keep) }) {
			m.shorten()
			return
		}
	}
}

// dropMiddleSteps keeps only so many steps at the start and at the end, and moves the latter earlier.
func dropMiddleSteps(sc *script.Scenario, atStart, atEnd int) {
	sc.Steps = append(sc.Steps[:atStart], sc.Steps[len(sc.Steps)-atEnd:]...)
	if atEnd == 0 {
		return
	}

	// Leave time for the first election.
	last := sc.Steps[atStart:]
	shift := max(last[0].At-netsim.Time(2*sc.Config.Timing.ElectionMax), 0)
	for i := range last {
		last[i].At -= shift
	}
	sc.Config.For -= shift.Duration()
}

// shorten ends the run soon after the violation.
func (m *minimizer) shorten() {
	at := m.best.First.At.Duration()
	for _, unit := range []time.Duration{time.Second, 100 * time.Millisecond, 10 * time.Millisecond, time.Millisecond} {
		end := at.Truncate(unit) + unit
		if end >= m.best.Scenario.Config.For {
			continue
		}
		m.change(func(sc *script.Scenario) {
			sc.Config.For = end
			sc.Steps = slices.DeleteFunc(sc.Steps, func(st script.Step) bool { return st.At.Duration() >= end })
		})
	}
}

// fewSteps is the number of steps up to which dropSteps also tries other seeds.
const fewSteps = 50

// dropSteps is delta debugging over the steps: it leaves out ever smaller parts of
// them, until no single one can be left out.
func (m *minimizer) dropSteps() {
	for size := (len(m.best.Scenario.Steps) + 1) / 2; size > 0; {
		dropped := false
		// Start at the end, because later steps affect fewer events.
		for end := len(m.best.Scenario.Steps); end > 0 && m.effortLeft > 0; {
			from := max(end-size, 0)
			try := m.change
			if len(m.best.Scenario.Steps) <= fewSteps {
				try = m.changeWithSeeds
			}
			if try(func(sc *script.Scenario) { sc.Steps = slices.Delete(sc.Steps, from, end) }) {
				dropped = true
				m.shorten()
			}
			end = min(from, len(m.best.Scenario.Steps))
		}

		size = min(size, len(m.best.Scenario.Steps))
		if size == 1 && dropped {
			continue // a step that was needed before may now be superfluous
		}
		size /= 2
	}
}

// pairSteps is the number of steps up to which dropPair tries all pairs.
const pairSteps = 20

// dropPair leaves out two steps that cancel each other, such as a crash and its restart, or a transfer
// of leadership and the one back. Neither can go alone.
func (m *minimizer) dropPair() {
	n := len(m.best.Scenario.Steps)
	if n > pairSteps {
		return
	}
	for second := range n {
		for first := range second {
			dropBoth := func(sc *script.Scenario) {
				sc.Steps = slices.Delete(sc.Steps, second, second+1)
				sc.Steps = slices.Delete(sc.Steps, first, first+1)
			}
			if m.change(dropBoth) {
				return
			}
		}
	}
}

func (m *minimizer) fewerClients() {
	for n := range m.best.Scenario.Config.Clients {
		if m.changeWithSeeds(func(sc *script.Scenario) { withClients(sc, n) }) {
			m.shorten()
			return
		}
	}
}

func (m *minimizer) fewerServers() {
	for n := 2; n < m.best.Scenario.Config.Servers; n++ {
		if m.changeWithSeeds(func(sc *script.Scenario) { withServers(sc, n) }) {
			m.shorten()
			return
		}
	}
}

// simplerNetwork tries the default or the simplest value for each setting.
func (m *minimizer) simplerNetwork() {
	defaults := script.DefaultConfig()
	simplerSettings := []struct{ name, value string }{
		{"loss", "0%"}, {"duplicate", "0%"}, {"reorder", "0%"}, {"latency", "1ms"}, {"latency", defaults.Value("latency")}, {"disk", defaults.Value("disk")},
		// Config.Value returns "" for these defaults.
		{"bandwidth", "unlimited"}, {"snapshot", "none"}, {"sessions", "implicit"}, {"window", "1"}, {"uncommitted", "default"}, {"reads", "log"},
		{"keys", "1"}, {"workload", string(script.Appends)}, {"heartbeat", defaults.Value("heartbeat")}, {"election", defaults.Value("election")},
	}

	for _, simpler := range simplerSettings {
		next := m.best.Scenario.Config
		current := next.Value(simpler.name)
		if simpler.name == "latency" && current == "1ms" { // that is simpler than the default
			continue
		}
		// Skip invalid values, and values that change nothing.
		if next.Set(simpler.name, simpler.value) != nil || next.Value(simpler.name) == current {
			continue
		}
		if m.changeWithSeeds(func(sc *script.Scenario) { _ = sc.Config.Set(simpler.name, simpler.value) }) {
			m.shorten()
		}
	}
}

// fewerNames removes servers and clients from the arguments of steps.
func (m *minimizer) fewerNames() {
	for i := 0; i < len(m.best.Scenario.Steps); i++ {
		for _, a := range script.Smaller(m.best.Scenario.Steps[i].Action) {
			if m.change(func(sc *script.Scenario) { sc.Steps[i].Action = a }) {
				i-- // try this step again
				break
			}
		}
	}
}

// shortenGaps shortens the gaps between steps.
func (m *minimizer) shortenGaps() {
	for i := 0; i < len(m.best.Scenario.Steps); i++ {
		steps := m.best.Scenario.Steps
		gap := steps[i].At
		if i > 0 {
			gap -= steps[i-1].At
		}
		if gap < netsim.Time(100*time.Millisecond) {
			continue
		}
		for _, by := range []netsim.Time{gap, gap * 9 / 10, gap / 2} {
			moveEarlier := func(sc *script.Scenario) {
				for k := i; k < len(sc.Steps); k++ {
					sc.Steps[k].At -= by
				}
			}
			if m.changeWithSeeds(moveEarlier) {
				m.shorten()
				break
			}
		}
	}
}

// roundTimes moves steps to rounder times: all together if the run then still fails, and otherwise one by one.
func (m *minimizer) roundTimes() {
	for _, duration := range []time.Duration{100 * time.Millisecond, 10 * time.Millisecond, time.Millisecond, 100 * time.Microsecond} {
		unit := netsim.Time(duration)
		unrounded := func(st script.Step) bool { return st.At%unit != 0 }
		if !slices.ContainsFunc(m.best.Scenario.Steps, unrounded) {
			return
		}

		n := len(m.best.Scenario.Steps)
		if m.changeWithSeeds(func(sc *script.Scenario) { roundSteps(sc, 0, n, unit) }) {
			m.shorten()
			return
		}
		for i := range n {
			if i < len(m.best.Scenario.Steps) && unrounded(m.best.Scenario.Steps[i]) {
				m.change(func(sc *script.Scenario) { roundSteps(sc, i, i+1, unit) })
			}
		}
	}
}

// roundSteps rounds the times of sc.Steps[from:to] to a unit. No step passes its neighbours.
func roundSteps(sc *script.Scenario, from, to int, unit netsim.Time) {
	for i := from; i < to; i++ {
		at := (sc.Steps[i].At + unit/2) / unit * unit
		if i > 0 {
			at = max(at, sc.Steps[i-1].At)
		}
		if i+1 < len(sc.Steps) {
			at = min(at, sc.Steps[i+1].At)
		}
		sc.Steps[i].At = at
	}
}
