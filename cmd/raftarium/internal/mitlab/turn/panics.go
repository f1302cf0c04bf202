package turn

import "runtime"

// OnPanic is called by a bubble goroutine whose panic is about to end the process, while it still has the turn. Set it
// before Start.
var OnPanic = func() {}

// watchForPanic is each goroutine's outermost deferred call, so any panic it sees is fatal.
func watchForPanic() {
	if Panicking() && inBubble() {
		OnPanic()
	}
}

// Panicking reports whether the calling deferred function was invoked by a panic. Unlike recover, it leaves the panic
// untouched.
func Panicking() bool {
	const ownFrames = 3 // runtime.Callers, Panicking, and the deferred function
	var address [1]uintptr
	runtime.Callers(ownFrames, address[:])
	return runtime.FuncForPC(address[0]-1).Name() == "runtime.gopanic"
}
