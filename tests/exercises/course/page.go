//go:build js && viz

package course

import (
	"log"

	"raftarium/cmd/raftarium/command"
	"raftarium/netsim/cluster"
	"raftarium/tests/exercises/internal/prints"
	"raftarium/tests/exercises/lab"
)

// Main is the program of an exercise as a page: the visualizer with the given code.
func Main(e lab.Exercise, code cluster.Code) {
	prints.PanicOnFatal(log.Default())
	command.Main(command.Program{Code: held(&e, Complete(code)), Name: e.Command()})
}
