package mitlab

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/mitlab/build"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

// labWithAllServices returns one folder for the builds of all services, so that Go compiles the probe once.
var labWithAllServices = sync.OnceValue(func() string {
	dir := filepath.Join(scratch, "services")
	for _, part := range []string{smallLab, smallLab + "/../versioned"} {
		must(0, os.CopyFS(dir, os.DirFS(part)))
	}
	return dir
})

// builtService returns a function that builds a service of the small lab once.
func builtService(pkg string) func() (*build.Tree, string) {
	return sync.OnceValues(func() (*build.Tree, string) {
		tree := must(build.Find(filepath.Join(labWithAllServices(), pkg)))
		return tree, must(tree.Build(context.Background(), build.Options{Package: pkg, Probe: probeSource, Temp: must(os.MkdirTemp(scratch, "build"))}))
	})
}

var services = map[string]func() (*build.Tree, string){
	"kvraft": builtService("kvraft"), "kvraft1": builtService("kvraft1"), "kvsrv": builtService("kvsrv"), lockPackage: builtService(lockPackage),
}

// smallService returns a runner of all service tests for a service with a bug.
func smallService(t *testing.T, pkg, bug string, seeds int) *runner {
	r := small(t, bug, seeds, NamesOf(ServiceSuite())...)
	r.Tree, r.program = services[pkg]()
	r.setTarget(r.findTarget())
	return r
}

func TestCorrectServicesPass(t *testing.T) {
	for _, c := range []struct{ pkg, variant, warning string }{
		{"kvraft", "", ""}, {"kvraft", "no-op", ""}, {"kvraft", "numbered-tries", ""}, {"kvraft", "worker", ""}, {"kvraft", "no-timeout", ""},
		{"kvraft", "late-waiter-with-timeout", "late waiter"}, {"kvraft1", "", ""},
	} {
		t.Run(c.pkg+" "+cmp.Or(c.variant, "plain"), func(t *testing.T) {
			s, failed := searched(t, smallService(t, c.pkg, c.variant, 1))
			if failed != nil {
				t.Errorf("the test %s fails with %+v, want no failure", failed.test, failed.Failure.Finding)
			}
			warnings := ""
			for _, w := range s.report.Warnings {
				warnings += w.Rule
			}
			expect.Equal(t, "the warnings' rules", warnings, c.warning)
			expect.Equal(t, fmt.Sprintf("linearizability is among the judged %q", s.report.Judged), slices.Contains(s.report.Judged, judge.Linearizability), true)
			for _, test := range s.report.Tests {
				if test.Result == Skipped {
					t.Errorf("the test %s was skipped, want it to run", test.Name)
				}
			}
		})
	}
}

func TestOnlyAClerkThatNeverLeavesACutOffLeaderGetsAWarning(t *testing.T) {
	const sticky = "clerk keeps retrying one server"
	for _, c := range []struct{ pkg, variant, warning string }{
		{"kvraft", "sticky-Append", sticky}, {"kvraft", "sticky-Get", sticky},
		{"kvraft", "", ""}, {"kvraft", "three-tries", ""}, {"kvraft", "twenty-tries", ""}, {"kvraft", "no-timeout", ""},
		{"kvraft", "worker", ""}, {"kvraft1", "", ""},
	} {
		for seed := uint64(1); seed <= 2; seed++ {
			t.Run(fmt.Sprintf("%s %s seed %d", c.pkg, c.variant, seed), func(t *testing.T) {
				r := smallService(t, c.pkg, c.variant, 1)
				r.Tests = []string{deposedTest}
				r.Seeds = []uint64{seed}

				report := expectReport(t, r, 0)

				warnings := ""
				for _, w := range report.Warnings {
					warnings += w.Rule
				}
				expect.Equal(t, "the warnings' rules", warnings, c.warning)
				expect.Equal(t, "the number of counted runs", report.Tests[0].Runs, 1)
			})
		}
	}
}

