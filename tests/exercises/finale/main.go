// Command finale runs a student's Raft and service as a real cluster. See README.md.
package main

import (
	"raftarium/netsim/cluster"
	"raftarium/tests/exercises/finale/internal/program"
)

// code has your three machines. The command start writes the file machines.go, which sets it.
var code cluster.Code

func main() { program.Main(code) }
