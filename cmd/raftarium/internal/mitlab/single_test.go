package mitlab

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/mitlab/build"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

const lockPackage = "kvsrv1/lock"

// smallSingle returns a runner of our tests for a single server with a bug, and for its lock.
func smallSingle(t *testing.T, pkg, bug string) *runner {
	r := small(t, bug, DefaultSeeds, NamesOf(singleSuite())...)
	if pkg == lockPackage {
		r.Tests = append(r.Tests, NamesOf(lockSuite())...)
	}
	r.Tree, r.program = services[pkg]()
	r.setTarget(r.findTarget())
	return r
}

func TestCorrectSingleServersPass(t *testing.T) {
	const judged = "no violation found: progress, linearizability, exactly once"
	for _, c := range []struct{ pkg, variant, want string }{
		{"kvsrv", "", judged + "\n"}, {"kvsrv", "acknowledges", judged + "\n"}, {lockPackage, "", judged + ", mutual exclusion\n"},
	} {
		t.Run(c.pkg+" "+cmp.Or(c.variant, "plain"), func(t *testing.T) {
			report := expectReport(t, smallSingle(t, c.pkg, c.variant), 0, c.want)
			expect.Len(t, "warnings", report.Warnings, 0)
			expect.Len(t, "unread fields", report.Unread, 0)
			expect.Len(t, "properties that weren't judged", report.NotJudged, 0)
		})
	}
}

func TestBugsOfTheSingleServerGetTheirCause(t *testing.T) {
	for _, c := range []struct{ pkg, bug, layer, rule, cause, evidence string }{
		{"kvsrv", "no-sessions", judge.ServiceLayer, judge.ExactlyOnce, judge.BothAttempts, "with the same arguments"},
		{"kvsrv", "new-sequence", judge.ServiceLayer, judge.ExactlyOnce, judge.ChangedRetry, "instead of {Number: 1}"},
		{"kvsrv", "current-value", judge.ServiceLayer, judge.Linearizability, judge.LaterValue, `returned "[1]", not ""`},
		{"kvsrv", "shared-id", judge.ServiceLayer, judge.Linearizability, judge.LostWrite, "the same identifiers {Clerk: 0, Number: 2}"},
		{lockPackage, "never-maybe", judge.ServiceLayer, judge.Linearizability, judge.DefiniteError, "does not reach the clerk"},
		{lockPackage, "hopeful", judge.ServiceLayer, judge.Linearizability, judge.ClerkSuccess, `Err: "ErrVersion"`},
		{lockPackage, "always-maybe", judge.ServiceLayer, job.Contract, judge.NeedlessMaybe, "S1 replies to C1's try 1 with"},
		{lockPackage, "gives-up", judge.ServiceLayer, judge.Linearizability, judge.NoArrival, "has not reached"},
		{lockPackage, "fresh-version", judge.ServiceLayer, judge.ExactlyOnce, judge.ChangedRetry, "{Version: 1} instead of {Version: 0}"},
		{lockPackage, "two-critical-sections", judge.ServiceLayer, judge.Linearizability, judge.IgnoredVersion, "but the key had version"},
		{lockPackage, "missing-unlock", judge.ServiceLayer, job.Deadlock, "", "has held a lock"},
		{lockPackage, "trusts-maybe", judge.LockLayer, judge.MutualExclusion, judge.NotAcquired, "returns ErrMaybe"},
		{lockPackage, "one-id", judge.LockLayer, judge.MutualExclusion, judge.NotAcquired, `returns "taken"`},
		{lockPackage, "releases-again", judge.LockLayer, judge.MutualExclusion, judge.Overwritten, `takes effect, in C1's Release("lock")`},
		{lockPackage, "ignores-maybe", judge.LockLayer, job.Progress, judge.StillWaits, "returns ErrMaybe"},
		{lockPackage, "old-version", judge.LockLayer, job.Progress, judge.NotReleased, "returns ErrVersion"},
	} {
		t.Run(c.bug, func(t *testing.T) {
			r := smallSingle(t, c.pkg, c.bug)
			o := requireFailure(t, r, c.rule)
			f := o.Failure.Finding
			t.Logf("%s, seed %d: %s\n%s", o.test, o.config.Seed, f.Text, strings.Join(job.Texts(f.Lines), "\n"))
			expect.Equal(t, "the cause", o.Cause, c.cause)
			expect.Equal(t, "the blamed layer", r.layers().failedLayer(o), c.layer)
			expect.Contains(t, "the finding", fmt.Sprint(f), c.evidence)
			for _, unwanted := range []string{"entry", "last state"} {
				if strings.Contains(fmt.Sprint(f), unwanted) {
					t.Errorf("want no %q, because a single server has no Raft, in the finding %v", unwanted, f)
				}
			}
			if c.layer == judge.LockLayer {
				expect.Contains(t, "the evidence", fmt.Sprint(f.Lines), lockPackage+"/lock.go:")
			}
			expectPlayback(t, r, o)
			expectOnlyAWarning(t, o)
		})
	}
}

