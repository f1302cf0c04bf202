package probe

import (
	"fmt"
	"reflect"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// A sharded service has several Raft groups. Within the probe, a server has a member number: its
// group times tape.MaxServers, plus its id. On the tape it has its id, and a remark marks each
// change of the group.

type raftGroup struct {
	first address // of its server 0
	size  int
	// replaced reports that the tester has made a new group with its names, and with empty Persisters.
	replaced bool
}

// These variables are guarded by mu.
var (
	groups      []raftGroup
	groupOnTape int
)

// joinGroup returns the member number of a server, and makes room for it in current.
func joinGroup(peers []*ClientEnd, id int) int {
	g := raftGroup{first: peers[0].address(), size: len(peers)}
	if len(groups) == 0 && thisJob.Sharded {
		groupOnTape = tape.None // so that the tape also has the name of the first group
	}
	if !slices.Contains(groups, g) {
		current = append(current, make([]*incarnation, len(groups)*tape.MaxServers+g.size-len(current))...)
		groups = append(groups, g)
	}
	return slices.Index(groups, g)*tape.MaxServers + id
}

// MakeGroup is called before the tester's method with this name, whose parameters differ between the years.
func MakeGroup(args ...any) func(...any) {
	defer locked()()
	for _, a := range args {
		if t := reflect.TypeOf(a); t == nil || t.Name() != "Tgid" {
			continue
		}
		for i, g := range groups {
			if g.first.name == fmt.Sprintf(job.FirstServer, a) {
				groups[i].replaced = true
			}
		}
	}
	return ignoreResults
}

// selectGroup prepares the tape for an event of a member, and returns its id. None stays None.
func selectGroup(member int) (id int) {
	if g := member / tape.MaxServers; member != tape.None && g != groupOnTape {
		groupOnTape = g
		emit(tape.Event{Kind: tape.Remark, Server: tape.None, N: g, Text: fmt.Sprint(job.GroupRemark, groups[g].first.name)})
	}
	return member % tape.MaxServers
}
