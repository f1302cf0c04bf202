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
	booted   bool
	origins  []int // the position of each event on the tape of the run
	messages int
}

func isGroupRemark(e tape.Event) bool {
	return e.Kind == tape.Remark && strings.HasPrefix(e.Text, job.GroupRemark)
}

func (g *group) add(e tape.Event, origin int) {
	g.events, g.origins = append(g.events, e), append(g.origins, origin)
}

// origin returns the number of events on the tape of the run up to the first n events of the group.
func (g *group) origin(n int) int {
	if g.origins == nil || n == 0 {
		return n
	}
	return g.origins[n-1] + 1
}

// splitGroups returns a tape for each group. Events without a server go to all groups that exist.
func splitGroups(events []tape.Event, sharded bool) []*group {
	if !sharded && !slices.ContainsFunc(events, isGroupRemark) {
		return []*group{{events: events}}
	}
	g := new(group)
	groups := []*group{g}
	var numbers []int // of the messages, within their groups
	for i, e := range events {
		switch {
		case isGroupRemark(e):
			for len(groups) <= e.N {
				groups = append(groups, new(group))
			}
			g = groups[e.N]
			g.name = cmp.Or(g.name, strings.TrimPrefix(e.Text, job.GroupRemark))
			continue
		case e.Op != nil && !sharded: // clerks are observed only in the first cluster
			groups[0].add(e, i)
			continue
		case e.Server == tape.None:
			for _, each := range groups {
				if e.Op == nil || each.booted { // a recording has no clients before its servers
					each.add(e, i)
				}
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
		g.add(e, i)
		g.booted = g.booted || e.Kind == tape.Boot
	}
	return groups
}

// judgeGroups judges each group of a run. The outcome keeps the events of the group that fails
// first, or else those of the group with the most events. judgeGroups returns the number of events on
// the whole tape up to the failure.
func (o *outcome) judgeGroups(tolerated []string) (place int) {
	whole, groups := o.events, splitGroups(o.events, o.sharded)
	var all judge.Verdict
	shown := 0
	for i, g := range groups {
		v := judge.Check(g.events, !o.course && !o.service, o.reported, tolerated...)
		if o.service && !o.sharded {
			v.CheckService(g.events)
		}
		all.Judged, all.Unread, all.Warnings = union(all.Judged, v.Judged), union(all.Unread, v.Unread), append(all.Warnings, v.Warnings...)
		all.UnreadLog = cmp.Or(all.UnreadLog, v.UnreadLog)
		all.Warned = all.Warned || v.Warned
		if i == 0 || failsBefore(v.Failure, o.Failure) || !failsBefore(o.Failure, v.Failure) && len(g.events) > len(o.events) {
			shown, o.Verdict, o.events = i, v, g.events
		}
	}
	o.Warned = all.Warned
	if o.sharded {
		shown = o.judgeShards(whole, groups, shown)
		all.Judged, all.Warnings = union(all.Judged, o.Judged), append(all.Warnings, o.Warnings...)
	}
	if f := o.Failure; f != nil && o.service && (o.sharded || len(groups) == 1) && unfinished(f.Finding) {
		f.Finding.Lines = append(judge.Overdue(whole, f.At), f.Finding.Lines...)
	}
	o.groups, o.Judged, o.Unread, o.Warnings = len(groups), all.Judged, all.Unread, all.Warnings
	o.UnreadLog = all.UnreadLog
	if f := o.Failure; f != nil && len(groups) > 1 {
		where, name := "the recording shows ", groups[shown].name
		if f.Server != tape.None {
			where = "in "
		}
		line := fmt.Sprintf("Raft group %d of %d", shown+1, len(groups))
		if gid, ok := job.GID(name); ok && o.sharded {
			line = fmt.Sprint("group ", gid)
		}
		if name != "" {
			line += fmt.Sprintf(", whose S1 the tester calls %q", name)
		}
		f.Finding.Lines = append(f.Finding.Lines, job.Line{Text: where + line, NamesServer: name != ""})
	}
	return groups[shown].origin(o.EventsUntilFailure)
}

// judgeShards judges the operations on all groups, up to the failure of the shown one. It returns the
// group to show. The outcome gets only the warnings of this verdict.
func (o *outcome) judgeShards(whole []tape.Event, groups []*group, shown int) int {
	v := judge.Verdict{EventsUntilFailure: len(whole), Tolerance: o.Tolerance}
	if o.Failure != nil {
		v.EventsUntilFailure = groups[shown].origin(o.EventsUntilFailure)
	}
	v.CheckService(whole)
	v.Judged = slices.DeleteFunc(v.Judged, func(p string) bool { return p == job.Progress })
	o.Judged = v.Judged
	o.Warnings = v.Warnings
	o.Warned = v.Warned
	if v.Failure == nil {
		return shown
	}
	g, copies := groups[v.Group], map[*tape.Event]*tape.Event{}
	for i, origin := range g.origins {
		copies[&whole[origin]] = &g.events[i]
	}
	for i := range v.Failure.Finding.Lines {
		line := &v.Failure.Finding.Lines[i]
		line.Event = copies[line.Event]
	}
	v.EventsUntilFailure, _ = slices.BinarySearch(g.origins, v.EventsUntilFailure)
	o.Verdict, o.events = v, g.events
	return v.Group
}

// unfinished reports whether a limit of virtual time, processor time or events has ended a run.
func unfinished(f *job.Finding) bool {
	return f.Rule == job.CourseTest && !f.FromTest || f.Rule == job.TimeLimit || f.Rule == job.EventLimit
}

// failsBefore orders failures, which may be nil. At one instant, that of a server precedes that of the test.
func failsBefore(a, b *judge.Failure) bool {
	return a != nil && (b == nil || a.At < b.At || a.At == b.At && a.Server != tape.None && b.Server == tape.None)
}