func TestCorrectLockPassesAnySubsetOfTheSteps(t *testing.T) {
	r := smallSingle(t, lockPackage, "")
	for seed := range uint64(10) {
		s := runSpec{test: "lock-retry", service: true, config: r.Config}
		s.config.Seed = seed
		random := rand.New(rand.NewPCG(seed, 1))
		for i := range testSteps(s.test, s.config) {
			if random.IntN(3) > 0 {
				s.keptSteps = append(s.keptSteps, i+1)
			}
		}
		if o := must(r.run(t.Context(), s)); o.Failure != nil {
			t.Errorf("lock-retry, seed %d, steps %s: got %+v, want no failure", seed, formatSteps(s.keptSteps), o.Failure.Finding)
		}
	}
}

func TestTheLockIsObservedInTheTestsOfTheCourse(t *testing.T) {
	for bug, cause := range map[string]string{"": "", "trusts-maybe": judge.NotAcquired, "ignores-maybe": judge.StillWaits} {
		r := smallSingle(t, lockPackage, bug)
		r.Tests, r.CoursePackage, r.Seeds = []string{"TestClients", "TestMemory"}, lockPackage, r.Seeds[:1]
		if bug == "" {
			expectReport(t, r, 0, "also measure raftarium's own memory", "the lock in kvsrv1/lock", judge.MutualExclusion)
		} else if _, o := searched(t, r); o == nil {
			t.Errorf("bug %s: all runs pass, want a failure with the cause %q", bug, cause)
		} else if o.Cause != cause {
			t.Errorf("bug %s: got the cause %q, want %q", bug, o.Cause, cause)
		}
	}
}

// withVersions returns a copy of the small lab with the packages of 2025.
func withVersions(t *testing.T) string {
	dir := edited(t)
	must(0, os.CopyFS(dir, os.DirFS(smallLab+"/../versioned")))
	return dir
}

func TestEachFolderSelectsItsTestsAndRefusesOthers(t *testing.T) {
	dir := withVersions(t)
	for folder, want := range map[string][]Test{
		".": Suite(), "raft": Suite(), "counter": Suite(), "kvraft1": ServiceSuite(), "kvraft1/rsm": ServiceSuite(),
		"kvsrv": singleSuite(), "kvsrv1": singleSuite(), lockPackage: lockSuite(),
	} {
		if got := (&Options{Tree: must(build.Find(dir + "/" + folder))}).defaultTests(); !slices.Equal(got, NamesOf(want)) {
			t.Errorf("folder %v: got the tests %q, want %q", folder, got, NamesOf(want))
		}
	}
	for want, args := range map[string][]string{
		"run them separately":       {dir, "--test", "election,lock-basic"},
		"need a package like":       {smallLab, "--test", "lock-basic"},
		"server that never crashes": {dir + "/kvsrv1", "--faults", "crash"},
		"lock has TestClients":      {dir + "/" + lockPackage, "--run", "9Z"},
	} {
		status, out := command(t, args...)
		expect.Equal(t, fmt.Sprintf("lab %q: exit status", args), namedStatus(status), cli.StatusMisuse)
		expect.Contains(t, fmt.Sprintf("lab %q: output", args), out, want)
	}
}

func TestTheCommandNamesThePartThatItTests(t *testing.T) {
	slow.Test(t, "builds a lab")
	t.Setenv("BUG", "no-sessions")
	for _, c := range []struct {
		args   []string
		status int
		want   []string
	}{
		{[]string{smallLab + "/kvsrv"}, 3, []string{"only the single server", "FAILED single-retry", "1 server and", "--test single-retry --seed 1", "3 of 3 replays"}},
		{[]string{smallLab + "/kvsrv", "--for", "10s", "--loss", "10%"}, 3, []string{"FAILED random", judge.BothAttempts}},
		{[]string{smallLab + "/counter", "--for", "1s"}, 0, []string{"note: raftarium's tests don't cover the code in counter; testing only your Raft"}},
	} {
		status, out := command(t, c.args...)
		expect.Equal(t, fmt.Sprintf("lab %q: exit status", c.args), namedStatus(status), namedStatus(c.status))
		expect.Contains(t, fmt.Sprintf("lab %q: output", c.args), out, c.want...)
	}
}

func TestASingleServerMayImportTheRaft(t *testing.T) {
	dir := writeFiles(t, withVersions(t), "kvsrv1/disk.go", "package kvsrv\nimport \"course/raft\"\nvar _ *raft.Persister")
	tree := must(build.Find(dir))
	server, lock := tree.Single()
	expect.Equal(t, "the single server's package", server, "kvsrv1")
	expect.Equal(t, "the lock's package", lock, lockPackage)
	expect.Equal(t, "the single server is a service on Raft", tree.IsService(server), false)
}
