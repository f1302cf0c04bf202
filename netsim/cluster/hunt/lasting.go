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
	timeout := s.cfg.Timing.ElectionMax
	// The rest of the run must exceed the judge's bound for a client.
	forServers := time.Duration(o.Servers) * 500 * time.Millisecond
	forOperations := time.Duration(o.Clients*s.cfg.Window) * timeout / 4
	rest := 16*timeout + forServers + forOperations + time.Second
	badDisks := drawsBadDisks(o, s.seed)
	if badDisks {
		rest += badDiskTimeouts * timeout
	}
	s.end = max(s.between(4*timeout, 8*timeout), (o.For-rest)/2)
	s.cfg.For = max(o.For, (s.end + rest).Truncate(time.Second))

	ids := s.shuffledServers()
	if s.oneIn(2) { // neighbours fail together, because clients try the servers in this order
		for i := 1; i < len(ids); i++ {
			ids[i] = ids[i-1]%raft.ID(len(ids)) + 1
		}
	}
	faulty := len(ids) - raft.Quorum(len(ids))
	if faulty > 1 && s.oneIn(4) {
		faulty = 1 + s.below(faulty)
	}
	minority, majority := ids[:faulty], ids[faulty:]
	s.add(0, script.Timeout{Servers: sortedTarget(ids[0])}) // the first leader is outside the majority

	// Without the extensions of elections, a faulty server can hold up the majority for ever. So only a
	// majority that is cut off from the others must then serve.
	hasExtensions := !slices.ContainsFunc(electionExtensions, func(rule string) bool {
		return !slices.Contains(o.Spared, rule) || slices.Contains(o.Without, rule)
	})
	if badDisks && len(minority) > 0 && hasExtensions {
		s.badDisks(minority, majority)
		return
	}
	if len(minority) == 0 || s.oneIn(3) {
		s.unrepairedFaults(majority)
	}
	if len(minority) == 0 {
		return
	}

	switch variant := s.below(6); {
	case variant < 2 || !hasExtensions:
		if hasExtensions && s.oneIn(2) { // the old leader never steps down
			s.add(0, script.Without{Rules: []string{rulename.CheckQuorum}})
		}
		s.addAtAnyTime(s.end, script.Isolate{Servers: sortedTarget(minority...)})
	case variant == 2:
		for range 1 + s.below(2*len(ids)) {
			s.lastingCut(endpoint(pick(s.dice, minority...)), endpoint(s.server()))
		}
	default:
		s.bareQuorum(ids)
	}

	for _, id := range minority {
		if s.oneIn(2) {
			s.lastingFault(id)
		}
		if o.Clients > 0 && s.oneIn(3) {
			s.lastingCut(endpoint(id), script.Endpoint{Client: kv.ClientID(1 + s.below(o.Clients))})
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
	// Slower links would split votes too often, even more so in a large cluster.
	divisor := pick(s.dice, 2, 2, 5, 20)
	if scale == 1 { // cluster.ProgressBound applies too, and allows fewer elections
		divisor = 10
	}
	cfg.Latency.Max = (t.ElectionMin / time.Duration(divisor*max(raft.Quorum(o.Servers), 3))).Truncate(100 * time.Microsecond)
	cfg.Disk = min(cfg.Disk, cfg.Latency.Max/4)
	cfg.Latency.Min = cfg.Latency.Max / 5 * pick[time.Duration](s.dice, 1, 4)
	cfg.Reorder = min(cfg.Reorder, netsim.Percent(10))
	cfg.Uncommitted = 0
	cfg.Sessions = 0
	if slices.Contains(o.Features, raft.NeedsSessions) && s.oneIn(2) {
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
// list, which include all faulty servers.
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
	timeout := s.cfg.Timing.ElectionMax
	at := s.end - s.between(0, timeout)
	switch s.below(6) {
	case 0:
		s.addAtAnyTime(at, pick[script.Action](s.dice, script.Crash{Servers: t}, script.Pause{Servers: t}))
	case 1:
		s.addAtAnyTime(at, script.SlowDisk{Servers: t, Write: s.cfg.Latency.Max / 2})
	case 2, 3:
		s.addAtAnyTime(at, script.Fill{Servers: t})
	default: // it returns far behind, and cannot store the missing entries or the snapshot
		s.addAtAnyTime(s.between(0, timeout), script.Crash{Servers: t})
		s.addAtAnyTime(at, script.Fill{Servers: t})
		s.addAtAnyTime(at, script.Restart{Servers: t})
	}
}
