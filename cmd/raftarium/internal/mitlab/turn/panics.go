package turn

import "runtime"

// OnPanic is called by a goroutine of the bubble whose panic is about to end the process. That goroutine still has the
// turn. Set it before Start.
var OnPanic = func() {}

// watchForPanic is the outermost deferred call of each goroutine, so no other one can recover from a panic that it sees.
func watchForPanic() {
	if Panicking() && inBubble() {
		OnPanic()
	}
}

// Panicking reports whether a panic has started the deferred function that calls it. Unlike recover, it leaves the
// panic and its message unchanged.
func Panicking() bool {
	const ownFrames = 3 // runtime.Callers, Panicking, and the deferred function
	var address [1]uintptr
	runtime.Callers(ownFrames, address[:])
	return runtime.FuncForPC(address[0]-1).Name() == "runtime.gopanic"
}
