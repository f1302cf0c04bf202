package mitlab

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/mitlab/build"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/failure"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
)

func TestALimitEndsOnlyItsTest(t *testing.T) {
	for name, c := range map[string]struct {
		rules   []string // of the run of each test; "" passes
		results []string
		status  int
	}{
		"one limit":                       {[]string{job.TimeLimit, "", ""}, []string{NotJudged, Passed, Passed}, statusNotJudged},
		"two limits":                      {[]string{job.MemoryLimit, job.EventLimit, ""}, []string{NotJudged, NotJudged, Passed}, statusNotJudged},
		"a failure ends all tests":        {[]string{job.TimeLimit, job.EndlessLoop, ""}, []string{NotJudged, Failed, NotRun}, cli.StatusNoProgress},
		"unsupported code ends all tests": {[]string{job.Unsupported, "", ""}, []string{NotJudged, NotRun, NotRun}, statusNotJudged},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSearch(&runner{Options: Options{Tree: must(build.Find(smallLab)), Tests: Names()[:3], Config: script.DefaultConfig()}})
			for i, rule := range c.rules {
				o := &outcome{runSpec: s.spec(i, 1)}
				if rule != "" {
					o.Failure = &judge.Failure{Server: tape.None, Finding: &job.Finding{Rule: rule}}
				}
				s.add(i, testRun{o})
				if s.stopsAfter(o) {
					break
				}
			}
			if err := s.conclude(t.Context()); err != nil {
				t.Fatalf("concluding runs that end with %q: %v", c.rules, err)
			}
			var results []string
			for _, test := range s.report.Tests {
				results = append(results, test.Result)
			}
			expect.DeepEqual(t, fmt.Sprintf("runs that end with %q: the tests' results", c.rules), results, c.results)
			expect.Equal(t, fmt.Sprintf("runs that end with %q: exit status", c.rules), namedStatus(s.report.Status), namedStatus(c.status))
		})
	}
}

func TestAnUnreadFieldIsNotReportedAsALackOfData(t *testing.T) {
	r := Report{
		Layers:    []string{judge.RaftLayer},
		NotJudged: []string{judge.LogMatching, judge.LeaderCompleteness, judge.Persistence, job.Progress},
		Unread:    []string{"commitIndex", "log", "nextIndex"},
	}
	const want = "not judged: log matching, persistence (`lab` cannot read your log)\n" +
		"not judged: leader completeness (`lab` cannot read your log, commitIndex)\n" +
		"not judged: progress (not tested in these runs)\n" +
		"in some or all runs, `lab` skipped some checks, because it couldn't read these fields or confirm their values from your messages: nextIndex\n" +
		"`lab` finds fewer bugs when it can't read your Raft log; if a field just has an unusual name, tell `lab` with --field\n"
	expect.Contains(t, "the report with commitIndex, log and nextIndex unread", r.text(t.Context(), failure.Style{}), want)
}

func TestTheRaceDetectorIsNamedAsTheReasonForAnUnreadLog(t *testing.T) {
	for _, status := range []int{0, cli.StatusUnsafe} {
		r := Report{
			Status: status, Layers: []string{judge.RaftLayer}, NotJudged: []string{judge.Persistence},
			Unread: []string{"commitIndex", "log"}, race: true,
		}
		text := r.text(t.Context(), failure.Style{})
		expect.Contains(t, fmt.Sprintf("the report with status %v", namedStatus(status)), text, "with --race, `lab` can't read your Raft log")
		for _, otherReason := range []string{"--field", "cannot read", "couldn't read"} {
			if strings.Contains(text, otherReason) {
				t.Errorf("status %v: want --race as the only reason, and no %q, in the report:\n%v", namedStatus(status), otherReason, text)
			}
		}
	}
}

func TestTheCourseTestsOfRSMNameTheirLayer(t *testing.T) {
	for pkg, want := range map[string]string{
		"kvraft1/rsm": "tested layers: kvraft1/rsm (checked only by the lab's own tests), and Raft under it",
		"raft":        "tested layers: only Raft",
	} {
		s := newSearch(&runner{Options: Options{Tree: must(build.Find(smallLab)), CoursePackage: pkg}})
		if got := s.report.layersText(); got != want {
			t.Errorf("the lab's tests in %s: got the line %q, want %q", pkg, got, want)
		}
	}
}
