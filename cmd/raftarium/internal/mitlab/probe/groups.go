package probe

import (
	"fmt"
	"reflect"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// A run can have several Raft groups: those of a sharded service, or the clusters that a test starts one
// after the other. Each group numbers its servers from 0. So within the probe, a server also has a global
// ID: the number of its group times tape.MaxServers, plus its ID.
//
// The tape has only the IDs. A GroupRemark selects the group of all following events.

// raftGroup identifies a Raft group. Its position in servers.groups is its number.
type raftGroup struct {
	first address // of its server 0
	size  int
	// replaced reports that the tester has made a new group with the same addresses, and with empty
	// Persisters. Servers that start later belong to the new group.
	replaced bool
}

// splitGlobalID returns the number of a server's group, and its ID within that group.
func splitGlobalID(globalID int) (group, id int) {
	return globalID / tape.MaxServers, globalID % tape.MaxServers
}

// joinGroup returns the global ID of a starting server. If its group is new, it adds the group, and
// makes room for it in servers.running. The caller holds mu.
func joinGroup(peers []*ClientEnd, id int) (globalID int) {
	if len(servers.groups) == 0 && thisJob.Sharded {
		recorder.group = tape.None // so that the first group also gets a remark with its name
	}

	group := raftGroup{first: peers[0].address(), size: len(peers)}
	number := slices.Index(servers.groups, group)
	if number < 0 {
		number = len(servers.groups)
		servers.groups = append(servers.groups, group)
		missing := number*tape.MaxServers + group.size - len(servers.running)
		servers.running = append(servers.running, make([]*incarnation, missing)...)
	}
	return number*tape.MaxServers + id
}

// groupRemark returns the event that selects a group on the tape. The caller holds mu.
func groupRemark(group int) tape.Event {
	text := fmt.Sprint(job.GroupRemark, servers.groups[group].first.name)
	return tape.Event{Kind: tape.Remark, Server: tape.None, N: group, Text: text}
}

// MakeGroup is the hook before the tester's method MakeGroup. It marks an earlier group with the same gid
// as replaced. The parameters differ between the years, so it finds the gid by its type.
func MakeGroup(args ...any) func(...any) {
	mu.Lock()
	defer mu.Unlock()
	for _, arg := range args {
		isGID := arg != nil && reflect.TypeOf(arg).Name() == "Tgid"
		if !isGID {
			continue
		}
		for i, group := range servers.groups {
			if group.first.name == fmt.Sprintf(job.FirstServer, arg) {
				servers.groups[i].replaced = true
			}
		}
	}
	return ignoreResults
}
