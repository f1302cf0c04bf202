package lab

import (
	"cmp"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
	"raftarium/tests/exercises/internal/spy"
)

func TestAViolationPrintsCommandsForTheStudentsProgram(t *testing.T) {
	e := Exercise{Name: "logs", Judged: Logs, Partly: true, Tests: []Test{{
		Name: "one-leader", Points: 1,
		Config: func(c *script.Config) { c.Without = []string{"majority-to-win", "pre-vote"} },
		Play:   func(r *Run) error { return cmp.Or(r.Do("timeout s1 s2"), r.Wait(time.Second)) },
	}}}
	code := builtin.Code()
	results, dir := e.Run(code, Options{}, nil, nil), filepath.Join(t.TempDir(), "my runs")
	if err := Keep(dir, func(file string) string { return "try 'a b' logs '" + file + "'" }, results); err != nil {
		t.Fatalf("saving the failed run: %v", err)
	}
	var b strings.Builder
	Print(&b, &results[0])
	expect.Contains(t, "the printed command that opens the run", b.String(), ".raft' --at "+results[0].At+"\n")
	expect.Contains(t, "the printed browser link", b.String(), "`try 'a b' logs web` runs: http", "&at="+results[0].At+"&event=")
	expect.Contains(t, "the printed command that explains the run", b.String(), "logs run '"+dir)
}

// The whole run has other servers in its violation than the reduced run, which the logs show.
func TestReportDescribesTheReducedRun(t *testing.T) {
	e := Exercise{Name: "logs", Judged: Logs, Tests: []Test{{
		Name: "votes", Points: 1, Config: Settings("servers 4", "without majority-to-win pre-vote"),
		Play: func(r *Run) error {
			return cmp.Or(r.Do("crash s1"), r.Wait(Millis(20)), r.Do("timeout s4"), r.Wait(time.Second))
		},
	}}}
	res := e.Run(builtin.Code(), Options{}, nil, nil)[0]
	var b strings.Builder
	PrintReport(&b, &res)
	_, sentence, _ := strings.Cut(res.Small, ": ")
	if sentence == "" {
		t.Fatalf("the reduced run's failure is %q, want a description after a colon", res.Small)
	}
	expect.Contains(t, "the report, which must describe the reduced run's violation", b.String(), "s: election safety is violated: "+sentence+"\n", "leader, term 1")
}

func TestReportHasTheHintsInTheirOwnRow(t *testing.T) {
	e := Exercise{Name: "wait", Tests: []Test{{Name: "never", Points: 1, Play: func(r *Run) error {
		return Hint(Hint(r.Until(Millis(10), "it should happen", func() bool { return false }), "Why?"), "Look.")
	}}}}
	res := e.Run(builtin.Code(), Options{}, nil, nil)[0]
	var b strings.Builder
	PrintReport(&b, &res)
	const want = `
FAIL never, seed 1, at 0.010s: it should happen. But 10ms later, that still isn't the case

     S1  empty log   follower, term 0
     S2  empty log   follower, term 0
     S3  empty log   follower, term 0

  hint     Why? Look.
`
	if b.String() != want {
		t.Errorf("got the report:%swant:%s", &b, want)
	}
	if want := "follows nobody in term 0. Why? Look."; !strings.HasSuffix(res.Reason, want) {
		t.Errorf("the reason is %q, want it to end with both hints: %q", res.Reason, want)
	}
}

func TestAReportMarksTheLogIndexThatItsMessageNames(t *testing.T) {
	e := Exercise{Tests: []Test{{Name: "early", Points: 1, Config: Settings("clients 1"), Play: Steps(func(r *T) {
		r.Appends(time.Second, 0, 30)
		r.AtEntry(2, 5).Fatalf("s2 has a wrong entry at index 5")
	})}}}
	res := e.Run(builtin.Code(), Options{}, nil, nil)[0]
	var b strings.Builder
	PrintReport(&b, &res)
	expect.Contains(t, "the report's heading around index 5", b.String(), "  index   3   4   5   6")
	expect.Contains(t, "the report's mark under index 5", b.String(), "\n                 ^^^")
}

func TestAMismatchIsReportedAsItsEvents(t *testing.T) {
	e := Exercise{Tests: []Test{{Name: "last-new-entry", Points: 1, Play: Steps(func(*T) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a follower committed an entry that may be wrong",
			Had:      "the entries 1 to 11, and the commit index 2",
			Got:      "AppendEntries of a new leader: PrevIndex 1, entry 2, Commit 4",
			Expected: "the commit index 2",
			Found:    "the commit index 4",
			Rule:     "The message shows only that the logs agree up to entry 2. So a follower raises its commit index at most to the last entry in the message.",
		})
	})}}}
	res := e.Run(builtin.Code(), Options{}, nil, nil)[0]
	var report, inList strings.Builder
	PrintReport(&report, &res)
	const want = `
In the test “last-new-entry”, a follower committed an entry that may be wrong.

  it had    the entries 1 to 11, and the commit index 2
  it got    AppendEntries of a new leader: PrevIndex 1, entry 2, Commit 4
  expected  the commit index 2
  found     the commit index 4

The message shows only that the logs agree up to entry 2. So a follower raises
its commit index at most to the last entry in the message.
`
	if report.String() != want {
		t.Errorf("got the report:%swant:%s", &report, want)
	}
	Print(&inList, &res)
	expect.Contains(t, "the failure in a list", inList.String(), "\n        found     the commit index 4\n")
	expect.Equal(t, "Result.Directed (the test caught the step that broke the rule)", res.Directed, true)
}
