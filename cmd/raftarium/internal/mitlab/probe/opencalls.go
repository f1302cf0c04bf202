package probe

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// This file keeps track of the calls into a Raft that have not returned. They are evidence in the report
// of a deadlock, of a lack of progress, or of a failed course test.

// longCall is the time after which a report lists a call that has not returned.
const longCall = time.Second

// openCall is a call of a Raft that has not returned: a method for the service, or an RPC handler.
type openCall struct {
	name  string // as a report shows it
	since time.Duration
}

// openCalls has the open calls of one server, the oldest first.
type openCalls []*openCall

// begin notes the start of a call. The caller holds mu.
func (calls *openCalls) begin(name string) *openCall {
	call := &openCall{name: name, since: now()}
	*calls = append(*calls, call)
	return call
}

// end notes the return of a call, which may be nil. The caller holds mu.
func (calls *openCalls) end(call *openCall) {
	if i := slices.Index(*calls, call); i >= 0 {
		*calls = slices.Delete(*calls, i, i+1)
	}
}

// long lists the calls that have not returned for long, with one line for each name. The caller holds mu.
func (calls openCalls) long(server int) (lines []job.Line) {
	count := map[string]int{}
	var oldest []*openCall // of each name
	for _, call := range calls {
		if now()-call.since < longCall {
			break
		}
		if count[call.name] == 0 {
			oldest = append(oldest, call)
		}
		count[call.name]++
	}

	for _, call := range oldest {
		text := fmt.Sprintf("%s has not returned from %s since %s", job.Name(server), call.name, job.Time(call.since))
		if n := count[call.name]; n > 1 {
			text += fmt.Sprintf(" (%d calls)", n)
		}
		lines = append(lines, job.Line{Kind: job.OpenCall, Text: text, NamesServer: true})
	}
	return lines
}

// blockedCalls lists the long calls of each server that is neither down nor paused, and the places of that
// server's goroutines. suspect is a server whose goroutines are listed even without such a call, or nil.
// The caller holds mu.
func blockedCalls(suspect *incarnation) (lines []job.Line) {
	var active []*incarnation
	for _, inc := range servers.running {
		if inc == nil || inc.paused.Load() != nil {
			continue
		}
		if inc == suspect { // it comes first, because a report shows only the first lines
			active = slices.Insert(active, 0, inc)
		} else {
			active = append(active, inc)
		}
	}

	for _, inc := range active {
		calls := inc.openCalls.long(inc.id)
		if len(calls) == 0 && inc != suspect {
			continue
		}
		lines = append(lines, calls...)
		ofServer := func(header string) bool { return strings.Contains(header, inc.label) }
		for _, place := range listGoroutinesWith(blockedGoroutines, ofServer) {
			place.Text += " on " + job.Name(inc.id)
			place.NamesServer = true
			lines = append(lines, place)
		}
	}
	return lines
}

// noteBlockedCalls saves the description of the calls that are blocked now, once in each second of a course
// test. A test that fails stops its servers before it ends, so the calls cannot be listed then. The caller holds mu.
func noteBlockedCalls() {
	lines := blockedCalls(nil)
	if len(lines) > 0 {
		lines = append(heldLocks(longCall, tape.None), lines...)
	}
	recorder.blockedCalls = lines
}

// warnOfBlockedCalls reports the calls that had not returned when a course test failed. The caller holds mu.
func warnOfBlockedCalls() {
	if len(recorder.blockedCalls) > 0 {
		warn(job.BlockedCall, "These calls had not returned when the test failed.", job.Texts(recorder.blockedCalls)...)
	}
}
