package mitlab

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/mitlab/build"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/failure"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/script"
)

// variant returns a runner for a package of another lab.
func variant(t *testing.T, dir, pkg string, tests ...string) *runner {
	r := small(t, "", 1, tests...)
	r.Tree = must(build.Find(dir))
	r.program = must(r.Tree.Build(t.Context(), build.Options{Package: pkg, Probe: probeSource, Temp: t.TempDir()}))
	return r
}

// plainText returns a report as a file gets it.
func plainText(t *testing.T, r *Report) string { return r.text(t.Context(), failure.Style{}) }

// containsWrapped reports whether a report contains want, even if a long line was wrapped in the middle of it.
func containsWrapped(report, want string) bool {
	pattern := strings.ReplaceAll(regexp.QuoteMeta(want), " ", `(?: |\n +)`)
	return regexp.MustCompile(pattern).MatchString(report)
}

// expectReport checks the report of a search. It doesn't reduce failed runs, which would take seconds for each.
func expectReport(t *testing.T, r *runner, status int, texts ...string) *Report {
	t.Helper()
	s, _ := searched(t, r)
	for _, o := range s.failed {
		if o != nil && !o.course && o.keptSteps == nil {
			o.keptSteps = allStepNumbers(o.runSpec) // it now counts as reduced
		}
	}
	return expectConclusion(t, s, status, texts...)
}

// expectReducedReport is like expectReport, but reduces failed runs, as the command does.
func expectReducedReport(t *testing.T, r *runner, status int, texts ...string) *Report {
	t.Helper()
	s, _ := searched(t, r)
	return expectConclusion(t, s, status, texts...)
}

func expectConclusion(t *testing.T, s *search, status int, texts ...string) *Report {
	t.Helper()
	if err := s.conclude(t.Context()); err != nil {
		t.Fatalf("bug %q: making the report of %q: %v", os.Getenv("BUG"), s.Tests, err)
	}
	text := plainText(t, s.report)
	wrongStatus := !expect.Equal(t, fmt.Sprintf("bug %q: the exit status", os.Getenv("BUG")), namedStatus(s.report.Status), namedStatus(status))
	if missing := slices.DeleteFunc(slices.Clone(texts), func(s string) bool { return containsWrapped(text, s) }); len(missing) > 0 {
		t.Fatalf("bug %q: want %q in the report:\n%s", os.Getenv("BUG"), missing, text)
	}
	if wrongStatus {
		t.Fatalf("the report with the wrong status:\n%s", text)
	}
	return s.report
}

const allJudged = "no violation found: election safety, log matching, leader completeness, state machine safety, persistence, progress"

func TestTheSeedControlsAllOrders(t *testing.T) {
	dir := edited(t)
	if err := os.CopyFS(dir, os.DirFS(smallLab+"/../orders")); err != nil {
		t.Fatalf("copying the package orders into the lab: %v", err)
	}
	r := variant(t, dir, "orders", "TestOrders", "TestMeanings")
	r.CoursePackage = "orders"
	if report := expectReport(t, r, 0); !report.Repeatable {
		t.Errorf("the run is not repeatable, with the warnings %v; want a repeatable one", report.Warnings)
	}
	printed := func(seed uint64) (lines []string) {
		for _, e := range must(r.run(t.Context(), newSearch(r).spec(0, seed))).events {
			lines = append(lines, e.Text)
		}
		return lines
	}
	var previous []string
	for seed := range uint64(5) {
		a, b := printed(seed), printed(seed)
		if len(a) < 100 {
			t.Fatalf("seed %v: got %v events, want at least 100", seed, len(a))
		}
		expect.DeepEqual(t, fmt.Sprintf("seed %v: the second run's events, compared with the first's", seed), b, a)
		if slices.Equal(a, previous) {
			t.Errorf("seeds %v and %v give the same events, want different orders", seed-1, seed)
		}
		previous = a
	}
	r.Tests = []string{"TestAddresses"}
	if expectReport(t, r, 0, "runs with the same seed can differ", "keys of type *int").Repeatable {
		t.Error("the report calls TestAddresses repeatable, want it not to, because a map has pointers as keys")
	}
}

func TestAPanicNamesItsServerInEachFormat(t *testing.T) {
	for _, head := range []string{`[running labels:{"server": "%s"}]:`, `[running, synctest bubble 1] {server: %s}:`} {
		output := "panic: two\n\tlines\n\ngoroutine 7 " + fmt.Sprintf(head, job.Label(11)) + "\nmain.f()\n"
		message, _ := parseCrash(output)
		var o wholeTape
		o.addFailure(&job.Finding{Rule: job.Panic, Text: message}, output)
		expect.Equal(t, "the server's number from the header "+head, o.events[0].Server, 11)
		expect.Equal(t, "the finding's text for the header "+head, o.reported.Text, "S12 panicked: two lines")
		expect.Equal(t, "NamesServer for the header "+head, o.reported.NamesServer, true)
	}
}

