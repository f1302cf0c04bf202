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
	// Standing reflects the cluster's configuration, which may lag behind the server's own log. Don't warn about a
	// promoted learner, which is already a voter according to that log.
	if s.Standing != cluster.Voter && !facts.Promoted(s) {
		rows.addColored("membership", standingText(s.Standing), warning)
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

// standingText describes a server that isn't an ordinary voter.
func standingText(s cluster.Standing) string {
	switch s {
	case cluster.Learner:
		return "learner: not a voter yet"
	case cluster.Leaving:
		return "a voter in the old configuration only"
	case cluster.Outside:
		return "not a member"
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

	var config raft.Config
	for i := range v.Servers {
		if o := &v.Servers[i]; facts.HasVote(o) {
			config.Voters = append(config.Voters, o.ID)
		}
	}
	return config
}

// isVoter reports whether id is among c's old or new voters.
func isVoter(c *raft.Config, id raft.ID) bool {
	return slices.Contains(c.Voters, id) || slices.Contains(c.Outgoing, id)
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
