package judge

import (
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// This file follows the events of a Raft group, and passes each one to the checks that it concerns.

// onEvent handles the next event. It ignores those of clerks, which CheckService reads.
func (j *judge) onEvent(e *tape.Event) {
	switch e.Kind {
	case tape.Boot:
		j.onBoot(e)
	case tape.Crash:
		j.servers[e.Server].down = true
		j.dropStalls(e.Server)
	case tape.Send:
		j.onSend(e)
	case tape.Deliver:
		j.onDeliver(e)
	case tape.Change:
		j.onChange(e)
	case tape.Apply:
		j.onApply(e)
	case tape.Restore:
		j.servers[e.Server].appliedUpTo = e.N
		j.servers[e.Server].restored = true
	case tape.Stall:
		j.onStall(e)
	case tape.Remark:
		j.onRemark(e)
	case tape.Found:
		j.onReportedFailure(e)
	}
}

// onBoot handles the start or the restart of a server.
func (j *judge) onBoot(e *tape.Event) {
	j.clusterSize = e.N
	s := &j.servers[e.Server]
	s.boot = e
	s.down = false

	s.stateBeforeCrash = s.state
	s.logBeforeCrash = s.log
	s.state = nil
	s.log = tape.Log{}
	s.termRaises = nil
	s.newerRequest = nil
	s.outdated = nil
	s.nextIndexSites = [tape.MaxServers]string{}

	s.lastAppliedAtBoot = 0
	s.appliedUpTo = 0
	s.applyCount = 0
	s.restored = false
	s.senders = nil
}

// onRemark handles the remarks of the probe that concern Raft.
func (j *judge) onRemark(e *tape.Event) {
	switch {
	case e.Text == job.SingleRemark:
		j.single = true
	case e.Text == job.AppliedRemark:
		j.servers[e.Server].lastAppliedAtBoot = e.N
	case strings.HasPrefix(e.Text, job.TermRemark):
		j.servers[e.Server].termSite = strings.TrimPrefix(e.Text, job.TermRemark)
	case strings.HasPrefix(e.Text, job.NextRemark):
		j.servers[e.Server].nextIndexSites[e.N] = strings.TrimPrefix(e.Text, job.NextRemark)
	case strings.HasPrefix(e.Text, job.SenderRemark):
		j.servers[e.Server].senders = append(j.servers[e.Server].senders, e)
	case strings.HasPrefix(e.Text, job.OutdatedRemark):
		j.servers[e.Server].outdated = e
	case e.Text == job.UpToDateRemark:
		j.servers[e.Server].outdated = nil
	case isLockedRemark(e):
		j.servers[e.Server].locked = e
		j.servers[e.Server].outdated = nil
	case strings.HasPrefix(e.Text, job.ReplacedRemark):
		j.replaced = e
	case strings.HasPrefix(e.Text, job.HandlerRemark):
		j.servers[e.Server].handlerSite = strings.TrimPrefix(e.Text, job.HandlerRemark)
	case e.Text == job.LeaderRemark:
		j.onReportedLeader(e)
	case e.Text == job.PanicRemark:
		j.panicked = e
	}
}

// siteOfRemark returns the site that follows the first word of a remark.
func siteOfRemark(remark *tape.Event) job.Site {
	_, site, _ := strings.Cut(remark.Text, " ")
	return job.DecodeSite(site)
}

// requestOf returns the request that the message of a Send is, or that it answers.
func (j *judge) requestOf(send *tape.Event) *tape.Message {
	if isRequest(send.Message) {
		return send.Message
	}
	return j.sent[send.Message.Request].Message
}

// currentState returns the state of a server at the moment at which it sends a message, or nil if that is unknown.
// The probe cannot read a state while its mutex is locked, so the last state on the tape may be outdated.
func (j *judge) currentState(send *tape.Event) *tape.State {
	if !send.Message.Fresh {
		return nil
	}
	return j.servers[send.Server].state
}

// onSend handles a request or a reply that a server sends, whether it arrives or not.
func (j *judge) onSend(e *tape.Event) {
	j.sent = append(j.sent, e)
	m := e.Message
	if m.Fresh {
		j.servers[e.Server].unobservedRequest = false
	}
	if !isRequest(m) {
		j.servers[e.Server].answered = append(j.servers[e.Server].answered, m.Request)
		j.noteReplyInOldTerm(e)
	}

	switch {
	case m.RPC == tape.Other:
		if j.requestOf(e).RPC != tape.Other {
			j.sawUnreadableReply = true
		}
	case isRequest(m) && m.RPC != tape.RequestVote:
		j.servers[e.Server].refusedVotes = 0
		j.onLeaderRequest(e)
		j.checkSentEntries(e)
	case m.RPC == tape.RequestVote && m.OK:
		j.servers[e.Server].refusedVotes = 0
		j.onVote(e)
	case m.RPC == tape.RequestVote && !isRequest(m):
		j.countRefusedVote(e)
	case m.RPC == tape.AppendEntries:
		j.servers[e.Server].refusedVotes = 0
		j.countRefusals(e)
		if m.OK {
			j.onAppendSuccess(e)
		}
	}
}

// onDeliver handles the arrival of a message.
func (j *judge) onDeliver(e *tape.Event) {
	j.servers[e.Server].lastDelivery = e
	send := j.sent[e.N]
	m := send.Message
	receiver := &j.servers[m.To]
	key := serverTerm{m.To, j.requestOf(send).Term}
	if isRequest(m) {
		j.noteNewerTerm(e)
		j.countSnapshots(send)
	}

	switch {
	case m.RPC == tape.RequestVote && m.OK:
		j.votesReceived[key] = j.votesReceived[key].with(send.Server)
		j.lastVoteReceived[m.To] = send
	case m.RPC == tape.RequestVote && isRequest(m):
		// A vote that the server has forgotten in a restart matters only while votedFor is known to be still empty.
		if receiver.state == nil || receiver.state.Vote != tape.None {
			receiver.voteLostInRestart = nil
		}
	case isRequest(m): // an unknown RPC counts as a leader's request, because it may be one
		j.highestReceived[key] = max(j.highestReceived[key], lastIndex(m))
		receiver.highestLeaderTerm = max(receiver.highestLeaderTerm, m.Term)
		receiver.unobservedRequest = true
	}
}

// onChange handles a new state of a server. Only the first failure at an event is reported, so the order of the
// checks matters: a loss in a restart must not count as a removed entry. highestCommit rises last, because
// onLeaderCommit compares with its old value.
func (j *judge) onChange(e *tape.Event) {
	s := &j.servers[e.Server]
	before, after := s.state, e.State // before is nil for the first state after a start
	logBefore := s.log
	if after.Keep > 0 && !isReadable(&logBefore) { // it keeps entries that the judge does not have
		eraseLog(after)
	}
	s.state = after
	s.log.Follow(after)
	if before == nil || before.Role != after.Role {
		s.roleChange = e
	}
	if s.locked != nil {
		return // the state may be half updated
	}

	if s.roleChange == e && after.Role == tape.Leader {
		j.becameLeader[serverTerm{e.Server, after.Term}] = e
	}
	j.noteStoreInOldTerm(e, &logBefore)
	if hasTerm(before) && after.Term > before.Term {
		s.termRaises = append(s.termRaises, &termRaise{change: e, before: before, site: s.termSite})
	}
	s.termSite = ""

	if before == nil && s.stateBeforeCrash != nil {
		j.checkRestart(e)
	}
	j.holdsVote[serverTerm{e.Server, after.Term}] = hasVoted(after)
	if s.highestAck != nil && !hasLastEntry(&s.log, j.requestOf(s.highestAck)) {
		j.checkRemovedAck(e, before)
		s.highestAck = nil
	}
	firstNew := s.log.Last() - len(after.Entries) + 1
	for index := firstNew; index <= s.log.Last(); index++ {
		j.onStoredEntry(e, index)
	}
	if before != nil {
		j.compareStates(e, before, &logBefore)
	}
	j.highestCommit = max(j.highestCommit, after.Commit)
}

// compareStates calls the checks that compare a new state with the previous one of the same incarnation.
func (j *judge) compareStates(e *tape.Event, before *tape.State, logBefore *tape.Log) {
	after := e.State
	sameTerm := before.Term == after.Term
	if sameTerm && hasVoted(before) && after.Vote == tape.None {
		j.noteClearedVote(e)
	}
	j.checkCommitNeverFalls(e, before)

	staysLeader := sameTerm && before.Role == tape.Leader && after.Role == tape.Leader && j.hasWon(e.Server, after.Term)
	logsComparable := hasLog(before) && after.Base >= before.Base
	if !staysLeader || !logsComparable {
		return
	}
	j.checkAppendOnly(e, logBefore)
	if hasCommit(before) && after.Commit > before.Commit {
		j.onLeaderCommit(e, before.Commit)
	}
}

// onReportedFailure takes over the failure that the probe has found, and adds the evidence that the tape has for it.
func (j *judge) onReportedFailure(e *tape.Event) {
	j.failure = j.reported
	switch j.failure.Rule {
	case job.Progress:
		if !j.single {
			j.failure.Lines = j.withClusterState(j.failure.Lines)
		}
	case ElectionSafety:
		j.failure.Lines = j.twoLeadersFacts
	case job.Panic:
		j.failure.Lines = append(j.panicFacts(e), j.failure.Lines...)
		j.explainByReplacedEntry(e)
	case job.CourseTest:
		j.explainByReplacedEntry(e)
	case job.LogSize:
		if s := &j.servers[e.Server]; s.state != nil && isReadable(&s.log) {
			fact := j.fact(e, "", "has the entries %d to %d in its log", s.log.Base+1, s.log.Last())
			j.addCause(&fact)
		}
	}
}
