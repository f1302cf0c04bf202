package probe

import (
	"runtime"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// This file lists the student's goroutines for a report. Go exposes their stacks only as a text dump, in which each
// goroutine begins with a header like `goroutine 7 [chan send labels:{...}]:`.

// Substrings of a dump that show what a goroutine is doing. All but the first name functions in the probe or package
// turn, so update them if you rename one.
const (
	markRunning = "[runn" // running or runnable
	markMutex   = "RWMutex).acquire("
	markStopped = "incarnation).blockIfPausedOrCrashed("
	markLoop    = "Loop).Turn("
	markRPC     = "ClientEnd).Call("
	markOffer   = ".Offer["
	markTurn    = "ticket.await("
	markStall   = "incarnation).stall("
	markDelay   = ".delayUntilApplied("
	markCond    = "Cond).Wait("
	markOnce    = "Once).wait("
)

// sending is the activity of a goroutine that is blocked in a send.
const sending = "sending on a channel"

// activities maps stack markers to descriptions for the report. The first match wins. The probe and package turn wait
// on their own channels, so their functions must precede the runtime's wait states.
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

// goroutineKind selects which goroutines to list.
type goroutineKind int

const (
	runningGoroutines goroutineKind = iota
	blockedGoroutines               // excluding mutex waiters, which heldLocks lists
)

// listGoroutines returns a line for each place in the student's code that has goroutines of the given kind. server is a
// global ID or None. Given a server, it omits goroutines of other servers and of earlier incarnations, but keeps
// unowned ones. The caller holds mu.
func listGoroutines(kind goroutineKind, server int) []job.Line {
	return listGoroutinesWith(kind, func(header string) bool {
		owner, hasOwner := job.Labeled(header)
		if server == tape.None || !hasOwner {
			return true
		}
		return owner == server && !ofEarlierIncarnation(header, server)
	})
}

// ofEarlierIncarnation reports whether a goroutine is left over from before its server's last restart. The caller holds
// mu.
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

// includes reports whether the dumped goroutine is of this kind.
func (kind goroutineKind) includes(header, stack string) bool {
	running := strings.Contains(header, markRunning)
	if kind == runningGoroutines {
		return running
	}
	return !running && !strings.Contains(stack, markMutex)
}

// activityOf describes what the dumped goroutine is doing.
func activityOf(stack string) string {
	for _, a := range activities {
		if strings.Contains(stack, a.mark) {
			return a.text
		}
	}
	return "blocked"
}

// mergeEqualLines sorts per-goroutine lines and collapses duplicates into one line with a count.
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
