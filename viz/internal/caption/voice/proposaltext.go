package voice

import (
	"slices"

	"raftarium/raft"
)

// proposing returns the sentence of a fact with a step other than Play: "S1 leads term 2. Press Heal." If the words
// do not fit, the sentence proposes nothing.
func (run *RunState) proposing(f *fact, step Step) Sentence {
	// Without words, a step only highlights its button. The routine of a workload would repeat them for ever.
	wantsWords := run.ProposesSteps || run.WaitsAfterPartition || step == TimeOut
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
	proposals, target := run.proposal(step, f.Subject.Server)
	s, fits := f.Sentence.withProposal(wordings, proposals)
	if fits {
		s.Next = step
		s.Target = target
	}
	return s
}

// proposal returns the sentences that propose a step, the longest first, and the server that they name, or None.
// subject is the server that the caption is about.
func (run *RunState) proposal(step Step, subject raft.ID) (proposals []phrase, target raft.ID) {
	switch step {
	case TimeOut:
		return []phrase{compose("Press Time out %v.", subject)}, subject
	case Restart:
		if crashed := run.crashedMembers(); len(crashed) == 1 {
			return []phrase{compose("Restart %v.", crashed[0])}, crashed[0]
		}
	}
	for _, text := range run.untargetedProposal(step) {
		proposals = append(proposals, phrase{text: text})
	}
	return proposals, raft.None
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
