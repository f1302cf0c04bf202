package tests

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/kv/client"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/exercises/reference/service"
)

func TestClientsTryEveryServerWhateverTheHints(t *testing.T) {
	for name, impl := range map[string]kv.ClientImplementation{"built-in": client.Implementation(), "reference": service.Client()} {
		for seed := range uint64(slow.Count(30, 120)) {
			t.Run(fmt.Sprintf("%s client, seed %d", name, seed), func(t *testing.T) {
				random := rand.New(rand.NewPCG(seed, 1))
				servers := script.FirstServers(2 + random.IntN(8))
				// Each server always gives the same reply. OK stands for no reply.
				replies := map[raft.ID]kv.Reply{}
				for _, id := range servers {
					status := []kv.Status{kv.OK, kv.NotLeader, kv.NotLeader, kv.Lost, kv.Busy}[random.IntN(5)]
					replies[id] = kv.Reply{Client: 1, Seq: 1, Status: status, Leader: raft.ID(random.IntN(len(servers) + 1))}
				}
				var out kv.ClientEffects
				c := impl.New()
				c.Step(&kv.ClientStart{ID: 1, Servers: servers, Timing: kv.DefaultClientTiming}, &out)
				c.Step(&kv.Invoke{Op: kv.Op{Kind: kv.Get, Key: "x"}}, &out)
				last, bound := map[raft.ID]int{}, 16*len(servers)
				for request := range 3 * bound {
					to := out.Sends[0].To
					last[to] = request
					for _, id := range servers {
						if request-last[id] > bound {
							t.Fatalf("none of %d requests in a row went to %v, want at least one; each server's fixed reply (%v means none): %+v", bound, id, kv.OK, replies)
						}
					}
					out.Reset()
					if r := replies[to]; r.Status != kv.OK {
						c.Step(&kv.ClientDeliver{From: to, Reply: &r}, &out)
					}
					if len(out.Sends) == 0 {
						c.Step(&kv.ClientTimerFired{}, &out)
					}
				}
			})
		}
	}
}
