package mitlab

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

// evidenceBySeed runs one of our tests with each seed up to last, and returns the evidence of the runs that break one
// of the rules. There must be such a run.
func evidenceBySeed(t *testing.T, r *runner, test string, last uint64, rules ...string) map[uint64]string {
	t.Helper()
	evidence := map[uint64]string{}
	for seed := uint64(1); seed <= last; seed++ {
		s := runSpec{test: test, config: r.Config}
		s.config.Seed = seed
		if o := must(r.run(t.Context(), s)); slices.Contains(rules, o.rule()) {
			evidence[seed] = strings.Join(job.Texts(o.Failure.Finding.Lines), "\n")
		}
	}
	if len(evidence) == 0 {
		t.Fatalf("bug %q: no run of %s up to seed %d breaks one of %q, want some", os.Getenv("BUG"), test, last, rules)
	}
	return evidence
}

// expectMention checks whether the evidence of each seed contains a text.
func expectMention(t *testing.T, evidence map[uint64]string, text string, want bool) {
	t.Helper()
	for seed, lines := range evidence {
		if got := strings.Contains(lines, text); got != want {
			t.Errorf("bug %q, seed %d: the evidence contains %q: got %v, want %v:\n%s", os.Getenv("BUG"), seed, text, got, want, lines)
		}
	}
}

func TestAnOvertakenSnapshotNamesItsGoStatement(t *testing.T) {
	const snapshot = "ApplyMsg{SnapshotValid: true, SnapshotIndex: r.Base, SnapshotTerm: r.Log[0].Term, Snapshot: r.image}"
	dir := edited(t,
		"var batch []ApplyMsg", "var batch, after []ApplyMsg",
		// The snapshot waits for a later entry, so that the two are often sent together.
		"\tif r.applied < r.Base {", "\tif r.applied < r.Base && r.commit == r.Base { r.Unlock(); return }; if r.applied < r.Base {",
		"batch = append(batch, "+snapshot+")",
		"m := "+snapshot+`; switch bug { case "in-goroutine": go func() { out <- m }(); case "sent-last": after = append(after, m) }`,
		"\t\tsend(batch, out)", "\t\tsend(append(batch, after...), out)")
	r := variant(t, dir, "raft")
	const overtakes = "which another goroutine sends: "

	t.Setenv("BUG", "in-goroutine")
	evidence := evidenceBySeed(t, r, snapshotTest, 4, judge.ApplyOrder)
	expectMention(t, evidence, overtakes+positionOf(t, dir, "raft/raft.go", "in-goroutine"), true)
	expectMention(t, evidence, "restarts", false)

	for _, bug := range []string{"sent-last", "never-sent"} {
		t.Setenv("BUG", bug)
		evidence = evidenceBySeed(t, r, snapshotTest, 2, judge.ApplyOrder)
		expectMention(t, evidence, overtakes, false)
		expectMention(t, evidence, "lastApplied", false)
	}
}

func TestAVoteIsBlamedOnlyIfItWasCounted(t *testing.T) {
	pollQuickly(t)
	for name, edits := range map[string][]string{
		"a readable role":    nil,
		"an unreadable role": {"roleFollower", "first", "roleCandidate", "second", "roleLeader", "third"},
	} {
		t.Run(name, func(t *testing.T) {
			r := variant(t, edited(t, edits...), "raft")
			t.Setenv("BUG", "term-after-unlock")
			evidence := evidenceBySeed(t, r, "partitions", 8, judge.ElectionSafety, judge.VoteMajority, judge.LeaderRole)
			expectMention(t, evidence, "must not count", false)

			t.Setenv("BUG", "stale-replies")
			evidence = evidenceBySeed(t, r, "election", 8, judge.VoteMajority) // in some runs, a timely vote decides
			expect.Contains(t, "the evidence of all seeds", fmt.Sprint(evidence), "must not count")
		})
	}
}

