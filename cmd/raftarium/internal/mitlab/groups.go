package mitlab

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/netsim/cluster/recording/tape"
)

// group is one Raft cluster of a run. A sharded service has several.
type group struct {
	name     string // the tester's name for its server 0, or ""
	events   []tape.Event
	messages int
}

func isGroupRemark(e tape.Event) bool {
	return e.Kind == tape.Remark && strings.HasPrefix(e.Text, job.GroupRemark)
}

// splitGroups returns a tape for each group. Events without a server go to all groups that exist.
func splitGroups(events []tape.Event) []*group {
	if !slices.ContainsFunc(events, isGroupRemark) {
		return []*group{{events: events}}
	}
	g := new(group)
	groups := []*group{g}
	var numbers []int // of the messages, within their groups
	for _, e := range events {
		switch {
		case isGroupRemark(e):
			for len(groups) <= e.N {
				groups = append(groups, new(group))
			}
			g = groups[e.N]
			g.name = cmp.Or(g.name, strings.TrimPrefix(e.Text, job.GroupRemark))
			continue
		case e.Op != nil: // clerks are observed only in the first cluster
			groups[0].events = append(groups[0].events, e)
			continue
		case e.Server == tape.None:
			for _, each := range groups {
				each.events = append(each.events, e)
			}
			continue
		case e.Kind == tape.Deliver:
			e.N = numbers[e.N]
		case e.Kind == tape.Send:
			if m := e.Message; m.Request != tape.None {
				m.Request = numbers[m.Request]
			}
			numbers = append(numbers, g.messages)
			g.messages++
		}
		g.events = append(g.events, e)
	}
	return groups
}

// judgeGroups judges each group of a run. The outcome keeps the events of the group that fails
// first, or else those of the group with the most events.
func (o *outcome) judgeGroups() {
	groups := splitGroups(o.events)
	var all judge.Verdict
	shown := 0
	for i, g := range groups {
		v := judge.Check(g.events, !o.course && !o.service)
		if o.service {
			v.CheckService(g.events)
		}
		all.Judged, all.Unread, all.Warnings = union(all.Judged, v.Judged), union(all.Unread, v.Unread), append(all.Warnings, v.Warnings...)
		if i == 0 || failsBefore(v.Failure, o.Failure) || !failsBefore(o.Failure, v.Failure) && len(g.events) > len(o.events) {
			shown, o.Verdict, o.events = i, v, g.events
		}
	}
	o.groups, o.Judged, o.Unread, o.Warnings = len(groups), all.Judged, all.Unread, all.Warnings
	if f := o.Failure; f != nil && len(groups) > 1 {
		line := fmt.Sprintf("the recording shows Raft group %d of %d", shown+1, len(groups))
		if f.Server != tape.None {
			line = fmt.Sprintf("in Raft group %d of %d", shown+1, len(groups))
		}
		if name := groups[shown].name; name != "" {
			line += fmt.Sprintf(", whose S1 the tester calls %q", name)
		}
		f.Finding.Lines = append(f.Finding.Lines, line)
	}
}

// failsBefore orders failures, which may be nil. At one instant, that of a server precedes that of the test.
func failsBefore(a, b *tape.Event) bool {
	return a != nil && (b == nil || a.At < b.At || a.At == b.At && a.Server != tape.None && b.Server == tape.None)
}
