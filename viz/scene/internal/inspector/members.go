package inspector

import (
	"raftarium/netsim/cluster"
	"raftarium/viz/scene/internal/facts"
)

// describeMembers adds the rows about the configuration of a server.
func (ins *inspector) describeMembers(s *cluster.ServerView) {
	c, t := &s.Raft.Config, &ins.Texts
	if len(c.Voters) == 0 {
		return
	}
	if s.Standing != cluster.Voter && !facts.Promoted(s) {
		ins.addIn("membership", standingWords(s.Standing), ins.Theme.Warning)
	}
	ins.add("members", t.Begin().Config(c, "S").End())
	if s.Raft.ConfigIndex > 0 {
		t.Begin().Str("entry ").Num(uint64(s.Raft.ConfigIndex))
		if s.Raft.ConfigIndex > s.Raft.Commit {
			t.Str(", commit unknown")
		}
		ins.add("since", t.End())
	}
}

func standingWords(s cluster.Standing) string {
	switch s {
	case cluster.Learner:
		return "learner: no vote yet"
	case cluster.Leaving:
		return "votes in C-old only"
	case cluster.Outside:
		return "not a member"
	}
	return ""
}