func TestServiceBugsGetTheirCause(t *testing.T) {
	for _, c := range []struct{ pkg, bug, rule, cause, evidence string }{
		{"kvraft", "new-sequence", judge.ExactlyOnce, judge.ChangedRetry, "} instead of {Number: "},
		{"kvraft", "handler-only", judge.ExactlyOnce, judge.BothEntries, `returned "[1][2][2]", not "[1][2]"`},
		{"kvraft", "repeated-put", judge.ExactlyOnce, judge.BothEntries, "with the same arguments"},
		{"kvraft", "unsaved-sessions", judge.ExactlyOnce, judge.AcrossSnapshot, "restarts from a snapshot"},
		{"kvraft", "local-get", judge.Linearizability, judge.LocalRead, "no entry from Start"},
		{"kvraft", "index-only", judge.Linearizability, judge.OtherCommand, "which is C2's Append"},
		{"kvraft", "early-reply", judge.Linearizability, judge.EarlyReply, "Done: true"},
		{"kvraft", "gives-up", judge.Linearizability, judge.NoEntry, "has not reached"},
		{"kvraft", "shared-id", judge.Linearizability, judge.NoEffect, "sends the same identifiers {Clerk: 0, Number: 2, Attempt: 0}"},
		{"kvraft", "late-waiter", job.Progress, judge.LateWaiter, "delays the handler"},
		{"kvraft", "one-server", job.Progress, judge.SameServer, "and none arrives: kvraft/client.go"},
		{"kvraft", "blocked-applier", job.Progress, "", "sending on a channel: raft/"},
		{"kvraft", "missing-unlock", job.Deadlock, "", "has held a lock"},
		{"kvraft1", "never-maybe", judge.Linearizability, judge.DefiniteError, "kvraft1/rsm/rsm.go"},
		{"kvraft1", "maybe-only-after-loss", judge.Linearizability, judge.DefiniteError, `Err: ""`},
		{"kvraft1", "maybe-only-after-loss-with-no-op", judge.Linearizability, judge.DefiniteError, `Err: ""`},
		{"kvraft1", "version-check-in-handler", judge.ExactlyOnce, judge.BothEntries, `"[2]" with version 3, not "[2]" with version 2`},
		{"kvraft1", "no-version-check", judge.Linearizability, judge.IgnoredVersion, "but the key had version 4"},
		{"kvraft1", "no-restore", judge.Linearizability, judge.LostState, "restarts from a snapshot"},
		{"kvraft1", "unsaved-versions", judge.Linearizability, judge.LostState, "restarts from a snapshot"},
		{"kvraft1", "first-versions", judge.Linearizability, judge.LostState, "lacks its version"},
		{"kvraft1", "hopeful", judge.Linearizability, judge.ClerkSuccess, "had refused it"},
		{"kvraft1", "fresh-version", judge.ExactlyOnce, judge.ChangedRetry, "} instead of {Version: "},
		{"kvraft1", "always-maybe", job.Contract, judge.NeedlessMaybe, "requires ErrVersion"},
		{"kvraft1", "counted-tokens", judge.Linearizability, judge.OldResult, "applies entry 1 again"},
		{"kvraft1", "missing-key-ok", job.Contract, "", "requires ErrNoKey"},
		{"kvraft1", "no-retry", job.Contract, "", "the lab allows only"},
	} {
		t.Run(c.bug, func(t *testing.T) {
			r := smallService(t, c.pkg, c.bug, DefaultSeeds)
			if c.bug == "gives-up" { // these tests' extra runs find it too, but with a request that does arrive
				r.Tests = slices.DeleteFunc(r.Tests, func(name string) bool { return name == "retry" || name == "lost-reply" })
			}
			o := requireFailure(t, r, c.rule)
			f := o.Failure.Finding
			t.Logf("%s, seed %d: %s\n%s", o.test, o.config.Seed, f.Text, strings.Join(job.Texts(f.Lines), "\n"))
			expect.Equal(t, "the cause", o.Cause, c.cause)
			expect.Equal(t, "the blamed layer", r.layers().failedLayer(o), judge.ServiceLayer)
			expect.Contains(t, "the finding", fmt.Sprint(f), c.evidence)
			expectBlame(t, c.bug, f)
			expectPlayback(t, r, o)
			expectOnlyAWarning(t, o)
		})
	}
}

