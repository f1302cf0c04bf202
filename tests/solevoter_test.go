package tests

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
	hunting "raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/script"
)

// A sole voter wins and commits without a message, which the judge must accept. Each run shrinks the
// cluster to one voter, and interrupts the change at a random moment.
func TestShrinkingToOneVoterViolatesNothing(t *testing.T) {
	t.Parallel()
	for seed := range uint64(slow.Count(80, 1000)) {
		text := shrinking(seed)
		sc, err := script.Parse(strings.NewReader(text), "shrinking")
		if err != nil {
			t.Fatalf("seed %d: parsing the scenario: %v\n%s", seed, err, text)
		}
		result, err := hunting.Run(ours(), sc)
		if err != nil {
			t.Fatalf("seed %d: running the scenario: %v\n%s", seed, err, text)
		}
		if v, failed := result.First(); failed {
			t.Fatalf("seed %d: got a violation of %s, want none: %s\nscenario:\n%s", seed, v.Property, v.Text, text)
		}
	}
}

// shrinking returns a scenario in which the leader S1 makes the last server the only voter.
func shrinking(seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 3))
	servers := 2 + r.IntN(2)
	var b strings.Builder
	fmt.Fprintf(&b, "seed %d\nservers %d\nclients %d\n", seed, servers, r.IntN(2))
	fmt.Fprintf(&b, "latency 1ms..%dms\ndisk %dms\nfor 1s\n", 1+r.IntN(10), 1+r.IntN(3))
	b.WriteString("at 0s timeout s1\n")
	verb := []string{"remove", "demote"}[r.IntN(2)]
	others := []string{"s1", "s1 s2"}[servers-2]
	fmt.Fprintf(&b, "at 100ms %s %s %s\n", verb, others, []string{"", "joint"}[r.IntN(2)])
	at := 100 + r.IntN(30)
	switch r.IntN(3) {
	case 0:
		fmt.Fprintf(&b, "at %dms crash s1\nat %dms restart s1\n", at, at+1)
	case 1:
		fmt.Fprintf(&b, "at %dms transfer s%d\n", at, servers)
	case 2:
		fmt.Fprintf(&b, "at %dms timeout s%d\n", at, servers)
	}
	return b.String()
}
