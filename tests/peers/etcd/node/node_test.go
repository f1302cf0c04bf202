package node

import (
	"bytes"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	etcd "go.etcd.io/raft/v3"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

func open(t testing.TB, code cluster.Code, sc *script.Scenario) *cluster.Session {
	t.Helper()
	s, err := cluster.Open(code, sc, cluster.Options{Trace: -1, Narrate: true, VerifyMessages: true})
	if err != nil {
		t.Fatalf("opening the run with seed %d: %v", sc.Config.Seed, err)
	}
	return s
}

func advance(s *cluster.Session, to time.Duration) {
	for !s.AdvanceTo(netsim.Time(to)) {
	}
}

// play runs a scenario to its end. All its actions must succeed.
func play(t *testing.T, code cluster.Code, text string) *cluster.Session {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(text), t.Name())
	if err != nil {
		t.Fatalf("parsing %q: %v", text, err)
	}
	s := open(t, code, sc)
	advance(s, sc.Config.For)
	if left := slices.Concat(s.Skipped(), s.Unfinished()); len(left) > 0 {
		t.Fatalf("the actions %v were skipped or unfinished, want all performed", left)
	}
	return s
}

// statuses plays a scenario without violations, and returns the last status of each server.
func statuses(t *testing.T, text string) (all []raft.Status, stats cluster.Stats) {
	t.Helper()
	s := play(t, Code(), text)
	var v cluster.View
	s.View(&v)
	for i := range v.Servers {
		all = append(all, v.Servers[i].Raft)
	}
	stats = s.Stats()
	if verdict := s.Final(); !verdict.OK() {
		t.Fatalf("got the violations %v, want none", verdict.Violations)
	}
	return all, stats
}

func TestNewServersReplaceOldOnes(t *testing.T) {
	all, _ := statuses(t, `servers 3
		snapshot 2000
		for 5s
		at 0s timeout s1
		at 1s load none
		at 1.2s add s4 s5
		at 2s promote s4 s5
		at 2.5s remove s1 s2
		at 3.5s crash all
		at 3.6s restart all`)
	for _, st := range all[2:] {
		expect.Equal(t, st.ID.String()+"'s configuration", st.Config.String(), "s3 s4 s5")
		expect.Equal(t, st.ID.String()+" has a snapshot", st.Snapshot.Index != 0, true)
		expect.Equal(t, st.ID.String()+" knows a leader", st.Leader != raft.None, true)
	}
}

func TestRestartKeepsTheCommittedConfiguration(t *testing.T) {
	all, _ := statuses(t, `servers 3
		clients 0
		for 1.11s
		at 0s timeout s1
		at 100ms add s4
		at 400ms promote s4
		at 700ms add s5
		at 1s crash all
		at 1.1s restart s1`)
	if got := all[0].Config.String(); !slices.Equal(all[0].Config.Learners, []raft.ID{5}) {
		t.Errorf("S1 restarts with the configuration %s, want S5 as its only learner", got)
	}
}

func TestLastVoterLeadsAfterARestart(t *testing.T) {
	all, _ := statuses(t, `servers 2
		clients 1
		for 4s
		at 200ms remove s1
		at 1s crash all
		at 1s restart all`)
	if st := all[len(all)-1]; st.Role != raft.Leader {
		t.Errorf("S2 is a %v with the configuration %v, want the leader", st.Role, &st.Config)
	}
}

func TestReadSurvivesTheChangeToASingleVoter(t *testing.T) {
	if got := finding(t, Code(), "lost-read"); len(got) > 0 {
		t.Errorf("lost-read.raft: got the violations %v, want none", got)
	}
}

// The wrapper must not repair a read index of several voters, or it would hide a bug of the library.
func TestOnlyASingleVoterWaitsForItsNoOp(t *testing.T) {
	for voters, want := range map[int]raft.Index{1: 7, 2: 3, 3: 3} {
		n := node{lead: &leadership{first: 7}}
		n.store.load(&raft.Start{Servers: script.FirstServers(voters)})
		if got := n.readIndex(etcd.ReadState{Index: 3}); got != want {
			t.Errorf("with %d voters, etcd's read index 3 and the no-op at 7: got the read index %d, want %d", voters, got, want)
		}
	}
}

func TestReadsNeedAMajorityAndNoEntry(t *testing.T) {
	all, stats := statuses(t, `workload none
		reads index
		for 300ms
		at 0s timeout s1
		at 100ms get c1 x via s1
		at 200ms isolate s1
		at 201ms get c2 x via s1`)
	expect.Equal(t, "completed Gets (only the one before S1's isolation)", stats.Gets, 1)
	expect.Equal(t, "a read waits at the isolated S1", all[0].Reads != 0, true)
	expect.Equal(t, "S1's last index (reads add no entry)", all[0].Last(), 1)
}

