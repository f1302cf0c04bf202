package voice

import (
	"slices"

	"raftarium/raft"
)

// sentenceWithStep returns the caption of the shown fact. It proposes a step, unless news is still to come.
func (v *Voice) sentenceWithStep(run *RunState) Sentence {
	f := &v.shown
	step := run.nextStep(f)
	if step == Play {
		return f.proposingPlay()
	}

	// A proposal waits for queued major news, but one that already shows stays. It also waits if only the next
	// caption gives its reason (reasonComesFirst). A violation gets no proposal.
	newsWaits := v.sentence.Next == NoStep && v.queue.hasMajorNews()
	if step == NoStep || newsWaits || f.Tone == Violated || run.reasonComesFirst(f) {
		return f.Sentence
	}

	// Without words, the proposal only highlights its button.
	proposesInWords := run.ProposesSteps || run.WaitsAfterPartition || step == TimeOut
	if !proposesInWords || f.rank == rankRoutine { // the routine of a workload would repeat the words for ever
		s := f.Sentence
		s.Next = step
		return s
	}

	// News is not shortened for a proposal, because it would lose its reason. The state after it proposes the step.
	wordings := f.wordings
	if f.rank != rankState && f.remedy == NoStep {
		wordings = wordings[:1]
	}
	target := run.targetOf(step)
	if s, fits := f.Sentence.withProposal(wordings, run.proposal(step, target)); fits {
		s.Next = step
		s.Target = target
		return s
	}
	return f.Sentence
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