func TestAReportHasAllThatGoTestShows(t *testing.T) {
	for bug, status := range map[string]int{"": 8, "minority": 3} {
		r := small(t, bug, 1, "TestMessages5B")
		r.CoursePackage = "counter"
		f := expectReport(t, r, status, "mistake 0", "mistake 24", "expected:\n        15\n        received:\n        16", "xx end", "term changed").Tests[0].Failure
		if expect.Len(t, fmt.Sprintf("bug %q: saved pages", bug), f.Pages, 1) {
			expect.Equal(t, fmt.Sprintf("bug %q: the page", bug), string(must(os.ReadFile(f.Pages[0]))), pageChecksum.Append("<p>history"))
		}
		expect.Contains(t, fmt.Sprintf("bug %q: the saved output", bug), string(must(os.ReadFile(f.Output))), "has won term")
	}
}

func TestEachGroupIsChecked(t *testing.T) {
	r := small(t, "", 1, "TestShards5A")
	r.CoursePackage = "counter"
	expectReport(t, r, 0, "checked 3 Raft groups", "leader completeness, state machine safety\n")
	for bug, rule := range map[string]string{"minority": judge.CommitRule, "text-command": job.Panic} {
		t.Setenv("BUG", bug)
		o := requireFailure(t, r, rule)
		const want = `in Raft group 2 of 3, whose S1 the tester calls "server-1-0"`
		if lines := job.Texts(o.Failure.Finding.Lines); !slices.Contains(lines, want) {
			t.Fatalf("bug %q: got the evidence %q, want the line %q", bug, lines, want)
		}
		expectBlame(t, bug, o.Failure.Finding)
		expectPlayback(t, r, o)
	}
}

func TestAWrappedSnapshotIsNotJudged(t *testing.T) {
	r := variant(t, edited(t,
		"r.disk.Save(b.Bytes(), r.image)", `r.disk.Save(b.Bytes(), append([]byte("mine"), r.image...))`,
		"image: disk.ReadSnapshot()", `image: bytes.TrimPrefix(disk.ReadSnapshot(), []byte("mine"))`,
		"r.commit = r.Base\n", "r.commit, r.applied = r.Base, r.Base\n"), "raft", snapshotTest)
	expectReport(t, r, 0, "not judged: the apply order after a restart", "your own encoding")
}

func TestPersistingLastAppliedIsReportedAsTheCause(t *testing.T) {
	r := variant(t, edited(t, "VotedFor, Base int", "VotedFor, Base, LastApplied int", "commit, applied,", "commit,", "r.applied", "r.LastApplied"), "raft", "crashes")
	expectReport(t, r, 3, judge.ApplyOrder, "restarts with lastApplied", "volatile")
}

// withVerdicts returns edits that replace the field OK with a string. yes is its value after a
// successful AppendEntries.
func withVerdicts(yes string) []string {
	return []string{
		"OK          bool\n}", `Info string` + "\n" + `}; const Stored = "stored"`, "a.OK = b.From, true", `a.Info = b.From, "granted"`, "a.OK = true", "a.Info = " + yes,
		"a.OK = r.follow(u, a)", "a.Info = map[bool]string{true: Stored}[r.follow(u, a)]", "a.OK", `(a.Info != "")`,
	}
}

func TestResultsAreInferredInAGOPATHRepository(t *testing.T) {
	dir := edited(t, append(withVerdicts("Stored"), "course/labrpc", "example.com/student/labs-2017/labrpc")...)
	must(0, os.Remove(filepath.Join(dir, "go.mod")))
	r := variant(t, dir, "raft", "persistence")
	expectReport(t, r, 0, allJudged, "fields identified in trial runs: success=Info:stored, voteGranted=Info:granted")
	for _, bug := range []string{"unsaved-vote", "unsaved-log"} {
		t.Setenv("BUG", bug)
		r.inference, r.Seeds = inference{}, []uint64{1, 2, 3}
		o := requireFailure(t, r, judge.Persistence)
		expectBlame(t, bug, o.Failure.Finding)
	}
}

