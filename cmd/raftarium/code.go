package main

import (
	"raftarium/netsim/cluster"
	"raftarium/tests/bugs/catalog"
	"raftarium/tests/builtin"
)

// ourCode returns raftarium's own algorithm. It is the only place in this command that names it. To
// run another algorithm, change this function.
func ourCode() cluster.Code {
	code := builtin.Code()
	code.Bugs = catalog.Bugs()
	return code
}
