package mitlab

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/build"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/testdir"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
)

// smallLab is outside cmd, so that neither the program nor a handout contains its Raft.
const smallLab = "testdata/small"

var scratch string

func TestMain(m *testing.M) {
	var err error
	if scratch, err = testdir.Make("lab-programs"); err != nil {
		panic(err)
	}
	defer os.RemoveAll(scratch)
	m.Run()
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

var smallProgram = sync.OnceValue(func() string {
	return must(must(build.Find(smallLab)).Build(context.Background(), build.Options{Package: "counter", Probe: probeSource, Temp: scratch}))
})

// small returns a runner for the small Raft with a bug. It has few jobs, because most searches fail in their first run,
// and the other jobs' runs are wasted.
func small(t *testing.T, bug string, seeds int, tests ...string) *runner {
	slow.Test(t, "builds a lab")
	t.Setenv("BUG", bug)
	jobs := min(max(runtime.NumCPU()/2, 1), 3)
	r := &runner{program: smallProgram(), temp: scratch, Options: Options{
		Tree: must(build.Find(smallLab)), Tests: tests, Config: script.DefaultConfig(), Jobs: jobs, Time: defaultTime, Memory: defaultMemory,
		Out: t.TempDir(), Program: "raftarium", SavePrints: true, Progress: func(int, int) {},
	}}
	for i := range seeds {
		r.Seeds = append(r.Seeds, uint64(i+1))
	}
	return r
}

// withFewServers shrinks r's cluster, which saves almost half the time of runs that pass.
func withFewServers(r *runner) *runner {
	r.Config.Servers = minServers
	return r
}

// seedsFor returns the default seeds, within which a bug must break its rule. Correct code has no rule, and gets one seed.
func seedsFor(rule string) []uint64 {
	if rule == "" {
		return []uint64{1}
	}
	return []uint64{1, 2, 3}
}

// pollQuickly makes the small Raft look at its timer and its commit index every 20 ms, instead of about every 50. Use it
// if a test needs split votes, or the exact run of a seed.
func pollQuickly(t *testing.T) { t.Setenv("QUICK_POLLS", "1") }

func searched(t *testing.T, r *runner) (s *search, failed *outcome) {
	t.Helper()
	s = newSearch(r)
	if err := s.runAll(t.Context()); err != nil {
		t.Fatalf("bug %q: running %q: %v", os.Getenv("BUG"), r.Tests, err)
	}
	if i := slices.IndexFunc(s.failed, func(o *outcome) bool { return o != nil }); i >= 0 {
		failed = s.failed[i]
	}
	return s, failed
}

// requireFailure returns the first failed run of a search, which must break the given rule.
func requireFailure(t *testing.T, r *runner, rule string) *outcome {
	t.Helper()
	_, o := searched(t, r)
	if o == nil {
		t.Fatalf("bug %q: all runs of %q pass, want a failure of %q", os.Getenv("BUG"), r.Tests, rule)
	}
	if o.rule() != rule {
		t.Fatalf("bug %q: got the broken rule %q, want %q; the finding: %+v", os.Getenv("BUG"), o.rule(), rule, o.Failure.Finding)
	}
	return o
}

// requirePass returns the report of a search in which no run may fail.
func requirePass(t *testing.T, r *runner) *Report {
	t.Helper()
	s, o := searched(t, r)
	if o != nil {
		t.Fatalf("variant %q: %v fails with %+v, want no failure", os.Getenv("BUG"), o.test, o.Failure.Finding)
	}
	return s.report
}

// expectBlame checks that a finding names the marked line of a bug, if it has one.
func expectBlame(t *testing.T, bug string, f *job.Finding) {
	t.Helper()
	for _, file := range must(filepath.Glob(smallLab + "/*raft/*.go")) {
		for i, line := range strings.Split(string(must(os.ReadFile(file))), "\n") {
			_, bugs, _ := strings.Cut(line, "// blame: ")
			site := fmt.Sprintf(`\b%s/%s:%d\b`, filepath.Base(filepath.Dir(file)), filepath.Base(file), i+1)
			if slices.Contains(strings.Fields(bugs), bug) && !regexp.MustCompile(site).MatchString(fmt.Sprint(f.Lines)) {
				t.Errorf("bug %s: want its marked line %s:%d in the evidence %q", bug, filepath.Base(file), i+1, f.Lines)
			}
		}
	}
}

// expectPlayback plays the recording of a run, and compares its end with the tape.
func expectPlayback(t *testing.T, r *runner, o *outcome) (size int, notes []cluster.Note) {
	t.Helper()
	run := fmt.Sprintf("bug %q, %s, seed %d", os.Getenv("BUG"), o.test, o.config.Seed)
	text := must(os.ReadFile(must(r.folder().saveRecording(o))))
	rec := must(recording.Read(string(text), "test"))
	s := must(cluster.Open(rec.Code, rec.Scenario, cluster.Options{Narrate: true}))
	for !s.AdvanceTo(rec.End.At) {
	}
	if got, want := len(s.Judge().Violations()) == 1, o.Failure != nil && property(o.Failure.Finding, r.target.withoutRaft()) != ""; got != want {
		t.Errorf("%s: the playback has the violations %v, want exactly one: %v", run, s.Judge().Violations(), want)
	}
	if len(s.Skipped()) > 0 {
		t.Errorf("%s: the playback skips %v, want nothing skipped", run, s.Skipped())
	}
	// A clerk or a lock can wait while Raft commits, but the stage explains "progress" as a lack of commits.
	if callWaits := o.rule() == job.Progress && o.Layer != ""; callWaits && s.Judge().Violations()[0].Property != clientProgress {
		t.Errorf("%s: the playback has the violations %v, want %q first", run, s.Judge().Violations(), clientProgress)
	}
	if o.Failure != nil && o.rule() != job.Progress && o.Failure.Finding.Section != "" && len(s.Evidence()) == 0 {
		t.Errorf("%s: the playback has no evidence, want some for the failure %q", run, o.rule())
	}
	if rule := o.rule(); rule == judge.Linearizability || rule == judge.ExactlyOnce {
		_, suspects := s.Judge().Keys()
		if len(suspects) == 0 {
			t.Fatalf("%s: the playback suspects no key, want one for the failure %q", run, rule)
		}
		h := s.Judge().KeyHistory(suspects[0])
		expect.Equal(t, run+": the check of the suspect key's history ends", h.Work(1<<20), true)
		expect.Equal(t, run+": the playback adopts the recorded counterexample for the suspect key", h.Adopted, true)
		if len(h.Proof) == 0 {
			t.Errorf("%s: the suspect key's history has no counterexample (%v), want one", run, h.Reason)
		}
	}
	last := map[int]*tape.State{}
	for _, e := range untilFailure(o) {
		if e.Kind == tape.Change {
			last[e.Server] = e.State
		}
	}
	var v cluster.View
	s.View(&v)
	for i, want := range last {
		got := &v.Servers[i]
		server := fmt.Sprintf("%s: S%d after the playback", run, i+1)
		expect.Equal(t, server+": failure", got.Failed, "")
		expect.Equal(t, server+": term", int(got.Raft.Term), want.Term)
		expect.Equal(t, server+": last index", int(got.Raft.Last()), max(want.Base, 0)+want.Keep+len(want.Entries))
	}
	notes, _ = s.Notes(0)
	return len(text), notes
}

func TestCorrectRaftsPassAndAreFullyJudged(t *testing.T) {
	for _, variant := range []string{"", "no-op", "slow-backup", "commit-if-everywhere", "loser-votes-again"} {
		t.Run(cmp.Or(variant, "plain"), func(t *testing.T) {
			r := small(t, variant, 1, Names()...)
			switch variant {
			case "loser-votes-again":
				pollQuickly(t) // it differs from the plain Raft only after a split vote
			case "no-op", "slow-backup", "commit-if-everywhere":
				r = withFewServers(r)
			}

			got := requirePass(t, r)
			if len(got.Judged) != len(judge.Properties()) {
				t.Errorf("got the judged properties %q, want %q", got.Judged, judge.Properties())
			}
			expect.Len(t, "unread fields", got.Unread, 0)
			expect.Len(t, "warnings", got.Warnings, 0)
		})
	}
}

func TestUnluckySeedsDoNotFailACorrectRaft(t *testing.T) {
	pollQuickly(t) // the seeds are unlucky only with these runs
	r := small(t, "", 1)
	for _, c := range []struct {
		name, test string
		servers    int
		seed       uint64
	}{
		{"only one server of a bare majority can win", "figure8", 9, 29},
		{"an old leader has just been reconnected", "election", 4, 4114},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := runSpec{test: c.test, config: r.Config}
			s.config.Servers, s.config.Seed = c.servers, c.seed
			o := must(r.run(t.Context(), s))
			if o.Failure != nil {
				t.Errorf("%s with %d servers, seed %d: got the failure %+v, want none", c.test, c.servers, c.seed, o.Failure.Finding)
			}
			expect.Len(t, "warnings", o.Warnings, 0)
		})
	}
}

