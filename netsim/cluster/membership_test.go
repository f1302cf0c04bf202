package cluster_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// membersOf returns the membership that the view shows.
func membersOf(s *cluster.Session) string {
	var v cluster.View
	s.View(&v)
	return v.Config.String()
}

// onStage lists the servers of the view with their membership status.
func onStage(s *cluster.Session) string {
	var v cluster.View
	s.View(&v)
	var words []string
	for i := range v.Servers {
		words = append(words, v.Servers[i].ID.String()+" "+v.Servers[i].Standing.String())
	}
	return strings.Join(words, ", ")
}

// wantMembers checks that the cluster has the given members.
func wantMembers(t *testing.T, s *cluster.Session, want string) {
	t.Helper()
	if got := membersOf(s); got != want {
		text, _ := told(s, 0)
		t.Fatalf("at %v, the members (voters + learners) are %q, want %q; narration:\n%s", s.Now(), got, want, text)
	}
	if v := s.Judge().Quick(); !v.OK() {
		t.Fatalf("got the violations %+v, want none", v.Violations)
	}
}

func TestOverlappingChangesDoNotClaimThatTheLeaderSteppedDown(t *testing.T) {
	s := led(t)
	do(t, s, "without one-change-at-a-time")
	do(t, s, "remove s5")
	do(t, s, "remove s4")
	pass(s, 600)
	wantLeader(t, s, 1, 1)
	wantNotes(t, s, "Removing S5 is uncertain")
}

func TestServerJoinsAsALearnerAndIsPromoted(t *testing.T) {
	s := led(t)
	do(t, s, "append c1 x a")
	pass(s, 400)
	do(t, s, "add s6")
	if got := onStage(s); !strings.HasSuffix(got, ", s6 learner") {
		t.Errorf("got the servers %s, want s6 as a learner at the end", got)
	}
	pass(s, 600)
	wantMembers(t, s, "s1 s2 s3 s4 s5 + s6")
	do(t, s, "promote s6")
	pass(s, 900)
	wantMembers(t, s, "s1 s2 s3 s4 s5 s6")
	wantNotes(t, s, "The operator adds S6 to the cluster",
		"Adding S6 is in S1's log as entry 3",
		"S1 uses the configuration of entry 3 from now on: S1, S2, S3, S4 and S5 are the voters, and S6 is a learner",
		"Adding S6 is done: S1, S2, S3, S4 and S5 are the voters, and S6 is a learner", "The operator asks that S6 become a voter", "Promoting S6 is done: S1, S2, S3, S4, S5 and S6 are the voters")
	var v cluster.View
	s.View(&v)
	s6 := &v.Servers[5]
	expect.Equal(t, "S6's commit index, compared with the leader's", s6.Raft.Commit, v.Servers[0].Raft.Commit)
	expect.Len(t, "S6's keys after catching up", s6.KV.Keys, 1)
	expect.Len(t, "pending changes", v.Changes, 0)
	expect.Equal(t, "the membership is settled", v.Settled, true)
	do(t, s, "transfer s6")
	pass(s, 1200)
	wantLeader(t, s, 6, 2)
}

func TestThreeGrowToFiveByJointConsensus(t *testing.T) {
	s := open(t, config(func(c *script.Config) { c.Servers = 3 }), cluster.Options{Narrate: true})
	pass(s, 1000)
	do(t, s, "add s4 s5", "promote s4 s5")
	pass(s, 3000)
	wantMembers(t, s, "s1 s2 s3 s4 s5")
	text, _ := told(s, 0)
	expect.Contains(t, "narration", text, "majorities of the old voters (")
}

