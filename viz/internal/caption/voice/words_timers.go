package voice

import (
	"cmp"
	"slices"

	"raftarium/internal/rulename"
	"raftarium/netsim/cluster"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/caption/voice/internal/query"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/rule"
)

// This file handles scenarios in which only the "timeout" action starts an election, such as those with "election
// 1h..2h". So that the user doesn't wait forever, the caption explains that timers are manual, and suggests timing out
// the server most likely to win.

// bestToTimeOut returns the best server to time out if the cluster needs an election that only the user can start, or
// nil. The caller must check that no later scenario step might start one.
func bestToTimeOut(run *diagnosis.Run) (best *cluster.ServerView) {
	if !query.HasManualTimers(run) || !facts.AcceptsActions(run.View) { // the user can't act on a recording
		return nil
	}
	leader := run.Leader()
	leaderWorks := leader != nil && !run.HasBlocker(leader)
	// A timeout does not help if the leader can commit, if no server could win (as without a majority), or if an
	// election is already under way.
	if leaderWorks || run.ElectionBlocker().Exists() || query.ElectionIsRunning(run) {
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

// compareChances orders servers by how likely they are to win an election: first by log (section 5.4.1), then by term.
func compareChances(a, b *cluster.ServerView) int {
	return cmp.Or(cluster.CompareLogs(a, b), cmp.Compare(a.Raft.Term, b.Raft.Term))
}

// describeManualElection describes a cluster that is waiting for the user to time out a server. s is the best choice,
// or nil. hasButton says whether the interface can show the Time out button.
func describeManualElection(run *diagnosis.Run, s *cluster.ServerView, hasButton bool) fact {
	if s == nil {
		return fact{}
	}
	const byHand = "Here, servers time out only when you tell them to."
	f := stateFact(compose("No server leads. %v", byHand)).dependsOn(s.ID)
	if leader := run.Leader(); leader != nil {
		f = stateFact(compose("%v gets no heartbeats from %v. %v", s.ID, leader.ID, byHand)).dependsOn(s.ID, leader.ID)
	}

	// Don't propose a timeout if there is no button for it, or if the others would ignore the candidate. Leader
	// stickiness lasts a full election timeout.
	isSticky := func(other cluster.ServerView) bool {
		return other.ID != s.ID && other.Sticky.Running && run.Connected(s, &other)
	}
	isIgnored := !rule.IsOff(run.View, rulename.LeaderStickiness) && slices.ContainsFunc(run.Servers, isSticky)
	if isIgnored || !hasButton {
		return f
	}
	return f.aboutServer(s.ID).withRemedy(TimeOut)
}
