package grade

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/teach/bug"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/testdir"
	"raftarium/tests/exercises/10-find-the-bug/judge"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/reference"
	"raftarium/tests/exercises/syllabus"
)

// submit writes a submission with the reference solution of one exercise in the folder of another,
// after applying change.
func submit(t testing.TB, name string, folders map[string]int, change func(file, text string) string) string {
	t.Helper()
	dir := filepath.Join(t.TempDir(), name)
	for folder, number := range folders {
		files, err := reference.Files(number, "main")
		if err != nil {
			t.Fatalf("reading our solution to exercise %d: %v", number, err)
		}
		if err := os.MkdirAll(filepath.Join(dir, folder), 0o777); err != nil {
			t.Fatalf("creating the submission's folder: %v", err)
		}
		if syllabus.Numbered(number).Kind == syllabus.Service {
			files["raft.go"] = []byte("package main\n\nimport (\n\t\"" + module + "raft\"\n\t\"" + module + "tests/exercises/course\"\n)\n\nfunc Node() raft.Implementation { return course.Raft() }\n")
		}
		for file, text := range files {
			if change != nil {
				text = []byte(change(file, string(text)))
			}
			if err := os.WriteFile(filepath.Join(dir, folder, file), text, 0o666); err != nil {
				t.Fatalf("writing the submission: %v", err)
			}
		}
	}
	return dir
}

// hello is the exercise for tests that aren't about Raft, because it takes almost no time to grade.
const hello = "00-hello"

// helloTimeout is the line of hello's node.go at which each election starts.
const helloTimeout = "\t\tn.role = raft.Candidate\n"

// panicsAfterARestart is a mistake that costs some of hello's points if it follows helloTimeout.
const panicsAfterARestart = "\tif n.state.Term > 0 {\n\t\tpanic(0)\n\t}\n"

// submitHello writes a submission with hello's given node, after applying change.
func submitHello(t *testing.T, name string, change func(file, text string) string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("..", "..", "..", "..", "tests", "exercises", hello, "node.go"))
	if err != nil {
		t.Fatalf("reading the node of exercise 0: %v", err)
	}
	if change != nil {
		text = []byte(change("node.go", string(text)))
	}

	dir := filepath.Join(t.TempDir(), name)
	write(t, filepath.Join(dir, hello, "node.go"), text)
	return dir
}

// replace returns a function that changes a text in a file. The text must exist.
func replace(t *testing.T, in, old, by string) func(file, text string) string {
	return func(file, text string) string {
		if file != in {
			return text
		}
		if !strings.Contains(text, old) {
			t.Fatalf("setup: the reference's %s no longer has %q, which this test replaces", in, old)
		}
		return strings.Replace(text, old, by, 1)
	}
}

func grade(t testing.TB, o Options) []Submission {
	t.Helper()
	if o.Scenarios == "" {
		o.Scenarios = t.TempDir()
	}
	all, err := Run(t.Context(), o)
	if err != nil {
		t.Fatalf("grading %q: %v", o.Dirs, err)
	}
	return all
}

func expectFullMarks(t *testing.T, what string, s Submission) {
	t.Helper()
	if s.Points != s.Of || s.Of == 0 {
		var report strings.Builder
		WriteText(&report, []Submission{s})
		t.Errorf("%s: got %d of %d points, want full marks:\n%s", what, s.Points, s.Of, &report)
	}
}

// module is the path of this module, with a slash.
var module = strings.TrimSuffix(reflect.TypeFor[hostile]().PkgPath(), "cmd/raftarium/internal/grade")

// stand is the beginning of a function that the reference solution for exercise 1 calls in each
// run.
const stand = "func (n *node) startElection(out *raft.Effects) {\n"

// hostile is a submission that must pass no test: the reference solution with a text replaced.
type hostile struct{ name, file, old, by, want string }

// points returns the credit for step 1, which a submission gets if it works up to its first election.
func (h hostile) points() int {
	if h.file == "election.go" {
		return 1
	}
	return 0
}

