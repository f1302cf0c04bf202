package cluster

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// The "lose reply" action shows why a service needs sessions (§8): the cluster executes an operation, but the client
// never gets the result, so it retries. The action only drops a reply that would complete an operation, never a
// redirect or other refusal.
//
// If such a reply is in flight, the action drops it. Otherwise the action waits in system.repliesToLose, and
// World.loseReply drops the next one sent. The observer then tracks the retry; see LostReply.

func planLoseReply(_ *system, a script.LoseReply) (actionFunc, error) {
	return func(w *World) string {
		if reply, found := firstReplyInFlight(&w.system, a); found {
			w.obs.actsOnLink(reply.From, reply.To)
			w.sim.DropOnTheWay(reply.Payload)
			return fmt.Sprintf("%s's reply to %s will be lost", words.Name(raft.ID(reply.From)), words.Upper(script.EndpointAt(reply.To)))
		}

		w.repliesToLose = append(slices.Clip(w.repliesToLose), a) // a copy, because clones share the list
		if a.Client != 0 {
			return fmt.Sprintf("The next reply to C%d will be lost", a.Client)
		}
		return "The next reply will be lost"
	}, nil
}

// firstReplyInFlight returns the reply matching a that is due to arrive first.
func firstReplyInFlight(sys *system, a script.LoseReply) (first netsim.Flight, found bool) {
	for _, f := range sys.sim.InFlight(nil) {
		r, isReply := f.Payload.(*kv.Reply)
		if !isReply || f.Lost != netsim.NotLost || !matchesReply(sys.clients, a, r) {
			continue
		}
		if !found || f.Due < first.Due {
			first = f
			found = true
		}
	}
	return first, found
}

// matchesReply reports whether an action applies to a reply. An action without a client applies to all clients.
func matchesReply(clients clientList, a script.LoseReply, r *kv.Reply) bool {
	matchesClient := a.Client == 0 || a.Client == r.Client
	return matchesClient && clients.completedBy(r) != nil
}
