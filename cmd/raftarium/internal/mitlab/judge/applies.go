package judge

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/internal/sliceutil"
	"raftarium/netsim/cluster/recording/tape"
)

// applies checks state machine safety (§5.4.3): no two servers apply different commands at the same index. Each server
// must also apply its entries in order, without gaps (§5.3). Both rules need only the applyCh messages, not the Raft's
// fields. Pass each Apply to the checks before onApply.
type applies struct {
	cluster   *cluster
	acks      *acknowledgements
	committed *committedTerms
	// inOrder means that the tape lists the messages in the order the service received them. That holds only in our
	// Raft-only tests, where the probe sees them arrive.
	inOrder bool

	first    map[int]*application // the first one of each index
	channels [tape.MaxServers]applyChannel
	// overtaken maps each Boot to the OvertakenRemarks of that incarnation. They are collected in advance, because such a
	// remark follows the gap that it explains.
	overtaken map[*tape.Event][]*tape.Event
}

func newApplies(c *cluster, acks *acknowledgements, committed *committedTerms, events []tape.Event, inOrder bool) *applies {
	a := &applies{cluster: c, acks: acks, committed: committed, inOrder: inOrder, first: map[int]*application{}, overtaken: map[*tape.Event][]*tape.Event{}}
	var boots [tape.MaxServers]*tape.Event
	for i := range events {
		switch e := &events[i]; {
		case e.Kind == tape.Boot:
			boots[e.Server] = e
		case e.Kind == tape.Remark && strings.HasPrefix(e.Text, job.OvertakenRemark):
			boot := boots[e.Server]
			a.overtaken[boot] = append(a.overtaken[boot], e)
		}
	}
	return a
}

// applyChannel tracks a server's applyCh since it last started.
type applyChannel struct {
	appliedUpTo       int           // the highest index that the service has
	commands          int           // number of commands applied
	lastApply         *tape.Event   // the last of them, or nil
	restored          bool          // the service has received a snapshot
	senders           []*tape.Event // remarks naming the go statements of competing senders
	lastAppliedAtBoot int           // lastApplied right after Make, or 0
	unsent            []*tape.Event // the remarks on messages that a select didn't send
	overtaken         []*tape.Event // the remarks on overtaken snapshots, including future ones
	refusal           *tape.Event   // the last RefusedRemark for a snapshot beyond appliedUpTo, or nil
	restart           *tape.Event   // the first Change, if the server had crashed before
	commitChanges     []*tape.Event // the Changes that led to the current commitIndex, in ascending order of commitIndex
	gapExplained      bool          // the last command skipped an unsent message or a refused snapshot, or overtook a snapshot
}

// firstCovering returns the position in commitChanges of the first commitIndex that covers index, or else the length.
func (ch *applyChannel) firstCovering(index int) int {
	i, _ := slices.BinarySearchFunc(ch.commitChanges, index, func(e *tape.Event, index int) int { return e.State.Commit - index })
	return i
}

// commitCovering returns the Change in which commitIndex reached index, or nil.
func (ch *applyChannel) commitCovering(index int) *tape.Event {
	if i := ch.firstCovering(index); i < len(ch.commitChanges) {
		return ch.commitChanges[i]
	}
	return nil
}

// droppedBefore returns the remark on the first message before index that a select didn't send and that the service
// still lacks, or nil.
func (ch *applyChannel) droppedBefore(index int) *tape.Event {
	for _, remark := range ch.unsent {
		if ch.appliedUpTo < remark.N && remark.N < index {
			return remark
		}
	}
	return nil
}

// overtakenBy returns the remark on the snapshot that should have directly preceded the command at index, or nil.
func (ch *applyChannel) overtakenBy(index int) *tape.Event {
	for _, remark := range ch.overtaken {
		if remark.N == index-1 {
			return remark
		}
	}
	return nil
}

// refusalFacts describes the last snapshot that CondInstallSnapshot refused, if the service still lacks its entries.
func (ch *applyChannel) refusalFacts() []job.Line {
	remark := ch.refusal
	if remark == nil || remark.N <= ch.appliedUpTo {
		return nil
	}
	const text = "sends a snapshot up to index %d on applyCh, but its CondInstallSnapshot returns false, so the service drops that snapshot"
	return []job.Line{serverFact(remark, siteOfRemark(remark).String(), text, remark.N)}
}

