//go:build !unix && !js

package driver

import "math"

// openFilesLimit states that this system has no low limit of files and sockets.
func openFilesLimit() int { return math.MaxInt32 }
