package liveness

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
)

func parse(t *testing.T, text string) *script.Scenario {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(text), t.Name())
	if err != nil {
		t.Fatalf("parsing %q: %v", text, err)
	}
	return sc
}

func load(t *testing.T, name string) *script.Scenario {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("testdata", name))
	if err != nil {
		t.Fatalf("reading the scenario: %v", err)
	}
	return parse(t, string(text))
}

func play(t *testing.T, code cluster.Code, sc *script.Scenario) *cluster.Session {
	t.Helper()
	s, err := cluster.Open(code, sc, cluster.Options{Trace: -1})
	if err != nil {
		t.Fatalf("opening a run with %+v: %v", sc.Config, err)
	}
	for !s.AdvanceTo(netsim.Time(sc.Config.For)) {
	}
	return s
}

// wantNoSkippedSteps checks that the run had all the faults that its scenario lists. Random faults may be refused.
func wantNoSkippedSteps(t *testing.T, s *cluster.Session) {
	t.Helper()
	for _, skipped := range s.Skipped() {
		if !skipped.Random {
			t.Errorf("seed %d: the step %q was skipped, want it performed: %v", s.Config().Seed, skipped.Step, skipped.Err)
		}
	}
}

// passes checks that a scenario has no violation, meets its expectations, and gets a verdict. It returns the run.
func passes(t *testing.T, code cluster.Code, sc *script.Scenario, progress check.Answer) *cluster.Session {
	t.Helper()
	s := play(t, code, sc)
	v := s.Final()
	if !v.OK() {
		t.Errorf("seed %d: got the violations %+v, want none", sc.Config.Seed, v.Violations)
	}
	expect.Equal(t, fmt.Sprintf("seed %d: the verdict on linearizability", sc.Config.Seed), v.Linearizable, check.Yes)
	if v.Progress != progress {
		t.Errorf("seed %d: the verdict on progress is %q (stall: %q), want %q", sc.Config.Seed, v.Progress, v.Stall, progress)
	}
	for _, e := range s.Expectations() {
		if !e.OK {
			t.Errorf("seed %d, at %v: expected %v, but %s", sc.Config.Seed, e.At, e.Fact, e.Actual)
		}
	}
	return s
}

func TestScenariosPassOnTwentySeeds(t *testing.T) {
	for name, progress := range map[string]check.Answer{
		"stale-hint.txt":                     check.Yes,
		"repeated-registration.txt":          check.Yes,
		"leader-cannot-write.txt":            check.Yes,
		"follower-cannot-store-snapshot.txt": check.Yes,
		"verdict-long-timeouts.txt":          check.Unknown,
	} {
		t.Run(name, func(t *testing.T) {
			sc := load(t, "faults/"+name)
			for sc.Config.Seed = 1; sc.Config.Seed <= uint64(slow.Count(2, 20)); sc.Config.Seed++ {
				wantNoSkippedSteps(t, passes(t, builtin.Code(), sc, progress))
			}
		})
	}
}

func TestRetriesFasterThanCommitsGetAReply(t *testing.T) {
	for name, code := range implementations() {
		t.Run(name, func(t *testing.T) {
			passes(t, code, load(t, "faults/fast-retries.txt"), check.Yes)
		})
	}
}

func TestKnownLimitationsLeaveProgressUnknown(t *testing.T) {
	files, err := os.ReadDir("testdata/limits")
	if err != nil {
		t.Fatalf("listing the scenarios of known limitations: %v", err)
	}
	for _, f := range files {
		t.Run(f.Name(), func(t *testing.T) {
			sc := load(t, "limits/"+f.Name())
			for seed := range uint64(slow.Count(1, 8)) {
				sc.Config.Seed = seed + 1
				wantNoSkippedSteps(t, passes(t, builtin.Code(), sc, check.Unknown))
			}
		})
	}
}

func TestProgressIsViolatedOnlyByAStallBeyondItsTimeLimit(t *testing.T) {
	const served = "clients 2\nworkload none\nfor 20s\nat 0s timeout s1\nat 500ms put c2 x a\n"
	const split = "servers 4\nelection 1s..2s\nwithout retry-election pre-vote\nat 1ms timeout s1 s2 s3 s4\n"
	for _, test := range []struct {
		name, scenario string
		want           check.Answer
	}{
		{"no timer has expired", "election 10s..20s\nfor 5s", check.Unknown},
		{"no timer of equal ones has expired", "election 10s..10s\nfor 5s", check.Unknown},
		{"slow clocks", "election 400ms..500ms\nfor 3s\nwithout retry-election pre-vote\nat 0s clock all -50%\nat 0s timeout all", check.Unknown},
		{"long timeouts that work", "election 2s..4s\nfor 6s", check.Yes},
		{"stall within the bound of long timeouts", "for 10s\n" + split, check.Unknown},
		{"stall beyond the bound of long timeouts", "for 30s\n" + split, check.No},
		{"stall beside a majority that ends", served + "at 1s cut c1 s1\nat 1s get c1 x\nat 10s heal", check.Unknown},
		{"majority without the first server", served + "at 1s fill s1\nat 1s cut s1 s2\nat 1s cut c1 s1\nat 1s get c1 x\nat 10s heal", check.Unknown},
		{"wait without a majority that ends", served + "at 1s crash s1 s2 s3\nat 1s get c1 x\nat 10s restart all", check.Yes},
		{"one client starves", "without retry-elsewhere\nclients 2\nfor 6s\nat 0s crash s1\nat 0s timeout s2", check.No},
	} {
		t.Run(test.name, func(t *testing.T) {
			v := play(t, builtin.Code(), parse(t, test.scenario)).Final()
			if v.Progress != test.want {
				t.Errorf("the verdict on progress is %q, want %q; stall: %q, violations: %v", v.Progress, test.want, v.Stall, v.Violations)
			}
			for _, x := range v.Violations {
				if suggestsTimeouts.MatchString(x.Text) {
					t.Errorf("the verdict blames the timeouts, want another cause: %s", x.Text)
				}
			}
		})
	}
}

