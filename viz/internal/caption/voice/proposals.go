package voice

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/known"
)

// Step is an action that the sentence proposes to the user.
type Step uint8

// The steps. A first visit takes Fire, Partition, Fire, Heal, Crash, Restart, LoseReply and Lesson.
// Those from Restart on remove an obstacle.
const (
	NoStep Step = iota
	Fire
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

// rests reports whether the effects of the last action are over, so that the run has nothing new to
// show until the user acts.
func (in *Instant) rests() bool {
	l := in.Leader()
	switch {
	case in.Waits || in.IsBlocked() || in.IsStalled():
		return true
	case l == nil:
		return false
	case in.HasWorkload() && !in.HasObstacle(l): // it never ends
		return !in.operatorIsBusy(l)
	case in.HasWorkload():
		return !in.isAboutToBeReplaced(l)
	case slices.ContainsFunc(in.Clients, in.hasJustBegun):
		return false
	case in.HasObstacle(l):
		return !in.isAboutToBeReplaced(l)
	}
	old := in.OldLeader()
	aboutToStepDown := old != nil && in.Connected(l, old)
	logsChange := in.isServing() || in.overwriteIsNear() || in.followersCatchUp()
	return !aboutToStepDown && !logsChange && !in.operatorIsBusy(l)
}

// operatorIsBusy reports whether a change of membership or a transfer goes on without the user's help.
func (in *Instant) operatorIsBusy(l *cluster.ServerView) bool {
	changes := len(in.Changes) > 0 && in.waitingChange().remedy == NoStep && in.oldEntries().remedy == NoStep
	return changes || l.Raft.Transferee != raft.None
}

// hasJustBegun reports whether the operation of a client is still news.
func (in *Instant) hasJustBegun(c cluster.ClientView) bool {
	return c.Busy && in.Now.Sub(c.Since) < newsLifetime
}

// isAboutToBeReplaced reports whether a timer will end the leadership of a server that has an obstacle.
func (in *Instant) isAboutToBeReplaced(l *cluster.ServerView) bool {
	checksQuorum := diagnosis.ChecksQuorum(in.View, l) && !l.Quorum
	return checksQuorum || l.Quorum && in.Challenger(l) != nil || slices.ContainsFunc(in.Servers, func(s cluster.ServerView) bool { return in.awaitsElection(&s) })
}

// awaitsElection reports whether a server gets no heartbeats, and reaches a majority for an election.
func (in *Instant) awaitsElection(s *cluster.ServerView) bool {
	l := in.Leader()
	getsHeartbeats := facts.IsRunning(l) && in.LinkWorks(l.ID, s.ID)
	return s.Quorum && s.Election.Running && !getsHeartbeats
}

// nextStep returns the step that helps the reader of a fact most, or NoStep while the story goes on.
func (in *Instant) nextStep(f *fact) Step {
	switch {
	case in.AwaitsPlay:
		return Play
	case !known.Actions(in.View):
		return NoStep
	case f.remedy != NoStep && !in.Waits && !in.IsBlocked(): // the fact has its reason, even while the story goes on
		return f.remedy
	case !in.rests():
		return NoStep
	}
	h, l := &in.History, in.Leader()
	stuck := l == nil || in.HasObstacle(l)
	switch cut := len(in.Network.Cuts) > 0; {
	case in.Waits && in.Active > 0:
		return Fire
	case stuck:
		return in.remedy(f)
	case in.IsStalled() && in.hasWaitingClient(l) && !f.lacksQuorum: // the fact has no reason for a step
		return NoStep
	case cut && (h.firedInCut || in.HasBusyClient() || in.Active == 0):
		return Heal
	case in.cutOffCandidate().Text != "":
		return Heal
	case in.Invite && !cut && !in.LosesReply && len(in.crashedMembers()) > 0:
		return Restart
	case in.Active == 0:
		return NoStep
	case cut || in.LosesReply:
		return Fire
	case in.Invite && h.healed && !h.crashed && !h.lostReply && in.survivesCrash(l):
		return Crash
	case in.Invite && h.healed && !h.lostReply:
		return LoseReply
	case in.Invite && h.healed && in.Controls.Lesson != "":
		return Lesson
	case h.fired && !h.healed && len(in.Servers) > 1:
		return Partition
	}
	return Fire
}

// survivesCrash reports whether the other voters of a leader could elect a new one.
func (in *Instant) survivesCrash(l *cluster.ServerView) bool {
	voters := in.Voters(l)
	others := facts.Count(voters, func(id raft.ID) bool {
		s := in.Server(id)
		return id != l.ID && facts.IsRunning(s) && !s.DiskFull
	})
	return diagnosis.IsMajority(others, len(voters))
}

// crashedMembers returns the voters and learners that are down, unless their code has failed.
func (in *Instant) crashedMembers() (ids []raft.ID) {
	for i := range in.Servers {
		if s := &in.Servers[i]; !s.Up && s.Failed == "" && s.Standing != cluster.Outside {
			ids = append(ids, s.ID)
		}
	}
	return ids
}

// targetOf returns the server on which a step acts. It returns None if the user has a choice, or if the
// step acts on no single server.
func (in *Instant) targetOf(step Step) raft.ID {
	switch step {
	case Restart:
		if crashed := in.crashedMembers(); len(crashed) == 1 {
			return crashed[0]
		}
	case TimeOut:
		return in.awaitedTimeout().ID
	}
	return raft.None
}

// reasonComesFirst reports whether a piece of news must leave the proposal to the state after it, which
// has the reason for that step.
func (in *Instant) reasonComesFirst(f *fact) bool {
	hasReason := f.rank == background || f.lacksQuorum || f.remedy != NoStep
	return !hasReason && !in.Waits && (in.IsBlocked() || in.IsStalled() || in.state().remedy != NoStep)
}

// proposal returns the sentences that propose a step other than Play, the longest first.
func (in *Instant) proposal(step Step, target raft.ID) []phrase {
	switch {
	case step == TimeOut:
		return []phrase{compose("Press Time out %v.", target)}
	case step == Restart && target != raft.None:
		return []phrase{compose("Restart %v.", target)}
	}
	var proposals []phrase
	for _, text := range in.untargetedProposal(step) {
		proposals = append(proposals, phrase{text: text})
	}
	return proposals
}

// untargetedProposal is proposal for a step without a target.
func (in *Instant) untargetedProposal(step Step) []string {
	switch step {
	case Fire:
		if in.Waits {
			return []string{"Press " + in.Controls.Fire + ", or Play."}
		}
		return []string{"Press " + in.Controls.Fire + "."}
	case Partition:
		return []string{"Press Partition, or drag a server away.", "Press Partition."}
	case Heal:
		return []string{"Press Heal."}
	case Crash:
		return []string{"Press " + in.Controls.Crash + "."}
	case LoseReply:
		return []string{"Press " + in.Controls.LoseReply + "."}
	case Lesson:
		press := "Press " + in.Controls.Lesson
		if len(in.History.singleOps) == 0 {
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
		if in.Controls.NoKeys {
			return []string{"Press More, then Type an action, and enter free all.", "Under More, type the action free all."}
		}
		return []string{"Press / and enter free all."}
	}
	return nil
}

// withProposal returns a sentence with the first proposal and the first wording that fit together.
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
		shortest := f.wordings[len(f.wordings)-1].shortened(Longest - len(brief) - 1)
		s, _ = s.withProposal(append(slices.Clip(f.wordings), shortest), []phrase{{text: brief}})
	}
	s.Next = Play
	return s
}