// lockLibrary is a module with a mutex of its own, like the deadlock detectors that some students use.
const lockLibrary = `package locks

import "sync"

type Mutex struct{ inner sync.Mutex }

func (m *Mutex) Lock() { m.inner.Lock() }

type Plain struct{ sync.Mutex }

func Await() { Group.Wait() }

var Group sync.WaitGroup

func init() { Group.Add(1) }
`

// realWaits has a goroutine that stops virtual time in the way that BUG selects.
const realWaits = `package raft

import ("os"; "example.org/locks")

var outside = make(chan int)

func waitInRealTime() {
	go func() { select {} }()
	switch bug {
	case "mutex":
		var m locks.Mutex
		m.Lock()
		m.Lock() // mutex
	case "embedded":
		var m locks.Plain
		m.Lock()
		m.Lock() // embedded
	case "pipe":
		r, w, _ := os.Pipe()
		defer w.Close()
		r.Read(make([]byte, 1)) // pipe
	case "channel":
		<-outside // channel
	case "unknown":
		locks.Await() // unknown
	}
}
`

func TestAStandstillNamesOnlyTheWaitThatItSees(t *testing.T) {
	slow.Test(t, "builds a lab and waits for its limit")
	dir := edited(t, "go r.repeat(r.tick)", "go r.repeat(r.tick); go waitInRealTime()")
	writeFiles(t, dir,
		"go.mod", "module course\n\ngo 1.15\n\nrequire example.org/locks v0.0.0\n\nreplace example.org/locks => ../locks\n",
		"../locks/go.mod", "module example.org/locks\n\ngo 1.15\n",
		"../locks/locks.go", lockLibrary,
		"raft/waits.go", realWaits)
	r := variant(t, dir, "raft", "election")
	r.Time = 3 * time.Second

	causes := map[string]string{
		"mutex":    "the Mutex of example.org/locks. Use sync.Mutex",
		"embedded": "a mutex that belongs to a library",
		"pipe":     "a file or a socket",
		"channel":  "in a package variable",
	}
	for _, bug := range []string{"mutex", "embedded", "pipe", "channel", "unknown"} {
		t.Setenv("BUG", bug)
		finding := findingOf(t, r, job.Unsupported)
		expectTexts(t, finding, positionOf(t, dir, "raft/waits.go", "// "+bug))
		for other, cause := range causes {
			expect.Equal(t, fmt.Sprintf("bug %s: the finding %q contains %q", bug, finding, cause), strings.Contains(finding, cause), other == bug)
		}
	}
}

const skippingTests = `package counter

import ("testing"; "time")

func TestSkips(t *testing.T) { t.Skip("not yet") }

func TestSkipsSometimes(t *testing.T) {
	if time.Now().Unix()%2 == 0 {
		t.SkipNow()
	}
}

func TestFailsAndSkips(t *testing.T) {
	t.Error("wrong")
	t.SkipNow()
}
`

func TestASkippedCourseTestIsNotShownAsPassed(t *testing.T) {
	r := variant(t, writeFiles(t, edited(t), "counter/skip_test.go", skippingTests), "counter", "TestSkips")
	r.CoursePackage = "counter"
	report := expectReport(t, r, 0, "TestSkips  skipped  the test called t.Skip")
	expect.Equal(t, "the result of a test that always skips", report.Tests[0].Result, Skipped)

	r.Tests = []string{"TestFailsAndSkips"}
	report = expectReport(t, r, statusCourseTest, "wrong")
	expect.Equal(t, "the result of a test that fails before it skips", report.Tests[0].Result, Failed)

	r.Tests = []string{"TestSkipsSometimes"}
	r.Seeds = []uint64{1, 2, 3, 4, 5, 6}
	report = expectReport(t, r, 0, "6 runs, of which ", " ended with t.Skip")
	expect.Equal(t, "the result of a test that skips with some seeds", report.Tests[0].Result, Passed)
}
