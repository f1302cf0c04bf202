package stage

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/words"
)

// majority says whether a side has a majority.
type majority struct {
	heading string // "Minority: 2 of 5"
	verdict string // "Minority:"
	count   string // "2 of 5"
	commits bool   // the side can commit
}

// majorityOf counts the voters on a side, by the configuration in its most up-to-date log: during a membership
// change, the sides may know different ones (section 6). The view knows nothing about the links of a side in a
// preview, so only its count decides.
func (st *stage) majorityOf(d *side, preview bool) majority {
	config := &st.newestLog(d).Raft.Config
	if len(config.Voters) == 0 {
		config = &st.View.Config
	}
	voters := st.tally(d, config.Voters)
	connected := preview || st.hasQuorum(d)
	m := majority{commits: connected && voters.majority()}

	t := st.Texts.Begin()
	m.verdict = "No majority:"
	switch {
	case len(config.Outgoing) > 0:
		old := st.tally(d, config.Outgoing)
		old.write(t.Str("C-old ")).Str(", C-new ")
		m.commits = m.commits && old.majority()
		if m.commits {
			m.verdict = "Both majorities:"
		}
	case m.commits:
		m.verdict = "Majority:"
	case voters.majority(): // cuts within the side
		m.verdict = "No connected majority:"
	case 2*voters.here < voters.all:
		m.verdict = "Minority:"
	}
	m.count = voters.write(t).End()
	m.heading = t.Begin().Str(m.verdict).Str(" ").Str(m.count).End()
	return m
}

// hasQuorum reports whether a server of a side reaches a quorum.
func (st *stage) hasQuorum(d *side) bool {
	for i := range st.View.Servers {
		if s := &st.View.Servers[i]; d.set.has(s.ID) && s.Quorum {
			return true
		}
	}
	return false
}

// newestLog returns the server with the most up-to-date log on a side (section 5.4.1).
func (st *stage) newestLog(d *side) (newest *cluster.ServerView) {
	for i := range st.View.Servers {
		s := &st.View.Servers[i]
		if !d.set.has(s.ID) {
			continue
		}
		if newest == nil || facts.CompareLogs(s, newest) > 0 {
			newest = s
		}
	}
	return newest
}

// tally counts the voters of a configuration: all, those on a side, and those of them that run.
type tally struct{ all, here, up int }

func (c tally) majority() bool { return c.up >= raft.Quorum(c.all) }

// write writes "2 of 5", or "2 of 5 up" if the side has voters that do not run.
func (c tally) write(t *words.Builder) *words.Builder {
	t.Num(uint64(c.up)).Str(" of ").Num(uint64(c.all))
	if c.up < c.here {
		t.Str(" up")
	}
	return t
}

// tally counts voters on a side. Without a list of voters, it counts all servers with a vote.
func (st *stage) tally(d *side, voters []raft.ID) (c tally) {
	for i := range st.View.Servers {
		s := &st.View.Servers[i]
		votes := slices.Contains(voters, s.ID)
		if len(voters) == 0 {
			votes = facts.HasVote(s)
		}
		if !votes {
			continue
		}
		c.all++
		if d.set.has(s.ID) {
			c.here++
			if facts.IsRunning(s) {
				c.up++
			}
		}
	}
	c.all = max(c.all, len(voters)) // a voter may have left the stage
	return c
}
