package failure

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
)

// The rule: neither the length of a run nor the number of its keys decides whether a stale read gets its diagram.
func TestAStaleReadAfterALongRunNamesTheMissedPut(t *testing.T) {
	seconds := slow.Count(10, 600)
	text := fmt.Sprintf(`without reads-through-log check-quorum
for %ds
at 10ms timeout s1
at %ds load none
at %ds partition s1 c1 | s2 s3 s4 s5 c2 c3 c4 c5
at %ds put c2 z new
at %ds get c1 z via s1
`, seconds, seconds-4, seconds-3, seconds-2, seconds-1)
	sc, err := script.Parse(strings.NewReader(text), "")
	if err != nil {
		t.Fatalf("parsing the scenario %q: %v", text, err)
	}
	s, err := cluster.Open(builtin.Code(), sc, cluster.Options{Memory: -1})
	if err != nil {
		t.Fatalf("opening the scenario %q: %v", text, err)
	}
	for !s.AdvanceTo(netsim.Time(sc.Config.For)) {
	}
	violations := s.Final().Violations
	if len(violations) != 1 {
		t.Fatalf("got the violations %v, want only a stale read, from:\n%s", violations, text)
	}

	c := findCounterexample(s.Judge(), &violations[0])

	if c == nil {
		t.Fatalf("got no counterexample, want one for the stale read of:\n%s", text)
	}
	expect.Contains(t, "the counterexample's reason", c.reason, `C2's Put of "new" returned before C1's Get began`)
}
