package progress

import "raftarium/netsim"

// jointBound limits the time in joint consensus (§6) to Duties.Commit. Unlike the bound for a commit, it does not
// restart when the cluster commits other entries.
type jointBound struct {
	active      bool        // the last committed configuration is a joint one
	since       netsim.Time // its commit, or a later check that found no majority; other faults do not move it
	restartedAt netsim.Time
	deadline    netsim.Time // never, unless it is active and the duties are judged
}

const stayedJoint = "the cluster stayed in joint consensus"

// ConfigCommitted records the commit of a configuration, which is a joint one or not.
func (m *Monitor) ConfigCommitted(joint bool) {
	m.joint.active = joint
	m.joint.since = m.now
	m.restartJointBound()
}

func (m *Monitor) restartJointBound() {
	m.joint.restartedAt = m.now
	m.setJointDeadline()
}

func (m *Monitor) setJointDeadline() {
	m.joint.deadline = never
	if m.joint.active && m.duties.Judged {
		m.joint.deadline = max(m.joint.restartedAt, m.duties.From).Add(m.duties.Commit)
	}
	m.setDeadline()
}

// watchJoint records a delay if a periodic check finds that joint consensus has lasted unusually long.
func (m *Monitor) watchJoint(now netsim.Time) {
	if m.duties.Group == 0 {
		m.joint.since = now
	} else if m.joint.active {
		m.watchMajorityDuty(stayedJoint, m.joint.since, now)
	}
}

// expireJointBound reports the stall and switches the deadline off, so that one stall gives one violation.
func (m *Monitor) expireJointBound(now netsim.Time) {
	m.run.Report(m.jointStall())
	m.joint.deadline = never
	m.joint.restartedAt = now
}

func (m *Monitor) jointStall() Stall {
	return Stall{At: m.joint.deadline, InJointConsensus: true, Text: whileConnected(m.duties.Commit) + stayedJoint}
}
