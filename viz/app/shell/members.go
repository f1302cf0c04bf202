package shell

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// nextServer returns the ID of the next server to join, or None if the cluster has its maximum
// size.
func (m *model) nextServer() raft.ID {
	id := raft.ID(m.world.Config().Servers)
	for i := range m.view.Servers {
		id = max(id, m.view.Servers[i].ID)
	}
	if id++; id <= script.MaxServers {
		return id
	}
	for id = 1; id <= script.MaxServers; id++ {
		if m.server(id) == nil {
			return id
		}
	}
	return raft.None
}

// addServer adds a server to the cluster.
func addServer(m *model) intent {
	if id := m.nextServer(); id != raft.None {
		return act{Action: script.Add{Servers: only(id)}}
	}
	return Say{"There are as many servers as there can be."}
}

func addLabel(m *model) string {
	if id := m.nextServer(); id != raft.None {
		return "Add " + serverName(id)
	}
	return "Add a server"
}

// memberItems returns the possible membership changes for a server.
func (m *model) memberItems(s *cluster.ServerView) []menuItem {
	name, t := serverName(s.ID), only(s.ID)
	remove := do("Remove "+name+" from the cluster", "", script.Remove{Servers: t})
	switch {
	case s.Standing == cluster.Outside:
		return []menuItem{do("Add "+name+" to the cluster", "", script.Add{Servers: t})}
	case s.Standing == cluster.Learner:
		return []menuItem{do("Promote "+name+" to a voter", "", script.Promote{Servers: t}), remove}
	case len(m.view.Config.Voters) > 1:
		return []menuItem{remove}
	}
	return nil
}
