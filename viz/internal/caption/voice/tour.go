package voice

import (
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/caption/voice/internal/query"
	"raftarium/viz/internal/facts"
)

// tour guides a new user through three experiments, as long as the leader is working. Taking every proposed step gives
// this sequence:
//
//	Fire                    a request without a fault
//	Partition, Fire, Heal   a fault, a request that runs into it, and the repair
//	Crash, Restart
//	LoseReply, Fire
//	Lesson
//
// A tour is stateless, because it derives its progress from the History.
type tour struct {
	tried      *History
	fullTour   bool // if false, only the first two lines above are proposed
	losesReply bool // the network will lose the next reply to a client
	hasLesson  bool // a lesson is due
	mayPromote bool // the caption can offer a Promote button
}

// nextStep continues the experiment whose fault is still active, or starts a new one.
func (t tour) nextStep(run *diagnosis.Run, leader *cluster.ServerView) Step {
	hasClients := run.Active > 0
	hasCuts := len(run.Network.Cuts) > 0
	hasNetworkFault := hasCuts || t.losesReply
	cutAwaitsRequest := hasClients && !t.tried.firedInCut && !run.HasBusyClient()
	switch {
	case hasCuts && !cutAwaitsRequest:
		return Heal
	case describeCutOffCandidate(run).Text != "": // a cut-off voter has raised its term above the leader's
		return Heal
	case t.fullTour && !hasNetworkFault && len(query.CrashedMembers(run)) > 0:
		return Restart
	case t.fullTour && !hasNetworkFault && len(query.PausedMembers(run)) > 0:
		return Resume
	case t.mayPromote && !hasNetworkFault && readyLearner(run) != raft.None:
		return Promote
	case !hasClients: // only the steps above make sense without requests
		return NoStep
	case hasNetworkFault || query.HasDisruptiveServer(run): // a second fault would hide the effect of the first
		return Fire
	}
	return t.newExperiment(run, leader)
}

// newExperiment returns the first step of an experiment that the user has yet to try, or else Fire.
func (t tour) newExperiment(run *diagnosis.Run, leader *cluster.ServerView) Step {
	tried := t.tried
	if tried.bursts > 0 && !tried.healed && len(run.Servers) > 1 {
		return Partition
	}
	if !tried.healed || !t.fullTour {
		return Fire
	}

	switch {
	case !tried.crashed && !tried.lostReply && survivesCrash(run, leader):
		return Crash
	case !tried.lostReply:
		return LoseReply
	case t.hasLesson:
		return Lesson
	}
	return Fire
}

// readyLearner returns a learner that has caught up with the leader. It returns raft.None if there is none, or while a
// membership change is under way.
func readyLearner(run *diagnosis.Run) raft.ID {
	leader := run.Leader()
	if leader == nil || !run.Settled || len(run.Changes) > 0 {
		return raft.None
	}
	for _, id := range run.Config.Learners {
		peer := facts.Peer(leader, id)
		if peer == nil || peer.Silent || !facts.IsRunning(run.Server(id)) {
			continue
		}
		if peer.CaughtUp || peer.Match >= leader.Raft.Commit { // a Raft needn't report CaughtUp
			return id
		}
	}
	return raft.None
}

// survivesCrash reports whether the other voters could elect a replacement for leader.
func survivesCrash(run *diagnosis.Run, leader *cluster.ServerView) bool {
	voters := run.Voters(leader)
	others := facts.Count(voters, func(id raft.ID) bool {
		s := run.Server(id)
		return id != leader.ID && facts.IsRunning(s) && !s.DiskFull
	})
	return diagnosis.IsMajority(others, len(voters))
}