func TestUncertainFieldsAreNamedAndCanBeMapped(t *testing.T) {
	edits := withVerdicts(`map[bool]string{true: Stored, false: "alive"}[len(u.Cargo) > 0]`)
	r := variant(t, edited(t, append(edits, "Log", "Diary", "Entries", "Cargo")...), "raft", "persistence")
	expectReport(t, r, 0, "fields identified in trial runs: entries=Cargo")
	mapped := func(texts ...string) *runner {
		for _, text := range texts {
			r.Fields = append(r.Fields, must(r.Tree.Mapping(text)))
		}
		r.inference = inference{}
		return r
	}
	// Only heartbeats get the value "alive", and their success changes no state.
	expectReport(t, mapped("log=Diary", "entries=Cargo"), 0, "found: election safety, log matching, leader completeness", "not judged: persistence", "Info instead, name the field", "--field success=")
	expectReport(t, mapped("success=Info:Stored", "success=Info:alive"), 0, allJudged)
	t.Setenv("BUG", "unsaved-log")
	expectReport(t, r, 3, "log=Diary", "success=Info:stored")
}

func TestNestedFieldsCanBeMapped(t *testing.T) {
	dir := edited(t,
		"Term, PrevIndex, PrevTerm, Commit int", "Term int; Before Position; Commit int",
		"type Item struct", "type Position struct{ Index, Term int }; type Mark struct{ Index int }; type Outcome struct{ Fine bool }; type Item struct",
		"PrevIndex: r.Base, PrevTerm: r.Log[0].Term", "Before: Position{r.Base, r.Log[0].Term}",
		"next - 1, r.termAt(next - 1)", "Position{next - 1, r.termAt(next - 1)}",
		"u.PrevIndex", "u.Before.Index", "u.PrevTerm", "u.Before.Term",
		"OK          bool", "Result Outcome", "a.OK", "a.Result.Fine",
		"commit, applied, unprotected int", "safe *Mark; applied, unprotected int",
		"r := &Raft{", "r := &Raft{safe: new(Mark), ", "r.commit", "r.safe.Index")
	r := variant(t, dir, "raft", "persistence")
	expectReport(t, r, 0, "`lab` cannot read your log", "Try --field prevLogIndex=Before.Index")

	for _, text := range []string{
		"prevLogIndex=Before.Index", "prevLogTerm=Before.Term", "commitIndex=safe.Index", "success=Result.Fine", "voteGranted=Result.Fine",
	} {
		r.Fields = append(r.Fields, must(r.Tree.Mapping(text)))
	}
	r.inference = inference{}
	report := expectReport(t, r, 0, allJudged)
	expect.Len(t, "with --field: unread fields", report.Unread, 0)
	expect.Len(t, "with --field: reasons not to judge", report.Reasons, 0)

	t.Setenv("BUG", "minority")
	r.Tests = []string{"partitions"}
	o := requireFailure(t, r, judge.CommitRule)
	expectBlame(t, "minority", o.Failure.Finding)
}

func TestTheAdviceForAnUnreadOffsetMakesTheLogReadable(t *testing.T) {
	r := variant(t, edited(t, "firstBase", "earliest", "Base", "SnapInd"), "raft", snapshotTest)
	report := expectReport(t, r, 0, `checks that need the field "lastIncludedIndex"`, "Try --field lastIncludedIndex=durable.SnapInd")
	expect.Equal(t, "without --field: the report's reason why the log is unreadable", report.UnreadLog, "")

	r.Fields = append(r.Fields, must(r.Tree.Mapping("lastIncludedIndex=durable.SnapInd")))
	report = expectReport(t, r, 0)
	expect.Len(t, "with --field: unread fields", report.Unread, 0)
	expect.Len(t, "with --field: reasons not to judge", report.Reasons, 0)
}

func TestOnlyAFieldThatARunConfirmsIsRecommended(t *testing.T) {
	// The decoy has the better name, and comes first.
	dir := edited(t, "Term, VotedFor, Base int", "Term, VoteForTerm, Favourite, Base int", "VotedFor", "Favourite",
		"r.postpone()\n\t\tr.save()", "r.VoteForTerm = term; r.postpone(); r.save()")
	expectReport(t, variant(t, dir, "raft", "persistence"), 0,
		"could fit: durable.VoteForTerm, ", "Try --field votedFor=durable.Favourite")

	// The log stays unreadable with each candidate, because the requests lack a second field.
	dir = edited(t, "PrevIndex", "Before", "Entries", "Cargo")
	report := expectReport(t, variant(t, dir, "raft", "persistence"), 0, "could fit: Cargo", "name it with --field entries=NAME")
	if reasons := strings.Join(report.Reasons, "\n"); strings.Contains(reasons, "Try --field") {
		t.Errorf("want no \"Try --field\", because no single field makes the log readable; got:\n%s", reasons)
	}
}

