package cluster_test

import (
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// registered is a quiet cluster in which S1 leads term 1 and clients register.
func registered(t *testing.T) *cluster.Session {
	t.Helper()
	s := open(t, config(func(c *script.Config) {
		c.Clients, c.Workload, c.Sessions = 2, script.NoWorkload, 8
		c.Latency = netsim.Exactly(5 * time.Millisecond)
	}), cluster.Options{Narrate: true})
	do(t, s, "timeout s1")
	pass(s, 300)
	wantLeader(t, s, 1, 1)
	return s
}

// The reply to an Append is lost, and the session expires. The client reports an unknown outcome
// and does not retry.
func TestExpiredSessionLeavesTheOutcomeUnknown(t *testing.T) {
	s := registered(t)
	do(t, s, "append c1 x a")
	pass(s, 400)
	do(t, s, "cut s1 -> c1", "append c1 x b")
	pass(s, 450)
	do(t, s, "expire c1")
	pass(s, 500)
	wantNotes(t, s, "S1 is asked to propose the end of session 2, which belongs to C1", "Entry 5 ends session 2 of C1")
	do(t, s, "heal")
	pass(s, 2000)
	var v cluster.View
	s.View(&v)
	c := &v.Clients[0]
	expect.Equal(t, "C1's last operation expired", c.Last.Expired, true)
	expect.Equal(t, "C1 still retries after its session expired", c.Busy, false)
	expect.Equal(t, "expired operations", v.Stats.Expired, 1)
	for i := range v.Servers {
		if k := v.Servers[i].KV.Sessions; len(k) != 0 {
			t.Errorf("after `expire c1`, S%d keeps the sessions %+v, want none", i+1, k)
		}
	}
	do(t, s, "get c1 x")
	pass(s, 3000)
	s.View(&v)
	if got := string(v.Clients[0].Last.Value); got != "ab" {
		t.Errorf("a later Get of x returns %q, want \"ab\" (each Append once)", got)
	}
	wantLinearizable(t, s.Final())
}

// A clone that is made while a session expires continues identically, and so does a replay.
func TestExpireIsClonedAndJournaled(t *testing.T) {
	s := registered(t)
	do(t, s, "put c1 x a")
	pass(s, 400)
	do(t, s, "expire c1")
	copied := s.Clone()
	pass(s, 1000)
	pass(copied, 1000)
	expect.Equal(t, "digest of a clone made after `expire c1`, compared with the original's", copied.Digest(), s.Digest())
	var text strings.Builder
	if _, err := s.Scenario().WriteTo(&text); err != nil {
		t.Fatalf("writing the journal: %v", err)
	}
	expect.Contains(t, "journal", text.String(), "expire c1")
}

func TestExpireNeedsASessionAndARunningLeader(t *testing.T) {
	s := registered(t)
	wantRefusal(t, s, "expire c1", "c1 has no session at the leader s1")
	wantRefusal(t, s, "expire c3", "c1 to c2")
	do(t, s, "put c1 x a")
	pass(s, 400)
	do(t, s, "pause s1")
	wantRefusal(t, s, "expire c1", "paused")
	do(t, s, "crash all")
	wantRefusal(t, s, "expire c1", "no leader")
	wantRefusal(t, led(t), "expire c1", "sessions registered")
}
