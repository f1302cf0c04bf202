package cluster_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

func idle(c *script.Config) { c.Workload = script.NoWorkload }

func TestRefusedActionChangesNothing(t *testing.T) {
	s := open(t, config(func(c *script.Config) { c.Clients = 3 }), cluster.Options{})
	do(t, s, "clients 2")
	for _, line := range []string{"crash leader", "pause leader", "isolate leader", "timeout leader"} {
		if _, err := s.Do(line); err == nil || !strings.HasPrefix(err.Error(), "there is no leader at 0s: name a server, or wait for an election") {
			t.Errorf("%q without a leader: got the error %v, want one that says there is no leader", line, err)
		}
	}
	pass(s, 1000)
	var v cluster.View
	s.View(&v)
	leader := v.Leader().ID.String()
	others := []string{"s1", "s2", "s3", "s4", "s5"}
	others = slices.DeleteFunc(others, func(n string) bool { return n == leader })
	down, paused := others[0], others[1]
	do(t, s, "crash "+down, "pause "+paused)
	for line, want := range map[string]string{
		"crash " + down:                "is already down: restart it first",
		"restart " + paused:            "is already up: crash it first",
		"pause " + down:                "is down: a crashed server cannot be paused",
		"pause " + paused:              "is already paused: resume it first",
		"resume " + leader:             "is not paused",
		"resume " + down:               "is not paused",
		"timeout " + leader:            "has no running election timer",
		"timeout " + paused:            "has no running election timer",
		"timeout " + down:              "has no running election timer",
		"isolate s1 s2 s3 s4 s5":       "no server is left to isolate S1, S2, S3, S4 and S5 from",
		"crash " + leader + " " + down: "is already down",
		"drop 999999":                  "there is no message 999999 in flight",
		"crash s6":                     "this run has s1 to s5",
		"append c3 x 1":                "this run has the clients c1 to c2",
		"fire 3 x":                     "this run has the clients c1 to c2",
		"cut c3 s1":                    "this run has the clients c1 to c2",
		"partition s1 s1":              "",
		"bridge s9":                    "",
		"without gravity":              "there is no such rule",
		"crash":                        "",
		"isolate all":                  "",
		"restart leader":               "",
		"loss 101%":                    "",
		"clients 101":                  "",
		"latency 0":                    "",
		"jump":                         "",
	} {
		t.Run(line, func(t *testing.T) {
			digest, events, state := s.Digest(), s.Events(), s.AppendState(nil)
			steps := len(s.Scenario().Steps)
			wantRefusal(t, s, line, want)
			expect.Equal(t, "the run's digest after the refusal", s.Digest(), digest)
			expect.Equal(t, "number of events after the refusal", s.Events(), events)
			if !slices.Equal(s.AppendState(nil), state) {
				t.Error("the refused action changed AppendState, want it unchanged")
			}
			expect.Equal(t, "steps in the journal", len(s.Scenario().Steps), steps)
		})
	}
}

func TestAllSelectsEveryEligibleServer(t *testing.T) {
	s := open(t, config(idle), cluster.Options{})
	pass(s, 1000)
	do(t, s, "crash s1", "pause s2")
	for i, c := range [][2]string{
		{"pause all", "S3, S4 and S5 are paused"},
		{"pause all", "Every server is already down or paused"},
		{"timeout all", "No server has a running election timer"},
		{"resume all", "S2, S3, S4 and S5 resume"},
		{"resume all", "No server is paused"},
		{"restart all", "S1 restarts"},
		{"restart all", "Every server is already up"},
		{"crash s2 s3", "S2 and S3 crash"},
		{"crash all", "S1, S4 and S5 crash"},
		{"crash all", "Every server is already down"},
		{"heal", "No link is cut"},
		{"cut s1 -> s2", "The link from S1 to S2 is cut"},
		{"heal", "The network heals"},
	} {
		if text, err := s.Do(c[0]); err != nil || text != c[1] {
			t.Errorf("action %d, %q: got the sentence %q and the error %v, want %q", i+1, c[0], text, err, c[1])
		}
	}
}

func cuts(s *cluster.Session) string {
	var v cluster.View
	s.View(&v)
	var words []string
	for _, c := range v.Network.Cuts {
		words = append(words, c.From.String()+"->"+c.To.String())
	}
	return strings.Join(words, " ")
}

