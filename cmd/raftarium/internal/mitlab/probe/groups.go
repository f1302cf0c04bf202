package probe

import (
	"fmt"
	"reflect"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// A run can have several Raft groups, either in a sharded service or because a test starts one cluster after another.
// Each group numbers its servers from 0, so the probe also gives each server a global ID: group*tape.MaxServers + ID.
//
// The tape uses only the per-group IDs. A GroupRemark selects the group for the events that follow.

// raftGroup identifies a Raft group. Its number is its index in servers.groups.
type raftGroup struct {
	first address // server 0's address
	size  int
	// replaced means that the tester has created a new group with the same addresses and empty Persisters. Servers that
	// start later belong to the new group.
	replaced bool
}

func splitGlobalID(globalID int) (group, id int) {
	return globalID / tape.MaxServers, globalID % tape.MaxServers
}

// joinGroup returns a starting server's global ID. If the group is new, it registers it and grows servers.running. The
// caller holds mu.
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

// MakeGroup is the hook before the tester's MakeGroup. It marks any earlier group with the same gid as replaced. The
// parameters vary by year, so it finds the gid by type.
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