// A fault of one submission takes no points from the others.
func TestAHostileSubmissionHurtsOnlyItself(t *testing.T) {
	slow.Test(t, "builds many programs, and waits for their limits")
	hurtOnlyThemselves(t, []hostile{
		{"garbage", "node.go", "package main", "package main\nthis is no Go", "it does not compile: node.go:2:1: syntax error"},
		{"leaves", "node.go", "import (", "import (\n\t. \"os\"", "node.go imports os with a dot, but your code may use only os.Stdout"},
		{"hangs", "election.go", stand, stand + "\tfor {\n\t}\n", "did not finish"},
		{"undefined", "node.go", "type node struct {", "var _ = nothingOfTheKind\n\ntype node struct {", "undefined: nothingOfTheKind"},
		{"borrowed", "node.go", "import (", "import (\n_ \"" + module + "raft/core\"", "imports " + module + "raft/core"},
		{"blocks", "election.go", stand, stand + "\tselect {}\n", "did not finish"},
		{"panics", "election.go", stand, stand + "\tpanic(\"oh no\")\n", "panic: oh no"},
		{"exits", "election.go", "import (", "import (\n\t\"log\"", "panic: log.Fatal: no more (election.go:"},
		{"writes", "node.go", "import (", "import (\n\t\"os/exec\"", "node.go imports os/exec, but your code may not use files"},
		{"links", "node.go", "import (", "import (\n\t_ \"unsafe\"", "node.go imports unsafe, but your code may not use files"},
		{"has it done", "node.go", "import (", "import (\n\t_ \"" + module + "tests/exercises/course\"", "which contains the solution of 01-election"},
		{"eats at once", "node.go", "type node struct {", "var _ = func() (eaten [][]byte) { for { eaten = append(eaten, make([]byte, 1<<20)) } }()\n\ntype node struct {", "more than 100 MB of memory"},
		{"never begins", "node.go", "type node struct {", "var _ = func() int { for {} }()\n\ntype node struct {", "did not reach its first test within"},
		{"prints", "election.go", "import (", "import (\n\t\"fmt\"", "did not finish"},
		{"eats", "election.go", stand, "var eaten [][]byte\n\n" + stand + "\tfor {\n\t\teaten = append(eaten, make([]byte, 1<<20))\n\t}\n", "more than 100 MB of memory"},
		{"recurses", "election.go", stand, "func deep(n int) int { return deep(n+1) + 1 }\n\n" + stand + "\t_ = deep(0)\n", "more than 100 MB of memory. Your code recursed very deeply, probably without end, through the call at election.go:"},
		{"exits at once", "node.go", "type node struct {", "func init() { panic(\"not even begun\") }\n\ntype node struct {", "not even begun"},
	})
}

// The memory limit counts what a solution keeps, and not what the collector has yet to free.
func TestUncollectedMemoryCostsNoPoints(t *testing.T) {
	slow.Test(t, "builds a program")
	wasteful := "var kept, waste = make([]byte, 100<<20), []byte(nil)\n\n" + stand + "\twaste = make([]byte, len(kept)>>10)\n"
	dir := submit(t, "wasteful", map[string]int{"01-election": 1}, replace(t, "election.go", stand, wasteful))
	s := grade(t, Options{
		Dirs: []string{dir}, Exercises: []string{"01-election"},
		Limits: lab.Limits{Memory: 300 << 20, Time: 2 * time.Minute, Patience: time.Minute, Start: time.Minute},
	})[0]
	expectFullMarks(t, "a solution that makes garbage", s)
}

func TestOutputStreamsCannotChangeTheResults(t *testing.T) {
	slow.Test(t, "builds two programs")
	const noise = `package main

import (
	"fmt"
	"os"
)

func noise() {
	fmt.Fprintln(os.Stdout, "{\"dies\":\"forged\"}")
	os.Stderr.WriteString("panic: out of memory")
	print("half a line")
}
`
	for _, setup := range []string{"noise()", "os.Stdout.Close(); os.Stderr.Close()"} {
		dir := submitHello(t, "noisy", replace(t, "node.go", helloTimeout, helloTimeout+"\tnoise()\n"))
		write(t, filepath.Join(dir, hello, "noise.go"), []byte(noise+"func init() { "+setup+" }\n"))
		s := grade(t, Options{Dirs: []string{dir}, Exercises: []string{hello}})[0]
		expectFullMarks(t, "a solution whose init runs "+setup, s)
	}
}