func TestBugsAreFoundWithTheirLines(t *testing.T) {
	pollQuickly(t)
	causes := map[string]string{
		"stale-acknowledgements": "late reply", "old-snapshot": "late InstallSnapshot", "stale-leader": "earlier term",
		"term-after-unlock": "(leader in term", "parallel-apply": "the test delays", "erased-snapshot": "no snapshot",
		"unrecorded-vote": "empty votedFor", "match-from-log": "which is too high for S", "old-term": "has matchIndex [",
	}
	for _, c := range []struct{ bug, test, rule string }{
		{"second-vote", "election", judge.OneVote},
		{"unrecorded-vote", "election", judge.OneVote},
		{"unsaved-vote", "persistence", judge.Persistence},
		{"unsaved-log", "persistence", judge.Persistence},
		{"old-term", "figure8", judge.CommitRule},
		{"no-previous-check", "backup", judge.StateMachineSafety},
		{"no-truncation", "backup", judge.LogMatching},
		{"stale-replies", "election", judge.VoteMajority},
		{"any-log", "partitions", judge.OutdatedVote},
		{"minority", "agreement", judge.CommitRule},
		{"commit-unchecked", "backup", judge.StateMachineSafety},
		{"skip-apply", "agreement", judge.ApplyOrder},
		{"match-from-log", "agreement", judge.CommitRule},
		{"stale-acknowledgements", "backup", judge.CommitRule},
		{"stale-leader", "agreement", judge.Acknowledged},
		{"longer-log", "backup", judge.OutdatedVote},
		{"always-truncate", "agreement", judge.Acknowledged},
		{"old-snapshot", "snapshots", judge.Acknowledged},
		{"term-after-unlock", "partitions", judge.LeaderRole},
		{"parallel-apply", "agreement", judge.ApplyOrder},
		{"unsaved-start", "persistence", judge.Persistence},
		{"relative-index", "snapshots", job.Contract},
		{"no-compaction", "snapshots", job.LogSize},
		{"erased-snapshot", "snapshots", judge.StateMachineSafety},
		{"no-election", "election", job.Progress},
		{"deadlock", "election", job.Deadlock},
		{"panic", "election", job.Panic},
		{"exit", "election", job.Exit},
	} {
		t.Run(c.bug, func(t *testing.T) {
			r := small(t, c.bug, DefaultSeeds, c.test)
			o := requireFailure(t, r, c.rule)
			t.Logf("seeds needed: %d. %s: %s", o.config.Seed, o.rule(), o.Failure.Finding.Text)
			expectBlame(t, c.bug, o.Failure.Finding)
			if lines := fmt.Sprint(o.Failure.Finding.Lines); !strings.Contains(lines, causes[c.bug]) {
				t.Errorf("want %q in the finding's evidence: %s", causes[c.bug], lines)
			}
			if c.rule == job.Panic && o.Failure.Server == tape.None {
				t.Error("the panic names no server, want the one that panicked")
			}
			if copied := slices.ContainsFunc(o.events, func(e tape.Event) bool { return e.Site == tape.Copy }); c.bug == "unsaved-vote" && !copied {
				t.Error("the tape has no duplicate, want the repeated vote request marked as one")
			}
			expectPlayback(t, r, o)
			expectOnlyAWarning(t, o)
		})
	}
}

