package hunt

import (
	"slices"
	"time"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Slow and hanging disks as lasting faults. Only code with the feature raft.NeedsSlowDisks gets them.

const (
	// badDisksEvery selects the runs with bad disks, as lastingEvery does.
	badDisksEvery = 13
	// badDiskTimeouts is the number of election timeouts by which these runs are longer: a leader
	// takes a while to tell a hanging disk from a slow one.
	badDiskTimeouts = 30
	// hanging is a write time that outlasts any run.
	hanging = 1000 * time.Hour
)

func drawsBadDisks(o *Options, seed uint64) bool {
	selected := seed%badDisksEvery == 0 && seed%lastingEvery != 0
	return selected && o.usesKind(badDisksKind) && o.supports(raft.NeedsSlowDisks)
}

// badDisks draws the faults of a run with bad disks. The first leader is out[0].
func (s *schedule) badDisks(out, majority []raft.ID) {
	if s.cfg.Timing == raft.DefaultTiming && s.once(2) { // with longer timeouts, the judge's bound outlasts the run
		s.slowQuorum(out, majority)
		return
	}
	timeout := s.cfg.Timing.ElectionMax
	if s.leases() { // the run has no forced timeout
		s.put(3*timeout, script.Transfer{To: out[0]})
	}
	if s.once(3) {
		s.slowWrites()
		s.unrepairedFaults(majority)
	}
	if !s.once(4) {
		s.bareQuorum(slices.Concat(out, majority))
	}
	first := s.below(len(out)) // this disk is bad in any case
	for i, id := range out {
		if i != first && s.once(2) {
			continue
		}
		t, at := servers(id), s.end-s.between(0, timeout)
		s.put(at, script.SlowDisk{Servers: t, Write: pick(s.dice, hanging, hanging, s.between(s.cfg.Timing.Heartbeat, 20*timeout))})
		switch s.below(6) {
		case 0: // it returns far behind, and must store many entries or a snapshot
			s.put(s.between(0, timeout), script.Crash{Servers: t})
			s.put(at, script.Restart{Servers: t})
		case 1: // it loses a write during which it has replied
			at += s.between(0, 12*timeout)
			s.put(at, script.Crash{Servers: t})
			s.put(at+s.between(0, timeout), script.Restart{Servers: t})
		}
	}
}

// slowWrites makes some disks slow, and repairs them before the lasting faults begin.
func (s *schedule) slowWrites() {
	timeout := s.cfg.Timing.ElectionMax
	for range 1 + s.below(s.cfg.Servers) {
		s.put(s.between(timeout, 2*timeout), script.SlowDisk{Servers: servers(s.server()), Write: s.between(s.cfg.Timing.Heartbeat, timeout)})
	}
	s.put(s.end-timeout-time.Microsecond, script.Disk{Write: s.cfg.Disk})
}

// slowQuorum makes so many disks slow that each commit needs a slow follower, whichever server
// leads. No election can succeed then, so the cluster serves only while it keeps its leader.
func (s *schedule) slowQuorum(out, majority []raft.ID) {
	timeout := s.cfg.Timing.ElectionMax
	s.cfg.Reorder = 0 // late replies could cost the leader its quorum
	slow := slices.Clone(majority[:2+s.below(len(majority)-1)])
	for _, id := range out {
		if s.once(2) {
			s.put(0, script.Crash{Servers: servers(id)})
		} else {
			slow = append(slow, id)
		}
	}
	// There must be a leader by then, even after many split votes.
	s.put(s.end+12*timeout, script.SlowDisk{Servers: servers(slow...), Write: s.between(2*timeout, 4*timeout)})
}