// The print here never returns, so that it reaches any limit on any machine.
func TestSlowPrintsCostNoPoints(t *testing.T) {
	slow.Test(t, "builds two programs, and waits for a limit")
	printing := helloTimeout + "\tprintln(\"a\")\n\tprintln(slowText())\n"
	dir := submitHello(t, "printing", replace(t, "node.go", helloTimeout, printing))
	write(t, filepath.Join(dir, hello, "text.go"), []byte("package main\n\nfunc slowText() string { for {} }\n"))
	s := grade(t, Options{
		Dirs: []string{dir}, Exercises: []string{hello},
		Limits: lab.Limits{Memory: 300 << 20, Time: 2 * time.Minute, Patience: 2 * time.Second, Start: time.Minute},
	})[0]
	expectFullMarks(t, "a solution with an endless print", s)
}

// hurtOnlyThemselves grades hostile submissions together with an honest one.
func hurtOnlyThemselves(t *testing.T, list []hostile) {
	t.Helper()
	in := map[string]int{"01-election": 1}
	var dirs []string
	for _, h := range list {
		change := replace(t, h.file, h.old, h.by)
		dirs = append(dirs, submit(t, h.name, in, func(file, text string) string {
			text = change(file, text)
			if file == h.file && h.name == "exits" {
				text = strings.Replace(text, stand, stand+"\tlog.Fatal(\"no more\")\n", 1)
			}
			if file == h.file && h.name == "prints" {
				text = strings.Replace(text, stand, stand+"\tfor {\n\t\tfmt.Println(\"and again\")\n\t}\n", 1)
			}
			return text
		}))
	}
	// Only programs that never start or never end get a short time limit: on a busy machine,
	// processes start slowly and memory fills slowly.
	var ends, endless, never []string
	for i, h := range list {
		switch {
		case h.name == "never begins":
			never = append(never, dirs[i])
		case h.want == "did not finish":
			endless = append(endless, dirs[i])
		default:
			ends = append(ends, dirs[i])
		}
	}
	ends = append(ends, submit(t, "honest", in, nil))
	graded := map[string]Submission{}
	for _, group := range []struct {
		dirs            []string
		patience, start time.Duration
	}{{endless, 300 * time.Millisecond, time.Minute}, {never, time.Minute, 100 * time.Millisecond}, {ends, time.Minute, time.Minute}} {
		for _, s := range grade(t, Options{
			Dirs: group.dirs, Exercises: []string{"01-election"}, Seeds: []uint64{1}, Jobs: 3,
			Limits: lab.Limits{Memory: 100 << 20, Time: 2 * time.Minute, Patience: group.patience, Start: group.start},
		}) {
			graded[s.Name] = s
		}
	}
	for _, h := range list {
		t.Run(h.name, func(t *testing.T) {
			s, ok := graded[h.name]
			if !ok || s.Of == 0 {
				t.Fatalf("got the result %+v, want one with possible points", s)
			}
			expect.Equal(t, "the hostile submission's points", s.Points, h.points())
			expect.Contains(t, "why its first test failed", s.Tests[0].Reason, h.want)
		})
	}
	expectFullMarks(t, "the honest submission among them", graded["honest"])
}

// Only files in the submission count. A link could lead to another student's work, or to a file
// that only the staff can read.
func TestLinksAreRefusedOnlyInsideASubmission(t *testing.T) {
	slow.Test(t, "builds a program")
	const name = hello
	honest := submitHello(t, "honest", nil)
	file, folder, gone := t.TempDir(), t.TempDir(), t.TempDir()
	if err := os.CopyFS(filepath.Join(file, name), os.DirFS(filepath.Join(honest, name))); err != nil {
		t.Fatalf("copying the honest submission: %v", err)
	}
	if err := os.Rename(filepath.Join(file, name, "node.go"), filepath.Join(file, "elsewhere.go")); err != nil {
		t.Fatalf("moving node.go out of its folder: %v", err)
	}
	testdir.Link(t, filepath.Join("..", "elsewhere.go"), filepath.Join(file, name, "node.go"))
	testdir.Link(t, filepath.Join(honest, name), filepath.Join(folder, name))
	testdir.Link(t, "nowhere", filepath.Join(gone, name))
	all := grade(t, Options{Dirs: []string{file, folder, gone}, Exercises: []string{name}})
	for i, want := range []string{
		"node.go is a symbolic link, which the grader doesn't follow: hand in the file itself, " +
			`but "elsewhere.go" may contain the solution: keep only one copy, in the exercise's folder`,
		name + " is a symbolic link, which the grader doesn't follow: hand in the folder itself",
		name + " is a symbolic link, which the grader doesn't follow: hand in the folder itself",
	} {
		kind := []string{"a linked file", "a linked folder", "a dangling link"}[i]
		if len(all[i].Tests) == 0 {
			t.Errorf("%s: got the submission %+v, want failed tests in it", kind, all[i])
		}
		for _, test := range all[i].Tests {
			expect.Equal(t, kind+": "+test.Name+" passed", test.Passed, false)
			expect.Equal(t, kind+": why "+test.Name+" failed", test.Reason, want)
		}
	}
	if err := checkSubmissions([]string{folder, gone}); err != nil {
		t.Errorf("checkSubmissions with linked exercise folders: got %v, want no error", err)
	}
	// A folder that the staff names may be a link.
	named := filepath.Join(t.TempDir(), "named")
	if err := os.Symlink(honest, named); err != nil {
		t.Fatalf("linking to the honest submission: %v", err)
	}
	s := grade(t, Options{Dirs: []string{named}, Exercises: []string{name}})[0]
	expectFullMarks(t, "a submission named by a link", s)
	expect.Equal(t, "the linked submission's name", s.Name, "named")
}

