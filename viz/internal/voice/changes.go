package voice

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// This file describes changes of membership.

// changeNouns has the name of each kind of change, by its verb.
var changeNouns = map[string]string{
	script.Add{}.Verb(): "addition", script.Promote{}.Verb(): "promotion", script.Demote{}.Verb(): "demotion", script.Remove{}.Verb(): "removal",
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
func (in *Instant) pendingChange(servers []raft.ID) *cluster.ChangeView {
	for i := range slices.Backward(in.Changes) {
		if c := &in.Changes[i]; slices.ContainsFunc(c.Servers, func(id raft.ID) bool { return slices.Contains(servers, id) }) {
			return c
		}
	}
	return nil
}

// changeRequest returns the fact of an action that asks for a change. plain would say that the change
// happens, so it serves only if the leader has taken it.
func (in *Instant) changeRequest(n *cluster.Note, plain fact) fact {
	servers := n.Named.Servers()
	c := in.pendingChange(servers)
	if c == nil || c.Taken || c.Waits == cluster.WaitsForCommit {
		return plain
	}
	f := in.changeWait(c)
	if f.Text == "" {
		f = describe(compose("The operator asks for the %v.", changeName(c)))
	} else {
		f = whileChangeWaits(f, servers)
	}
	f.rank, f.topic = major, actionTopic
	return f
}

// whileChangeWaits keeps the fact of changeWait for some servers as long as their change has this reason.
func whileChangeWaits(f fact, servers []raft.ID) fact {
	return f.while(func(in *Instant) bool {
		c := in.pendingChange(servers)
		return c != nil && f.isLike(in.changeWait(c))
	})
}

// membershipChange returns the fact of a stage of a membership change. The note of the next stage can
// come much later than the end of this one: the operator notices a new leader only when it asks again.
// So the reason for a wait comes from the view.
func (in *Instant) membershipChange(n *cluster.Note) fact {
	servers := n.Named.Servers()
	c := in.pendingChange(servers)
	f := quote(major, membershipTopic, n)
	switch {
	case c == nil:
		return f
	case c.Waits == cluster.WaitsForCommit:
		lacksLeader := n.Server == raft.None
		return f.while(func(in *Instant) bool {
			return in.pendingChange(servers) != nil && !(lacksLeader && in.Leader() != nil)
		})
	}
	f = whileChangeWaits(in.changeWait(c), servers)
	f.rank, f.topic = major, membershipTopic
	return f
}

// waitingChange describes the first change that waits for the user, or else the first one that waits.
func (in *Instant) waitingChange() (first fact) {
	if in.Leader() == nil { // the election says more
		return fact{}
	}
	for i := range in.Changes {
		f := in.changeWait(&in.Changes[i])
		if f.remedy != NoStep {
			return f
		}
		if first.Text == "" {
			first = f
		}
	}
	return first
}

// blockedPromotion makes news of a promotion that waits for its learner. The routine of a workload leaves
// no time for a fact about the state.
func (in *Instant) blockedPromotion() fact {
	i := slices.IndexFunc(in.Changes, func(c cluster.ChangeView) bool { return c.Waits == cluster.WaitsForLearner })
	if i < 0 || !in.hasWorkload() {
		return fact{}
	}
	f := whileChangeWaits(in.changeWait(&in.Changes[i]), slices.Clone(in.Changes[i].Servers))
	f.rank, f.topic = major, topic{kind: topicBlockedPromotion, server: f.Subject.Server}
	return f
}

// changeWait describes the reason for which no leader has taken a change. It leaves the obstacles of
// the leader itself to stall.
func (in *Instant) changeWait(c *cluster.ChangeView) fact {
	l := in.Leader()
	if c.Waits == cluster.WaitsForLeader && l == nil {
		return describe(compose("The %v waits for a leader.", changeName(c)))
	}
	if l == nil || c.Taken || in.hasObstacle(l) {
		return fact{}
	}
	if c.Waits == cluster.WaitsForLearner {
		return in.laggingLearner(l, c)
	}
	o := in.changeObstacle(l, c)
	if !o.exists() {
		return fact{}
	}
	return describe(
		compose("%v waits with the %v: %v.", l.ID, changeName(c), o.wordings[0]),
		compose("%v waits with the %v: %v.", l.ID, changeNouns[c.Verb], o.wordings[0])).by(l.ID).withRemedy(o.remedy)
}

// changeObstacle returns the reason for which a leader does not take a change, as a clause.
func (in *Instant) changeObstacle(l *cluster.ServerView, c *cluster.ChangeView) obstacle {
	switch c.Waits {
	case cluster.WaitsForTransfer:
		return newObstacle(NoStep, "it is handing over to %v", l.Raft.Transferee)
	case cluster.WaitsForChange:
		return newObstacle(NoStep, "an earlier change is not complete")
	case cluster.WaitsForOwnTerm:
		if lastTerm(l) < l.Raft.Term { // otherwise that commit is too near for a sentence
			return newObstacle(in.ownTermRemedy(l), "it must first commit an entry of its term")
		}
	case cluster.WaitsForQuorum:
		return in.missingVoters(l, c)
	}
	return obstacle{}
}

// missingVoters returns the reason for which the voters after a change could not commit. There is none
// if they can, and the leader has not noticed that yet.
func (in *Instant) missingVoters(l *cluster.ServerView, c *cluster.ChangeView) obstacle {
	connected := func(passes func(*cluster.ServerView) bool) int {
		return count(c.Voters, func(id raft.ID) bool { return in.connected(l, in.Server(id)) && passes(in.Server(id)) })
	}
	replies := connected(isRunning)
	hasRoom := func(s *cluster.ServerView) bool { return !s.DiskFull }
	isQuick := func(s *cluster.ServerView) bool { return hasRoom(s) && s.DiskTime <= in.longestTimeout(l) }
	which, voters := "remaining", len(c.Voters)
	if c.Verb == (script.Promote{}).Verb() {
		which = "future"
	}
	switch {
	case replies == 0:
		return newObstacle(in.remedyFor(l, c.Voters), "no %v voter replies", which)
	case !isMajority(replies, voters):
		verb := "reply"
		if replies == 1 {
			verb = "replies"
		}
		return newObstacle(in.remedyFor(l, c.Voters), "only %v of the %v %v voters %v", replies, voters, which, verb)
	case !isMajority(connected(hasRoom), voters):
		return newObstacle(FreeDisks, "too many disks are full")
	case !isMajority(connected(isQuick), voters):
		return newObstacle(SpeedUpDisks, "too many disks are too slow")
	}
	return obstacle{}
}

// laggingLearner describes a promotion that waits for one of its servers.
func (in *Instant) laggingLearner(l *cluster.ServerView, c *cluster.ChangeView) (lagging fact) {
	for _, id := range c.Servers {
		s := in.Server(id)
		if s == nil || s.Standing != cluster.Learner {
			continue
		}
		if o := in.handicap(l, s, compose("the leader, %v", l.ID)); o.exists() {
			return describe(compose("%v is not promoted yet: it %v.", id, o.wordings[0])).by(id).withRemedy(o.remedy)
		}
		switch lags := matchIndex(l, id) < l.Raft.Commit; {
		case lags && in.hasSlowDisk(s):
			return describe(compose("%v is not promoted yet: it must first catch up, and its disk is slow.", id)).by(id).withRemedy(SpeedUpDisks)
		case lags:
			lagging = describe(compose("%v is not promoted yet: it must first catch up with the log of %v.", id, l.ID)).by(id)
		}
	}
	return lagging
}

// handicap returns the reason for which a server cannot store the entries of a leader, as a predicate.
func (in *Instant) handicap(l, s *cluster.ServerView, leaderName phrase) obstacle {
	switch {
	case !s.Up:
		return newObstacle(Restart, "is down")
	case s.Paused:
		return newObstacle(Resume, "is paused")
	case !in.connected(l, s):
		return newObstacle(Heal, "is cut off from %v", leaderName)
	case s.DiskFull:
		return newObstacle(FreeDisks, "has a full disk")
	}
	return obstacle{}
}

// namingTheChange returns the wordings of an obstacle of the whole cluster. If a change is pending, the
// first ones say so.
func (in *Instant) namingTheChange(wordings ...phrase) []phrase {
	if len(in.Changes) == 0 {
		return wordings
	}
	var longer []phrase
	for _, wording := range wordings {
		longer = append(longer, compose("The %v waits. %v", in.firstChange(), wording))
	}
	return append(longer, wordings...)
}

// firstChange names the oldest pending change. Its text is empty if there is none.
func (in *Instant) firstChange() phrase {
	if len(in.Changes) == 0 {
		return phrase{}
	}
	return changeName(&in.Changes[0])
}

// hasMissedItsRemoval reports whether a server counts itself as a voter, although the leader has committed
// a later configuration without it.
func (in *Instant) hasMissedItsRemoval(s *cluster.ServerView) bool {
	l := in.Leader()
	isRemoved := l != nil && in.Settled && s.Standing == cluster.Outside && s.Raft.ConfigIndex < l.Raft.ConfigIndex
	return isRemoved && s.Raft.Config.IsVoter(s.ID)
}