func TestBadHabitsAreOnlyWarnings(t *testing.T) {
	for bug, rule := range map[string]string{
		"votes-only-in-new-terms": "forgotten vote", "sleep-with-lock": "lock held while waiting",
		"clears-vote": "cleared vote", "poll": "busy loop", "leak": job.Leak, "chatter": "too much output",
		"used-reply": "reused reply", "changed-reply": "reply changed during Call",
	} {
		t.Run(bug, func(t *testing.T) {
			w := requirePass(t, small(t, bug, 1, "persistence")).Warnings
			if len(w) != 1 || w[0].Rule != rule {
				t.Fatalf("got the warnings %v, want only %q", w, rule)
			}
			expectBlame(t, bug, &job.Finding{Lines: job.ReadLines(w[0].Lines)})
			expect.Equal(t, "the warning's command", w[0].Open, "raftarium lab --test persistence --servers 5 --seed 1 --open")
		})
	}
}

// The field contradicts the messages, but it must stay readable.
func TestAnUnrecordedVoteIsAWarningWithItsLine(t *testing.T) {
	pollQuickly(t)
	report := requirePass(t, small(t, "unrecorded-vote", 1, "election"))
	expect.Equal(t, "the unread fields", strings.Join(report.Unread, ", "), "")
	w := report.Warnings
	if len(w) != 1 || w[0].Rule != "unrecorded vote" {
		t.Fatalf("got the warnings %v, want only an unrecorded vote", w)
	}
	expectBlame(t, "unrecorded-vote", &job.Finding{Lines: job.ReadLines(w[0].Lines)})
}