// Irregular files and files that are too large are refused.
func TestHugeIrregularOrTooManyFilesAreRefused(t *testing.T) {
	const name = "01-election"
	huge := submit(t, "huge", map[string]int{name: 1}, nil)
	size := int64(1 << 40)
	if runtime.GOOS == "windows" { // it reserves room on the disk for the whole file
		size = maxSource + 1
	}
	if err := os.Truncate(filepath.Join(huge, name, "node.go"), size); err != nil {
		t.Fatalf("enlarging node.go: %v", err)
	}
	folder := submit(t, "folder", map[string]int{name: 1}, nil)
	if err := os.Mkdir(filepath.Join(folder, name, "more.go"), 0o777); err != nil {
		t.Fatalf("creating a folder called more.go: %v", err)
	}
	many := submit(t, "many", map[string]int{name: 1}, nil)
	for i := range maxFiles {
		if err := os.WriteFile(filepath.Join(many, name, fmt.Sprintf("f%d.go", i)), []byte("package main\n"), 0o666); err != nil {
			t.Fatalf("adding a Go file: %v", err)
		}
	}
	all := grade(t, Options{Dirs: []string{huge, folder, many}, Exercises: []string{name}})
	for i, want := range []string{fmt.Sprintf("node.go has %d bytes", size), "more.go is not a regular file", "Go files; the maximum is "} {
		expect.Contains(t, fmt.Sprintf("why the submission %q is refused", all[i].Name), all[i].Tests[0].Reason, want)
	}
}

// submitReference writes a submission with the reference solution of each exercise.
func submitReference(t testing.TB) string {
	t.Helper()
	own := map[string]int{}
	for _, e := range syllabus.All() {
		if e.HasReference() {
			own[e.Name] = e.Number()
		}
	}
	dir := submit(t, "own", own, nil)
	given := filepath.Join("..", "..", "..", "..", "tests", "exercises", "00-hello")
	if err := os.CopyFS(filepath.Join(dir, "00-hello"), os.DirFS(given)); err != nil {
		t.Fatalf("copying exercise 0: %v", err)
	}
	right, _ := answers(t)
	answer(t, dir, right)
	return dir
}

// The reference solution of each exercise gets full points there. It loses points in the next
// exercise, because it lacks the next part.
func TestEachReferencePassesItsExerciseButNotTheNext(t *testing.T) {
	slow.Test(t, "builds and runs 20 programs")
	behind := map[string]int{}
	for _, e := range syllabus.All() {
		if e.Continues != "" {
			behind[e.Name] = syllabus.Named(e.Continues).Number()
		}
	}
	// One seed is enough, because the test of the handout's READMEs checks the reference with the default seeds.
	own := grade(t, Options{Dirs: []string{submitReference(t)}, Seeds: []uint64{1}})[0]
	expect.Equal(t, "the reference's points", own.Points, own.Of)
	for _, test := range own.Tests {
		if !test.Passed {
			t.Errorf("the reference of %s fails the test %s: %s", test.Exercise, test.Name, test.Reason)
		}
	}

	idle := grade(t, Options{Dirs: []string{submit(t, "behind", behind, nil)}})[0]
	lost := map[string]bool{}
	for _, test := range idle.Tests {
		lost[test.Exercise] = lost[test.Exercise] || !test.Passed
		if !test.Passed && behind[test.Exercise] != 0 {
			t.Logf("%s, %s: %s", test.Exercise, test.Name, test.Reason)
		}
	}
	for name, number := range behind {
		if !lost[name] {
			t.Errorf("%s passes with the solution of exercise %d, want a failed test", name, number)
		}
	}
	expectFreePointsInManual(t, idle)
}

