//go:build !unix && !js

package travel

import "time"

var started = time.Now()

// processorTime approximates the processor time by the real time.
func processorTime() time.Duration { return time.Since(started) }
