package stall

import (
	"fmt"
	"slices"
	"time"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// analysis chooses the sections for a stall, and delegates writing them to its fields.
type analysis struct {
	*evidence
	judge     *check.Judge
	violation *check.Violation

	clients       waitingClients
	elections     elections
	currentLeader currentLeader // usable only if there is a leader
	followers     followers     // likewise
}

func newAnalysis(ev *evidence, s *cluster.Session, v *check.Violation) *analysis {
	waits := findWaits(ev, s.Outstanding(nil), v.Client)
	return &analysis{
		evidence: ev, judge: s.Judge(), violation: v,
		clients:       waitingClients{evidence: ev, waits: waits, hasWindow: s.Config().Window > 1},
		elections:     elections{ev},
		currentLeader: currentLeader{ev},
		followers:     followers{ev, s.Judge()},
	}
}

// sections implements History.Describe.
func (a *analysis) sections() []Section {
	if a.violation.Property == "" && !a.showsStall() {
		return nil
	}

	if named := a.view.Server(a.violation.Server); isRunning(named) && applied(named) < named.Raft.Commit {
		return []Section{unapplied(a.view, named)}
	}
	switch {
	case a.leader != nil && a.isLongAgo(a.leadership().from):
		return a.underStableLeader()
	case a.leader == nil && a.isLongAgo(a.leaderlessSince()):
		return []Section{a.elections.noLeader()}
	}
	return a.betweenLeaders()
}

// underStableLeader describes a stall in which one server has been leading for at least longWait.
func (a *analysis) underStableLeader() []Section {
	var sections []Section
	follower := a.followers.laggingFollower(a.violation.Server)
	switch {
	case follower != nil && follower.ID == a.violation.Server:
		return []Section{a.followers.lagging(follower)}
	case a.currentLeader.isStuck():
		sections = []Section{a.currentLeader.uncommitted()}
	case len(a.clients.waits) > 0:
		sections = []Section{a.currentLeader.idle(), a.clients.unserved()}
	case follower != nil:
		sections = []Section{a.followers.lagging(follower)}
	default:
		sections = []Section{a.currentLeader.idle()}
	}
	if !a.currentLeader.needsSuccessor() {
		return sections
	}

	from := a.countFrom(a.leadership().from)
	election := a.elections.attempts(from, words.Upper(a.leader.ID)+" still leads.", " since "+Time(from))
	election.Secondary = a.leader.Quorum
	for i := range sections {
		sections[i].Secondary = !election.Secondary
	}
	return append(sections, election)
}

// betweenLeaders describes a stall in which a leader has just come or gone.
func (a *analysis) betweenLeaders() (sections []Section) {
	from := a.countFrom(a.stalledSince())
	stepDowns := a.stepDowns(from)
	switch leaderless := a.leaderlessTime(from, a.view.Now); {
	case len(stepDowns) > 1:
		sections = append(sections, turnover(a.view, from, stepDowns))
	case leaderless >= longWait:
		intro := fmt.Sprintf("There was no running leader for a total of %v since %s.", leaderless.Round(time.Millisecond), Time(from))
		sections = append(sections, a.elections.attempts(from, intro, ""))
	case a.leader == nil && len(stepDowns) == 0:
		sections = append(sections, a.elections.noLeader())
	}

	commitsWork := a.committed > 0 && !a.isLongAgo(a.committedAt)
	showsClient := commitsWork && len(a.clients.waits) > 0
	if !showsClient && len(stepDowns) > 0 {
		return append(sections, pastLeader(a.evidence, stepDowns[len(stepDowns)-1], a.violation.Server))
	}
	if a.leader != nil {
		sections = append(sections, a.currentLeader.idle())
	}
	if showsClient {
		sections = append(sections, a.clients.unserved())
	}
	return sections
}

// showsStall reports whether there is a long wait among servers and clients that can reach each other.
func (a *analysis) showsStall() bool {
	hasMajority := slices.ContainsFunc(a.view.Servers, func(s cluster.ServerView) bool { return s.Quorum })
	clientWaits := len(a.clients.waits) > 0 && !a.clients.waits[0].cutOff
	switch {
	case !hasMajority:
		return false
	case a.leader == nil:
		return a.isLongAgo(a.leaderlessSince()) || clientWaits
	}
	return clientWaits || a.currentLeader.isStuck() || a.followers.laggingFollower(a.violation.Server) != nil
}

// stalledSince returns when the longest wait began, considering commits, the first waiting client, and the violation's
// server.
func (a *analysis) stalledSince() netsim.Time {
	since := a.committedAt
	if len(a.clients.waits) > 0 {
		since = min(since, a.clients.waits[0].since)
	}
	if id := a.violation.Server; id != raft.None {
		since = min(since, a.judge.AdvancedAt(id))
	}
	return since
}
