package scene

import (
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// The stage shows the membership (section 6; dissertation, chapter 4). Learners and servers outside
// the cluster have smaller discs. In joint consensus, a server of only one configuration has a tag.

// smaller is the relative size of the disc of a server without a vote.
const smaller = 0.8

// inJoint reports whether the cluster is in joint consensus.
func inJoint(v *cluster.View) bool { return len(v.Config.Outgoing) > 0 }

// hasVote reports whether a server counts for a majority.
func hasVote(s *cluster.ServerView) bool {
	return s.Standing == cluster.Voter || s.Standing == cluster.Leaving
}

// promoted reports whether a server is a voter by its own log, but a learner in the cluster's
// configuration. It acts on its own (section 6).
func promoted(s *cluster.ServerView) bool {
	return s.Standing == cluster.Learner && contains(s.Raft.Config.Voters, s.ID)
}

// standingLabel returns the label for a server's membership, or "" for a normal voter.
func (st *stage) standingLabel(s *cluster.ServerView) string {
	switch {
	case !s.Up:
		return ""
	case promoted(s):
		if old := s.Raft.Config.Outgoing; len(old) > 0 && !contains(old, s.ID) {
			return "C-new only"
		}
	case s.Standing == cluster.Learner:
		return "learner"
	case s.Standing == cluster.Outside:
		return "not a member"
	case s.Standing == cluster.Leaving:
		return "C-old only"
	case inJoint(st.View) && !contains(st.View.Config.Outgoing, s.ID):
		return "C-new only"
	}
	return ""
}

func contains(ids []raft.ID, id raft.ID) bool {
	for _, x := range ids {
		if x == id {
			return true
		}
	}
	return false
}

// members writes a list of servers in short form, with a prefix before each number: "S1–S3 S5".
func (t *texts) members(ids []raft.ID, prefix string) *texts {
	for i := 0; i < len(ids); {
		j := i
		for j+1 < len(ids) && ids[j+1] == ids[j]+1 {
			j++
		}
		if i > 0 {
			t.str(" ")
		}
		t.str(prefix).num(uint64(ids[i]))
		if j > i {
			if j == i+1 {
				t.str(" ")
			} else {
				t.str("–")
			}
			t.str(prefix).num(uint64(ids[j]))
		}
		i = j + 1
	}
	return t
}

// config writes a configuration in short form: "S1–S3 +S4". In joint consensus it writes both:
// "S1–S5 & S1–S3".
func (t *texts) config(c *raft.Config, prefix string) *texts {
	if len(c.Outgoing) > 0 {
		t.members(c.Outgoing, prefix).str(" & ")
	}
	t.members(c.Voters, prefix)
	if len(c.Learners) > 0 {
		t.str(" +").members(c.Learners, prefix)
	}
	return t
}

// configCell returns the text of a cell with a configuration: the number of voters, "5 voters", with
// the number of learners, "3 voters +2". In joint consensus it has both halves, "3&5 voters".
func configCell(data []byte) string {
	c, err := raft.DecodeConfig(data)
	if err != nil {
		return "?"
	}
	var t texts
	t.begin()
	if n := len(c.Outgoing); n > 0 {
		t.num(uint64(n)).str("&")
	}
	t.plural(len(c.Voters), "voter", "voters")
	if n := len(c.Learners); n > 0 {
		t.str(" +").num(uint64(n))
	}
	return strings.Clone(t.end())
}

// configWords lists the members of a configuration: "configuration of S1–S3 +S4".
func (t *texts) configWords(data []byte) string {
	c, err := raft.DecodeConfig(data)
	if err != nil {
		return "an invalid configuration"
	}
	return t.begin().str("configuration of ").config(&c, "S").end()
}

// describeConfig adds the inspector's rows about an entry with a configuration.
func (ins *inspector) describeConfig(data []byte) {
	c, err := raft.DecodeConfig(data)
	if err != nil {
		ins.addIn("configuration", "invalid", ins.theme.Danger)
		return
	}
	t := &ins.texts
	if len(c.Outgoing) > 0 {
		ins.add("C-old", t.begin().members(c.Outgoing, "S").end())
		ins.add("C-new", t.begin().members(c.Voters, "S").end())
	} else {
		ins.add("voters", t.begin().members(c.Voters, "S").end())
	}
	if len(c.Learners) > 0 {
		ins.add("learners", t.begin().members(c.Learners, "S").end())
	}
}

// describeMembers adds the inspector's rows about the configuration of a server.
func (ins *inspector) describeMembers(s *cluster.ServerView) {
	c, t := &s.Raft.Config, &ins.texts
	if len(c.Voters) == 0 {
		return
	}
	if s.Standing != cluster.Voter && !promoted(s) {
		ins.addIn("membership", map[cluster.Standing]string{
			cluster.Learner: "learner: no vote yet", cluster.Leaving: "votes in C-old only", cluster.Outside: "not a member",
		}[s.Standing], ins.theme.Warning)
	}
	ins.add("members", t.begin().config(c, "S").end())
	if s.Raft.ConfigIndex > 0 {
		t.begin().str("entry ").num(uint64(s.Raft.ConfigIndex))
		if s.Raft.ConfigIndex > s.Raft.Commit {
			t.str(", not committed")
		}
		ins.add("since", t.end())
	}
}

// electors returns the number of voters in a server's configuration.
func (ins *inspector) electors(r *raft.Status) int {
	if n := len(r.Config.Voters); n > 0 {
		return n
	}
	return len(ins.View.Servers)
}
