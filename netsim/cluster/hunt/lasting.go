package hunt

import (
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/rulename"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// A run with lasting faults keeps one majority healthy and connected, and never repairs the other
// servers or their links. A repair would hide a stall that only the repair ends.
//
// The lasting faults are in place at s.end, and each client must be served in the rest of the run. The odds
// only mix the variants, but exams rely on the run of each seed. So keep the draws and their order.
// Each call of pick, oneIn, below or between is a draw. A value that pick gets twice is twice as likely.

// lastingEvery selects the runs with lasting faults: their seeds are its multiples. It is a prime,
// so that the usual numbers of shards get equal shares.
const lastingEvery = 7

// drawsLasting reports whether the long run of a seed has lasting faults.
func drawsLasting(o *Options, seed uint64) bool {
	return seed%lastingEvery == 0 && o.usesKind(lastingKind)
}

// lastingFaults draws the settings and the steps of a run with lasting faults.
func (s *schedule) lastingFaults(o *Options) {
	s.lastingSettings(o)
	rest := s.timeToServeClients(o)
	s.end = max(s.between(s.electionTimeouts(4), s.electionTimeouts(8)), (o.For-rest)/2)
	s.cfg.For = max(o.For, (s.end + rest).Truncate(time.Second))

	minority, majority := s.splitServers()
	firstLeader := slices.Concat(minority, majority)[0]
	s.add(0, script.Timeout{Servers: only(firstLeader)})

	switch {
	case len(minority) == 0: // a cluster of one or two servers can spare none
		s.unrepairedFaults(majority)
	case drawsBadDisks(o, s.seed) && o.hasElectionExtensions():
		s.badDisks(minority, majority)
	default:
		if s.oneIn(3) {
			s.unrepairedFaults(majority)
		}
		s.cutMinority(o, minority, majority)
		s.damageMinority(minority)
	}
}

// timeToServeClients returns the time that the run needs after s.end. It must exceed the checkers' bound
// for a client, or a stall would go unnoticed. A longer time only costs events. With the default timeouts and
// 5 servers, its parts cover those of that bound (clientBounds in package liveness):
//
//	                      here                the bound
//	elections             16 timeouts, 4.8s   10 timeouts, 3s
//	search for a leader   2.5s                2.25s
//	round trips           forOperations       12 or more, which may also use the 6 spare timeouts
func (s *schedule) timeToServeClients(o *Options) time.Duration {
	forElections := s.electionTimeouts(16)
	forSearch := time.Duration(o.Servers) * 500 * time.Millisecond
	forOperations := s.electionTimeouts(o.Clients*s.cfg.Window) / 4
	total := forElections + forSearch + forOperations + time.Second // the run's length is rounded down to seconds
	if drawsBadDisks(o, s.seed) {
		total += s.electionTimeouts(badDiskTimeouts)
	}
	return total
}

// splitServers draws the faulty and the healthy servers. Usually the healthy ones are a bare majority.
func (s *schedule) splitServers() (minority, majority []raft.ID) {
	ids := s.shuffledServers()
	if s.oneIn(2) { // neighbours fail together, because clients try the servers in this order
		for i := 1; i < len(ids); i++ {
			ids[i] = s.serverAfter(ids[i-1])
		}
	}
	faulty := s.largestMinority()
	if faulty > 1 && s.oneIn(4) {
		faulty = 1 + s.below(faulty)
	}
	return ids[:faulty], ids[faulty:]
}

// cutMinority cuts links between servers for the rest of the run. Each has at least one end in the minority.
func (s *schedule) cutMinority(o *Options, minority, majority []raft.ID) {
	const isolation, randomCuts, leaderNeedsMinority = 0, 1, 2
	variant := pick(s.dice, isolation, isolation, randomCuts, leaderNeedsMinority, leaderNeedsMinority, leaderNeedsMinority)
	if !o.hasElectionExtensions() {
		// A faulty server that reaches the majority could hold it up for ever, even with correct code.
		variant = isolation
	}

	switch variant {
	case isolation:
		if o.hasElectionExtensions() && s.oneIn(2) { // the old leader never steps down
			s.add(0, script.Without{Rules: []string{rulename.CheckQuorum}})
		}
		s.addAtAnyTime(s.end, script.Isolate{Servers: sortedTarget(minority...)})
	case randomCuts:
		for range 1 + s.below(2*s.cfg.Servers) {
			s.lastingCut(endpoint(pick(s.dice, minority...)), endpoint(s.server()))
		}
	case leaderNeedsMinority:
		s.bareQuorum(slices.Concat(minority, majority))
	}
}

// damageMinority gives some of the servers a fault of their own, and cuts some off from a client.
func (s *schedule) damageMinority(minority []raft.ID) {
	for _, id := range minority {
		if s.oneIn(2) {
			s.lastingFault(id)
		}
		if s.cfg.Clients > 0 && s.oneIn(3) {
			s.lastingCut(endpoint(id), script.Endpoint{Client: kv.ClientID(1 + s.below(s.cfg.Clients))})
		}
	}
}

// lastingSettings draws slow links, long timeouts and few sessions, within the range in which each
// client must be served. The timeout of clients is fixed, so slow links cause many retries.
func (s *schedule) lastingSettings(o *Options) {
	cfg := &s.cfg
	t := &cfg.Timing

	scale := pick[time.Duration](s.dice, 1, 1, 2, 5, 20, 30)
	t.Heartbeat *= scale
	t.ElectionMin *= scale
	t.ElectionMax *= scale

	// The shortest election timeout has room for this many messages in a row for each server of a quorum, which
	// counts as at least 3. Slower links would split votes too often. With 300 ms, 3 servers and 5 messages for
	// each, a message takes up to 20 ms.
	messagesPerVoter := pick(s.dice, 2, 2, 5, 20)
	if scale == 1 { // cluster.ProgressBound applies too, and allows fewer elections
		messagesPerVoter = 10
	}
	messagesPerTimeout := messagesPerVoter * max(raft.Quorum(o.Servers), 3)
	cfg.Latency.Max = (t.ElectionMin / time.Duration(messagesPerTimeout)).Truncate(100 * time.Microsecond)

	const wideSpread, narrowSpread = 1, 4 // the least latency, in fifths of the greatest
	cfg.Latency.Min = cfg.Latency.Max / 5 * pick[time.Duration](s.dice, wideSpread, narrowSpread)
	cfg.Disk = min(cfg.Disk, cfg.Latency.Max/4) // a save adds little to a round trip
	cfg.Reorder = min(cfg.Reorder, netsim.Percent(10))

	cfg.Uncommitted = 0
	cfg.Sessions = 0
	if o.supports(raft.NeedsSessions) && s.oneIn(2) {
		cfg.Sessions = o.Clients
	}
}

// unrepairedFaults draws faults of all servers. At their end, it repairs only the majority and
// the links of the clients to it.
func (s *schedule) unrepairedFaults(majority []raft.ID) {
	faults := []fault{
		(*schedule).timeouts, (*schedule).crashes, (*schedule).tornWrites, (*schedule).partitions, (*schedule).oneWayCuts,
		(*schedule).bridges, (*schedule).pauses, (*schedule).fullDisks, (*schedule).transfers,
	}
	timeout := s.cfg.Timing.ElectionMax
	for at := timeout; at < s.end; at += s.between(time.Millisecond, timeout) {
		pick(s.dice, faults...)(s, at)
	}

	for i, id := range majority {
		s.addAtAnyTime(s.end, script.Free{Servers: sortedTarget(id)})
		s.addAtAnyTime(s.end, script.Resume{Servers: sortedTarget(id)})
		s.addAtAnyTime(s.end, script.Restart{Servers: sortedTarget(id)})
		for _, other := range majority[:i] {
			s.addAtAnyTime(s.end, script.Mend{From: endpoint(id), To: endpoint(other)})
		}
		for c := range kv.ClientID(s.cfg.Clients) {
			s.addAtAnyTime(s.end, script.Mend{From: endpoint(id), To: script.Endpoint{Client: c + 1}})
		}
	}
}

// bareQuorum cuts links of the first server, so that it has a quorum only with the next ones in the
// list, which include all faulty servers. With the list 4 5 1 2 3, S4 loses its links to S2 and S3, so it
// needs both S5 and S1.
func (s *schedule) bareQuorum(ids []raft.ID) {
	for _, id := range ids[raft.Quorum(len(ids)):] {
		s.lastingCut(endpoint(ids[0]), endpoint(id))
	}
}

// lastingCut cuts a link in one direction or in both.
func (s *schedule) lastingCut(a, b script.Endpoint) {
	if s.oneIn(2) {
		a, b = b, a
	}
	if a != b {
		s.addAtAnyTime(s.end, script.Cut{From: a, To: b, OneWay: s.oneIn(2)})
	}
}

// lastingFault gives a server a fault, shortly before the links are cut.
func (s *schedule) lastingFault(id raft.ID) {
	t := only(id)
	at := s.end - s.upToTimeouts(1)
	switch s.below(6) {
	case 0:
		s.addAtAnyTime(at, pick[script.Action](s.dice, script.Crash{Servers: t}, script.Pause{Servers: t}))
	case 1:
		s.addAtAnyTime(at, script.SlowDisk{Servers: t, Write: s.cfg.Latency.Max / 2})
	case 2, 3:
		s.addAtAnyTime(at, script.Fill{Servers: t})
	default: // it returns far behind, and cannot store the missing entries or the snapshot
		s.addAtAnyTime(s.upToTimeouts(1), script.Crash{Servers: t})
		s.addAtAnyTime(at, script.Fill{Servers: t})
		s.addAtAnyTime(at, script.Restart{Servers: t})
	}
}
