package verdict_test

import (
	"testing"

	"raftarium/netsim/cluster/check"
	"raftarium/viz/scene/internal/verdict"
)

func TestEachPropertyHasItsOwnAdvice(t *testing.T) {
	owners := map[string]check.Property{}
	for _, p := range check.Properties() {
		advice := verdict.Advice(p)
		if other, taken := owners[advice]; taken {
			t.Errorf("%q and %q both get the advice %q, want different advice for each property", other, p, advice)
		}
		owners[advice] = p
	}
}
