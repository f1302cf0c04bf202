package main

import (
	"raftarium/netsim/cluster"
	"raftarium/tests/bugs/catalog"
	"raftarium/tests/builtin"
)

// ourCode returns raftarium's own implementation, with the seeded bugs. Nothing else in this package names it, so
// change this function to run a different one.
func ourCode() cluster.Code {
	code := builtin.Code()
	code.Bugs = catalog.Bugs()
	return code
}
