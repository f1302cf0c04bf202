package suite

import (
	"slices"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// nowhere is the attachedTo value for users that can reach no server.
const nowhere = raft.ID(^uint16(0))

// disconnected is the set of servers that a test has disconnected, indexed by ID.
type disconnected [script.MaxServers + 1]bool

// action returns the action that isolates these servers and connects each user according to attachedTo.
func (off *disconnected) action(servers int, users []*user) script.Action {
	var connected, lost []script.Endpoint
	groups := [][]script.Endpoint{nil}
	for i := range servers {
		id := raft.ID(i + 1)
		if !off[id] {
			connected = append(connected, script.Endpoint{Server: id})
			continue
		}
		alone := []script.Endpoint{{Server: id}}
		for _, u := range users {
			if u.attachedTo == id {
				alone = append(alone, script.Endpoint{Client: u.id})
			}
		}
		groups = append(groups, alone)
	}
	for _, u := range users {
		switch u.attachedTo {
		case raft.None:
			connected = append(connected, script.Endpoint{Client: u.id})
		case nowhere:
			lost = append(lost, script.Endpoint{Client: u.id})
		}
	}
	groups[0] = connected
	if len(lost) > 0 {
		groups = append(groups, lost)
	}
	groups = slices.DeleteFunc(groups, func(g []script.Endpoint) bool { return len(g) == 0 })
	if len(groups) == 1 {
		return script.Heal{}
	}
	return script.Partition{Groups: groups}
}
