package stall

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// This file describes leaders that have stepped down.

// turnover describes a cluster whose leaders keep stepping down.
func turnover(view *cluster.View, from netsim.Time, stepDowns []*leadership) Section {
	var events [raft.MaxServers + 1][]netsim.Record
	for _, l := range stepDowns {
		events[l.server] = append(events[l.server], l.endEvent)
	}

	var statements []statement
	for id := range events {
		st := statement{server: raft.ID(id)}
		triggers, counts := tally(events[id], trigger)
		for i, text := range triggers {
			st.add("stepped down %s %s", st.times(counts[i]), text)
		}
		statements = append(statements, st)
	}
	heading := fmt.Sprintf("Leaders have stepped down %s since %s", words.Times(len(stepDowns)), Time(from))
	return Section{Heading: heading, Rows: rows(view, statements)}
}

// pastLeader describes a leadership that has ended. named is the violation's server, or None.
func pastLeader(ev *evidence, l *leadership, named raft.ID) Section {
	from := ev.countFrom(l.from)
	if from >= l.to {
		from = max(l.from, ev.completeFrom)
	}
	heading := fmt.Sprintf("%s led term %d from %s to %s", words.Upper(l.server), l.term, Time(l.won), Time(l.to))
	if !l.commits {
		heading += ", and committed nothing"
	}
	s := ev.view.Server(l.server)
	if !isRunning(s) {
		return Section{Heading: heading}
	}
	followers := ev.otherVoters(s)
	if named != raft.None && named != s.ID && !slices.Contains(followers, named) {
		followers = append(followers, named) // it must be a learner or other non-voter
	}
	section := replication{ev, l, from}.section(followers)
	section.Heading = fmt.Sprintf("%s. It needs %s%s", heading, describeQuorum(ev.config(s)), repliesSince(from, l.won))
	return section
}
