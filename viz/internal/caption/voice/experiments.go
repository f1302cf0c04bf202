package voice

import (
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/facts"
)

// While the leader works, the caption leads a new user through three experiments. A user who takes each proposed step
// gets this sequence:
//
//	Fire                    a request without a fault
//	Partition, Fire, Heal   a fault, a request that meets it, and the repair
//	Crash, Restart
//	LoseReply, Fire
//	Lesson
//
// Without ProposesSteps, only the first two lines are proposed. run.History has the steps that the user has tried.

// nextExperiment continues the experiment whose fault is present, or else begins a new one.
func (run *RunState) nextExperiment(leader *cluster.ServerView) Step {
	hasClients := run.Active > 0
	hasCuts := len(run.Network.Cuts) > 0
	hasNetworkFault := hasCuts || run.LosesReply
	cutAwaitsRequest := hasClients && !run.History.firedInCut && !run.HasBusyClient()
	switch {
	case hasCuts && !cutAwaitsRequest:
		return Heal
	case run.cutOffCandidate().Text != "": // a cut-off voter has raised its term above the leader's
		return Heal
	case run.ProposesSteps && !hasNetworkFault && len(run.crashedMembers()) > 0:
		return Restart
	case !hasClients: // only the repairs above make sense without requests
		return NoStep
	case hasNetworkFault:
		return Fire
	}
	return run.newExperiment(leader)
}

// newExperiment returns the first step of an experiment that the user has yet to try, or else Fire.
func (run *RunState) newExperiment(leader *cluster.ServerView) Step {
	tried := &run.History
	if tried.fired && !tried.healed && len(run.Servers) > 1 {
		return Partition
	}
	if !tried.healed || !run.ProposesSteps {
		return Fire
	}

	switch {
	case !tried.crashed && !tried.lostReply && run.survivesCrash(leader):
		return Crash
	case !tried.lostReply:
		return LoseReply
	case run.Controls.Lesson != "":
		return Lesson
	}
	return Fire
}

// survivesCrash reports whether the other voters of a leader could elect a new one.
func (run *RunState) survivesCrash(leader *cluster.ServerView) bool {
	voters := run.Voters(leader)
	others := facts.Count(voters, func(id raft.ID) bool {
		s := run.Server(id)
		return id != leader.ID && facts.IsRunning(s) && !s.DiskFull
	})
	return diagnosis.IsMajority(others, len(voters))
}

// crashedMembers returns the voters and learners that are down, unless their code has failed.
func (run *RunState) crashedMembers() (ids []raft.ID) {
	for i := range run.Servers {
		if s := &run.Servers[i]; !s.Up && s.Failed == "" && s.Standing != cluster.Outside {
			ids = append(ids, s.ID)
		}
	}
	return ids
}
