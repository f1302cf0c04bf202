package mitlab

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/failure"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
)

func TestAServicesOwnTestsAreRunAndChecked(t *testing.T) {
	r := small(t, "", 1, "TestCount4A")
	r.CoursePackage = "counter"
	report := requirePass(t, r)
	expect.Equal(t, fmt.Sprintf("state machine safety is among the judged %q", report.Judged), slices.Contains(report.Judged, judge.StateMachineSafety), true)
	expect.Equal(t, fmt.Sprintf("persistence is among the judged %q", report.Judged), slices.Contains(report.Judged, judge.Persistence), false)
	t.Setenv("BUG", "duplicates")
	_, o := searched(t, r)
	if o == nil {
		t.Fatal("with duplicates: all runs pass, want the lab's own test to fail")
	}
	expect.Equal(t, "with duplicates: exit status", namedStatus(exitStatus(o.rule())), 8)
	expect.Contains(t, "with duplicates: evidence", fmt.Sprint(o.Failure.Finding.Lines), "the total is")
	_, notes := expectPlayback(t, r, o)
	if !slices.ContainsFunc(notes, func(n cluster.Note) bool { return n.Text == "S3 prints: counter 2 is at 1" }) {
		t.Error(`the playback's event log lacks "S3 prints: counter 2 is at 1", want each print with its server`)
	}
}

func TestAFailedCourseTestListsTheBlockedCalls(t *testing.T) {
	slow.Test(t, "builds a lab")
	// The test gives up long before a blocked call counts as a deadlock.
	dir := edited(t)
	file := dir + "/counter/counter_test.go"
	text := strings.Replace(string(must(os.ReadFile(file))), "client := dial(servers)",
		`client := dial(servers); time.Sleep(4 * time.Second); t.Fatal("no agreement")`, 1)
	if err := os.WriteFile(file, []byte(text), 0o666); err != nil {
		t.Fatalf("making the lab's test give up early: %v", err)
	}

	r := variant(t, dir, "counter", "TestCount4A")
	r.CoursePackage = "counter"
	if report := expectReport(t, r, statusCourseTest, "no agreement"); len(report.Warnings) > 0 {
		t.Errorf("got the warnings %v, want none for a correct Raft", report.Warnings)
	}
	t.Setenv("BUG", "deadlock")
	expectReport(t, r, statusCourseTest, "warning: blocked call", "has not returned from GetState since", "has held a lock since")
}

func TestTheServiceOfAKilledProcessStops(t *testing.T) {
	slow.Test(t, "builds a lab")
	dir := edited(t)
	if err := os.CopyFS(dir, os.DirFS(smallLab+"/../processes")); err != nil {
		t.Fatalf("adding the tester that uses processes: %v", err)
	}
	status, out := command(t, dir, "--run", "4B")
	expect.Equal(t, "the exit status", namedStatus(status), 0)
	expect.Contains(t, "the report", out, "interface of 2026")
	if strings.Contains(out, "warning") {
		t.Errorf("want no warning for a correct service, got:\n%v", out)
	}
}

func TestUnsupportedTesterIsNotBlamedOnTheStudent(t *testing.T) {
	slow.Test(t, "compiles a lab")
	dir := edited(t)
	must(0, os.CopyFS(dir, os.DirFS(smallLab+"/../processes")))
	tester := string(must(os.ReadFile(dir + "/tester1/tester.go")))
	writeFiles(t, dir, "tester1/tester.go", strings.ReplaceAll(tester, "SnapshotSize", "SnapshotBytes"))

	status, out := command(t, dir, "--run", "4B")
	expect.Equal(t, "the exit status", namedStatus(status), namedStatus(statusNotJudged))
	expect.Contains(t, "the report", out, "doesn't support this version of the lab's tester")
	if strings.Contains(out, "restore") {
		t.Errorf("want no advice to restore files in:\n%v", out)
	}
}