// bugsName is the folder of the exercise about seeded bugs.
const bugsName = "10-find-the-bug"

// answers returns the entries of a file with the right answers about all seeded bugs, and of one
// without rules.
func answers(t testing.TB) (right, half string) {
	t.Helper()
	code := judge.Code()
	for i := range code.Bugs {
		s, err := bug.Solve(code, &code.Bugs[i])
		if err != nil {
			t.Fatalf("solving the bug %s: %v", code.Bugs[i].Name, err)
		}
		right += fmt.Sprintf("\t%q: {%q, %d, %q},\n", code.Bugs[i].Name, s.Violation.Property, s.First.ID, s.Rule.Name)
		half += fmt.Sprintf("\t%q: {property: %q, event: %d},\n", code.Bugs[i].Name, s.Violation.Property, s.First.ID)
	}
	return right, half
}

// answer writes answers into a submission.
func answer(t testing.TB, dir, list string) {
	t.Helper()
	folder := filepath.Join(dir, bugsName)
	if err := os.MkdirAll(folder, 0o777); err != nil {
		t.Fatalf("creating the answers' folder: %v", err)
	}
	text := "package main\n\nvar answers = map[string]answer{\n" + list + "}\n"
	if err := os.WriteFile(filepath.Join(folder, "answers.go"), []byte(text), 0o666); err != nil {
		t.Fatalf("writing the answers: %v", err)
	}
}

// The parts of an answer about a seeded bug are graded separately. The result includes the command
// that shows the bug. TestEachReferencePassesItsExerciseButNotTheNext grades the right answers.
func TestAnswersAreGradedInParts(t *testing.T) {
	slow.Test(t, "builds and runs two programs with all seeded bugs")
	_, half := answers(t)
	dirs := []string{filepath.Join(t.TempDir(), "half done")}
	answer(t, dirs[0], half)
	mistyped := filepath.Join(t.TempDir(), "mistyped")
	answer(t, mistyped, "\t\"anchovi\": {\"safe\", 1, \"batchin\"},\n\t\"barbel\": {\"log matchin\", 1, \"batchin\"},\n")
	dirs = append(dirs, mistyped)
	count := len(judge.Code().Bugs)
	scenarios := filepath.Join(t.TempDir(), "sp ace")
	all := grade(t, Options{Dirs: dirs, Exercises: []string{bugsName}, Scenarios: scenarios})
	expect.Equal(t, "possible points", all[0].Of, bug.Points*count)
	for name, want := range map[string]string{
		"anchovy": `nothing was answered; check the names in your answers, because no bug is called "anchovi"`,
		"barbel":  `the property is not right: found "log matchin", but no property has that name; did you mean "log matching"?`,
	} {
		i := slices.IndexFunc(all[1].Tests, func(r Test) bool { return r.Name == name })
		if i < 0 {
			t.Fatalf("mistyped answers: got the results %+v, want one for the bug %s", all[1].Tests, name)
		}
		expect.Contains(t, "the verdict on the mistyped answer for "+name, all[1].Tests[i].Reason, want)
	}
	if want := (bug.Points - bug.PointsRule) * count; all[0].Points != want {
		t.Errorf("answers that name no rules get %d points, want %d", all[0].Points, want)
	}
	for _, test := range all[0].Tests {
		// The command must work when it is pasted into a shell.
		replay := fmt.Sprintf("go run ./cmd/raftarium try 'half done' %s '%s' --at %s", bugsName,
			filepath.Join(scenarios, "half done", bugsName, fmt.Sprintf("%s-seed%d.raft", test.Name, test.Seed)), test.At)
		expect.Equal(t, test.Name+" passed without its rule", test.Passed, false)
		expect.Contains(t, test.Name+": reason", test.Reason, "the rule is not right")
		expect.Equal(t, test.Name+": replay command", strings.Replace(test.Replay, dirs[0], "half done", 1), replay)
	}
}

