package hunt

import (
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
)

// Each reduction in this file proposes smaller scenarios to minimizer.tryChange, which adopts any that still fail.
// m.steps() may therefore be a new, shorter list after every call to tryChange, tryChangeWithSeeds or shorten, and
// loops must reread it.

// keepLastSteps tries to keep only the last few steps and to move them earlier, because most early faults
// do not contribute to the failure. It keeps the steps at time 0, which set up the run.
func (m *minimizer) keepLastSteps() {
	setup := script.StepsBefore(m.steps(), 1) // the number of steps at time 0
	for _, keep := range []int{0, 1, 2, 4, 8, 12, 16, 24, 32, 48} {
		if setup+keep >= len(m.steps()) {
			return
		}
		if m.tryChangeWithSeeds(func(sc *script.Scenario) { dropMiddleSteps(sc, setup, keep) }) {
			m.shorten()
			return
		}
	}
}

// dropMiddleSteps keeps only the first atStart and last atEnd steps, and moves the latter earlier.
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
		m.tryChange(func(sc *script.Scenario) {
			sc.Config.For = end
			sc.Steps = slices.DeleteFunc(sc.Steps, func(st script.Step) bool { return st.At.Duration() >= end })
		})
	}
}

// maxStepsToReseed is the scenario length up to which dropSteps also tries other seeds.
const maxStepsToReseed = 50

// dropSteps applies delta debugging to the steps: it removes ever smaller blocks until no single step can be removed.
func (m *minimizer) dropSteps() {
	for size := (len(m.steps()) + 1) / 2; size > 0; {
		dropped := m.dropBlocks(size)
		size = min(size, len(m.steps()))
		if size == 1 && dropped {
			continue // a step that was needed before may now be superfluous
		}
		size /= 2
	}
}

// dropBlocks tries removing each block of size steps, and reports whether it removed any. With 7 steps and size 3, it
// tries steps[4:7], steps[1:4] and steps[0:1]. It works backwards, because later steps affect fewer events.
func (m *minimizer) dropBlocks(size int) (dropped bool) {
	for end := len(m.steps()); end > 0 && m.effortLeft > 0; {
		from := max(end-size, 0)
		try := m.tryChange
		if len(m.steps()) <= maxStepsToReseed {
			try = m.tryChangeWithSeeds
		}
		if try(func(sc *script.Scenario) { sc.Steps = slices.Delete(sc.Steps, from, end) }) {
			dropped = true
			m.shorten()
		}
		end = min(from, len(m.steps()))
	}
	return dropped
}

// maxStepsForPairs is the scenario length up to which dropPair tries all pairs.
const maxStepsForPairs = 20

// dropPair removes two steps that cancel out and can't be removed separately, such as a crash and its restart, or a
// leadership transfer and its reversal.
func (m *minimizer) dropPair() {
	n := len(m.steps())
	if n > maxStepsForPairs {
		return
	}
	for second := range n {
		for first := range second {
			dropBoth := func(sc *script.Scenario) {
				sc.Steps = slices.Delete(sc.Steps, second, second+1)
				sc.Steps = slices.Delete(sc.Steps, first, first+1)
			}
			if m.tryChange(dropBoth) {
				return
			}
		}
	}
}

func (m *minimizer) fewerClients() {
	for n := range m.best.Scenario.Config.Clients {
		if m.tryChangeWithSeeds(func(sc *script.Scenario) { withClients(sc, n) }) {
			m.shorten()
			return
		}
	}
}

func (m *minimizer) fewerServers() {
	for n := 2; n < m.best.Scenario.Config.Servers; n++ {
		if m.tryChangeWithSeeds(func(sc *script.Scenario) { withServers(sc, n) }) {
			m.shorten()
			return
		}
	}
}

// simplifySettings tries the default or simplest value for each setting.
func (m *minimizer) simplifySettings() {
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
		if m.tryChangeWithSeeds(func(sc *script.Scenario) { _ = sc.Config.Set(simpler.name, simpler.value) }) {
			m.shorten()
		}
	}
}

// weakenSteps removes servers and clients from the steps' arguments.
func (m *minimizer) weakenSteps() {
	for i := range m.steps() { // the step count doesn't change
		m.weakenStep(i)
	}
}

// weakenStep repeatedly shrinks step i's action, for example from "crash s1 s2" to "crash s2".
func (m *minimizer) weakenStep(i int) {
	for _, a := range script.Smaller(m.steps()[i].Action) {
		if m.tryChange(func(sc *script.Scenario) { sc.Steps[i].Action = a }) {
			m.weakenStep(i)
			return
		}
	}
}

// shortenGaps tries to remove all, most or half of each long wait before a step.
func (m *minimizer) shortenGaps() {
	for i := 0; i < len(m.steps()); i++ {
		steps := m.steps()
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
			if m.tryChangeWithSeeds(moveEarlier) {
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
		if !slices.ContainsFunc(m.steps(), unrounded) {
			return
		}

		n := len(m.steps())
		if m.tryChangeWithSeeds(func(sc *script.Scenario) { roundSteps(sc, 0, n, unit) }) {
			m.shorten()
			return
		}
		for i := range n {
			if unrounded(m.steps()[i]) {
				m.tryChange(func(sc *script.Scenario) { roundSteps(sc, i, i+1, unit) })
			}
		}
	}
}

// roundSteps rounds the times of sc.Steps[from:to] to multiples of unit, clamped so that the steps stay in order.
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
