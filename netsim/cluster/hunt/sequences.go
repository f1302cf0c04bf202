package hunt

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// A single random fault rarely reaches the state in which a particular Raft rule matters. The sequences in this file
// aim for such states with several faults, timed in hops. A hop is one message plus one durable write. After a
// candidate times out, the usual timing is:
//
//	2 hops   it has the votes and becomes leader
//	3 hops   its first entry is on the followers
//	4 hops   it has their replies and commits
//
// The steps are drawn before the run, so they can't wait for these events. Instead each wait is randomised around the
// expected time, and some repetitions get it right. Exams rely on each seed's run, so don't change or reorder the
// draws.

// The waits after a forced timeout, in hops.
const (
	hopsToWin    = 2
	hopsToCommit = 4
	hopsToSettle = 6 // with one more round trip, for a follower whose log differs
)

// healAll heals the network and starts all servers.
var healAll = []script.Action{script.Heal{}, script.Restart{Servers: all}, script.Resume{Servers: all}}

// figure8 re-enacts Figure 8 of the paper, with random servers. S1 replicates entries to S2 only, and crashes. S5 wins
// and crashes with an entry that no other server has. S1 restarts, wins and replicates its old entries. It crashes
// before a majority stores an entry of its new term, and S5 restarts.
func figure8(d *dice, cfg *setup) (t timeline) {
	if cfg.Servers < 5 {
		return timeline{steps: shortTerms(d, cfg).steps} // without its waits, so that repetitions overlap
	}
	ids := cfg.shuffledServers(d)
	s1 := only(ids[0])
	s1AndS2 := only(ids[0], ids[1])
	s5 := only(ids[len(ids)-1])
	hop := cfg.hopTime()
	t.add(healAll...)
	t.wait(2 * hop)

	// (a) S1 leads, and replicates entries to S2 only.
	t.add(script.Timeout{Servers: s1})
	t.wait(hopsToCommit*hop + d.between(0, 4*hop))
	t.add(script.Isolate{Servers: s1AndS2})
	t.wait(d.between(hop, 8*hop))

	// (b) S1 crashes. S5 wins, and appends an entry that it cannot replicate.
	t.add(script.Crash{Servers: s1})
	t.add(script.Heal{})
	t.wait(hop)
	t.add(script.Timeout{Servers: s5})
	t.wait(hopsToWin*hop + d.between(0, hop)) // S5 has won, but its entries have not arrived
	t.add(script.Isolate{Servers: s5})
	t.wait(cfg.Disk + d.between(0, hop))

	// (c) S5 crashes. S1 wins again, and replicates its old entries.
	t.add(script.Crash{Servers: s5})
	t.add(script.Heal{}, script.Restart{Servers: s1})
	t.wait(d.between(0, hop))
	t.campaign(s1)
	// S1 needs three round trips: to win, to find the end of S3's log, and to replicate the
	// first old entry.
	t.wait(d.between(5*hop, 8*hop))

	// (d) S1 crashes. S5 may win again, and then overwrites these entries.
	t.add(script.Isolate{Servers: s1}) // also drops its messages in flight
	t.add(script.Crash{Servers: s1})
	t.add(script.Restart{Servers: s5})
	t.wait(d.between(0, hop))
	t.campaign(s5)
	t.wait(hopsToSettle * hop)
	t.add(script.Heal{}, script.Restart{Servers: all})
	return t
}

