package judge

import (
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// A report shows the servers at the moment of its failure. For the judge's own findings, that is the event which
// breaks a rule. This file handles the probe's failures whose moment is not simply the end of the tape:
//
//   - After GetState has reported two leaders of a term, the probe lets the run go on for a second.
//   - A panic interrupts a step. The probe records the states then, and the judge adds the last events.
//   - After an endless loop or a fatal error of the runtime, the probe cannot record the last step at all.

// moment is the place of a failure on the tape.
type moment struct {
	at       time.Duration
	events   int        // the number of events up to and including it
	outdated []job.Line // see Failure.OutdatedStates
}

// presentMoment returns the moment of the event that is being checked.
func (j *judge) presentMoment() moment {
	return moment{at: j.event.At, events: j.eventCount, outdated: j.outdatedStates()}
}

// momentOfFailure returns the moment of the failure that the present event has shown.
func (j *judge) momentOfFailure() moment {
	if j.failure == j.reported && j.failure.Rule == ElectionSafety {
		return j.twoLeaders
	}
	m := j.presentMoment()
	if j.failure.InUnrecordedStep {
		m.outdated = append(m.outdated, job.Line{Text: "The time and the states are the last that lab could record before this failure."})
	}
	return m
}

// onReportedLeader handles the remark on one of two servers that GetState has reported as leaders of the same term.
func (j *judge) onReportedLeader(remark *tape.Event) {
	j.twoLeaders = j.presentMoment()

	term := remark.N
	if change := j.becameLeader[serverTerm{remark.Server, term}]; change != nil {
		j.twoLeadersFacts = insertFact(j.twoLeadersFacts, j.roleFact(change))
	}
	for _, raise := range j.servers[remark.Server].raisesInto(term) {
		if j.lacksMajority(remark.Server, term) || raise.keepsLeaderRole() {
			j.twoLeadersFacts = insertFact(j.twoLeadersFacts, j.raiseFact(raise))
		}
	}
}

// panicFacts describes the last events of the server that has panicked, and its state at the panic.
func (j *judge) panicFacts(failure *tape.Event) (facts []job.Line) {
	remark := j.panicked
	if remark == nil || remark.Server == tape.None || j.single {
		return nil
	}
	s := &j.servers[remark.Server]

	if fields := s.readableFields(); len(fields) > 0 {
		facts = append(facts, j.fact(remark, "", "has this state at the panic: %s", strings.Join(fields, ", ")))
	}
	switch {
	case hasRole(s.state) && s.roleChange.At > s.boot.At:
		facts = insertFact(facts, j.roleFact(s.roleChange))
	case s.stateBeforeCrash != nil:
		facts = insertFact(facts, j.fact(s.boot, "", "restarts"))
	}

	delivery := s.lastDelivery
	if delivery == nil || delivery.At < s.boot.At {
		return facts
	}
	isCause := slices.ContainsFunc(j.delayCauses(failure), func(l job.Line) bool { return l.Event == delivery })
	if !isCause {
		facts = insertFact(facts, j.deliveryFact(delivery))
	}
	return facts
}

// deliveryFact describes the arrival of a message.
func (j *judge) deliveryFact(delivery *tape.Event) job.Line {
	send := j.sent[delivery.N]
	request := describeRequest(j.requestOf(send))
	if isRequest(send.Message) {
		return j.fact(delivery, "", "gets %s from %s", request, nameOf(send))
	}

	reply := "reply"
	hasResult := send.Message.RPC == tape.RequestVote || send.Message.RPC == tape.AppendEntries
	switch {
	case hasResult && send.Message.OK:
		reply = "positive reply"
	case hasResult:
		reply = "refusal"
	}
	return j.fact(delivery, "", "gets the %s of %s to %s", reply, nameOf(send), request)
}
