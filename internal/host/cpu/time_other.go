//go:build !unix && !js && !windows

package cpu

import "time"

var started = time.Now()

// Time approximates CPU time with wall-clock time.
func Time() time.Duration { return time.Since(started) }
