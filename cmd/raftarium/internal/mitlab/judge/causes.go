package judge

import (
	"fmt"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// stall is the delay of a goroutine.
type stall struct {
	start, end *tape.Event
	state      *tape.State // of its server at the start, or nil
}

func (j *judge) onStall(e *tape.Event) {
	s := &j.servers[e.Server]
	if e.N == 0 {
		j.openStalls = append(j.openStalls, stall{start: e, state: s.state})
		return
	}
	if i := slices.IndexFunc(j.openStalls, func(o stall) bool {
		return o.start.Server == e.Server && o.start.Site == e.Site && o.start.At == e.At-time.Duration(e.N)*time.Microsecond
	}); i >= 0 {
		s.lastEndedStall = j.openStalls[i]
		s.lastEndedStall.end, j.openStalls = e, slices.Delete(j.openStalls, i, i+1)
	}
}

func (j *judge) stallFact(s stall) *job.Line {
	state, until := "", ""
	if s.state != nil && s.state.Role >= 0 {
		state = fmt.Sprintf("is %s in term %d, and ", roleNames[s.state.Role], s.state.Term)
	}
	if s.end != nil {
		until = " until " + job.Time(s.end.At)
	}
	return new(j.fact(s.start, s.start.Site, "%shas a goroutine that the test delays%s before a %s", state, until, s.start.Text))
}

// delayCause describes the delay that has led to a failure, if there is one: a goroutine was overtaken
// on its way to applyCh or has just continued, or a late message has just arrived.
func (j *judge) delayCause(failure *tape.Event) *job.Line {
	if failure.Server == tape.None {
		return nil
	}
	for _, s := range j.openStalls {
		if e := s.start; failure.Kind == tape.Apply && e.Server == failure.Server && e.Text == job.ApplySend {
			return j.stallFact(s)
		}
	}
	if s := j.servers[failure.Server].lastEndedStall; s.end != nil && s.end.At == failure.At {
		return j.stallFact(s)
	}
	if e := j.servers[failure.Server].lastDelivery; e != nil && e.At == failure.At {
		return j.lateMessageCause(e)
	}
	return nil
}

// lateAfter is the usual interval between heartbeats.
const lateAfter = 100 * time.Millisecond

func (j *judge) lateMessageCause(delivery *tape.Event) *job.Line {
	sent := j.sent[delivery.N]
	request := j.requestOf(sent)
	kind := leaderRPCs[request.RPC]
	if st := j.servers[delivery.Server].state; kind != "" && request == sent.Message && st != nil && request.Term < st.Term {
		return new(j.fact(delivery, "", "is in term %d, and gets an %s of the earlier term %d from %s", st.Term, kind, request.Term, nameOf(sent)))
	}
	if kind == "" || request.Index < 0 || delivery.At-sent.At < lateAfter {
		return nil
	}
	if request != sent.Message {
		kind = "reply to an " + kind
	}
	return new(j.fact(delivery, "", "gets a late %s of term %d up to index %d, which %s has sent at %s",
		kind, request.Term, lastIndex(request), nameOf(sent), job.Time(sent.At)))
}

// restartCause describes a restart that may have led to a failure, if there is one.
func (j *judge) restartCause(failure *tape.Event) *job.Line {
	rule := j.failure.Rule
	if failure.Server == tape.None || !slices.Contains([]string{LogMatching, LeaderCompleteness, StateMachineSafety, ApplyOrder}, rule) {
		return nil
	}
	s := &j.servers[failure.Server]
	resumes := rule == ApplyOrder && s.stateBeforeCrash != nil && s.applyCount == 1 // the gap precedes its first apply after a restart
	if resumes && s.lastAppliedAtBoot == failure.N-1 && s.logBeforeCrash.Base >= 0 && s.lastAppliedAtBoot > s.logBeforeCrash.Base {
		return new(j.fact(s.boot, "", "restarts with lastApplied %d from its Persister. lastApplied is volatile (Figure 2): a crash erases the service's state, so it needs these entries again", s.lastAppliedAtBoot))
	}
	if j.appliesInOrder && s.logBeforeCrash.Base > 0 && !s.restored && (rule == ApplyOrder || failure.Kind == tape.Found) {
		return new(j.fact(s.boot, "", "restarts, and its service gets no snapshot, although its log was compacted up to index %d", s.logBeforeCrash.Base))
	}
	if resumes && j.lostEntries == nil {
		return new(j.fact(s.boot, "", "restarts, and its service loses all entries that are not in a snapshot. lastApplied is volatile (Figure 2)"))
	}
	return j.lostEntries
}

// addCause inserts a line, unless it is nil, into the failure, before the facts of the same or a later time.
func (j *judge) addCause(line *job.Line) {
	if line == nil {
		return
	}
	f := j.failure
	i := slices.IndexFunc(f.Lines, func(old job.Line) bool { return old.Kind == job.Fact && old.At >= line.At })
	if i < 0 {
		i = len(f.Lines)
	}
	f.Lines = slices.Insert(f.Lines, i, *line)
}
