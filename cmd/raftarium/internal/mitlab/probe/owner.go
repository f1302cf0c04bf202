package probe

import "unsafe"

// The probe must know which server or clerk a goroutine works for, although the student's code passes
// no context. It uses the goroutine's profiler label for this: a pointer that the runtime stores for
// each goroutine, and that a new goroutine inherits from the one that starts it. For example, the probe
// sets the label before Make, and so the ticker that Make starts belongs to the new server.

// The runtime keeps these two functions available for outside use.

//go:linkname setProfilerLabel runtime/pprof.runtime_setProfLabel
func setProfilerLabel(unsafe.Pointer)

//go:linkname profilerLabel runtime/pprof.runtime_getProfLabel
func profilerLabel() unsafe.Pointer

// goroutineOwner is the value of a goroutine's profiler label. It is immutable, and its fields are
// nil where they do not apply.
type goroutineOwner struct {
	// labels must be the first field, because the runtime reads a profiler label as such a list of
	// keys and values. It prints them in the first line of the goroutine's stack.
	labels [][2]string

	incarnation *incarnation // the goroutine belongs to this server
	try         *try         // it runs the server's handler for this request of a clerk
	clerk       *clerk       // it belongs to this clerk
	operation   *operation   // it performs this operation of the clerk
	lockCall    *lockCall    // it performs this call of a Lock
	submission  *submission  // it performs this call of Submit
}

// noOwner stands for the goroutines of the tester and of the probe.
var noOwner goroutineOwner

// currentOwner returns the owner of the calling goroutine. It never returns nil.
func currentOwner() *goroutineOwner {
	if owner := (*goroutineOwner)(profilerLabel()); owner != nil {
		return owner
	}
	return &noOwner
}

// currentServer returns the server that the calling goroutine belongs to, or nil.
func currentServer() *incarnation { return currentOwner().incarnation }

// adoptGoroutine makes o the owner of the calling goroutine, and of all goroutines that it starts from
// now on. restore gives the goroutine back to its previous owner.
func (o *goroutineOwner) adoptGoroutine() (restore func()) {
	previous := profilerLabel()
	setProfilerLabel(unsafe.Pointer(o))
	return func() { setProfilerLabel(previous) }
}
