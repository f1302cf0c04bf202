package stage

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/viewtext"
)

// The heading of each side of a partition says whether that side can commit, such as "Minority: 2 of 5". A side can
// commit only if a majority of the voters run on it and can reach each other. In joint consensus, it needs a
// majority of both the old and the new voters (section 6).

// majority says whether a side has a majority.
type majority struct {
	heading   string // "Minority: 2 of 5"
	title     string // "Minority:"
	count     string // "2 of 5"
	canCommit bool   // a majority of the voters (of both lists, in joint consensus) run there and are connected
}

// majorityOf counts the voters on a side. It uses the configuration in the side's most up-to-date log, because the
// sides may know different ones during a membership change. preview means that the side would only result from a
// drop of the server that the user drags. The view knows nothing about its links then, so only the count decides.
func majorityOf(t *viewtext.Builder, v *cluster.View, side serverSet, preview bool) majority {
	config := &mostUpToDate(v, side).Raft.Config
	if len(config.Voters) == 0 { // that server knows no configuration
		config = &v.Config
	}
	voters := countVoters(v, side, config.Voters)
	connected := preview || hasQuorum(v, side)
	m := majority{canCommit: connected && voters.isMajority()}

	// t collects the count. In joint consensus, the switch writes its first half: "old 2 of 3, new ". So nothing
	// may call t.Begin before the count is complete.
	t.Begin()
	m.title = "No majority:" // it stays if a side has half of the voters, or if too few of them run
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
	case voters.isMajority(): // enough voters run, but cut links within the side separate them
		m.title = "No connected majority:"
	case 2*voters.onSide < voters.all:
		m.title = "Minority:"
	}

	m.count = voters.write(t).End()
	m.heading = t.Begin().Str(m.title).Str(" ").Str(m.count).End()
	return m
}

// hasQuorum reports whether a server of a side is connected in both directions to a majority of its configuration.
// Counting is not enough, because a chain of links already puts two servers on one side.
func hasQuorum(v *cluster.View, side serverSet) bool {
	for i := range v.Servers {
		if s := &v.Servers[i]; side.has(s.ID) && s.Quorum {
			return true
		}
	}
	return false
}

// mostUpToDate returns the server with the most up-to-date log on a side (section 5.4.1). The side must not be empty.
func mostUpToDate(v *cluster.View, side serverSet) (newest *cluster.ServerView) {
	for i := range v.Servers {
		s := &v.Servers[i]
		if !side.has(s.ID) {
			continue
		}
		if newest == nil || facts.CompareLogs(s, newest) > 0 {
			newest = s
		}
	}
	return newest
}

// voterCount counts the voters of a configuration.
type voterCount struct {
	all     int
	onSide  int // those on one side
	running int // those on that side that are up and not paused
}

func (count voterCount) isMajority() bool { return count.running >= raft.Quorum(count.all) }

// write writes "2 of 5", or "2 of 5 up" if the side has voters that do not run.
func (count voterCount) write(t *viewtext.Builder) *viewtext.Builder {
	t.Num(uint64(count.running)).Str(" of ").Num(uint64(count.all))
	if count.running < count.onSide {
		t.Str(" up")
	}
	return t
}

// countVoters counts voters on a side. Without a list of voters, it counts all servers with a vote.
func countVoters(v *cluster.View, side serverSet, voters []raft.ID) (count voterCount) {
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
		if side.has(s.ID) {
			count.onSide++
			if facts.IsRunning(s) {
				count.running++
			}
		}
	}
	count.all = max(count.all, len(voters)) // a voter may have left the stage
	return count
}
