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
// We can't read the Persister, so we compare the first state after a restart with the replies that the server sent
// before crashing. A server may lose a value that nobody relied on. To keep a misread field from causing false alarms,
// we report only the loss of a value that the probe read from the same field before the crash.
type restarts struct {
	cluster *cluster
	acks    *acknowledgements
	commits *commits
	applies *applies

	count       int       // number of restarts checked
	lostEntries *job.Line // describes the last restart that shortened a log, or nil
	// lastAcceptance holds each server's last vote or acknowledgement.
	lastAcceptance [tape.MaxServers]acceptance
}

// acceptance is a reply that depends on its sender's term. At most one field is set.
type acceptance struct {
	vote *tape.Event
	ack  *acknowledgement
}

// onVote handles a reply that grants a vote.
func (r *restarts) onVote(vote *tape.Event) { r.lastAcceptance[vote.Server] = acceptance{vote: vote} }

// onAcknowledgement handles a follower's acknowledgement, which may be nil.
func (r *restarts) onAcknowledgement(ack *acknowledgement) {
	if ack != nil {
		r.lastAcceptance[ack.reply.Server] = acceptance{ack: ack}
	}
}

// onRestart handles a server's first Change after a restart. It returns each check's result, which may be nil.
func (r *restarts) onRestart(e *tape.Event) []*job.Finding {
	r.count++
	results := []*job.Finding{r.checkTermSaved(e)}

	s := &r.cluster.servers[e.Server]
	logIsShorter := hasLog(e.State) && isReadable(&s.logBeforeCrash) && s.log.Last() < s.logBeforeCrash.Last()
	if logIsShorter {
		fact := serverFact(s.boot, "", "restarts with a log that ends at index %d; before the crash, it ended at index %d", s.log.Last(), s.logBeforeCrash.Last())
		r.lostEntries = &fact
		results = append(results, r.checkCommittedEntrySaved(e))
	}
	return append(results, r.checkAcknowledgedEntrySaved(e))
}

// checkTermSaved checks that a server doesn't restart in an earlier term than the last request it accepted.
func (r *restarts) checkTermSaved(e *tape.Event) *job.Finding {
	s := &r.cluster.servers[e.Server]
	var replyTerm int
	var replyFact job.Line
	switch last := r.lastAcceptance[e.Server]; {
	case last.vote != nil:
		replyTerm, replyFact = r.cluster.requestOf(last.vote).Term, r.cluster.voteFact(last.vote)
	case last.ack != nil:
		replyTerm, replyFact = last.ack.term, last.ack.fact()
	default:
		return nil
	}

	hadTerm := s.stateBeforeCrash.Term >= replyTerm
	if hadTerm && hasTerm(e.State) && e.State.Term < replyTerm {
		text := fmt.Sprintf("%s restarted in term %d, but it had already replied in term %d. A server must save currentTerm before it replies, and restore it after a crash.", NameOf(e), e.State.Term, replyTerm)
		return violation(Persistence, "Figure 2", text, replyFact, s.restartFact())
	}
	return nil
}

// checkCommittedEntrySaved checks a server that restarts with a shorter log. A leader doesn't acknowledge its own
// entries, but if it counted its own copy towards a majority and then applied the entry, it must have saved that copy.
func (r *restarts) checkCommittedEntrySaved(e *tape.Event) *job.Finding {
	s := &r.cluster.servers[e.Server]
	commit := r.commits.appliedWithOwnReplica[e.Server]
	if commit == nil {
		return nil
	}
	index := commit.State.Commit
	if s.log.Last() < index && index <= s.logBeforeCrash.Last() {
		text := fmt.Sprintf("%s restarted without entry %d, but as leader it had counted its own copy to commit that entry. "+
			"A leader must save an entry before it counts its own copy, and restore it after a crash.", NameOf(e), index)
		commitFact := serverFact(commit, commit.State.CommitSite, "commits entry %d", index)
		return violationAt(index, Persistence, "Figure 2", text, commitFact, *r.lostEntries)
	}
	return nil
}

