package stage

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/viewtext"
)

// Each side's heading, such as "Minority: 2 of 5", says whether it can commit. That requires a majority of the voters
// to be running on that side and able to reach each other. In joint consensus, it requires majorities of both the old
// and new voters (section 6).

// majority says whether a side has a majority.
type majority struct {
	heading   string // "Minority: 2 of 5"
	title     string // "Minority:"
	count     string // "2 of 5"
	canCommit bool   // a majority (both, in joint consensus) is running and connected
}

// majorityOf counts the voters on a side. It uses the configuration from the side's most up-to-date log, because sides
// can disagree during a membership change. preview means that the side would only exist after the dragged server is
// dropped. The view can't know its connectivity yet, so only the count matters.
func majorityOf(t *viewtext.Builder, v *cluster.View, side script.ServerSet, preview bool) majority {
	config := &mostUpToDate(v, side).Raft.Config
	if len(config.Voters) == 0 { // that server knows no configuration
		config = &v.Config
	}
	voters := countVoters(v, side, config.Voters)
	connected := preview || hasQuorum(v, side)
	m := majority{canCommit: connected && voters.isMajority()}

	// Build the count in t. In joint consensus, the switch writes its first half ("old 2 of 3, new "), so nothing may
	// call t.Begin until it's complete.
	t.Begin()
	m.title = "No majority:" // for exactly half of the voters, or too few running
	switch {
	case len(config.Outgoing) > 0:
		old := countVoters(v, side, config.Outgoing)
		old.write(t.Str("old ")).Str(", new ")
		m.canCommit = m.canCommit && old.isMajority()
		if m.canCommit {
			m.title = "Both majorities:"
		}
	case m.canCommit:
		m.title = "Majority:"
	case voters.isMajority(): // enough voters are running, but cut links within the side separate them
		m.title = "No connected majority:"
	case 2*voters.onSide < voters.all:
		m.title = "Minority:"
	}

	m.count = voters.write(t).End()
	m.heading = t.Begin().Str(m.title).Str(" ").Str(m.count).End()
	return m
}

// hasQuorum reports whether any server on side has two-way links to a majority of its configuration. Counting isn't
// enough, because an indirect chain of links is all it takes to share a side.
func hasQuorum(v *cluster.View, side script.ServerSet) bool {
	return slices.ContainsFunc(v.Servers, func(s cluster.ServerView) bool { return side.Has(s.ID) && s.Quorum })
}

// mostUpToDate returns the server with the most up-to-date log on a side (section 5.4.1). The side must not be empty.
func mostUpToDate(v *cluster.View, side script.ServerSet) (newest *cluster.ServerView) {
	for i := range v.Servers {
		s := &v.Servers[i]
		if !side.Has(s.ID) {
			continue
		}
		if newest == nil || cluster.CompareLogs(s, newest) > 0 {
			newest = s
		}
	}
	return newest
}

// voterCount counts the voters of a configuration.
type voterCount struct {
	all     int
	onSide  int // voters on this side
	running int // voters on this side that are up and not paused
}

func (count voterCount) isMajority() bool { return count.running >= raft.Quorum(count.all) }

// write writes "2 of 5", or "2 of 5 up" if the side has voters that aren't running.
func (count voterCount) write(t *viewtext.Builder) *viewtext.Builder {
	t.Num(uint64(count.running)).Str(" of ").Num(uint64(count.all))
	if count.running < count.onSide {
		t.Str(" up")
	}
	return t
}

// countVoters counts the given voters on side. If voters is empty, it counts every voting server.
func countVoters(v *cluster.View, side script.ServerSet, voters []raft.ID) (count voterCount) {
	for i := range v.Servers {
		s := &v.Servers[i]
		votes := slices.Contains(voters, s.ID)
		if len(voters) == 0 {
			votes = facts.HasVote(s)
		}
		if !votes {
			continue
		}

		count.all++
		if side.Has(s.ID) {
			count.onSide++
			if facts.IsRunning(s) {
				count.running++
			}
		}
	}
	count.all = max(count.all, len(voters)) // a voter may have left the stage
	return count
}
