//go:build !(darwin || dragonfly || freebsd || linux || netbsd || openbsd)

package tty

// Foreground returns false, because process groups are unknown on this system.
func Foreground() bool { return false }
