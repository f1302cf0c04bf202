package run

import (
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/cmd/raftarium/internal/opening"
	"raftarium/internal/format/failedtest"
	"raftarium/internal/format/link"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// withFailure returns a scenario with the comment of a test that has failed at its first violation, or else at its end.
func withFailure(t *testing.T, text string, f failedtest.Failure) string {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(text), "")
	if err != nil {
		t.Fatalf("parsing %q: %v", text, err)
	}
	s, err := cluster.Open(clitest.Program().Code, sc, cluster.Options{})
	if err != nil {
		t.Fatalf("opening %q: %v", text, err)
	}
	s.AdvanceTo(netsim.Time(sc.Config.For))
	var view cluster.View
	s.View(&view)
	f.Test = "example"
	f.Message = "the message"
	f.At = view.Now
	f.Events = view.Events
	f.State = failedtest.StateOf(&view)
	f.Violation = len(view.Verdict.Violations)
	return f.Annotate(text)
}

const busyRun = "servers 3\nclients 5\nfor 2s\nat 0s timeout s1\nat 1s crash s3\n"

func TestTheExplanationOfAFailedTestHasOnlyItsCauses(t *testing.T) {
	for name, c := range map[string]struct {
		file   string
		status int
		want   []string
	}{
		"failed assertion": {withFailure(t, busyRun, failedtest.Failure{Server: 1, Index: 1, Advice: "Look."}), cli.StatusOK,
			[]string{"S3 crashes", "S1 wins term 1", "The chain of causes", "^^^", "hint     Look."}},
		"violation": {withFailure(t, "without majority-to-win pre-vote\nfor 1s\nat 0s timeout s1 s2\n", failedtest.Failure{}), cli.StatusUnsafe,
			[]string{"The chain of causes", "election timer"}},
	} {
		t.Run(name, func(t *testing.T) {
			r := clitest.Invoke(t, c.file, "run", "-", "--explain")
			r.WantStatus(c.status)
			r.WantInStdout(c.want...)
			r.WantNotInStdout("kept")
			lines := strings.Split(strings.TrimSpace(r.Stdout), "\n")
			first, last := lines[0], lines[len(lines)-1]
			if !strings.HasPrefix(first, "FAIL example, at ") || !strings.HasSuffix(first, ": the message") {
				t.Errorf(`got the first line %q, want "FAIL example, at ...: the message"`, first)
			}
			expect.Equal(t, "the last line, which must repeat the first", last, first)
			if len(lines) > 60 {
				t.Errorf("the explanation has %d lines, want at most 60\n%v", len(lines), r)
			}
		})
	}
}

func TestRunMentionsAFailedTestOnlyInItsOwnRun(t *testing.T) {
	file := withFailure(t, busyRun, failedtest.Failure{})
	const note = "note: this run differs from the one in which the test example failed"
	for name, c := range map[string]struct {
		file, flag        string
		mentions, differs bool
	}{
		"same run":     {file, "--explain=false", true, false},
		"JSON output":  {file, "--json", false, false},
		"another seed": {file, "--seed=7", false, false},
		"edited file":  {strings.Replace(file, "crash s3", "crash s2", 1), "--explain", false, true},
	} {
		t.Run(name, func(t *testing.T) {
			r := clitest.Invoke(t, c.file, "run", "-", c.flag)
			r.WantStatus(cli.StatusOK)
			if got := strings.Contains(r.Stdout, "the message"); got != c.mentions {
				t.Errorf("stdout has the failed test's text \"the message\": got %t, want %t\n%v", got, c.mentions, r)
			}
			if got := strings.Contains(r.Stderr, note); got != c.differs {
				t.Errorf("stderr has %q: got %t, want %t\n%v", note, got, c.differs, r)
			}
		})
	}
}

func TestTheFileOfAFailedTestOpensWithItsComment(t *testing.T) {
	file := withFailure(t, busyRun, failedtest.Failure{})
	run, err := opening.Resolve(t.Context(), clitest.Program(), opening.Options{Scenario: "-", At: "2s"}, cli.Streams{In: strings.NewReader(file)})
	if err != nil {
		t.Fatalf("opening the failed test's file at 2s: %v", err)
	}
	start, err := link.Parse(run.Address)
	if err != nil {
		t.Fatalf("parsing the address %q: %v", run.Address, err)
	}
	expect.Equal(t, "the scenario in the address", start.Scenario, file)
	expect.Equal(t, "the time in the address", start.At.String(), "2s")
}
