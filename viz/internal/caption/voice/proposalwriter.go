package voice

import (
	"slices"

	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/caption/voice/internal/query"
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

// proposalWriter adds the words for a step to a sentence. It does not choose the step.
type proposalWriter struct {
	run      *diagnosis.Run
	controls *Controls

	proposesSteps       bool // otherwise most steps get no words
	waitsAfterPartition bool
	hasUsedAClient      bool // the user has given one client an operation, and so needs no hint at that
}

// withStep returns the sentence of a fact with a step other than Play: "S1 leads term 2. Press Heal." If the words
// do not fit, the sentence proposes nothing.
func (w proposalWriter) withStep(f *fact, step Step) Sentence {
	// Without words, a step only highlights its button. The routine of a workload would repeat them for ever.
	wantsWords := w.proposesSteps || w.waitsAfterPartition || step == TimeOut
	if step == NoStep || !wantsWords || f.rank == rankRoutine {
		s := f.Sentence
		s.Next = step
		return s
	}

	// News is not shortened for a proposal, because it would lose its reason. The state after it proposes the step.
	wordings := f.wordings // the longest first
	if isPlainNews := f.rank != rankState && f.remedy == NoStep; isPlainNews {
		wordings = wordings[:1]
	}
	proposals, target := w.proposal(step, f.Subject.Server)
	s, fits := f.Sentence.withProposal(wordings, proposals)
	if fits {
		s.Next = step
		s.Target = target
	}
	return s
}

// proposal returns the sentences that propose a step, the longest first, and the server that they name, or None.
// subject is the server that the caption is about.
func (w proposalWriter) proposal(step Step, subject raft.ID) (proposals []phrase, target raft.ID) {
	switch step {
	case TimeOut:
		return []phrase{compose("Press Time out %v.", subject)}, subject
	case Restart:
		if crashed := query.CrashedMembers(w.run); len(crashed) == 1 {
			return []phrase{compose("Restart %v.", crashed[0])}, crashed[0]
		}
	}
	for _, text := range w.untargetedProposal(step) {
		proposals = append(proposals, phrase{text: text})
	}
	return proposals, raft.None
}

// untargetedProposal is proposal for a step without a target.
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
	case Restart:
		return []string{"Restart a server."}
	case Resume:
		return []string{"Resume a server."}
	case RepairNetwork:
		return []string{"Press More to repair the network.", "Press More to change that.", "Press More."}
	case FreeDisks:
		if w.controls.NoKeys {
			return []string{"Press More, then Type an action, and enter free all.", "Under More, type the action free all."}
		}
		return []string{"Press / and enter free all."}
	}
	return nil
}

// withPlay returns the sentence of a fact with the proposal to press Play. No other sentence
// follows in a pause, so it shortens the fact if necessary.
func withPlay(f *fact) Sentence {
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
