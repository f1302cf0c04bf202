package hunt

import (
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/script"
)

func scenario(t *testing.T, lines string) *script.Scenario {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(lines), "test")
	if err != nil {
		t.Fatalf("parsing %q: %v", lines, err)
	}
	return sc
}

func lines(sc *script.Scenario) string {
	var b strings.Builder
	for _, st := range sc.Steps {
		b.WriteString(st.Action.String() + "\n")
	}
	return b.String()
}

func TestRestrictingAScenarioDropsRemovedServersAndClientsFromItsSteps(t *testing.T) {
	sc := scenario(t, `servers 5
clients 5
at 1s partition s1 s4 c5 | s2 s3 s5 c1
at 1s partition s4 | s5
at 1s isolate leader s5
at 1s crash s4 s5
at 1s restart all
at 1s tear s1 s5
at 1s disk s5 10ms
at 1s clock s1 s4 +5%
at 1s cut s1 -> s5
at 1s mend s1 s2
at 1s latency s1 s4 80ms
at 1s latency 5ms
at 1s bridge s5
at 1s append c4 x a
at 1s get c1 x
at 1s fire 5 x
at 1s cut c3 s1
`)
	before := lines(sc)
	c := clone(sc)
	withServers(c, 3)
	withClients(c, 2)
	const want = `partition s1 | s2 s3 c1
isolate leader
restart all
tear s1
clock s1 +5%
mend s1 s2
latency 5ms
get c1 x
fire 2 x
`
	if got := lines(c); got != want {
		t.Errorf("with 3 servers and 2 clients, the steps are\n%swant\n%s", got, want)
	}
	if err := c.Check(nil); err != nil {
		t.Errorf("the restricted scenario is invalid: %v", err)
	}
	withClients(c, 0)
	for _, word := range []string{"fire", "c1"} {
		if got := lines(c); strings.Contains(got, word) {
			t.Errorf("with no clients, want no step with %q, got\n%s", word, got)
		}
	}
	expect.Equal(t, "the original's steps after restricting its clone", lines(sc), before)
	expect.Equal(t, "the original's servers after restricting its clone", sc.Config.Servers, 5)
}
