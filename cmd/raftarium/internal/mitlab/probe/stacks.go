package probe

import (
	"fmt"
	"maps"
	"runtime"
	"slices"
	"strings"
	"sync"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// goroutines lists the places of the goroutines in the student's code: the running ones, or the
// blocked ones. It omits those that wait for a lock, which heldLocks lists. Unless server is None,
// it also omits those of other servers.
func goroutines(running bool, server int) (lines []string) {
	dump := make([]byte, 2<<20)
	count := map[string]int{}
	for g := range strings.SplitSeq(string(dump[:runtime.Stack(dump, true)]), "\n\n") {
		head, _, _ := strings.Cut(g, "\n")
		if strings.Contains(head, "[runn") != running || !running && strings.Contains(g, "RWMutex).acquire(") ||
			!finished && strings.Contains(g, "life).gate(") {
			continue
		}
		if owner, ok := job.Labeled(g); ok && server != tape.None && owner != server {
			continue
		}
		state := "blocked"
		for _, s := range [][2]string{
			{"[runn", "running"}, {"life).gate(", "still looping"}, {"Loop).Turn(", "in a loop that never sleeps"},
			{"ClientEnd).Call(", "in an RPC"}, {"[chan send", job.Sending}, {"[chan receive", "receiving from a channel"},
			{"[select", "in a select"}, {"[sleep", "sleeping"}, {"[sync.Cond", "in Cond.Wait"}, {"[sync.WaitGroup", "in WaitGroup.Wait"},
		} {
			if strings.Contains(g, s[0]) {
				state = s[1]
				break
			}
		}
		if site := task.Tree.Site(job.Stack(g), 2); site != "" {
			count[job.Evidence(state, site)]++
		}
	}
	return counted(count)
}

func counted(count map[string]int) (lines []string) {
	for _, text := range slices.Sorted(maps.Keys(count)) {
		lines = append(lines, fmt.Sprintf("%d × %s", count[text], text))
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

var siteNames sync.Map

func (s site) String() string {
	if name, ok := siteNames.Load(s); ok {
		return name.(string)
	}
	name := task.Tree.Site(frames(slices.Clone(s[:])), 2)
	siteNames.Store(s, name)
	return name
}

// frames returns the stack for the result of runtime.Callers.
func frames(calls []uintptr) (stack []job.Frame) {
	for list, more := runtime.CallersFrames(calls), true; more; {
		var f runtime.Frame
		f, more = list.Next()
		stack = append(stack, job.Frame{Function: f.Function, File: f.File, Line: f.Line})
	}
	return stack
}
