package hunt

import (
	"strconv"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
)

// readers is the number of clients that read from the old leader, and writers the number that
// write. Many writers are needed, so that some are not blocked on the old leader.
const readers, writers = 2, 18

// oldAnswers is the story for reads by index. A leader that confirms a read receives delayed
// replies to earlier heartbeats. Meanwhile the other servers elect a new leader and commit
// writes. The readers reach only the old leader.
func (s *schedule) oldAnswers(at time.Duration) time.Duration {
	if s.cfg.Servers < 3 {
		s.crashes(at)
		return at + time.Second
	}
	const ms = time.Millisecond
	ids, way := s.roles(), s.way()
	former, rival, others := ids[0], script.Target{IDs: ids[1:2]}, ids[1:]
	slow := func(at, latency time.Duration) {
		for _, id := range others {
			s.add(at, script.Latency{From: endpoint(id), To: endpoint(former), Range: netsim.Exactly(latency)})
		}
	}
	at = s.quiet(at)
	s.add(at, script.Transfer{To: former})
	at += 100 * ms
	for c := range kv.ClientID(readers) {
		s.get(at, 1+c) // the readers learn the leader's ID
	}
	at += 100 * ms
	var latency time.Duration
	if s.once(2) { // delay the replies to one round of heartbeats
		latency = s.between(s.cfg.Timing.ElectionMin/2, s.cfg.Timing.ElectionMax)
		s.get(at, 1)
		at += s.cfg.Latency.Max + s.between(0, ms)
		slow(at, latency)
		at += s.cfg.Latency.Max
	} else { // raise the latency gradually, so that the leader passes its quorum checks
		step := s.cfg.Timing.ElectionMin / 2
		for latency = step; latency < 2*s.cfg.Timing.ElectionMax; latency += step {
			slow(at, latency)
			at += step + s.between(0, 10*ms)
		}
		at += s.between(0, latency)
	}
	for _, id := range others { // their replies stay in flight
		s.add(at, script.Cut{From: endpoint(former), To: endpoint(id), OneWay: true})
		for c := range kv.ClientID(readers) {
			s.add(at, script.Cut{From: script.Endpoint{Client: 1 + c}, To: endpoint(id)})
		}
	}
	s.add(at, script.Timeout{Servers: rival})
	end := at + latency
	for at += 4 * way; at < end; at += s.between(ms, 10*ms) {
		s.write(at)
		if s.once(4) {
			s.get(at, s.reader())
		}
	}
	s.mend(at)
	return at
}

// reader returns a random reader.
func (s *schedule) reader() kv.ClientID { return 1 + kv.ClientID(s.below(readers)) }

// get lets a client read.
func (s *schedule) get(at time.Duration, c kv.ClientID) {
	s.add(at, script.Do{Client: c, Op: kv.Op{Kind: kv.Get, Key: "x"}})
}

// write lets a random writer put a unique value.
func (s *schedule) write(at time.Duration) {
	writer := 1 + readers + kv.ClientID(s.below(writers))
	s.add(at, script.Do{Client: writer, Op: kv.Op{Kind: kv.Put, Key: "x", Value: "w" + strconv.Itoa(len(s.steps))}})
}

// mend heals the network and restores its latency. Only a change of the general latency resets
// the latencies of single links.
func (s *schedule) mend(at time.Duration) {
	s.add(at, script.Heal{})
	s.add(at, script.Latency{Range: netsim.Exactly(s.cfg.Latency.Max)})
	s.add(at, script.Latency{Range: s.cfg.Latency})
}

// crowded adds the readers and writers to a run, and switches the workload off.
func (s *schedule) crowded() {
	s.crowd = true
	s.cfg.Sessions, s.cfg.Window, s.cfg.Uncommitted = 0, 1, 0
	s.cfg.Workload = script.NoWorkload
	s.add(0, script.Clients{N: max(readers+writers, s.cfg.Clients)})
}

// usesOldAnswers reports whether a run of stories uses oldAnswers. Its draw is independent of the dice,
// so it does not shift the other draws of a seed.
func (s *schedule) usesOldAnswers() bool {
	return s.cfg.Reads == kv.ReadsByIndex && netsim.Draw(s.seed, domain, 0, 1, 0)%2 == 0
}