func (a *applies) onBoot(e *tape.Event) {
	a.channels[e.Server] = applyChannel{overtaken: a.overtaken[e]}
}

func (a *applies) onRemark(e *tape.Event) {
	switch {
	case e.Text == job.AppliedRemark:
		a.channels[e.Server].lastAppliedAtBoot = e.N
	case strings.HasPrefix(e.Text, job.SenderRemark):
		a.channels[e.Server].senders = append(a.channels[e.Server].senders, e)
	case strings.HasPrefix(e.Text, job.UnsentRemark):
		a.channels[e.Server].unsent = append(a.channels[e.Server].unsent, e)
	case strings.HasPrefix(e.Text, job.RefusedRemark) && e.N > a.channels[e.Server].appliedUpTo:
		a.channels[e.Server].refusal = e
	}
}

// onChange tracks a server's commitIndex. before is the previous state, or nil.
func (a *applies) onChange(e *tape.Event, before *tape.State) {
	ch := &a.channels[e.Server]
	if before == nil && a.cluster.servers[e.Server].stateBeforeCrash != nil {
		ch.restart = e
	}
	if hasCommit(e.State) && (before == nil || e.State.Commit != before.Commit) {
		ch.commitChanges = append(ch.commitChanges[:ch.firstCovering(e.State.Commit)], e)
	}
}

func (a *applies) onRestore(e *tape.Event) {
	a.channels[e.Server].appliedUpTo = e.N
	a.channels[e.Server].restored = true
}

func (a *applies) onApply(e *tape.Event) {
	if a.first[e.N] == nil {
		a.first[e.N] = a.newApplication(e)
	}
	ch := &a.channels[e.Server]
	ch.gapExplained = ch.droppedBefore(e.N) != nil || ch.overtakenBy(e.N) != nil || ch.refusalFacts() != nil
	ch.appliedUpTo = max(ch.appliedUpTo, e.N)
	ch.unsent = sliceutil.Filter(ch.unsent, func(remark *tape.Event) bool { return remark.N > ch.appliedUpTo })
	ch.commands++
	ch.lastApply = e
}

// newApplication describes the current event, an Apply.
func (a *applies) newApplication(e *tape.Event) *application {
	ch := &a.channels[e.Server]
	app := &application{apply: e, commit: ch.commitCovering(e.N), badSuccess: a.acks.despiteMismatch[e.Server]}
	app.commitsAtRestart = app.commit != nil && app.commit == ch.restart
	return app
}

// checkCommand compares a command with the first one that any server has applied at its index.
func (a *applies) checkCommand(e *tape.Event) *job.Finding {
	if first := a.first[e.N]; first != nil && first.apply.Text != e.Text {
		return a.differentCommandsViolation(first, a.newApplication(e))
	}
	return nil
}

