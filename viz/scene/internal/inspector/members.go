package inspector

import (
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// describeConfig adds the rows about an entry with a configuration.
func (ins *inspector) describeConfig(data []byte) {
	c, err := raft.DecodeConfig(data)
	if err != nil {
		ins.addIn("configuration", "invalid", ins.Theme.Danger)
		return
	}
	t := &ins.Texts
	if len(c.Outgoing) > 0 {
		ins.add("C-old", t.Begin().Members(c.Outgoing, "S").End())
		ins.add("C-new", t.Begin().Members(c.Voters, "S").End())
	} else {
		ins.add("voters", t.Begin().Members(c.Voters, "S").End())
	}
	if len(c.Learners) > 0 {
		ins.add("learners", t.Begin().Members(c.Learners, "S").End())
	}
}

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
