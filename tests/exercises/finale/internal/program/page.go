//go:build js && viz

package program

import (
	"raftarium/netsim/cluster"
	"raftarium/tests/exercises/course"
)

// Main is the program of the finale as a page: the visualizer with the given code.
func Main(code cluster.Code) { course.Main(exercise, code) }
