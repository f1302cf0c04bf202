package cluster_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// led is a quiet cluster in which S1 leads term 1.
func led(t *testing.T, without ...string) *cluster.Session {
	t.Helper()
	s := open(t, config(func(c *script.Config) {
		c.Clients, c.Workload, c.Without = 1, script.NoWorkload, without
		c.Latency = netsim.Exactly(5 * time.Millisecond)
	}), cluster.Options{Narrate: true})
	do(t, s, "timeout s1")
	pass(s, 300)
	wantLeader(t, s, 1, 1)
	return s
}

// wantLeader checks the leader and its term.
func wantLeader(t *testing.T, s *cluster.Session, id raft.ID, term raft.Term) {
	t.Helper()
	var v cluster.View
	s.View(&v)
	if l := v.Leader(); l == nil {
		t.Fatalf("there is no leader, want %s in term %d:\n%s", id, term, text(s, 0))
	} else if l.ID != id || l.Raft.Term != term {
		t.Fatalf("%s leads term %d, want %s in term %d:\n%s", l.ID, l.Raft.Term, id, term, text(s, 0))
	}
}

func wantNotes(t *testing.T, s *cluster.Session, want ...string) {
	t.Helper()
	text, _ := told(s, 0)
	for _, w := range want {
		expect.Contains(t, "narration", text, w+"\n")
	}
}

func TestTransferMakesTheTargetLeader(t *testing.T) {
	s := led(t)
	do(t, s, "transfer s3")
	pass(s, 330)
	wantLeader(t, s, 3, 2)
	wantNotes(t, s, "S1 is asked to transfer leadership to S3",
		"S3 gets a leadership transfer from S1 and asks for votes in term 2",
		"S1 considers the transfer done: S3 has started an election")
}

func TestTransferToAnUnreachableServerIsAborted(t *testing.T) {
	s := led(t)
	do(t, s, "isolate s3", "transfer s3")
	var v cluster.View
	s.View(&v)
	expect.Equal(t, "S1's transferee", v.Servers[0].Raft.Transferee, 3)
	expect.Equal(t, "S1's transfer timer is running", v.Servers[0].Transfer.Running, true)
	do(t, s, "append c1 x a")
	pass(s, 590)
	wantNotes(t, s, "S1 is handing over to S3 and redirects C1 there")
	pass(s, 1500)
	wantLeader(t, s, 1, 1)
	wantNotes(t, s, "S1 aborts the transfer to S3 and stays leader")
	expect.Contains(t, "narration", text(s, 0), "C1 is done: append x a")
}

func TestInvalidTransfersAreRefused(t *testing.T) {
	for _, c := range []struct {
		before, line, want string
	}{
		{"crash leader", "transfer s3", "there is no leader at 300ms: wait for an election"},
		{"", "transfer s1", "s1 is already the leader: name another server"},
		{"crash s3", "transfer s3", "s3 is down: restart it first"},
		{"pause s3", "transfer s3", "s3 is paused: resume it first"},
		{"pause s1", "transfer s3", "the leader s1 is paused: resume it first"},
		{"isolate s2|transfer s2", "transfer s3", "s1 is transferring leadership to s2: wait until the transfer completes or times out"},
	} {
		t.Run(c.want, func(t *testing.T) {
			s := led(t)
			for before := range strings.SplitSeq(c.before, "|") {
				if before != "" {
					do(t, s, before)
				}
			}
			if _, err := s.Do(c.line); err == nil || err.Error() != c.want {
				t.Errorf("after %q, action %q: got the error %v, want %q", c.before, c.line, err, c.want)
			}
		})
	}
}

// The next tests show the effects of the three rules that protect a working leader
// (dissertation, 4.2.3, 6.2 and 9.6).

func TestRejoiningServerDoesNotDeposeTheLeader(t *testing.T) {
	for without, term := range map[string]raft.Term{"": 1, "pre-vote": 0} {
		t.Run(fmt.Sprint("pre-vote=", without == ""), func(t *testing.T) {
			s := led(t, strings.Fields(without)...)
			do(t, s, "isolate s5")
			pass(s, 2000)
			do(t, s, "heal")
			pass(s, 2600)
			if term != 0 {
				wantLeader(t, s, 1, term)
				return
			}
			var v cluster.View
			s.View(&v)
			if s1 := &v.Servers[0].Raft; s1.Term < 3 {
				t.Errorf("without %s, S1 is in term %d, want at least 3, because the isolated S5 kept raising its term", without, s1.Term)
			}
		})
	}
}

func TestStickyFollowerRejectsCandidates(t *testing.T) {
	s := led(t)
	do(t, s, "timeout s5")
	pass(s, 320)
	wantLeader(t, s, 1, 1)
	wantNotes(t, s, "S2 recently heard from a leader, S1, and ignores S5's pre-vote request",
		"S1 leads term 1 and ignores S5's pre-vote request")
	s = led(t, "leader-stickiness")
	do(t, s, "timeout s5")
	pass(s, 350)
	wantLeader(t, s, 5, 2)
}

func TestALeaderWithoutAQuorumStepsDown(t *testing.T) {
	role := func(s *cluster.Session) raft.Role {
		var v cluster.View
		s.View(&v)
		return v.Servers[0].Raft.Role
	}
	s := led(t)
	do(t, s, "partition s1 s2 | s3 s4 s5")
	pass(s, 300+600)
	if role(s) == raft.Leader {
		t.Error("S1 still leads after two election timeouts without a majority, want it to step down")
	}
	wantNotes(t, s, "S1 has not heard from a majority in the last 300 ms and steps down")
	s = led(t, "check-quorum")
	do(t, s, "partition s1 s2 | s3 s4 s5")
	if pass(s, 5000); role(s) != raft.Leader {
		t.Errorf("without check-quorum, S1 is a %v, want it still leading", role(s))
	}
}

func TestRulesOfUnsupportedFeaturesAreNotOffered(t *testing.T) {
	code := ours()
	code.Raft.Rules = append(code.Raft.Rules, raft.Rule{Name: "idle", Needs: "something that no world asks for"})
	names, rules := code.RuleNames(), code.Rules()
	if len(rules) != len(names) {
		t.Fatalf("Rules() has %d rules, want one for each of the %d RuleNames() %q", len(rules), len(names), names)
	}
	expect.Equal(t, "number of offered rules (all but the unsupported one)", len(rules), len(code.Raft.Rules)+len(code.Server.Rules)+len(code.Client.Rules)-1)
	for i, r := range rules {
		expect.Equal(t, fmt.Sprintf("Rules()[%d].Name, compared with RuleNames()", i), r.Name, names[i])
		if r.Name == "idle" {
			t.Errorf("rule %d: the unsupported rule \"idle\" is offered, want it left out", i)
		}
	}
	if _, err := cluster.Open(code, &script.Scenario{Config: config(func(c *script.Config) { c.Without = []string{"idle"} })}, cluster.Options{}); err == nil {
		t.Error("Open accepts `without idle`, want an error, because that rule needs an unsupported feature")
	}
}
