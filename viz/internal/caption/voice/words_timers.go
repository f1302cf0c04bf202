package voice

import (
	"cmp"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/caption/voice/internal/query"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/rule"
)

// This file describes a scenario in which only the action "timeout" starts an election, as after the line
// "election 1h..2h". A user who waited for an election there would wait for ever. So the caption says that the timers
// run out only by hand, and proposes to time out the server with the best chance to win.

// bestToTimeOut returns the best server to time out if the cluster needs an election, and only the user
// can start it. Otherwise it returns nil. The caller checks that no later step of the scenario may start it.
func bestToTimeOut(run *diagnosis.Run) (best *cluster.ServerView) {
	if !query.HasManualTimers(run) || !facts.AcceptsActions(run.View) { // a recording accepts no action of the user
		return nil
	}
	leader := run.Leader()
	leaderWorks := leader != nil && !run.HasObstacle(leader)
	// A timeout does not help if the leader can commit, if no server could win (as without a majority), or if an
	// election is already under way.
	if leaderWorks || run.ElectionObstacle().Exists() || query.ElectionIsRunning(run) {
		return nil
	}

	for i := range run.Servers {
		s := &run.Servers[i]
		// AwaitsElection means that the server gets no heartbeats, and reaches a majority. With a full disk, it could
		// not save its new term.
		mayWin := query.AwaitsElection(run, s) && s.Standing == cluster.Voter && !s.DiskFull
		if mayWin && (best == nil || compareChances(s, best) > 0) {
			best = s
		}
	}
	return best
}

// compareChances orders servers by their chance in an election: by their logs (section 5.4.1), and then
// by their terms.
func compareChances(a, b *cluster.ServerView) int {
	return cmp.Or(facts.CompareLogs(a, b), cmp.Compare(a.Raft.Term, b.Raft.Term))
}

// describeManualElection describes a cluster that waits until the user times a server out. s is the best one for
// that, or nil. hasButton means that the interface can show the button.
func describeManualElection(run *diagnosis.Run, s *cluster.ServerView, hasButton bool) fact {
	if s == nil {
		return fact{}
	}
	const byHand = "In this scenario, timers run out only by hand."
	f := stateFact(compose("No server leads. %v", byHand)).dependsOn(s.ID)
	if leader := run.Leader(); leader != nil {
		f = stateFact(compose("%v gets no heartbeats from %v. %v", s.ID, leader.ID, byHand)).dependsOn(s.ID, leader.ID)
	}

	// Leader stickiness lasts as long as an election timeout, so the others would ignore the candidate.
	// The caption then proposes no timeout. Nor does it if the interface has no button for that.
	isSticky := func(other cluster.ServerView) bool {
		return other.ID != s.ID && other.Sticky.Running && run.Connected(s, &other)
	}
	isIgnored := !rule.IsOff(run.View, rule.Stickiness) && slices.ContainsFunc(run.Servers, isSticky)
	if isIgnored || !hasButton {
		return f
	}
	return f.aboutServer(s.ID).withRemedy(TimeOut)
}
