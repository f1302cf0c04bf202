package suite

import (
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// nowhere is the place of users who can reach no server.
const nowhere = raft.ID(^uint16(0))

// disconnect disconnects servers from all other servers and clients.
func (r *run) disconnect(ids ...raft.ID) {
	for _, id := range ids {
		r.off[id] = true
	}
	r.wire()
}

// connect reconnects servers with the connected ones.
func (r *run) connect(ids ...raft.ID) {
	for _, id := range ids {
		r.off[id] = false
	}
	r.wire()
}

// connectAll reconnects all servers and users.
func (r *run) connectAll() {
	clear(r.off[:])
	for _, u := range r.users {
		u.place = raft.None
	}
	r.wire()
}

// move connects users with a single disconnected server, or with nowhere. None reconnects them with
// the connected servers.
func (r *run) move(place raft.ID, users ...*user) {
	for _, u := range users {
		u.place = place
	}
	r.wire()
}

// wire applies the connections of the test to the network.
func (r *run) wire() {
	var connected, lost []script.Endpoint
	groups := [][]script.Endpoint{nil}
	for i := range r.test.Servers {
		id := raft.ID(i + 1)
		if !r.off[id] {
			connected = append(connected, script.Endpoint{Server: id})
			continue
		}
		alone := []script.Endpoint{{Server: id}}
		for _, u := range r.users {
			if u.place == id {
				alone = append(alone, script.Endpoint{Client: u.id})
			}
		}
		groups = append(groups, alone)
	}
	for _, u := range r.users {
		switch u.place {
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
		r.do(script.Heal{})
		return
	}
	r.do(script.Partition{Groups: groups})
}

// split separates some servers and their users from the other servers and the user outside.
func (r *run) split(servers []raft.ID, users []*user, outside *user) {
	rest, group := []script.Endpoint{{Client: outside.id}}, []script.Endpoint{}
	for _, u := range users {
		group = append(group, script.Endpoint{Client: u.id})
	}
	for _, id := range script.FirstServers(r.test.Servers) {
		if slices.Contains(servers, id) {
			group = append(group, script.Endpoint{Server: id})
		} else {
			rest = append(rest, script.Endpoint{Server: id})
		}
	}
	r.do(script.Partition{Groups: [][]script.Endpoint{rest, group}})
}

// crash crashes servers. restart starts them from their disks.
func (r *run) crash(ids ...raft.ID) {
	r.do(script.Crash{Servers: script.Target{IDs: ids}})
}

func (r *run) restart(ids ...raft.ID) {
	r.do(script.Restart{Servers: script.Target{IDs: ids}})
}

// reboot crashes servers and restarts them at once.
func (r *run) reboot(ids ...raft.ID) {
	r.crash(ids...)
	r.restart(ids...)
}

// after returns the server that is k places after another one, in a ring.
func (r *run) after(id raft.ID, k int) raft.ID {
	return raft.ID((int(id)-1+k)%r.test.Servers + 1)
}

// below returns a random number from 0 to n-1.
func (r *run) below(n int) int {
	r.draws++
	return int(netsim.Below(netsim.Draw(r.s.Config().Seed, domainChoice, r.draws, 0, 0), uint64(n)))
}

// randomServer returns a random server.
func (r *run) randomServer() raft.ID { return raft.ID(1 + r.below(r.test.Servers)) }

// upTo returns a random time shorter than d.
func (r *run) upTo(d time.Duration) time.Duration {
	return time.Duration(r.below(int(d/time.Microsecond))) * time.Microsecond
}
