package choices

import (
	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/widget"
)

// AddServer returns the action that adds a server to the cluster.
func (in In) AddServer() widget.Intent {
	if id := in.NextServer(); id != raft.None {
		return script.Add{Servers: Only(id)}
	}
	return widget.Say{Text: "There are as many servers as there can be."}
}

// AddLabel returns the label of the button for [In.AddServer].
func (in In) AddLabel() string {
	if id := in.NextServer(); id != raft.None {
		return "Add " + words.Name(id)
	}
	return "Add a server"
}

// NextServer returns the ID of the next server to join, or None if the cluster has its maximum
// size. It prefers an ID that no server has had, and reuses that of a removed server only after the highest one.
func (in In) NextServer() raft.ID {
	id := raft.ID(in.FirstServers)
	for i := range in.View.Servers {
		id = max(id, in.View.Servers[i].ID)
	}

	id++
	if id <= script.MaxServers {
		return id
	}
	for id = 1; id <= script.MaxServers; id++ {
		if in.View.Server(id) == nil {
			return id
		}
	}
	return raft.None
}

// memberItems returns the possible membership changes for a server.
func (in In) memberItems(s *cluster.ServerView) []widget.Item {
	name, t := words.Name(s.ID), Only(s.ID)
	remove := actionItem("Remove "+name+" from the cluster", noKey, script.Remove{Servers: t})
	switch {
	// The server exists, but the configuration does not contain it.
	case s.Standing == cluster.Outside:
		return []widget.Item{actionItem("Add "+name+" to the cluster", noKey, script.Add{Servers: t})}
	case s.Standing == cluster.Learner:
		return []widget.Item{actionItem("Promote "+name+" to a voter", noKey, script.Promote{Servers: t}), remove}
	// The last voter cannot be removed.
	case len(in.View.Config.Voters) > 1:
		return []widget.Item{remove}
	}
	return nil
}
