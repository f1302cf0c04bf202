package judge

import (
	"fmt"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// restarts checks persistence (Figure 2): a server saves currentTerm, votedFor and its log before it replies to an RPC.
// For votedFor, see votes.onRestart.
//
// The judge cannot read the Persister. It compares the first state after a restart with the replies that the server
// has sent before its crash. A server may lose a value that nobody has relied on. The judge accuses it only of losing
// a value that the probe has read from the same field before the crash, so that a misread field accuses nobody.
type restarts struct {
	cluster *cluster
	acks    *acknowledgements
	commits *commits
	applies *applies

	count       int       // the number of restarts that it has checked
	lostEntries *job.Line // the fact of the last restart that has shortened a log, or nil
	// lastAcceptance has each server's last reply that has granted a vote or acknowledged entries, or nil.
	lastAcceptance [tape.MaxServers]*tape.Event
}

// onAcceptance handles a reply that grants a vote or acknowledges entries.
func (r *restarts) onAcceptance(reply *tape.Event) { r.lastAcceptance[reply.Server] = reply }

// onRestart handles the first Change of a server after a restart. It returns the result of each check, which may be nil.
func (r *restarts) onRestart(e *tape.Event) []*job.Finding {
	r.count++
	results := []*job.Finding{r.checkTermSaved(e)}

	s := &r.cluster.servers[e.Server]
	logIsShorter := hasLog(e.State) && isReadable(&s.logBeforeCrash) && s.log.Last() < s.logBeforeCrash.Last()
	if logIsShorter {
		fact := serverFact(s.boot, "", "restarts with a log up to index %d, which reached index %d before its crash", s.log.Last(), s.logBeforeCrash.Last())
		r.lostEntries = &fact
		results = append(results, r.checkCommittedEntrySaved(e))
	}
	return append(results, r.checkAcknowledgedEntrySaved(e))
}

// checkTermSaved checks that a server restarts at least in the term in which it has last accepted a request.
func (r *restarts) checkTermSaved(e *tape.Event) *job.Finding {
	s := &r.cluster.servers[e.Server]
	reply := r.lastAcceptance[e.Server]
	if reply == nil || !hasTerm(e.State) {
		return nil
	}
	replyTerm := r.cluster.requestOf(reply).Term
	hadTerm := s.stateBeforeCrash.Term >= replyTerm
	if hadTerm && e.State.Term < replyTerm {
		text := fmt.Sprintf("%s restarts in term %d, but it has already replied in term %d.", nameOf(e), e.State.Term, replyTerm)
		return violation(Persistence, "Figure 2", text, r.acceptanceFact(reply), s.restartFact())
	}
	return nil
}

// checkCommittedEntrySaved checks a server that restarts with a shorter log. A leader sends no reply for its own
// entries. But if it has needed its own copy for the majority of a commit, and has applied the entry, it must have
// saved that copy.
func (r *restarts) checkCommittedEntrySaved(e *tape.Event) *job.Finding {
	s := &r.cluster.servers[e.Server]
	commit := r.commits.appliedWithOwnReplica[e.Server]
	if commit == nil {
		return nil
	}
	index := commit.State.Commit
	if s.log.Last() < index && index <= s.logBeforeCrash.Last() {
		text := fmt.Sprintf("%s restarts without entry %d, but as leader it has counted its own replica to commit this entry.", nameOf(e), index)
		commitFact := serverFact(commit, commit.State.CommitSite, "commits entry %d", index)
		return violationAt(index, Persistence, "Figure 2", text, commitFact, *r.lostEntries)
	}
	return nil
}

// checkAcknowledgedEntrySaved checks that a server restarts with the highest entry that it has acknowledged. It accuses
// nobody if a request has arrived just before the crash, because a later leader may have replaced the entry unobserved.
func (r *restarts) checkAcknowledgedEntrySaved(e *tape.Event) *job.Finding {
	s := &r.cluster.servers[e.Server]
	ack := r.acks.highest[e.Server]
	if ack == nil || !hasLog(e.State) || s.unobservedRequest {
		return nil
	}
	request := r.cluster.requestOf(ack)
	if hasLastEntry(&s.logBeforeCrash, request) && !hasLastEntry(&s.log, request) {
		index := lastIndex(request)
		text := fmt.Sprintf("%s restarts without entry %d, but it has acknowledged this entry to the leader.", nameOf(e), index)
		return violationAt(index, Persistence, "Figure 2", text, r.acks.fact(ack), s.restartFact())
	}
	return nil
}

// acceptanceFact describes a reply that grants a vote or acknowledges entries.
func (r *restarts) acceptanceFact(reply *tape.Event) job.Line {
	if reply.Message.RPC == tape.RequestVote {
		return r.cluster.voteFact(reply)
	}
	return r.acks.fact(reply)
}

// rulesAfterRestart has the rules that a server can break by restarting with too little state.
var rulesAfterRestart = []string{LogMatching, LeaderCompleteness, StateMachineSafety, ApplyOrder}

// cause describes a restart that may have led to the violation of a rule at an event, or returns nil.
func (r *restarts) cause(failure *tape.Event, rule string) *job.Line {
	if failure.Server == tape.None || !slices.Contains(rulesAfterRestart, rule) {
		return nil
	}
	s := &r.cluster.servers[failure.Server]
	ch := &r.applies.channels[failure.Server]
	snapshotEnd := s.logBeforeCrash.Base
	gapAfterRestart := rule == ApplyOrder && s.stateBeforeCrash != nil && ch.commands == 1

	// The server has saved lastApplied, and continues after it although its snapshot ends earlier.
	continuesAfterLastApplied := ch.lastAppliedAtBoot == failure.N-1
	beyondSnapshot := isReadable(&s.logBeforeCrash) && ch.lastAppliedAtBoot > snapshotEnd
	if gapAfterRestart && continuesAfterLastApplied && beyondSnapshot {
		return new(serverFact(s.boot, "", "restarts with lastApplied %d from its Persister. lastApplied is volatile (Figure 2): "+
			"a crash erases the service's state, so it needs these entries again", ch.lastAppliedAtBoot))
	}

	// The server has lost its snapshot. That shows as a gap, or the probe finds a snapshot without data.
	snapshotMissing := r.applies.inOrder && snapshotEnd > 0 && !ch.restored
	if snapshotMissing && (rule == ApplyOrder || failure.Kind == tape.Found) {
		return new(serverFact(s.boot, "", "restarts, and its service gets no snapshot, although its log was compacted up to index %d", snapshotEnd))
	}

	// No log has lost entries, so the server has probably saved lastApplied in a field that the probe does not know.
	if gapAfterRestart && r.lostEntries == nil {
		return new(serverFact(s.boot, "", "restarts, and its service loses all entries that are not in a snapshot. lastApplied is volatile (Figure 2)"))
	}
	return r.lostEntries
}
