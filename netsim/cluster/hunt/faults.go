package hunt

import (
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// fault adds the steps of one fault, from a given time on.
type fault func(s *schedule, at time.Duration)

// The percentages of the long runs in which a kind occurs. Each run has only some kinds, so that
// bugs that need many faults of one kind also appear.
const (
	usualPercent = 50
	rarePercent  = 15
)

// faults draws the faults of a run. Their times come from the run's stream, and all else from the
// streams of the kinds.
func (s *schedule) faults(o *Options) {
	candidates := o.kindsWith((*kind).hasFault)
	present := s.presentKinds(candidates)
	meanGap := pick(s.dice, 40*time.Millisecond, 80*time.Millisecond, 200*time.Millisecond, 600*time.Millisecond)
	switch s.below(8) {
	case 0: // one kind alone, undisturbed
		if solo, _ := s.lottery(candidates, soloRound); solo != nil {
			present = []*kind{solo}
			meanGap = 400 * time.Millisecond
		}
	case 1, 2: // one sequence, repeated
		solo, stream := s.lottery(o.kindsWith((*kind).hasSequence), soloRound)
		if solo != nil && !s.readsByLease() { // sequences force timeouts
			s.drawFrom(stream, func() { s.repeatSequence(solo.sequence) })
			return
		}
	}

	round := firstFaultRound
	for at := s.between(100*time.Millisecond, 500*time.Millisecond); at < s.end; at += s.between(5*time.Millisecond, 2*meanGap) {
		switch s.below(8) {
		case 0:
			s.add(at, script.Heal{})
		case 1:
			s.add(at, script.Restart{Servers: all})
			s.add(at, script.Resume{Servers: all})
		default:
			if k, stream := s.lottery(present, round); k != nil {
				s.drawFrom(stream, func() { k.fault(s, at) })
			}
			round++
		}
	}
}

// faultsUntil is like faults, but ends them at a time before the recovery.
func (s *schedule) faultsUntil(o *Options, end time.Duration) {
	recoveryStart := s.end
	s.end = end
	s.faults(o)
	s.end = recoveryStart
}

// presentKinds draws the kinds that occur in a run. If it draws none, it returns all.
func (s *schedule) presentKinds(candidates []*kind) []*kind {
	var present []*kind
	for _, k := range candidates {
		percent := usualPercent
		if k.rare {
			percent = rarePercent
		}
		if s.substream(k.name, presenceRound).below(100) < percent {
			present = append(present, k)
		}
	}
	if len(present) == 0 {
		return candidates
	}
	return present
}

// server returns a random server.
func (s *schedule) server() raft.ID { return raft.ID(1 + s.below(s.cfg.Servers)) }

func endpoint(id raft.ID) script.Endpoint { return script.Endpoint{Server: id} }

func endpoints(ids []raft.ID) (list []script.Endpoint) {
	for _, id := range ids {
		list = append(list, endpoint(id))
	}
	return list
}

// target draws the leader, or one or two servers.
func (s *schedule) target() script.Target {
	if s.oneIn(3) {
		return currentLeader
	}
	return s.oneOrTwoServers()
}

func (s *schedule) oneOrTwoServers() script.Target {
	t := only(s.server())
	if second := s.server(); second != t.IDs[0] && s.oneIn(2) {
		t.IDs = append(t.IDs, second)
	}
	return t
}

// faultDuration draws the duration of a fault. Half of the results are near the election timeout; the
// others are much shorter or longer.
func (s *schedule) faultDuration() time.Duration {
	timeout := s.cfg.Timing.ElectionMax
	return pick(s.dice,
		s.between(time.Millisecond, timeout/4),
		s.between(timeout/4, 2*timeout),
		s.between(timeout/4, 2*timeout),
		s.between(2*timeout, 8*timeout),
	)
}

// Each of the following methods is a fault: it adds the steps for the given time, and usually its repair.

// timeouts lets one or two servers start an election.
func (s *schedule) timeouts(at time.Duration) {
	s.add(at, script.Timeout{Servers: s.oneOrTwoServers()})
}

func (s *schedule) crashes(at time.Duration) {
	t := s.target()
	if s.oneIn(8) {
		t = all
	}
	s.add(at, script.Crash{Servers: t})
	s.add(at+s.faultDuration(), script.Restart{Servers: all})
}

// tornWrites crashes servers in the middle of a write.
func (s *schedule) tornWrites(at time.Duration) {
	t := s.target()
	if s.oneIn(8) {
		t = all
	}
	s.add(at, script.Tear{Servers: t})
	s.add(at+s.faultDuration(), script.Restart{Servers: all})
}

// partitions make two groups. Clients go with one of them, or reach both.
func (s *schedule) partitions(at time.Duration) {
	var groups [2][]script.Endpoint
	for id := range s.cfg.Servers {
		side := s.below(2)
		groups[side] = append(groups[side], endpoint(raft.ID(id+1)))
	}
	for id := range s.cfg.Clients {
		if side := s.below(4); side < 2 {
			groups[side] = append(groups[side], script.Endpoint{Client: kv.ClientID(id + 1)})
		}
	}
	if len(groups[0]) > 0 && len(groups[1]) > 0 {
		s.add(at, script.Partition{Groups: groups[:]})
		s.add(at+s.faultDuration(), script.Heal{})
	}
}

func (s *schedule) isolations(at time.Duration) {
	t := s.target()
	if s.cfg.Servers < 3 {
		return
	}
	s.add(at, script.Isolate{Servers: t})
	s.add(at+s.faultDuration(), script.Heal{})
}

// oneWayCuts cuts some links in one direction.
func (s *schedule) oneWayCuts(at time.Duration) {
	for range 1 + s.below(s.cfg.Servers) {
		if a, b := s.server(), s.server(); a != b {
			s.add(at, script.Cut{From: endpoint(a), To: endpoint(b), OneWay: true})
		}
	}
	s.add(at+s.faultDuration(), script.Heal{})
}

// bridges divides the servers into two groups, which only one server connects.
func (s *schedule) bridges(at time.Duration) {
	if s.cfg.Servers >= 3 {
		s.add(at, script.Bridge{Server: s.server()})
		s.add(at+s.faultDuration(), script.Heal{})
	}
}

func (s *schedule) pauses(at time.Duration) {
	s.add(at, script.Pause{Servers: s.target()})
	s.add(at+s.faultDuration(), script.Resume{Servers: all})
}

// lateMessages slows down a server's links for a while, so that their messages arrive in a later term.
func (s *schedule) lateMessages(at time.Duration) {
	slow := netsim.Exactly(s.between(s.cfg.Timing.ElectionMin, 10*s.cfg.Timing.ElectionMax))
	until := at + s.faultDuration()
	a := s.server()
	for id := range raft.ID(s.cfg.Servers) {
		if b := id + 1; b != a && s.below(4) > 0 {
			s.add(at, script.Latency{From: endpoint(a), To: endpoint(b), Range: slow})
			s.add(until, script.Latency{From: endpoint(a), To: endpoint(b), Range: s.cfg.Latency})
		}
	}
	if s.oneIn(2) { // another server starts that term
		s.add(until, script.Timeout{Servers: only(a%raft.ID(s.cfg.Servers) + 1)})
	}
}

// slowDisks slow disks down, and sometimes crash them before they have written.
func (s *schedule) slowDisks(at time.Duration) {
	t := s.target()
	slow := s.between(5*time.Millisecond, s.cfg.Timing.ElectionMin)
	s.add(at, script.SlowDisk{Servers: t, Write: slow})
	until := at + s.faultDuration()
	if s.oneIn(2) {
		down := at + s.between(0, 4*slow)
		s.add(down, script.Crash{Servers: t})
		s.add(down+s.faultDuration(), script.Restart{Servers: all})
		until = max(until, down)
	}
	s.add(until, script.Disk{Write: s.cfg.Disk})
}

// fullDisks fills disks for a while, and sometimes crashes their servers at the end.
func (s *schedule) fullDisks(at time.Duration) {
	t := s.target()
	s.add(at, script.Fill{Servers: t})
	until := at + s.faultDuration()
	if s.oneIn(3) {
		s.add(until, script.Crash{Servers: t})
		s.add(until+s.faultDuration(), script.Restart{Servers: all})
	}
	s.add(until, script.Free{Servers: all})
}

// clocks lets some clocks run too fast or too slow for a while.
func (s *schedule) clocks(at time.Duration) {
	maxPercent := 30
	if s.readsByLease() {
		maxPercent = 4 // leases allow clock rates to differ by 10 %
	}
	drift := netsim.Drift(1+s.below(maxPercent)) * netsim.Drift(netsim.Percent(1))
	if s.oneIn(2) {
		drift = -drift
	}
	s.add(at, script.Clock{Servers: s.target(), Drift: drift})
	s.add(at+4*s.faultDuration(), script.Clock{Servers: all})
}

// bursts lets several clients write to one key at once.
func (s *schedule) bursts(at time.Duration) {
	if s.cfg.Clients > 0 {
		s.add(at, script.Fire{N: 1 + s.below(s.cfg.Clients), Key: "x"})
	}
}

func (s *schedule) losses(at time.Duration) {
	s.add(at, script.Loss{Ratio: netsim.Percent(5 + s.below(50))})
	s.add(at+s.faultDuration(), script.Loss{})
}

// transfers requests a leadership transfer to a random server.
func (s *schedule) transfers(at time.Duration) {
	if s.cfg.Servers > 1 {
		s.add(at, script.Transfer{To: s.server()})
	}
}
