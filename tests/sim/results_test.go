package sim

import (
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/check"
)

func TestEqualCallsInFlightGetTheirOwnResults(t *testing.T) {
	c := Test(t, Set("window", "2"))
	reader, writer := c.Client(), c.Client()
	writer.Put("x", "old")
	reader.Get("x") // finds the leader
	c.Do("latency %v %v 20ms", reader, c.Leader())
	first := reader.StartGet("x")
	c.Wait(25 * time.Millisecond) // the reply is in flight
	writer.Put("x", "new")
	if first.Done() {
		t.Fatal("the first Get has ended before the second one began, want both in flight")
	}
	second := reader.StartGet("x")
	expect.Equal(t, "the Get that began before the Put", first.Wait(), "old")
	expect.Equal(t, "the Get that began after the Put", second.Wait(), "new")
}

func TestCheckFailsWithoutAVerdictOnLinearizability(t *testing.T) {
	c, err := New(func(s *settings) error {
		s.code.Judged = []check.Property{check.ElectionSafety}
		return nil
	})
	if err != nil {
		t.Fatalf("creating a cluster that checks only election safety: %v", err)
	}
	contains(t, "Check's error", c.Check(), "could not show that the history is linearizable")
}
