//go:build slow

package wrong

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/tests/exercises/catalog"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/syllabus"
)

var whole = flag.Bool("all", false, "run all tests of the exercises on the wrong solutions, and log what each loses")

// least is the minimum number of wrong solutions for each exercise.
const least = 5

// Each wrong solution loses points in the intended tests, with a reason that names the mistake, and
// in no others.
func TestWrongSolutionsLosePointsWhereTheyShould(t *testing.T) {
	slow.Test(t, "compiles and runs all wrong solutions")
	b := newBuilder(t)
	for _, e := range catalog.All() {
		if syllabus.Named(e.Name).Kind == syllabus.Bugs {
			continue
		}
		e.Tests = slices.Concat(e.Tests, e.Checks) // as in the program
		list, err := Of(e.Name)
		if err != nil {
			t.Errorf("reading the wrong solutions of %s: %v", e.Name, err)
			continue
		}
		if len(list) < least {
			t.Errorf("%s has %d wrong solutions, want at least %d", e.Name, len(list), least)
		}
		for i := range list {
			b.add(&e, &list[i])
		}
	}
	program := b.build()
	var wg sync.WaitGroup
	ready := make(chan int)
	for range 2 {
		wg.Go(func() {
			for i := range ready {
				b.tasks[i].grade(t, program)
			}
		})
	}
	for i := range b.tasks {
		ready <- i
	}
	close(ready)
	wg.Wait()
}

// task is a wrong solution to grade.
type task struct {
	exercise lab.Exercise
	solution *Solution
	sources  []string
}

// unreadable matches faults in reasons: sentences that run together, times in nanoseconds, and a
// question about waiting after a violation, which has its own reason.
var unreadable = regexp.MustCompile(`[?.][.:;]|:: |%!|\.\d{4,}m?s|still waiting.* is violated|is violated.*\. (Does|No server)`)

// serverList matches a list of servers in a reason.
var serverList = regexp.MustCompile(`\bs\d+( s\d+)+\b`)

// grade runs the tests that the solution names, in the same way as `raftarium grade`.
func (k *task) grade(t *testing.T, program string) {
	s := k.solution
	where := s.Exercise + "/" + s.Name
	o := lab.Options{Sources: k.sources, Only: slices.Clone(s.Keeps)}
	for _, l := range s.Loses {
		o.Only = append(o.Only, l.Test)
	}
	named := o.Only
	if *whole {
		o.Only = nil
	}
	results, err := lab.Supervise(t.Context(), &k.exercise, lab.Process{
		Program: program, Args: []string{s.Exercise, s.Name}, Dir: t.TempDir(),
		Limits: lab.Limits{Memory: 512 << 20, Patience: patience(s)},
	}, o)
	if err != nil {
		t.Errorf("cannot grade %s: %v", where, err)
		return
	}
	for _, res := range results {
		if found := unreadable.FindString(res.Reason); found != "" {
			t.Errorf("%s: %s has the garbled text %q in its reason, want plain sentences: %s", where, res.Name, found, res.Reason)
		}
		for _, list := range serverList.FindAllString(res.Reason, -1) {
			names := strings.Fields(list)
			slices.Sort(names)
			if len(slices.Compact(names)) < len(names) {
				t.Errorf("%s: %s names a server twice in %q, want each once: %s", where, res.Name, list, res.Reason)
			}
		}
		if strings.Contains(res.Reason, "never sets st.") { // all of them set the fields that the reference sets
			t.Errorf("%s: %s blames a correct Inspect, want another reason: %s", where, res.Name, res.Reason)
		}
		i := slices.IndexFunc(s.Loses, func(l Loss) bool { return l.Test == res.Name })
		switch {
		case i >= 0 && res.Passed:
			t.Errorf("the wrong solution %s passes the test %s, want a failure; its mistake: %s", where, res.Name, s.Why)
		case i >= 0 && !strings.Contains(res.Reason, s.Loses[i].Says):
			t.Errorf("%s: want the reason of %s to contain %q, got: %s", where, res.Name, s.Loses[i].Says, res.Reason)
		case !res.Passed && slices.Contains(s.Keeps, res.Name):
			t.Errorf("%s loses the points of %s, want a pass because it lists that test under keeps: %s", where, res.Name, res.Reason)
		case !res.Passed && *whole:
			t.Logf("%s loses %s, seed %d: %s", where, res.Name, res.Seed, res.Reason)
		}
	}
	for _, name := range named {
		if !slices.ContainsFunc(results, func(r lab.Result) bool { return r.Name == name }) {
			t.Errorf("%s names the test %s, which %s doesn't have", where, name, s.Exercise)
		}
	}
}

// patience returns the time limit for a solution. It is short if the solution is intended to exceed
// it.
func patience(s *Solution) time.Duration {
	if slices.ContainsFunc(s.Loses, func(l Loss) bool { return strings.Contains(l.Says, "did not finish") }) {
		return time.Second
	}
	return time.Minute
}

// builder combines all wrong solutions in one program, because compiling and linking each
// separately would take minutes.
type builder struct {
	t       *testing.T
	temp    string
	here    string
	hello   []byte
	replace map[string]string
	table   bytes.Buffer
	imports bytes.Buffer
	tasks   []task
}

