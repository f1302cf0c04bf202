package inspector

import (
	"raftarium/netsim/cluster"
	"raftarium/viz/internal/facts"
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
