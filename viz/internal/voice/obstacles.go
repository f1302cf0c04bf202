package voice

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

// This file finds the reason why a leader does not commit; leaderless.go does so for elections. A
// sentence states an obstacle as a fact, because a message in flight or a lucky timeout can still
// overcome it. Only cannotCommit predicts.

// The shares of lost messages from which the loss counts as an obstacle.
const (
	heavyLoss   = netsim.Always / 2 // at once: three of four requests get no reply
	notableLoss = netsim.Always / 4 // after a stall: almost half of them get none
)

func (in *Instant) losesEverything() bool { return in.Network.Loss >= netsim.Always }

// obstacle is a reason why nothing commits, with the step that removes it. The zero value is none.
type obstacle struct {
	// wordings has a clause for the sentence about a leader, or whole sentences, the longest first.
	wordings []phrase
	remedy   Step // NoStep if no control helps
}

func newObstacle(remedy Step, format string, args ...any) obstacle {
	return obstacle{[]phrase{compose(format, args...)}, remedy}
}

func (o obstacle) exists() bool { return o.wordings != nil }

// withoutLeader turns a clause into the sentence for a cluster without a leader.
func (in *Instant) withoutLeader(o obstacle) obstacle {
	return newObstacle(o.remedy, "%v, and %v.", in.nobodyLeads(), o.wordings[0])
}

// lossObstacle returns a loss of at least some share of the messages.
func (in *Instant) lossObstacle(least netsim.Ratio) obstacle {
	switch {
	case in.losesEverything():
		return newObstacle(RepairNetwork, "the network loses every message")
	case in.Network.Loss >= least:
		return newObstacle(RepairNetwork, "the network loses %v of all messages", in.Network.Loss)
	}
	return obstacle{}
}

// fullDisks returns the obstacle of a server with a quorum that lacks a majority of disks with room.
func (in *Instant) fullDisks(s *cluster.ServerView) obstacle {
	if in.connectedMajority(s, func(voter *cluster.ServerView) bool { return !voter.DiskFull }) {
		return obstacle{}
	}
	return newObstacle(FreeDisks, "too many disks are full")
}

func earlierWrites() obstacle {
	return newObstacle(NoStep, "too many disks are still busy with earlier writes")
}

// hasObstacle reports whether a leader cannot be expected to commit.
func (in *Instant) hasObstacle(l *cluster.ServerView) bool { return in.leaderObstacle(l).exists() }

// leaderObstacle returns the reason why a leader does not commit. Slow disks are none, because they
// only delay its commits.
func (in *Instant) leaderObstacle(l *cluster.ServerView) obstacle {
	switch {
	case in.Playback != nil: // a recording does not show its links and disks
		return obstacle{}
	case l.Paused:
		return newObstacle(Resume, "it is paused and sends no heartbeats")
	case !l.Quorum && !in.losesEverything():
		return newObstacle(in.quorumRemedy(in.voters(l)), "%v", in.reach(l))
	case in.Network.Loss >= heavyLoss:
		return in.lossObstacle(heavyLoss)
	}
	// A leader never sends an entry again that the follower has acknowledged. After a wipe, that
	// follower refuses all later entries until a new leader starts afresh.
	keepsItsEntries := func(voter *cluster.ServerView) bool {
		return voter == l || voter != nil && voter.Raft.Last() >= matchIndex(l, voter.ID)
	}
	if in.BrokenAssumptions && !in.connectedMajority(l, keepsItsEntries) {
		return newObstacle(in.remedyAmong(in.voters(l), keepsItsEntries), "it needs a follower that has lost acknowledged entries")
	}
	if full := in.fullDisks(l); full.exists() {
		return full
	}
	return in.heartbeatObstacle(l)
}

// IsBlocked reports whether an obstacle keeps a cluster from committing entries.
func IsBlocked(v *cluster.View) bool { return (&Instant{View: v}).isBlocked() }

// isBlocked reports whether neither the leader nor an election can be expected to commit an entry.
func (in *Instant) isBlocked() bool {
	l := in.Leader()
	return (l == nil || in.hasObstacle(l)) && in.electionObstacle().exists()
}

// awaitedLeader returns the leader on which the next commit depends, or nil. A paused leader is never
// the reason for a lasting stall, because the others can replace it.
func (in *Instant) awaitedLeader() *cluster.ServerView {
	l := in.Leader()
	isReplaceable := l != nil && in.needsElection() && (in.isStalled() || in.electionObstacle().exists())
	if isReplaceable || in.leaderIsBesideThePoint() {
		return nil
	}
	return l
}

// presentObstacle returns the obstacle of the awaited leader, or else that of the elections.
func (in *Instant) presentObstacle() obstacle {
	if l := in.awaitedLeader(); l != nil {
		return in.leaderObstacle(l)
	}
	return in.electionObstacle()
}

// stall describes a leader that does not commit, or a cluster that does not elect one.
func (in *Instant) stall() fact {
	l, o := in.awaitedLeader(), in.presentObstacle()
	switch {
	case !o.exists():
		return fact{}
	case l == nil:
		return describe(in.namingTheChange(o.wordings...)...)
	}
	text := compose("%v still leads term %v, but %v.", l.ID, l.Raft.Term, o.wordings[0])
	if l.Paused {
		text = compose("%v leads term %v, but %v.", l.ID, l.Raft.Term, o.wordings[0])
	}
	return describe(in.namingTheChange(text)...).by(l.ID)
}
