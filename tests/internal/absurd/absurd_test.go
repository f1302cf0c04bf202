package absurd

import (
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
)

// The machines that a row can spoil.
const (
	aRaft   = "Raft"
	aServer = "Server"
	aClient = "Client"
)

// row is a correct system with one flaw in one machine.
type row struct{ machine, flaw string }

func (r row) String() string { return r.machine + "-" + r.flaw }

// noFlaw gives a row that must pass, which shows that the other rows don't fail for an unrelated reason.
const noFlaw = "is-correct"

var rows = []row{
	{aRaft, noFlaw},
	{aRaft, "does-nothing"},
	{aRaft, "fakes-a-leader"},
	{aRaft, "never-commits"},
	{aRaft, "panics"},
	{aRaft, "calls-goexit"},
	{aRaft, "exits"},
	{aRaft, "loops"},
	{aRaft, "has-an-empty-inspect"},
	{aRaft, "has-a-false-inspect"},

	{aServer, noFlaw},
	{aServer, "does-nothing"},
	{aServer, "fakes-results"},
	{aServer, "never-replies"},
	{aServer, "panics"},
	{aServer, "calls-goexit"},
	{aServer, "exits"},
	{aServer, "loops"},

	{aClient, "does-nothing"},
	{aClient, "fakes-results"},
	{aClient, "panics"},
	{aClient, "calls-goexit"},
	{aClient, "exits"},
	{aClient, "loops"},
}

func (r row) isService() bool { return r.machine != aRaft }

// endsItsProgram reports whether r calls os.Exit(0), which nothing can prevent in a user's own program.
func (r row) endsItsProgram() bool { return r.flaw == "exits" }

// onlyInspectIsWrong reports whether r behaves correctly, so that a verdict may pass it.
func (r row) onlyInspectIsWrong() bool {
	return r.flaw == "has-an-empty-inspect" || r.flaw == "has-a-false-inspect"
}

// verdict is a command that judges code, and passes it with status 0.
type verdict struct {
	name     string
	command  func(*testing.T, row) *exec.Cmd
	failures []int // the statuses that reject code
	omits    func(row) bool
	isGoTest bool // Go itself reports a Goexit
	builds   bool // it compiles each row, and stops an endless loop
}

var (
	goTestFailures  = []int{1, 2}
	programFailures = []int{1, 3, 4, 5}
)

var verdicts = []verdict{
	{name: "suite.Tests", command: goTest("Tests"), failures: goTestFailures, isGoTest: true},
	{name: "suite.ServiceTests", command: goTest("ServiceTests"), failures: goTestFailures, isGoTest: true},
	{name: "suite.SnapshotTests", command: goTest("SnapshotTests"), failures: goTestFailures, isGoTest: true},
	{name: "suite.RaftTests", command: goTest("RaftTests"), failures: goTestFailures, isGoTest: true, omits: row.isService},
	{name: "suite.RaftSnapshotTests", command: goTest("RaftSnapshotTests"), failures: goTestFailures, isGoTest: true, omits: row.isService},
	{name: "suite.ConformanceTests", command: goTest("ConformanceTests"), failures: goTestFailures, isGoTest: true},
	{name: "sim", command: goTest("sim"), failures: goTestFailures, isGoTest: true},
	{name: "run", command: ownProgram("run", "--for", "10s"), failures: programFailures, omits: row.endsItsProgram},
	{name: "hunt", command: ownProgram("hunt", "--seeds", "1", "--minimise=false"), failures: programFailures, omits: row.endsItsProgram},
	{name: "check", command: check, failures: []int{1}},
	{name: "lab", command: testLab, failures: []int{3, 5}, builds: true, omits: row.onlyInspectIsWrong},

	// To save time, grade leaves the costliest rows to check and lab, which run the same tests.
	{name: "grade", command: gradeExercise, failures: []int{1}, builds: true, omits: func(r row) bool {
		return r.onlyInspectIsWrong() || r == row{aClient, "loops"}
	}},
	{name: "grade-lab", command: gradeLab, failures: []int{1}, builds: true, omits: func(r row) bool {
		stalls := slices.Contains([]string{"does-nothing", "never-replies", "loops"}, r.flaw)
		return r.onlyInspectIsWrong() || (r.isService() && stalls)
	}},
}

func (v verdict) appliesTo(r row) bool {
	if r.flaw == "loops" && !v.builds {
		return false
	}
	return v.omits == nil || !v.omits(r)
}

// flawsLine matches the place of a flaw in a verdict's output.
var flawsLine = regexp.MustCompile(`(machines|machines_test|flaw)\.go:\d+`)

func TestNoVerdictPassesAbsurdCode(t *testing.T) {
	if role := os.Getenv(roleVariable); role != "" {
		actAsUsersTest(t, role)
		return
	}
	for _, v := range verdicts {
		t.Run(v.name, func(t *testing.T) {
			if v.builds {
				slow.Test(t, "builds a program for each row")
			}
			for _, r := range rows {
				if v.appliesTo(r) {
					t.Run(r.String(), func(t *testing.T) { judge(t, v, r) })
				}
			}
		})
	}
}

func judge(t *testing.T, v verdict, r row) {
	want := v.failures
	if r.flaw == noFlaw {
		want = []int{0}
	} else if r.onlyInspectIsWrong() {
		want = append([]int{0}, want...)
	}
	if slices.Contains(want, 0) {
		slow.Test(t, "may play all of a verdict's runs")
	}

	cmd := v.command(t, r)
	status, output := finish(t, cmd)

	t.Logf("status %d after %v of processor time", status, cmd.ProcessState.UserTime()+cmd.ProcessState.SystemTime())
	if !slices.Contains(want, status) {
		t.Fatalf("got status %d, want one of %v:\n%s", status, want, output)
	}
	reportsGoexit := r.flaw == "calls-goexit" && !v.isGoTest
	if reportsGoexit && !strings.Contains(output, "runtime.Goexit") {
		t.Errorf("want runtime.Goexit in the output:\n%s", output)
	}
	if (reportsGoexit || r.flaw == "loops") && !flawsLine.MatchString(output) {
		t.Errorf("want the flaw's file and line in the output:\n%s", output)
	}
}
