package lab

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/internal/driver"
)

// monitor observes a session from the start and detects failures, but never advances it. Each session needs a fresh
// monitor, with only rules set.
type monitor struct {
	rules rules

	traffic  traffic
	progress progress
	requests requests

	fault    error // the first error from a Run.Tap listener
	examined int   // how many violations have been examined and dismissed
	slowOnly bool  // the checker reported a stall although the cluster was making progress
}

// sessionOptions returns the options shared by a test's session and its replays.
func sessionOptions(observe func(*netsim.Record)) cluster.Options {
	return cluster.Options{Trace: -1, Completions: true, VerifyMessages: true, Observe: observe}
}

// observe is the session's event callback.
func (m *monitor) observe(rec *netsim.Record) {
	m.requests.record(rec)
	if action, ok := rec.Payload.(script.Action); ok {
		m.progress.recordAction(action)
	}
	if rec.Kind != netsim.Delivery {
		return
	}
	m.traffic.count(rec)
	if betweenServers(rec) {
		m.progress.deliver(rec)
	}
}

// recordFault records a listener's error. Only the first is kept.
func (m *monitor) recordFault(err error) {
	if m.fault == nil {
		m.fault = err
	}
}

// ignoreStalls makes the monitor check only safety from now on.
func (m *monitor) ignoreStalls() { m.rules = m.rules.safetyOnly() }

// check returns a listener's error, the first violation that counts, or a flood error, in that order of preference. It
// also samples progress, so a [waiter] calls it every time the session advances.
func (m *monitor) check(s *cluster.Session) error {
	if m.fault != nil {
		return m.fault
	}
	m.progress.sample(s)
	list := s.Judge().Violations()
	for ; m.examined < len(list); m.examined++ {
		if err := m.examine(s, &list[m.examined]); err != nil {
			return err
		}
	}
	return m.traffic.flood
}

// checkFinal is like check, but includes violations that the checkers find only at the end.
func (m *monitor) checkFinal(s *cluster.Session) error {
	if m.rules.skipsFinalVerdict {
		return nil
	}
	final := s.Final()
	if err := m.check(s); err != nil {
		return err
	}
	for _, v := range check.ByPriority(final.Violations) {
		if err := m.examine(s, &v); err != nil {
			return err
		}
	}
	return nil
}

// examine returns an error if v costs points. The progress checker's time bounds aren't a course requirement, so
// they're waived for a cluster that is merely slow.
func (m *monitor) examine(s *cluster.Session, v *check.Violation) error {
	if !m.rules.counts(v.Property) {
		return nil
	}
	if v.Property != check.Progress {
		return &violation{Violation: *v, detail: falseLeaderHint(viewOf(s), v)}
	}
	m.slowOnly = m.slowOnly || m.makesProgress(s.Now())
	if m.slowOnly {
		return nil
	}
	found := m.diagnosis(s, viewOf(s)).stall()
	return &violation{Violation: *v, detail: found.text, stall: found}
}

// makesProgress reports whether the latest progress is recent enough to keep a wait going.
func (m *monitor) makesProgress(now netsim.Time) bool {
	return m.rules.waitsForProgress && now.Sub(m.progress.at) < stallTimeout
}

// diagnosis gathers the facts that might explain a stall. v must be a current view of s.
func (m *monitor) diagnosis(s *cluster.Session, v *cluster.View) *diagnosis {
	return &diagnosis{
		view:           v,
		leader:         v.LeaderID(),
		progress:       &m.progress,
		waiting:        busyAmong(s, clientsIn(v)),
		requests:       m.requests,
		requestWindow:  recentWindow + m.rules.pauseAllowance(s, recentWindow),
		excessivePause: driver.Run{Session: s}.ExcessivePause(),
	}
}
