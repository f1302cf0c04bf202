//go:build !unix && !js && !windows

package cpu

import "time"

var started = time.Now()

// Time approximates the processor time by the real time.
func Time() time.Duration { return time.Since(started) }