func TestServersAreRemovedAndLeaveOnceTheyAreDown(t *testing.T) {
	s := led(t)
	do(t, s, "crash s2", "remove s2 s3")
	pass(s, 1000)
	wantMembers(t, s, "s1 s4 s5")
	expect.Equal(t, "servers after the removal", onStage(s), "s1 voter, s3 outside, s4 voter, s5 voter")
	wantNotes(t, s, "S2 is down and belongs to no configuration, so it leaves the network")
	do(t, s, "crash s3")
	expect.Equal(t, "servers after S3 crashed", onStage(s), "s1 voter, s4 voter, s5 voter")
	for line, want := range map[string]string{
		"restart s6": `found "s6", but this run has s1 to s5`,
		"crash s2":   `found "s2", but this run has s1, s4 and s5`,
	} {
		if _, err := s.Do(line); err == nil || err.Error() != want {
			t.Errorf("%s: got the error %v, want %q", line, err, want)
		}
	}
	do(t, s, "restart s3")
	expect.Equal(t, "servers after S3 restarted", onStage(s), "s1 voter, s3 outside, s4 voter, s5 voter")
	do(t, s, "crash s3", "add s2")
	pass(s, 1500)
	wantMembers(t, s, "s1 s4 s5 + s2")
	var v cluster.View
	s.View(&v)
	expect.Equal(t, "S2's durable index after it was added again", v.Servers[1].Durable, v.Servers[0].Durable)
}

func TestARemovedLeaderStepsDownAndTheOthersGoOn(t *testing.T) {
	s := led(t)
	do(t, s, "load mixed 4", "remove leader")
	pass(s, 3000)
	wantMembers(t, s, "s2 s3 s4 s5")
	var v cluster.View
	s.View(&v)
	if l := v.Leader(); l == nil {
		t.Error("there is no leader after S1's removal, want one of S2 to S5")
	} else if l.ID == 1 {
		t.Error("the view's leader is the removed S1, want one of S2 to S5")
	}
	if v.Servers[0].Raft.Role == raft.Leader {
		t.Error("S1 still leads after its removal, want it to step down")
	}
	expect.Equal(t, "progress", v.Verdict.Progress, check.Yes)
}

func TestUncommittedChangeIsRetriedAtTheNextLeader(t *testing.T) {
	s := led(t)
	do(t, s, "partition s1 | s2 s3 s4 s5", "remove s5")
	pass(s, 5000)
	wantMembers(t, s, "s1 s2 s3 s4")
	var v cluster.View
	s.View(&v)
	if l := v.Leader(); l == nil {
		t.Error("there is no leader after S1 was cut off, want a new one")
	} else if l.ID == 1 {
		t.Error("S1 still leads after it was cut off, want another leader")
	}
	do(t, s, "heal")
	pass(s, 6000)
	s.View(&v)
	expect.Equal(t, "S1's configuration after healing", v.Servers[0].Raft.Config.String(), "s1 s2 s3 s4")
	wantMembers(t, s, "s1 s2 s3 s4")
}

func TestMembershipChangeWaitsForALeaderUntilItTimesOut(t *testing.T) {
	s := led(t)
	do(t, s, "crash s1 s2 s3", "add s6")
	pass(s, 5000)
	wantNotes(t, s, "Adding S6 waits for a leader")
	do(t, s, "restart all")
	pass(s, 7000)
	wantMembers(t, s, "s1 s2 s3 s4 s5 + s6")
	do(t, s, "crash s6", "append c1 x a", "promote s6")
	pass(s, 20000)
	wantMembers(t, s, "s1 s2 s3 s4 s5 s6") // it lacks one entry only
	do(t, s, "add s7", "crash s7")
	pass(s, 21000)
	do(t, s, "without learners-catch-up", "crash s2 s3 s4", "promote s7")
	pass(s, 40000)
	text, _ := told(s, 0)
	expect.Contains(t, "narration", text, "Promoting S7 was abandoned after 10s")
	var v cluster.View
	if s.View(&v); len(v.Changes) != 0 {
		t.Errorf("got the pending changes %+v, want none", v.Changes)
	}
}

func TestChangeWithoutNoOpNamesTheMissingCommit(t *testing.T) {
	s := led(t)
	do(t, s, "without leader-noop", "crash all", "restart all")
	pass(s, 3000)
	do(t, s, "add s6")
	pass(s, 4000)
	wantNotes(t, s, "has not committed an entry of its current term")
}

