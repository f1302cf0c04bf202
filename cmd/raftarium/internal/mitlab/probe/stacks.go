package probe

import (
	"runtime"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// This file lists the student's goroutines for a report. Go offers their stacks only as a text dump, in which
// each goroutine begins with a header like `goroutine 7 [chan send labels:{...}]:`.

// Parts of a dump that show what a goroutine does. All but the first name functions of the probe or of package turn,
// so they must change if such a function is renamed.
const (
	markRunning = "[runn" // running or runnable
	markMutex   = "RWMutex).acquire("
	markStopped = "incarnation).blockIfPausedOrCrashed("
	markLoop    = "Loop).Turn("
	markRPC     = "ClientEnd).Call("
	markOffer   = ".Offer["
	markTurn    = "ticket.await("
	markStall   = "incarnation).maybeStall("
	markDelay   = ".delayUntilApplied("
	markCond    = "Cond).Wait("
	markOnce    = "Once).wait("
)

// sending is the activity of a goroutine that is blocked in a send.
const sending = "sending on a channel"

// activities has the words of a report for each mark in a goroutine's stack. The first match counts. The probe
// and package turn wait on channels of their own, so their functions come before the states of the runtime.
var activities = []struct{ mark, text string }{
	{markRunning, "running"},
	{markStopped, "still looping"},
	{markLoop, "in a loop that never sleeps"},
	{markRPC, "in an RPC"},
	{markStall, "delayed by the test"},
	{markDelay, "delayed by the test"},
	{markTurn, "ready to run"},
	{markCond, "in Cond.Wait"},
	{markOnce, "waiting in Once.Do"},
	{"[chan send", sending},
	{"[chan receive", "receiving from a channel"},
	{"[select", "in a select"},
	{"[sleep", "sleeping"},
	{"[sync.WaitGroup", "in WaitGroup.Wait"},
}

// goroutineKind selects the goroutines of a list.
type goroutineKind int

const (
	runningGoroutines goroutineKind = iota
	blockedGoroutines               // without those that wait for a mutex, which heldLocks lists
)

// listGoroutines returns a line for each place in the student's code at which there are goroutines of a kind.
// server is a global ID or None. For a server, the list omits the goroutines of other servers and of its own
// earlier incarnations, but it has those without a server. The caller holds mu.
func listGoroutines(kind goroutineKind, server int) []job.Line {
	return listGoroutinesWith(kind, func(header string) bool {
		owner, hasOwner := job.Labeled(header)
		if server == tape.None || !hasOwner {
			return true
		}
		return owner == server && !ofEarlierIncarnation(header, server)
	})
}

// ofEarlierIncarnation reports whether a goroutine of a server is left from before the server's last restart.
// The caller holds mu.
func ofEarlierIncarnation(header string, server int) bool {
	inc := runningServer(server)
	return inc != nil && !strings.Contains(header, inc.label)
}

// listGoroutinesWith is like listGoroutines, but selects each goroutine by its header. The caller holds mu.
func listGoroutinesWith(kind goroutineKind, selects func(header string) bool) []job.Line {
	var lines []job.Line
	for _, stack := range allStacks() {
		header, _, _ := strings.Cut(stack, "\n")
		// A goroutine that the probe has stopped matters only after the test, as a leak.
		stopped := !recorder.finished && strings.Contains(stack, markStopped)
		if stopped || !kind.includes(header, stack) || !selects(header) {
			continue
		}
		calls := thisJob.Tree.Site(job.Stack(stack), reportedCalls)
		if len(calls) > 0 {
			activity := activityOf(stack)
			lines = append(lines, job.Line{Text: activity, Site: calls, Sending: activity == sending})
		}
	}
	return mergeEqualLines(lines)
}

// allStacks returns the stack of each goroutine, beginning with the calling one.
func allStacks() []string {
	dump := make([]byte, 2<<20)
	dump = dump[:runtime.Stack(dump, true)]
	return strings.Split(string(dump), "\n\n")
}

// includes reports whether the goroutine with a header and a stack is of this kind.
func (kind goroutineKind) includes(header, stack string) bool {
	running := strings.Contains(header, markRunning)
	if kind == runningGoroutines {
		return running
	}
	return !running && !strings.Contains(stack, markMutex)
}

// activityOf says what the goroutine with a stack is doing.
func activityOf(stack string) string {
	for _, a := range activities {
		if strings.Contains(stack, a.mark) {
			return a.text
		}
	}
	return "blocked"
}

// mergeEqualLines takes one line for each goroutine. It sorts them, and merges equal ones into a line with a count.
func mergeEqualLines(each []job.Line) (merged []job.Line) {
	slices.SortFunc(each, func(a, b job.Line) int { return strings.Compare(a.String(), b.String()) })
	for i, line := range each {
		repeats := i > 0 && line.Text == each[i-1].Text && slices.Equal(line.Site, each[i-1].Site)
		if !repeats {
			line.Kind = job.Goroutines
			merged = append(merged, line)
		}
		merged[len(merged)-1].Count++
	}
	return merged
}
