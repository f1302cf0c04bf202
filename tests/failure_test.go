package tests

import (
	"bytes"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/suite"
)

// TestSuitesDetectMissingRules disables a rule, so that a test of the course fails, and repeats
// the failure from its scenario.
func TestSuitesDetectMissingRules(t *testing.T) {
	for _, tc := range []struct{ test, rule string }{
		{"TestUnreliable", "session-table"},
		{"TestUnreliableOneKey", "one-sequence-number"},
		{"TestOnePartition", "majority-to-commit"},
		{"TestManyPartitionsManyClients", "election-restriction"},
		{"TestOnePartition", "reads-through-log"},
		{"TestPersistOneClient", "persistent-log"},
		{"TestPersistPartitionUnreliable", "save-before-send"},
		{"TestConcurrent", "answer-after-commit"},
		{"TestReElection", "majority-to-win"},
		{"TestManyElections", "one-vote-per-term"},
		{"TestBasicAgree", "majority-to-commit"},
		{"TestFollowerFailure", "one-sequence-number"},
		{"TestLeaderFailure", "retry-elsewhere"},
		{"TestRejoin", "truncate-on-conflict"},
		{"TestBackup", "fast-backup"},
		{"TestPersist2", "election-restriction"},
		{"TestPersist3", "match-only-what-was-sent"},
		{"TestFigure8", "retry-election"},
		{"TestFigure8Unreliable", "commit-up-to-last-new-entry"},
		{"TestUnreliableAgree", "truncate-only-on-conflict"},
		{"TestReliableChurn", "append-consistency-check"},
		{"TestUnreliableChurn", "session-table"},
		{"TestSnapshotInstall", "send-snapshot"},
		{"TestSnapshotInstallUnCrash", "chunks-in-order"},
		{"TestSnapshotAllCrash", "snapshot-with-state"},
	} {
		t.Run(tc.test+" without "+tc.rule, func(t *testing.T) {
			t.Parallel()
			test, ok := suite.Named(tc.test)
			if !ok {
				t.Fatalf("package suite has no test named %s", tc.test)
			}
			test.Without = []string{tc.rule}
			failure := firstFailingRun(t, &test)
			expect.Contains(t, "the failure's message", failure.Error(), test.What, fmt.Sprintf("seed %d", failure.Seed), failure.Why.Error())
			want := fmt.Sprintf("go test ./tests -run '^%s$' -seed %d -seeds 1 -v", tc.test, failure.Seed)
			expect.Equal(t, "the replay command", failure.Replay(), want)

			var file bytes.Buffer
			if _, err := failure.Scenario.WriteTo(&file); err != nil {
				t.Fatalf("writing the failure's scenario: %v", err)
			}
			sc, err := script.Parse(&file, "failure")
			if err != nil {
				t.Fatalf("parsing the saved scenario: %v", err)
			}
			s, err := cluster.Open(ours(), sc, cluster.Options{})
			if err != nil {
				t.Fatalf("opening the saved scenario: %v", err)
			}
			runTo(s, sc.Config.For)
			// The checkers need not find a failure that the users found. The scenario ends after
			// all events at the time of the first violation.
			got := s.Judge().Violations()
			if len(failure.Violations) > 0 {
				got = got[:min(len(got), len(failure.Violations))]
			}
			expect.DeepEqual(t, fmt.Sprintf("seed %d: violations in the replayed scenario, against the original failure", failure.Seed), fmt.Sprint(got), fmt.Sprint(failure.Violations))
		})
	}
}

func TestTheTwelveFailWithoutEachBasicRuleOfTheService(t *testing.T) {
	for _, rule := range []string{
		"session-table", "dedup-at-apply", "answer-after-commit", "reads-through-log", "check-applied-entry",
		"one-sequence-number", "retry-elsewhere",
	} {
		t.Run(rule, func(t *testing.T) {
			t.Parallel()
			for _, test := range slices.Backward(suite.Tests()) { // the last tests have the most faults
				test.Without = []string{rule}
				for seed := uint64(1); seed <= twelveSeeds; seed++ {
					_, err := test.Run(ours(), seed)
					if _, failed := errors.AsType[*suite.Failure](err); failed {
						return
					}
				}
			}
			t.Errorf("all twelve tests pass on %d seeds without %s, want a failure", twelveSeeds, rule)
		})
	}
}

// hastyServer answers each Get at once, with an empty value.
type hastyServer struct{ kv.Server }

func (s hastyServer) Clone() kv.Server { return hastyServer{s.Server.Clone()} }

func (s hastyServer) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	if deliver, ok := ev.(*kv.ServerDeliver); ok && deliver.Req.Op.Kind == kv.Get {
		out.Reply(kv.Reply{Client: deliver.Req.Client, Seq: deliver.Req.Seq})
		return
	}
	s.Server.Step(ev, out)
}

// recordedErrors is a suite.T that keeps the reports.
type recordedErrors struct{ strings.Builder }

func (*recordedErrors) Helper() {}

func (r *recordedErrors) Errorf(format string, args ...any) { fmt.Fprintf(r, format, args...) }

func TestTheReportOfAWrongGetShowsTheServerThatAnswered(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	t.Setenv("TMP", t.TempDir()) // for Windows
	hasty := ours()
	hasty.Server.New = func() kv.Server { return hastyServer{ours().Server.New()} }
	request := regexp.MustCompile(`S\d gets from C\d+: get`)

	for _, test := range suite.Tests() {
		var errs recordedErrors
		test.Judge(&errs, hasty, 1)

		report := strings.Join(strings.Fields(errs.String()), " ")
		if !request.MatchString(report) {
			t.Errorf("%s: want the Get's arrival at a server in the report:\n%s", test.Name, &errs)
		}
		for _, wrong := range []string{"have found no violation", "No leader since"} {
			if strings.Contains(report, wrong) {
				t.Errorf("%s: want no %q in the report:\n%s", test.Name, wrong, &errs)
			}
		}
	}
}

// firstFailingRun runs a test until a seed fails.
func firstFailingRun(t *testing.T, test *suite.Test) *suite.Failure {
	t.Helper()
	for seed := uint64(1); seed <= 10; seed++ {
		_, err := test.Run(ours(), seed)
		var failure *suite.Failure
		switch {
		case errors.As(err, &failure):
			return failure
		case err != nil:
			t.Fatalf("running seed %d: %v", seed, err)
		}
	}
	t.Fatalf("%s passed on seeds 1 to 10 without the rules %v, want a failure", test.Name, test.Without)
	return nil
}

func TestTheTwelveLastAsLongAsTheCourse(t *testing.T) {
	tests := suite.Tests()
	if len(tests) != 12 {
		t.Fatalf("suite.Tests returns %d tests, want 12", len(tests))
	}
	var least time.Duration
	for i := range tests {
		least += tests[i].Least
	}
	// The course's own tests take 205 to 230 s in real time.
	if least < 214*time.Second {
		t.Errorf("the minimum lengths of the twelve tests add up to %v of virtual time, want at least 3m34s, about as long as the course's own tests", least)
	}
}

// BenchmarkTwelve measures all twelve tests in sequence, on one seed.
func BenchmarkTwelve(b *testing.B) {
	b.ReportAllocs()
	for b.Loop() {
		var virtual, events float64
		for _, test := range suite.Tests() {
			res, err := test.Run(ours(), 1)
			if err != nil {
				b.Fatalf("running %s: %v", test.Name, err)
			}
			virtual += res.Virtual.Seconds()
			events += float64(res.Events)
		}
		b.ReportMetric(virtual, "virtual-s")
		b.ReportMetric(events, "events")
	}
}
