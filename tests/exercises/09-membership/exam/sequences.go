package exam

// Graded tests call these functions to check that a server counts majorities by the last configuration in its log, or
// else in its snapshot, however its log got there. Like those in safety.go, they fail only on actual harm.
//
// In every configuration here, the voters are S1 to Sn, and the other servers up to S7 are learners. Each sequence
// starts with as many voters as it needs to end with four. S1, S2 and the learners aren't a majority of those four, but
// they are a majority of any other number. So one election exposes every configuration that a server can wrongly hold.

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

const finalVoters = 4

const latestConfigRule = "A server must count majorities by the last configuration in its log, or by its snapshot's configuration if the log has none. This must still hold after every change to its log, and after a restart. Steps 1 and 10 teach this."

// logEvent is one event of a sequence. add extends a plan, and returns false if the event is impossible at that point.
type logEvent struct {
	description string
	add         func(*logPlan) bool
	isSnapshot  bool
}

var (
	getsPromotion = logEvent{description: "an entry that promotes a learner", add: func(p *logPlan) bool { return p.sendChange(+1) }}
	getsDemotion  = logEvent{description: "an entry that turns a voter into a learner", add: func(p *logPlan) bool { return p.sendChange(-1) }}
	leads         = logEvent{description: "a term as leader, in which it appended an entry that turns a voter into a learner", add: (*logPlan).leadAndDemote}
)

var laterEvents = []logEvent{
	getsPromotion,
	getsDemotion,
	{description: "a commit of its whole log", add: (*logPlan).commitAll},
	{description: "a new leader's no-op that overwrote the last change", add: (*logPlan).overwriteAtChange},
	{description: "a new leader's no-op that overwrote the last change and the command before it", add: (*logPlan).overwriteBeforeChange},
	{description: "a new leader's change that overwrote the last change", add: (*logPlan).replaceChange},
	{description: "a command, which a new leader overwrote", add: (*logPlan).overwriteCommand},
	{description: "late copies of the earlier messages", add: (*logPlan).repeatMessages},
	{description: "a restart", add: (*logPlan).restart},
	{description: "a Compact of its applied entries", add: (*logPlan).compact, isSnapshot: true},
	{description: "a late snapshot of the committed entries", add: (*logPlan).sendLateSnapshot, isSnapshot: true},
	{description: "a new leader's snapshot without the last change", add: (*logPlan).sendSnapshotAtChange, isSnapshot: true},
	{description: "a new leader's snapshot that conflicts with its log and ends before the last change", add: (*logPlan).sendSnapshotBeforeChange, isSnapshot: true},
	{description: "a newer snapshot, in which one more voter has become a learner", add: (*logPlan).sendNewerSnapshot, isSnapshot: true},
}

// countsByItsLog tries the sequences without snapshots.
func countsByItsLog(r *lab.T) { checkSequences(r.Code.Raft, false) }

// countsByItsSnapshot tries the sequences with snapshots.
func countsByItsSnapshot(r *lab.T) { checkSequences(r.Code.Raft, true) }

// checkSequences tries each kind of change, followed by a few later events. It returns the number of sequences that the
// server followed to the end.
func checkSequences(code raft.Implementation, withSnapshots bool) (count int) {
	choices := slices.DeleteFunc(slices.Clone(laterEvents), func(e logEvent) bool { return e.isSnapshot && !withSnapshots })
	for _, start := range []struct {
		change    logEvent
		maxLength int // the longest sequences take most of the time, so only one kind of change gets them
	}{{getsPromotion, 3}, {leads, 3}, {getsDemotion, 4}} {
		queue := [][]logEvent{{start.change}} // shorter sequences come first, because they make simpler reports
		for i := 0; i < len(queue); i++ {
			events := queue[i]
			draft := planEvents(finalVoters, events)
			if draft == nil {
				continue
			}
			hasSnapshot := slices.ContainsFunc(events, func(e logEvent) bool { return e.isSnapshot })
			added := draft.voters() - finalVoters
			if hasSnapshot == withSnapshots && checkSequence(code, finalVoters-added, events) {
				count++
			}
			if len(events) < start.maxLength {
				queue = append(queue, extend(events, choices)...)
			}
		}
	}
	return count
}

func extend(events, choices []logEvent) (longer [][]logEvent) {
	for _, next := range choices {
		longer = append(longer, append(slices.Clip(events), next))
	}
	return longer
}

// planEvents returns nil if the events are impossible.
func planEvents(voters int, events []logEvent) *logPlan {
	plan := newLogPlan(voters)
	for _, e := range events {
		if !e.add(plan) {
			return nil
		}
	}
	return plan
}

// checkSequence plays events that lead from firstCount voters to four. It reports whether the server followed them.
func checkSequence(code raft.Implementation, firstCount int, events []logEvent) bool {
	p := planEvents(firstCount, events).play(code)
	if p == nil {
		return false
	}

	had := []string{fmt.Sprintf("a committed configuration with the voters S1 to S%d", firstCount)}
	for _, e := range events {
		had = append(had, e.description)
	}
	m := spy.Mismatch{
		Mistake: "a candidate won without a majority of the current voters",
		Had:     "the voters S1 to S4, after these events: " + strings.Join(had, "; then "),
		Got:     "an election timeout, while it could reach only S2 and the learners S5 to S7",
		Rule:    latestConfigRule,
	}
	if p.Status().Role == raft.Leader { // from the first event
		p.Depose(3)
	}
	minority := ids(2, 5, 6, 7)
	last := p.LastIndex()
	peers := p.Campaign()
	peers.Vote(minority...)
	m.Require(p.Status().Role != raft.Leader, "a candidate that waits for a vote from S3 or S4", "a leader")

	const maxLengthForCommit = 2 // a commit takes several times as long as an election
	if len(events) <= maxLengthForCommit {
		peers.Vote(3, 4)
		spy.Minority{Had: m.Had, Reached: minority, VotersRule: latestConfigRule}.ExpectNoCommitAfter(last, peers)
	}
	return true
}