func TestAShardedServiceIsFollowedIntoItsGroups(t *testing.T) {
	r := variant(t, smallLab+"/shardkv", "shardkv", "TestMove")
	r.CoursePackage = "shardkv"
	r.setTarget(r.findTarget())
	expectReport(t, r, 0, "the service in shardkv", "checked 2 Raft groups", "linearizability, exactly once", "not judged: persistence, progress", "--seeds 20")
	t.Setenv("BUG", "lost-reply")
	f := expectReport(t, r, 3, `Append("key", "<2>") took effect twice`, judge.AcrossGroups, " of group 4 (kvraft/", " of group 7 (kvraft/",
		`of group 4 answers FreezeShard with Num 2: "OK"`, "shard 3: ", "InstallShard with Num 2", "DeleteShard with Num 2", "in group 7, ").Tests[0].Failure
	if moves := strings.Count(fmt.Sprint(f.Lines), "answers"); moves != 3 {
		t.Errorf("the finding lists %d calls that move the shard: %q, want 3", moves, f.Lines)
	}
	_, o := searched(t, r)
	expectPlayback(t, r, o)
	status, out := command(t, smallLab+"/shardkv/shardcfg")
	expect.Equal(t, "lab in shardcfg, bug lost-reply: exit status", namedStatus(status), 3)
	expect.Contains(t, "lab in shardcfg, bug lost-reply: output", out, "FAILED TestMove")
	t.Setenv("BUG", "early-copy")
	expectReport(t, r, 3, judge.LostInMove, `"<late>") is missing from group 7, although group 4 had acknowledged it`)
	t.Setenv("BUG", "old-configuration")
	expectReport(t, r, 8, `C1's Append("key", "<3>") has not returned`, "C1 sends requests only to group 4", "the test stops the last server of group 4")
}

func TestAGroupThatReusesAGIDIsCheckedAsANewGroup(t *testing.T) {
	slow.Test(t, "builds a lab")
	r := variant(t, withVersions(t)+"/shardkv", "shardkv", "TestRejoin")
	r.CoursePackage = "shardkv"
	r.setTarget(r.findTarget())
	expectReport(t, r, 0, "checked 3 Raft groups", "linearizability")
	t.Setenv("BUG", "restart")
	expectReport(t, r, 3, "persistence", "in group 7, ")
}

func TestAFailedCourseTestGetsAShorterRun(t *testing.T) {
	for bug, want := range map[string]string{"match-from-log": "--steps", "duplicates": "--run TestCount4A"} {
		t.Run(bug, func(t *testing.T) {
			r := small(t, bug, 10, "TestCount4A")
			r.CoursePackage, r.Seeds = "counter", r.Seeds[1:] // the first seed fails at once
			s, o := searched(t, r)
			if o == nil {
				t.Fatal("all runs of TestCount4A pass, want a failure to shorten")
			}
			if err := s.conclude(t.Context()); err != nil {
				t.Fatalf("concluding the search: %v", err)
			}
			long := s.report.Tests[0].Failure
			text := s.report.text(t.Context(), failure.Style{})
			f := long.Shorter
			if f == nil {
				t.Fatalf("want a shorter run in the report:\n%v", text)
			}
			if f.At >= long.At {
				t.Errorf("the shorter run fails at %v, want before the original's %v", f.At, long.At)
			}
			expect.Equal(t, "the shorter run's rule", f.Rule, long.Rule)
			expect.Equal(t, "replays that fail again", f.Failed, replays)
			expect.Contains(t, "the replay command", f.Replay, want)
			expect.Contains(t, "the report", text, f.Open)
		})
	}
}

func TestFailuresAreTheSameOnlyIfRuleAndLineMatch(t *testing.T) {
	finding := func(rule, section string, lines ...string) *job.Finding {
		return &job.Finding{Rule: rule, Section: section, Lines: job.ReadLines(lines)}
	}
	stack, vote := finding(job.Panic, "", "a.go:1", "from b.go:2"), finding(judge.OneVote, "§5.2", "a.go:1", "b.go:2 from c.go:3", "restarts")
	for name, c := range map[string]struct {
		a, b *job.Finding
		want bool
	}{
		"a panic with another caller":  {stack, finding(job.Panic, "", "a.go:1", "from c.go:3"), true},
		"a panic on another line":      {stack, finding(job.Panic, "", "a.go:10", "from b.go:2"), false},
		"another rule":                 {stack, vote, false},
		"the line, but not in a stack": {stack, &job.Finding{Rule: job.Panic, Lines: []job.Line{{Site: job.Site{{File: "a.go", Line: 1}}}}}, false},
		"the last vote's line":         {vote, finding(judge.OneVote, "§5.2", "b.go:2"), true},
		"only the first vote's line":   {vote, finding(judge.OneVote, "§5.2", "a.go:1 from c.go:3"), false},
	} {
		expect.Equal(t, name+": counts as the same failure", sameFailure(c.a, c.b), c.want)
	}
}

func TestAddedLatencySkipsTheShardControllerAndIsReported(t *testing.T) {
	r := variant(t, smallLab+"/shardkv", "shardkv", "TestDeadline")
	r.CoursePackage = "shardkv"
	r.setTarget(r.findTarget())
	expectReport(t, r, 0)
	t.Setenv("BUG", "hurried-clerk")
	expectReport(t, r, 8, "the clerk is late", "latency  `lab` delayed the clients' requests by up to 20ms")
}
