package mitlab

import (
	"cmp"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/netsim/cluster/recording/tape"
)

// A run can have several Raft groups, as a sharded service does. They share one tape, on which a remark announces each
// change of the group. The judge and the visualizer need a tape for each group, with its own numbers of messages:
//
//	position   whole tape         group 0      group 1
//	0          Send (message 0)   Send (0)
//	1          remark: group 1
//	2          Send (message 1)                Send (0)
//	3          Deliver 1                       Deliver 0
//
// Here, the origins of group 1 are [2 3].

// group is the part of a tape that concerns one Raft group.
type group struct {
	name   string // the tester's name for its server 0, or ""
	events []tape.Event
	// origins has the position of each event on the whole tape, in ascending order. It is nil if events is the
	// whole tape, and then the two fields below are unused.
	origins  []int
	booted   bool // events has a Boot
	messages int  // the number of Sends in events
}

func isGroupRemark(e tape.Event) bool {
	return e.Kind == tape.Remark && strings.HasPrefix(e.Text, job.GroupRemark)
}

func (g *group) add(e tape.Event, origin int) {
	g.events = append(g.events, e)
	g.origins = append(g.origins, origin)
	g.booted = g.booted || e.Kind == tape.Boot
}

// countOnWholeTape returns the length of the shortest prefix of the whole tape that has n events of the group.
func (g *group) countOnWholeTape(n int) int {
	if g.origins == nil || n == 0 {
		return n
	}
	return g.origins[n-1] + 1
}

// localize changes a failed verdict on the whole tape so that it refers to the group's copies of the events. A line
// about an event of another group keeps its text, but loses its event.
func (g *group) localize(v *judge.Verdict, whole []tape.Event) {
	copies := map[*tape.Event]*tape.Event{}
	for i, origin := range g.origins {
		copies[&whole[origin]] = &g.events[i]
	}
	for i := range v.Failure.Finding.Lines {
		line := &v.Failure.Finding.Lines[i]
		line.Event = copies[line.Event]
	}
	v.EventsUntilFailure, _ = slices.BinarySearch(g.origins, v.EventsUntilFailure)
}

// splitGroups returns at least one group. It renumbers Message.Request in place, so that also changes in whole.
func splitGroups(whole []tape.Event, sharded bool) []*group {
	if !sharded && !slices.ContainsFunc(whole, isGroupRemark) {
		return []*group{{events: whole}}
	}

	current := new(group)
	groups := []*group{current}
	var numberInGroup []int // by the number of a message on the whole tape
	for position, e := range whole {
		ofClerk := e.Op != nil
		switch {
		case isGroupRemark(e): // N is the number of the group
			for len(groups) <= e.N {
				groups = append(groups, new(group))
			}
			current = groups[e.N]
			current.name = cmp.Or(current.name, strings.TrimPrefix(e.Text, job.GroupRemark))

		case ofClerk && !sharded: // clerks are then observed only in the first group
			groups[0].add(e, position)

		case e.Server == tape.None: // it concerns all groups so far
			for _, g := range groups {
				if !ofClerk || g.booted { // a recording has no clients before its servers
					g.add(e, position)
				}
			}

		case e.Kind == tape.Deliver: // N is the number of the message
			e.N = numberInGroup[e.N]
			current.add(e, position)

		case e.Kind == tape.Send:
			if m := e.Message; m.Request != tape.None {
				m.Request = numberInGroup[m.Request]
			}
			numberInGroup = append(numberInGroup, current.messages)
			current.messages++
			current.add(e, position)

		default:
			current.add(e, position)
		}
	}
	return groups
}
