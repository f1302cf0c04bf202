package hunt

import (
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
)

// Each reduction in this file proposes smaller scenarios to minimizer.change, which runs a changed copy of the
// best scenario. If the copy still fails, it becomes the best one. So m.steps() may be a new, shorter list
// after each call of change, changeWithSeeds or shorten, and loops must read it again.

// keepLastSteps tries to keep only the last few steps and to move them earlier, because most early faults
// do not contribute to the failure. It keeps the steps at time 0, which set up the run.
func (m *minimizer) keepLastSteps() {
	setup := script.StepsBefore(m.steps(), 1) // the number of steps at time 0
	for _, keep := range []int{0, 1, 2, 4, 8, 12, 16, 24, 32, 48} {
		if setup+keep >= len(m.steps()) {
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
	for size := (len(m.steps()) + 1) / 2; size > 0; {
		dropped := m.dropParts(size)
		size = min(size, len(m.steps()))
		if size == 1 && dropped {
			continue // a step that was needed before may now be superfluous
		}
		size /= 2
	}
}

// dropParts tries to leave out each part of a size, and reports whether it could drop any. With 7 steps and
// size 3, it tries steps[4:7], steps[1:4] and steps[0:1]. It starts at the end, because later steps affect
// fewer events.
func (m *minimizer) dropParts(size int) (dropped bool) {
	for end := len(m.steps()); end > 0 && m.effortLeft > 0; {
		from := max(end-size, 0)
		try := m.change
		if len(m.steps()) <= fewSteps {
			try = m.changeWithSeeds
		}
		if try(func(sc *script.Scenario) { sc.Steps = slices.Delete(sc.Steps, from, end) }) {
			dropped = true
			m.shorten()
		}
		end = min(from, len(m.steps()))
	}
	return dropped
}

// pairSteps is the number of steps up to which dropPair tries all pairs.
const pairSteps = 20

// dropPair leaves out two steps that cancel each other, such as a crash and its restart, or a transfer
// of leadership and the one back. Neither can go alone.
func (m *minimizer) dropPair() {
	n := len(m.steps())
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
	for i := range m.steps() { // their number stays the same
		m.weakenStep(i)
	}
}

// weakenStep replaces the action of a step with ever smaller ones, such as "crash s1 s2" with "crash s2".
func (m *minimizer) weakenStep(i int) {
	for _, a := range script.Smaller(m.steps()[i].Action) {
		if m.change(func(sc *script.Scenario) { sc.Steps[i].Action = a }) {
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
		if !slices.ContainsFunc(m.steps(), unrounded) {
			return
		}

		n := len(m.steps())
		if m.changeWithSeeds(func(sc *script.Scenario) { roundSteps(sc, 0, n, unit) }) {
			m.shorten()
			return
		}
		for i := range n {
			if unrounded(m.steps()[i]) {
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
