package shell

import "raftarium/web/link"

// Host is the platform: a browser's page or a desktop. Every method may do nothing.
type Host interface {
	// Load returns the value stored under key, or "" if there is none.
	Load(key string) string
	// Store saves value under key, beyond the end of the program.
	Store(key, value string)
	// Save gives a file to the user and returns its location.
	Save(name, text string) (where string, err error)
	// Dark reports whether the system prefers dark colours.
	Dark() bool
	// ReducedMotion reports whether the system asks for reduced motion.
	ReducedMotion() bool
}

// Linker is a [Host] with links and a clipboard.
type Linker interface {
	// SetAddress receives the run and the position after each change. With visit, the position is a
	// new entry in the browser's history; otherwise it replaces the present entry.
	SetAddress(s link.Start, visit bool)
	// Address returns the complete link.
	Address(s link.Start) string
	// Copy puts a text on the clipboard. It may return [ErrCopyPending].
	Copy(text string) error
}

// PositionKeeper is a [Linker] whose address must not change as time passes, because a browser may
// add each address to its history.
type PositionKeeper interface {
	// KeepPosition is called in place of SetAddress if the run has only played on.
	KeepPosition(s link.Start)
}
