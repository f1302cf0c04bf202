package rows

import (
	"slices"

	"raftarium/cmd/internal/article"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// voterList is a set of voters that the cluster has had or has tried to get.
type voterList struct {
	voters []raft.ID
	since  netsim.Time
	term   raft.Term  // of the leader that has introduced it
	index  raft.Index // of its entry
}

// voterLists has the lists of a run, in the order in which they have come up.
type voterLists []voterList

// record adds the list of a view, if it is new.
func (lists *voterLists) record(v *cluster.View) {
	list := voterList{voters: slices.Clone(v.Config.Voters), since: v.Now}
	if leader := v.Leader(); leader != nil {
		list.term = leader.Raft.Term
		list.index = leader.Raft.ConfigIndex
	}

	// An earlier list also returns when a server wins that lacks the last change. Only a later entry makes it new again.
	known := *lists
	if n := len(known); n > 0 && list.index > known[n-1].index {
		known = known[n-1:]
	}
	isKnown := slices.ContainsFunc(known, func(l voterList) bool { return slices.Equal(l.voters, list.voters) })
	if len(list.voters) > 0 && !isKnown {
		*lists = append(*lists, list)
	}
}

// columns returns the voters before and after the last change, or the only list of a run without a change.
func (lists voterLists) columns() []column {
	n := len(lists)
	if n == 1 {
		return []column{{part: article.PartOldList, heading: label{detail: "voters"}, list: lists[0]}}
	}
	return []column{
		{part: article.PartOldList, heading: label{"old", "voters"}, list: lists[n-2]},
		{part: article.PartNewList, heading: label{"new", "voters"}, list: lists[n-1]},
	}
}

// inUse says by which lists of voters a server counts.
func (lists voterLists) inUse(s *cluster.ServerView) string {
	n := len(lists)
	usesOld := uses(&s.Raft.Config, lists[n-2])
	usesNew := uses(&s.Raft.Config, lists[n-1])
	switch {
	case usesOld && usesNew:
		return "uses both lists"
	case usesOld:
		return "uses old list"
	case usesNew:
		return "uses new list"
	}
	return ""
}

// uses reports whether a configuration needs a majority of a list.
func uses(config *raft.Config, list voterList) bool {
	return slices.Equal(config.Voters, list.voters) || slices.Equal(config.Outgoing, list.voters)
}
