package choices

import (
	"cmp"
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/widget"
)

// Partition returns the effect of the button Partition. It cuts off the leader with a minority of
// the voters and one client that will ask it. All other servers and clients are the majority.
func (in In) Partition() widget.Intent {
	v := in.View
	if len(v.Servers) < 2 {
		return widget.Say{Text: "A partition needs at least two servers."}
	}

	client, asked := strandedClient(v, in.Leader())
	// Without a leader, the server that the client asks is cut off, and without clients the first server.
	minority := minorityOf(v, cmp.Or(in.Leader(), asked, v.Servers[0].ID), asked)
	var cutOff, rest []script.Endpoint
	add := func(e script.Endpoint, isCutOff bool) {
		if isCutOff {
			cutOff = append(cutOff, e)
		} else {
			rest = append(rest, e)
		}
	}
	for i := range v.Servers {
		add(script.Endpoint{Server: v.Servers[i].ID}, slices.Contains(minority, v.Servers[i].ID))
	}
	// The active clients have the IDs 1 to v.Active.
	for id := range kv.ClientID(v.Active) {
		add(script.Endpoint{Client: id + 1}, id+1 == client)
	}
	return script.Partition{Groups: [][]script.Endpoint{cutOff, rest}}
}

// strandedClient returns the client that stays with the leader, and the receiver of its next request.
// It prefers a client that asks the leader, then one that asks a server that is up, and then one that is idle. Both
// results are zero without clients.
func strandedClient(v *cluster.View, leader raft.ID) (client kv.ClientID, asked raft.ID) {
	best := -1
	for i := range v.Clients[:min(v.Active, len(v.Clients))] {
		c := &v.Clients[i]
		to := c.Server
		if v.Server(to) == nil { // the first request of the n-th client goes to the n-th server
			to = v.Servers[i%len(v.Servers)].ID
		}

		rank := 0 // each preference outweighs all later ones together
		if to == leader {
			rank += 4
		}
		if v.Server(to).Up {
			rank += 2
		}
		if !c.Busy {
			rank++
		}
		if rank > best {
			client = c.ID
			asked = to
			best = rank
		}
	}
	return client, asked
}

// minorityOf returns the largest minority of the voters that contains first. It prefers servers that
// do not run, so that the majority can elect a leader, and then asked, which redirects to first.
func minorityOf(v *cluster.View, first, asked raft.ID) []raft.ID {
	var stopped, redirects, others []raft.ID
	for i := range slices.Backward(v.Servers) {
		s := &v.Servers[i]
		if s.ID == first || !facts.HasVote(s) {
			continue
		}
		switch {
		case !s.Up || s.Paused:
			stopped = append(stopped, s.ID)
		case s.ID == asked:
			redirects = append(redirects, s.ID)
		default:
			others = append(others, s.ID)
		}
	}
	voters := slices.Concat([]raft.ID{first}, stopped, redirects, others)
	// One or two voters have no minority, so first is cut off alone.
	return voters[:max((len(voters)-1)/2, 1)]
}
