// Package stall describes who waits for whom in a cluster that makes no progress. It counts the
// requests and replies of the stall, so it works for any implementation.
//
// Each sentence states a fact of the run: a count of messages, a timer, or the state that a machine
// reports. None names a cause, because the code that runs may break any rule.
package stall

import (
	"fmt"
	"math"
	"slices"
	"time"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

const (
	// longWait is the shortest wait that counts as a stall. It is longer than an election usually takes.
	longWait = 500 * time.Millisecond
	// slowTime is the time from which the duration of a message or a write is worth a mention.
	slowTime = 50 * time.Millisecond

	never = netsim.Time(math.MaxInt64)
)

// Section describes one wait.
type Section struct {
	// Heading says who waits, since when, and for what.
	Heading string
	// Rows say what the others did meanwhile.
	Rows []Row
	// Secondary means that another section is more likely to show the cause.
	Secondary bool
}

// Row is a statement about the servers in its label. Without a label, it is a whole sentence.
type Row struct {
	Label, Text string
	// Optional means that the row shows nothing unusual, so a full terminal may leave it out.
	Optional bool
}

func (s *Section) remark(text string) { s.Rows = append(s.Rows, Row{Text: text}) }

// analysis is a history at its end.
type analysis struct {
	*History
	view      *cluster.View
	judge     *check.Judge
	violation *check.Violation
	messages  []message
	leader    *cluster.ServerView // see findLeader
	waits     []clientWait        // see findWaits
	hasWindow bool                // a client may have several operations outstanding
}

// Describe returns the sections for a session that stands at a violation of progress, with its view.
//
// If only a test has noticed the failure, v has no property. The failure may then be of any kind, so the
// result is empty unless there is a long wait that no crash or cut link accounts for.
func (h *History) Describe(s *cluster.Session, view *cluster.View, v *check.Violation) []Section {
	h.addFlights(s)
	a := analysis{History: h, view: view, judge: s.Judge(), violation: v, messages: h.messages(), hasWindow: s.Config().Window > 1}
	a.leader = a.findLeader()
	a.waits = a.findWaits(s.Outstanding(nil))
	if v.Property == "" && !a.showsStall() {
		return nil
	}

	if named := a.view.Server(v.Server); runs(named) && applied(named) < named.Raft.Commit {
		return []Section{a.unapplied(named)}
	}
	switch {
	case a.leader != nil && a.isLong(a.leadership().from):
		return a.underLastingLeader()
	case a.leader == nil && a.isLong(a.leaderlessSince()):
		return []Section{a.noLeader()}
	}
	return a.betweenLeaders()
}

// underLastingLeader describes a stall in which the leader has not changed for long.
func (a *analysis) underLastingLeader() []Section {
	var sections []Section
	follower := a.laggingFollower()
	switch {
	case follower != nil && follower.ID == a.violation.Server:
		return []Section{a.lagging(follower)}
	case a.leaderIsStuck():
		sections = []Section{a.uncommitted()}
	case len(a.waits) > 0:
		sections = []Section{a.idleLeader(), a.unserved()}
	case follower != nil:
		sections = []Section{a.lagging(follower)}
	default:
		sections = []Section{a.idleLeader()}
	}
	if !a.leaderNeedsSuccessor() {
		return sections
	}

	from := a.countFrom(a.leadership().from)
	election := a.election(from, words.Upper(a.leader.ID)+" still leads.", " since "+Time(from))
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
	switch leaderless := a.leaderlessTime(from); {
	case len(stepDowns) > 1:
		sections = append(sections, a.turnover(from, stepDowns))
	case leaderless >= longWait:
		lead := fmt.Sprintf("No leader was running for %v of the time since %s.", leaderless.Round(time.Millisecond), Time(from))
		sections = append(sections, a.election(from, lead, ""))
	case a.leader == nil && len(stepDowns) == 0:
		sections = append(sections, a.noLeader())
	}

	commitsWork := a.committed > 0 && !a.isLong(a.committedAt)
	showsClient := commitsWork && len(a.waits) > 0
	if !showsClient && len(stepDowns) > 0 {
		return append(sections, a.pastLeader(stepDowns[len(stepDowns)-1]))
	}
	if a.leader != nil {
		sections = append(sections, a.idleLeader())
	}
	if showsClient {
		sections = append(sections, a.unserved())
	}
	return sections
}

// showsStall reports whether there is a long wait among servers and clients that can reach each other.
func (a *analysis) showsStall() bool {
	hasMajority := slices.ContainsFunc(a.view.Servers, func(s cluster.ServerView) bool { return s.Quorum })
	clientWaits := len(a.waits) > 0 && !a.waits[0].cutOff
	switch {
	case !hasMajority:
		return false
	case a.leader == nil:
		return a.isLong(a.leaderlessSince()) || clientWaits
	}
	return clientWaits || a.leaderIsStuck() || a.laggingFollower() != nil
}

// findLeader returns the running leader of the highest term, or nil. It prefers one that reaches a majority.
func (a *analysis) findLeader() (leader *cluster.ServerView) {
	for i := range a.view.Servers {
		s := &a.view.Servers[i]
		switch {
		case !runsAsLeader(a.servers[s.ID].Glance):
		case leader == nil, s.Quorum && !leader.Quorum:
			leader = s
		case s.Quorum == leader.Quorum && s.Raft.Term > leader.Raft.Term:
			leader = s
		}
	}
	return leader
}

// leadership returns the present leadership of a.leader.
func (a *analysis) leadership() *leadership {
	return &a.leaderships[a.servers[a.leader.ID].leadership]
}

// leaderlessSince returns the end of the last leadership, or 0.
func (a *analysis) leaderlessSince() (since netsim.Time) {
	for i := range a.leaderships {
		since = max(since, a.leaderships[i].to)
	}
	return since
}

// leaderlessTime returns the time since from in which no leader was running.
func (a *analysis) leaderlessTime(from netsim.Time) (total time.Duration) {
	for _, l := range a.leaderships {
		total += max(l.from.Sub(from), 0)
		if !l.ended {
			return total
		}
		from = max(from, l.to)
	}
	return total + a.view.Now.Sub(from)
}

// stalledSince returns the start of the longest wait: for a commit, of a client, or of the violation's server.
func (a *analysis) stalledSince() netsim.Time {
	since := a.committedAt
	if len(a.waits) > 0 {
		since = min(since, a.waits[0].since)
	}
	if id := a.violation.Server; id != raft.None {
		since = min(since, a.judge.AdvancedAt(id))
	}
	return since
}

// countFrom returns the time from which the messages of a wait are counted. Those before the last fault
// would blur the pattern, unless that fault is too recent to leave one.
func (a *analysis) countFrom(since netsim.Time) netsim.Time {
	for _, r := range slices.Backward(a.actions) {
		if _, isOperation := r.Payload.(script.Do); !isOperation && a.isLong(r.At) {
			since = max(since, r.At)
			break
		}
	}
	return max(since, a.completeFrom)
}

func (a *analysis) isLong(since netsim.Time) bool { return a.view.Now.Sub(since) >= longWait }

func runs(s *cluster.ServerView) bool { return s != nil && s.Up && !s.Paused }

// isCut reports whether a link is cut in either direction.
func (a *analysis) isCut(x, y script.Endpoint) bool { return a.view.IsCut(x, y) || a.view.IsCut(y, x) }

// config returns the configuration that a server uses. A machine without changes of membership reports none.
func (a *analysis) config(s *cluster.ServerView) *raft.Config {
	if len(s.Raft.Config.Voters) == 0 {
		return &a.view.Config
	}
	return &s.Raft.Config
}

// otherVoters returns the voters of a server's configuration, except the server itself.
func (a *analysis) otherVoters(s *cluster.ServerView) []raft.ID {
	c := a.config(s)
	return slices.DeleteFunc(c.Members(), func(id raft.ID) bool { return id == s.ID || !c.IsVoter(id) })
}

// isMajority reports whether some servers are a majority, in joint consensus of both configurations.
func isMajority(c *raft.Config, servers []raft.ID) bool {
	enough := func(voters []raft.ID) bool {
		present := slices.DeleteFunc(slices.Clone(voters), func(id raft.ID) bool { return !slices.Contains(servers, id) })
		return len(present) >= raft.Quorum(len(voters))
	}
	return enough(c.Voters) && (len(c.Outgoing) == 0 || enough(c.Outgoing))
}

func serverNode(id raft.ID) netsim.NodeID { return netsim.NodeID(id) }

func clientNode(id kv.ClientID) netsim.NodeID { return script.MaxServers + netsim.NodeID(id) }