func TestSingleVoterReadsAfterRestart(t *testing.T) {
	_, stats := statuses(t, `servers 1
		workload none
		reads index
		latency 1ms
		disk 20ms
		for 500ms
		at 0s timeout s1
		at 100ms put c1 x a
		at 200ms crash s1
		at 210ms restart s1
		at 220ms timeout s1
		at 245ms get c2 x`)
	expect.Equal(t, "completed Puts", stats.Puts, 1)
	expect.Equal(t, "Gets completed after the restart", stats.Gets, 1)
}

func TestATransferMakesItsTargetTheLeader(t *testing.T) {
	all, _ := statuses(t, "for 500ms\nat 0s timeout s1\nat 200ms transfer s3")
	expect.Equal(t, "S3's role after the transfer", all[2].Role, raft.Leader)
	expect.Equal(t, "S3's term after the transfer", all[2].Term, 2)
}

// With every kind of fault, a second run and its clone equal the first run.
func TestRandomRunsRepeat(t *testing.T) {
	for seed := uint64(1); seed <= 3; seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			sc := hunt.Scenario(hunt.Default(Code()), seed)
			first, second := open(t, Code(), sc), open(t, Code(), sc)
			advance(first, sc.Config.For)
			advance(second, sc.Config.For/2)
			for i, s := range []*cluster.Session{second.Clone(), second} {
				which := []string{"clone", "second run"}[i]
				advance(s, sc.Config.For)
				expect.Equal(t, fmt.Sprintf("the %s's digest, which must equal the first run's", which), s.Digest(), first.Digest())
				expect.Equal(t, fmt.Sprintf("the %s ends in the first run's state", which), bytes.Equal(s.AppendState(nil), first.AppendState(nil)), true)
			}
			if verdict := first.Final(); !verdict.OK() {
				t.Errorf("got the violations %v, want none", verdict.Violations)
			}
		})
	}
}

// finding returns the violations in a scenario of the folder findings.
func finding(t *testing.T, code cluster.Code, name string) []check.Violation {
	t.Helper()
	text, err := os.ReadFile("../findings/" + name + ".raft")
	if err != nil {
		t.Fatalf("reading the scenario: %v", err)
	}
	return play(t, code, string(text)).Final().Violations
}

func TestOldMajorityCommitsAChange(t *testing.T) {
	code := Code()
	if got := finding(t, code, "old-majority"); len(got) > 0 {
		t.Errorf("with ConfigOnApply declared: got the violations %v, want none", got)
	}
	code.Raft.New = func() raft.Machine { return struct{ raft.Machine }{new(node)} } // hides ConfigOnApply
	isAboutLastConfig := func(v check.Violation) bool { return v.Property == check.Contract }
	got := slices.DeleteFunc(finding(t, code, "old-majority"), isAboutLastConfig)
	if expect.Len(t, "violations with ConfigOnApply hidden", got, 1) {
		expect.Contains(t, "the violation with ConfigOnApply hidden", got[0].Text, "durable on 2 of 4 servers")
	}
}

func TestACrashAfterADemotionCanStall(t *testing.T) {
	if got := finding(t, Code(), "lost-commit"); expect.Len(t, "violations in lost-commit.raft", got, 1) {
		expect.Equal(t, "the violated property", got[0].Property, check.Progress)
	}
}

func TestRemovingOneOfTwoVotersCanStall(t *testing.T) {
	code := Code()
	if got := finding(t, code, "two-voters"); len(got) > 0 {
		t.Errorf("got %v with a leader that stops proposing while it leaves, want no violation", got)
	}
	code.Raft.New = func() raft.Machine { return &node{proposesWhileLeaving: true} }
	if got := finding(t, code, "two-voters"); expect.Len(t, "violations with proposesWhileLeaving", got, 1) {
		expect.Equal(t, "the violated property with proposesWhileLeaving", got[0].Property, check.Progress)
	}
	if got := finding(t, builtin.Code(), "two-voters"); len(got) > 0 {
		t.Errorf("got %v with our own Raft, want no violation", got)
	}
}

func TestNarrationFollowsEtcd(t *testing.T) {
	notes, _ := play(t, Code(), `servers 3
		clients 0
		for 1.5s
		at 0s timeout s1
		at 100ms add s4
		at 500ms crash s3 s4
		at 510ms promote s4 force`).Notes(0)
	for _, want := range []string{"S1 commits entry 3 under the previous configuration", "S1 has not heard from a majority and steps down"} {
		if !slices.ContainsFunc(notes, func(n cluster.Note) bool { return n.Text == want }) {
			t.Errorf("the narration lacks %q; got the notes %v", want, notes)
		}
	}
}

