package voice

import "raftarium/viz/internal/facts"

// When the effects of the last action are over, the caption proposes the next one: "S1 leads term 2. Press Heal."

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
	TimeOut // the subject of the caption, whose timer runs out only by hand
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

// nextStep returns the step that the caption of a fact proposes, or NoStep.
func (run *RunState) nextStep(f *fact) Step {
	if f.Tone == Violated || !facts.AcceptsActions(run.View) { // the user cannot act on a recording
		return NoStep
	}
	step := run.usefulStep(f)
	if step != NoStep && run.reasonComesLater(f) {
		return NoStep
	}
	return step
}

// usefulStep returns the step that helps the reader of a fact most. The first three cases say whether it is time for a
// step. The others are for a run at rest, where a repair comes before a new experiment.
func (run *RunState) usefulStep(f *fact) Step {
	leader := run.Leader()
	hasClients := run.Active > 0
	switch {
	// The speed Auto holds time after a partition, so that the user can send a request into it.
	case run.WaitsAfterPartition && hasClients:
		return Fire
	// The fact explains a wait and has its own remedy, such as Heal for a learner that is cut off. That need not wait
	// for other effects. But a cluster that can neither commit nor elect (IsBlocked) needs its repair first.
	case f.remedy != NoStep && !run.WaitsAfterPartition && !run.IsBlocked():
		return f.remedy
	// The user should watch, for example the election after a crash.
	case run.isSettling():
		return NoStep

	// Nothing commits, for a known reason. With three of five servers down, the step is Restart.
	case leader == nil || run.HasObstacle(leader):
		return run.remedyStep(f)
	// Clients have waited for long (IsStalled), for an unknown reason. A further fault would only confuse.
	case run.IsStalled() && run.hasWaitingClient(leader) && !f.lacksQuorum:
		return NoStep
	}
	return run.nextExperiment(leader)
}

// reasonComesLater reports whether only the later caption about the state gives the reason for a step. "Press Heal"
// makes sense after "S1 reaches only 2 of 5 servers", and not after the news of a commit.
func (run *RunState) reasonComesLater(f *fact) bool {
	hasReason := f.rank == rankState || f.lacksQuorum || f.remedy != NoStep || run.WaitsAfterPartition
	return !hasReason && (run.IsBlocked() || run.IsStalled() || run.describeState().remedy != NoStep)
}