// checkAcknowledgedEntrySaved checks that a server restarts with the highest entry that it acknowledged. It's skipped
// if a request arrived just before the crash, because a later leader may have replaced the entry unobserved.
func (r *restarts) checkAcknowledgedEntrySaved(e *tape.Event) *job.Finding {
	s := &r.cluster.servers[e.Server]
	ack := r.acks.highest[e.Server]
	if ack == nil || !hasLog(e.State) || s.unobservedRequest {
		return nil
	}
	if hasEntry(&s.logBeforeCrash, ack.entry) && !hasEntry(&s.log, ack.entry) {
		index := ack.entry.index
		text := fmt.Sprintf("%s restarted without entry %d, which it had acknowledged to the leader. "+
			"A server must save its log before it replies, and restore it after a crash.", NameOf(e), index)
		if ack.isCounted {
			text = fmt.Sprintf("%[1]s restarted without entry %[2]d of term %[3]d, but the leader had taken a message from %[1]s as an acknowledgement of that entry. "+
				"A leader may count only the entries that a follower has saved, and the follower must restore them after a crash.", NameOf(e), index, ack.entry.term)
		}
		return violationAt(index, Persistence, "Figure 2", text, ack.fact(), s.restartFact())
	}
	return nil
}

// rulesAfterPartialSave lists the rules that a server can break by restarting with only the first of two saves.
var rulesAfterPartialSave = slices.Concat(rulesAfterRestart, []string{Persistence, OneVote, OutdatedVote, job.Panic, job.Exit, job.Progress})

// saveCrashFacts describes the crash that the failing server restarted from, if it came right after a save.
func (r *restarts) saveCrashFacts(failure *tape.Event, rule string) []job.Line {
	if failure.Server == tape.None || !slices.Contains(rulesAfterPartialSave, rule) {
		return nil
	}
	if remark := r.cluster.servers[failure.Server].saveCrashBeforeBoot; remark != nil {
		return []job.Line{SaveCrashFact(remark)}
	}
	return nil
}

// rulesAfterRestart lists the rules that a server can break by restarting with too little state.
var rulesAfterRestart = []string{LogMatching, LeaderCompleteness, StateMachineSafety, ApplyOrder}

// cause describes a restart that may have led to rule being broken at the failure event, or returns nil.
func (r *restarts) cause(failure *tape.Event, rule string) *job.Line {
	if failure.Server == tape.None || !slices.Contains(rulesAfterRestart, rule) {
		return nil
	}
	s := &r.cluster.servers[failure.Server]
	ch := &r.applies.channels[failure.Server]
	if rule == ApplyOrder && ch.gapExplained {
		return nil
	}
	snapshotEnd := s.logBeforeCrash.Base
	gapAfterRestart := rule == ApplyOrder && s.stateBeforeCrash != nil && ch.commands == 1

	// The server persisted lastApplied and resumes from there, although its snapshot ends earlier.
	continuesAfterLastApplied := ch.lastAppliedAtBoot == failure.N-1
	beyondSnapshot := isReadable(&s.logBeforeCrash) && ch.lastAppliedAtBoot > snapshotEnd
	if gapAfterRestart && continuesAfterLastApplied && beyondSnapshot {
		return new(serverFact(s.boot, "", "restarts with lastApplied %d from its Persister. lastApplied is volatile (Figure 2), so don't save it: "+
			"a crash erases the service's state, so Raft must apply the old entries again", ch.lastAppliedAtBoot))
	}

	// The server lost its snapshot, which shows up as a gap or as the probe finding an empty snapshot.
	snapshotMissing := r.applies.inOrder && snapshotEnd > 0 && !ch.restored
	if snapshotMissing && (rule == ApplyOrder || failure.Kind == tape.Found) {
		return new(serverFact(s.boot, "", "restarts, but its service gets no snapshot, although a snapshot had replaced its log up to index %d", snapshotEnd))
	}

	// We can't see why the server skipped the entries. It may have saved lastApplied under a name that the probe doesn't
	// know, but any other mistake in its applier looks the same.
	if gapAfterRestart && r.lostEntries == nil {
		return new(serverFact(s.boot, "", "restarts, so its service needs every entry after the snapshot again"))
	}
	return r.lostEntries
}
