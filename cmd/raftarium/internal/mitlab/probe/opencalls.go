package probe

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// longCall is the time after which a report lists a call that has not returned.
const longCall = time.Second

// openCall is a call of a Raft that has not returned: a method for the service, or an RPC handler.
type openCall struct {
	name  string
	since time.Duration
}

// beginCall records the start of a call. The caller holds mu.
func (l *incarnation) beginCall(name string) *openCall {
	call := &openCall{name: name, since: now()}
	l.openCalls = append(l.openCalls, call)
	return call
}

// endCall records the return of a call, which may be nil. The caller holds mu.
func (l *incarnation) endCall(call *openCall) {
	if i := slices.Index(l.openCalls, call); i >= 0 {
		l.openCalls = slices.Delete(l.openCalls, i, i+1)
	}
}

// longCalls lists the calls that have not returned for long, with one line for each name. The caller holds mu.
func (l *incarnation) longCalls() (lines []job.Line) {
	count := map[string]int{}
	var oldest []*openCall
	for _, call := range l.openCalls {
		if now()-call.since < longCall {
			break
		}
		if count[call.name] == 0 {
			oldest = append(oldest, call)
		}
		count[call.name]++
	}

	for _, call := range oldest {
		text := fmt.Sprintf("%s has not returned from %s since %s", job.Name(l.id), call.name, job.Time(call.since))
		if n := count[call.name]; n > 1 {
			text += fmt.Sprintf(" (%d calls)", n)
		}
		lines = append(lines, job.Line{Kind: job.OpenCall, Text: text, NamesServer: true})
	}
	return lines
}

// blockedCalls lists the long calls of each running server, and the places of that server's goroutines.
// stalled is a server whose goroutines are listed even without such a call, or nil. The caller holds mu.
func blockedCalls(stalled *incarnation) (lines []job.Line) {
	servers := slices.DeleteFunc(slices.Clone(current), func(l *incarnation) bool { return l == nil || l.paused.Load() != nil })
	if i := slices.Index(servers, stalled); i > 0 { // a report shows only the first lines
		servers = slices.Insert(slices.Delete(servers, i, i+1), 0, stalled)
	}

	for _, l := range servers {
		calls := l.longCalls()
		if len(calls) == 0 && l != stalled {
			continue
		}
		lines = append(lines, calls...)
		ofServer := func(head string) bool { return strings.Contains(head, l.label) }
		for _, place := range listGoroutinesWith(false, ofServer) {
			place.Text += " on " + job.Name(l.id)
			place.NamesServer = true
			lines = append(lines, place)
		}
	}
	return lines
}

// lastBlocked describes the blocked calls in the last second of a course test. It is guarded by mu. A test
// that fails stops its servers before it ends, so the calls cannot be listed then.
var lastBlocked []job.Line

// noteBlockedCalls renews lastBlocked. The caller holds mu.
func noteBlockedCalls() {
	if lastBlocked = blockedCalls(nil); len(lastBlocked) > 0 {
		lastBlocked = append(heldLocks(longCall, tape.None), lastBlocked...)
	}
}

// warnOfBlockedCalls reports the calls that had not returned when a course test failed. The caller holds mu.
func warnOfBlockedCalls() {
	if len(lastBlocked) > 0 {
		warn(job.BlockedCall, "These calls had not returned when the test failed.", job.Texts(lastBlocked)...)
	}
}