// differentCommandsViolation blames one of two applications of an index. Being first doesn't make a command right: a
// server may apply an uncommitted entry long before a leader commits a different one. So the leaders' commits decide.
func (a *applies) differentCommandsViolation(first, second *application) *job.Finding {
	index := second.apply.N
	committed, isCommitted := a.committed.at(index)
	firstIsWrong := first.commitsAtRestart && !second.commitsAtRestart
	if isCommitted {
		firstIsWrong = committed.command == second.apply.Text && !first.mayBeLeadersCommit()
	}

	wrong, other := second, first
	if firstIsWrong {
		wrong, other = first, second
	}
	evidence := wrong.facts(a.cluster)
	if firstIsWrong && isCommitted {
		change := committed.change
		evidence = append(evidence, serverFact(change, "", "commits entry %d, with the command %q, as leader of term %d", index, committed.command, change.State.Term))
	}
	if other.commitsAtRestart && !isCommitted { // it may be just as wrong
		evidence = append(evidence, other.commitFact())
	}
	evidence = slices.Concat([]job.Line{applyFact(first.apply)}, evidence, []job.Line{applyFact(second.apply)})
	sortFacts(evidence)

	const rule = "All servers must apply the same command at each index."
	text := fmt.Sprintf("%s applied the command %q at index %d, but %s had applied %q there. "+rule,
		NameOf(second.apply), second.apply.Text, index, NameOf(first.apply), first.apply.Text)
	if firstIsWrong && isCommitted {
		text = fmt.Sprintf("%s applied the command %q at index %d, but the leader of term %d committed %q there, which %s then applied. "+
			"A server must apply only entries that a leader has committed.",
			NameOf(first.apply), first.apply.Text, index, committed.change.State.Term, second.apply.Text, NameOf(second.apply))
	}
	f := violation(StateMachineSafety, "§5.4.3", text, evidence...)
	f.Culprit = new(wrong.apply.Server)

	// Mark the entry only if it is known to be wrong. A later leader may have replaced it with the right one.
	entry, inLog := a.cluster.servers[wrong.apply.Server].log.At(index)
	replaced := inLog && entry.Command == committed.command && entry.Term == committed.term
	if isCommitted && !replaced {
		f.Index = index
	}
	return f
}

// checkNoGap checks that e doesn't skip an index. The evidence cites a refused snapshot, a select that didn't send a
// skipped index, and the go statements of any goroutines that were competing to send on applyCh.
func (a *applies) checkNoGap(e *tape.Event) *job.Finding {
	ch := &a.channels[e.Server]
	if !a.inOrder || e.N <= ch.appliedUpTo+1 {
		return nil
	}

	evidence := ch.refusalFacts()
	if remark := ch.droppedBefore(e.N); remark != nil {
		const text = "doesn't send index %d on applyCh, because its select takes another branch"
		evidence = append(evidence, serverFact(remark, siteOfRemark(remark).String(), text, remark.N))
	}
	evidence = append(evidence, applyFact(e))
	evidence = append(evidence, ch.senderFacts(e.N)...)
	text := fmt.Sprintf("%s sent index %d on applyCh, but its service was waiting for index %d. "+
		"Raft must send entries in order, and may skip only those in a snapshot that the service has.",
		NameOf(e), e.N, ch.appliedUpTo+1)
	if skipped, inLog := a.cluster.servers[e.Server].log.At(ch.appliedUpTo + 1); inLog && skipped.Command == "" {
		text += fmt.Sprintf(" Entry %d has no command, but the service needs its index too. "+
			"If a new leader appends such an entry, remove that step, because the lab's own tests reject it.", ch.appliedUpTo+1)
	}
	return violation(ApplyOrder, "§5.3", text, evidence...)
}

// refusalFacts describes a refused snapshot that may explain why the failing server made no progress.
func (a *applies) refusalFacts(failure *tape.Event, rule string) []job.Line {
	if rule != job.Progress || failure.Server == tape.None {
		return nil
	}
	return a.channels[failure.Server].refusalFacts()
}

// senderFacts names the goroutines that the command at index has overtaken, or may have.
func (ch *applyChannel) senderFacts(index int) (facts []job.Line) {
	if remark := ch.overtakenBy(index); remark != nil {
		text := fmt.Sprintf("this entry overtakes the snapshot up to index %d, which another goroutine sends", remark.N)
		return []job.Line{{Text: text, Site: siteOfRemark(remark)}}
	}
	for _, remark := range ch.senders {
		if remark.N == index {
			const text = "several goroutines send on applyCh, so they can overtake each other; one of them starts here"
			facts = append(facts, job.Line{Text: text, Site: siteOfRemark(remark)})
		}
	}
	return facts
}

// checkNoRepeat warns about a repeated index. This isn't a failure, because a service can ignore repeats, as testers
// did up to 2021.
func (a *applies) checkNoRepeat(e *tape.Event) *tape.Finding {
	if !a.inOrder || e.N > a.channels[e.Server].appliedUpTo {
		return nil
	}
	const text = "A server sent an index on applyCh that its service already had. In newer versions of the lab, this fails the snapshot tests."
	return NewWarning("repeated apply", text, applyFact(e))
}
