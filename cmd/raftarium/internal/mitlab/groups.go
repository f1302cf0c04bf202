package mitlab

import (
	"cmp"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/netsim/cluster/recording/tape"
)

// A run can have several Raft groups, as in a sharded service. They share one tape, where a remark announces each
// switch between groups. The checkers and the visualizer need one tape per group, with its own message numbers:
//
//	position   whole tape         group 0      group 1
//	0          Send (message 0)   Send (0)
//	1          remark: group 1
//	2          Send (message 1)                Send (0)
//	3          Deliver 1                       Deliver 0
//
// Here, group 1's tapePositions are [2 3].

// group is the part of a tape that concerns one Raft group.
type group struct {
	name   string // the tester's name for its server 0, or ""
	events []tape.Event
	// tapePositions holds each event's position on the whole tape, in ascending order. If events is the whole tape,
	// tapePositions is nil and the two fields below are unused.
	tapePositions []int
	booted        bool // events contains a Boot
	messages      int  // the number of Sends in events
}

func isGroupRemark(e tape.Event) bool {
	return e.Kind == tape.Remark && strings.HasPrefix(e.Text, job.GroupRemark)
}

func (g *group) add(e tape.Event, position int) {
	g.events = append(g.events, e)
	g.tapePositions = append(g.tapePositions, position)
	g.booted = g.booted || e.Kind == tape.Boot
}

// countOnWholeTape returns the length of the shortest prefix of the whole tape that contains n of g's events.
func (g *group) countOnWholeTape(n int) int {
	if g.tapePositions == nil || n == 0 {
		return n
	}
	return g.tapePositions[n-1] + 1
}

// localize converts a failed verdict on the whole tape to refer to g's copies of the events. A line about another
// group's event keeps its text but loses its event.
func (g *group) localize(v *judge.Verdict, whole []tape.Event) {
	copies := map[*tape.Event]*tape.Event{}
	for i, position := range g.tapePositions {
		copies[&whole[position]] = &g.events[i]
	}
	for i := range v.Failure.Finding.Lines {
		line := &v.Failure.Finding.Lines[i]
		line.Event = copies[line.Event]
	}
	v.EventsUntilFailure, _ = slices.BinarySearch(g.tapePositions, v.EventsUntilFailure)
}

// splitGroups splits a tape into one or more groups. It renumbers Message.Request in place, which also modifies whole.
func splitGroups(whole []tape.Event, sharded bool) []*group {
	if !sharded && !slices.ContainsFunc(whole, isGroupRemark) {
		return []*group{{events: whole}}
	}

	current := new(group)
	groups := []*group{current}
	var numberInGroup []int // indexed by message number on the whole tape
	for position, e := range whole {
		isClerkEvent := e.Op != nil
		switch {
		case isGroupRemark(e): // N is the group number
			for len(groups) <= e.N {
				groups = append(groups, new(group))
			}
			current = groups[e.N]
			current.name = cmp.Or(current.name, strings.TrimPrefix(e.Text, job.GroupRemark))

		case isClerkEvent && !sharded: // without shards, only the first group's clerks are observed
			groups[0].add(e, position)

		case e.Server == tape.None: // applies to every group seen so far
			for _, g := range groups {
				if !isClerkEvent || g.booted { // in a recording, clients can't appear before servers
					g.add(e, position)
				}
			}

		case e.Kind == tape.Deliver: // N is the message number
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
