package hunt

import (
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/rulename"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// A single random fault rarely reaches the state in which a certain rule of Raft matters. The sequences
// in this file aim at such states with several faults, timed in hops. A hop is one message and one
// durable write. Counted from the timeout of a candidate, the usual course is:
//
//	2 hops   it has the votes, and leads
//	3 hops   its first entry is on the followers
//	4 hops   it has their replies, and commits
//
// The steps are drawn before the run, so they cannot wait for these events. A wait is therefore a random
// range around the expected time, and some repetitions hit the right instant. Exams rely on the run of each
// seed, so keep the draws and their order.

// The waits after a forced timeout, in hops.
const (
	hopsToWin    = 2
	hopsToCommit = 4
	hopsToSettle = 6 // with one more round trip, for a follower whose log differs
)

// batchingRules lists the rules that combine entries into fewer messages. They make reordering
// unlikely.
var batchingRules = []string{rulename.Batching, rulename.GatherSmallAppends}

// faultSequence adds a planned sequence of faults, from a given time on. It returns the time of its end.
type faultSequence func(s *schedule, at time.Duration) (end time.Duration)

// asFault turns a sequence into a fault, so that other faults can overlap with it.
func asFault(sequence faultSequence) fault {
	return func(s *schedule, at time.Duration) { sequence(s, at) }
}

// repeatSequence fills a run with repetitions of one sequence. Sequences need a predictable network,
// elections as in Figure 2, and one entry in each message.
func (s *schedule) repeatSequence(sequence faultSequence) {
	s.cfg.Latency = netsim.Range{Min: time.Millisecond, Max: time.Duration(2+s.below(3)) * time.Millisecond}
	s.cfg.Disk = 200 * time.Microsecond
	s.cfg.Duplicate = 0
	s.cfg.Reorder = 0
	s.cfg.Timing = raft.DefaultTiming
	s.add(0, script.Loss{})
	s.disableUntilRecovery(func(rule string) bool {
		return slices.Contains(batchingRules, rule) || slices.Contains(electionExtensions, rule) || s.oneIn(4)
	})
	for at := 300 * time.Millisecond; at < s.end; {
		at = sequence(s, at) + s.between(20*time.Millisecond, 120*time.Millisecond)
	}
}

// hopTime returns the mean time for one message and one durable write. A request and its reply take
// about two hops.
func (s *schedule) hopTime() time.Duration {
	return (s.cfg.Latency.Min+s.cfg.Latency.Max)/2 + s.cfg.Disk
}

// healAll heals the network and starts all servers. It returns the time at which a sequence can
// begin.
func (s *schedule) healAll(at time.Duration) time.Duration {
	s.add(at, script.Heal{})
	s.add(at, script.Restart{Servers: all})
	s.add(at, script.Resume{Servers: all})
	return at + 2*s.hopTime()
}

// figure8 is the sequence of Figure 8 in the paper, with random servers. S1 replicates entries to
// S2 only, and crashes. S5 wins and crashes with an entry that no other server has. S1 restarts,
// wins and replicates its old entries. It crashes before a majority stores an entry of its new
// term, and S5 restarts.
func (s *schedule) figure8(at time.Duration) time.Duration {
	if s.cfg.Servers < 5 {
		s.shortTerms(at)
		return at
	}
	ids := s.shuffledServers()
	s1 := only(ids[0])
	s1AndS2 := only(ids[0], ids[1])
	s5 := only(ids[len(ids)-1])
	hop := s.hopTime()
	at = s.healAll(at)

	// (a) S1 leads, and replicates entries to S2 only.
	s.add(at, script.Timeout{Servers: s1})
	at += hopsToCommit*hop + s.between(0, 4*hop)
	s.add(at, script.Isolate{Servers: s1AndS2})
	at += s.between(hop, 8*hop)

	// (b) S1 crashes. S5 wins, and appends an entry that it cannot replicate.
	s.add(at, script.Crash{Servers: s1})
	s.add(at, script.Heal{})
	at += hop
	s.add(at, script.Timeout{Servers: s5})
	at += hopsToWin*hop + s.between(0, hop) // S5 has won, but its entries have not arrived
	s.add(at, script.Isolate{Servers: s5})
	at += s.cfg.Disk + s.between(0, hop)

	// (c) S5 crashes. S1 wins again, and replicates its old entries.
	s.add(at, script.Crash{Servers: s5})
	s.add(at, script.Heal{})
	s.add(at, script.Restart{Servers: s1})
	at += s.between(0, hop)
	s.campaign(at, s1)
	// S1 needs three round trips: to win, to find the end of S3's log, and to replicate the
	// first old entry.
	at += s.between(5*hop, 8*hop)

	// (d) S1 crashes. S5 may win again, and then overwrites these entries.
	s.add(at, script.Isolate{Servers: s1}) // also drops its messages in flight
	s.add(at, script.Crash{Servers: s1})
	s.add(at, script.Restart{Servers: s5})
	at += s.between(0, hop)
	s.campaign(at, s5)
	at += hopsToSettle * hop
	s.add(at, script.Heal{})
	s.add(at, script.Restart{Servers: all})
	return at
}

// campaign forces two timeouts, so that a server that missed a term starts an election in a new
// one.
func (s *schedule) campaign(at time.Duration, servers script.Target) {
	s.add(at, script.Timeout{Servers: servers})
	s.add(at+time.Microsecond, script.Timeout{Servers: servers})
}

// lateReplies delivers acknowledgements of overwritten entries to a re-elected leader. A leads
// and reaches only B, whose replies are slow. The others elect C, which overwrites A's entries.
// A follows C and wins again. Only then do B's replies arrive.
func (s *schedule) lateReplies(at time.Duration) time.Duration {
	if s.cfg.Servers < 5 || s.cfg.Clients == 0 {
		s.lateMessages(at)
		return at
	}
	ids := s.shuffledServers()
	hop := s.hopTime()
	a, b := ids[0], ids[1]
	others := ids[2:]
	c := others[0]
	reconnect := func(at time.Duration, server raft.ID) {
		for _, id := range others {
			s.add(at, script.Mend{From: endpoint(server), To: endpoint(id)})
		}
	}

	// A leads, and sends new entries to B only.
	at = s.healAll(at)
	s.add(at, script.Load{Workload: script.NoWorkload}) // few entries, so that C has fewer
	s.campaign(at, only(a))
	at += hopsToSettle*hop + s.between(0, 4*hop)
	s.add(at, script.Isolate{Servers: only(a, b)})

	// B's disk holds its replies back until the link is slow. So the entries travel fast, but the replies do not.
	writeTime := s.between(4*hop, 10*hop)
	s.add(at, script.SlowDisk{Servers: only(b), Write: writeTime})
	s.add(at, script.Fire{N: s.cfg.Clients, Key: "x"})
	at += 4 * hop                     // B writes now
	slow := s.between(20*hop, 60*hop) // usually enough for the two elections below
	s.add(at, script.Latency{From: endpoint(a), To: endpoint(b), Range: netsim.Exactly(slow)})
	repliesArrive := at + slow

	// C takes over.
	at += writeTime
	reconnect(at, b)
	s.campaign(at, only(c))
	at += hopsToSettle*hop + writeTime
	reconnect(at, a) // A becomes a follower of C

	// A starts its election shortly before B's replies arrive.
	hasCaughtUp := at + 10*hop
	headStart := s.between(hopsToWin*hop, 12*hop)
	at = max(hasCaughtUp, repliesArrive-headStart)
	s.campaign(at, only(a))

	// Restore the settings for the next repetition.
	at += 10 * hop
	s.add(at, script.Latency{From: endpoint(a), To: endpoint(b), Range: s.cfg.Latency})
	s.add(at, script.Disk{Write: s.cfg.Disk})
	s.add(at, script.Heal{})
	s.add(at, script.Load{Workload: s.cfg.Workload})
	return at
}

// lateVotes delays the votes for a candidate. It then starts another election against a rival,
// so that votes arrive in a later term.
func (s *schedule) lateVotes(at time.Duration) {
	candidate := s.server()
	rival := s.serverAfter(candidate)
	slow := s.between(2*s.cfg.Latency.Max, 4*s.cfg.Latency.Max+s.cfg.Timing.ElectionMin)

	// The links become slow while the requests for votes are in flight.
	s.add(at, script.Timeout{Servers: only(candidate)})
	at += s.between(0, s.cfg.Latency.Max)
	s.setLatency(at, candidate, netsim.Range{Min: s.cfg.Latency.Max, Max: slow})

	// Once the voters have replied, the next terms begin.
	at += s.cfg.Latency.Max + s.cfg.Disk
	for range 1 + s.below(2) {
		s.add(at, script.Timeout{Servers: only(candidate)})
		s.add(at, script.Timeout{Servers: only(rival)})
		at += s.between(s.cfg.Latency.Max, 2*slow)
	}
	s.setLatency(at, candidate, s.cfg.Latency)
}

// shortTerms isolates, crashes and restarts several leaders soon after their elections.
func (s *schedule) shortTerms(at time.Duration) {
	if s.cfg.Servers < 3 {
		return
	}
	hop := s.cfg.Latency.Max + s.cfg.Disk
	for range 2 + s.below(3) {
		a, b := s.server(), s.server()

		// The leader replicates entries to A only.
		isolated := script.Target{Leader: true, IDs: []raft.ID{a}}
		s.add(at, script.Isolate{Servers: isolated})
		at += s.between(hop, 8*hop)
		if s.oneIn(2) {
			s.add(at, script.Crash{Servers: currentLeader})
		}

		// B starts an election. The wait ends before its win, or up to a few round trips after it.
		s.add(at, script.Heal{})
		s.add(at+time.Microsecond, script.Timeout{Servers: only(b)})
		at += s.between(hop, 8*hop)

		// The leader crashes, and A starts an election with its older entries.
		s.add(at, script.Crash{Servers: currentLeader})
		s.add(at+time.Microsecond, script.Restart{Servers: all})
		s.add(at+2*time.Microsecond, script.Timeout{Servers: only(a)})
		at += s.between(hop, 4*hop)
	}
	s.add(at, script.Heal{})
	s.add(at, script.Restart{Servers: all})
}