func TestNetworkActionsCutTheRightLinks(t *testing.T) {
	for line, want := range map[string]string{
		"partition s1 | s2 | s3 c1": "s1->s2 s1->s3 s1->c1 s2->s1 s2->s3 s2->c1 s3->s1 s3->s2 c1->s1 c1->s2",
		"partition s2":              "s1->s2 s2->s1 s2->s3 s3->s2",
		"isolate s3":                "s1->s3 s2->s3 s3->s1 s3->s2",
		"isolate s1 s2":             "s1->s3 s2->s3 s3->s1 s3->s2",
		"bridge s2":                 "s1->s3 s3->s1",
		"cut s3 s1":                 "s1->s3 s3->s1",
		"cut c2 -> s1":              "c2->s1",
	} {
		s := open(t, config(func(c *script.Config) { c.Servers, c.Clients = 3, 2 }), cluster.Options{})
		do(t, s, line)
		if got := cuts(s); got != want {
			t.Errorf("%q cuts the links %q, want %q", line, got, want)
		}
		do(t, s, "heal")
		expect.Equal(t, line+": cuts after healing", cuts(s), "")
	}
	// A partition replaces an earlier one. The links of other clients do not change.
	s := open(t, config(func(c *script.Config) { c.Servers, c.Clients = 3, 2 }), cluster.Options{})
	do(t, s, "cut c2 s1", "partition s1 | s2 s3", "partition s1 s2 | s3", "mend s3 -> s1")
	expect.Equal(t, "cuts after a second partition and a mend", cuts(s), "s1->s3 s1->c2 s2->s3 s3->s2 c2->s1")
}

func TestClientsCanBeRemovedAndAddedAgain(t *testing.T) {
	s := open(t, config(func(c *script.Config) { c.Clients = 2 }), cluster.Options{Completions: true})
	pass(s, 1000)
	done := func(until int) map[kv.ClientID]int {
		s.TakeCompleted()
		pass(s, until)
		n := map[kv.ClientID]int{}
		for _, c := range s.TakeCompleted() {
			n[c.Client]++
		}
		return n
	}
	do(t, s, "clients 5")
	if n := done(2000); len(n) != 5 {
		t.Errorf("with 5 clients, got the finished operations per client %v, want some for all 5", n)
	}
	do(t, s, "append c5 x one", "append c5 x two", "clients 1")
	pass(s, 2200) // removed clients finish their operations
	for c := range kv.ClientID(5) {
		if busy := s.Busy(c + 1); busy != (c == 0) {
			t.Errorf("200 ms after `clients 1`: Busy(%d) = %t, want %t", c+1, busy, c == 0)
		}
	}
	if n := done(3000); len(n) != 1 || n[1] == 0 {
		t.Errorf("with 1 client, got the finished operations per client %v, want some only for c1", n)
	}
	do(t, s, "clients 0")
	pass(s, 3200)
	if n := done(4000); len(n) != 0 {
		t.Errorf("with no client, got the finished operations per client %v, want none", n)
	}
	do(t, s, "clients 4")
	if n := done(5000); len(n) != 4 {
		t.Errorf("with 4 clients, got the finished operations per client %v, want some for all 4", n)
	}
	wantLinearizable(t, s.Final())
}

func TestRulesCanBeSwitchedDuringARun(t *testing.T) {
	s := open(t, config(nil), cluster.Options{})
	off := func() []string {
		t.Helper()
		var v cluster.View
		s.View(&v)
		for i := range v.Servers {
			if sv := &v.Servers[i]; sv.Up && !slices.Equal(sv.Raft.Without, v.Without) {
				t.Errorf("%s's disabled rules: got %q, want the run's %q", sv.ID, sv.Raft.Without, v.Without)
			}
		}
		return v.Without
	}
	pass(s, 500)
	do(t, s, "crash s1", "pause s2", "without one-vote-per-term")
	expect.DeepEqual(t, "disabled rules after the first `without`", off(), []string{"one-vote-per-term"})
	do(t, s, "restart s1", "resume s2", "without one-vote-per-term persistent-vote")
	expect.DeepEqual(t, "disabled rules after the second `without`", off(), []string{"one-vote-per-term", "persistent-vote"})
	other := s.Clone()
	do(t, s, "with one-vote-per-term", "with persistent-vote")
	if got := off(); len(got) != 0 {
		t.Errorf("disabled rules after `with`: got %q, want none", got)
	}
	var v cluster.View
	if other.View(&v); len(v.Without) != 2 {
		t.Errorf("the earlier clone's disabled rules: got %q, want one-vote-per-term and persistent-vote still off", v.Without)
	}
}

