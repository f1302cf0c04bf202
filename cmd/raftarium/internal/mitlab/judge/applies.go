package judge

import (
	"fmt"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// State machine safety (§5.4.3): no two servers apply different commands at one index. Each server also applies its
// entries in order, without a gap (§5.3). The judge checks the order only in our tests of Raft alone, because only
// there does the probe see the messages arrive. Both rules need only the messages on applyCh, and no field of the
// Raft.

// onApply handles a command on applyCh. e.N is its index.
func (j *judge) onApply(e *tape.Event) {
	j.checkApply(e)
	j.checkApplyOrder(e)
	j.onLeaderApply(e)

	if j.firstApplies[e.N] == nil {
		j.firstApplies[e.N] = e
	}
	s := &j.servers[e.Server]
	s.appliedUpTo = max(s.appliedUpTo, e.N)
	s.applyCount++
	if commit := s.commitWithOwnReplica; commit != nil && e.N >= commit.State.Commit {
		s.appliedCommitWithOwnReplica = commit
	}
}

// checkApply compares a command with the first one that any server has applied at its index.
func (j *judge) checkApply(e *tape.Event) {
	if first := j.firstApplies[e.N]; first != nil && first.Text != e.Text {
		j.failDifferentCommands(first, e)
	}
}

func (j *judge) failDifferentCommands(first, second *tape.Event) {
	s := &j.servers[second.Server]
	evidence := []job.Line{j.applyFact(first)}
	if reply := s.successDespiteMismatch; reply != nil {
		prevLogIndex := j.requestOf(reply).Index
		evidence = append(evidence, j.fact(reply, reply.Site, "replies with success, but its entry %d does not match prevLogTerm", prevLogIndex))
	}
	if hasCommit(s.presentState()) {
		evidence = append(evidence, j.fact(second, s.state.CommitSite, "has commitIndex %d", s.state.Commit))
	}
	evidence = append(evidence, j.applyFact(second))

	text := fmt.Sprintf("%s applies the command %q at index %d, but %s has applied %q there.",
		nameOf(second), second.Text, second.N, nameOf(first), first.Text)
	j.failAt(second.N, StateMachineSafety, "§5.4.3", text, evidence...)
}

// checkApplyOrder checks that a command has the next index that the service needs. A repeated index is only a warning,
// because a service can ignore it, as the testers up to 2021 do.
func (j *judge) checkApplyOrder(e *tape.Event) {
	if !j.appliesInOrder {
		return
	}
	applied := j.servers[e.Server].appliedUpTo
	if e.N > applied+1 {
		text := fmt.Sprintf("%s applies index %d, but its service has the entries only up to index %d.", nameOf(e), e.N, applied)
		j.fail(ApplyOrder, "§5.3", text, j.skipEvidence(e)...)
	} else if e.N <= applied {
		j.warn("repeated apply", "A server applies an index that its service already has. The course's newer snapshot tests fail for this.", j.applyFact(e))
	}
}

// skipEvidence describes an apply that skips an index. If several goroutines were about to send on applyCh, it names
// their go statements.
func (j *judge) skipEvidence(apply *tape.Event) []job.Line {
	evidence := []job.Line{j.applyFact(apply)}
	for _, remark := range j.servers[apply.Server].senders {
		if remark.N == apply.N {
			const text = "several goroutines send on applyCh, and can overtake each other; this go statement starts one"
			evidence = append(evidence, job.Line{Text: text, Site: siteOfRemark(remark)})
		}
	}
	return evidence
}

func (j *judge) applyFact(apply *tape.Event) job.Line {
	return j.fact(apply, apply.Site, "applies index %d", apply.N)
}
