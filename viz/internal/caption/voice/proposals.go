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
	case run.HasWorkload() && !run.HasObstacle(leader): // a workload never ends, so its operations do not count
		return !run.operatorIsBusy(leader)
	case run.HasWorkload():
		return !run.isAboutToBeReplaced(leader)
	case slices.ContainsFunc(run.Clients, run.hasJustBegun): // the user first sees how far the request gets
		return false
	case run.HasObstacle(leader):
		return !run.isAboutToBeReplaced(leader)
	}
	old := run.OldLeader()
	// The leader works. An old leader that is connected to it is about to hear of the later term.
	aboutToStepDown := old != nil && run.Connected(leader, old)
	logsChange := run.isServing() || run.overwriteIsNear() || run.followersCatchUp()
	return !aboutToStepDown && !logsChange && !run.operatorIsBusy(leader)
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
	// obstacle of a blocked cluster take precedence, and the second switch handles them.
	case f.remedy != NoStep && !run.WaitsAfterPartition && !run.IsBlocked():
		return f.remedy
	case !run.awaitsUser():
		return NoStep
	}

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

// nextExperiment is nextStep for a cluster whose leader works. It proposes an action that the user has yet to see. The
// cases first finish an experiment that is under way, such as a partition or a crash, and only then begin a new one.
// Without ProposesSteps, a proposal has no words and only highlights its button, and it is limited to Fire, Partition
// and Heal.
func (run *RunState) nextExperiment(leader *cluster.ServerView) Step {
	tried := &run.History
	hasCuts := len(run.Network.Cuts) > 0
	hasClients := run.Active > 0
	switch {
	// The user has seen a request meet the partition, or has no client that could send one.
	case hasCuts && (tried.firedInCut || run.HasBusyClient() || !hasClients):
		return Heal
	case run.cutOffCandidate().Text != "": // a cut-off voter has raised its term above the leader's
		return Heal
	case run.ProposesSteps && !hasCuts && !run.LosesReply && len(run.crashedMembers()) > 0:
		return Restart
	case !hasClients:
		return NoStep
	case hasCuts || run.LosesReply: // only a request shows the effect of this fault
		return Fire
	case run.ProposesSteps && tried.healed && !tried.crashed && !tried.lostReply && run.survivesCrash(leader):
		return Crash
	case run.ProposesSteps && tried.healed && !tried.lostReply:
		return LoseReply
	case run.ProposesSteps && tried.healed && run.Controls.Lesson != "":
		return Lesson
	case tried.fired && !tried.healed && len(run.Servers) > 1:
		return Partition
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

// targetOf returns the server on which a step acts. It returns None if the user has a choice, or if the
// step acts on no single server.
func (run *RunState) targetOf(step Step) raft.ID {
	switch step {
	case Restart:
		if crashed := run.crashedMembers(); len(crashed) == 1 {
			return crashed[0]
		}
	case TimeOut:
		// awaitedTimeout may return nil, so propose TimeOut only in a state in which it has found a server.
		return run.awaitedTimeout().ID
	}
	return raft.None
}

// reasonComesFirst reports whether news must show without a proposal, because only the later caption about the
// state gives the reason for it. "Press Heal" makes sense after "S1 reaches only 2 of 5 servers", and not after a commit.
func (run *RunState) reasonComesFirst(f *fact) bool {
	hasReason := f.rank == rankState || f.lacksQuorum || f.remedy != NoStep
	return !hasReason && !run.WaitsAfterPartition && (run.IsBlocked() || run.IsStalled() || run.describeState().remedy != NoStep)
}

// proposal returns the sentences that propose a step other than Play, the longest first.
func (run *RunState) proposal(step Step, target raft.ID) []phrase {
	switch {
	case step == TimeOut:
		return []phrase{compose("Press Time out %v.", target)}
	case step == Restart && target != raft.None:
		return []phrase{compose("Restart %v.", target)}
	}
	var proposals []phrase
	for _, text := range run.untargetedProposal(step) {
		proposals = append(proposals, phrase{text: text})
	}
	return proposals
}

// untargetedProposal is proposal for a step without a target.
func (run *RunState) untargetedProposal(step Step) []string {
	switch step {
	case Fire:
		if run.WaitsAfterPartition {
			return []string{"Press " + run.Controls.Fire + ", or Play."}
		}
		return []string{"Press " + run.Controls.Fire + "."}
	case Partition:
		return []string{"Press Partition, or drag a server away.", "Press Partition."}
	case Heal:
		return []string{"Press Heal."}
	case Crash:
		return []string{"Press " + run.Controls.Crash + "."}
	case LoseReply:
		return []string{"Press " + run.Controls.LoseReply + "."}
	case Lesson:
		press := "Press " + run.Controls.Lesson
		if len(run.History.singleOps) == 0 {
			return []string{press + ", or select a client to write your own key.", press + ", or select a client.", press + "."}
		}
		return []string{press + "."}
	case Restart:
		return []string{"Restart a server."}
	case Resume:
		return []string{"Resume a server."}
	case RepairNetwork:
		return []string{"Press More to repair the network.", "Press More to change that.", "Press More."}
	case FreeDisks:
		if run.Controls.NoKeys {
			return []string{"Press More, then Type an action, and enter free all.", "Under More, type the action free all."}
		}
		return []string{"Press / and enter free all."}
	}
	return nil
}

// withProposal returns s with the text of a wording and a proposal. It takes the first proposal that fits together
// with any wording, and then the first such wording.
func (s Sentence) withProposal(wordings []phrase, proposals []phrase) (_ Sentence, fits bool) {
	for _, proposal := range proposals {
		for _, wording := range wordings {
			if whole := compose("%v %v", wording, proposal); whole.length() <= Longest {
				s.Text, s.Marks = whole.text, whole.marks
				return s, true
			}
		}
	}
	return s, false
}

// proposingPlay returns the sentence of a fact with the proposal to press Play. No other sentence
// follows in a pause, so it shortens the fact if necessary.
func (f *fact) proposingPlay() Sentence {
	const brief = "Press Play."
	s, fits := f.Sentence.withProposal(f.wordings[:1], []phrase{{text: "Press Play to see the effect."}})
	if !fits {
		// Leave room for a space and the brief proposal. Clip keeps append from writing into the fact's own slice.
		shortest := f.wordings[len(f.wordings)-1].shortened(Longest - len(brief) - 1)
		s, _ = s.withProposal(append(slices.Clip(f.wordings), shortest), []phrase{{text: brief}})
	}
	s.Next = Play
	return s
}
