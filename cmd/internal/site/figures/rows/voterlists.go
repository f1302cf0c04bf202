package rows

import (
	"slices"

	"raftarium/cmd/internal/article"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// voterList is a set of voters that the cluster has used or tried to switch to.
type voterList struct {
	voters []raft.ID
	since  netsim.Time
	term   raft.Term  // term of the leader that introduced it
	index  raft.Index // index of its configuration entry
}

// voterLists holds a run's voter lists in order of appearance.
type voterLists []voterList

// record appends v's voter list if it's new.
func (lists *voterLists) record(v *cluster.View) {
	list := voterList{voters: slices.Clone(v.Config.Voters), since: v.Now}
	if leader := v.Leader(); leader != nil {
		list.term = leader.Raft.Term
		list.index = leader.Raft.ConfigIndex
	}

	// An old list can reappear just because the new leader lacks the last change. Count it as new only if it comes from
	// a later entry.
	known := *lists
	if n := len(known); n > 0 && list.index > known[n-1].index {
		known = known[n-1:]
	}
	isKnown := slices.ContainsFunc(known, func(l voterList) bool { return slices.Equal(l.voters, list.voters) })
	if len(list.voters) > 0 && !isKnown {
		*lists = append(*lists, list)
	}
}

// columns returns columns for the voters before and after the last change, or a single column if there was no change.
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

// inUse describes which voter lists s is using.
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

// uses reports whether config requires a majority of list.
func uses(config *raft.Config, list voterList) bool {
	return slices.Equal(config.Voters, list.voters) || slices.Equal(config.Outgoing, list.voters)
}
