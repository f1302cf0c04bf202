package cluster_test

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/litter"
	"raftarium/netsim/cluster"
)

// World.View overwrites a view field by field, so it must know each new field.
func TestAReusedViewKeepsNoOldData(t *testing.T) {
	for _, situation := range situations {
		t.Run(fmt.Sprint("after ", situation), func(t *testing.T) {
			s := reach(t, situation)
			var got, want cluster.View
			litter.Fill(&got)
			s.View(&got)
			s.View(&want)
			if old := litter.Differences(got, want); len(old) > 0 {
				t.Errorf("a reused view has old data in %v, want it equal to a fresh view", old)
			}
		})
	}
}
