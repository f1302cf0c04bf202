package hunt

import (
	"bytes"
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/internal/conformance"
	"raftarium/internal/teach/rulelesson"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/hunt"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/tests/secondnode"
)

// hookedNode is our Raft with a hook before each step.
type hookedNode struct {
	raft.Machine
	before func(raft.Event)
}

func (n hookedNode) Step(ev raft.Event, out *raft.Effects) {
	n.before(ev)
	n.Machine.Step(ev, out)
}

func (n hookedNode) Clone() raft.Machine { return hookedNode{n.Machine.Clone(), n.before} }

// hookedRaft returns code whose Raft is somebody's own, although it keeps our name and rules.
func hookedRaft(before func(raft.Event)) cluster.Code {
	code := builtin.Code()
	ours := code.Raft.New
	code.Raft.New = func() raft.Machine { return hookedNode{ours(), before} }
	return code
}

func raftWithout(rule string) cluster.Code {
	return hookedRaft(func(ev raft.Event) {
		if start, ok := ev.(*raft.Start); ok {
			start.Without = append(slices.Clip(start.Without), rule)
		}
	})
}

func asExercise(code cluster.Code) cluster.Code {
	code.Exercise = true
	return code
}

// costlyFeatures have conformance tests of their own.
var costlyFeatures = []raft.Feature{raft.NeedsSnapshots, raft.NeedsReads, raft.NeedsMembership}

func liftConformanceLimit(t *testing.T) { setConformanceLimit(t, time.Hour) }

func setConformanceLimit(t *testing.T, limit time.Duration) {
	conformanceLimit = limit
	t.Cleanup(func() { conformanceLimit = conformance.HuntLimit })
}

// lastSummary decodes the last line of `hunt --json`.
func lastSummary(r clitest.Invocation) (sum huntSummary) {
	r.T.Helper()
	lines := strings.Split(strings.TrimSpace(r.Stdout), "\n")
	if err := json.Unmarshal([]byte(lines[len(lines)-1]), &sum); err != nil {
		r.T.Fatalf("decoding the summary: %v\n%v", err, r)
	}
	return sum
}

func TestOnlyReplacedMachinesAreSomebodysOwn(t *testing.T) {
	with := func(change func(*cluster.Code)) cluster.Code {
		code := builtin.Code()
		change(&code)
		return code
	}
	ours := builtin.Code()
	for name, c := range map[string]struct {
		code cluster.Code
		want conformance.Machines
	}{
		"ours":        {ours, conformance.Machines{}},
		"no machines": {cluster.Code{}, conformance.Machines{}},
		"a Raft":      {with(func(c *cluster.Code) { c.Raft = secondnode.Implementation() }), conformance.Machines{Raft: true}},
		"a wrapper":   {raftWithout(""), conformance.Machines{Raft: true}},
		"a server":    {with(func(c *cluster.Code) { c.Server.New = func() kv.Server { return ours.Server.New() } }), conformance.Machines{Server: true}},
		"a client":    {with(func(c *cluster.Code) { c.Client.New = func() kv.Client { return ours.Client.New() } }), conformance.Machines{Client: true}},
		"an exercise": {asExercise(raftWithout("")), conformance.Machines{}},
	} {
		expect.Equal(t, "the own machines of "+name, findings.OwnMachines(c.code), c.want)
	}
}

func TestRunOfAnOwnRaftNamesTheCommitOfFigure8(t *testing.T) {
	clitest.UseTemporaryFolder(t)
	scenario, _ := rulelesson.For("current-term-commit")
	own := raftWithout("")

	r := invokeCode(t, own, scenario, "run", "-")
	r.WantInStdout("\n  UNSAFE COMMIT at ", "\nlikely cause at ", "Figure 8")

	decode := func(code cluster.Code) (rep runReport) {
		r := invokeCode(t, code, scenario, "run", "-", "--json")
		if err := json.Unmarshal([]byte(r.Stdout), &rep); err != nil {
			t.Fatalf("decoding the report: %v\n%v", err, r)
		}
		return rep
	}
	watched := decode(own)
	if watched.OldTermCommits == nil || watched.LikelyCause == nil {
		t.Fatalf("got old_term_commits %v and likely_cause %v, want both", watched.OldTermCommits, watched.LikelyCause)
	}
	r.WantInStdout(fmt.Sprintf("in event %d: %s\n", watched.LikelyCause.Event, watched.LikelyCause.Text))

	for name, code := range map[string]cluster.Code{"our Raft": builtin.Code(), "an exercise": asExercise(own)} {
		plain := invokeCode(t, code, scenario, "run", "-")
		plain.WantStatus(r.Status)
		plain.WantNotInStdout("UNSAFE COMMIT", "likely cause")
		expect.Equal(t, "the digest of "+name, decode(code).Digest, watched.Digest)
	}
}

