package widgettest

import (
	"strings"
	"testing"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
)

// LeaderScenario is a five-server scenario. By 500 ms, S1 is the leader and has committed C1's Append at index 2. No
// other server times out for several seconds. Tests can append more steps.
const LeaderScenario = `servers 5
clients 2
workload none
election 5s..6s
at 10ms timeout s1
at 200ms append c1 x A
`

// Parse parses a scenario, failing the test on error.
func Parse(t testing.TB, text string) *script.Scenario {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(text), t.Name())
	if err != nil {
		t.Fatal(err)
	}
	return sc
}

// Run plays a scenario until the given time, and returns the run and its view.
func Run(t testing.TB, code cluster.Code, text string, until time.Duration) (*travel.Run, *cluster.View) {
	t.Helper()
	run, err := travel.Open(code, Parse(t, text), travel.Options{})
	if err != nil {
		t.Fatal(err)
	}
	run.Advance(netsim.Time(until), 1_000_000)
	v := new(cluster.View)
	run.Session().View(v)
	return run, v
}