// demoting keeps the voters S1 to S3 in force: after each step, it makes S4 a learner again.
type demoting struct{ *node }

func (m demoting) Step(ev raft.Event, out *raft.Effects) {
	if m.node.Step(ev, out); m.store.configAt(m.applied).IsVoter(4) {
		m.raw.ApplyConfChange(difference(new(raft.Config), &raft.Config{Learners: []raft.ID{4}}))
	}
}

func TestOutdatedConfigurationIsReported(t *testing.T) {
	const start = `servers 3
		workload none
		for 3s
		at 0s timeout s1
		at 100ms add s4
		at 400ms promote s4
		`
	broken := Code()
	broken.Raft.New = func() raft.Machine { return demoting{new(node)} }
	for want, end := range map[string]string{
		"durable on 2 of 4": "at 700ms crash s3 s4\nat 710ms put c1 x a via s1",
		"votes from 2 of 4": "at 700ms crash s1 s4",
	} {
		statuses(t, start+end)
		if got := play(t, broken, start+end).Final().Violations; len(got) == 0 || !strings.Contains(got[0].Text, want) {
			t.Errorf("after %q: got the violations %v, want %q in the first", end, got, want)
		}
	}
}

// earlyVotes sends vote requests as soon as etcd allows it.
type earlyVotes struct{ raft.Machine }

func (m earlyVotes) Clone() raft.Machine { return earlyVotes{m.Machine.Clone()} }

func (m earlyVotes) Step(ev raft.Event, out *raft.Effects) {
	m.Machine.Step(ev, out)
	for i := range out.Sends {
		if out.Sends[i].Msg.Kind() == raft.KindRequestVote {
			out.Sends[i].After = 0
		}
	}
}

func TestEarlyVoteRequests(t *testing.T) {
	code := Code()
	if got := finding(t, code, "early-vote"); len(got) > 0 {
		t.Errorf("with requests that wait for the disk: got the violations %v, want none", got)
	}
	code.Raft.New = func() raft.Machine { return earlyVotes{new(node)} }
	got := finding(t, code, "early-vote")
	for _, v := range got {
		t.Logf("%s: %s", v.Property, v.Text)
	}
	if !slices.ContainsFunc(got, func(v check.Violation) bool { return v.Property == check.StateMachineSafety }) {
		t.Errorf("with early requests: got %v, want a violation of state machine safety", got)
	}
}

// BenchmarkClone copies five servers after a minute with five clients.
func BenchmarkClone(b *testing.B) {
	s := open(b, Code(), &script.Scenario{Config: script.DefaultConfig()})
	advance(s, time.Minute)
	for b.Loop() {
		s.Clone()
	}
}

func TestRejectionNamesItsReason(t *testing.T) {
	for _, c := range []struct {
		prev           raft.Index
		prevTerm       raft.Term
		hint, hintTerm uint64
		want           string
	}{
		{5, 4, 2, 3, "I have no entry 5 (try from 3)"},
		{2, 2, 1, 1, "my entry 2 is from term 3 (try from 2)"},
		{2, 4, 2, 3, "my entry 2 is from term 3 (try from 2)"},
	} {
		var n node
		var out raft.Effects
		n.Step(&raft.Start{ID: 1, Servers: []raft.ID{1, 2}, Timing: script.DefaultConfig().Timing,
			State: raft.HardState{Term: 4}, Log: []raft.Entry{{Term: 1, Index: 1}, {Term: 3, Index: 2}}}, &out)
		n.Step(&raft.Deliver{From: 2, Msg: &raft.AppendEntries{Term: 4, PrevIndex: c.prev, PrevTerm: c.prevTerm}}, &out)
		if len(out.Sends) == 0 {
			t.Fatalf("PrevIndex %d, PrevTerm %d: got no reply, want a rejection", c.prev, c.prevTerm)
		}
		text, m := cluster.DescribeMessage(out.Sends[0].Msg), toMessage(1, n.id, out.Sends[0].Msg)
		what := fmt.Sprintf("rejection of PrevIndex %d, PrevTerm %d", c.prev, c.prevTerm)
		expect.Contains(t, what, text, c.want)
		expect.Equal(t, what+": RejectHint", m.GetRejectHint(), c.hint)
		expect.Equal(t, what+": LogTerm", m.GetLogTerm(), c.hintTerm)
	}
}
