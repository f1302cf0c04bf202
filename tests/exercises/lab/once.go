package lab

import (
	"fmt"
	"io"
	"strings"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// Once selects a single run of a test. A failure of it is neither reduced nor explained.
type Once struct {
	Test string
	Seed uint64
	// Scenario, if set, is replayed up to Until instead of the test.
	Scenario *script.Scenario
	Until    time.Duration
	// Marks, if set, receives a mark before and after each step, for package prints. No other test may
	// then run in the process.
	Marks io.Writer
}

// stepLabel returns the virtual time and the name of a machine. The star marks a probe.
func stepLabel(s *cluster.Session, machine string, probe bool) string {
	var ms int64
	if s != nil { // the machines start while the session is created
		ms = s.Now().Duration().Milliseconds()
	}
	if probe {
		machine += "*"
	}
	return fmt.Sprintf("%d.%03ds  %-3s", ms/1000, ms%1000, strings.ToUpper(machine))
}
