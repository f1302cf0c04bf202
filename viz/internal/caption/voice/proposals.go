package voice

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/facts"
)

// When the effects of the last action are over, the caption proposes the next one: "S1 leads term 2. Press Heal." If the
// cluster is stuck, the proposal removes the cause. Otherwise it leads a new user through these actions: Fire, Partition,
// Fire, Heal, Crash, Restart, LoseReply and Lesson. History tells which of them the user has tried.
//
// A fact is a caption with a test of its truth. An obstacle is a reason why a leader cannot commit: see package diagnosis.
//
// HasObstacle is about one leader, which the others may still replace. IsBlocked means that an obstacle stops any
// election too. IsStalled means that clients have waited for long, for whatever reason. run.Active is the number of
// clients.

// Step is an action that the sentence proposes to the user.
type Step uint8

// The steps. Those from Restart on remove an obstacle, as Heal can too. Lesson opens the lessons.
const (
	// NoStep means that the caption proposes nothing.
	NoStep Step = iota
	Fire        // let several clients append at once
	Partition
	Heal
	Crash // the leader
	LoseReply
	Lesson
	Play
	Restart
	Resume
	RepairNetwork // lower its loss or its latency
	FreeDisks
	TimeOut // a server whose timer runs out only by hand
)

// Controls has the words for the controls whose label or place depends on the screen.
type Controls struct {
	Fire      string // "Fire 5 Appends"
	Crash     string // "Crash leader" or "Crash"
	LoseReply string // "Lose a reply" or "More, then Lose a reply"
	Lesson    string // "Lessons for a guided path", or "" if no lesson is due
	NoKeys    bool   // the user may have no keyboard
	TimeOut   bool   // the cluster can show the button for that step
}

// awaitsUser reports whether the effects of the last action are over, so that the run has nothing new to
// show until the user acts.
func (run *RunState) awaitsUser() bool {
	leader := run.Leader()
	switch {
	case run.WaitsAfterPartition || run.IsBlocked() || run.IsStalled():
		return true
	case leader == nil: // an election can still succeed
		return false
	case !run.HasWorkload() && slices.ContainsFunc(run.Clients, run.hasJustBegun): // the user first sees how far the request gets
		return false
	case run.HasObstacle(leader):
		return !run.isAboutToBeReplaced(leader)
	case run.HasWorkload(): // a workload never ends, so its operations do not count
		return !run.operatorIsBusy(leader)
	}

	old := run.OldLeader()
	// The leader works. An old leader that is connected to it is about to hear of the later term.
	aboutToStepDown := old != nil && run.Connected(leader, old)
	return !aboutToStepDown && !run.logsWillChange() && !run.operatorIsBusy(leader)
}

func (run *RunState) logsWillChange() bool {
	return run.isServing() || run.overwriteIsNear() || run.followersCatchUp()
}

// operatorIsBusy reports whether a change of membership or a transfer of leadership goes on without the user's help.
// The operator is the simulated administrator who asks the leader for both. A change needs help if the caption about
// its wait, or about the uncommitted entries of earlier terms, proposes a remedy.
func (run *RunState) operatorIsBusy(leader *cluster.ServerView) bool {
	changeProceeds := len(run.Changes) > 0 && run.waitingChange().remedy == NoStep && run.oldEntries().remedy == NoStep
	return changeProceeds || leader.Raft.Transferee != raft.None
}

// hasJustBegun reports whether the operation of a client is still news.
func (run *RunState) hasJustBegun(c cluster.ClientView) bool {
	return c.Busy && run.Now.Sub(c.Since) < newsLifetime
}

// isAboutToBeReplaced reports whether a timer will end the leadership of a server that has an obstacle.
func (run *RunState) isAboutToBeReplaced(leader *cluster.ServerView) bool {
	failsCheckQuorum := diagnosis.ChecksQuorum(run.View, leader) && !leader.Quorum
	if failsCheckQuorum || (leader.Quorum && run.Challenger(leader) != nil) {
		return true
	}
	return slices.ContainsFunc(run.Servers, func(s cluster.ServerView) bool { return run.awaitsElection(&s) })
}

// awaitsElection reports whether a server gets no heartbeats, and reaches a majority for an election.
func (run *RunState) awaitsElection(s *cluster.ServerView) bool {
	leader := run.Leader()
	getsHeartbeats := facts.IsRunning(leader) && run.LinkWorks(leader.ID, s.ID)
	return s.Quorum && s.Election.Running && !getsHeartbeats
}

// nextStep returns the step that helps the reader of a fact most, or NoStep while an action still has effects.
func (run *RunState) nextStep(f *fact) Step {
	switch {
	case run.AwaitsPlay:
		return Play
	case !facts.AcceptsActions(run.View): // the user cannot act on a recording
		return NoStep
	// The caption gives the reason for its remedy, so the step need not wait. The wait after a partition and the
	// obstacle of a blocked cluster take precedence, and stepAtRest handles them.
	case f.remedy != NoStep && !run.WaitsAfterPartition && !run.IsBlocked():
		return f.remedy
	case !run.awaitsUser():
		return NoStep
	}
	return run.stepAtRest(f)
}

// stepAtRest is nextStep for a run that awaits the user.
func (run *RunState) stepAtRest(f *fact) Step {
	leader := run.Leader()
	switch {
	case run.WaitsAfterPartition && run.Active > 0:
		return Fire
	case leader == nil || run.HasObstacle(leader):
		return run.remedyStep(f)
	case run.IsStalled() && run.hasWaitingClient(leader) && !f.lacksQuorum: // the cause of this stall is unknown
		return NoStep
	}
	return run.nextExperiment(leader)
}

// nextExperiment is nextStep for a cluster whose leader works. An experiment has three parts: a fault, a request that
// meets it, and the repair, as in Partition, Fire, Heal. One that is under way ends before the next begins.
//
// Without ProposesSteps, a proposal only highlights its button, and is limited to those three steps.
func (run *RunState) nextExperiment(leader *cluster.ServerView) Step {
	hasCuts := len(run.Network.Cuts) > 0
	hasClients := run.Active > 0
	requestMetCut := run.History.firedInCut || run.HasBusyClient()
	hasNetworkFault := hasCuts || run.LosesReply
	switch {
	case hasCuts && (requestMetCut || !hasClients):
		return Heal
	case run.cutOffCandidate().Text != "": // a cut-off voter has raised its term above the leader's
		return Heal
	case run.ProposesSteps && !hasNetworkFault && len(run.crashedMembers()) > 0:
		return Restart
	case !hasClients:
		return NoStep
	case hasNetworkFault: // only a request shows its effect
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
