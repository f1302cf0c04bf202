package scene

import (
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// Turn is the position of a server on the ring, as a fraction of the ring, clockwise from 12
// o'clock.
type Turn struct {
	ID raft.ID
	At float32
}

// turn returns the position of a server: the one in the options, or else its even share.
func (o *Options) turn(id raft.ID, even float32) float32 {
	for i := range o.Ring {
		if o.Ring[i].ID == id {
			return o.Ring[i].At
		}
	}
	return even
}

// The stage shows the membership (section 6; dissertation, chapter 4) in three ways. Learners and
// servers outside the cluster have smaller discs. Joint consensus has two outlines. The line at the
// foot of the stage counts both majorities.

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

// withoutVote draws the open disc of a server without a vote. A learner has a plus.
func (st *stage) withoutVote(g *Geometry, s *cluster.ServerView, c draw.Point, r float32) {
	th := st.theme
	w := max(r*0.05, 1.5)
	if s.Standing == cluster.Outside {
		st.List.DashedCircle(c, r-w, th.Background, th.Dim, w, r*0.12, r*0.12)
		return
	}
	st.List.Circle(c, r-w, th.Background, st.ink(th.Term(s.Raft.Term)), w)
	at, b := draw.Point{X: c.X + r*0.78, Y: c.Y - r*0.78}, max(r*0.26, 5)
	st.List.Circle(at, b, th.Background, th.Text, 1.25)
	k := b * 0.55
	st.List.Line(th.Text, 1.5, draw.Point{X: at.X - k, Y: at.Y}, draw.Point{X: at.X + k, Y: at.Y})
	st.List.Line(th.Text, 1.5, draw.Point{X: at.X, Y: at.Y - k}, draw.Point{X: at.X, Y: at.Y + k})
}

// counted counts the given servers that can reach a quorum, and those that run.
func (st *stage) counted(ids []raft.ID) (can, up int) {
	for _, id := range ids {
		if s := st.View.Server(id); s != nil {
			if s.InQuorum {
				can++
			}
			if s.Up && !s.Paused {
				up++
			}
		}
	}
	return can, up
}

// jointLine lists the servers that can form both majorities now.
func (st *stage) jointLine() string {
	c := &st.View.Config
	oldCan, oldUp := st.counted(c.Outgoing)
	newCan, newUp := st.counted(c.Voters)
	t := st.texts.begin()
	tail := ""
	if oldCan == 0 && newCan == 0 {
		t.str("no joint quorum: ")
		oldCan, newCan, tail = oldUp, newUp, " up"
	} else {
		t.str("joint consensus: ")
	}
	of := func(name string, n, all int) { t.str(name).num(uint64(n)).str(" of ").num(uint64(all)).str(tail) }
	of("C-old ", oldCan, len(c.Outgoing))
	of(" and C-new ", newCan, len(c.Voters))
	if tail != "" {
		t.str(", ").num(uint64(raft.Quorum(len(c.Outgoing)))).str(" and ").num(uint64(raft.Quorum(len(c.Voters)))).str(" needed")
	}
	return t.end()
}

// jointHalos outlines the old and the new configuration. Each outline contains the servers that can
// reach a quorum.
func (st *stage) jointHalos(g *Geometry) {
	st.outline(g, st.View.Config.Outgoing, g.Radius+max(g.Radius*0.46, 8), func(p ...draw.Point) {
		st.List.DashedLine(st.theme.Dim, 1.5, 6, 5, p...) // not the colour of a term
	})
	st.outline(g, st.View.Config.Voters, g.Radius+max(g.Radius*0.3, 5), func(p ...draw.Point) {
		st.List.Polygon(st.theme.OK.Fade(0.05), p[:len(p)-1]...)
		st.List.Line(st.theme.OK.Fade(faintOK), 1.5, p...)
	})
}

// outline draws a line around the given servers that can reach a quorum.
func (st *stage) outline(g *Geometry, ids []raft.ID, d float32, paint func(...draw.Point)) {
	st.mem.points = st.mem.points[:0]
	for _, id := range ids {
		if sv := st.View.Server(id); sv != nil && sv.InQuorum {
			p, _ := g.ServerPos(id)
			st.mem.points = append(st.mem.points, p)
		}
	}
	if len(st.mem.points) == 0 {
		return
	}
	st.mem.more = hull(st.mem.more[:0], st.mem.points)
	st.mem.points = round(st.mem.points[:0], st.mem.more, d)
	st.mem.points = append(st.mem.points, st.mem.points[0])
	paint(st.mem.points...)
	st.keep(st.mem.points...)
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