func TestRemoveCancelsAPendingAdd(t *testing.T) {
	s := led(t)
	do(t, s, "crash s1 s2 s3", "add s6 s7", "remove s6", "restart all")
	pass(s, 2000)
	if got := membersOf(s); !strings.HasSuffix(got, "+ s7") {
		t.Errorf("after `add s6 s7` and `remove s6`, the members (voters + learners) are %q, want s7 as the only learner", got)
	}
}

// A later request neither undoes nor repeats a completed membership change, even if the leader that
// made the change has crashed.
func TestLaterRequestKeepsCompletedChanges(t *testing.T) {
	s := open(t, config(func(c *script.Config) { c.Servers, c.Clients = 3, 0 }), cluster.Options{Narrate: true})
	pass(s, 1000)
	from := 0
	until := func(what string) {
		t.Helper()
		for at := int(s.Now() / netTime(time.Millisecond)); !strings.Contains(text(s, from), what); at++ {
			if at == 9000 {
				t.Fatalf("after 9 s, the narration still lacks %q:\n%s", what, text(s, from))
			}
			pass(s, at)
		}
	}
	do(t, s, "add s4 s5")
	until("S4 and S5 is done")
	_, from = told(s, from)
	do(t, s, "promote s4 s5")
	until("S4 and S5 is done")
	do(t, s, "crash leader", "restart all", "remove s5")
	pass(s, 10000)
	if v := s.Judge().Violations(); len(v) > 0 {
		t.Errorf("got the violations %v, want none", v)
	}
	wantMembers(t, s, "s1 s2 s3 s4")
}

// text returns the narration, starting at a note.
func text(s *cluster.Session, from int) string {
	t, _ := told(s, from)
	return t
}

func TestInvalidMembershipChangesAreRefused(t *testing.T) {
	for _, c := range []struct{ before, line, want string }{
		{"", "add s2", "s2 is already a voter"},
		{"add s6|pass", "add s6", "s6 is already a learner: promote it"},
		{"crash all|add s6", "add s6", "s6 already has this change in progress: wait until it completes or times out"},
		{"", "promote s2", "s2 is already a voter"},
		{"", "promote s9", "s9 is not a learner: add it first"},
		{"", "remove s9", "s9 is not a member: name a voter or a learner"},
		{"", "remove s1 s2 s3 s4 s5", "no voter would remain without S1, S2, S3, S4 and S5: keep at least one voter"},
		{"crash s2 s3 s4 s5 leader", "remove leader", "there is no leader at 300ms: name a server, or wait for an election"},
		{"add s6|pass", "transfer s6", "s6 is not a voter, so it cannot lead: name a voter"},
	} {
		t.Run(c.want, func(t *testing.T) {
			s := led(t)
			for before := range strings.SplitSeq(c.before, "|") {
				if before == "pass" {
					pass(s, 1000)
				} else if before != "" {
					do(t, s, before)
				}
			}
			if _, err := s.Do(c.line); err == nil || err.Error() != c.want {
				t.Errorf("after %q, action %q: got the error %v, want %q", c.before, c.line, err, c.want)
			}
		})
	}
	if text, err := led(t).Do("promote all"); text != "There is no learner" {
		t.Errorf("promote all: got %q and the error %v, want \"There is no learner\"", text, err)
	}
}

