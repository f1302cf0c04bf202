//go:build !unix && !js

package paint

import "time"

var started = time.Now()

// processorTime approximates the processor time by the real time.
func processorTime() time.Duration { return time.Since(started) }
