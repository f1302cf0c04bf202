//go:build js && viz

package program

import (
	"raftarium/netsim/cluster"
	"raftarium/tests/exercises/course"
)

// Main runs the finale's program in the browser, as the visualizer with the given code.
func Main(code cluster.Code) { course.Main(exercise, code) }
