package mitlab

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/failure"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

// waitingEdits connects the small lab with waitingCode, and adds two wrong values. BUG selects a variant.
var waitingEdits = []string{
	"\tstop     ", "\twaits waits; stop     ",
	"GetState() (int, bool) {\n", "GetState() (int, bool) { if statesWithoutLock[bug] { return r.Term, r.role == roleLeader }\n",
	"go r.repeat(r.tick)", "go r.repeat(r.tick); go r.nap()",
	"func (r *Raft) broadcast() {", "func (r *Raft) broadcast() { if r.hangs() { return }",
	"func (r *Raft) Vote(b *Ballot, a *Answer) {", "func (r *Raft) Vote(b *Ballot, a *Answer) { r.awaitLoop()",
	"func (r *Raft) Append(u Update, a *Answer) {", "func (r *Raft) Append(u Update, a *Answer) { r.awaitLoop()",
	"method string, u Update) {", "method string, u Update) { free, ok := r.claim(peer, &u); if !ok { return }; defer free()",

	"r.next[peer] = a.Retry", `r.next[peer] = map[bool]int{false: a.Retry, true: u.PrevIndex + 1}[bug == "stuck-next"]`,
	"r.compact(index, r.termAt(index), image)", `if bug == "stale-image" { image = r.image }; r.compact(index, r.termAt(index), image)`,
}

// waitingCode has designs that wait, for a while or forever.
const waitingCode = `package raft

import ("os"; "time")

var statesWithoutLock = map[string]bool{"dead-leader": true, "dead-loop": true, "long-lock": true, "stranded": true}

type waits struct {
	began  bool
	isOpen [25]bool
}

// hangs is called by a leader with its lock, and reports whether it sends nothing.
func (r *Raft) hangs() bool {
	isFirst := !r.waits.began
	r.waits.began = true
	switch {
	case bug == "dead-leader":
		r.Lock() // a second time
	case bug == "half-updated" && r.commit > 0:
		r.Log = r.Log[:1]
		r.Lock()
	case bug == "long-lock" && isFirst:
		time.Sleep(40 * time.Second)
	case bug == "stranded" && isFirst:
		select {
		case <-time.After(40 * time.Second):
		case <-r.stop:
			select {}
		}
	}
	return bug == "dead-loop"
}

// awaitLoop stands for a handler that waits for an event loop, without a lock.
func (r *Raft) awaitLoop() {
	if bug == "dead-loop" && r.waits.began {
		select {}
	}
}

// claim allows one open request for each peer. With one-append, heartbeats go on beside it.
func (r *Raft) claim(peer int, u *Update) (free func(), ok bool) {
	if bug != "one-request" && bug != "one-append" {
		return func() {}, true
	}
	if r.waits.isOpen[peer] {
		u.Entries = nil
		return func() {}, bug == "one-append"
	}
	r.waits.isOpen[peer] = true
	return func() { r.waits.isOpen[peer] = false }, true
}

// nap has the lock whenever time passes, from the end of the first second on.
func (r *Raft) nap() {
	for time.Sleep(time.Second); os.Getenv("NAP") != ""; {
		select {
		case <-r.stop:
			return
		default:
		}
		r.Lock() // for a nap
		time.Sleep(10 * time.Millisecond)
		r.Unlock()
	}
}
`

// waitingLab is a copy of the small lab with these variants and with an rsm.
type waitingLab struct {
	dir    string
	runner *runner
}

// at returns the position of a text in a file of the Raft.
func (l waitingLab) at(t *testing.T, file, text string) string {
	return positionOf(t, l.dir, "raft/"+file, text)
}

// with returns the runner for a variant and some tests, either ours or those of rsm.
func (l waitingLab) with(t *testing.T, bug string, tests ...string) *runner {
	t.Setenv("BUG", bug)
	l.runner.Tests = tests
	l.runner.CoursePackage = ""
	if strings.HasPrefix(tests[0], "Test") {
		l.runner.CoursePackage = "rsm"
	}
	return l.runner
}

// findingOf returns the failure of a run as a text, without a reduction. It must have a rule.
func findingOf(t *testing.T, r *runner, rule string) string {
	t.Helper()
	o := requireFailure(t, r, rule)
	if rule == job.Deadlock { // its tape can end with states from behind a lock
		expectPlayback(t, r, o)
	}
	return strings.Join(append(job.Texts(o.Failure.Finding.Lines), o.Failure.Finding.Text), "\n")
}

func expectTexts(t *testing.T, got string, want ...string) {
	t.Helper()
	expect.Contains(t, "the finding for the bug "+os.Getenv("BUG"), got, want...)
}

func TestWaitsAndWrongValuesAreTracedToTheirLines(t *testing.T) {
	slow.Test(t, "builds a lab")
	dir := writeFiles(t, edited(t, waitingEdits...), "raft/waits.go", waitingCode)
	must(0, os.CopyFS(dir, os.DirFS(smallLab+"/../submit")))
	l := waitingLab{dir, variant(t, dir, "rsm")}

	t.Run("a deadlock that the test does not notice", l.testDeadlocks)
	t.Run("a long wait that ends", l.testLongWaits)
	t.Run("a state behind a lock", l.testLockedStates)
	t.Run("a wrong value", l.testWrongValues)
	t.Run("one open request", l.testOpenRequests)
	t.Run("the result of another command", l.testSubmit)
}