func TestReportsHaveTheirDocumentedContent(t *testing.T) {
	one := lab.Result{Name: "one", What: "it leads", Points: 1, Of: 1, Passed: true}
	two := lab.Result{Name: "two", What: "it <stays>", Of: 2, Reason: "s1 & s2 lead", Seed: 7, Replay: "see it", Scenario: "servers 3\n"}
	all := []Submission{{
		Name: "alice", Points: 1, Of: 3,
		Exercises: []Exercise{sumTests("01-election", []lab.Result{one, two})},
		Tests:     []Test{{Exercise: "01-election", Result: one}, {Exercise: "01-election", Result: two}},
	}}
	text, err := json.Marshal(all)
	if err != nil {
		t.Fatalf("writing the JSON report: %v", err)
	}
	for _, want := range []string{`"submission":"alice"`, `"points":1`, `"of":3`, `"name":"two"`, `"passed":false`, `"reason":"s1 \u0026 s2 lead"`, `"seed":7`, `"replay":"see it"`,
		`"exercises":[{"exercise":"01-election","points":1,"of":3}]`} {
		expect.Contains(t, "the JSON report", string(text), want)
	}
	var junit, html, plain bytes.Buffer
	if err := WriteJUnit(&junit, all); err != nil {
		t.Fatalf("writing the JUnit report: %v", err)
	}
	if err := writeClassReport(&html, review{all: all}); err != nil {
		t.Fatalf("writing the HTML report: %v", err)
	}
	WriteText(&plain, all)
	for name, c := range map[string]struct{ text, want string }{
		"junit":         {junit.String(), `<testcase classname="alice.01-election" name="two">`},
		"junit message": {junit.String(), `message="s1 &amp; s2 lead"`},
		"html":          {html.String(), "s1 &amp; s2 lead"},
		"text":          {plain.String(), "01-election: 1 of 3 points\nFAIL   0/2   two: it <stays>\n      seed 7: s1 & s2 lead\n        open     see it\n"},
	} {
		expect.Contains(t, "the report ("+name+")", c.text, c.want)
	}
}

func TestNamesTellSubmissionsApart(t *testing.T) {
	for _, c := range []struct{ dirs, want []string }{
		{[]string{"a/alice", "b/alice", "b/bob/"}, []string{"a/alice", "b/alice", "bob"}},
		{[]string{"../../g/a/alice", "../../g/b/alice"}, []string{"a/alice", "b/alice"}},
		{[]string{"/1/x/alice", "/2/x/alice", "/2/y/alice", "/alice"}, []string{"1/x/alice", "2/x/alice", "y/alice", "alice"}},
	} {
		got, err := Names(c.dirs)
		if err != nil || !slices.Equal(got, c.want) {
			t.Errorf("names of %q are %q, %v; want %q", c.dirs, got, err, c.want)
		}
		for _, name := range got {
			if !filepath.IsLocal(filepath.FromSlash(name)) {
				t.Errorf("one of %q gets the name %q, want a local path", c.dirs, name)
			}
		}
	}
	for _, dirs := range [][]string{{"a/alice", "a/../a/alice"}, {"/"}} {
		if got, err := Names(dirs); err == nil {
			t.Errorf("names of %q are %q, want an error", dirs, got)
		}
	}
}

func TestAFileThatGoDoesNotBuildCostsNoPoints(t *testing.T) {
	slow.Test(t, "builds a program")
	const name = hello
	dir := submitHello(t, "tidy", nil)
	const scratch = "//go:build ignore\n\npackage main\n\nimport \"os\"\n\nfunc main() { os.Exit(0) }\n"
	if err := os.WriteFile(filepath.Join(dir, name, "scratch.go"), []byte(scratch), 0o666); err != nil {
		t.Fatalf("adding a file with a build tag: %v", err)
	}
	expectFullMarks(t, "a solution with an ignored file", grade(t, Options{Dirs: []string{dir}, Exercises: []string{name}})[0])
}

func TestAnUngradedTestDoesNotCountAsLostPoints(t *testing.T) {
	var s Submission
	s.add(&task{name: "01-election", results: []lab.Result{
		{Name: "a", Points: 1, Of: 1, Passed: true},
		{Name: "b", Of: 2, NotGraded: 2},
	}})
	expect.Equal(t, "the score", s.Score(), "1 of 1 point; 2 more could not be graded")
}
