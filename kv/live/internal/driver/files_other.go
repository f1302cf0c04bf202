//go:build !unix && !js

package driver

import "math"

// openFilesLimit is effectively unlimited on these systems.
func openFilesLimit() int { return math.MaxInt32 }