func (l waitingLab) testDeadlocks(t *testing.T) {
	secondLock := "waiting for that lock: " + l.at(t, "waits.go", "a second time")
	expectTexts(t, findingOf(t, l.with(t, "dead-leader", "election"), job.Deadlock), secondLock)
	expectTexts(t, findingOf(t, l.with(t, "dead-loop", "election"), job.Deadlock), "(awaitLoop)")
	expectReport(t, l.with(t, "dead-leader", "TestIdle"), cli.StatusNoProgress, secondLock, "the lab's own test passed")
}

func (l waitingLab) testLongWaits(t *testing.T) {
	for _, bug := range []string{"long-lock", "stranded"} {
		s, failed := searched(t, l.with(t, bug, "election"))
		if failed != nil {
			t.Fatalf("variant %s: got the failure %+v, want none, because the wait ends after 40 s", bug, failed.Failure.Finding)
		}
		if got := s.report.Tests[0].Virtual.Seconds(); got < 40 {
			t.Errorf("%s: got a run of %.0f s, want one that waits 40 s for the lock", bug, got)
		}
		expectReport(t, l.with(t, bug, "TestIdle"), 0)
	}
}

func (l waitingLab) testLockedStates(t *testing.T) {
	// A leader with a shorter log breaks a rule, unless that state is half updated.
	findingOf(t, l.with(t, "half-updated", "agreement"), job.Deadlock)

	t.Setenv("NAP", "1")
	nap := l.at(t, "waits.go", "for a nap")
	r := l.with(t, "stuck-next", "backup")
	_, o := searched(t, r)
	if o == nil {
		t.Fatal("stuck-next: all runs pass, want a failure")
	}
	var lastWin string // such as "4" of "server 2 has won term 4"
	for _, e := range untilFailure(o) {
		if _, term, ok := strings.Cut(e.Text, "has won term "); ok {
			lastWin = term
		}
	}
	lines := strings.Join(job.Texts(o.Failure.Finding.Lines), "\n")
	expectTexts(t, lines, ": leader in term "+lastWin+",", "may be half updated, because "+nap)
	expectPlayback(t, r, o)

	// The judge finds this failure after the run, when no state can be read.
	r = l.with(t, "second-vote", "election")
	_, o = searched(t, r)
	if o == nil {
		t.Fatal("second-vote: all runs pass, want a failure")
	}
	if len(o.Failure.OutdatedStates) == 0 {
		t.Fatalf("second-vote: the failure %q has no OutdatedStates, want some, because the servers sleep with their locks", o.rule())
	}
	text := must(newExaminer(r).describe(t.Context(), o)).format(t.Context(), "FAILED", false, failure.Style{})
	expectTexts(t, text, "is shown as it was before 1.", "while this lock is held: "+nap)
}

func (l waitingLab) testWrongValues(t *testing.T) {
	write := l.at(t, "replication.go", "stuck-next")
	expectTexts(t, findingOf(t, l.with(t, "stuck-next", "backup"), job.Progress), "last set its nextIndex for S", write+" (push)")

	expectTexts(t, findingOf(t, l.with(t, "stale-image", snapshotTest), judge.StateMachineSafety),
		"sent these bytes to S", l.at(t, "raft.go", "stale-image")+" (Snapshot)")
	expectTexts(t, findingOf(t, l.with(t, "erased-snapshot", snapshotTest), judge.StateMachineSafety),
		l.at(t, "raft.go", "Save(b.Bytes(), nil)")+" (save)")

	const namesGo = "one of them starts here: "
	expectTexts(t, findingOf(t, l.with(t, "parallel-apply", "agreement"), judge.ApplyOrder), namesGo+l.at(t, "raft.go", "go send("))
	if got := findingOf(t, l.with(t, "skip-apply", "agreement"), judge.ApplyOrder); strings.Contains(got, namesGo) {
		t.Errorf("bug skip-apply has a single applier: want no %q in the finding:\n%s", namesGo, got)
	}
}

func (l waitingLab) testOpenRequests(t *testing.T) {
	call := l.at(t, "replication.go", ".Call(method")
	expectReport(t, l.with(t, "one-request", "election"), 0,
		"warning: heartbeats wait for a reply", "while it waits for this call: "+call, "raftarium lab --run Test\n")

	if report := expectReport(t, l.with(t, "one-append", "election", "agreement", "partitions"), 0); len(report.Warnings) > 0 {
		t.Errorf("with one open append per peer: got the warnings %v, want none while the heartbeats go on", report.Warnings)
	}
	if text := plainText(t, expectReport(t, l.with(t, "", "TestIdle"), 0)); strings.Contains(text, "own tests too") {
		t.Errorf("got the report\n%s\nwant no advice to run the tests that have just passed", text)
	}
}

func (l waitingLab) testSubmit(t *testing.T) {
	for bug, want := range map[string]string{"index-only": judge.OtherCommand, "": ""} {
		_, o := searched(t, l.with(t, bug, "TestReplaced"))
		if o == nil {
			t.Fatalf("bug %q: TestReplaced passes, want it to fail", bug)
		}
		namesStart := slices.ContainsFunc(o.Failure.Finding.Lines, func(line job.Line) bool {
			return strings.Contains(line.String(), positionOf(t, l.dir, "rsm/rsm.go", "node.Start("))
		})
		expect.Equal(t, fmt.Sprintf("bug %q: broken rule", bug), o.rule(), job.CourseTest)
		expect.Equal(t, fmt.Sprintf("bug %q: cause", bug), o.Cause, want)
		expect.Equal(t, fmt.Sprintf("bug %q: %q names the call of Start", bug, o.Failure.Finding.Lines), namesStart, want != "")
	}
}
