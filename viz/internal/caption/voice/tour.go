package voice

import (
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/caption/voice/internal/query"
	"raftarium/viz/internal/facts"
)

// tour leads a new user through three experiments while the leader works. A user who takes each proposed step
// gets this sequence:
//
//	Fire                    a request without a fault
//	Partition, Fire, Heal   a fault, a request that meets it, and the repair
//	Crash, Restart
//	LoseReply, Fire
//	Lesson
//
// The position in that sequence follows from the history, so a tour keeps no state.
type tour struct {
	tried      *History
	isComplete bool // otherwise only the first two lines are proposed
	losesReply bool // the network will lose the next reply to a client
	hasLesson  bool // a lesson is due
}

// nextStep continues the experiment whose fault is present, or else begins a new one.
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
	case t.isComplete && !hasNetworkFault && len(query.CrashedMembers(run)) > 0:
		return Restart
	case !hasClients: // only the repairs above make sense without requests
		return NoStep
	case hasNetworkFault:
		return Fire
	}
	return t.newExperiment(run, leader)
}

// newExperiment returns the first step of an experiment that the user has yet to try, or else Fire.
func (t tour) newExperiment(run *diagnosis.Run, leader *cluster.ServerView) Step {
	tried := t.tried
	if tried.fired && !tried.healed && len(run.Servers) > 1 {
		return Partition
	}
	if !tried.healed || !t.isComplete {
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

// survivesCrash reports whether the other voters of a leader could elect a new one.
func survivesCrash(run *diagnosis.Run, leader *cluster.ServerView) bool {
	voters := run.Voters(leader)
	others := facts.Count(voters, func(id raft.ID) bool {
		s := run.Server(id)
		return id != leader.ID && facts.IsRunning(s) && !s.DiskFull
	})
	return diagnosis.IsMajority(others, len(voters))
}
