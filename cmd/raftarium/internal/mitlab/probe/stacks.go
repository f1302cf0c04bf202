package probe

import (
	"runtime"
	"slices"
	"strings"
	"sync"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// sending is the state of a goroutine that is blocked in a send.
const sending = "sending on a channel"

// listGoroutines lists the places of the goroutines in the student's code: the running ones, or the
// blocked ones. It omits those that wait for a lock, which heldLocks lists. Unless server is None,
// it also omits those of other servers, and those that the server has left behind in a crash. The caller holds mu.
func listGoroutines(running bool, server int) []job.Line {
	return listGoroutinesWith(running, func(head string) bool {
		owner, labeled := job.Labeled(head)
		return server == tape.None || !labeled || (owner == server && !ofEarlierIncarnation(head, server))
	})
}

// listGoroutinesWith is like goroutines, but selects each goroutine by the first line of its stack.
func listGoroutinesWith(running bool, selects func(head string) bool) []job.Line {
	dump := make([]byte, 2<<20)
	var lines []job.Line
	for g := range strings.SplitSeq(string(dump[:runtime.Stack(dump, true)]), "\n\n") {
		head, _, _ := strings.Cut(g, "\n")
		if strings.Contains(head, "[runn") != running || !running && strings.Contains(g, "RWMutex).acquire(") ||
			!finished && strings.Contains(g, "incarnation).blockIfPausedOrCrashed(") {
			continue
		}
		if !selects(head) {
			continue
		}
		state := "blocked"
		for _, s := range [][2]string{
			{"[runn", "running"}, {"incarnation).blockIfPausedOrCrashed(", "still looping"}, {"Loop).Turn(", "in a loop that never sleeps"},
			{"ClientEnd).Call(", "in an RPC"}, {"[chan send", sending}, {"[chan receive", "receiving from a channel"},
			{"[select", "in a select"}, {"[sleep", "sleeping"}, {"[sync.Cond", "in Cond.Wait"}, {"[sync.WaitGroup", "in WaitGroup.Wait"},
		} {
			if strings.Contains(g, s[0]) {
				state = s[1]
				break
			}
		}
		if site := thisJob.Tree.Site(job.Stack(g), 2); len(site) > 0 {
			lines = append(lines, job.Line{Text: state, Site: site, Sending: state == sending})
		}
	}
	return mergeEqualLines(lines)
}

// ofEarlierIncarnation reports whether a goroutine of a server belongs to the time before its last restart. head is
// the first line of its stack.
func ofEarlierIncarnation(head string, server int) bool {
	return server < len(current) && current[server] != nil && !strings.Contains(head, current[server].label)
}

// mergeEqualLines sorts the lines of single goroutines, and merges the equal ones.
func mergeEqualLines(each []job.Line) (lines []job.Line) {
	slices.SortFunc(each, func(a, b job.Line) int { return strings.Compare(a.String(), b.String()) })
	for i, l := range each {
		if i == 0 || l.Text != each[i-1].Text || !slices.Equal(l.Site, each[i-1].Site) {
			l.Kind = job.Goroutines
			lines = append(lines, l)
		}
		lines[len(lines)-1].Count++
	}
	return lines
}

// site is the top of a stack.
type site [3]uintptr

// caller returns the site that called the calling function, skip frames further up.
func caller(skip int) (s site) {
	runtime.Callers(skip+3, s[:])
	return s
}

// knownSite has the calls of a site in the student's files, and their text.
type knownSite struct {
	calls job.Site
	text  string
}

// knownSites maps a site to its *knownSite.
var knownSites sync.Map

func (s site) resolve() *knownSite {
	if known, ok := knownSites.Load(s); ok {
		return known.(*knownSite)
	}
	calls := thisJob.Tree.Site(frames(slices.Clone(s[:])), 2)
	known := &knownSite{calls: calls, text: calls.String()}
	knownSites.Store(s, known)
	return known
}

func (s site) calls() job.Site { return s.resolve().calls }

func (s site) String() string { return s.resolve().text }

// frames returns the stack for the result of runtime.Callers.
func frames(calls []uintptr) (stack []job.Frame) {
	for list, more := runtime.CallersFrames(calls), true; more; {
		var f runtime.Frame
		f, more = list.Next()
		stack = append(stack, job.Frame{Function: f.Function, File: f.File, Line: f.Line})
	}
	return stack
}