func TestRunOfAnOwnRaftFailsAtTheCommitOfFigure8WithoutDamage(t *testing.T) {
	clitest.UseTemporaryFolder(t)
	scenario, _ := rulelesson.For("current-term-commit")
	own := raftWithout("")
	var whole runReport
	if err := json.Unmarshal([]byte(invokeCode(t, own, scenario, "run", "-", "--json").Stdout), &whole); err != nil {
		t.Fatalf("decoding the report: %v", err)
	}
	justAfter := fmt.Sprintf("%.3fs", whole.OldTermCommits.First.Seconds+0.002)

	r := invokeCode(t, own, scenario, "run", "-", "--for", justAfter)

	r.WantStatus(cli.StatusUnsafe)
	r.WantInStdout("UNSAFE COMMIT at ")
	r.WantNotInStdout("violation of")
}

func TestHuntFailsAtTheCommitOfFigure8(t *testing.T) {
	code := raftWithout("current-term-commit")
	args := []string{"hunt", "--from", "2", "--seeds", "1"}

	direct := invokeCode(t, code, "", args...)
	shard := invokeCode(t, code, "", append(args, "--json")...)
	merged := clitest.Invoke(t, shard.Stdout, "hunt", "--merge", "-")

	for _, r := range []clitest.Invocation{direct, merged} {
		r.WantStatus(cli.StatusUnsafe)
		r.WantInStdout("failed: in seed 2, S", "by counting replicas", "run it again: raftarium hunt --from 2 --seeds 1", "1 conformance test failed")
	}
	clitest.Invoke(t, "", append(args, "--without", "current-term-commit")...).WantStatus(cli.StatusOK)
}

// editedClient is our client with a hook after each step.
type editedClient struct {
	kv.Client
	after func(*kv.ClientEffects)
}

func (c editedClient) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	c.Client.Step(ev, out)
	c.after(out)
}

func (c editedClient) Clone() kv.Client { return editedClient{c.Client.Clone(), c.after} }

// No seed has binary values or seven servers, so only a conformance test can find these mistakes.
func TestHuntFailsWithTheStatusOfAFailedTest(t *testing.T) {
	liftConformanceLimit(t)
	withClient := func(after func(*kv.ClientEffects)) cluster.Code {
		code := builtin.Code()
		ours := code.Client.New
		code.Client.New = func() kv.Client { return editedClient{ours(), after} }
		return code
	}
	for want, code := range map[int]cluster.Code{
		cli.StatusUnsafe: hookedRaft(func(ev raft.Event) {
			if start, ok := ev.(*raft.Start); ok && len(start.Servers) == 7 {
				start.State.Vote = raft.None
			}
		}),
		cli.StatusNotLinear: withClient(func(out *kv.ClientEffects) {
			for i := range out.Done {
				out.Done[i].Value = bytes.ToValidUTF8(out.Done[i].Value, nil)
			}
		}),
		cli.StatusNoProgress: withClient(func(out *kv.ClientEffects) {
			out.Done = slices.DeleteFunc(out.Done, func(r kv.Result) bool { return !utf8.Valid(r.Value) })
		}),
	} {
		code.Lacks = costlyFeatures
		args := []string{"hunt", "--for", "4s", "--seeds", "2"}
		direct := invokeCode(t, code, "", args...)
		var shards string
		for _, part := range []string{"1/2", "2/2"} {
			shard := invokeCode(t, code, "", append(args, "--shard", part, "--json")...)
			shard.WantStatus(want)
			expect.Equal(t, "the status in a shard's JSON", lastSummary(shard).Status, want)
			shards += shard.Stdout
		}

		for _, r := range []clitest.Invocation{direct, clitest.Invoke(t, shards, "hunt", "--merge", "-")} {
			r.WantStatus(want)
			r.WantInStdout("failed: ", "1 conformance test failed")
			r.WantNotInStdout("none failed")
		}
		expect.Equal(t, "the status in a merge's JSON", lastSummary(clitest.Invoke(t, shards, "hunt", "--merge", "-", "--json")).Status, want)
	}
}

