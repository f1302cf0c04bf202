package judge

import (
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/lab/job"
	"raftarium/netsim/cluster/recording/tape"
)

func (j *judge) stall(e *tape.Event) {
	if e.N == 0 {
		j.stalled = append(j.stalled, e)
		return
	}
	j.servers[e.Server].resumed = e
	j.stalled = slices.DeleteFunc(j.stalled, func(start *tape.Event) bool {
		return start.Server == e.Server && start.Site == e.Site && start.At == e.At-time.Duration(e.N)*time.Microsecond
	})
}

// delay describes the delay that has led to a failure, if there is one: a goroutine was overtaken
// on its way to applyCh or has just continued, or a late message has just arrived.
func (j *judge) delay(failure *tape.Event) string {
	if failure.Server == tape.None {
		return ""
	}
	for _, e := range j.stalled {
		if failure.Kind == tape.Apply && e.Server == failure.Server && e.Site == failure.Site {
			return j.fact(e, e.Site, "has an earlier goroutine, which the test delay before this line")
		}
	}
	if e := j.servers[failure.Server].resumed; e != nil && e.At == failure.At {
		return j.fact(e, e.Site, "runs a goroutine that the test has delayed for %d ms before this line", e.N/1000)
	}
	if e := j.servers[failure.Server].delivered; e != nil && e.At == failure.At {
		return j.lateMessage(e)
	}
	return ""
}

// lateAfter is the usual interval between heartbeats.
const lateAfter = 100 * time.Millisecond

func (j *judge) lateMessage(delivery *tape.Event) string {
	sent := j.sent[delivery.N]
	request := j.request(sent)
	kind := map[tape.RPC]string{tape.AppendEntries: "AppendEntries", tape.InstallSnapshot: "InstallSnapshot"}[request.RPC]
	if kind == "" || request.Index < 0 || delivery.At-sent.At < lateAfter {
		return ""
	}
	if request != sent.Message {
		kind = "reply to an " + kind
	}
	return j.fact(delivery, "", "gets a late %s of term %d up to index %d, which %s has sent at %s",
		kind, request.Term, last(request), name(sent), job.Time(sent.At))
}

// addCause inserts a line, unless it is empty, into the failure, before the facts of the same or a later time.
func (j *judge) addCause(line string) {
	if line == "" {
		return
	}
	f := j.failure
	i := slices.IndexFunc(f.Lines, func(old string) bool { return j.facts[old] != nil && j.facts[old].At >= j.facts[line].At })
	if i < 0 {
		i = len(f.Lines)
	}
	f.Lines = slices.Insert(f.Lines, i, line)
}
