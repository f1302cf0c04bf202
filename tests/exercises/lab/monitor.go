package lab

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/internal/driver"
)

// monitor follows one session from its start, and decides whether it has failed. It never advances the session.
// Each session gets a new monitor, which needs only its rules.
type monitor struct {
	rules rules

	traffic  traffic
	progress progress
	requests requests

	fault    error // the first error of a listener of Run.Tap
	examined int   // the number of the session's violations that have turned out not to count
	slowOnly bool  // the checker has reported a stall while the cluster made progress
}

// sessionOptions returns the options that the session of a test and its replays share.
func sessionOptions(observe func(*netsim.Record)) cluster.Options {
	return cluster.Options{Trace: -1, Completions: true, VerifyMessages: true, Observe: observe}
}

// observe follows the actions and the messages.
func (m *monitor) observe(rec *netsim.Record) {
	m.requests.record(rec)
	if action, ok := rec.Payload.(script.Action); ok {
		m.progress.act(action)
	}
	if rec.Kind != netsim.Delivery {
		return
	}
	m.traffic.count(rec)
	if betweenServers(rec) {
		m.progress.deliver(rec)
	}
}

// recordFault records a step that breaks a rule of the test. Only the first one is reported.
func (m *monitor) recordFault(err error) {
	if m.fault == nil {
		m.fault = err
	}
}

// ignoreStalls makes the monitor judge only safety from now on.
func (m *monitor) ignoreStalls() { m.rules = m.rules.safetyOnly() }

// check returns an error for a step that breaks a rule of the test, for the first violation that counts, or for a
// flood. It also samples the progress, so a [waiter] calls it each time the session has advanced.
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

// checkFinal is like check, and includes the violations that the checkers find only at the end.
func (m *monitor) checkFinal(s *cluster.Session) error {
	if m.rules.skipsFinalVerdict {
		return nil
	}
	final := s.Final()
	if err := m.check(s); err != nil {
		return err
	}
	for i := range final.Violations {
		if err := m.examine(s, &final.Violations[i]); err != nil {
			return err
		}
	}
	return nil
}

// examine returns the error for a violation that costs points, and otherwise nil. The bounds of the
// checker of progress are no rule of the course, so they do not apply to a cluster that is only slow.
func (m *monitor) examine(s *cluster.Session, v *check.Violation) error {
	if !m.rules.counts(v.Property) {
		return nil
	}
	if v.Property != check.Progress {
		return &violation{Violation: *v, more: falseLeaderHint(viewOf(s), v)}
	}
	m.slowOnly = m.slowOnly || m.makesProgress(s.Now())
	if m.slowOnly {
		return nil
	}
	found := m.diagnosis(s, viewOf(s)).stall()
	return &violation{Violation: *v, more: found.text, stall: found}
}

// makesProgress reports whether the cluster has made progress so recently that a wait would go on.
func (m *monitor) makesProgress(now netsim.Time) bool {
	return m.rules.waitsForProgress && now.Sub(m.progress.at) < soon
}

// diagnosis returns the facts that can explain a stall. v is a present view of the session.
func (m *monitor) diagnosis(s *cluster.Session, v *cluster.View) *diagnosis {
	return &diagnosis{
		view:           v,
		leader:         leaderIn(v),
		progress:       &m.progress,
		waiting:        busyAmong(s, clientsIn(v)),
		requests:       m.requests,
		requestWindow:  recently + m.rules.pauseAllowance(s, recently),
		excessivePause: driver.Run{Session: s}.ExcessivePause(),
	}
}
