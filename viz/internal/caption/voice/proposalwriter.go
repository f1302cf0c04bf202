package voice

import (
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/caption/voice/internal/query"
)

// Controls says how to refer to the controls whose label or location depends on the screen.
type Controls struct {
	Fire      string // "Fire 5 Appends"
	Crash     string // "Crash leader" or "Crash"
	LoseReply string // "Lose a reply" or "More, then Lose a reply"
	Lesson    string // "Lessons for a guided path", or "" if no lesson is due
	Key       string // the key that the buttons read and write
	NoKeys    bool   // the user may have no keyboard
	TimeOut   bool   // the cluster view can show a Time out or Promote button
}

// proposalWriter appends a proposal to a caption. The caller chooses the step.
type proposalWriter struct {
	run      *diagnosis.Run
	controls *Controls

	proposesSteps       bool // if false, most steps only highlight their button
	waitsAfterPartition bool
	hasUsedAClient      bool // the user has already given a client an operation, so needs no hint
}

// withStep returns f's caption followed by a proposal for step: "S1 leads term 2. Press Heal." If that doesn't fit,
// nothing is proposed. For the Play step, use withPlay.
func (w proposalWriter) withStep(f *fact, step Step) Caption {
	// Without text, a step just highlights its button. That's all routine news gets, or a workload would repeat the
	// proposal forever.
	wantsWords := w.proposesSteps || w.waitsAfterPartition || step == TimeOut
	if step == NoStep || !wantsWords || f.rank == rankRoutine {
		c := f.Caption
		c.Next = step
		return c
	}

	// Don't shorten news to fit a proposal, because it would lose its reason. The state fact that follows can propose
	// the step.
	wordings := f.wordings // longest first
	if isPlainNews := f.rank != rankState && f.remedy == NoStep; isPlainNews {
		wordings = wordings[:1]
	}
	proposals, target := w.proposal(step, f.Subject.Server)
	if step == f.remedy && f.control.text != "" {
		proposals = []phrase{compose("Press %v.", f.control)}
	}
	c, fits := f.Caption.withProposal(wordings, proposals)
	if fits {
		c.Next = step
		c.Target = target
	}
	return c
}

// proposal returns the wordings for step, longest first, and the server they name, if any. subject is the server that
// the caption is about.
func (w proposalWriter) proposal(step Step, subject raft.ID) (proposals []phrase, target raft.ID) {
	switch step {
	case TimeOut:
		return []phrase{compose("Press Time out %v.", subject)}, subject
	case Promote:
		learner := readyLearner(w.run)
		return []phrase{compose("Press Promote %v to give it a vote.", learner), compose("Press Promote %v.", learner)}, learner
	case Restart:
		if crashed := query.CrashedMembers(w.run); len(crashed) == 1 {
			return []phrase{compose("Restart %v.", crashed[0])}, crashed[0]
		}
	case Resume:
		if paused := query.PausedMembers(w.run); len(paused) == 1 {
			return []phrase{compose("Resume %v.", paused[0])}, paused[0]
		}
	}
	for _, text := range w.untargetedProposal(step) {
		proposals = append(proposals, phrase{text: text})
	}
	return proposals, raft.None
}

// untargetedProposal returns the wordings that name no server.
func (w proposalWriter) untargetedProposal(step Step) []string {
	switch step {
	case Fire:
		if w.waitsAfterPartition {
			return []string{"Press " + w.controls.Fire + ", or Play."}
		}
		return []string{"Press " + w.controls.Fire + "."}
	case Partition:
		return []string{"Press Partition, or drag a server away.", "Press Partition."}
	case Heal:
		return []string{"Press Heal."}
	case Crash:
		return []string{"Press " + w.controls.Crash + "."}
	case LoseReply:
		return []string{"Press " + w.controls.LoseReply + "."}
	case Lesson:
		press := "Press " + w.controls.Lesson
		if !w.hasUsedAClient {
			return []string{press + ", or select a client to write your own key.", press + ", or select a client.", press + "."}
		}
		return []string{press + "."}
	case WatchRule:
		return []string{"To see why the rule matters, press Watch it break.", "Press Watch it break."}
	case Restart:
		return []string{"Restart a server."}
	case Resume:
		return []string{"Resume a server."}
	case RepairNetwork:
		return []string{"Press More to repair the network.", "Press More to change that.", "Press More."}
	case FreeDisks:
		if w.controls.NoKeys {
			return []string{"Press More, then Type an action, and enter “free all”.", "Under More, type the action “free all”."}
		}
		return []string{"Press / and enter “free all”."}
	}
	return nil
}

// withPlay returns f's caption followed by a prompt to press Play. No other caption will follow while the run is
// paused, so it takes a shorter wording of f if necessary. If none leaves room, only the button's highlight remains.
func withPlay(f *fact) Caption {
	c, fits := f.Caption.withProposal(f.wordings[:1], []phrase{{text: "Press Play to see the effect."}})
	if !fits {
		c, _ = c.withProposal(f.wordings, []phrase{{text: "Press Play."}})
	}
	c.Next = Play
	return c
}
