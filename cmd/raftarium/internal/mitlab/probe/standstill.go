package probe

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// Virtual time advances only while every goroutine is durably blocked, which means that only another goroutine of the
// bubble can wake it. This file finds a goroutine that waits for something else, and says what that is.

// explainStandstill returns sentences on why virtual time has stopped, with a leading space, and the goroutines that
// wait in that way. If it can't see a cause, it returns "" and all blocked goroutines. The caller holds mu.
func explainStandstill() (cause string, waiters []job.Line) {
	causes := map[string]string{} // by goroutineID
	for _, stack := range allStacks() {
		if len(thisJob.Tree.Site(job.Stack(stack), 1)) > 0 {
			causes[goroutineID(stack)] = realWait(stack)
			cause = cmp.Or(cause, realWait(stack))
		}
	}
	if cause == "" {
		return "", listGoroutines(blockedGoroutines, tape.None)
	}
	hasCause := func(header string) bool { return causes[goroutineID(header)] == cause }
	return " " + cause, listGoroutinesWith(blockedGoroutines, hasCause)
}

// realWait explains how the dumped goroutine stops virtual time. It returns "" if it doesn't, or if its kind of wait is
// unknown.
func realWait(stack string) string {
	header, _, _ := strings.Cut(stack, "\n") // such as "goroutine 7 [chan send, synctest bubble 1]:"
	if !strings.Contains(header, "synctest bubble") {
		return ""
	}
	_, state, _ := strings.Cut(header, " [")
	state, _, _ = strings.Cut(state, ",")

	// The state of a durable wait has a suffix, as in "chan send (durable)" or "select (no cases)".
	const stops = "Virtual time stops while a goroutine waits for "
	switch state {
	case "sync.Mutex.Lock", "sync.RWMutex.Lock", "sync.RWMutex.RLock": // package build has replaced the student's own
		if name := libraryMutex(stack); name != "" {
			return stops + "a library's mutex, here " + name + ". Use sync.Mutex or sync.RWMutex instead; `lab` reports deadlocks itself."
		}
		return stops + "a mutex that belongs to a library. If you use that mutex as your own lock, replace it with sync.Mutex."
	case "IO wait", "syscall":
		return stops + "a file or a socket."
	case "chan send", "chan receive", "select":
		return stops + "a channel or timer in a package variable, or one that init has created. Create it in Make instead."
	}
	return ""
}

// lockMethod matches a function such as "example.org/locks.(*Mutex).Lock", and captures its package and its type.
var lockMethod = regexp.MustCompile(`^(.+)\.\(\*(\w+)\)\.R?Lock$`)

// libraryMutex names the library's mutex that the student's code in the dumped goroutine is locking, or returns "".
func libraryMutex(stack string) (name string) {
	for _, frame := range job.Stack(stack) {
		if len(thisJob.Tree.Site([]job.Frame{frame}, 1)) > 0 {
			break
		}
		m := lockMethod.FindStringSubmatch(frame.Function)
		if m != nil && m[1] != "sync" && m[1] != "internal/sync" {
			name = fmt.Sprintf("the %s of %s", m[2], m[1]) // the outermost one is the type that the student knows
		}
	}
	return name
}