func TestMergeKeepsTheLowestSeedWithAnOldTermCommit(t *testing.T) {
	low, high := &oldTermSeeds{Seeds: 2, Seed: 3, Text: "low"}, &oldTermSeeds{Seeds: 5, Seed: 4, Text: "high"}
	want := oldTermSeeds{Seeds: 7, Seed: 3, Text: "low"}
	expect.Equal(t, "low plus high", *low.plus(high), want)
	expect.Equal(t, "high plus low", *high.plus(low), want)
	expect.Equal(t, "low plus nothing", low.plus(nil), low)
}

func TestHuntRunsTheConformanceTestsFirst(t *testing.T) {
	liftConformanceLimit(t)
	code := raftWithout("commit-up-to-last-new-entry")
	code.Lacks = costlyFeatures
	out := filepath.Join(t.TempDir(), "failure.raft")
	hunt := func(code cluster.Code, more ...string) clitest.Invocation {
		return invokeCode(t, code, "", append([]string{"hunt", "--for", "4s", "--minimise=false", "--out", out}, more...)...)
	}

	direct := hunt(code, "--seeds", "2")
	direct.WantStatus(cli.StatusUnsafe)
	direct.WantInStdout("(TestRequests)\n", "expected:", "violation of", "a failed test at the start of this output")
	if !strings.HasPrefix(direct.Stdout, "failed: ") {
		t.Errorf("the output doesn't begin with the failed test\n%v", direct)
	}

	shards := hunt(code, "--seeds", "2", "--shard", "1/2", "--json").Stdout + hunt(code, "--seeds", "2", "--shard", "2/2", "--json").Stdout
	merged := clitest.Invoke(t, shards, "hunt", "--merge", "-")
	expect.Equal(t, "the reports after a merge", strings.Count(merged.Stdout, "(TestRequests)\n"), 1)
	sum := lastSummary(clitest.Invoke(t, shards, "hunt", "--merge", "-", "--json"))
	tests := sum.Tests
	expect.Len(t, "the failed tests in a merge's JSON", sum.testFailures(), 1)
	if slices.ContainsFunc(tests, func(r testResult) bool { return r.Name == "TestBinaryValues" }) {
		t.Errorf("got the tests %+v, want none of our own service", tests)
	}

	hunt(code, "--seeds", "1").WantNotInStdout("failed: ")
	hunt(asExercise(code), "--seeds", "2").WantNotInStdout("failed: ")
	expect.Len(t, "the tests of our own machines", lastSummary(hunt(builtin.Code(), "--seeds", "2", "--json")).Tests, 0)
}

func TestAPanicInAConformanceTestDoesNotFailTheHunt(t *testing.T) {
	code := hookedRaft(func(ev raft.Event) {
		if start, ok := ev.(*raft.Start); ok && len(start.Servers) > 5 { // a hunt has at most five to begin with
			panic("too many servers")
		}
	})
	code.Lacks = costlyFeatures
	liftConformanceLimit(t)

	r := invokeCode(t, code, "", "hunt", "--seeds", "2", "--for", "4s")

	r.WantStatus(cli.StatusOK)
	r.WantInStdout("not checked: TestRequests", "too many servers")
	r.WantNotInStdout("failed: ")
}

