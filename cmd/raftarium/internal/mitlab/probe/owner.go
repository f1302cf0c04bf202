package probe

import "unsafe"

// goroutineOwner is the label of a goroutine: the server or the clerk that it works for. It is immutable.
type goroutineOwner struct {
	// The runtime reads a goroutine's label as such a list, and prints it with a panic.
	labels [][2]string

	incarnation *incarnation
	try         *try // in the handler of a clerk's request
	clerk       *clerk
	operation   *operation
	lockCall    *lockCall
}

var noOwner goroutineOwner

// currentOwner returns the actor of the calling goroutine.
func currentOwner() *goroutineOwner {
	if a := (*goroutineOwner)(profilerLabel()); a != nil {
		return a
	}
	return &noOwner
}

// adoptGoroutine assigns the calling goroutine to a, which may be nil.
func (a *goroutineOwner) adoptGoroutine() (leave func()) {
	before := profilerLabel()
	setProfilerLabel(unsafe.Pointer(a))
	return func() { setProfilerLabel(before) }
}
