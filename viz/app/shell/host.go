package shell

import "raftarium/viz/internal/player/address"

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
type Linker = address.Linker

// PositionKeeper is a [Linker] whose address must not change as time passes.
type PositionKeeper = address.PositionKeeper
