package probe

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// This file tracks calls into a Raft that haven't returned. They serve as evidence when reporting a deadlock, a lack of
// progress or a failed course test.

// longCall is how long a call must be open before reports list it.
const longCall = time.Second

// openCall is a call into a Raft that hasn't returned: either a service-facing method or an RPC handler.
type openCall struct {
	name  string // as shown in reports
	since time.Duration
}

// openCalls lists one server's open calls, oldest first.
type openCalls []*openCall

// begin adds a call. The caller holds mu.
func (calls *openCalls) begin(name string) *openCall {
	call := &openCall{name: name, since: now()}
	*calls = append(*calls, call)
	return call
}

// end removes call, which may be nil. The caller holds mu.
func (calls *openCalls) end(call *openCall) {
	if i := slices.Index(*calls, call); i >= 0 {
		*calls = slices.Delete(*calls, i, i+1)
	}
}

// long lists the calls that have been open for at least longCall, one line per name. The caller holds mu.
func (calls openCalls) long(server int) (lines []job.Line) {
	count := map[string]int{}
	var oldest []*openCall // one per name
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

// blockedCalls lists the long calls on each server that is neither down nor paused, and where that server's goroutines
// are blocked. The caller holds mu.
func blockedCalls() (lines []job.Line) {
	for _, inc := range servers.running {
		if inc == nil || inc.paused.Load() != nil {
			continue
		}
		if calls := inc.openCalls.long(inc.id); len(calls) > 0 {
			lines = slices.Concat(lines, calls, goroutinesOf(inc))
		}
	}
	return lines
}

// idleGoroutines lists the goroutines of those nodes that blockedCalls omits, by server ID. The caller holds mu.
func idleGoroutines(nodes []*node) map[int][]job.Line {
	places := map[int][]job.Line{}
	for _, n := range nodes {
		if len(n.openCalls.long(n.id)) == 0 {
			places[n.id] = goroutinesOf(n.incarnation)
		}
	}
	return places
}

// goroutinesOf lists where a server's goroutines are blocked. The caller holds mu.
func goroutinesOf(inc *incarnation) []job.Line {
	places := listGoroutinesWith(blockedGoroutines, func(header string) bool { return strings.Contains(header, inc.label) })
	for i := range places {
		places[i].Text += " on " + job.Name(inc.id)
		places[i].NamesServer = true
	}
	return places
}

// noteBlockedCalls saves a description of the currently blocked calls. It runs every second during a course test,
// because a failing test shuts down its servers before it returns, and by then it's too late. The caller holds mu.
func noteBlockedCalls() {
	lines := blockedCalls()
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
