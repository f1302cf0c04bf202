package cli

import (
	"strings"
	"testing"

	"raftarium/internal/failedtest"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/web/link"
)

// withFailure returns a scenario with the comment of a test that has failed at its first violation, or else at its end.
func withFailure(t *testing.T, text string, f failedtest.Failure) string {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(text), "")
	if err != nil {
		t.Fatal(err)
	}
	s, err := cluster.Open(program().Code, sc, cluster.Options{})
	if err != nil {
		t.Fatal(err)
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
	for _, c := range []struct {
		file   string
		status int
		want   []string
	}{
		{withFailure(t, busyRun, failedtest.Failure{Server: 1, Index: 1, Advice: "Look."}), StatusOK,
			[]string{"S3 crashes", "S1 wins term 1", "The chain of causes", "^^^", "hint     Look."}},
		{withFailure(t, "without majority-to-win pre-vote\nfor 1s\nat 0s timeout s1 s2\n", failedtest.Failure{}), StatusUnsafe,
			[]string{"The chain of causes", "election timer"}},
	} {
		status, out, _ := command(t.Context(), program(), c.file, false, "run", "-", "--explain")
		lines := strings.Split(strings.TrimSpace(out), "\n")
		first, last := lines[0], lines[len(lines)-1]
		hasMessage := strings.HasPrefix(first, "FAIL example, at ") && strings.HasSuffix(first, ": the message") && last == first
		if status != c.status || !hasMessage || len(lines) > 60 || strings.Contains(out, "kept") {
			t.Errorf("got the status %d and\n%s\nwant %d, and a short text between two copies of the message", status, out, c.status)
		}
		for _, want := range c.want {
			if !strings.Contains(out, want) {
				t.Errorf("%q is missing in\n%s", want, out)
			}
		}
	}
}

func TestRunMentionsAFailedTestOnlyInItsOwnRun(t *testing.T) {
	file := withFailure(t, busyRun, failedtest.Failure{})
	const note = "note: this run differs from the one in which the test example failed"
	for _, c := range []struct {
		file, flag        string
		mentions, differs bool
	}{
		{file, "--explain=false", true, false},
		{file, "--json", false, false},
		{file, "--seed=7", false, false},
		{strings.Replace(file, "crash s3", "crash s2", 1), "--explain", false, true},
	} {
		status, out, diag := command(t.Context(), program(), c.file, false, "run", "-", c.flag)
		if status != StatusOK || strings.Contains(out, "the message") != c.mentions || strings.Contains(diag, note) != c.differs {
			t.Errorf("%s: got the status %d, %q and\n%.2000s\nwant the message: %t, the note: %t", c.flag, status, diag, out, c.mentions, c.differs)
		}
	}
}

func TestTheFileOfAFailedTestOpensWithItsComment(t *testing.T) {
	file := withFailure(t, busyRun, failedtest.Failure{})
	run, err := resolveOpening(t.Context(), program(), openOptions{scenario: "-", at: "2s"}, Streams{In: strings.NewReader(file)})
	if err != nil {
		t.Fatal(err)
	}
	if start, err := link.Parse(run.Address); err != nil || start.Scenario != file || start.At.String() != "2s" {
		t.Errorf("got the address %+v and %v, want the file at 2s", start, err)
	}
}