func TestFaultsThatExcuseAStallCauseNoViolation(t *testing.T) {
	for name, lines := range map[string][]string{
		"a minority":           {"crash s1 s2 s3"},
		"halves":               {"partition s1 s2 | s3 s4"},
		"loss":                 {"loss 90%"},
		"a client that is cut": {"cut c1 s1"},
		"slow links":           {"latency 200ms..400ms"},
		"one slow link":        {"latency s1 s2 900ms"},
		"slow disks":           {"disk 3s"},
		"a bridge":             {"bridge s3"},
		"a one-way cut":        {"cut s1 -> s2"},
		"no workload":          {"load none"},
		"no clients":           {"clients 0"},
		"a paused majority":    {"pause s1 s2 s3"},
	} {
		t.Run(name, func(t *testing.T) {
			s := open(t, config(nil), cluster.Options{})
			pass(s, 1000)
			do(t, s, lines...)
			pass(s, 9000)
			expect.Equal(t, fmt.Sprintf("progress violations after %q", lines), violationsOf(s, check.Progress), "")
		})
	}
}

func TestConstantTimeoutsExcuseAStallUntilTheyEnd(t *testing.T) {
	// Progress is required again 2 s after the last fault. Timers that expire constantly let no
	// election finish, although all links work.
	s := open(t, config(nil), cluster.Options{})
	pass(s, 1000)
	for at := 1000; at < 9000; at += 4 {
		pass(s, at)
		do(t, s, "timeout all")
	}
	expect.Equal(t, "progress violations during constant timeouts", violationsOf(s, check.Progress), "")
	pass(s, 13_000)
	v := s.Final()
	wantNoViolation(t, v)
	expect.Equal(t, "progress 4 s after the last timeout", v.Progress, check.Yes)
}

func TestFireAppendsDistinctValues(t *testing.T) {
	s := open(t, config(idle), cluster.Options{Completions: true})
	pass(s, 1000)
	do(t, s, "fire 5", "fire 3 y")
	pass(s, 2000)
	values := map[string]string{}
	for _, c := range s.TakeCompleted() {
		values[c.Op.Value] = c.Op.Key
	}
	expect.Equal(t, fmt.Sprintf("distinct values after `fire 5` and `fire 3 y` (value:key %q)", values), len(values), 8)
	expect.Equal(t, "key of the first value", values["1 "], "x")
	expect.Equal(t, "key of the last value", values["8 "], "y")
}

func TestALinkCanBeSlowerThanTheOthers(t *testing.T) {
	s := open(t, config(func(c *script.Config) { c.Servers, c.Clients = 3, 0 }), cluster.Options{})
	do(t, s, "latency s1 s2 40ms")
	pass(s, 1000)
	seen := 0
	var v cluster.View
	for at := 1000; at < 1500; at++ {
		pass(s, at)
		s.View(&v)
		for _, m := range v.InFlight {
			takes := m.Due.Sub(m.Sent)
			between := m.From.Server+m.To.Server == 3
			if between != (takes == 40*time.Millisecond) {
				t.Fatalf("at %d ms: a message from %v to %v takes %v, want 40ms between s1 and s2 and nowhere else", at, m.From, m.To, takes)
			}
			seen++
		}
	}
	if seen == 0 {
		t.Error("no message was in flight from 1s to 1.5s, want some to check")
	}
	do(t, s, "latency 2ms")
	pass(s, 2000)
	s.View(&v)
	for _, m := range v.InFlight {
		expect.Equal(t, fmt.Sprintf("latency from %v to %v after `latency 2ms`", m.From, m.To), m.Due.Sub(m.Sent), 2*time.Millisecond)
	}
}
