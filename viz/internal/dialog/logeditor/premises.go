package logeditor

import (
	"slices"
	"strings"

	"raftarium/internal/sliceutil"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// A draft's premises say who leads, who is down and who is cut off. Versions of the draft share them, so the functions
// in this file return copies.

// hasPremises reports whether p says anything that a [script.Given] can't.
func hasPremises(p script.Premises) bool {
	return len(p.Leaders)+len(p.OldLeaders)+len(p.Down)+len(p.Partition) > 0
}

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

// withoutStates returns p without the states of the servers that match.
func withoutStates(p script.Premises, matches func(raft.ID) bool) script.Premises {
	keeps := func(id raft.ID) bool { return !matches(id) }
	p.Leaders = sliceutil.Filter(p.Leaders, keeps)
	p.OldLeaders = sliceutil.Filter(p.OldLeaders, keeps)
	p.Down = sliceutil.Filter(p.Down, keeps)
	return p
}

// withNextState returns p with a server's next state in the cycle of follower, crashed and leader.
func withNextState(p script.Premises, id raft.ID) script.Premises {
	next := withoutStates(p, func(other raft.ID) bool { return other == id })
	switch stateOf(p, id) {
	case "":
		next.Down = append(next.Down, id)
	case "crashed":
		next.Leaders = append(next.Leaders, id)
	}
	return next
}

// withStateFrom returns p with the state that the server has in from, where it's called name.
func withStateFrom(p script.Premises, id raft.ID, from script.Premises, name raft.ID) script.Premises {
	p = withoutStates(p, func(other raft.ID) bool { return other == id })
	if slices.Contains(from.Leaders, name) {
		p.Leaders = append(p.Leaders, id)
	}
	if slices.Contains(from.OldLeaders, name) {
		p.OldLeaders = append(p.OldLeaders, id)
	}
	if slices.Contains(from.Down, name) {
		p.Down = append(p.Down, id)
	}
	return p
}

// withinServers returns p without the servers beyond the first n.
func withinServers(p script.Premises, n int) script.Premises {
	p = withoutStates(p, func(id raft.ID) bool { return int(id) > n })
	groups := p.Partition
	p.Partition = nil
	for _, group := range groups {
		if group = sliceutil.Filter(group, func(id raft.ID) bool { return int(id) <= n }); len(group) > 0 {
			p.Partition = append(p.Partition, group)
		}
	}
	return p
}

// questionOf returns the scenario of a file with the logs g and the premises p.
func questionOf(g script.Given, p script.Premises) (*script.Scenario, error) {
	table := p.Table(g, len(g.Logs))
	if len(g.Logs) == 1 { // a single row would be a part of the default cluster
		table = "servers 1\n" + table
	}
	return script.Parse(strings.NewReader(table), "")
}

// originWithLeaders says whether Raft can produce the logs with the leaders in p.
func originWithLeaders(g script.Given, p script.Premises) script.Origin {
	sc, err := questionOf(g, p)
	if err != nil {
		return script.Origin{Reason: err.Error()}
	}
	origin, err := sc.Origin()
	if err != nil {
		return script.Origin{Reason: err.Error()}
	}
	return origin
}
