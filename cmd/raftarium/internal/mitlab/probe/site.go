package probe

import (
	"runtime"
	"slices"
	"strings"
	"sync"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// site is a place in the program: the innermost three return addresses of a stack. The probe takes one at each
// Lock and each RPC, so it looks up the files and lines only when it needs them. The zero site has no calls.
type site [3]uintptr

// reportedCalls is the number of calls that a report shows of a stack, as in "log.go:12 from raft.go:80".
const reportedCalls = 2

// caller returns the site from which the calling function was called. With a skip of 1, it returns the
// site from which that caller was called, and so on.
func caller(skip int) (s site) {
	const ownFrames = 3 // runtime.Callers, caller, and the calling function
	runtime.Callers(ownFrames+skip, s[:])
	return s
}

// knownSite has the calls of a site in the student's files, and their text.
type knownSite struct {
	calls job.Site
	text  string
}

// knownSites is the cache of resolve. It maps a site to its *knownSite.
var knownSites sync.Map

// resolve looks up the files and lines of a site.
func (s site) resolve() *knownSite {
	if known, ok := knownSites.Load(s); ok {
		return known.(*knownSite)
	}
	calls := thisJob.Tree.Site(frames(slices.Clone(s[:])), reportedCalls)
	known := &knownSite{calls: calls, text: calls.String()}
	knownSites.Store(s, known)
	return known
}

// studentCalls returns those calls of a site that are in the student's files, the innermost first.
func (s site) studentCalls() job.Site { return s.resolve().calls }

// String returns the text of these calls, or "" if there are none.
func (s site) String() string { return s.resolve().text }

// inService reports whether a site is in the package of the service, or in one below it.
func (s site) inService() bool {
	calls := s.studentCalls()
	return len(calls) > 0 && strings.HasPrefix(calls[0].File, student.servicePackage+"/")
}

// frames returns the functions, files and lines for the result of runtime.Callers.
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
