package probe

import "unsafe"

// The probe needs to know which server or clerk a goroutine works for, but the student's code passes no context. We use
// the profiler label, a per-goroutine pointer that new goroutines inherit from their parent. For example, the probe
// sets the label before Make, so the ticker that Make starts belongs to the new server.

// The runtime keeps these two functions available for outside use.

//go:linkname setProfilerLabel runtime/pprof.runtime_setProfLabel
func setProfilerLabel(unsafe.Pointer)

//go:linkname profilerLabel runtime/pprof.runtime_getProfLabel
func profilerLabel() unsafe.Pointer

// goroutineOwner is the value of a goroutine's profiler label. It is immutable, and its fields are
// nil where they do not apply.
type goroutineOwner struct {
	// labels must be the first field, because the runtime interprets a profiler label as a list of key-value pairs. It
	// prints them in the first line of the goroutine's stack trace.
	labels [][2]string

	incarnation *incarnation // the goroutine belongs to this server
	attempt     *attempt     // it's handling this clerk request
	clerk       *clerk       // it belongs to this clerk
	operation   *operation   // it's performing this clerk operation
	lockCall    *lockCall    // it's inside this Lock call
	submission  *submission  // it's inside this Submit call
}

// noOwner represents the tester's and the probe's goroutines.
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
