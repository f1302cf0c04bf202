package judge

import (
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// reportedFailure handles a failure that the probe detected itself, such as a deadlock, a panic or a lack of progress.
// It works out the failure's position and adds the evidence that only the tape can provide.
type reportedFailure struct {
	cluster   *cluster
	elections *elections
	delays    *delays
	progress  *progress

	finding *job.Finding // the failure that ends the tape, or nil

	panicked        *tape.Event     // the PanicRemark, or nil
	replaced        *tape.Event     // the last ReplacedRemark, or nil
	twoLeaders      failurePosition // where GetState reported two leaders in one term
	twoLeadersFacts []job.Line      // how they became leaders
}

// failurePosition locates a failure on the tape. The report shows the servers as of that point.
type failurePosition struct {
	at       time.Duration
	events   int        // the number of events up to and including it
	outdated []job.Line // see Failure.OutdatedStates
}

// onRemark handles the remarks that precede the probe's failure. eventCount counts the events up to and including e.
func (r *reportedFailure) onRemark(e *tape.Event, eventCount int) {
	switch {
	case strings.HasPrefix(e.Text, job.ReplacedRemark):
		r.replaced = e
	case e.Text == job.PanicRemark:
		r.panicked = e
	case e.Text == job.LeaderRemark: // one of two servers that GetState reported as leader of term e.N
		r.twoLeaders = failurePosition{at: e.At, events: eventCount, outdated: r.cluster.outdatedStates()}
		for _, fact := range r.elections.claimFacts(e.Server, e.N) {
			r.twoLeadersFacts = insertFact(r.twoLeadersFacts, fact)
		}
	}
}

// position returns where the failure happened. That is normally foundAt, the position of its Found event, with two
// exceptions:
//
//   - After GetState reports two leaders in one term, the probe lets the run continue for a second.
//   - After an endless loop or a fatal runtime error, the probe can't record the last step at all.
func (r *reportedFailure) position(foundAt failurePosition) failurePosition {
	if r.finding.Rule == ElectionSafety {
		return r.twoLeaders
	}
	if r.finding.InUnrecordedStep {
		foundAt.outdated = append(foundAt.outdated, job.Line{Text: "`lab` couldn't record the failing step, so the time and the server states shown here are the last ones that it recorded."})
	}
	return foundAt
}

// addEvidence completes the finding at its Found event. It returns a value for Verdict.Cause if the service is at
// fault, and otherwise "".
func (r *reportedFailure) addEvidence(e *tape.Event) (serviceCause string) {
	f := r.finding
	switch f.Rule {
	case job.Progress:
		if !r.cluster.single {
			r.progress.explain(f, e.At)
		}
	case ElectionSafety:
		f.Lines = r.twoLeadersFacts
	case job.Panic:
		f.Lines = append(r.panicFacts(e), f.Lines...)
		return r.explainByReplacedEntry(e)
	case job.CourseTest:
		return r.explainByReplacedEntry(e)
	case job.LogSize:
		if s := &r.cluster.servers[e.Server]; s.state != nil && isReadable(&s.log) {
			f.Lines = insertFact(f.Lines, serverFact(e, "", "has entries %d to %d in its log", s.log.Base+1, s.log.Last()))
		}
	}
	return ""
}

// explainByReplacedEntry attributes a failed course test or a panic to an rsm Submit that returned OK for a replaced
// entry. A panic counts only if it follows immediately, as it does when the result has the wrong type. It returns the
// cause, or "".
func (r *reportedFailure) explainByReplacedEntry(failure *tape.Event) (cause string) {
	remark := r.replaced
	if remark == nil || (r.finding.Rule == job.Panic && remark.At != failure.At) {
		return ""
	}
	fact := serverFact(remark, siteOfRemark(remark).String(),
		"returns OK from Submit. Start had returned index %d to this call, but the server applied a different command there", remark.N)
	r.finding.Lines = slices.Insert(r.finding.Lines, 0, fact)
	if r.finding.FromTest {
		r.finding.Text = "The test failed. Submit returned the result of a different command, which had replaced the caller's entry (§5.3)."
	}
	return OtherCommand
}

// panicFacts describes the panicking server's last events and its state, which the probe recorded mid-step.
func (r *reportedFailure) panicFacts(failure *tape.Event) (facts []job.Line) {
	remark := r.panicked
	if remark == nil || remark.Server == tape.None || r.cluster.single {
		return nil
	}
	s := &r.cluster.servers[remark.Server]

	if fields := s.readableFields(); len(fields) > 0 {
		facts = append(facts, serverFact(remark, "", "has this state at the panic: %s", strings.Join(fields, ", ")))
	}
	switch {
	case hasRole(s.state) && s.roleChange.At > s.boot.At:
		facts = insertFact(facts, roleFact(s.roleChange))
	case s.stateBeforeCrash != nil:
		facts = insertFact(facts, serverFact(s.boot, "", "restarts"))
	}

	delivery := s.lastDelivery
	if delivery == nil || delivery.At < s.boot.At {
		return facts
	}
	isCause := slices.ContainsFunc(r.delays.causes(failure, job.Panic), func(l job.Line) bool { return l.Event == delivery })
	if !isCause {
		facts = insertFact(facts, r.deliveryFact(delivery))
	}
	return facts
}

// deliveryFact describes a message's arrival.
func (r *reportedFailure) deliveryFact(delivery *tape.Event) job.Line {
	send := r.cluster.sent[delivery.N]
	request := describeRequest(r.cluster.requestOf(send))
	if IsRequest(send.Message) {
		return serverFact(delivery, "", "gets %s from %s", request, NameOf(send))
	}

	reply := "reply"
	hasResult := send.Message.RPC == tape.RequestVote || send.Message.RPC == tape.AppendEntries
	switch {
	case hasResult && send.Message.OK:
		reply = "successful reply"
	case hasResult:
		reply = "refusal"
	}
	return serverFact(delivery, "", "gets a %s from %s, in response to %s", reply, NameOf(send), request)
}
