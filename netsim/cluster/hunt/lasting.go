package hunt

import (
	"slices"
	"time"

	"raftarium/internal/rulename"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// A run with lasting faults keeps one majority healthy and connected, and never repairs the other servers or their
// links, since a repair could end a stall and so hide it.
//
// Times in this file are relative to the start of the run. The probabilities serve only to mix the variants, but exams
// rely on each seed's run, so don't change or reorder the draws.

// division splits the servers into a permanently faulty minority and a healthy majority.
type division struct {
	minority []raft.ID // the faulty servers; none in a cluster of one or two
	majority []raft.ID
	at       time.Duration // from this time on, the faults are in place and every client must be served
}

// servers returns all servers, minority first. The first in the list is the intended first leader.
func (div *division) servers() []raft.ID { return slices.Concat(div.minority, div.majority) }

// drawLastingRun draws a lastingShape or badDisksShape run.
func drawLastingRun(d *dice, cfg *setup, o *Options, shape runShape) (t timeline) {
	drawLastingSettings(d, cfg, o)
	rest := timeToServeClients(cfg)
	if shape == badDisksShape {
		rest += cfg.electionTimeouts(badDiskTimeouts)
	}
	at := max(d.between(cfg.electionTimeouts(4), cfg.electionTimeouts(8)), (o.For-rest)/2)
	cfg.For = max(o.For, (at + rest).Truncate(time.Second))

	div := drawDivision(d, cfg, at)
	t.addAt(0, script.Timeout{Servers: only(div.servers()[0])})

	hasBadDisks := shape == badDisksShape && o.hasElectionExtensions()
	canJudgeSlowQuorum := cfg.Timing == raft.DefaultTiming // otherwise the progress deadline falls after the run ends
	switch {
	case len(div.minority) == 0:
		t.include(0, unrepairedFaults(d, cfg, div))
	case hasBadDisks && canJudgeSlowQuorum && d.oneIn(2):
		cfg.Reorder = 0 // late replies could cost the leader its quorum
		t.include(0, slowQuorum(d, cfg, div))
	case hasBadDisks:
		t.include(0, badMinority(d, cfg, div))
	default:
		if d.oneIn(3) {
			t.include(0, unrepairedFaults(d, cfg, div))
		}
		t.include(0, cutMinority(d, cfg, div, o))
		t.include(0, impairMinority(d, cfg, div))
	}
	return t
}

// timeToServeClients returns how long the run must continue after the division. This must exceed the checkers' deadline
// for a client (clientBounds in package liveness), or a stall would go unnoticed; a longer time only costs events. With
// the default timeouts and 5 servers, the components compare as follows:
//
//	                   here                the deadline
//	elections          16 timeouts, 4.8s   10 timeouts, 3s
//	finding a leader   2.5s                2.25s
//	round trips        forOperations       12 or more, which may also use the 6 spare timeouts
func timeToServeClients(cfg *setup) time.Duration {
	forElections := cfg.electionTimeouts(16)
	forSearch := time.Duration(cfg.Servers) * 500 * time.Millisecond
	forOperations := cfg.electionTimeouts(cfg.Clients*cfg.Window) / 4
	return forElections + forSearch + forOperations + time.Second // the run's length is rounded down to seconds
}

// drawDivision draws the faulty and the healthy servers. Usually the healthy ones are a bare majority.
func drawDivision(d *dice, cfg *setup, at time.Duration) *division {
	ids := cfg.shuffledServers(d)
	if d.oneIn(2) { // neighbours fail together, because clients try the servers in this order
		for i := 1; i < len(ids); i++ {
			ids[i] = cfg.serverAfter(ids[i-1])
		}
	}
	faulty := cfg.largestMinority()
	if faulty > 1 && d.oneIn(4) {
		faulty = 1 + d.below(faulty)
	}
	return &division{minority: ids[:faulty], majority: ids[faulty:], at: at}
}

// cutMinority cuts links between servers for the rest of the run. Each cut link has at least one end in the minority.
func cutMinority(d *dice, cfg *setup, div *division, o *Options) (t timeline) {
	const isolation, randomCuts, leaderNeedsMinority = 0, 1, 2
	variant := pick(d, isolation, isolation, randomCuts, leaderNeedsMinority, leaderNeedsMinority, leaderNeedsMinority)
	if !o.hasElectionExtensions() {
		// A faulty server that reaches the majority could stall it forever, even with correct code.
		variant = isolation
	}

	switch variant {
	case isolation:
		if o.hasElectionExtensions() && d.oneIn(2) { // the old leader never steps down
			t.addAt(0, script.Without{Rules: []string{rulename.CheckQuorum}})
		}
		t.addAt(div.at, script.Isolate{Servers: sortedTarget(div.minority...)})
	case randomCuts:
		for range 1 + d.below(2*cfg.Servers) {
			t.addAt(div.at, cutLink(d, endpoint(pick(d, div.minority...)), endpoint(cfg.randomServer(d)))...)
		}
	case leaderNeedsMinority:
		t.include(0, bareQuorum(d, div))
	}
	return t
}

// impairMinority gives some minority servers a fault of their own, and cuts some off from a client.
func impairMinority(d *dice, cfg *setup, div *division) (t timeline) {
	for _, id := range div.minority {
		if d.oneIn(2) {
			t.include(0, impairServer(d, cfg, id, div.at))
		}
		if cfg.Clients > 0 && d.oneIn(3) {
			t.addAt(div.at, cutLink(d, endpoint(id), script.Endpoint{Client: kv.ClientID(1 + d.below(cfg.Clients))})...)
		}
	}
	return t
}

// drawLastingSettings draws slow links, long timeouts and few sessions, within the range in which each client must be
// served. The client timeout is fixed, so slow links cause many retries.
func drawLastingSettings(d *dice, cfg *setup, o *Options) {
	scale := pick[time.Duration](d, 1, 1, 2, 5, 20, 30)
	cfg.Timing.Heartbeat *= scale
	cfg.Timing.ElectionMin *= scale
	cfg.Timing.ElectionMax *= scale

	// The shortest election timeout allows this many consecutive messages per quorum member, counting at least 3
	// members. Slower links would split votes too often. With 300 ms, 3 servers and 5 messages each, a message takes up
	// to 20 ms.
	messagesPerVoter := pick(d, 2, 2, 5, 20)
	if scale == 1 { // cluster.ProgressBound applies too, and allows fewer elections
		messagesPerVoter = 10
	}
	messagesPerTimeout := messagesPerVoter * max(raft.Quorum(cfg.Servers), 3)
	cfg.Latency.Max = (cfg.Timing.ElectionMin / time.Duration(messagesPerTimeout)).Truncate(100 * time.Microsecond)

	const wideSpread, narrowSpread = 1, 4 // minimum latency, in fifths of the maximum
	cfg.Latency.Min = cfg.Latency.Max / 5 * pick[time.Duration](d, wideSpread, narrowSpread)
	cfg.Disk = min(cfg.Disk, cfg.Latency.Max/4) // a save adds little to a round trip
	cfg.Reorder = min(cfg.Reorder, netsim.Percent(10))

	cfg.Uncommitted = 0
	cfg.Sessions = 0
	if o.supports(raft.NeedsSessions) && d.oneIn(2) {
		cfg.Sessions = cfg.Clients
	}
}

// unrepairedFaults draws faults on any of the servers. At the division, it repairs only the majority and the clients'
// links to it.
func unrepairedFaults(d *dice, cfg *setup, div *division) (t timeline) {
	faults := []fault{
		timeoutFault, crashFault, tornWriteFault, partitionFault, oneWayCutFault,
		bridgeFault, pauseFault, fullDiskFault, transferFault,
	}
	timeout := cfg.Timing.ElectionMax
	for at := timeout; at < div.at; at += d.between(time.Millisecond, timeout) {
		t.include(at, pick(d, faults...)(d, cfg))
	}
	t = t.before(div.at)

	for i, id := range div.majority {
		t.addAt(div.at, script.Free{Servers: sortedTarget(id)})
		t.addAt(div.at, script.Resume{Servers: sortedTarget(id)})
		t.addAt(div.at, script.Restart{Servers: sortedTarget(id)})
		for _, other := range div.majority[:i] {
			t.addAt(div.at, script.Mend{From: endpoint(id), To: endpoint(other)})
		}
		for c := range kv.ClientID(cfg.Clients) {
			t.addAt(div.at, script.Mend{From: endpoint(id), To: script.Endpoint{Client: c + 1}})
		}
	}
	return t
}

// bareQuorum cuts the first server's links so that its only quorum is with the next servers in div.servers, which
// include all the faulty ones. Given the order 4 5 1 2 3, S4 loses its links to S2 and S3, so it needs both S5 and S1.
func bareQuorum(d *dice, div *division) (t timeline) {
	ids := div.servers()
	for _, id := range ids[raft.Quorum(len(ids)):] {
		t.addAt(div.at, cutLink(d, endpoint(ids[0]), endpoint(id))...)
	}
	return t
}

// cutLink draws a one-way or two-way cut between a and b. It returns nil if they are the same.
func cutLink(d *dice, a, b script.Endpoint) []script.Action {
	if d.oneIn(2) {
		a, b = b, a
	}
	if a == b {
		return nil
	}
	return []script.Action{script.Cut{From: a, To: b, OneWay: d.oneIn(2)}}
}

// impairServer gives a server a fault, shortly before the links are cut.
func impairServer(d *dice, cfg *setup, id raft.ID, divisionAt time.Duration) (t timeline) {
	servers := only(id)
	at := divisionAt - cfg.upToTimeouts(d, 1)
	switch d.below(6) {
	case 0:
		t.addAt(at, pick[script.Action](d, script.Crash{Servers: servers}, script.Pause{Servers: servers}))
	case 1:
		t.addAt(at, script.SlowDisk{Servers: servers, Write: cfg.Latency.Max / 2})
	case 2, 3:
		t.addAt(at, script.Fill{Servers: servers})
	default: // it returns far behind, and cannot store the missing entries or the snapshot
		t.addAt(cfg.upToTimeouts(d, 1), script.Crash{Servers: servers})
		t.addAt(at, script.Fill{Servers: servers})
		t.addAt(at, script.Restart{Servers: servers})
	}
	return t
}
