package probe

import "unsafe"

// actor is the label of a goroutine: the server or the clerk that it works for. It is immutable.
type actor struct {
	// The runtime reads a goroutine's label as such a list, and prints it with a panic.
	labels [][2]string

	life      *life
	try       *try // in the handler of a clerk's request
	clerk     *clerk
	operation *operation
	lock      *lockCall
}

var tester actor

// acting returns the actor of the calling goroutine.
func acting() *actor {
	if a := (*actor)(label()); a != nil {
		return a
	}
	return &tester
}

// enter assigns the calling goroutine to a, which may be nil.
func (a *actor) enter() (leave func()) {
	before := label()
	setLabel(unsafe.Pointer(a))
	return func() { setLabel(before) }
}
