//go:build !linux && !js

package cli

// adviseLargePages does nothing: this system has no such request.
func adviseLargePages([]byte) {}

// systemLimits returns nothing: only GOMEMLIMIT is known.
func systemLimits() []memoryLimit { return nil }

// addressSpace reports no limit, because only Linux is asked for `ulimit -v`.
func addressSpace() (left, reserved uint64, limited bool) { return 0, 0, false }