func TestAFallingCommitIndexIsAWarningWithItsLine(t *testing.T) {
	w := requirePass(t, small(t, "falling-commit", 1, "agreement")).Warnings
	if len(w) != 1 || w[0].Rule != judge.FallingCommit {
		t.Fatalf("got the warnings %v, want only %q", w, judge.FallingCommit)
	}
	expectBlame(t, "falling-commit", &job.Finding{Lines: job.ReadLines(w[0].Lines)})
}

func TestAnUnstableLeaderIsAWarning(t *testing.T) {
	w := requirePass(t, small(t, "no-timer-reset", 1, "election")).Warnings
	if len(w) != 1 || w[0].Rule != "unstable leader" {
		t.Errorf("bug no-timer-reset: got the warnings %v, want only an unstable leader", w)
	}
}

func TestLimitsStopARunAndNameItsLine(t *testing.T) {
	for bug, rule := range map[string]string{"endless": job.EndlessLoop, "memory": job.MemoryLimit} {
		r := small(t, bug, 1, "election")
		r.Memory = minMemory
		if bug == "endless" {
			r.Time = 6 * time.Second
		}
		o := requireFailure(t, r, rule)
		expect.Contains(t, bug+": evidence", fmt.Sprint(o.Failure.Finding.Lines), "raft/trouble.go")
	}
}

func TestTheProcessorTimeOfAllRunsHasALimit(t *testing.T) {
	r := small(t, "", 1, "election")
	r.Total = 1
	expect.Contains(t, "the search's error with a limit of 1ns", fmt.Sprint(newSearch(r).runAll(t.Context())), "more than 1ns of processor time")
}

func TestARunRepeatsAndItsRecordingPlays(t *testing.T) {
	r := small(t, "", 1, randomTest, snapshotTest)
	r.Config.For, r.Config.Loss = time.Minute, 50_000
	r.Config.Faults = []script.Fault{script.FaultCrash, script.FaultPartition, script.FaultPause}
	for i := range r.Tests {
		sp := newSearch(r).spec(i, 7)
		a, b := must(r.run(t.Context(), sp)), must(r.run(t.Context(), sp))
		if a.Failure != nil {
			t.Errorf("%v: got the failure %q, want none", sp.test, a.rule())
		}
		expect.Equal(t, sp.test+": number of events in a second run of seed 7", len(b.events), len(a.events))
		for k := range min(len(a.events), len(b.events)) {
			if !reflect.DeepEqual(a.events[k], b.events[k]) {
				t.Fatalf("%s: two runs of seed 7 differ at event %d:\n first %+v\nsecond %+v", sp.test, k, a.events[k], b.events[k])
			}
		}
		size, notes := expectPlayback(t, r, a)
		printed := slices.ContainsFunc(notes, func(n cluster.Note) bool {
			return strings.HasPrefix(n.Text, fmt.Sprintf("S%d prints: server %d has won", n.Server, n.Server-1))
		})
		expect.Equal(t, sp.test+": the playback's event log shows the servers' prints", printed, true)
		if size > 300_000 {
			t.Errorf("%v: the recording has %v bytes, want at most 300,000", sp.test, size)
		}
	}
}

