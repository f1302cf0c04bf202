package probe

import (
	"runtime"
	"slices"
	"strings"
	"sync"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// site is a call site, stored as the three innermost return addresses. The probe captures one on every Lock and RPC, so
// files and lines are resolved lazily. The zero site has no calls.
type site [3]uintptr

// reportedCalls is how many stack frames a report shows, as in "log.go:12 from raft.go:80".
const reportedCalls = 2

// caller returns the site that the calling function was called from. Each skip goes one frame further up.
func caller(skip int) (s site) {
	const ownFrames = 3 // runtime.Callers, caller, and the calling function
	runtime.Callers(ownFrames+skip, s[:])
	return s
}

// knownSite is a resolved site: its calls in the student's files, and their formatted form.
type knownSite struct {
	calls job.Site
	text  string
}

// knownSites caches resolve's results. It maps a site to its *knownSite.
var knownSites sync.Map

// resolve looks up s's files and lines.
func (s site) resolve() *knownSite {
	if known, ok := knownSites.Load(s); ok {
		return known.(*knownSite)
	}
	calls := thisJob.Tree.Site(frames(slices.Clone(s[:])), reportedCalls)
	known := &knownSite{calls: calls, text: calls.String()}
	knownSites.Store(s, known)
	return known
}

// studentCalls returns the calls in the student's files, innermost first.
func (s site) studentCalls() job.Site { return s.resolve().calls }

// allStudentCalls is like studentCalls, but isn't limited to reportedCalls. A save needs that, because the Persister is
// often called through two helpers.
func (s site) allStudentCalls() job.Site { return thisJob.Tree.Site(frames(s[:]), len(s)) }

// String formats s.studentCalls, and returns "" if there are none.
func (s site) String() string { return s.resolve().text }

// inService reports whether s is in the service package or a subpackage.
func (s site) inService() bool {
	calls := s.studentCalls()
	return len(calls) > 0 && strings.HasPrefix(calls[0].File, student.servicePackage+"/")
}

// frames symbolizes the addresses from runtime.Callers.
func frames(addresses []uintptr) (stack []job.Frame) {
	list := runtime.CallersFrames(addresses)
	for {
		f, more := list.Next()
		stack = append(stack, job.Frame{Function: f.Function, File: f.File, Line: f.Line})
		if !more {
			return stack
		}
	}
}
