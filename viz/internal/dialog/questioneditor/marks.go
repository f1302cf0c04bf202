package questioneditor

import (
	"slices"
	"strings"

	"raftarium/internal/sliceutil"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// This file has the marks that a click in the picture sets. Its functions return copies, because the reading keeps the
// originals.

// stateOf returns a row's state, such as "crashed", or "" for a running follower.
func stateOf(p script.Premises, id raft.ID) string {
	var states []string
	if slices.Contains(p.Leaders, id) {
		states = append(states, "leader")
	}
	if slices.Contains(p.OldLeaders, id) {
		states = append(states, "old leader")
	}
	if slices.Contains(p.Down, id) {
		states = append(states, "crashed")
	}
	return strings.Join(states, ", ")
}

// withNextState returns p with a server's next state in the cycle of follower, crashed and leader.
func withNextState(p script.Premises, id raft.ID) script.Premises {
	state := stateOf(p, id)
	isOther := func(other raft.ID) bool { return other != id }
	p.Leaders = sliceutil.Filter(p.Leaders, isOther)
	p.OldLeaders = sliceutil.Filter(p.OldLeaders, isOther)
	p.Down = sliceutil.Filter(p.Down, isOther)
	switch state {
	case "":
		p.Down = append(p.Down, id)
	case "crashed":
		p.Leaders = append(p.Leaders, id)
	}
	return p
}

// withCommitToggled returns g with the given commit index, or with none if it already has that one.
func withCommitToggled(g script.Given, index raft.Index) script.Given {
	if g.Committed == index {
		index = 0
	}
	g.Committed = index
	return g
}