func TestTheReplayCommandFailsUntilTheBugIsFixed(t *testing.T) {
	r := small(t, "unsaved-log", 1, "persistence")
	_, o := searched(t, r)
	if o == nil {
		t.Fatal("unsaved-log: all runs pass, want a failure to replay")
	}
	f := must(newExaminer(r).examine(t.Context(), o))
	if f.At > o.Failure.At {
		t.Errorf("the reduced run fails at %v, want no later than the original's %v", f.At, o.Failure.At)
	}
	expect.Equal(t, "replays that fail again", f.Failed, replays)
	expect.Contains(t, "the replay command", f.Replay, "--servers 3")
	args := append(strings.Fields(f.Replay)[2:], smallLab, "--out", t.TempDir())
	status, out := command(t, args...)
	expect.Equal(t, "the replay's exit status with the bug", namedStatus(status), 3)
	expect.Contains(t, "the replay's output with the bug", out, f.Text)
	t.Setenv("BUG", "")
	if status, out := command(t, args...); status != 0 {
		t.Errorf("without the bug: got status %v, want 0:\n%v", namedStatus(status), out)
	}
}

// edited returns a copy of the small lab in which texts are replaced.
func edited(t *testing.T, pairs ...string) string {
	dir := filepath.Join(testdir.For(t, "lab"), "my labs", "src")
	if err := os.CopyFS(dir, os.DirFS(smallLab)); err != nil {
		t.Fatalf("copying the small lab: %v", err)
	}
	var original string
	for _, file := range must(filepath.Glob(dir + "/raft/*.go")) {
		text := string(must(os.ReadFile(file)))
		original += text
		if err := os.WriteFile(file, []byte(strings.NewReplacer(pairs...).Replace(text)), 0o666); err != nil {
			t.Fatalf("editing the small lab: %v", err)
		}
	}
	for pair := range slices.Chunk(pairs, 2) {
		if !strings.Contains(original, pair[0]) {
			t.Errorf("the lab doesn't contain %q, so replacing it changes nothing", pair[0])
		}
	}
	return dir
}

func TestAGOPATHTreeWithUnusualNamesIsNotJudgedAndNotChanged(t *testing.T) {
	slow.Test(t, "builds a lab")
	dir := edited(t, "course/labrpc", "../labrpc", "Log", "Diary", "[]Item\n}", "[]Item; spare []Item\n}", "\n", "\r\n")
	must(0, os.Remove(filepath.Join(dir, "go.mod")))
	files := func() []string { return append(must(filepath.Glob(dir+"/*")), must(filepath.Glob(dir+"/*/*"))...) }
	before := files()
	status, out := command(t, filepath.Dir(dir), "--test", "crashes", "--seed", "1")
	expect.Equal(t, "the exit status", namedStatus(status), 0)
	expect.Contains(t, "the report", out, "not judged: persistence (`lab` cannot read your log)")
	expect.DeepEqual(t, "the lab's files after the run", files(), before)
}

func TestACompileErrorIsReportedWithItsLine(t *testing.T) {
	slow.Test(t, "compiles a lab")
	status, out := command(t, edited(t, "r.votes++", "r.vtoes++"))
	expect.Equal(t, "the exit status with a typo", namedStatus(status), 2)
	expect.Contains(t, "the report with a typo", out, "\nraft/election.go:42: r.vtoes undefined")
}

// writeFiles writes executable files below a folder, which it returns. pairs has names and texts.
func writeFiles(t *testing.T, dir string, pairs ...string) string {
	t.Helper()
	for pair := range slices.Chunk(pairs, 2) {
		name := filepath.Join(dir, pair[0])
		if err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o777), os.WriteFile(name, []byte(pair[1]), 0o777)); err != nil {
			t.Fatalf("writing a file of the lab: %v", err)
		}
	}
	return dir
}