func TestARaftBugIsNotBlamedOnTheService(t *testing.T) {
	for _, bug := range []string{"unsaved-log", "no-election", "no-commit", "panic", "deadlock", "skip-apply"} {
		t.Run(bug, func(t *testing.T) {
			r := smallService(t, "kvraft", bug, 1)
			if _, o := searched(t, r); o == nil {
				t.Error("all runs pass, want a failure in Raft")
			} else if layer := r.layers().failedLayer(o); layer != judge.RaftLayer && (bug != "skip-apply" || layer != judge.UnknownLayer) {
				t.Errorf("got the blamed layer %q, want %q; the finding: %+v", layer, judge.RaftLayer, o.Failure.Finding)
			}
		})
	}
}

func TestLayerIsUnknownIfRaftOrTheServiceCanBeAtFault(t *testing.T) {
	for bug, evidence := range map[string]string{
		"stale-saved-snapshot":       "treats a snapshot taken at index",
		"idle-leader":                "but nothing after index",
		"blocked-applier-under-lock": "sending on a channel: kvraft/",
		"restore-panics":             "bad snapshot",
	} {
		t.Run(bug, func(t *testing.T) {
			pkg := "kvraft"
			if bug == "restore-panics" {
				pkg = "kvraft1"
			}
			r := smallService(t, pkg, bug, 1)
			if _, o := searched(t, r); o == nil {
				t.Errorf("all runs of %s pass, want a failure", pkg)
			} else {
				expect.Equal(t, "the blamed layer", r.layers().failedLayer(o), judge.UnknownLayer)
				expect.Contains(t, "the finding", fmt.Sprint(o.Failure.Finding), evidence)
			}
		})
	}
}

func TestClerksAreObservedInTheTestsOfTheCourse(t *testing.T) {
	for bug, want := range map[string]string{"": "", "id-from-clock": "", "new-sequence": judge.ExactlyOnce, "missing-unlock": job.Deadlock} {
		r := smallService(t, "kvraft", bug, 1)
		r.Tests, r.CoursePackage = []string{"TestTwoStores"}, "kvraft"
		o := must(r.run(t.Context(), newSearch(r).spec(0, 1)))
		expect.Equal(t, fmt.Sprintf("bug %q: broken rule", bug), o.rule(), want)
		expect.Equal(t, fmt.Sprintf("bug %q: linearizability is among the judged %q", bug, o.Judged), slices.Contains(o.Judged, judge.Linearizability), true)
		if want == job.Deadlock && o.virtual.Seconds() > 90 {
			t.Errorf("bug %q: the deadlock is found after %v, want at most 90s of virtual time", bug, o.virtual)
		}
	}
}

func TestTheFolderSelectsTheLayers(t *testing.T) {
	slow.Test(t, "builds a lab")
	t.Setenv("BUG", "new-sequence")
	for _, c := range []struct {
		args   []string
		status int
		want   []string
	}{
		{[]string{smallLab + "/kvraft"}, 3, []string{"the service in kvraft, and Raft", "FAILED retry", "layer    service", judge.ChangedRetry, "3 of 3 replays"}},
		{[]string{smallLab + "/kvraft", "--for", "10s", "--loss", "10%"}, 3, []string{"FAILED random", judge.ExactlyOnce}},
		{[]string{smallLab + "/raft", "--test", "election", "--seed", "1"}, 0, []string{"only Raft; for the service, run `lab` in kvraft"}},
	} {
		status, out := command(t, c.args...)
		expect.Equal(t, fmt.Sprintf("lab %q: exit status", c.args), namedStatus(status), namedStatus(c.status))
		expect.Contains(t, fmt.Sprintf("lab %q: output", c.args), out, c.want...)
	}
}

