//go:build !linux && !js

package cli

// adviseLargePages does nothing on this system.
func adviseLargePages([]byte) {}

// systemLimits returns nil, so only GOMEMLIMIT applies on this system.
func systemLimits() []memoryLimit { return nil }

// addressSpace reports no limit, because we only check `ulimit -v` on Linux.
func addressSpace() (left, reserved uint64, limited bool) { return 0, 0, false }