// A run with membership changes is the same in a replay of its saved journal and in a clone.
func TestChangesOfMembershipReplay(t *testing.T) {
	s := open(t, config(nil), cluster.Options{})
	pass(s, 700)
	var clone *cluster.Session
	for i, line := range []string{"add s6 s7", "crash leader", "promote s6 s7", "restart all", "remove s1 leader", "crash s1", "add s1", "remove s7 joint"} {
		do(t, s, line)
		if i == 2 {
			clone = s.Clone()
		}
		pass(s, 700+400*(i+1))
	}
	pass(s, 6000)
	again := open(t, s.Scenario().Config, cluster.Options{}, s.Scenario().Steps...)
	pass(again, 6000)
	expect.Equal(t, "the replay's digest, compared with the original's", again.Digest(), s.Digest())
	expect.Len(t, "steps that the replay skipped", again.Skipped(), 0)
	if string(s.AppendState(nil)) != string(again.AppendState(nil)) {
		t.Error("the replay's state differs from the original's, want them equal")
	}
	for _, st := range s.Scenario().Steps[3:] {
		clone.AdvanceTo(st.At)
		for clone.Events() < st.Event {
			clone.Step()
		}
		if _, err := clone.Act(st.Action); err != nil {
			t.Errorf("the clone refuses %q: %v", st.Action, err)
		}
	}
	pass(clone, 6000)
	expect.Equal(t, "the clone's digest after the same actions, compared with the original's", clone.Digest(), s.Digest())
	if v := s.Final(); !v.OK() {
		t.Errorf("got the violations %+v, want none", v.Violations)
	}
}

// The only remaining server commits in its term without sending messages. The removed leader of the
// previous term need not have these entries.
func TestSoleVoterSucceedsARemovedLeader(t *testing.T) {
	cfg := script.DefaultConfig()
	cfg.Servers, cfg.Clients, cfg.Seed = 2, 0, 1
	cfg.Workload = script.NoWorkload
	s := open(t, cfg, cluster.Options{Narrate: true})
	do(t, s, "remove s2")
	pass(s, 2000)
	wantMembers(t, s, "s1")
	var v cluster.View
	s.View(&v)
	l := v.Leader()
	if l == nil {
		t.Fatal("there is no leader, want S1")
	}
	expect.Equal(t, "leader", l.ID, 1)
	if l.Raft.Commit < 3 {
		t.Errorf("the leader's commit index: got %v, want at least 3", l.Raft.Commit)
	}
	if verdict := s.Final(); !verdict.OK() {
		t.Errorf("got the violations %+v, want none", verdict.Violations)
	}
}

// The removed server is the last one that sent messages as a leader. The remaining server sends
// nothing, so only its status shows that it leads.
func TestRemovedLeaderCausesNoProgressViolation(t *testing.T) {
	cfg := script.DefaultConfig()
	cfg.Servers, cfg.Clients, cfg.Seed = 2, 0, 6
	cfg.Latency, cfg.Workload = netsim.Exactly(time.Millisecond), script.NoWorkload
	s := open(t, cfg, cluster.Options{})
	do(t, s, "timeout s1")
	pass(s, 100)
	do(t, s, "remove s1 joint")
	pass(s, 5000)
	wantMembers(t, s, "s2")
	if verdict := s.Final(); !verdict.OK() {
		t.Errorf("got the violations %+v, want none", verdict.Violations)
	}
}

func TestAChangeThatCostsTheQuorumIsRefusedUnlessForced(t *testing.T) {
	s := open(t, config(func(c *script.Config) { c.Servers, c.Clients = 3, 0 }), cluster.Options{Narrate: true})
	do(t, s, "timeout s1")
	pass(s, 500)
	do(t, s, "crash s3")
	pass(s, 1000)
	do(t, s, "remove s2")
	pass(s, 1100)
	text, _ := told(s, 0)
	expect.Contains(t, "narration", text, "Removing S2 has to wait: S3 does not reply, and the new voters would be S1 and S3")
	left := s.Unfinished()
	if len(left) != 1 {
		t.Fatalf("got %d unfinished changes, want 1: %+v", len(left), left)
	}
	expect.Equal(t, "the unfinished action", left[0].Step.Action.Verb(), "remove")
	expect.Contains(t, "why the removal is unfinished", left[0].Err.Error(), "S3 does not reply")
	pass(s, 11_000)
	if left = s.Unfinished(); expect.Len(t, "unfinished changes after 11 s", left, 1) {
		expect.Contains(t, "why the removal is unfinished after 11 s", left[0].Err.Error(), "abandoned after 10s")
	}
	do(t, s, "remove s2 force")
	pass(s, 11_100)
	var v cluster.View
	s.View(&v)
	expect.Equal(t, "voters after the forced removal", fmt.Sprint(v.Config.Voters), "[s1 s3]")
}
