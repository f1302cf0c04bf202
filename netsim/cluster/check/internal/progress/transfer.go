package progress

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/words"
	"raftarium/raft"
)

// A leader must complete a transfer of leadership or give it up, because it accepts no requests until then
// (dissertation 3.10). A late transfer is no violation, but it rules out the verdict Yes.

// transfer is the last transfer of leadership that a server has reported.
type transfer struct {
	to      raft.ID // None if there is no transfer
	since   netsim.Time
	counted time.Duration // the part of its age in which the server was connected, as of the last check
}

// Leads records the status of a leader: the server to which it hands over, or None. newTerm is true for its first
// status as the leader of its term.
func (m *Monitor) Leads(id, transferee raft.ID, newTerm bool) {
	if t := &m.servers[id-1].transfer; newTerm || transferee != t.to {
		t.to = transferee
		t.since = m.now
	}
}

// watchTransfer adds the connected time that has passed since the last check, and records a late transfer.
func (m *Monitor) watchTransfer(s *member, passed time.Duration, now netsim.Time) {
	t := &m.servers[s.id-1].transfer
	t.counted = min(t.counted+passed, now.Sub(t.since)) // the minimum drops the time of an earlier transfer
	if !s.Leading || t.to == raft.None || t.counted <= m.baseBound {
		return
	}

	m.delays.current = delay{
		duty:  duty{s.id, "was handing over to " + words.Upper(t.to)},
		from:  t.since,
		to:    now,
		cause: "it neither completed the transfer nor gave it up",
	}
	if t.counted > m.duties.Commit { // it then stays in the verdict after the transfer has ended
		m.delays.recordOverdue(m.delays.current)
	}
}
