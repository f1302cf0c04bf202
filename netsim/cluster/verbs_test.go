package cluster

import (
	"fmt"
	"testing"

	"raftarium/netsim/cluster/script"
)

func TestEveryActionOfTheLanguageHasAVerb(t *testing.T) {
	used := map[string]bool{}
	for _, info := range script.Verbs() {
		for _, line := range info.Examples {
			a, err := script.ParseAction(line)
			if err != nil {
				t.Fatalf("parsing the example %q: %v", line, err)
			}
			v := verbOf(a)
			if v.plan == nil {
				t.Fatalf("verbOf(%q) has no plan, want an entry for %T in the table of verbs", line, a)
			}
			used[fmt.Sprintf("%T", a)] = true
		}
	}
	if len(used) != len(verbs) {
		t.Errorf("the table has %d verbs, but the examples use %d, want all; they use %v", len(verbs), len(used), used)
	}
}