func TestAStallListsItsBlockedCallsAndGoroutines(t *testing.T) {
	// After a restart of S2, Snapshot waits for the applier, which waits until the service has returned from
	// Snapshot. Neither holds a lock.
	dir := edited(t,
		"stop                         chan struct{}", "stop, trigger chan struct{}",
		"r := &Raft{", "r := &Raft{trigger: make(chan struct{}), ",
		"func (r *Raft) Kill() {", "func linger() { select {} }; func (r *Raft) Kill() {",
		"case <-r.stop:", "case <-r.stop: linger();", // the report must omit these goroutines
		"image []byte) {\n\tr.Lock()", "image []byte) {\n\tif r.self == 1 && r.firstBase > 0 { r.trigger <- struct{}{} }; r.Lock()",
		"var batch []ApplyMsg\n", "var batch []ApplyMsg; select { case <-r.trigger: default: }\n")
	r := variant(t, dir, "raft", snapshotTest)
	report := expectReport(t, r, cli.StatusNoProgress, "S2 has not returned from Snapshot since")
	lines := strings.Join(report.Tests[0].Failure.Lines, "\n")
	if strings.Contains(lines, "(linger)") {
		t.Errorf("want no goroutine of a crashed server (linger) in:\n%s", lines)
	}
	for _, function := range []string{"Snapshot", "send"} {
		if want := `1 × sending on a channel on S2: raft/raft.go:\d+ \(` + function + `\)`; !regexp.MustCompile(want).MatchString(lines) {
			t.Errorf("want a match for %s in:\n%s", want, lines)
		}
	}
}

func TestAWrongMappingIsRefused(t *testing.T) {
	for text, want := range map[string]string{
		"OK": "like log=diary", "colour=OK": "the usual names are", "log=Log:1": "take a value", "log=diary": `has a field "diary"`,
		"log=Log.Term": `has a field "Log.Term"`, "role=durable.role": `has a field "durable.role"`, "term=Term.": `has a field "Term."`,
		"success=OK:yes": `never has the value "yes"`, "success=Retry": `never has the value "true"`,
	} {
		status, out := command(t, smallLab, "--field", text)
		expect.Equal(t, "--field "+text+": exit status", namedStatus(status), 2)
		expect.Contains(t, "--field "+text+": output", out, want)
	}
}

func TestTurnsNeitherCauseNorHideADataRace(t *testing.T) {
	r := small(t, "", 1, "agreement")
	r.Race, r.Time = true, 5*time.Minute
	r.program = must(r.Tree.Build(t.Context(), build.Options{Package: "raft", Race: true, Probe: probeSource, Temp: t.TempDir()}))
	expectReport(t, r, 0, "with --race, `lab` can't read your Raft log")
	t.Setenv("BUG", "race")
	o := requireFailure(t, r, job.DataRace)
	expectBlame(t, "race", o.Failure.Finding)
}

func TestALogIsFoundByItsType(t *testing.T) {
	if report := expectReport(t, variant(t, edited(t, "Log", "Diary"), "raft", "persistence"), 0, allJudged); len(report.Unread) > 0 {
		t.Errorf("with Log renamed to Diary: got the unread fields %q, want none", report.Unread)
	}
}

func TestAnUnreadableLogIsJudgedByTheRequests(t *testing.T) {
	r := variant(t, edited(t, "Log", "Diary", "[]Item\n}", "[]Item; spare []Item\n}"), "raft", Names()...)
	for _, correct := range []string{"", "no-op", "slow-backup", "commit-if-everywhere"} {
		t.Setenv("BUG", correct)
		expectReport(t, withFewServers(r), 0, "found: election safety, log matching, leader completeness", "`lab` cannot read your log", "`lab` finds fewer bugs when it can't read your Raft log")
	}

	pollQuickly(t)
	r.Config = script.DefaultConfig()
	r.Seeds = []uint64{1, 2, 3}
	for _, c := range []struct{ bug, test, rule string }{
		{"minority", "agreement", judge.CommitRule}, {"longer-log", "backup", judge.LeaderCompleteness}, {"any-log", "partitions", judge.LeaderCompleteness},
	} {
		t.Setenv("BUG", c.bug)
		r.Tests = []string{c.test}
		o := requireFailure(t, r, c.rule)
		expect.Contains(t, c.bug+": evidence", fmt.Sprint(o.Failure.Finding.Lines), "as leader of term")
	}
}

func TestReportMarksTheEntryAndNumbersItsEvents(t *testing.T) {
	pollQuickly(t)
	expectReducedReport(t, small(t, "minority", 1, "partitions"), cli.StatusUnsafe,
		"\n     S2  [1]   leader, term 1\n         ^^^ only 2 of 5 servers store it\n", "s  #45  S2 raises commitIndex from 0 to 1: raft/replication.go:")
}
