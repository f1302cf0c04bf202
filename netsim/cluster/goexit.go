package cluster

import (
	"fmt"
	"runtime"
	"strings"
)

// This file reports a call of runtime.Goexit in a user's code. Unlike a panic, such a call can't be recovered and
// prints nothing, so whoever waits for the goroutine would wait forever.

// NoticeGoexit calls report if runtime.Goexit is ending the goroutine, with an error that names the calling line. It
// does nothing after a return or during a panic. Defer it directly, as in `defer cluster.NoticeGoexit(report)`.
func NoticeGoexit(report func(error)) {
	const ownFrames = 2 // runtime.Callers and NoticeGoexit
	var addresses [16]uintptr
	frames := runtime.CallersFrames(addresses[:runtime.Callers(ownFrames, addresses[:])])
	if f, _ := frames.Next(); f.Function != "runtime.Goexit" {
		return
	}

	caller, _ := frames.Next()
	for strings.HasPrefix(caller.Function, "testing.") { // t.Fatal and t.Skip call Goexit
		caller, _ = frames.Next()
	}
	place := Place(caller.Function, caller.File, caller.Line)
	report(fmt.Errorf("your code called runtime.Goexit (%s). A machine must return from every call, or panic", place))
}