// editService replaces texts in the server of a lab that edited has made.
func editService(t *testing.T, dir string, pairs ...string) {
	text := string(must(os.ReadFile(filepath.Join(dir, "kvraft", "server.go"))))
	for pair := range slices.Chunk(pairs, 2) {
		expect.Contains(t, "the small service", text, pair[0])
	}
	writeFiles(t, dir, "kvraft/server.go", strings.NewReplacer(pairs...).Replace(text))
}

func TestMakeMayHaveAVariadicParameter(t *testing.T) {
	slow.Test(t, "builds a lab")
	dir := edited(t, "out chan ApplyMsg) *Raft {", "out chan ApplyMsg, gid ...int) *Raft { if len(gid) > 0 && gid[1] != 7 { panic(gid) };")
	editService(t, dir, "disk, applied)", "disk, applied, 0, 7)")
	r := variant(t, dir, "kvraft", "election", "basic")
	r.setTarget(r.findTarget())

	expectReport(t, r, 0, "no violation found", judge.Linearizability)
}

// ownSnapshotSource sends snapshots with CommandValid set, in the way that STYLE selects.
const ownSnapshotSource = `package raft

import "os"

type Image struct{ Data []byte }

func wrap(index int, data []byte) ApplyMsg {
	m := ApplyMsg{CommandValid: true, CommandIndex: index}
	switch os.Getenv("STYLE") {
	case "flag":
		m.IsImage, m.Command = true, data
	case "struct":
		m.Command = Image{data}
	case "field":
		m.Command, m.Snapshot = "install", data
	}
	return m
}

func (m ApplyMsg) Data() []byte {
	switch command := m.Command.(type) {
	case []byte:
		return command
	case Image:
		return command.Data
	}
	return m.Snapshot
}
`

// The subtests share one build.
func TestASnapshotMayBeSentAsACommand(t *testing.T) {
	slow.Test(t, "builds a lab")
	dir := edited(t, "CommandValid, SnapshotValid ", "CommandValid, IsImage ",
		"ApplyMsg{SnapshotValid: true, SnapshotIndex: r.Base, SnapshotTerm: r.Log[0].Term, Snapshot: r.image}", "wrap(r.Base, r.image)")
	writeFiles(t, dir, "raft/image.go", ownSnapshotSource)
	editService(t, dir, "m.SnapshotValid", "m.Data() != nil", "m.SnapshotIndex, m.Snapshot", "m.CommandIndex, m.Data()")
	r := variant(t, dir, "kvraft", restoreTest)
	r.setTarget(r.findTarget())

	for _, style := range []string{"flag", "struct", "field"} {
		t.Run(style, func(t *testing.T) {
			t.Setenv("STYLE", style)
			expectReport(t, r, 0, judge.StateMachineSafety)

			t.Setenv("BUG", "unsaved-sessions")
			requireFailure(t, r, judge.ExactlyOnce)
		})
	}
}

// The subtests share one build.
func TestRestoreNeedsARealSnapshot(t *testing.T) {
	slow.Test(t, "builds a lab")
	dir := edited(t)
	editService(t, dir, "> limit {", `> limit*factor {`)
	writeFiles(t, dir, "kvraft/factor.go", `package kvraft; import ("os"; "strconv"); var factor, _ = strconv.Atoi(os.Getenv("FACTOR"))`)
	r := variant(t, dir, "kvraft", restoreTest)
	r.setTarget(r.findTarget())

	t.Run("a late snapshot is awaited", func(t *testing.T) {
		t.Setenv("FACTOR", "7")
		expect.Len(t, "warnings", requirePass(t, r).Warnings, 0)

		t.Setenv("BUG", "unsaved-sessions")
		requireFailure(t, r, judge.ExactlyOnce)
	})

	t.Run("a service that never takes one fails", func(t *testing.T) {
		t.Setenv("FACTOR", "1000")
		expectReport(t, r, cli.StatusUnsafe, job.LogSize, "no server had saved a snapshot")
	})
}
