package inspector

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/viewtext"
)

// addMemberRows describes the latest configuration in s's log, which takes effect even before it's committed (section
// 6).
func addMemberRows(rows *table, s *cluster.ServerView) {
	c, t := &s.Raft.Config, rows.texts
	if len(c.Voters) == 0 { // the server has no configuration
		return
	}
	if text := membershipText(s); text != "" {
		rows.addColored("membership", text, warning)
	}
	rows.add("members", t.Begin().Config(c, "S").End())
	if s.Raft.ConfigIndex > 0 { // 0 means that no log entry has set the configuration
		t.Begin().Str("entry ").Num(uint64(s.Raft.ConfigIndex))
		if s.Raft.ConfigIndex > s.Raft.Commit {
			t.Str(", not known to be committed")
		}
		rows.add("since", t.End())
	}
}

// membershipText describes a server that isn't an ordinary voter, and returns "" for one that is.
func membershipText(s *cluster.ServerView) string {
	own := &s.Raft.Config
	switch {
	case s.Standing == cluster.Outside:
		return "not a member"
	case facts.IsLearner(s):
		return "learner: not a voter yet"
	case own.IsVoter(s.ID) && !slices.Contains(own.Voters, s.ID):
		return "a voter in the old configuration only"
	}
	return ""
}

// configOf returns the configuration in which s counts majorities, which is the latest one in its own log. For a server
// that has none, it returns the cluster's.
func configOf(v *cluster.View, s *cluster.ServerView) raft.Config {
	if len(s.Raft.Config.Voters) > 0 {
		return s.Raft.Config
	}
	if len(v.Config.Voters) > 0 {
		return v.Config
	}

	return raft.Config{Voters: v.ServersWhere(facts.HasVote)}
}

// writeVoterCount writes how many of c's voters pass a test: "2 of 5", or in joint consensus "old 1 of 3, new 3 of 5".
func writeVoterCount(t *viewtext.Builder, c *raft.Config, passes func(raft.ID) bool) {
	write := func(voters []raft.ID) {
		t.Num(uint64(facts.Count(voters, passes))).Str(" of ").Num(uint64(len(voters)))
	}
	if len(c.Outgoing) > 0 {
		t.Str("old ")
		write(c.Outgoing)
		t.Str(", new ")
	}
	write(c.Voters)
}
