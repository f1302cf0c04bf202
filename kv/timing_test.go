package kv_test

import (
	"testing"
	"time"

	"raftarium/kv"
	"raftarium/raft"
)

// Scenario files and links store a run's settings and actions, and the program recomputes the rest. With other default
// timers, the same file gives another run: a lesson's notes no longer match, and a saved failure may disappear.
func TestTheDefaultTimingsStayBecauseSavedRunsDependOnThem(t *testing.T) {
	const reason = "Saved runs, links and the scenarios in docs/scenarios depend on these values, so they must not change."
	const ms = time.Millisecond

	wantClient := kv.ClientTiming{Timeout: 150 * ms, Backoff: 10 * ms}
	if got := kv.DefaultClientTiming; got != wantClient {
		t.Errorf("kv.DefaultClientTiming is %+v, want %+v. %s", got, wantClient, reason)
	}

	wantRaft := raft.Timing{Heartbeat: 50 * ms, ElectionMin: 150 * ms, ElectionMax: 300 * ms}
	if got := raft.DefaultTiming; got != wantRaft {
		t.Errorf("raft.DefaultTiming is %+v, want %+v. %s", got, wantRaft, reason)
	}
}
