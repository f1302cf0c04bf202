package bug

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/check"
)

func TestStandardNormalizesTypedAnswers(t *testing.T) {
	for _, typed := range []Answer{
		{"Log Matching", 7, "Election_Restriction"},
		{"“log  matching”", 7, " election restriction"},
		{"log matching", 7, "`election-restriction`"},
	} {
		expect.Equal(t, fmt.Sprintf("standard form of %#v", typed), typed.Standard(), Answer{"log matching", 7, "election-restriction"})
	}
	for _, p := range check.Properties() {
		if got := (Answer{Property: p}).Standard(); got.Property != p {
			t.Errorf("Standard changes the property name %q to %q, want it unchanged", p, got.Property)
		}
	}
}
