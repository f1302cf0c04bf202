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

// Chooser is a [Host] with its own file dialog, such as a browser.
type Chooser interface {
	// Choose opens the dialog and returns at once.
	Choose()
	// Chosen returns the chosen file, once.
	Chosen() (f File, ok bool)
}

// Folder is a [Host] that can list the scenario files of a folder. The interface shows them in a
// dialog.
type Folder interface {
	// Scenarios returns the folder and the names of its scenario files, the newest first.
	Scenarios() (folder string, names []string, err error)
	// ReadScenario reads the file of that name.
	ReadScenario(name string) File
}

// Screen is a [Host] that can fill the whole screen.
type Screen interface {
	Fullscreen(on bool)
}
