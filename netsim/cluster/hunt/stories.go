package hunt

import (
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/rulename"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// sharing lists the rules that combine entries into fewer messages. They make reordering
// unlikely.
var sharing = []string{rulename.Batching, gathering}

const gathering = rulename.GatherSmallAppends

// story adds a planned sequence of faults, from a given time on. It returns the time of its end.
type story func(s *schedule, at time.Duration) (end time.Duration)

// once turns a story into a fault, so that other faults can overlap with it.
func once(tell story) fault {
	return func(s *schedule, at time.Duration) { tell(s, at) }
}

// repeatStory fills a run with repetitions of one story. Stories need a predictable network,
// elections as in Figure 2, and one entry in each message.
func (s *schedule) repeatStory(tell story) {
	s.cfg.Latency = netsim.Range{Min: time.Millisecond, Max: time.Duration(2+s.below(3)) * time.Millisecond}
	s.cfg.Disk = 200 * time.Microsecond
	s.cfg.Duplicate = 0
	s.cfg.Reorder = 0
	s.cfg.Timing = raft.DefaultTiming
	s.add(0, script.Loss{})
	s.spare(func(rule string) bool {
		return slices.Contains(sharing, rule) || slices.Contains(later, rule) || s.once(4)
	})
	for at := 300 * time.Millisecond; at < s.end; {
		at = tell(s, at) + s.between(20*time.Millisecond, 120*time.Millisecond)
	}
}

// way returns the mean time for one message and one durable write.
func (s *schedule) way() time.Duration { return (s.cfg.Latency.Min+s.cfg.Latency.Max)/2 + s.cfg.Disk }

// roles returns the servers in random order.
func (s *schedule) roles() []raft.ID {
	ids := make([]raft.ID, s.cfg.Servers)
	for i := range ids {
		ids[i] = raft.ID(i + 1)
		j := s.below(i + 1)
		ids[i], ids[j] = ids[j], ids[i]
	}
	return ids
}

// quiet heals the network and starts all servers. It returns the time at which a story can
// begin.
func (s *schedule) quiet(at time.Duration) time.Duration {
	s.add(at, script.Heal{})
	s.add(at, script.Restart{Servers: all})
	s.add(at, script.Resume{Servers: all})
	return at + 2*s.way()
}

// figure8 is the story of Figure 8 in the paper, with random servers. S1 replicates entries to
// S2 only, and crashes. S5 wins and crashes with an entry that no other server has. S1 restarts,
// wins and replicates its old entries. It crashes before a majority stores an entry of its new
// term, and S5 restarts.
func (s *schedule) figure8(at time.Duration) time.Duration {
	if s.cfg.Servers < 5 {
		s.shortReigns(at)
		return at
	}
	ids := s.roles()
	s1, s5 := script.Target{IDs: ids[:1]}, script.Target{IDs: ids[len(ids)-1:]}
	two := script.Target{IDs: ids[:2]}
	way := s.way()
	at = s.quiet(at)
	s.add(at, script.Timeout{Servers: s1})
	at += 4*way + s.between(0, 4*way)
	s.add(at, script.Isolate{Servers: two})
	at += s.between(way, 8*way)
	s.add(at, script.Crash{Servers: s1})
	s.add(at, script.Heal{})
	at += way
	s.add(at, script.Timeout{Servers: s5})
	at += s.between(2*way, 3*way) // S5 has won, but its entries have not arrived
	s.add(at, script.Isolate{Servers: s5})
	at += s.cfg.Disk + s.between(0, way)
	s.add(at, script.Crash{Servers: s5})
	s.add(at, script.Heal{})
	s.add(at, script.Restart{Servers: s1})
	at += s.between(0, way)
	s.campaign(at, s1)
	// S1 needs three round trips: to win, to find the end of S3's log, and to replicate the
	// first old entry.
	at += s.between(5*way, 8*way)
	s.add(at, script.Isolate{Servers: s1}) // also drops its messages in flight
	s.add(at, script.Crash{Servers: s1})
	s.add(at, script.Restart{Servers: s5})
	at += s.between(0, way)
	s.campaign(at, s5)
	at += 6 * way
	s.add(at, script.Heal{})
	s.add(at, script.Restart{Servers: all})
	return at
}

// campaign forces two timeouts, so that a server that missed a term starts an election in a new
// one.
func (s *schedule) campaign(at time.Duration, who script.Target) {
	s.add(at, script.Timeout{Servers: who})
	s.add(at+time.Microsecond, script.Timeout{Servers: who})
}

// lateReplies delivers acknowledgements of overwritten entries to a re-elected leader. A leads
// and reaches only B, whose replies are slow. The others elect C, which overwrites A's entries.
// A follows C and wins again. Only then do B's replies arrive.
func (s *schedule) lateReplies(at time.Duration) time.Duration {
	if s.cfg.Servers < 5 || s.cfg.Clients == 0 {
		s.lateMessages(at)
		return at
	}
	ids, way := s.roles(), s.way()
	a, b := ids[0], ids[1]
	rest := ids[2:]
	c := script.Target{IDs: rest[:1]}
	former := script.Target{IDs: []raft.ID{a}}
	mend := func(at time.Duration, who raft.ID) {
		for _, id := range rest {
			s.add(at, script.Mend{From: endpoint(who), To: endpoint(id)})
		}
	}
	at = s.quiet(at)
	s.add(at, script.Load{Workload: script.NoWorkload}) // few entries, so that C has fewer
	s.campaign(at, former)
	at += 6*way + s.between(0, 4*way)
	s.add(at, script.Isolate{Servers: script.Target{IDs: []raft.ID{a, b}}})
	write := s.between(4*way, 10*way)
	s.add(at, script.SlowDisk{Servers: script.Target{IDs: []raft.ID{b}}, Write: write})
	s.add(at, script.Fire{N: s.cfg.Clients, Key: "x"})
	at += 4 * way // B writes now
	slow := s.between(20*way, 60*way)
	s.add(at, script.Latency{From: endpoint(a), To: endpoint(b), Range: netsim.Exactly(slow)})
	answers := at + slow
	at += write
	mend(at, b)
	s.campaign(at, c)
	at += 6*way + write
	mend(at, a) // A becomes a follower of C
	at += max(10*way, answers-at-s.between(2*way, 12*way))
	s.campaign(at, former)
	at += 10 * way
	s.add(at, script.Latency{From: endpoint(a), To: endpoint(b), Range: s.cfg.Latency})
	s.add(at, script.Disk{Write: s.cfg.Disk})
	s.add(at, script.Heal{})
	s.add(at, script.Load{Workload: s.cfg.Workload})
	return at
}

// lateVotes delays the votes for a candidate. It then starts another election against a rival,
// so that votes arrive in a later term.
func (s *schedule) lateVotes(at time.Duration) {
	n := raft.ID(s.cfg.Servers)
	a := s.server()
	b := a%n + 1
	slow := s.between(2*s.cfg.Latency.Max, 4*s.cfg.Latency.Max+s.cfg.Timing.ElectionMin)
	links := func(at time.Duration, r netsim.Range) {
		for id := range n {
			if id+1 != a {
				s.add(at, script.Latency{From: endpoint(a), To: endpoint(id + 1), Range: r})
			}
		}
	}
	s.add(at, script.Timeout{Servers: script.Target{IDs: []raft.ID{a}}})
	at += s.between(0, s.cfg.Latency.Max)
	links(at, netsim.Range{Min: s.cfg.Latency.Max, Max: slow})
	at += s.cfg.Latency.Max + s.cfg.Disk
	for range 1 + s.below(2) {
		s.add(at, script.Timeout{Servers: script.Target{IDs: []raft.ID{a}}})
		s.add(at, script.Timeout{Servers: script.Target{IDs: []raft.ID{b}}})
		at += s.between(s.cfg.Latency.Max, 2*slow)
	}
	links(at, s.cfg.Latency)
}

// shortReigns isolates, crashes and restarts several leaders soon after their elections.
func (s *schedule) shortReigns(at time.Duration) {
	if s.cfg.Servers < 3 {
		return
	}
	way := s.cfg.Latency.Max + s.cfg.Disk
	for range 2 + s.below(3) {
		a, b := s.server(), s.server()
		t := script.Target{Leader: true, IDs: []raft.ID{a}}
		s.add(at, script.Isolate{Servers: t})
		at += s.between(way, 8*way)
		if s.once(2) {
			s.add(at, script.Crash{Servers: leader})
		}
		s.add(at, script.Heal{})
		s.add(at+time.Microsecond, script.Timeout{Servers: script.Target{IDs: []raft.ID{b}}})
		at += s.between(way, 8*way)
		s.add(at, script.Crash{Servers: leader})
		s.add(at+time.Microsecond, script.Restart{Servers: all})
		s.add(at+2*time.Microsecond, script.Timeout{Servers: script.Target{IDs: []raft.ID{a}}})
		at += s.between(way, 4*way)
	}
	s.add(at, script.Heal{})
	s.add(at, script.Restart{Servers: all})
}