// lateReplies delivers acknowledgements of overwritten entries to a re-elected leader. A leads
// and reaches only B, whose replies are slow. The others elect C, which overwrites A's entries.
// A follows C and wins again. Only then do B's replies arrive.
func lateReplies(d *dice, cfg *setup) (t timeline) {
	if cfg.Servers < 5 || cfg.Clients == 0 {
		return lateMessageFault(d, cfg)
	}
	ids := cfg.shuffledServers(d)
	hop := cfg.hopTime()
	a, b := ids[0], ids[1]
	others := ids[2:]
	c := others[0]
	reconnect := func(server raft.ID) {
		for _, id := range others {
			t.add(script.Mend{From: endpoint(server), To: endpoint(id)})
		}
	}

	// A leads, and sends new entries to B only.
	t.add(healAll...)
	t.wait(2 * hop)
	t.add(script.Load{Workload: script.NoWorkload}) // keep the logs short, so that C has fewer entries than A
	t.campaign(only(a))
	t.wait(hopsToSettle*hop + d.between(0, 4*hop))
	t.add(script.Isolate{Servers: only(a, b)})

	// B's disk holds its replies back until the link is slow. So the entries travel fast, but the replies do not.
	writeTime := d.between(4*hop, 10*hop)
	t.add(script.SlowDisk{Servers: only(b), Write: writeTime})
	t.add(script.Fire{N: cfg.Clients, Key: "x"})
	t.wait(4 * hop)                   // B is now writing
	slow := d.between(20*hop, 60*hop) // usually enough for the two elections below
	t.add(script.Latency{From: endpoint(a), To: endpoint(b), Range: netsim.Exactly(slow)})
	repliesArrive := t.now + slow

	// C takes over.
	t.wait(writeTime)
	reconnect(b)
	t.campaign(only(c))
	t.wait(hopsToSettle*hop + writeTime)
	reconnect(a) // A becomes a follower of C

	// A starts its election shortly before B's replies arrive.
	hasCaughtUp := t.now + 10*hop
	headStart := d.between(hopsToWin*hop, 12*hop)
	t.wait(max(hasCaughtUp, repliesArrive-headStart) - t.now)
	t.campaign(only(a))

	// Restore the settings for the next repetition.
	t.wait(10 * hop)
	t.add(script.Latency{From: endpoint(a), To: endpoint(b), Range: cfg.Latency})
	t.add(script.Disk{Write: cfg.Disk})
	t.add(script.Heal{})
	t.add(script.Load{Workload: cfg.Workload})
	return t
}

// lateVotes delays the votes for a candidate. It then starts another election against a rival,
// so that votes arrive in a later term.
func lateVotes(d *dice, cfg *setup) (t timeline) {
	candidate := cfg.randomServer(d)
	rival := cfg.serverAfter(candidate)
	slow := d.between(2*cfg.Latency.Max, 4*cfg.Latency.Max+cfg.Timing.ElectionMin)

	// The links become slow while the vote requests are in flight.
	t.add(script.Timeout{Servers: only(candidate)})
	t.wait(d.between(0, cfg.Latency.Max))
	t.add(cfg.latencyOf(candidate, netsim.Range{Min: cfg.Latency.Max, Max: slow})...)

	// Once the voters have replied, the next terms begin.
	t.wait(cfg.Latency.Max + cfg.Disk)
	for range 1 + d.below(2) {
		t.add(script.Timeout{Servers: only(candidate)})
		t.add(script.Timeout{Servers: only(rival)})
		t.wait(d.between(cfg.Latency.Max, 2*slow))
	}
	t.add(cfg.latencyOf(candidate, cfg.Latency)...)
	return t
}

// shortTerms isolates, crashes and restarts several leaders soon after their elections.
func shortTerms(d *dice, cfg *setup) (t timeline) {
	if cfg.Servers < 3 {
		return t
	}
	hop := cfg.Latency.Max + cfg.Disk
	for range 2 + d.below(3) {
		a, b := cfg.randomServer(d), cfg.randomServer(d)

		// The leader replicates entries to A only.
		isolated := script.Target{Leader: true, IDs: []raft.ID{a}}
		t.add(script.Isolate{Servers: isolated})
		t.wait(d.between(hop, 8*hop))
		if d.oneIn(2) {
			t.add(script.Crash{Servers: currentLeader})
		}

		// B starts an election. The wait ends either before it wins or up to a few round trips later.
		t.add(script.Heal{})
		t.addAt(t.now+time.Microsecond, script.Timeout{Servers: only(b)})
		t.wait(d.between(hop, 8*hop))

		// The leader crashes, and A starts an election with its older entries.
		t.add(script.Crash{Servers: currentLeader})
		t.addAt(t.now+time.Microsecond, script.Restart{Servers: all})
		t.addAt(t.now+2*time.Microsecond, script.Timeout{Servers: only(a)})
		t.wait(d.between(hop, 4*hop))
	}
	t.add(script.Heal{}, script.Restart{Servers: all})
	return t
}
