//go:build !(darwin || dragonfly || freebsd || linux || netbsd || openbsd)

package tty

// Foreground returns false, because we can't query process groups on this system.
func Foreground() bool { return false }
