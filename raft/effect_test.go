package raft_test

import (
	"slices"
	"testing"
	"time"

	"raftarium/raft"
)

func TestTimersAreSetAndCancelledInOrder(t *testing.T) {
	var out raft.Effects
	out.SetTimer(raft.TimerElection, time.Second, 2*time.Second)
	out.CancelTimer(raft.TimerHeartbeat)

	want := []raft.Timer{
		{Key: raft.TimerElection, Min: time.Second, Max: 2 * time.Second},
		{Key: raft.TimerHeartbeat, Cancel: true},
	}
	if !slices.Equal(out.Timers, want) {
		t.Errorf("timers after SetTimer and CancelTimer:\n got %+v\nwant %+v", out.Timers, want)
	}
}
