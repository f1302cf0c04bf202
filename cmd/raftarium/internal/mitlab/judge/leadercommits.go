package judge

import (
	"time"

	"raftarium/netsim/cluster/recording/tape"
)

// A follower must ignore leaderCommit in this many requests, and for this long, before it gets a warning. That excuses
// a follower that commits at the next request, or from a timer. The time must stay below the two seconds after which
// the probe submits another command, because a request with entries usually ends the wait.
const (
	minIgnoredRequests = 5
	minIgnoredTime     = 1500 * time.Millisecond
)

// leaderCommits warns if a follower keeps accepting requests that should raise its commitIndex, but neither commits
// nor applies anything (Figure 2, AppendEntries step 5).
type leaderCommits struct {
	cluster *cluster
	streaks [tape.MaxServers]ignoredStreak
	applied [tape.MaxServers]int // the last index on applyCh since the server started
}

// ignoredStreak is a series of accepted requests during which a follower's commitIndex stayed too low.
type ignoredStreak struct {
	first    *tape.Event // the first reply, or nil if there is no streak
	requests int
	commit   int // the follower's commitIndex throughout
}

func (lc *leaderCommits) onBoot(e *tape.Event) {
	lc.streaks[e.Server] = ignoredStreak{}
	lc.applied[e.Server] = 0
}

// onApply handles a command or a snapshot on applyCh. A follower that applies entries without using its commitIndex
// field isn't ignoring the leader.
func (lc *leaderCommits) onApply(e *tape.Event) {
	lc.streaks[e.Server] = ignoredStreak{}
	lc.applied[e.Server] = e.N
}

// onDelay handles a stall or a pause, which may hold up the goroutine that commits.
func (lc *leaderCommits) onDelay(e *tape.Event) { lc.streaks[e.Server] = ignoredStreak{} }

// onAcceptance handles a successful AppendEntries reply.
func (lc *leaderCommits) onAcceptance(e *tape.Event) *tape.Finding {
	state := lc.cluster.stateAtSend(e)
	request := lc.cluster.requestOf(e)
	if !hasCommit(state) || !inTerm(state, request.Term) {
		return nil
	}
	// A cautious follower may wait until an entry of the leader's own term is committed.
	due := min(request.Commit, lastIndex(request))
	entry, inLog := lc.cluster.servers[e.Server].log.At(due)
	if !inLog || entry.Term != request.Term || due <= max(state.Commit, lc.applied[e.Server]) {
		return nil
	}

	streak := &lc.streaks[e.Server]
	if streak.first == nil || streak.commit != state.Commit {
		*streak = ignoredStreak{first: e, commit: state.Commit}
	}
	streak.requests++
	if streak.requests < minIgnoredRequests || e.At-streak.first.At < minIgnoredTime {
		return nil
	}

	const text = "A follower kept accepting requests with a higher leaderCommit, but didn't raise its commitIndex, so it didn't apply the last committed commands. " +
		"Every accepted AppendEntries must update commitIndex, even a heartbeat without entries (Figure 2, step 5)."
	first := streak.first
	return NewWarning(IgnoredCommit, text,
		serverFact(first, first.Site, "accepts an AppendEntries with leaderCommit %d, but keeps commitIndex %d", lc.cluster.requestOf(first).Commit, state.Commit),
		serverFact(e, "", "has accepted %d such requests, and still has commitIndex %d", streak.requests, state.Commit))
}
