package travel

import (
	"testing"
	"time"

	"raftarium/netsim/cluster"
)

func TestASavedRunHealsAfterItsEnd(t *testing.T) {
	equal(t, "lengthThatHealsAfter(20s)", lengthThatHealsAfter(20*time.Second), 25002*time.Millisecond)
	for end := time.Millisecond; end < time.Minute; end += time.Millisecond {
		if heal := cluster.HealAt(lengthThatHealsAfter(end)); heal <= end {
			t.Fatalf("a run of lengthThatHealsAfter(%v) = %v heals at %v, want a time after %[1]v", end, lengthThatHealsAfter(end), heal)
		}
	}
}