func TestMergeKeepsATestsMostTellingOutcome(t *testing.T) {
	result := func(o conformance.Outcome) []testResult { return []testResult{{Name: "TestRequests", Outcome: o}} }
	var all []testResult
	for _, c := range []struct{ add, want conformance.Outcome }{
		{conformance.NotChecked, conformance.NotChecked},
		{conformance.Passed, conformance.Passed},
		{conformance.NotChecked, conformance.Passed},
		{conformance.Failed, conformance.Failed},
		{conformance.Passed, conformance.Failed},
	} {
		all = mergeTests(all, result(c.add))
		expect.DeepEqual(t, fmt.Sprintf("the results after adding %q", c.add), all, result(c.want))
	}
}

func TestAnOmissionIsBlamedOnlyIfItCouldBeTheCause(t *testing.T) {
	clitest.UseTemporaryFolder(t)
	noPeers := laziness{nodeStatus: func(st *raft.Status) { st.Peers = nil }, bug: "session-table"}.code()
	noKeys := laziness{serverStatus: func(st *kv.ServerStatus) { st.Keys = nil }}.code()
	for _, args := range [][]string{{"run", "-"}, {"hunt", "--seeds", "1", "--for", "4s", "--minimise=false"}} {
		noPeers.Lacks = []raft.Feature{raft.NeedsSessions}
		r := invokeCode(t, noPeers, eventfulRun, args...)
		r.WantInStdout("not checked", "violation of exactly once")
		r.WantNotInStdout(findings.OmissionNote.Text)

		invokeCode(t, noKeys, eventfulRun, args...).WantInStdout(findings.OmissionNote.Text)
	}
}

// Correct code that leaves something out can only fail because of that.
func TestEveryFailureThatAnOmissionCausesIsBlamedOnIt(t *testing.T) {
	for name, lazy := range map[string]laziness{
		"Role":               {nodeStatus: func(st *raft.Status) { st.Role = 0 }},
		"Term":               {nodeStatus: func(st *raft.Status) { st.Term = 0 }},
		"Commit":             {nodeStatus: func(st *raft.Status) { st.Commit = 0 }},
		"Peers":              {nodeStatus: func(st *raft.Status) { st.Peers = nil }},
		"Config":             {nodeStatus: func(st *raft.Status) { st.Config = raft.Config{} }},
		"Performed":          {serverEffects: func(out *kv.ServerEffects) { out.Performed = nil }},
		"Applied":            {serverStatus: func(st *kv.ServerStatus) { st.Applied = 0 }},
		"Keys":               {serverStatus: func(st *kv.ServerStatus) { st.Keys = nil }},
		"LogLimit":           {serverStart: func(ev *kv.ServerStart) { ev.LogLimit = 0 }},
		"Reads":              {serverStart: func(ev *kv.ServerStart) { ev.Reads = kv.ReadsByLog }},
		"Compact":            {nodeIgnores: is[*raft.Compact]},
		"Read":               {nodeIgnores: is[*raft.Read]},
		"TransferLeadership": {nodeIgnores: is[*raft.TransferLeadership]},
		"ChangeMembership":   {nodeIgnores: is[*raft.ChangeMembership]},
	} {
		code := lazy.code()
		code.Features = []raft.Feature{raft.NeedsSnapshots, raft.NeedsReads, raft.NeedsMembership, raft.NeedsBandwidth}
		o := hunt.Default(code)
		for n := range slow.Count(1, 3) {
			result, err := hunt.Run(code, hunt.Scenario(o, uint64(n+1)))
			if err != nil {
				t.Fatalf("running seed %d without %s: %v", n+1, name, err)
			}
			if v, failed := result.First(); failed && !findings.OmissionMayCause(v.Property, &result.Verdict, nil) {
				t.Errorf("seed %d without %s: %s (%s) isn't blamed on the caveats %q", n+1, name, v.Text, v.Property, result.Verdict.Caveats())
			}
		}
	}
}

// runReport holds a few fields of the output of `run --json`.
type runReport struct {
	Digest         string
	OldTermCommits *struct {
		Count int
		First findings.OldTermCommitJSON
	} `json:"old_term_commits"`
	LikelyCause *findings.OldTermCommitJSON `json:"likely_cause"`
}
