// Package exam tests exercise 0, a ready-made single-server node.
package exam

import (
	"fmt"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/exercises/lab"
)

// Exercise returns exercise 0: a node that is already complete.
func Exercise() lab.Exercise {
	return lab.Listed("00-hello", lab.Exercise{
		Judged: lab.Everything,
		Tests: []lab.Test{
			{
				Name: "leads-alone", Points: 1, Section: "§5.2", Config: singleServer,
				What: "the only server of a cluster becomes its leader",
				Play: lab.Steps(func(r *lab.T) {
					r.Elected(lab.Millis(500))
				}),
			},
			{
				Name: "answers", Points: 1, Section: "§5.3", Config: singleServer,
				What: "a client's Append is applied, and the client gets a reply",
				Play: lab.Steps(func(r *lab.T) {
					r.Elected(lab.Millis(500))
					for i := range 5 {
						r.Ask(1, lab.Millis(500), "append", fmt.Sprintf("x %d.", i))
					}
					r.Everywhere(0, "x", "0.1.2.3.4.")
				}),
			},
			{
				Name: "remembers", Points: 1, Section: "Figure 2", Config: singleServer,
				What: "a server recovers its state after a crash",
				Play: lab.Steps(func(r *lab.T) {
					r.Ask(1, lab.Millis(1000), "put", "x kept")
					term := r.Server(1).Raft.Term
					r.DoAll("crash s1", "restart s1")
					r.Elected(lab.Millis(500))
					if now := r.Server(1).Raft.Term; now <= term {
						r.Fatalf("s1 became the leader of term %d after a crash, but it had already led term %d. A server must recover its term from its disk, so that its next election has a later term", now, term)
					}
					r.Everywhere(lab.Millis(500), "x", "kept", raft.ID(1))
				}),
			},
			lab.Sound(1, singleServer, "append c1 x a", "append c1 x b", "append c1 x c", "append c1 x d", "crash s1", "restart s1"),
		},
	})
}

func singleServer(c *script.Config) { c.Servers, c.Clients = 1, 1 }
