package lab

import (
	"fmt"
	"io"
	"strings"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// Once selects a single run for [Exercise.RunOnce]. Failures are neither reduced nor diagnosed.
type Once struct {
	Test string
	Seed uint64
	// Scenario, if set, is replayed up to Until instead of the test.
	Scenario *script.Scenario
	Until    time.Duration
	// Marks, if set, receives package prints' markers before and after each step. This uses a global hook, so no other
	// test may run concurrently.
	Marks io.Writer
}

// stepLabel formats the virtual time and the machine's name. An asterisk marks a probe.
func stepLabel(s *cluster.Session, machine string, probe bool) string {
	var ms int64
	if s != nil { // machines start before cluster.Open returns the session
		ms = s.Now().Duration().Milliseconds()
	}
	if probe {
		machine += "*"
	}
	return fmt.Sprintf("%d.%03ds  %-3s", ms/1000, ms%1000, strings.ToUpper(machine))
}
