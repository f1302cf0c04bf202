package hunt

import (
	"time"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// This file draws membership changes for long runs, which add and remove two extra servers called the newcomers. A
// server joins as a learner (Add) and then becomes a voter (Promote). The steps are drawn in advance, so some may not
// suit the actual configuration, and the run skips those.

// membershipFault adds, promotes or removes servers.
func membershipFault(d *dice, cfg *setup) (t timeline) {
	if cfg.readsByLease() || cfg.newcomers() == nil {
		return t
	}

	id := raft.ID(1 + d.below(cfg.Servers+2)) // an initial server or a newcomer
	switch d.below(3) {
	case 0: // one server joins
		t.add(script.Add{Servers: only(id)})
		t.add(script.Promote{Servers: only(id)})
	case 1: // both newcomers join, and all learners are promoted together
		t.add(script.Add{Servers: only(cfg.newcomers()...)})
		t.addAt(cfg.faultDuration(d), script.Promote{Servers: all})
	default: // one server leaves, and returns as a learner
		t.add(script.Remove{Servers: only(id), Joint: d.oneIn(2)})
		t.addAt(cfg.faultDuration(d), script.Add{Servers: only(id)})
	}
	return t
}

// changeDuringPartition is a sequence that changes the membership while the network is partitioned. Each of its four
// variants tempts a buggy Raft to use a majority of the wrong configuration. It requires five servers, and otherwise
// falls back to membershipFault.
func changeDuringPartition(d *dice, cfg *setup) (t timeline) {
	newcomers := cfg.newcomers()
	if cfg.Servers != 5 || newcomers == nil {
		t = membershipFault(d, cfg)
		t.wait(500 * time.Millisecond)
		return t
	}
	voters := cfg.shuffledServers(d)
	r := memberRoles{
		a: voters[0], b: voters[1], c: voters[2], d: voters[3], e: voters[4],
		f: newcomers[0], g: newcomers[1],
	}
	hop := cfg.hopTime()

	// Restore the initial configuration, which an earlier repetition may have changed.
	t.add(healAll...)
	t.wait(2 * hop)
	for _, id := range voters {
		t.add(script.Add{Servers: only(id)})
	}
	for _, id := range newcomers {
		t.add(script.Remove{Servers: only(id)})
	}
	t.wait(150 * time.Millisecond)
	t.add(script.Promote{Servers: all})
	t.wait(150 * time.Millisecond)

	// Make F and G learners, and A the leader.
	t.add(script.Add{Servers: only(newcomers...)})
	t.campaign(only(r.a))
	t.wait(100*time.Millisecond + 10*hop)

	variants := []func(*dice, time.Duration, memberRoles) timeline{promoteTwoAtOnce, removeTwoInTurn, crashDuringPromotion, changeInTwoTerms}
	variant := variants[d.below(len(variants))](d, hop, r)
	t.include(t.now, variant)

	t.wait(variant.now + 20*hop)
	t.add(script.Heal{}, script.Restart{Servers: all})
	t.wait(50 * time.Millisecond)
	return t
}

// memberRoles names the servers in changeDuringPartition's variants. Initially A to E are voters, A is the leader, and
// F and G are learners.
type memberRoles struct {
	a, b, c, d, e raft.ID
	f, g          raft.ID
}

// promoteTwoAtOnce promotes both learners together, so that old and new majorities need not overlap:
// A, B, F and G are four of the seven new voters, and C, D and E are three of the five old ones. Only joint
// consensus (§6) keeps the two sides from each having a leader.
func promoteTwoAtOnce(d *dice, hop time.Duration, r memberRoles) (t timeline) {
	t.add(partition([]raft.ID{r.a, r.b, r.f, r.g}, []raft.ID{r.c, r.d, r.e}))
	t.add(script.Promote{Servers: only(r.f, r.g)})

	t.wait(d.between(4*hop, 16*hop))
	t.add(script.Timeout{Servers: only(r.c, r.f)})
	return t
}

// removeTwoInTurn asks A to remove D and then E, while it reaches only B. If A begins the second change
// before the first is committed, A and B are a majority of the three remaining voters. C, D and E are still
// a majority of the five old ones.
func removeTwoInTurn(d *dice, hop time.Duration, r memberRoles) (t timeline) {
	t.add(partition([]raft.ID{r.a, r.b}, []raft.ID{r.c, r.d, r.e}, []raft.ID{r.f, r.g}))
	t.add(script.Remove{Servers: only(r.d)})
	t.wait(d.between(0, 4*hop))
	t.add(script.Remove{Servers: only(r.e)})

	t.wait(d.between(4*hop, 60*hop))
	t.add(script.Timeout{Servers: only(r.b, r.c)})
	return t
}

// crashDuringPromotion has A promote F and crash when only B has that entry. B then starts an election among B, C and
// D. They are a majority of the five old voters, but not of the six in B's log.
func crashDuringPromotion(d *dice, hop time.Duration, r memberRoles) (t timeline) {
	t.add(partition([]raft.ID{r.a, r.b}, []raft.ID{r.c, r.d, r.e}, []raft.ID{r.f, r.g}))
	t.add(script.Promote{Servers: only(r.f)})

	t.wait(d.between(hop, 4*hop))
	t.add(script.Crash{Servers: only(r.a)})
	t.add(partition([]raft.ID{r.b, r.c, r.d}, []raft.ID{r.a, r.e, r.f, r.g}))

	t.wait(hop)
	t.campaign(only(r.b))
	return t
}

// changeInTwoTerms asks two leaders for different changes to the same six voters: A promotes G, and its successor B
// removes A. Then A, E, F and G are four of A's seven voters, and B, C and D are three of B's five. To prevent this, a
// new leader must commit an entry of its own term before it begins a change.
func changeInTwoTerms(d *dice, hop time.Duration, r memberRoles) (t timeline) {
	t.add(script.Promote{Servers: only(r.f)})

	// A promotes G, and only G receives that entry.
	t.wait(12 * hop)
	t.add(partition([]raft.ID{r.a, r.g}, []raft.ID{r.b, r.c, r.d, r.e, r.f}))
	t.add(script.Promote{Servers: only(r.g)})

	// B takes over, and is asked at once to remove A.
	t.wait(4 * hop)
	t.add(script.Crash{Servers: only(r.a, r.g)})
	t.campaign(only(r.b))
	t.wait(d.between(2*hop, 3*hop)) // B is about to win; E and F must not get its entries
	t.add(partition([]raft.ID{r.b, r.c, r.d}, []raft.ID{r.e, r.f}))
	t.add(script.Remove{Servers: only(r.a)})
	t.addAt(t.now+hop, script.Remove{Servers: only(r.a)})

	// A returns, and asks the servers that have missed B's change for their votes.
	t.wait(6 * hop)
	t.add(script.Restart{Servers: only(r.a, r.g)})
	t.add(partition([]raft.ID{r.b, r.c, r.d}, []raft.ID{r.a, r.e, r.f, r.g}))
	t.add(script.Timeout{Servers: only(r.a)})
	t.wait(6 * hop)
	t.campaign(only(r.a))
	return t
}

// promoteNewcomers promotes the extra servers by joint consensus during the recovery, where the change
// must complete.
func promoteNewcomers(cfg *setup) (t timeline) {
	t.addAt(300*time.Millisecond, script.Add{Servers: only(cfg.newcomers()...)})
	t.addAt(600*time.Millisecond, script.Promote{Servers: only(cfg.newcomers()...), Joint: true})
	return t
}
