package judge

import (
	"fmt"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// applies checks state machine safety (§5.4.3): no two servers apply different commands at the same index. Each server
// must also apply its entries in order, without gaps (§5.3). Both rules need only the applyCh messages, not the Raft's
// fields. Pass each Apply to the checks before onApply.
type applies struct {
	cluster *cluster
	acks    *acknowledgements
	// inOrder means that the tape lists the messages in the order the service received them. That holds only in our
	// Raft-only tests, where the probe sees them arrive.
	inOrder bool

	first    map[int]*tape.Event // the first Apply of each index
	channels [tape.MaxServers]applyChannel
	// overtaken maps each Boot to the OvertakenRemarks of that incarnation. They are collected in advance, because such a
	// remark follows the gap that it explains.
	overtaken map[*tape.Event][]*tape.Event
}

func newApplies(c *cluster, acks *acknowledgements, events []tape.Event, inOrder bool) *applies {
	a := &applies{cluster: c, acks: acks, inOrder: inOrder, first: map[int]*tape.Event{}, overtaken: map[*tape.Event][]*tape.Event{}}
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
	restored          bool          // the service has received a snapshot
	senders           []*tape.Event // remarks naming the go statements of competing senders
	lastAppliedAtBoot int           // lastApplied right after Make, or 0
	unsent            []*tape.Event // the remarks on messages that a select didn't send
	overtaken         []*tape.Event // the remarks on overtaken snapshots, including future ones
	gapExplained      bool          // the last command skipped an unsent message, or overtook a snapshot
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
	}
}

func (a *applies) onRestore(e *tape.Event) {
	a.channels[e.Server].appliedUpTo = e.N
	a.channels[e.Server].restored = true
}

func (a *applies) onApply(e *tape.Event) {
	if a.first[e.N] == nil {
		a.first[e.N] = e
	}
	ch := &a.channels[e.Server]
	ch.gapExplained = ch.droppedBefore(e.N) != nil || ch.overtakenBy(e.N) != nil
	ch.appliedUpTo = max(ch.appliedUpTo, e.N)
	ch.unsent = filter(ch.unsent, func(remark *tape.Event) bool { return remark.N > ch.appliedUpTo })
	ch.commands++
}

// checkCommand compares a command with the first one that any server has applied at its index.
func (a *applies) checkCommand(e *tape.Event) *job.Finding {
	if first := a.first[e.N]; first != nil && first.Text != e.Text {
		return a.differentCommandsViolation(first, e)
	}
	return nil
}

func (a *applies) differentCommandsViolation(first, second *tape.Event) *job.Finding {
	s := &a.cluster.servers[second.Server]
	evidence := []job.Line{applyFact(first)}
	if reply := a.acks.despiteMismatch[second.Server]; reply != nil {
		prevLogIndex := a.cluster.requestOf(reply).Index
		evidence = append(evidence, serverFact(reply, reply.Site, "replies with success, although the term of its entry %d isn't prevLogTerm", prevLogIndex))
	}
	if hasCommit(s.upToDateState()) {
		evidence = append(evidence, serverFact(second, s.state.CommitSite, "has commitIndex %d", s.state.Commit))
	}
	evidence = append(evidence, applyFact(second))

	text := fmt.Sprintf("%s applied the command %q at index %d, but %s had applied %q there. All servers must apply the same command at each index.",
		nameOf(second), second.Text, second.N, nameOf(first), first.Text)
	return violationAt(second.N, StateMachineSafety, "§5.4.3", text, evidence...)
}

// checkNoGap checks that e doesn't skip an index. The evidence cites a select that didn't send a skipped index, and
// the go statements of any goroutines that were competing to send on applyCh.
func (a *applies) checkNoGap(e *tape.Event) *job.Finding {
	ch := &a.channels[e.Server]
	if !a.inOrder || e.N <= ch.appliedUpTo+1 {
		return nil
	}

	var evidence []job.Line
	if remark := ch.droppedBefore(e.N); remark != nil {
		const text = "doesn't send index %d on applyCh, because its select takes another branch"
		evidence = append(evidence, serverFact(remark, siteOfRemark(remark).String(), text, remark.N))
	}
	evidence = append(evidence, applyFact(e))
	evidence = append(evidence, ch.senderFacts(e.N)...)
	text := fmt.Sprintf("%s sent index %d on applyCh, but its service was waiting for index %d. "+
		"Raft must send entries in order, and may skip only those in a snapshot that the service has.",
		nameOf(e), e.N, ch.appliedUpTo+1)
	return violation(ApplyOrder, "§5.3", text, evidence...)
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
	return newWarning("repeated apply", text, applyFact(e))
}
