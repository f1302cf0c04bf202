package suite

import (
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// persist1 implements [Persist1].
func persist1(r *run) {
	u := r.users[0]
	r.commit(u, 3)
	r.reboot(1, 2, 3)
	r.commit(u, 3)
	first := r.oneLeader()
	r.reboot(first)
	r.commit(u, 3)
	second := r.oneLeader()
	third := r.serverAfter(second, 1)
	for _, id := range []raft.ID{second, third} {
		r.disconnect(id)
		index := r.commit(u, 2)
		r.reboot(id)
		r.connect(id)
		r.awaitApplied(index, 3, commitTimeout)
	}
	r.commit(u, 3)
	r.healAndVerify()
}

// persist2 implements [Persist2].
func persist2(r *run) {
	u := r.users[0]
	for range 5 {
		r.commit(u, 5)
		leader := r.oneLeader()
		s := func(k int) raft.ID { return r.serverAfter(leader, k) }
		r.disconnect(s(1), s(2))
		r.commit(u, 3)
		r.disconnect(s(0), s(3), s(4))
		r.reboot(s(1), s(2))
		r.connect(s(1), s(2))
		r.wait(electionTimeout)
		r.reboot(s(3))
		r.connect(s(3))
		r.commit(u, 3)
		r.connect(s(4), s(0))
	}
	r.commit(u, 5)
	r.healAndVerify()
}

// persist3 implements [Persist3].
func persist3(r *run) {
	u := r.users[0]
	r.commit(u, 3)
	leader := r.oneLeader()
	partner, away := r.serverAfter(leader, 1), r.serverAfter(leader, 2)
	r.disconnect(away)
	r.commit(u, 2)
	r.crash(leader, partner)
	r.connect(away)
	r.restart(leader)
	r.commit(u, 2)
	r.restart(partner)
	r.commit(u, 3)
	r.healAndVerify()
}

// figure8 implements [Figure8].
func figure8(r *run) {
	r.startLoad()
	up := r.test.Servers
	for range 1000 {
		leader := raft.None
		if l := r.currentView().Leader(); l != nil {
			leader = l.ID
		}
		r.randomPause()
		if leader != raft.None && r.up(leader) {
			r.crash(leader)
			up--
		}
		if up < r.majority() {
			if id := r.randomServer(); !r.up(id) {
				r.restart(id)
				up++
			}
		}
	}
	r.healAndVerify()
}

// figure8Unreliable implements [Figure8Unreliable].
func figure8Unreliable(r *run) {
	r.startLoad()
	connected := r.test.Servers
	for i := range 1000 {
		if i == 200 {
			r.do(longReordering)
		}
		leader := raft.None
		if l := r.currentView().Leader(); l != nil && !r.off[l.ID] {
			leader = l.ID
		}
		r.randomPause()
		if leader != raft.None && r.below(2) == 0 {
			r.disconnect(leader)
			connected--
		}
		if connected < r.majority() {
			if id := r.randomServer(); r.off[id] {
				r.connect(id)
				connected++
			}
		}
	}
	// The course delays only replies, and keeps doing so. We also delay requests, so we stop here.
	r.do(script.Reorder{})
	r.healAndVerify()
}

// churn disconnects and crashes servers at random while users write.
func churn(r *run) {
	r.startLoad()
	for range 20 {
		if r.below(1000) < 200 {
			r.disconnect(r.randomServer())
		}
		if r.below(1000) < 500 {
			id := r.randomServer()
			if !r.up(id) {
				r.restart(id)
			}
			r.connect(id)
		}
		if r.below(1000) < 200 {
			if id := r.randomServer(); r.up(id) {
				r.crash(id)
			}
		}
		r.wait(electionTimeout * 7 / 10)
	}
	r.wait(electionTimeout)
	r.healAndVerify()
}

// unreliableAgree implements [UnreliableAgree].
func unreliableAgree(r *run) {
	for range 50 {
		for _, u := range r.users {
			u.startAppend("")
		}
		r.await(commitTimeout, r.users...)
	}
	r.healAndVerify()
}