func newBuilder(t *testing.T) *builder {
	t.Helper()
	here, err := os.Getwd()
	if err != nil {
		t.Fatalf("finding the package's folder: %v", err)
	}
	hello, err := os.ReadFile(filepath.Join("..", "00-hello", "node.go"))
	if err != nil {
		t.Fatalf("reading the code of exercise 0: %v", err)
	}
	return &builder{t: t, temp: t.TempDir(), here: here, hello: hello, replace: map[string]string{}}
}

// add adds a solution as a separate package below that of the program.
func (b *builder) add(e *lab.Exercise, s *Solution) {
	b.t.Helper()
	pkg := fmt.Sprintf("wrong%d", len(b.tasks))
	files, err := s.Files(e.Number, pkg, b.hello)
	if err != nil {
		b.t.Errorf("applying the edits of %s/%s: %v", e.Name, s.Name, err)
		return
	}
	where := e.Name + ".txt, " + s.Name
	expect.Equal(b.t, where+": names a test under loses or keeps", len(s.Loses)+len(s.Keeps) > 0, true)
	expect.Equal(b.t, where+": says what the student thinks", s.Why != "", true)
	expect.Equal(b.t, where+": has an edit", len(s.Edits) > 0, true)
	k := task{exercise: *e, solution: s}
	folder := filepath.Join(b.temp, e.Name, s.Name)
	if err := os.MkdirAll(folder, 0o777); err != nil {
		b.t.Fatalf("creating a wrong solution's folder: %v", err)
	}
	for name, text := range files {
		file := filepath.Join(folder, name)
		if err := os.WriteFile(file, text, 0o666); err != nil {
			b.t.Fatalf("writing a wrong solution: %v", err)
		}
		b.replace[filepath.Join(b.here, "program", e.Name, s.Name, name)] = file
		k.sources = append(k.sources, file)
	}
	slices.Sort(k.sources)
	b.tasks = append(b.tasks, k)
	fmt.Fprintf(&b.imports, "import %s \"raftarium/tests/exercises/wrong/program/%s/%s\"\n", pkg, e.Name, s.Name)
	code := "Raft: " + pkg + ".Node()"
	if _, ok := files["server.go"]; ok {
		code = "Server: " + pkg + ".Server(), Client: " + pkg + ".Client()"
	}
	fmt.Fprintf(&b.table, "\tsolutions[%q] = cluster.Code{%s}\n", e.Name+"/"+s.Name, code)
}

// build builds the program and returns its name.
func (b *builder) build() string {
	b.t.Helper()
	table := filepath.Join(b.temp, "table.go")
	text := "package main\n\nimport \"raftarium/netsim/cluster\"\n" + b.imports.String() + "\nfunc init() {\n" + b.table.String() + "}\n"
	if err := os.WriteFile(table, []byte(text), 0o666); err != nil {
		b.t.Fatalf("writing the table of solutions: %v", err)
	}
	b.replace[filepath.Join(b.here, "program", "table.go")] = table
	overlay := filepath.Join(b.temp, "overlay.json")
	list, err := json.Marshal(map[string]any{"Replace": b.replace})
	if err != nil {
		b.t.Fatalf("encoding the build overlay: %v", err)
	}
	if err := os.WriteFile(overlay, list, 0o666); err != nil {
		b.t.Fatalf("writing the build overlay: %v", err)
	}
	program := filepath.Join(b.temp, "program.exe")
	// Optimising hundreds of solutions would take longer than running them.
	const quickly = "-gcflags=./program/...=-N -l -dwarf=false"
	cmd := exec.CommandContext(b.t.Context(), "go", "build", "-buildvcs=false", quickly, "-ldflags=-s -w", "-overlay", overlay, "-o", program, "./program")
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0", "GOWORK=off")
	if said, err := cmd.CombinedOutput(); err != nil {
		b.t.Fatalf("the wrong solutions do not compile: %v\n%s", err, said)
	}
	return program
}

// An edit whose text no longer occurs in the reference solution would have no effect.
func TestMalformedSolutionsAndEditsThatDoNotFitAreErrors(t *testing.T) {
	for name, c := range map[string]struct{ text, want string }{
		"old text is missing":   {"== a\nwhy\nin node.go\n-\tthere is no such line\n+x\nloses t: x\n", "0 times"},
		"old text is ambiguous": {"== a\nwhy\nin node.go\n-}\n+x\nloses t: x\n", "times, not once"},
		"unknown file":          {"== a\nwhy\nin nothing.go\n-}\n+x\nloses t: x\n", "no file nothing.go"},
		"edit without a file":   {"== a\nwhy\n-}\n", "`in FILE`"},
		"edit without old text": {"== a\nwhy\nin node.go\n+}\n", "lines with a minus first"},
		"loss without a reason": {"== a\nwhy\nloses t\n", "loses TEST: WHAT"},
		"solution without name": {"why\n", "begins with =="},
		"invalid name":          {"== A b\n", "not a valid solution name"},
		"unknown kind of line":  {"== a\nwhy\nand more\n", "not one of in"},
	} {
		t.Run(name, func(t *testing.T) {
			all, err := parse("01-election", c.text)
			if err == nil {
				_, err = all[0].Files(1, "main", nil)
			}
			if err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("parsing and applying %q gives the error %v, want one with %q", c.text, err, c.want)
			}
		})
	}
}
