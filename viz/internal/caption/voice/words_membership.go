package voice

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/facts"
)

// This file words changes of membership. An action only asks for a change. A simulated operator then sends it to
// the leader, and asks again until a leader takes it, which means that the leader appends its configuration entry.
// Until then, the caption says what the change waits for: "The removal of S3 waits for a leader."
//
// ChangeView.Taken means that the entry is in the leader's log, and Waits says what the change waits for.

// changeNouns has the name of each kind of change, by its verb.
var changeNouns = map[string]string{
	script.Add{}.Verb():     "addition",
	script.Promote{}.Verb(): "promotion",
	script.Demote{}.Verb():  "demotion",
	script.Remove{}.Verb():  "removal",
}

// changeName names a change without an article: "removal of S3".
func changeName(c *cluster.ChangeView) phrase {
	const mostNames = 2
	if len(c.Servers) > mostNames {
		return compose("%v of %v servers", changeNouns[c.Verb], len(c.Servers))
	}
	return compose("%v of %v", changeNouns[c.Verb], list(c.Servers))
}

// pendingChange returns the last pending change that names one of some servers, or nil.
func pendingChange(run *diagnosis.Run, servers []raft.ID) *cluster.ChangeView {
	for i := range slices.Backward(run.Changes) {
		if c := &run.Changes[i]; slices.ContainsFunc(c.Servers, func(id raft.ID) bool { return slices.Contains(servers, id) }) {
			return c
		}
	}
	return nil
}

// tellChangeRequest returns the fact of an action that asks for a change. fallback has the text of the action's note.
// That text says that the change happens, so it is not used while the change still waits for a leader to take it.
func tellChangeRequest(run *diagnosis.Run, n *cluster.Note, fallback fact) fact {
	servers := n.Named.Servers()
	c := pendingChange(run, servers)
	if c == nil || c.Taken || c.Waits == cluster.WaitsForCommit {
		return fallback
	}
	f := describeChangeWait(run, c)
	if f.Text == "" {
		f = stateFact(compose("The operator asks for the %v.", changeName(c)))
	} else {
		f = whileChangeWaits(f, servers)
	}
	return f.asNews(rankMajor, actionTopic)
}

// whileChangeWaits makes a fact from describeChangeWait true for as long as the change of these servers waits for the same reason.
func whileChangeWaits(f fact, servers []raft.ID) fact {
	return f.trueWhile(func(run *diagnosis.Run) bool {
		c := pendingChange(run, servers)
		return c != nil && f.isLike(describeChangeWait(run, c))
	})
}

// tellMembershipChange returns the fact of a stage of a membership change. The note of the next stage can
// come much later than the end of this one: the operator notices a new leader only when it asks again.
// So the reason for a wait comes from the view.
func tellMembershipChange(run *diagnosis.Run, n *cluster.Note) fact {
	servers := n.Named.Servers()
	c := pendingChange(run, servers)
	f := noteFact(rankMajor, membershipTopic, n)
	switch {
	case c == nil:
		return f
	case c.Waits == cluster.WaitsForCommit:
		// A note without a server was written while there was no leader, so its text ends when there is one again.
		lacksLeader := n.Server == raft.None
		return f.trueWhile(func(run *diagnosis.Run) bool {
			return pendingChange(run, servers) != nil && !(lacksLeader && run.Leader() != nil)
		})
	}
	f = whileChangeWaits(describeChangeWait(run, c), servers)
	return f.asNews(rankMajor, membershipTopic)
}

// describeWaitingChange describes a change that waits. It prefers one that the user can help, for example by healing a link.
func describeWaitingChange(run *diagnosis.Run) (first fact) {
	if run.Leader() == nil { // the caption is then about the missing leader
		return fact{}
	}
	for i := range run.Changes {
		f := describeChangeWait(run, &run.Changes[i])
		if f.remedy != NoStep {
			return f
		}
		if first.Text == "" {
			first = f
		}
	}
	return first
}

// describeChangeWait says why no leader has taken a change. It returns the zero fact if the leader itself is stuck, because
// describeObstacle explains that.
func describeChangeWait(run *diagnosis.Run, c *cluster.ChangeView) fact {
	leader := run.Leader()
	if c.Waits == cluster.WaitsForLeader && leader == nil {
		return stateFact(compose("The %v waits for a leader.", changeName(c))).dependsOn(c.Verb, slices.Clone(c.Servers))
	}
	if leader == nil || c.Taken || run.HasObstacle(leader) {
		return fact{}
	}

	for _, id := range c.Servers {
		s := run.Server(id)
		isCutOff := facts.IsRunning(s) && s.Standing == cluster.Learner && !run.Connected(leader, s)
		if isCutOff && c.Waits == cluster.WaitsForLearner {
			text := compose("%v is not promoted yet: it is cut off from the leader, %v.", id, leader.ID)
			return stateFact(text).aboutServer(id).withRemedy(Heal).dependsOn(id, leader.ID)
		}
	}
	if c.Waits == cluster.WaitsForLearner || c.Waits == cluster.WaitsForQuorum {
		text := compose("%v waits with the %v.", leader.ID, changeName(c))
		return stateFact(text).aboutServer(leader.ID).dependsOn(leader.ID, c.Verb, slices.Clone(c.Servers))
	}
	return fact{}
}
