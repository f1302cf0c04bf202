//go:build js && viz

package course

import (
	"log"

	"raftarium/cmd/raftarium/command"
	"raftarium/netsim/cluster"
	"raftarium/tests/exercises/internal/prints"
	"raftarium/tests/exercises/lab"
)

// Main runs an exercise's program in the browser, as the visualizer with the given code.
func Main(e lab.Exercise, code cluster.Code) {
	prints.PanicOnFatal(log.Default())
	command.Main(command.Program{Code: restrictTo(&e, Complete(code)), Name: e.Command()})
}
