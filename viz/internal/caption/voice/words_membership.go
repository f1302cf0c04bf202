package voice

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/facts"
)

// This file holds the captions for membership changes. An action only requests a change. A simulated operator sends it
// to the leader, and retries until a leader accepts it by appending the configuration entry (ChangeView.Taken). Until
// then, the caption says what the change is waiting for (ChangeView.Waits): "The removal of S3 waits for a leader."

// changeNouns maps each membership action's verb to a noun.
var changeNouns = map[string]string{
	script.Add{}.Verb():     "addition",
	script.Promote{}.Verb(): "promotion",
	script.Demote{}.Verb():  "demotion",
	script.Remove{}.Verb():  "removal",
}

// changeName names a change without an article: "removal of S3".
func changeName(c *cluster.ChangeView) phrase {
	const maxNames = 2
	if len(c.Servers) > maxNames {
		return compose("%v of %v servers", changeNouns[c.Verb], len(c.Servers))
	}
	return compose("%v of %v", changeNouns[c.Verb], list(c.Servers))
}

// pendingChange returns the last pending change that involves any of servers, or nil.
func pendingChange(run *diagnosis.Run, servers []raft.ID) *cluster.ChangeView {
	for i := range slices.Backward(run.Changes) {
		if c := &run.Changes[i]; slices.ContainsFunc(c.Servers, func(id raft.ID) bool { return slices.Contains(servers, id) }) {
			return c
		}
	}
	return nil
}

// tellChangeRequest announces an action that requests a change. fallback holds the note's own text, which says that the
// change is happening, so it isn't used until a leader accepts the change.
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

// whileChangeWaits keeps f, a fact from describeChangeWait, true as long as the change to servers is waiting for the
// same reason.
func whileChangeWaits(f fact, servers []raft.ID) fact {
	return f.trueWhile(func(run *diagnosis.Run) bool {
		c := pendingChange(run, servers)
		return c != nil && f.isLike(describeChangeWait(run, c))
	})
}

// tellMembershipChange announces a stage of a membership change. The reason for a wait comes from the view, because the
// next note can lag far behind: the operator only notices a new leader when it retries.
func tellMembershipChange(run *diagnosis.Run, n *cluster.Note) fact {
	servers := n.Named.Servers()
	c := pendingChange(run, servers)
	f := noteFact(rankMajor, membershipTopic, n)
	switch {
	case c == nil:
		return f
	case c.Waits == cluster.WaitsForCommit:
		// A note with no server was written while there was no leader, so it expires once there is one.
		lacksLeader := n.Server == raft.None
		return f.trueWhile(func(run *diagnosis.Run) bool {
			return pendingChange(run, servers) != nil && !(lacksLeader && run.Leader() != nil)
		})
	}
	f = whileChangeWaits(describeChangeWait(run, c), servers)
	return f.asNews(rankMajor, membershipTopic)
}

// describeWaitingChange describes a waiting change. It prefers one that the user can unblock, for example by healing a
// link.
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

// describeChangeWait says why no leader has accepted c. It returns the zero fact if the leader itself is stuck, because
// describeBlocker covers that.
func describeChangeWait(run *diagnosis.Run, c *cluster.ChangeView) fact {
	leader := run.Leader()
	if c.Waits == cluster.WaitsForLeader && leader == nil {
		return stateFact(compose("The %v waits for a leader.", changeName(c))).dependsOn(c.Verb, slices.Clone(c.Servers))
	}
	if leader == nil || c.Taken || run.HasBlocker(leader) {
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
		text := compose("%v delays the %v.", leader.ID, changeName(c))
		return stateFact(text).aboutServer(leader.ID).dependsOn(leader.ID, c.Verb, slices.Clone(c.Servers))
	}
	return fact{}
}