// tightTiming is near the limit of the timing requirement.
const tightTiming = "servers 4\nclients 1\nlatency 100ms..110ms\nelection 250ms..500ms\n"

// With such timing, votes often split for more than 2 s.
func TestSplitVotesAreNoViolation(t *testing.T) {
	for _, rest := range []string{"for 2.1s", "for 8s", "for 8s\nat 0s timeout s1\nat 2s transfer s2\nat 3s crash leader"} {
		sc := parse(t, tightTiming+rest)
		for sc.Config.Seed = 1; sc.Config.Seed <= uint64(slow.Count(8, 30)); sc.Config.Seed++ {
			if v := play(t, builtin.Code(), sc).Final(); !v.OK() {
				t.Errorf("%q, seed %d: got the violations %+v, want none", rest, sc.Config.Seed, v.Violations)
			}
		}
	}
	passes(t, builtin.Code(), parse(t, tightTiming+"for 5s\nat 0s timeout s1"), check.Yes)
}

func TestAnEndlessSplitVoteViolatesProgress(t *testing.T) {
	endless := parse(t, tightTiming+"for 15s\nwithout retry-election pre-vote\nat 0s timeout all")
	if v := play(t, builtin.Code(), endless).Final(); v.Progress != check.No {
		t.Errorf("without retry-election, the verdict on progress is %q (stall: %q), want %q", v.Progress, v.Stall, check.No)
	}
}

// A bare majority needs every vote, so its votes split much more often.
func TestSplitVotesOfABareMajorityAreNoViolation(t *testing.T) {
	for _, text := range []string{
		"servers 5\nat 0s crash s1 s2",
		"servers 9\nat 0s crash s1 s2 s3 s4",
		"servers 15\nat 0s crash s1 s2 s3 s4 s5 s6 s7",
	} {
		sc := parse(t, "clients 1\nlatency 60ms\nfor 9s\n"+text)
		for seed := range uint64(slow.Count(2, 50)) {
			sc.Config.Seed = seed + 1
			if v := play(t, builtin.Code(), sc).Final(); !v.OK() {
				t.Errorf("%q, seed %d: got the violations %+v, want none", text, sc.Config.Seed, v.Violations)
			}
		}
	}
}

func TestUnjudgedStallNamesItsCause(t *testing.T) {
	const served = "clients 1\nworkload none\nfor 20s\nat 0s timeout s1\nat 500ms put c1 x a\n"
	const get = "\nat 1s get c1 x\n"
	for scenario, want := range map[string]string{
		served + "at 1s cut c1 s1" + get + "at 10s heal":     "C1 waited for a result from 1s to 10.153s: it cannot reach S1, which may be the leader",
		served + "at 1s loss 100%" + get + "at 10s loss 0%":  "100% of messages are lost",
		served + "at 1s crash s1 s2 s3" + get:                "from 1s to 20s: no majority is healthy and connected",
		served + "at 1s partition s1 s2 s3 | s4 s5 c1" + get: "it cannot reach a healthy, connected majority",
		served + "at 1s crash s4 s5\nat 1s disk s1 1m" + get: "durable writes up to 1m0s",
		"election 10s..20s\nfor 5s":                          "from 0s to 5s: with these settings it may wait 3m30s after the last fault",
		"heartbeat 1s\nclients 1\nfor 5s\nat 1s loss 100%":   "heartbeats every 1s",
		"uncommitted 1\nclients 30\nfor 5s":                  "limits its uncommitted bytes",
		"clients 0\nfor 3s":                                  "",
	} {
		t.Run(cmp.Or(want, "no stall without clients"), func(t *testing.T) {
			t.Log("scenario:\n" + scenario)
			v := play(t, builtin.Code(), parse(t, scenario)).Final()
			expect.Equal(t, "the verdict on progress", v.Progress, check.Unknown)
			if want == "" {
				expect.Equal(t, "the stall's description", v.Stall, "")
			}
			expect.Contains(t, "the stall's description", v.Stall, want)
		})
	}
}

