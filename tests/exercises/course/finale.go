//go:build !js || !viz

package course

import (
	"fmt"
	"log"
	"os"
	"slices"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/command/bare"
	"raftarium/netsim/cluster"
	"raftarium/tests/exercises/internal/prints"
	"raftarium/tests/exercises/lab"
)

// finaleFolder holds the course's last chapter, which has no number or points, and so isn't in the syllabus.
const finaleFolder = "finale"

// finaleService is the exercise whose service runs in the finale.
const finaleService = "07-exactly-once"

// finaleRafts lists the exercises whose Raft can run in the finale, latest first.
var finaleRafts = []string{"09-membership", "08-reads", finaleService, "05-snapshots"}

// Finale runs the last chapter's program: a complete raftarium with the given code and extra commands. It also adds
// `start`, the only command besides help that works while code is empty.
func Finale(e lab.Exercise, code cluster.Code, commands ...*cobra.Command) {
	needsNoCode := func(arg string) bool { return slices.Contains([]string{"start", "help", "--help", "-h"}, arg) }
	if code.Raft.New == nil && !slices.ContainsFunc(os.Args[1:], needsNoCode) {
		fmt.Fprintf(os.Stderr, "The finale needs your Raft and your service. To copy them, run\n  %s start\n", e.Command())
		os.Exit(1)
	}

	prints.PanicOnFatal(log.Default())
	code = restrictTo(&e, Complete(code))
	program := bare.Program{Code: code, Name: e.Command(), Window: window(&e, code)}
	bare.Main(program, append(commands, joinCommand(&e))...)
}
