package exam

// The tests in this file each check one rule of the README.

import (
	"fmt"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// patient configures long election timeouts, so that a slow disk does not depose the leader.
var patient = lab.Settings("servers 3", "clients 1", "election 600ms..900ms")

// ownCopy gives the leader a slow disk and only one follower. A commit then needs the leader's copy.
func ownCopy(r *lab.T) {
	r.Ask(1, 2*soon, "put", "x a")
	r.Everywhere(soon, "x", "a")
	leader := r.Elected(soon)
	follower := r.Others(leader)[0]
	r.Do("isolate %v", r.Others(leader)[1])
	r.Do("disk %v 200ms", leader)
	r.Do("put c1 x b via %v", leader)
	r.Rule("A leader counts its own copy of an entry only when Saved has reported it").Always(lab.Millis(190), func() error {
		if r.Value(leader, "x") == "b" || r.Value(follower, "x") == "b" {
			return fmt.Errorf("a Put is applied, but of three disks at most that of %v has it", follower)
		}
		return nil
	})
	r.Do("disk %v 1ms", leader) // a server that saves more often than it must can then catch up
	r.Everywhere(soon, "x", "b", leader, follower)
}

func alone(r *lab.T) {
	counting := r.Rule("A single server is a majority by itself and gets no replies, so it counts its vote and its copies when Saved reports them")
	counting.Appends(soon, 0, 2)
	r.DoAll("crash s1", "restart s1")
	counting.Everywhere(soon, "x", lab.Numbers(2))

	// The second entry arrives during the write of the first. The checkers notice an early commit.
	r.Do("disk 20ms")
	r.Do("latency 1ms")
	r.Do("put c1 y a")
	r.Wait(lab.Millis(10))
	r.Do("put c2 y b")
	r.Rule("Saved reports only the saves up to its number, and an entry of a later save does not count yet").Answered(soon)
}

func restoresVote(r *lab.T) {
	p := spy.Restarted(r.Code.Raft, raft.HardState{Term: 5, Vote: 2}, nil)
	for _, reply := range spy.Sent[*raft.RequestVoteReply](p.Deliver(3, &raft.RequestVote{Term: 5}), 3) {
		if reply.Granted {
			p.Fatalf("a server starts from a disk with a vote for s2 in term 5, and then votes for s3 in term 5. Does it restore both the term and the vote from Start.State?")
		}
	}
}