// suggestsTimeouts matches a violation that blames the election timeouts. It captures the suggested ones.
var suggestsTimeouts = regexp.MustCompile(`try (?:longer timeouts|a wider range): election (.*)`)

func TestSuggestedTimeoutsEndAStall(t *testing.T) {
	for name, text := range map[string]string{
		"slow links":     "latency 200ms\nfor 30s",
		"fast clocks":    "latency 40ms\nfor 30s\nat 0s clock all +900%",
		"equal timeouts": "servers 3\nwithout pre-vote leader-stickiness check-quorum\nelection 300ms\nlatency 1ms\nfor 10s",
	} {
		t.Run(name, func(t *testing.T) {
			sc := parse(t, "clients 1\n"+text)
			v := play(t, builtin.Code(), sc).Final()
			if v.Progress != check.No {
				t.Fatalf("with the default timeouts, the verdict on progress is %q (stall: %q), want %q", v.Progress, v.Stall, check.No)
			}
			suggestion := suggestsTimeouts.FindStringSubmatch(v.Violations[0].Text)
			if suggestion == nil {
				t.Fatalf("got the violation %q, want it to suggest timeouts", v.Violations[0].Text)
			}
			if err := sc.Config.Set("election", suggestion[1]); err != nil {
				t.Fatalf("applying the timeouts suggested in %q: %v", v.Violations[0].Text, err)
			}
			passes(t, builtin.Code(), sc, check.Yes)
		})
	}
}

// S1 reaches a majority too, but that one contains a full disk.
func TestViolationNamesTheHealthyMajority(t *testing.T) {
	v := play(t, fullDiskCounts(false), load(t, "faults/follower-cannot-store-snapshot.txt")).Final()
	if expect.Len(t, "violations", v.Violations, 1) {
		expect.Contains(t, "the violation", v.Violations[0].Text, "majority (S3, S4 and S5)")
	}
}

// Each fault restarts the bound, so there is no violation.
func TestRepeatedFaultsDoNotHideAStall(t *testing.T) {
	text := "servers 3\nclients 1\nfor 12s\nat 0s timeout s1\nat 1s fill s1\n"
	for at := time.Second; at < 10*time.Second; at += time.Second {
		text += "at " + at.String() + " cut s1 s3\n"
	}
	passes(t, fullDiskCounts(true), parse(t, text+"at 10s heal"), check.Unknown)
}

// S3 applies a Put at an index at which S1 has applied another one.
func TestALostWritesViolationNamesTheServerThatAppliedIt(t *testing.T) {
	var text string
	for _, v := range play(t, builtin.Code(), load(t, "faults/false-message.txt")).Final().Violations {
		text += v.Text + "\n"
	}
	expect.Contains(t, "the violations", text, `put "x" "Y" is done, and S3 applied it`,
		`S2 holds "Y" for key "x" after applying index 1, but executing each operation in the log once gives "X"`)
	if strings.Contains(text, "no server") {
		t.Errorf("the violations say \"no server\", although S3 applied the write:\n%s", text)
	}
}

// A leader that has applied its whole log is not blamed for the entries in its log.
func TestAStallAfterLostEntriesNamesTheLoss(t *testing.T) {
	file, found := scenarios.Find("election-restriction")
	if !found {
		t.Fatal("the library has no scenario election-restriction")
	}
	violations := play(t, builtin.Code(), parse(t, file.Text)).Final().Violations
	i := slices.IndexFunc(violations, func(v check.Violation) bool { return v.Property == check.Progress })
	if i < 0 {
		t.Fatalf("got the violations %v, want one of progress", violations)
	}
	expect.Contains(t, "the progress violation", violations[i].Text, "its leader lacked some of the 5 committed entries")
}

func TestALearnerExcusesAStallOnlyIfItsLogIsAhead(t *testing.T) {
	ahead, err := os.ReadFile("testdata/limits/learner-ahead.txt")
	if err != nil {
		t.Fatalf("reading the scenario: %v", err)
	}
	if v := play(t, builtin.Code(), parse(t, string(ahead))).Final(); !strings.Contains(v.Stall, "membership change") {
		t.Errorf("with a learner that is ahead: got the stall %q, want \"membership change\" in it", v.Stall)
	}

	// The no-op no longer reaches the learner, and the servers give up after one failed election.
	behind := strings.Replace(string(ahead), "cut s2 -> s3", "cut s2 -> s3\nat 312ms cut s2 -> s4", 1)
	behind += "at 330ms without retry-election pre-vote\nat 330ms isolate s1\nat 900ms heal\n"
	if v := play(t, builtin.Code(), parse(t, behind)).Final(); v.Progress != check.No {
		t.Errorf("with a learner that is behind: the verdict on progress is %q (stall: %q), want %q", v.Progress, v.Stall, check.No)
	}
}
