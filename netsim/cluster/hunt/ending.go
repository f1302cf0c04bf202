package hunt

import (
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// This file draws the recovery at the end of a long run, during which a healthy majority must make progress. Times are
// relative to the start of the recovery. Exams rely on these times as well as on the draws.

// ending is a complication during the recovery that a correct Raft overcomes.
type ending int

const (
	noDifficulty ending = iota
	onePossibleLeader
	abortedTransfer
	idleLeaderCrash
	splitVotes
	promotion // used after membership changes
)

// endings lists the random endings, repeated according to their weights. Exams rely on the order.
var endings = []ending{
	onePossibleLeader, onePossibleLeader, onePossibleLeader,
	abortedTransfer, abortedTransfer,
	idleLeaderCrash, idleLeaderCrash,
	splitVotes, splitVotes, splitVotes,
	noDifficulty, noDifficulty,
}

// needsAllServers reports whether the ending chooses its own faulty servers, or cannot know which servers
// are a majority.
func (e ending) needsAllServers() bool {
	return e == onePossibleLeader || e == abortedTransfer || e == promotion
}

// drawRecovery heals a random majority, and crashes, pauses or cuts off the other servers. It then adds
// an ending.
func drawRecovery(d *dice, cfg *setup, suspendedRules []string, membershipChanged bool) (t timeline) {
	order := cfg.shuffledServers(d)
	difficulty := pick(d, endings...)
	if membershipChanged {
		difficulty = promotion
	}
	minority := order[:d.below(cfg.largestMinority()+1)]
	if d.oneIn(3) || difficulty.needsAllServers() {
		minority = nil
	}
	slices.Sort(minority)

	t = repairEverything(cfg, suspendedRules)
	if len(minority) > 0 {
		servers := only(minority...)
		t.add(pick[script.Action](d, script.Crash{Servers: servers}, cutOff(cfg, minority), script.Pause{Servers: servers}))
	}

	switch difficulty {
	case onePossibleLeader:
		t.include(0, leaveOnePossibleLeader(d, cfg))
	case abortedTransfer: // the target is isolated, so the leader must abort the transfer
		if cfg.Servers > 1 {
			t.wait(500 * time.Millisecond) // there is a leader by then
			t.add(script.Transfer{To: order[0]}, script.Isolate{Servers: only(order[0])})
		}
	case idleLeaderCrash:
		t.include(0, crashIdleLeader(d, cfg, minority))
	case splitVotes:
		t.include(0, timeOutTogether(d, cfg, minority))
	case promotion:
		t.include(0, promoteNewcomers(cfg))
	}
	return t
}

// repairEverything ends all faults at the start of the recovery, and switches the optimisations on again.
func repairEverything(cfg *setup, suspendedRules []string) (t timeline) {
	t.add(
		script.Heal{}, script.Loss{}, script.Duplicate{}, script.Reorder{},
		// Progress needs election timeouts well above the latency (§5.6).
		script.Latency{Range: netsim.Range{Min: time.Millisecond, Max: 5 * time.Millisecond}},
		script.Disk{Write: cfg.Disk}, script.Free{Servers: all}, script.Clock{Servers: all},
		script.Resume{Servers: all}, script.Restart{Servers: all},
	)
	if len(suspendedRules) > 0 {
		t.add(script.With{Rules: suspendedRules})
	}
	return t
}

const oldLeaderLatency = 3 * time.Second

// delayLeaderAndRecover draws a recovery during which a deposed leader's messages are still arriving. Its timeline
// starts oldLeaderLatency before the recovery. If the recovery begins at 7s:
//
//	4s      the faults end early
//	4.01s   a server times out and becomes the old leader
//	4.06s   its messages start taking 3s, so the others soon elect a new leader
//	7s      the new leader crashes, and only the old leader's heartbeats arrive
func delayLeaderAndRecover(d *dice, cfg *setup, suspendedRules []string, membershipChanged bool) (t timeline) {
	// Unlike repairEverything, this leaves duplication, reordering and the suspended rules as they are.
	t.add(
		script.Heal{}, script.Loss{}, script.Disk{Write: cfg.Disk}, script.Free{Servers: all}, script.Clock{Servers: all},
		// This must differ from the recovery's latency, because only a change resets per-link latencies.
		script.Latency{Range: netsim.Range{Min: time.Millisecond, Max: 4 * time.Millisecond}},
		script.Resume{Servers: all}, script.Restart{Servers: all},
	)

	oldLeader := cfg.randomServer(d)
	t.addAt(10*time.Millisecond, script.Timeout{Servers: only(oldLeader)})
	t.addAt(60*time.Millisecond, cfg.latencyOf(oldLeader, netsim.Exactly(oldLeaderLatency))...)

	t.wait(oldLeaderLatency)
	t.include(t.now, repairEverything(cfg, suspendedRules))
	if cfg.Servers > 1 {
		t.add(script.Crash{Servers: currentLeader})
	}
	if membershipChanged {
		// Without this leader, a majority may need the server with the slow links. That
		// server receives delayed heartbeats for 3 s and rejects candidates until then.
		t.addAt(t.now+500*time.Millisecond, script.Restart{Servers: all})
	}
	return t
}

// timeOutTogether makes every server in the majority time out at once.
func timeOutTogether(d *dice, cfg *setup, minority []raft.ID) (t timeline) {
	majority := only(cfg.serversExcept(minority...)...)
	if d.oneIn(2) { // restart them first, because a leader has no election timer
		t.add(script.Crash{Servers: majority})
		t.add(script.Restart{Servers: majority})
	}
	t.addAt(time.Microsecond, script.Timeout{Servers: majority})
	return t
}

// leaveOnePossibleLeader leaves a majority in which only one server has the newest entries and can win. Its clock is
// slow. The others' failed elections must not keep resetting its timer.
func leaveOnePossibleLeader(d *dice, cfg *setup) (t timeline) {
	if cfg.Servers < 3 || cfg.readsByLease() {
		return t
	}
	oldLeader := cfg.randomServer(d)
	upToDate := cfg.serverAfter(oldLeader)

	// A leader is elected, and then replicates entries to only one follower.
	t.wait(10 * time.Millisecond)
	t.add(script.Timeout{Servers: only(oldLeader)})
	t.wait(60 * time.Millisecond)
	t.add(script.Isolate{Servers: only(oldLeader, upToDate)})

	// The leader and enough other servers crash to leave a bare majority.
	t.wait(d.between(10*time.Millisecond, 50*time.Millisecond))
	crashed := only(oldLeader)
	for id := upToDate; len(crashed.IDs) < cfg.largestMinority(); {
		id = cfg.serverAfter(id)
		crashed.IDs = append(crashed.IDs, id)
	}
	t.add(script.Crash{Servers: crashed})
	t.add(script.Heal{})
	t.add(script.Clock{Servers: only(upToDate), Drift: -netsim.Drift(netsim.Percent(30))})
	return t
}

// crashIdleLeader stops the workload and crashes the leader before its followers learn the last commit
// index. The next leader must commit those entries without new requests.
func crashIdleLeader(d *dice, cfg *setup, minority []raft.ID) (t timeline) {
	t.wait(2 * cfg.Timing.ElectionMax) // time enough for an election
	t.add(script.Load{Workload: script.NoWorkload})
	t.wait(d.between(0, cfg.Timing.Heartbeat))
	t.add(script.Crash{Servers: currentLeader})
	if len(minority)+1 > cfg.largestMinority() {
		// No majority would remain.
		t.wait(time.Millisecond)
		t.add(script.Restart{Servers: all})
		t.add(script.Resume{Servers: all})
		t.add(script.Heal{})
	}
	return t
}

// cutOff cuts servers off from all others and from the clients.
func cutOff(cfg *setup, minority []raft.ID) script.Action {
	others := endpoints(cfg.serversExcept(minority...))
	for id := range cfg.Clients {
		others = append(others, script.Endpoint{Client: kv.ClientID(id + 1)})
	}
	return script.Partition{Groups: [][]script.Endpoint{endpoints(minority), others}}
}
